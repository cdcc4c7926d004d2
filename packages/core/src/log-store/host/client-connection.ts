import type { Clock } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import type { HostMessage } from '../protocol/messages.js';
import type { Port } from '../protocol/port.js';
import type { StoreCalls } from '../protocol/store-calls.js';
import type { EngineGreeting, EngineNotification } from '../protocol/store-messages.js';
import { type ClaimServices, ClientClaims } from './client-claims.js';
import { PortServer } from './port-server.js';
import { type HostedEngine, type HostServices, storeCallHandlers } from './store-call-handlers.js';

/** While processes share the log, a client that takes longer than this to respond to a ping is treated as stuck. */
export const RESPONSE_MS_MAX = 250;

/** What all connections to one engine have in common. */
export interface ConnectionHost {
  readonly engine: HostedEngine;
  readonly clock: Clock;
  readonly sharingReport: HostServices['sharingReport'];
  readonly peerCount: ClaimServices['peerCount'];
  /** False once the engine has stopped. */
  isRunning(): boolean;
  /** The client has responded to a ping. */
  onPong(connection: ClientConnection, ping: number): void;
  /** Stops the engine after an internal error. */
  fail(error: unknown): void;
}

/** Serves the calls of one client, and measures how long it takes to respond to pings. */
export class ClientConnection {
  readonly #host: ConnectionHost;
  readonly #server: PortServer<StoreCalls>;
  readonly #port: Port;
  /** Absent if the engine is read-only. */
  readonly #claims: ClientClaims | undefined;
  #lastPing = 0;
  #lastPong = 0;
  #pingedAtMs: number | undefined;
  #stallMsMax = 0;

  constructor(port: Port, host: ConnectionHost, services: Pick<HostServices, 'close' | 'writeReceipt'>) {
    const { engine, clock, peerCount } = host;
    this.#host = host;
    this.#port = port;
    const monotonicMs = () => clock.monotonicMs();
    this.#claims = engine.readOnly ? undefined : new ClientClaims(engine, { ...services, monotonicMs, peerCount });
    const handlers = storeCallHandlers(engine, {
      ...services,
      claim: (message, reply, call) => this.#claims?.claim(message, reply, call),
      applicationStallMsMax: () => Math.max(this.#stallMsMax, this.stallMs),
      sharingReport: host.sharingReport,
    });
    this.#server = new PortServer<StoreCalls>(port, handlers, {
      turnEnded: () => {
        if (host.isRunning()) engine.endTurn();
      },
      betweenTurns: () => {
        if (host.isRunning()) engine.catchUp();
      },
      pong: (ping) => this.#onPong(ping),
      received: (call) => this.#claims?.received(call),
      handlerCrashed: (error) => host.fail(error),
    });
  }

  /** How long a ping has gone without a response. */
  get stallMs(): number {
    return this.#pingedAtMs === undefined ? 0 : this.#host.clock.monotonicMs() - this.#pingedAtMs;
  }

  /** Sends the greeting and starts to serve calls. */
  greet(sharing?: EngineGreeting['sharing']): void {
    const { storeTag, full } = this.#host.engine;
    const greeting: EngineGreeting = {
      storeTag,
      hasLastingKeys: true,
      knowsFacts: true,
      ...(sharing && { sharing, readsSessionTimes: true }),
    };
    this.post({ kind: 'opened', greeting });
    if (full !== undefined) this.notify({ full });
    this.#server.listen();
  }

  /** Sends a message after all results produced so far. */
  post(message: HostMessage): void {
    this.#server.post(message);
  }

  /** Sends the results produced so far, instead of at the end of this tick. */
  flush(): void {
    this.#server.flush();
  }

  notify(notice: EngineNotification): void {
    this.post({ kind: 'notice', notice });
  }

  /** The client responds after it has sent its overdue work, such as lease extensions. Returns the ping's number. */
  ping(): number {
    this.#pingedAtMs ??= this.#host.clock.monotonicMs();
    this.post({ kind: 'ping', ping: ++this.#lastPing });
    if (this.#host.peerCount()) this.#expectPong(this.#lastPing);
    return this.#lastPing;
  }

  /** Ends the waits of all calls. `endTurn` must follow. */
  cancelCalls(): void {
    this.#server.cancelAll();
  }

  /** Leaves the jobs to the other processes if the client does not respond in time. */
  #expectPong(ping: number): void {
    const { clock, engine } = this.#host;
    const pingedAtMs = clock.monotonicMs();
    // If this thread was stalled itself, the timer can fire before it has polled for the client's messages.
    let hasPolled = false;
    realTime.setImmediate(() =>
      realTime.setImmediate(() => {
        hasPolled = true;
      }),
    );
    const check = (): void => {
      if (this.#lastPong >= ping || !hasPolled || !this.#host.isRunning()) return;
      this.#claims?.setSuspended(true);
      if (!this.#port.hasUnread) this.#claims?.recall(pingedAtMs);
      engine.endTurn();
    };
    clock.setTimer(RESPONSE_MS_MAX, check, true);
  }

  #onPong(ping: number): void {
    this.#lastPong = ping;
    this.#claims?.setSuspended(false);
    this.#stallMsMax = Math.max(this.#stallMsMax, this.stallMs);
    this.#pingedAtMs = ping >= this.#lastPing ? undefined : this.#host.clock.monotonicMs();
    this.#host.onPong(this, ping);
  }
}
