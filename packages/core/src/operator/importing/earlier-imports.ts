import type { JobId, JobRow, JobStore } from '@holdfast/contract';
import type { ValidLine } from '../../job-files/import-lines.js';
import { jobDetails, matchingJobs } from '../../job-files/matching-jobs.js';

/** For this long after its import, a repeated import skips a completed job even if retention has deleted it. */
export const DEDUPE_MS = 30 * 86_400_000;
/** A receipt in this queue holds the import's key for a line that has a dedupe key of its own. */
export const RECEIPT_QUEUE = 'holdfast.import';

/** Whether an import has left a receipt for the line, or a copy that holds the line's key. */
export async function isImportKeyHeld(store: JobStore, { job, key, id, dedupe }: ValidLine): Promise<boolean> {
  // Another export of the same id may have had a dedupe key.
  const queues = dedupe || id !== undefined ? [job.queue, RECEIPT_QUEUE] : [job.queue];
  const holders = await Promise.all(queues.map((queue) => store.keyHolder(queue, key)));
  return holders.some((holder) => holder !== undefined);
}

/**
 * Finds the copies that no longer hold their import's key, and that the store would therefore accept a second time. A
 * job releases its key when it dies or is cancelled, and does not take it back when it is retried.
 *
 * Only a job's details have its key, so this lists each queue once and reads the jobs with a matching payload size.
 */
export class ReleasedKeys {
  readonly #store: JobStore;
  readonly #nowMs: number;
  readonly #signal: AbortSignal | undefined;
  /** By queue, then by the size of the payload. */
  readonly #candidates = new Map<string, Promise<Map<number, JobId[]>>>();
  readonly #keys = new Map<readonly JobId[], Promise<Set<string | undefined>>>();

  constructor(store: JobStore, nowMs: number, signal?: AbortSignal) {
    this.#store = store;
    this.#nowMs = nowMs;
    this.#signal = signal;
  }

  /** @param payloadSizes The sizes that the payload of a copy can have. */
  async has({ job, key }: ValidLine, payloadSizes: readonly number[]): Promise<boolean> {
    const bySize = await this.#candidates.getOrInsertComputed(job.queue, (queue) => this.#list(queue));
    for (const size of payloadSizes) {
      const ids = bySize.get(size);
      if (ids && (await this.#keys.getOrInsertComputed(ids, () => this.#keysOf(ids))).has(key)) return true;
    }
    return false;
  }

  async #list(queue: string): Promise<Map<number, JobId[]>> {
    const bySize = new Map<number, JobId[]>();
    for await (const row of matchingJobs(this.#store, { queue }, this.#signal)) {
      if (this.#mayHaveReleased(row)) bySize.getOrInsert(row.payloadBytes, []).push(row.id);
    }
    return bySize;
  }

  #mayHaveReleased({ state, runAtMs, enqueuedAtMs }: JobRow): boolean {
    if (state === 'dead' || state === 'cancelled' || runAtMs > enqueuedAtMs) return true;
    return state === 'completed' && enqueuedAtMs + DEDUPE_MS <= this.#nowMs;
  }

  async #keysOf(ids: readonly JobId[]): Promise<Set<string | undefined>> {
    return new Set(await Array.fromAsync(jobDetails(this.#store, ids), ({ dedupeKey }) => dedupeKey));
  }
}
