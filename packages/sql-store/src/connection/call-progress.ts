import { realTime } from '@holdfast/contract/internal';
import { IdleTimeoutError, type Phase } from './call-failure.js';
import { sessionTimeoutMs } from './session-link.js';
import { BLOCKS_MAX, TimeoutError } from './timeouts.js';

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
  /** Since when the server may have seen the connection as idle. Default: now. */
  readonly idleSinceMs?: number | undefined;
  readonly ping: () => Promise<unknown>;
  /** Whether the connection is unusable after this error. */
  readonly isLost: (error: unknown) => boolean;
}

/** Follows the statements of one call, to recognize when the server has ended it because this process was stuck. */
export class CallProgress {
  phase: Phase;
  /** When the latest statement was sent. A stuck process reads the response late, so idle time counts from here. */
  sentAtMs: number;
  readonly #options: CallProgressOptions;

  constructor(phase: Phase, options: CallProgressOptions) {
    this.phase = phase;
    this.sentAtMs = options.idleSinceMs ?? realTime.monotonicMs();
    this.#options = options;
  }

  /** @throws IdleTimeoutError if the call can be repeated on another connection; otherwise the driver's error */
  async send<Result>(statement: () => Promise<Result>): Promise<Result> {
    if (this.phase === 'open') return this.#sendUncommitted(statement);
    const { idleMs, callTimeoutMs, ping } = this.#options;
    let limitMs = idleMs;
    // A statement that commits would have an unknown outcome if it found the connection closed.
    for (let pings = 0; pings < BLOCKS_MAX && this.#mayHaveTimedOut(this.sentAtMs, limitMs); pings++) {
      await this.#sendUncommitted(ping);
      // Another block can outdate the ping. Outside a transaction, the server tolerates a longer one.
      if (this.phase === 'sent') limitMs = Math.max(idleMs, callTimeoutMs);
    }
    this.sentAtMs = realTime.monotonicMs();
    return statement();
  }

  async #sendUncommitted<Result>(statement: () => Promise<Result>): Promise<Result> {
    const { idleMs, isLost } = this.#options;
    const previousAtMs = this.sentAtMs;
    this.sentAtMs = realTime.monotonicMs();
    try {
      return await statement();
    } catch (error) {
      const wasClosed = isLost(error) && !(error instanceof TimeoutError);
      throw wasClosed && this.#mayHaveTimedOut(previousAtMs, idleMs) ? new IdleTimeoutError(error) : error;
    }
  }

  #mayHaveTimedOut(sinceMs: number, idleMs: number): boolean {
    return idleMs > 0 && realTime.monotonicMs() - sinceMs >= MARGIN * idleMs;
  }
}
