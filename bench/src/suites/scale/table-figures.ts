import { type EnqueueFields, JobTable } from '@holdfast/core/internal/log';

/** Measures the in-memory job table without a log, and prints one line of JSON. */
export interface TableFigures {
  /** Resident memory per ready job: columns, id index and heaps. */
  readonly bytesPerJob: number;
}

const NOW_MS = 1_700_000_000_000;
const KEPT = { count: 1000, ageMs: null, bytes: null, minCount: 0 };

const [, , jobsText, mode] = process.argv;
const jobs = Number(jobsText);
const bytesPerJob = residentBytes(mode === 'expiring' ? NOW_MS + 1e9 : 0) / jobs;
const figures: TableFigures = { bytesPerJob };
process.stdout.write(`${JSON.stringify(figures)}\n`);

function residentBytes(expiresAtMs: number): number {
  globalThis.gc?.();
  const before = process.memoryUsage().rss;
  const table = filled(expiresAtMs);
  globalThis.gc?.();
  return table.columns.live > 0 ? process.memoryUsage().rss - before : 0;
}

function filled(expiresAtMs: number): JobTable {
  const table = new JobTable({ completed: KEPT, cancelled: KEPT, dead: KEPT, queues: {} });
  const backoff = { kind: 'fixed' as const, baseMs: 1000, maxMs: 1000, jitter: 'none' as const };
  const shape = table.shapes.intern({ queue: 'orders', name: 'place', maxAttempts: 3, backoff, levels: 0 });
  const fields: EnqueueFields = {
    id: 0,
    enqueuedAtMs: NOW_MS,
    runAtMs: NOW_MS,
    priority: 0,
    payloadBytes: 100,
    expiresAtMs,
  };
  for (let id = 1; id <= jobs; id++) {
    fields.id = id;
    if (mode === 'keyed') fields.dedupe = { key: `order-${id}`, forMs: 0 };
    table.publish(table.enqueue(fields, shape, 2 ** 32 + id * 180, 180));
  }
  return table;
}
