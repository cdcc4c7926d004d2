import { InvalidArgumentError } from '../errors.js';
import type { Attempt, JobDetail, JobEnd, JobId, Payload } from '../job.js';
import { STORE_LIMITS as LIMITS } from './bounds.js';
import { checkText } from './validation/calls.js';

export const MISSING: JobEnd = { state: 'missing' };

/** @throws InvalidArgumentError, or the signal's reason if it is already aborted */
export function checkEndWait(queue: string, id: JobId, signal: AbortSignal | undefined): void {
  checkText('queue', queue, LIMITS.queueNameBytesMax);
  if (typeof id !== 'string') throw new InvalidArgumentError('id', id, 'a job id');
  if (signal !== undefined && !(signal instanceof AbortSignal)) {
    throw new InvalidArgumentError('signal', signal, 'an AbortSignal');
  }
  signal?.throwIfAborted();
}

/** The fields of a job that determine whether and how it ended. */
export interface JobOutcome extends Pick<JobDetail, 'queue' | 'state'> {
  readonly result?: Payload | undefined;
  readonly resultLost?: boolean | undefined;
  readonly attemptLog: readonly Pick<Attempt, 'error'>[];
}

/** Returns how the job ended, or `undefined` if it has not ended. A job in another queue counts as missing. */
export function endOfJob(queue: string, job: JobOutcome | undefined): JobEnd | undefined {
  if (job?.queue !== queue) return MISSING;
  const { state, result, resultLost } = job;
  if (state === 'completed') return completedEnd(result, resultLost);
  if (state !== 'dead' && state !== 'cancelled') return undefined;
  const lastError = job.attemptLog.at(-1)?.error;
  return lastError === undefined ? { state } : { state, lastError };
}

export function completedEnd(result: Payload | undefined, resultLost: boolean | undefined): JobEnd {
  if (resultLost) return { state: 'completed', resultLost };
  return result === undefined ? { state: 'completed' } : { state: 'completed', result };
}

interface Waiter {
  readonly queue: string;
  readonly resolve: (end: JobEnd) => void;
  readonly reject: (error: unknown) => void;
}

/** The pending `waitForEnd` calls of a store, by job. */
export class EndWaiters<Key> {
  readonly #waiters = new Map<Key, Set<Waiter>>();
  readonly #onUnwaited: (key: Key) => void;

  /** @param onUnwaited Called when a job's last waiter is resolved, rejected or aborted. */
  constructor(onUnwaited: (key: Key) => void = () => {}) {
    this.#onUnwaited = onUnwaited;
  }

  get size(): number {
    return this.#waiters.size;
  }

  has(key: Key): boolean {
    return this.#waiters.has(key);
  }

  keys(): Key[] {
    return [...this.#waiters.keys()];
  }

  /** Waits for the job to end. Rejects with the signal's reason if the signal is aborted. */
  add(key: Key, queue: string, signal: AbortSignal | undefined): Promise<JobEnd> {
    return new Promise((resolve, reject) => {
      const leaving =
        <Value>(settle: (value: Value) => void) =>
        (value: Value) => {
          signal?.removeEventListener('abort', abort);
          this.#remove(key, waiter);
          settle(value);
        };
      const waiter: Waiter = { queue, resolve: leaving(resolve), reject: leaving(reject) };
      const abort = () => waiter.reject(signal?.reason);
      signal?.addEventListener('abort', abort);
      this.#waiters.set(key, (this.#waiters.get(key) ?? new Set<Waiter>()).add(waiter));
    });
  }

  /** Calls `endIn` with the queue of each of the job's waiters, and resolves those for which it returns a value. */
  resolve(key: Key, endIn: (queue: string) => JobEnd | undefined): void {
    for (const waiter of this.#waiters.get(key) ?? []) {
      const end = endIn(waiter.queue);
      if (end !== undefined) waiter.resolve(end);
    }
  }

  reject(keys: Iterable<Key>, error: unknown): void {
    for (const key of keys) for (const waiter of this.#waiters.get(key) ?? []) waiter.reject(error);
  }

  #remove(key: Key, waiter: Waiter): void {
    const waiters = this.#waiters.get(key);
    if (!waiters?.delete(waiter) || waiters.size > 0) return;
    this.#waiters.delete(key);
    this.#onUnwaited(key);
  }
}
