import { AsyncResource } from 'node:async_hooks';
import { type Clock, InvalidArgumentError } from '@holdfast/contract';
import { TimeLimit } from '../../runtime/time-limit.js';

/** A cleanup that hangs must hold up neither the others nor the job. */
const CLEANUP_MS_MAX = 5000;

/** The functions that one run has passed to `context.defer`. */
export class Cleanups {
  readonly #clock: Clock;
  readonly #onError: (error: unknown) => void;
  readonly #pending: (() => unknown)[] = [];
  #done: Promise<void> | undefined;

  constructor(clock: Clock, onError: (error: unknown) => void) {
    this.#clock = clock;
    this.#onError = onError;
  }

  readonly defer = (cleanup: () => unknown): void => {
    if (typeof cleanup !== 'function') throw new InvalidArgumentError('cleanup', cleanup, 'a function');
    this.#pending.push(AsyncResource.bind(cleanup));
    // A handler can outlive its run.
    this.#done = this.#done?.then(() => this.#runPending());
  };

  /** Calls each cleanup once, the latest first. Never rejects. */
  run(): Promise<void> {
    this.#done ??= this.#runPending();
    return this.#done;
  }

  async #runPending(): Promise<void> {
    while (this.#pending.length > 0) await this.#call(this.#pending.pop()!).catch(this.#onError);
  }

  #call(cleanup: () => unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const problem = `A function passed to context.defer did not finish within ${CLEANUP_MS_MAX} ms.`;
      const limit = new TimeLimit(this.#clock, CLEANUP_MS_MAX, () => reject(new Error(problem)), true);
      void Promise.resolve()
        .then(cleanup)
        .then(resolve, reject)
        .finally(() => limit.clear());
    });
  }
}
