import type { ClaimRequest, LeasedJob } from '@holdfast/contract';
import { afterMicrotasks, type RemoteWorkers } from '@holdfast/core/internal';
import { ClaimSizes } from '../claim-sizes.js';

/** Also bounds the payloads that are being read for equal requests. */
const JOBS_PER_CLAIM = 64;

export type Claimant = Pick<ClaimRequest, 'worker' | 'concurrency' | 'leaseMs'>;
export type Source = Pick<ClaimRequest, 'queues' | 'names'>;

interface Caller {
  resolve(job: LeasedJob | undefined): void;
  reject(error: unknown): void;
}

/** Claims single jobs without waiting. Equal requests of several connections share one call to the store. */
export class ReadyClaims {
  readonly #workers: RemoteWorkers;
  readonly #sizes = new ClaimSizes();
  readonly #callers = new Map<string, Caller[]>();

  constructor(workers: RemoteWorkers) {
    this.#workers = workers;
  }

  claim(claimant: Claimant, source: Source): Promise<LeasedJob | undefined> {
    // The queues determine the names.
    const key = `${claimant.worker} ${claimant.leaseMs} ${source.queues}`;
    return new Promise((resolve, reject) => {
      const callers = this.#callers.get(key);
      if (callers) callers.push({ resolve, reject });
      else void this.#serve(key, { ...claimant, ...source }, [{ resolve, reject }]);
    });
  }

  async #serve(key: string, request: Claimant & Source, callers: Caller[]): Promise<void> {
    this.#callers.set(key, callers);
    await afterMicrotasks();
    while (callers.length > 0) {
      const count = callers.length;
      try {
        const jobs = await this.#workers.claim({
          ...request,
          limit: this.#sizes.limit(key, Math.min(count, JOBS_PER_CLAIM)),
        });
        this.#sizes.record(key, jobs);
        // Only an empty result proves that no job is ready, and only to those who asked before the call.
        for (const [index, { resolve }] of callers.splice(0, jobs.length || count).entries()) resolve(jobs[index]);
      } catch (error) {
        for (const { reject } of callers.splice(0, count)) reject(error);
      }
    }
    this.#callers.delete(key);
  }
}
