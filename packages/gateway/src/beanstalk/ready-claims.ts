import type { ClaimRequest, LeasedJob } from '@holdfast/contract';
import { afterMicrotasks } from '@holdfast/core/internal';
import { ClaimSizes } from '../claim-sizes.js';
import type { ClientClaims } from '../queues/client-claims.js';

/** Also bounds the payloads that are being read for equal requests. */
const JOBS_PER_CLAIM = 64;

export type Claimant = Pick<ClaimRequest, 'worker' | 'concurrency' | 'leaseMs'>;
export type Source = Pick<ClaimRequest, 'queues' | 'names' | 'exceptNames'>;

interface Caller {
  resolve(job: LeasedJob | undefined): void;
  reject(error: unknown): void;
}

/** Claims single jobs without waiting. Equal requests of several connections share one call to the store. */
export class ReadyClaims {
  readonly #claims: ClientClaims;
  readonly #sizes = new ClaimSizes();
  readonly #callers = new Map<string, Caller[]>();

  constructor(claims: ClientClaims) {
    this.#claims = claims;
  }

  claim(claimant: Claimant, source: Source): Promise<LeasedJob | undefined> {
    // The queues and the version determine the names.
    const key = `${this.#claims.version} ${claimant.worker} ${claimant.leaseMs} ${source.queues}`;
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
        const jobs = await this.#claims.claim({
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
