import type { Clock, JobId, SharingReport } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import type { EngineOptions } from '../engine/log-engine.js';
import { toErrorData } from '../protocol/error-data.js';
import type { Port } from '../protocol/port.js';
import { writeLeases } from '../protocol/settle-batch.js';
import type { Welcome } from '../protocol/socket/socket-messages.js';
import type { EngineNotification } from '../protocol/store-messages.js';
import { ClientConnection, type ConnectionHost } from './client-connection.js';
import { ExpiryGate } from './expiry-gate.js';
import type { Reply } from './port-server.js';
import type { HostedEngine } from './store-call-handlers.js';

/** The callbacks through which an engine notifies its host. */
export type EngineHooks = Pick<
  EngineOptions,
  | 'onFatal'
  | 'onLeasesDue'
  | 'onFullChange'
  | 'onLeasesCancelled'
  | 'onEntriesChanged'
  | 'onDeathUnreported'
  | 'onManyNames'
>;

/** Serves the other processes that share the log. */
export interface Sharing {
  /** Starts to accept connections. Resolves with the welcome for the engine's own process. */
  start(application: ClientConnection): Promise<Welcome>;
  readonly peerCount: number;
  connections(): readonly ClientConnection[];
  /** Whether a running process has not reconnected since the takeover. */
  readonly awaitsReconnects: boolean;
  report(): SharingReport;
  /** Stops taking calls and leaves all sessions to the next owner. Calls that were applied still get their results. */
  handOver(): void;
}

export interface EngineHostOptions<Engine extends HostedEngine = HostedEngine> {
  readonly port: Port;
  readonly clock: Clock;
  /** If this throws, the error is sent to the client. */
  openEngine(hooks: EngineHooks): Engine;
  /** Set if the log is shared with other processes. */
  readonly share?: ((engine: Engine, host: ConnectionHost) => Sharing) | undefined;
  /** Called when the host stops serving calls: the store was closed, failed, or could not be opened. */
  onEnd(): void;
}

/** Runs one engine for the application at the other end of a port. The engine stops when that application closes it. */
export class EngineHost<Engine extends HostedEngine = HostedEngine> {
  readonly #options: EngineHostOptions<Engine>;
  readonly #changedNamespaces = new Set<string>();
  readonly #unreportedDeaths: JobId[] = [];
  #engine: Engine | undefined;
  #application: ClientConnection | undefined;
  #sharing: Sharing | undefined;
  #gate: ExpiryGate | undefined;
  #ended = false;

  constructor(options: EngineHostOptions<Engine>) {
    this.#options = options;
  }

  /** Opens the engine, which blocks while the log is replayed. Then sends the greeting and serves calls. */
  async start(): Promise<void> {
    try {
      const engine = this.#options.openEngine({
        onFatal: (error) => this.#fail(error),
        onLeasesDue: () => this.#gate?.check(this.#sharing?.connections(), this.#sharing?.awaitsReconnects),
        onFullChange: () => this.#notify({ full: this.#engine?.full }),
        onLeasesCancelled: (leases) => this.#notify({ cancelled: writeLeases(leases) }),
        onEntriesChanged: (namespaces) => this.#entriesChanged(namespaces),
        onManyNames: (manyNames) => this.#notify({ manyNames }),
        onDeathUnreported: (id) => {
          if (this.#unreportedDeaths.push(id) === 1) realTime.queueMicrotask(() => this.#sendUnreportedDeaths());
        },
      });
      await this.#serve(engine);
    } catch (error) {
      this.#options.port.post({ kind: 'rejected', error: toErrorData(error) });
      this.#end();
    }
  }

  async #serve(engine: Engine): Promise<void> {
    const { port, clock, share } = this.#options;
    const host: ConnectionHost = {
      engine,
      clock,
      sharingReport: () => this.#sharing?.report(),
      peerCount: () => this.#sharing?.peerCount,
      isRunning: () => !this.#ended,
      onPong: (connection, ping) => this.#gate?.onPong(connection, ping),
      fail: (error) => this.#fail(error),
    };
    const application = new ClientConnection(port, host, { close: (reply) => this.#close(engine, reply) });
    this.#engine = engine;
    this.#sharing = share?.(engine, host);
    const welcome = this.#sharing === undefined ? undefined : await this.#sharing.start(application);
    this.#application = application;
    this.#gate = new ExpiryGate(engine, clock, application);
    application.greet(welcome);
    this.#sendUnreportedDeaths();
  }

  /** Deaths during the open are kept until the application has been greeted. */
  #sendUnreportedDeaths(): void {
    if (this.#ended || this.#application === undefined || this.#unreportedDeaths.length === 0) return;
    this.#application.notify({ unreportedDeaths: this.#unreportedDeaths.splice(0) });
  }

  /** A notice flushes the results before it, so one for each commit would give each result a message of its own. */
  #entriesChanged(namespaces: readonly string[]): void {
    const changed = this.#changedNamespaces;
    if (changed.size === 0) {
      realTime.queueMicrotask(() => {
        this.#notify({ entriesChanged: [...changed] });
        changed.clear();
      });
    }
    for (const namespace of namespaces) changed.add(namespace);
  }

  #notify(notice: EngineNotification): void {
    if (this.#ended) return;
    this.#application?.notify(notice);
    for (const connection of this.#sharing?.connections() ?? []) connection.notify(notice);
  }

  /** A handler that is still running gets `stale` for its ack. */
  #close(engine: HostedEngine, reply: Reply<undefined>): void {
    this.#sharing?.handOver();
    if (!engine.readOnly) engine.releaseOwnLeases();
    engine.close(() => {
      reply(undefined);
      this.#application?.post({ kind: 'ended' });
      this.#end();
    });
  }

  #fail(error: unknown): void {
    if (this.#ended) return;
    this.#application?.post({ kind: 'fatal', error: toErrorData(error) });
    this.#end();
  }

  #end(): void {
    if (this.#ended) return;
    this.#ended = true;
    this.#sharing?.handOver();
    for (const connection of this.#sharing?.connections() ?? []) connection.flush();
    this.#options.port.close();
    this.#options.onEnd();
  }
}
