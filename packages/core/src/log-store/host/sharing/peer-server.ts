import type { Socket } from 'node:net';
import { HoldfastError, type SharingProcess, type SharingReport } from '@holdfast/contract';
import type { LogEngine } from '../../engine/log-engine.js';
import { toErrorData } from '../../protocol/error-data.js';
import { checkedHello } from '../../protocol/socket/check-messages.js';
import { ProtocolError } from '../../protocol/socket/protocol-error.js';
import { type Hello, SOCKET_LIMITS, type Welcome } from '../../protocol/socket/socket-messages.js';
import type { ClientConnection, ConnectionHost } from '../client-connection.js';
import type { Sharing } from '../engine-host.js';
import { Peer } from './peer.js';
import { PeerSocket } from './peer-socket.js';
import { Welcomes } from './welcomes.js';

export interface PeerServerOptions {
  /** Introduces the engine's own process. */
  readonly hello: Hello;
  /** The sessions that the engine kept when it opened the log. */
  readonly liveSessions: readonly string[];
  /** Whether the process of a session is still running and has the store open. */
  isAlive(session: string): boolean;
  /** Ensures that no later owner treats the session as alive. */
  expel(session: string): void;
  /** Starts listening. Resolves with a check for the secret in a hello. */
  listen(onConnection: (socket: Socket) => void): Promise<(secret: string | undefined) => boolean>;
}

const HELLO_MS_MAX = 10_000;
/** How often sessions that have not reconnected since the takeover are checked for a process that died. */
const ABSENCE_CHECK_MS = 100;

/** Accepts the connections of the other processes that share the log, and ends the sessions of those that die. */
export class PeerServer implements Sharing {
  readonly #engine: LogEngine;
  readonly #host: ConnectionHost;
  readonly #options: PeerServerOptions;
  readonly #welcomes: Welcomes;
  /** By session. */
  readonly #peers = new Map<string, Peer>();
  readonly #absent: Set<string>;
  #acceptsSecret: (secret: string | undefined) => boolean = () => false;
  #application: ClientConnection | undefined;
  #isHeartbeatSet = false;
  #isHandingOver = false;

  constructor(engine: LogEngine, host: ConnectionHost, options: PeerServerOptions) {
    this.#engine = engine;
    this.#host = host;
    this.#options = options;
    this.#welcomes = new Welcomes(engine, options.hello.process, host.clock);
    this.#absent = new Set(options.liveSessions);
  }

  get peerCount(): number {
    return this.#peers.size;
  }

  async start(application: ClientConnection): Promise<Welcome> {
    this.#application = application;
    const { hello } = this.#options;
    const welcome = this.#welcomes.welcome(hello);
    this.#engine.sessions.promote(hello.session);
    this.#absent.delete(hello.session);
    this.#checkAbsent();
    try {
      this.#acceptsSecret = await this.#options.listen((socket) => this.#accept(socket));
      return welcome;
    } catch (error) {
      return { ...welcome, listenError: error instanceof Error ? error.message : String(error) };
    }
  }

  get awaitsReconnects(): boolean {
    return this.#absent.size > 0;
  }

  connections(): readonly ClientConnection[] {
    return Array.from(this.#peers.values(), (peer) => peer.connection);
  }

  report(): SharingReport {
    const { sessions } = this.#engine;
    const peers = Array.from(this.#peers.values(), ({ hello, connection }) => {
      const { stallMs } = connection;
      const stall = stallMs < SOCKET_LIMITS.heartbeatMs ? {} : { unresponsiveMs: Math.round(stallMs) };
      return { ...describe(hello, hello.isTool ? 'tool' : 'connected', sessions.leaseCount(hello.session)), ...stall };
    });
    peers.sort((one, other) => one.sinceMs - other.sinceMs);
    const owner = describe(this.#options.hello, 'owner', sessions.leaseCount());
    return { processes: [owner, ...peers], takeovers: this.#welcomes.takeovers };
  }

  handOver(): void {
    this.#isHandingOver = true;
    for (const peer of this.#peers.values()) peer.handOver();
  }

  #accept(connection: Socket): void {
    const { clock } = this.#host;
    let peer: Peer | undefined;
    const timer = clock.setTimer(HELLO_MS_MAX, () => socket.disconnect(), true);
    const socket = new PeerSocket(connection, clock, () => {
      clock.clearTimer(timer);
      if (peer !== undefined) this.#disconnected(peer);
    });
    socket.listen(() => {
      const first = this.#isHandingOver ? undefined : socket.read();
      if (first === undefined) return;
      clock.clearTimer(timer);
      peer = this.#admit(checkedHello(first.message), socket);
    });
  }

  /** @throws ProtocolError */
  #admit(hello: Hello, socket: PeerSocket): Peer | undefined {
    if (!this.#acceptsSecret(hello.secret)) throw new ProtocolError('the secret is wrong');
    const isTaken = this.#peers.has(hello.session) || hello.session === this.#options.hello.session;
    if (isTaken) throw new ProtocolError(`session ${hello.session} is already connected`);
    let welcome: Welcome;
    try {
      welcome = this.#welcomes.welcome(hello);
    } catch (error) {
      if (!(error instanceof HoldfastError)) throw error;
      socket.write({ kind: 'rejected', error: toErrorData(error) });
      socket.end();
      return undefined;
    }
    const peer = new Peer(hello, socket, this.#engine, this.#host);
    this.#peers.set(hello.session, peer);
    this.#absent.delete(hello.session);
    this.#engine.endTurn();
    peer.greet(welcome);
    this.#setHeartbeat();
    return peer;
  }

  #disconnected(peer: Peer): void {
    if (this.#isHandingOver) return;
    this.#peers.delete(peer.hello.session);
    this.#options.expel(peer.hello.session);
    peer.abandon();
  }

  #checkAbsent(): void {
    if (this.#isHandingOver) return;
    for (const session of this.#absent) {
      if (this.#options.isAlive(session)) continue;
      this.#absent.delete(session);
      this.#options.expel(session);
      this.#engine.sessions.abandon(session);
    }
    this.#engine.endTurn();
    if (this.#absent.size > 0) this.#host.clock.setTimer(ABSENCE_CHECK_MS, () => this.#checkAbsent(), true);
  }

  #setHeartbeat(): void {
    if (this.#isHeartbeatSet || this.#peers.size === 0) return;
    this.#isHeartbeatSet = true;
    const beat = () => {
      this.#isHeartbeatSet = false;
      this.#application?.ping();
      for (const { connection } of this.#peers.values()) connection.ping();
      this.#setHeartbeat();
    };
    this.#host.clock.setTimer(SOCKET_LIMITS.heartbeatMs, beat, true);
  }
}

function describe({ session, process, sinceMs }: Hello, role: SharingProcess['role'], leases: number): SharingProcess {
  return { id: session, ...process, role, sinceMs, leases };
}
