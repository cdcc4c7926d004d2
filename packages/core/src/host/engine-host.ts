import type { Clock } from '@holdfast/contract';
import type { EngineLeaseRef } from '../engine/engine-calls.js';
import type { EngineOptions } from '../engine/log-engine.js';
import { parseId, parseToken } from '../identity.js';
import { LIMITS } from '../limits.js';
import { toErrorData } from '../protocol/error-data.js';
import type { Port } from '../protocol/port.js';
import { writeLeases } from '../protocol/settle-batch.js';
import type { StoreCalls } from '../protocol/store-calls.js';
import type { EngineGreeting, EngineNotice } from '../protocol/store-messages.js';
import { PortServer, type Reply } from './port-server.js';
import { type HostedEngine, storeCallHandlers, type WritableEngine } from './store-call-handlers.js';

/** The callbacks through which an engine notifies its host. */
export type EngineHooks = Pick<EngineOptions, 'onFatal' | 'onLeasesDue' | 'onFullChange' | 'onLeasesCancelled'>;

export interface EngineHostOptions {
  readonly port: Port;
  readonly clock: Clock;
  /** If this throws, the error is sent to the client. */
  openEngine(hooks: EngineHooks): HostedEngine;
  /** Called when the host stops serving calls: the store was closed, failed, or could not be opened. */
  onEnd(): void;
}

/**
 * Runs one engine for the application at the other end of a port. Overdue leases expire only after the application has
 * responded to a ping, because an application with a blocked event loop cannot extend them.
 */
export class EngineHost {
  readonly #options: EngineHostOptions;
  #server: PortServer<StoreCalls> | undefined;
  #engine: HostedEngine | undefined;
  #ended = false;
  #ping = 0;
  #pingedAtMs: number | undefined;
  #stallMsMax = 0;

  constructor(options: EngineHostOptions) {
    this.#options = options;
  }

  /** Opens the engine, which blocks while the log is replayed. Then sends the greeting and serves calls. */
  start(): void {
    try {
      const engine = this.#options.openEngine({
        onFatal: (error) => this.#fail(error),
        onLeasesDue: () => this.#sendPing(),
        onFullChange: () => this.#notifyFull(),
        onLeasesCancelled: (leases) => this.#notifyCancelled(leases),
      });
      this.#engine = engine;
      this.#server = this.#serve(engine);
      const greeting: EngineGreeting = { storeTag: engine.storeTag };
      this.#server.post({ kind: 'opened', greeting });
      if (engine.full !== undefined) this.#notifyFull();
      this.#server.listen();
    } catch (error) {
      this.#options.port.post({ kind: 'rejected', error: toErrorData(error) });
      this.#end();
    }
  }

  #serve(engine: HostedEngine): PortServer<StoreCalls> {
    const handlers = storeCallHandlers(engine, {
      monotonicMs: () => this.#options.clock.monotonicMs(),
      applicationStallMsMax: () => Math.max(this.#stallMsMax, this.#stallMs()),
      close: (reply) => this.#close(engine, reply),
    });
    return new PortServer<StoreCalls>(this.#options.port, handlers, {
      turnEnded: () => {
        if (!this.#ended) engine.endTurn();
      },
      betweenTurns: () => {
        if (!this.#ended) engine.catchUp();
      },
      pong: () => this.#onPong(engine),
      handlerCrashed: (error) => this.#fail(error),
    });
  }

  #notifyFull(): void {
    if (this.#engine === undefined || this.#ended) return;
    const notice: EngineNotice = { full: this.#engine.full };
    this.#server?.post({ kind: 'notice', notice });
  }

  #notifyCancelled(leases: readonly EngineLeaseRef[]): void {
    if (this.#ended) return;
    const notice: EngineNotice = { cancelled: writeLeases(leases) };
    this.#server?.post({ kind: 'notice', notice });
  }

  /** Pings the application. It responds after its overdue work, such as lease extensions, has been sent. */
  #sendPing(): void {
    if (this.#pingedAtMs !== undefined) return;
    this.#pingedAtMs = this.#options.clock.monotonicMs();
    this.#server?.post({ kind: 'ping', ping: ++this.#ping });
  }

  #onPong(engine: HostedEngine): void {
    this.#stallMsMax = Math.max(this.#stallMsMax, this.#stallMs());
    this.#pingedAtMs = undefined;
    engine.expireLeases();
  }

  /** How long the current ping has gone without a response. */
  #stallMs(): number {
    return this.#pingedAtMs === undefined ? 0 : this.#options.clock.monotonicMs() - this.#pingedAtMs;
  }

  #close(engine: HostedEngine, reply: Reply<undefined>): void {
    if (!engine.readOnly) releaseAllLeases(engine);
    engine.close(() => {
      reply(undefined);
      this.#server?.post({ kind: 'ended' });
      this.#end();
    });
  }

  #fail(error: unknown): void {
    if (this.#ended) return;
    this.#server?.post({ kind: 'fatal', error: toErrorData(error) });
    this.#end();
  }

  #end(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#options.port.close();
    this.#options.onEnd();
  }
}

/**
 * Releases all leases on a graceful close, so that the jobs neither wait for an expiry nor lose an attempt. A handler
 * that is still running gets `stale` for its ack.
 */
function releaseAllLeases(engine: WritableEngine): void {
  let firstBefore: string | undefined;
  for (;;) {
    const rows = engine.leases(LIMITS.settleItemsMax);
    if (rows.length === 0 || rows[0]?.token === firstBefore) return;
    firstBefore = rows[0]?.token;
    const items = rows.map((row) => ({ id: parseId(engine.storeTag, row.id) ?? 0, token: parseToken(row.token) }));
    engine.release(items, () => {});
  }
}
