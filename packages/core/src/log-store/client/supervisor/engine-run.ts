import { type Clock, type HoldfastError, StoreFailedError, StoreOpenError } from '@holdfast/contract';
import type { CallTable } from '../../protocol/messages.js';
import type { PortClient, PortClientEvents } from '../port-client.js';
import type { EngineProcess, StartEngine } from './engine-process.js';

export interface EngineRunOptions<Calls extends CallTable> {
  readonly startEngine: StartEngine;
  readonly calls: PortClient<Calls>;
  readonly clock: Clock;
  /** The directory, for error messages. */
  readonly location: string;
  readonly openTimeoutMs: number;
  onNotice(notice: unknown): void;
}

/** After its last message, an engine has this long to exit before it is killed. */
const EXIT_MS_MAX = 5000;

/** The lifetime of one engine, from start to exit. */
export class EngineRun<Calls extends CallTable> implements PortClientEvents {
  /** Resolves with the engine's greeting. If the open fails, rejects after the engine has exited. */
  readonly ready: Promise<unknown>;
  /** Resolves with the reason once the engine has exited and its last messages are processed. Never rejects. */
  readonly gone: Promise<string>;
  /**
   * Like `gone`, but resolves as soon as the engine reports a failure. Its thread may stay blocked on the disk for
   * long.
   */
  readonly lost: Promise<string>;
  readonly #options: EngineRunOptions<Calls>;
  readonly #process: EngineProcess;
  #greet: (greeting: unknown) => void = () => {};
  readonly #lost = Promise.withResolvers<string>();
  #lastError: HoldfastError | undefined;

  constructor(options: EngineRunOptions<Calls>) {
    this.#options = options;
    this.#process = options.startEngine();
    this.lost = this.#lost.promise;
    this.gone = this.#process.gone.then((how) => this.#drainMessages(how));
    this.ready = this.#handshake();
    options.calls.attach(this.#process.port, this);
  }

  /** Sets whether the engine keeps the application's process alive. */
  hold(alive: boolean): void {
    this.#process.hold(alive);
  }

  /** Stops the engine immediately and resolves when it has exited. */
  async kill(): Promise<void> {
    this.#process.kill();
    await this.gone;
  }

  opened(greeting: unknown): void {
    this.#greet(greeting);
  }

  rejected(error: HoldfastError): void {
    this.#lastError = error;
    void this.#awaitExit();
  }

  notice(notice: unknown): void {
    this.#options.onNotice(notice);
  }

  ended(): void {
    void this.#awaitExit();
  }

  fatal(error: HoldfastError): void {
    this.#lastError = error;
    this.#lost.resolve(errorDetail(error));
    this.#options.calls.detach(errorDetail(error));
    void this.#awaitExit();
  }

  async #handshake(): Promise<unknown> {
    const { clock, location, openTimeoutMs } = this.#options;
    let late = false;
    const timeout = clock.setTimer(openTimeoutMs, () => {
      late = true;
      this.#process.kill();
    });
    try {
      return await new Promise<unknown>((resolve, reject) => {
        this.#greet = resolve;
        void this.gone.then((why) => {
          const timedOut = `opening took more than ${openTimeoutMs} ms. Raise openTimeoutMs to allow more time.`;
          // After a timeout, the engine's own error only says that it was killed.
          reject(
            late
              ? new StoreOpenError(location, timedOut, { reason: 'timeout' })
              : (this.#lastError ?? new StoreOpenError(location, why)),
          );
        });
      });
    } finally {
      clock.clearTimer(timeout);
    }
  }

  /** A thread's exit may be reported before its last messages are delivered. */
  #drainMessages(how: string): string {
    this.#options.calls.drain(this.#process.port, this);
    const why = this.#lastError === undefined ? how : errorDetail(this.#lastError);
    this.#lost.resolve(why);
    return why;
  }

  /** Waits for the engine to exit after its last message, and kills it if it does not. */
  async #awaitExit(): Promise<void> {
    const { clock } = this.#options;
    const timer = clock.setTimer(EXIT_MS_MAX, () => this.#process.kill());
    await this.#process.gone;
    clock.clearTimer(timer);
  }
}

/** Returns the error's message without the sentence about the call's outcome, for embedding in another message. */
export function errorDetail(error: HoldfastError): string {
  return error instanceof StoreFailedError ? error.detail : error.message;
}
