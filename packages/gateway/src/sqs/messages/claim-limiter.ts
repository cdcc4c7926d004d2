import type { ClaimRequest, LeasedJob } from '@holdfast/contract';
import { listenForAbort } from '@holdfast/core/internal';
import { ClaimSizes } from '../../claim-sizes.js';
import type { GatewayParts } from '../../protocol-server.js';
import type { SqsQueue } from '../queues/queue-registry.js';

const CLAIMS_MAX = 8;

type Claim = ClaimRequest & { readonly waitMs: number; readonly signal: AbortSignal };

interface Semaphore {
  running: number;
  readonly waiters: Set<(isAcquired: boolean) => void>;
}

/**
 * Limits the concurrent claims of each queue, which could otherwise load 10 MiB for every connection at once. Long
 * polls are counted separately, so that they never delay a short one.
 */
export class ClaimLimiter {
  readonly #parts: GatewayParts;
  readonly #sizes = new ClaimSizes();
  readonly #semaphores = new Map<string, Semaphore>();

  constructor(parts: GatewayParts) {
    this.#parts = parts;
  }

  async claim({ maxReceiveCount, ...request }: Claim & Pick<SqsQueue, 'maxReceiveCount'>): Promise<LeasedJob[]> {
    if (request.signal.aborted) return [];
    const { clock, claims } = this.#parts;
    const key = `${request.waitMs > 0} ${request.queues[0]}`;
    const semaphore = this.#semaphores.getOrInsertComputed(key, () => ({ running: 0, waiters: new Set() }));
    const startMs = clock.monotonicMs();
    if (semaphore.running < CLAIMS_MAX) semaphore.running++;
    else if (!(await this.#acquire(semaphore, request))) return [];
    try {
      const waitMs = Math.max(0, request.waitMs - Math.floor(clock.monotonicMs() - startMs));
      const limit = this.#sizes.limit(key, request.limit, semaphore.running > 1 ? 1 : request.limit);
      const jobs = await claims.claim({ ...request, waitMs, limit }, maxReceiveCount);
      this.#sizes.record(key, jobs);
      return jobs;
    } finally {
      const [next] = semaphore.waiters;
      if (next !== undefined) next(true);
      else if (--semaphore.running === 0) this.#semaphores.delete(key);
    }
  }

  /** Resolves to false if the poll ends first. */
  #acquire({ waiters }: Semaphore, { waitMs, signal }: Claim): Promise<boolean> {
    const { clock } = this.#parts;
    return new Promise((resolve) => {
      const end = (isAcquired = false): void => {
        waiters.delete(end);
        stopListening();
        if (timer !== undefined) clock.clearTimer(timer);
        resolve(isAcquired);
      };
      const stopListening = listenForAbort(signal, end);
      const timer = waitMs > 0 ? clock.setTimer(waitMs, end) : undefined;
      waiters.add(end);
    });
  }
}
