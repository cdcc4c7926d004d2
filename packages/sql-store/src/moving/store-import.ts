import type { JobState } from '@holdfast/contract';
import type { ExportedJob, StoreContents } from '@holdfast/contract/moving';
import { JobIds } from '../rows/job-ids.js';
import { importEntries } from './entry-transfer.js';
import { addJobRows, deadGroupOf, type RowsByTable } from './job-import.js';
import { LimitImport, wakeupRows } from './limit-transfer.js';
import type { TableName, TableRow, TableWriter } from './movable-rows.js';

/** Copies the contents of a store into empty tables. */
export async function importStore(contents: StoreContents, tables: TableWriter, location: string): Promise<void> {
  const queues = new QueueIds(tables);
  for (const { name, pause } of await contents.queues()) {
    const id = await queues.add(name);
    if (pause === undefined) continue;
    const { sinceMs, untilMs, actor, reason } = pause;
    const row = { paused_since_ms: sinceMs, paused_until_ms: untilMs ?? null, paused_actor: actor };
    await tables.pause(id, { ...row, paused_reason: reason ?? null });
  }
  const tally = new Tally();
  const keyedJobs = new Set<number>();
  for await (const jobs of contents.jobs()) {
    await queues.addAll(
      jobs.flatMap(({ queue, acts: actions }) => [
        queue,
        ...actions.flatMap(({ fromQueue, toQueue }) => [fromQueue, toQueue]),
      ]),
    );
    const rows: RowsByTable = { wakeup: wakeupRows(jobs, queues.id) };
    for (const job of jobs) {
      addJobRows(rows, job, queues.id, tables.atMs);
      if (job.dedupe && job.dedupe.takenUntilMs === undefined) keyedJobs.add(job.number);
      tally.add(job, queues.id(job.queue));
    }
    await insertAll(tables, rows);
  }
  await insertAll(tables, tally.rows());
  await importKeysAndRequests(contents, tables, queues, keyedJobs);
  const limits = new LimitImport();
  if (contents.entries !== undefined) {
    await importEntries(limits.observe(contents.entries()), tables, new JobIds(contents.identity.storeId, location));
  }
  await limits.write(contents.limitUsage(), tables);
  await tables.become(contents.identity);
}

/** @param keyedJobs The jobs that have a key without holding it. A window that names one comes from `windowMs`. */
async function importKeysAndRequests(
  contents: StoreContents,
  tables: TableWriter,
  queues: QueueIds,
  keyedJobs: ReadonlySet<number>,
): Promise<void> {
  for await (const keys of contents.keys()) {
    await queues.addAll(keys.map(({ queue }) => queue));
    const rows = keys.map(({ queue, key, number, untilMs }) => ({
      queue_id: queues.id(queue),
      key,
      number: keyedJobs.has(number) ? -number : number,
      until_ms: untilMs,
    }));
    await tables.insert('key_window', rows);
  }
  for await (const requests of contents.requests()) {
    const rows = requests.map(({ id, fingerprint, atMs, answers: results }) => {
      return { id, fingerprint, at_ms: atMs, jobs: results.length, answer: JSON.stringify(results) };
    });
    await tables.insert('request', rows);
  }
}

async function insertAll(tables: TableWriter, rows: RowsByTable): Promise<void> {
  for (const [table, added] of Object.entries(rows) as [TableName, TableRow[]][]) {
    if (added.length > 0) await tables.insert(table, added);
  }
}

/** Creates queues on first use, and remembers their ids. */
class QueueIds {
  readonly #tables: TableWriter;
  readonly #ids = new Map<string, number>();
  readonly id = (queue: string): number => {
    const id = this.#ids.get(queue);
    if (id === undefined) throw new Error(`Queue ${queue} was not created before its id was needed.`);
    return id;
  };

  constructor(tables: TableWriter) {
    this.#tables = tables;
  }

  async add(queue: string): Promise<number> {
    await this.addAll([queue]);
    return this.id(queue);
  }

  async addAll(queues: readonly (string | undefined)[]): Promise<void> {
    const missing = new Set(queues.filter((queue) => queue !== undefined && !this.#ids.has(queue)) as string[]);
    if (missing.size === 0) return;
    for (const [name, id] of await this.#tables.addQueues([...missing])) this.#ids.set(name, id);
  }
}

type Counted = JobState | 'retrying' | 'suspended';

/** Accumulates the rows of `queue_count` and `death_count` for the imported jobs. */
class Tally {
  readonly #queues = new Map<number, Record<Counted, number>>();
  readonly #deaths = new Map<
    string,
    TableRow & { readonly count: number; readonly first_at_ms: number; readonly last_at_ms: number }
  >();

  add(job: ExportedJob, queueId: number): void {
    const none = { scheduled: 0, ready: 0, leased: 0, completed: 0, dead: 0, cancelled: 0, retrying: 0, suspended: 0 };
    const counts = this.#queues.get(queueId) ?? none;
    counts[job.state]++;
    if (job.state === 'scheduled' && job.attempts > 0) counts.retrying++;
    if (job.suspended) counts.suspended++;
    this.#queues.set(queueId, counts);
    this.#addDeath(job, queueId);
  }

  rows(): RowsByTable {
    const queue_count = [...this.#queues].map(([queue_id, counts]) => ({ queue_id, ...NO_TOTALS, ...counts }));
    return { queue_count, death_count: [...this.#deaths.values()] };
  }

  #addDeath(job: ExportedJob, queue_id: number): void {
    const kind = deadGroupOf(job);
    if (kind === undefined) return;
    const key = JSON.stringify([kind.fingerprint, queue_id, job.name]);
    const known = this.#deaths.get(key);
    const atMs = job.updatedAtMs;
    this.#deaths.set(key, {
      fingerprint: kind.fingerprint,
      queue_id,
      name: job.name,
      count: (known?.count ?? 0) + 1,
      error_class: kind.errorClass,
      message: kind.message,
      frame: kind.frame ?? null,
      first_at_ms: Math.min(known?.first_at_ms ?? atMs, atMs),
      last_at_ms: Math.max(known?.last_at_ms ?? atMs, atMs),
    });
  }
}

const NO_TOTALS = {
  total_enqueued: 0,
  total_claimed: 0,
  total_completed: 0,
  total_failed: 0,
  total_dead: 0,
  total_expired: 0,
};
