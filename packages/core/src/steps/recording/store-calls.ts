import { type Clock, HoldfastError, StepUsageError } from '@holdfast/contract';
import { pause, retryPauseMs } from '../../runtime/delays.js';

interface OutageListener {
  onError(error: unknown): void;
  /** Reports whether any call waits for a store that is full or unavailable. */
  setBlocked(isBlocked: boolean): void;
}

/**
 * The store calls of one attempt's steps. They wait through outages, because giving up would repeat a step's effects.
 */
export class StoreCalls {
  readonly #clock: Clock;
  readonly #attempt: { readonly signal: AbortSignal };
  readonly #listener: OutageListener;
  #blockedCalls = 0;

  constructor(clock: Clock, attempt: { readonly signal: AbortSignal }, listener: OutageListener) {
    this.#clock = clock;
    this.#attempt = attempt;
    this.#listener = listener;
  }

  /** Repeats a call for the named step until the store accepts it or the attempt is aborted. */
  async retrying<Result>(name: string, call: () => Promise<Result>): Promise<Result> {
    let failures = 0;
    try {
      for (;;) {
        try {
          return await call();
        } catch (error) {
          if (codeOf(error) !== 'STORE_FAILED' && codeOf(error) !== 'STORE_FULL') throw asMisuse(name, error);
          if (++failures === 1) this.#block(error);
        }
        this.#attempt.signal.throwIfAborted();
        await pause(this.#clock, retryPauseMs(failures), this.#attempt.signal);
      }
    } finally {
      if (failures > 0 && --this.#blockedCalls === 0) this.#listener.setBlocked(false);
    }
  }

  #block(error: unknown): void {
    if (this.#blockedCalls++ === 0) this.#listener.setBlocked(true);
    this.#listener.onError(error);
  }
}

export function codeOf(error: unknown): HoldfastError['code'] | undefined {
  return error instanceof HoldfastError ? error.code : undefined;
}

/** A retry would not make invalid input valid. Other errors are returned unchanged. */
export function asMisuse(name: string, error: unknown): unknown {
  const isInvalid = codeOf(error) === 'INVALID_ARGUMENT' || codeOf(error) === 'INVALID_JOB';
  return isInvalid ? new StepUsageError(name, `is invalid: ${(error as Error).message}`) : error;
}
