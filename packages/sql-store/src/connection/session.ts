import { StoreFailedError } from '@holdfast/contract';
import type { BackgroundTask } from '@holdfast/contract/internal';
import { realTime } from '@holdfast/contract/internal';
import type { Queries } from '../statements.js';
import { Announcer, type AnnouncerListeners } from './announcer.js';
import { isServerFull } from './call-failure.js';
import type { SessionConnection, SessionLink } from './session-link.js';
import { withTimeout } from './timeouts.js';
import { outsideTrace, withoutNewTraces } from './tracing.js';

const RECONNECT_MS_MIN = 100;
const RECONNECT_MS_MAX = 3000;
/** How often a follower tries to become the leader. */
const LEADER_RETRY_MS = 3000;
/** Pings per session timeout. They detect a connection that was dropped silently. */
const PINGS = 3;

export interface SessionOptions extends AnnouncerListeners {
  readonly link: SessionLink;
  readonly reached: (error: unknown) => void;
  /** Receives the outcome of each message to other processes. */
  readonly notifying: BackgroundTask;
}

/**
 * The dedicated connection of a process. It exchanges notifications with other processes, holds the process and leader
 * locks, and reconnects indefinitely.
 */
export class Session {
  /** The number of crashed processes found on connecting. */
  lost = 0;
  readonly announcer: Announcer;
  readonly #options: SessionOptions;
  readonly #processId: number;
  #connection: SessionConnection | undefined;
  #leads = false;
  /** Whether the latest attempt to reconnect found the server full. */
  #isLockedOut = false;
  #triedAtMs = Number.NEGATIVE_INFINITY;
  #closed = false;
  #retry: NodeJS.Timeout | undefined;
  #ping: NodeJS.Timeout | undefined;

  constructor(options: SessionOptions, processId: number) {
    this.#options = options;
    this.#processId = processId;
    this.announcer = new Announcer(processId, options, (message) => this.#broadcast(message));
  }

  /** @throws the driver's error */
  async connect(): Promise<void> {
    let isLost = false;
    let connection: SessionConnection | undefined;
    const lost = (error?: unknown) => {
      isLost = true;
      if (connection !== undefined) this.#lose(connection, error);
    };
    const heard = (message: string) => outsideTrace(() => this.announcer.receive(message));
    connection = await untraced(() => this.#options.link.connect(this.#processId, { lost, heard }));
    if (isLost) {
      connection.end();
      throw lostConnection();
    }
    this.lost = connection.lostProcesses;
    this.#connection = connection;
    this.#ping = this.#pinging(connection, lost);
    this.#triedAtMs = Number.NEGATIVE_INFINITY;
  }

  /** For queries that must not wait for a pool connection. `undefined` while disconnected. */
  get queries(): Queries | undefined {
    return this.#connection?.queries;
  }

  /** Whether the announcements of other processes currently arrive. */
  get isNotified(): boolean {
    return this.#connection?.tell !== undefined;
  }

  /**
   * Whether this process runs maintenance. The leader's lock lasts as long as its connection. A process that a full
   * server keeps out cannot rely on a leader, because pools may hold all connections indefinitely.
   */
  async leads(): Promise<boolean> {
    const connection = this.#connection;
    if (connection === undefined) return this.#isLockedOut;
    if (this.#leads || realTime.monotonicMs() - this.#triedAtMs < LEADER_RETRY_MS) return this.#leads;
    this.#triedAtMs = realTime.monotonicMs();
    const leads = await untraced(() => connection.leads());
    this.#leads = this.#connection === connection && leads;
    return this.#leads;
  }

  get isFollower(): boolean {
    return this.#connection !== undefined && !this.#leads;
  }

  /**
   * Reports whether another query found the leader's lock held. That postpones the next attempt by less than the full
   * interval, because the attempt also has to wait for a sweep.
   */
  leaderChecked(isHeld: boolean): void {
    this.#triedAtMs = isHeld ? realTime.monotonicMs() - LEADER_RETRY_MS / 2 : Number.NEGATIVE_INFINITY;
  }

  async close(): Promise<void> {
    this.#closed = true;
    realTime.clearTimeout(this.#retry);
    realTime.clearInterval(this.#ping);
    await this.announcer.close();
    await untraced(() => this.#connection?.leave().catch(() => {}));
    this.abandon();
  }

  /** Drops the connection without unregistering, as a killed process would. */
  abandon(): void {
    this.#closed = true;
    realTime.clearTimeout(this.#retry);
    realTime.clearInterval(this.#ping);
    this.announcer.stop();
    this.#connection?.end();
    this.#connection = undefined;
  }

  /** A ping is sent after one interval and times out after the rest, which adds up to the session timeout. */
  #pinging(connection: SessionConnection, lost: (error: unknown) => void): NodeJS.Timeout {
    const everyMs = this.#options.link.silenceMs / PINGS;
    const ping = () => void withTimeout((PINGS - 1) * everyMs, connection.ping()).catch(lost);
    return realTime.setInterval(() => untraced(ping), everyMs).unref();
  }

  #broadcast(message: string): Promise<unknown> | undefined {
    const connection = this.#connection;
    if (connection?.tell === undefined) return connection && Promise.resolve();
    return this.#options.notifying.watch(untraced(() => connection.tell!(message)));
  }

  #lose(connection: SessionConnection, error: unknown): void {
    if (this.#connection !== connection || this.#closed) return;
    this.#connection = undefined;
    realTime.clearInterval(this.#ping);
    this.#leads = this.#isLockedOut = false;
    connection.end();
    this.#options.reached(error ?? lostConnection());
    this.#reconnect(RECONNECT_MS_MIN);
  }

  #reconnect(afterMs: number): void {
    if (this.#closed) return;
    this.#retry = realTime.setTimeout(() => {
      this.connect().then(
        () => {
          if (this.#closed) return this.abandon();
          this.#options.reached(undefined);
          this.announcer.resume();
        },
        (error: unknown) => {
          this.#isLockedOut = isServerFull(error);
          if (!this.#isLockedOut) this.#options.reached(error);
          this.#reconnect(Math.min(afterMs * 2, RECONNECT_MS_MAX));
        },
      );
    }, afterMs);
  }
}

function untraced<Result>(call: () => Result): Result {
  return outsideTrace(() => withoutNewTraces(call));
}

function lostConnection(): StoreFailedError {
  return new StoreFailedError('rejected', 'The connection was closed by the server.');
}
