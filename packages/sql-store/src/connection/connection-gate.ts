import { StoreFailedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import type { StoreLogger } from '../opening/store-logger.js';
import { isServerFull } from './call-failure.js';

/** Enough for a claim, an ack and one more call. */
const CONNECTIONS_MIN = 3;
const GROW_AFTER_MS = 200;
/** A slow database takes longer to serve a burst, and more connections would not speed it up. */
const BURST_CALLS = 20;
/** The limit falls back to the most connections that were in use during this time. */
const SHRINK_AFTER_MS = 10_000;
/** After the server has rejected a connection, the store makes do with the open ones for this long. */
const FULL_MS = 5000;
/** A closing store stops waiting for a full server once no call has been served for this long. */
const CLOSING_WAIT_MS = 2000;
const WARNING_INTERVAL_MS = 600_000;
const IDLE_CHECK_MS = 2;

export interface GateOptions {
  /** How long a call waits for a connection to a full server. */
  readonly callTimeoutMs: number;
  readonly logger?: Pick<StoreLogger, 'warn'>;
  /** Receives the server's error when calls stop waiting. */
  readonly reached: (error: unknown) => void;
}

interface WaitingCall {
  readonly order: number;
  readonly sinceMs: number;
  readonly admit: () => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Limits the calls that hold a pool connection, and raises the limit only when calls keep waiting. A pool would open a
 * connection for each call of a brief burst, such as the background tasks of a process that starts. If the server is
 * full, the limit falls to the connections that are open, and calls wait for those.
 */
export class ConnectionGate {
  readonly #options: GateOptions;
  /** Oldest first. */
  readonly #waiting: WaitingCall[] = [];
  #calls = 0;
  #limit = CONNECTIONS_MIN;
  #inUse = 0;
  #peak = 0;
  /** The calls that have been admitted since the last time that none was waiting. */
  #admitted = 0;
  #shrinkAtMs = 0;
  #warnAtMs = 0;
  /** Finite once the store is closing. */
  #giveUpAtMs = Number.POSITIVE_INFINITY;
  #full: { readonly error: StoreFailedError; readonly untilMs: number } | undefined;
  #growing: NodeJS.Timeout | undefined;

  constructor(options: GateOptions) {
    this.#options = options;
  }

  /** Repeats `call` while the server rejects its connection as one too many, for up to `callTimeoutMs`. */
  async run<Result>(call: () => Promise<Result>): Promise<Result> {
    const sinceMs = realTime.monotonicMs();
    this.#shrinkIfDue(sinceMs);
    for (const order = this.#calls++; ;) {
      if (this.#inUse < this.#limit) this.#peak = Math.max(this.#peak, ++this.#inUse);
      else if (this.#full !== undefined && this.#hasGivenUp) throw this.#full.error;
      else await this.#wait(order, sinceMs);
      try {
        const result = await call();
        if (Number.isFinite(this.#giveUpAtMs)) this.beginClosing();
        return result;
      } catch (error) {
        if (!(error instanceof StoreFailedError && error.outcome === 'rejected' && isServerFull(error.cause)))
          throw error;
        this.#noteFull(error);
      } finally {
        this.#inUse--;
        this.#admit();
      }
    }
  }

  /** Shortens the wait for a full server. Calls still wait for a connection that another call is using. */
  beginClosing(): void {
    this.#giveUpAtMs = realTime.monotonicMs() + CLOSING_WAIT_MS;
  }

  /** Resolves when no call is in flight. It checks from a timer, so it also waits for a call that follows another. */
  async idle(): Promise<void> {
    while (this.#inUse > 0) await new Promise((resolve) => realTime.setTimeout(resolve, IDLE_CHECK_MS).unref());
  }

  get #hasGivenUp(): boolean {
    return this.#inUse === 0 && realTime.monotonicMs() >= this.#giveUpAtMs;
  }

  /** A call that is repeated keeps its place. */
  #wait(order: number, sinceMs: number): Promise<void> {
    if (this.#growing === undefined) this.#growLater();
    const place = this.#waiting.findLastIndex((waiting) => waiting.order < order) + 1;
    return new Promise((admit, reject) => this.#waiting.splice(place, 0, { order, sinceMs, admit, reject }));
  }

  /** Admits all waiting calls after a delay, if none got a connection meanwhile or more than a burst is waiting. */
  #growLater(): void {
    const before = this.#admitted;
    this.#growing = realTime.setTimeout(() => {
      const [nowMs, isMoving] = [realTime.monotonicMs(), this.#admitted > before];
      this.#growing = undefined;
      if (this.#full !== undefined && nowMs < this.#full.untilMs) {
        this.#rejectOverdue(nowMs, this.#full.error);
        // Other clients need the server's free connections more than a store whose calls are being served.
        if (nowMs < this.#giveUpAtMs && (!isMoving || this.#limit < CONNECTIONS_MIN)) this.#limit++;
      } else if (!isMoving || this.#admitted + this.#waiting.length >= BURST_CALLS) {
        this.#limit = this.#inUse + this.#waiting.length;
      }
      this.#admit();
      if (this.#waiting.length > 0) this.#growLater();
    }, GROW_AFTER_MS);
  }

  #noteFull(error: StoreFailedError): void {
    const nowMs = realTime.monotonicMs();
    this.#full = { error, untilMs: nowMs + FULL_MS };
    this.#limit = this.#peak = this.#inUse - 1;
    if (nowMs < this.#warnAtMs) return;
    this.#warnAtMs = nowMs + WARNING_INTERVAL_MS;
    this.#options.logger?.warn(
      `${error.detail} Calls now wait for a free connection. Raise the server's limit, or lower connectionsMax.`,
    );
  }

  #rejectOverdue(nowMs: number, error: StoreFailedError): void {
    const { callTimeoutMs, reached } = this.#options;
    const waitMs = this.#hasGivenUp ? 0 : callTimeoutMs;
    const overdue = this.#waiting.findLastIndex(({ sinceMs }) => nowMs - sinceMs >= waitMs) + 1;
    if (overdue > 0) reached(error.cause);
    for (const { reject } of this.#waiting.splice(0, overdue)) reject(error);
  }

  #admit(): void {
    for (const { admit } of this.#waiting.splice(0, this.#limit - this.#inUse)) {
      this.#peak = Math.max(this.#peak, ++this.#inUse);
      this.#admitted++;
      admit();
    }
    if (this.#waiting.length > 0) return;
    realTime.clearTimeout(this.#growing);
    this.#growing = undefined;
    this.#admitted = 0;
  }

  #shrinkIfDue(nowMs: number): void {
    if (nowMs < this.#shrinkAtMs) return;
    this.#limit = Math.max(CONNECTIONS_MIN, this.#peak);
    this.#peak = this.#inUse;
    this.#shrinkAtMs = nowMs + SHRINK_AFTER_MS;
  }
}
