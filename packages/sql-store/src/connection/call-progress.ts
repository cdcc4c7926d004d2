import { realTime } from '@holdfast/contract/internal';
import { IdleTimeoutError, type Phase } from './call-failure.js';
import { sessionTimeoutMs } from './session-link.js';

const IDLE_MS_MAX = 5000;
/** Allows for the network, and for timers that fire early. */
const MARGIN = 0.8;

/** The server ends a transaction that is idle for this long, so that a stuck process stalls no other for longer. */
export function idleTimeoutMs(callTimeoutMs: number): number {
  return Math.min(IDLE_MS_MAX, sessionTimeoutMs(callTimeoutMs));
}

export interface CallProgressOptions {
  /** The server's idle timeout for this call; 0 if there is none. */
  readonly idleMs: number;
  readonly callTimeoutMs: number;
  readonly ping: () => Promise<unknown>;
  /** Whether the connection is unusable after this error. */
  readonly isLost: (error: unknown) => boolean;
}

/** Follows the statements of one call, to recognize when the server has ended it because this process was stuck. */
export class CallProgress {
  phase: Phase;
  /** When the latest statement was sent. A stuck process reads the response late, so idle time counts from here. */
  sentAtMs = realTime.monotonicMs();
  readonly #options: CallProgressOptions;

  constructor(phase: Phase, options: CallProgressOptions) {
    this.phase = phase;
    this.#options = options;
  }

  /** @throws IdleTimeoutError if the call can be repeated on another connection; otherwise the driver's error */
  async send<Result>(statement: () => Promise<Result>): Promise<Result> {
    if (this.phase === 'open') return this.#sendUncommitted(statement);
    // A statement that commits would have an unknown outcome if it found the connection closed.
    if (this.#mayHaveTimedOut(this.sentAtMs)) await this.#sendUncommitted(this.#options.ping);
    this.sentAtMs = realTime.monotonicMs();
    return statement();
  }

  async #sendUncommitted<Result>(statement: () => Promise<Result>): Promise<Result> {
    const { callTimeoutMs, isLost } = this.#options;
    const previousAtMs = this.sentAtMs;
    this.sentAtMs = realTime.monotonicMs();
    try {
      return await statement();
    } catch (error) {
      const hasTimeLeft = realTime.monotonicMs() - this.sentAtMs < MARGIN * callTimeoutMs;
      throw hasTimeLeft && isLost(error) && this.#mayHaveTimedOut(previousAtMs) ? new IdleTimeoutError(error) : error;
    }
  }

  #mayHaveTimedOut(sinceMs: number): boolean {
    const { idleMs } = this.#options;
    return idleMs > 0 && realTime.monotonicMs() - sinceMs >= MARGIN * idleMs;
  }
}
