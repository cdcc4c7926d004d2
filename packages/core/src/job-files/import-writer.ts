import type { JobId, JobStore, NewJob } from '@holdfast/contract';
import type { ValidLine } from './import-lines.js';
import { jobDetails, matchingJobs } from './matching-jobs.js';

/** For this long after its import, a repeated import skips a completed job even if retention has deleted it. */
const DEDUPE_MS = 30 * 86_400_000;
/** With the largest headers and a last payload of the largest size, a batch stays within the limit of one enqueue. */
const BATCH_JOBS_MAX = 250;
const BATCH_BYTES_MAX = 4 * 1024 * 1024;

/** Holds the import's key for a line that has a dedupe key of its own. The key outlasts the receipt. */
const RECEIPT: NewJob = { queue: 'holdfast.import', name: 'receipt', payload: 'null' };

/** Narrows the search for jobs that were imported before. */
interface FileOutline {
  readonly queues: readonly string[];
  readonly payloadSizes: ReadonlySet<number>;
}

/** Whether an import has left a receipt for the line, or a copy that holds the line's key. */
export async function wasImported(store: JobStore, { job, key, id, dedupe }: ValidLine): Promise<boolean> {
  // The store itself rejects a copy whose key is held. Another export of the same id may have had a dedupe key.
  const queues = dedupe ? [RECEIPT.queue, job.queue] : id === undefined ? [] : [RECEIPT.queue];
  const holders = await Promise.all(queues.map((queue) => store.keyHolder(queue, key)));
  return holders.some((holder) => holder !== undefined);
}

/** Enqueues checked lines in batches, and marks each so that a repeated import skips it. */
export class ImportWriter {
  readonly #store: JobStore;
  readonly #releasedKeys: ReadonlySet<string>;
  readonly #nowMs: number;
  readonly #counts = { created: 0, duplicates: 0 };
  #batch: NewJob[] = [];
  #receipts: NewJob[] = [];
  #batchBytes = 0;

  static async open(store: JobStore, file: FileOutline, nowMs: number): Promise<ImportWriter> {
    return new ImportWriter(store, await releasedKeys(store, file), nowMs);
  }

  private constructor(store: JobStore, released: ReadonlySet<string>, nowMs: number) {
    this.#store = store;
    this.#releasedKeys = released;
    this.#nowMs = nowMs;
  }

  async add(line: ValidLine): Promise<void> {
    if (this.#releasedKeys.has(line.key)) {
      this.#counts.duplicates++;
      return;
    }
    this.#batch.push(newJob(line, this.#nowMs));
    this.#batchBytes += Buffer.byteLength(line.job.payload);
    await (line.dedupe ? this.addReceipt(line) : this.#flushIfFull());
  }

  /** Marks a line as imported, so that it is still skipped once its dedupe key is free again. */
  async addReceipt({ key }: ValidLine): Promise<void> {
    this.#receipts.push({ ...RECEIPT, dedupe: { key, windowMs: DEDUPE_MS } });
    await this.#flushIfFull();
  }

  async finish(): Promise<{ readonly created: number; readonly duplicates: number }> {
    if (this.#batch.length + this.#receipts.length > 0) await this.#flush();
    return this.#counts;
  }

  async #flushIfFull(): Promise<void> {
    const jobs = Math.max(this.#batch.length, this.#receipts.length);
    if (jobs >= BATCH_JOBS_MAX || this.#batchBytes >= BATCH_BYTES_MAX) await this.#flush();
  }

  async #flush(): Promise<void> {
    const results = await this.#store.enqueue([...this.#batch, ...this.#receipts]);
    for (const { outcome } of results.slice(0, this.#batch.length))
      this.#counts[outcome === 'created' ? 'created' : 'duplicates']++;
    if (this.#receipts.length > 0)
      await this.#store.remove({ all: { queue: RECEIPT.queue, state: 'ready' } }, { actor: RECEIPT.queue });
    this.#receipts = [];
    this.#batch = [];
    this.#batchBytes = 0;
  }
}

function newJob({ job: { runAtMs, ...job }, key, dedupe }: ValidLine, nowMs: number): NewJob {
  return {
    ...job,
    // A time in the past would put the job ahead of those that are already waiting.
    ...(runAtMs !== undefined && runAtMs > nowMs && { runAtMs }),
    dedupe: dedupe ?? { key, forMs: DEDUPE_MS },
  };
}

/**
 * A job releases its dedupe key when it dies or is cancelled, and does not take it back when it is retried. The store
 * would accept such a job a second time, so its key is looked up here.
 */
async function releasedKeys(store: JobStore, { queues, payloadSizes }: FileOutline): Promise<Set<string>> {
  const ids: JobId[] = [];
  for (const queue of queues) {
    for await (const row of matchingJobs(store, { queue })) {
      const mayHaveReleased = row.state === 'dead' || row.state === 'cancelled' || row.runAtMs > row.enqueuedAtMs;
      if (mayHaveReleased && payloadSizes.has(row.payloadBytes)) ids.push(row.id);
    }
  }
  const keys = new Set<string>();
  for await (const job of jobDetails(store, ids)) {
    if (job.dedupeKey !== undefined) keys.add(job.dedupeKey);
  }
  return keys;
}
