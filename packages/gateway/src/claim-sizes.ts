import type { LeasedJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { LruMap } from '@holdfast/core/internal';

const SOURCES_MAX = 1000;

/** Keeps a claim near the size of one maximal payload, assuming that its jobs are like the previous ones. */
export class ClaimSizes {
  readonly #jobsMax = new LruMap<string, number>(SOURCES_MAX);

  /** @param unknownMax The limit until the source has delivered a job. */
  limit(source: string, wanted: number, unknownMax = wanted): number {
    return Math.min(wanted, this.#jobsMax.get(source) ?? unknownMax);
  }

  record(source: string, jobs: readonly LeasedJob[]): void {
    const largest = Math.max(1, ...jobs.map(({ payload }) => payload.length));
    if (jobs.length > 0) this.#jobsMax.set(source, Math.floor(STORE_LIMITS.payloadBytesMax / largest), 1);
  }
}
