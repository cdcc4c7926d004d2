import type { JobStore, NewJob } from '@holdfast/contract';
import type { ValidLine } from '../../job-files/import-lines.js';
import { readAhead } from '../../runtime/read-ahead.js';
import { DEDUPE_MS, isImportKeyHeld, RECEIPT_QUEUE } from './earlier-imports.js';

/** With the largest headers and a last payload of the largest size, a batch stays within the limit of one enqueue. */
const BATCH_JOBS_MAX = 250;
const BATCH_BYTES_MAX = 4 * 1024 * 1024;

/** The key of a receipt outlasts it. */
const RECEIPT: NewJob = { queue: RECEIPT_QUEUE, name: 'receipt', payload: 'null' };

/** Enqueues selected lines in batches, and marks each so that a repeated import skips it. */
export class ImportWriter {
  readonly #store: JobStore;
  readonly #nowMs: number;
  /** A line is skipped here only if someone has imported it or taken its key since it was selected. */
  readonly #counts = { created: 0, duplicates: 0, keyConflicts: 0 };
  #batch: ValidLine[] = [];
  #receipts: NewJob[] = [];
  #batchBytes = 0;

  constructor(store: JobStore, nowMs: number) {
    this.#store = store;
    this.#nowMs = nowMs;
  }

  async add(line: ValidLine): Promise<void> {
    this.#batch.push(line);
    this.#batchBytes += Buffer.byteLength(line.job.payload);
    await (line.dedupe ? this.addReceipt(line) : this.#flushIfFull());
  }

  /** Marks a line as imported, so that it is still skipped once its dedupe key is free again. */
  async addReceipt({ key }: ValidLine): Promise<void> {
    this.#receipts.push({ ...RECEIPT, dedupe: { key, windowMs: DEDUPE_MS } });
    await this.#flushIfFull();
  }

  async finish(): Promise<Record<'created' | 'duplicates' | 'keyConflicts', number>> {
    if (this.#batch.length + this.#receipts.length > 0) await this.#flush();
    return this.#counts;
  }

  async #flushIfFull(): Promise<void> {
    const jobs = Math.max(this.#batch.length, this.#receipts.length);
    if (jobs >= BATCH_JOBS_MAX || this.#batchBytes >= BATCH_BYTES_MAX) await this.#flush();
  }

  async #flush(): Promise<void> {
    const lines = await this.#withoutImported(this.#batch);
    const results = await this.#store.enqueue([...lines.map((line) => newJob(line, this.#nowMs)), ...this.#receipts]);
    for (const [index, { dedupe }] of lines.entries()) {
      const skip = dedupe ? 'keyConflicts' : 'duplicates';
      this.#counts[results[index]!.outcome === 'created' ? 'created' : skip]++;
    }
    if (this.#receipts.length > 0)
      await this.#store.remove({ all: { queue: RECEIPT_QUEUE, state: 'ready' } }, { actor: RECEIPT_QUEUE });
    this.#receipts = [];
    this.#batch = [];
    this.#batchBytes = 0;
  }

  /** The store rejects a second copy by the import's key, which a line with a dedupe key of its own does not carry. */
  async #withoutImported(lines: readonly ValidLine[]): Promise<ValidLine[]> {
    const unlessImported = async (line: ValidLine) =>
      line.dedupe && (await isImportKeyHeld(this.#store, line)) ? [] : [line];
    const kept = (await Array.fromAsync(readAhead(lines, unlessImported))).flat();
    this.#counts.duplicates += lines.length - kept.length;
    return kept;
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
