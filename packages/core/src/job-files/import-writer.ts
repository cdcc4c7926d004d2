import type { JobId, JobStore, NewJob } from '@holdfast/contract';
import type { ValidLine } from './import-lines.js';
import { jobDetails, matchingJobs } from './matching-jobs.js';

/** For this long after its import, a repeated import skips a completed job even if retention has deleted it. */
const DEDUPE_MS = 30 * 86_400_000;
/** With the largest headers and a last payload of the largest size, a batch stays within the limit of one enqueue. */
const BATCH_JOBS_MAX = 250;
const BATCH_BYTES_MAX = 4 * 1024 * 1024;

/** Holds the import's key for a job that has its business key instead. The key outlasts the receipt. */
const RECEIPT: NewJob = { queue: 'holdfast.import', name: 'receipt', payload: 'null' };

/** Narrows the search for jobs that were imported before. */
interface FileOutline {
  readonly queues: readonly string[];
  readonly payloadSizes: ReadonlySet<number>;
}

interface WriterOptions {
  readonly nowMs: number;
  readonly keepKeys?: boolean;
}

/** Enqueues checked lines in batches, and skips those that were imported before. */
export class ImportWriter {
  readonly #store: JobStore;
  readonly #releasedKeys: ReadonlySet<string>;
  readonly #options: WriterOptions;
  readonly #counts = { created: 0, duplicates: 0 };
  #batch: NewJob[] = [];
  #receipts: NewJob[] = [];
  #batchBytes = 0;

  static async open(store: JobStore, file: FileOutline, options: WriterOptions): Promise<ImportWriter> {
    return new ImportWriter(store, await releasedKeys(store, file), options);
  }

  private constructor(store: JobStore, released: ReadonlySet<string>, options: WriterOptions) {
    this.#store = store;
    this.#releasedKeys = released;
    this.#options = options;
  }

  async add(line: ValidLine): Promise<void> {
    if (await this.#wasImported(line)) {
      this.#counts.duplicates++;
      return;
    }
    const job = newJob(line, this.#options);
    this.#batch.push(job);
    if (job.dedupe?.until) this.#receipts.push({ ...RECEIPT, dedupe: { key: line.key, windowMs: DEDUPE_MS } });
    this.#batchBytes += Buffer.byteLength(line.job.payload);
    if (this.#batch.length >= BATCH_JOBS_MAX || this.#batchBytes >= BATCH_BYTES_MAX) await this.#flush();
  }

  async finish(): Promise<{ readonly created: number; readonly duplicates: number }> {
    if (this.#batch.length > 0) await this.#flush();
    return this.#counts;
  }

  /** An earlier import may have had either value of `keepKeys`. */
  async #wasImported({ job, key, businessKey }: ValidLine): Promise<boolean> {
    if (this.#releasedKeys.has(key)) return true;
    if (businessKey === undefined) return false;
    const holders = await Promise.all([job.queue, RECEIPT.queue].map((queue) => this.#store.keyHolder(queue, key)));
    return holders.some((id) => id !== undefined);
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

function newJob({ job: { runAtMs, ...job }, key, businessKey }: ValidLine, { nowMs, keepKeys }: WriterOptions): NewJob {
  return {
    ...job,
    // A time in the past would put the job ahead of those that are already waiting.
    ...(runAtMs !== undefined && runAtMs > nowMs && { runAtMs }),
    dedupe: keepKeys && businessKey !== undefined ? { key: businessKey, until: 'deleted' } : { key, forMs: DEDUPE_MS },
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
