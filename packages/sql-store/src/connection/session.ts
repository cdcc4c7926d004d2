import { StoreFailedError } from '@holdfast/contract';
import type { BackgroundTask } from '@holdfast/contract/internal';
import { realTime } from '@holdfast/contract/internal';
import type { LeaseKey } from '../rows/lease-rows.js';
import type { Queries } from '../statements.js';
import type { SessionConnection, SessionLink } from './session-link.js';
import { withTimeout } from './timeouts.js';

const RECONNECT_MS_MIN = 100;
const RECONNECT_MS_MAX = 3000;
/** How often a follower tries to become the leader. */
const LEADER_RETRY_MS = 3000;
/** Pings per session timeout. They detect a connection that was dropped silently. */
const PINGS = 3;
/** The prefix of a cancellation message, and the leases per message. PostgreSQL limits a message to 8,000 bytes. */
const CANCELLED = 'cancelled ';
const CANCELLED_MAX = 200;
/** The minimum interval between announcements, and the queue ids (up to ten digits each) in one of them. */
const ANNOUNCE_MS = 100;
const ANNOUNCED_MAX = 500;
/** Announced like a queue id when entries have changed. No queue has it, so older versions only wake their claims. */
const ENTRIES = 0;

export interface SessionOptions {
  readonly link: SessionLink;
  /** Called when another process made jobs ready. `undefined` means any queue, as messages may have been missed. */
  readonly heard: (queueIds: readonly number[] | undefined) => void;
  /** Called when another process may have committed entries. */
  readonly entriesChanged?: () => void;
  /** Called when an operator action in another process ended leases. */
  readonly cancelled: (leases: readonly LeaseKey[]) => void;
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
  readonly #options: SessionOptions;
  readonly #processId: number;
  #connection: SessionConnection | undefined;
  #leads = false;
  #triedAtMs = Number.NEGATIVE_INFINITY;
  #closed = false;
  #retry: NodeJS.Timeout | undefined;
  #ping: NodeJS.Timeout | undefined;
  #announced = new Set<number>();
  #announcing: NodeJS.Timeout | undefined;

  constructor(options: SessionOptions, processId: number) {
    this.#options = options;
    this.#processId = processId;
  }

  /** @throws the driver's error */
  async connect(): Promise<void> {
    let isLost = false;
    let connection: SessionConnection | undefined;
    const lost = (error?: unknown) => {
      isLost = true;
      if (connection !== undefined) this.#lose(connection, error);
    };
    connection = await this.#options.link.connect(this.#processId, {
      lost,
      heard: (message) => this.#receive(message),
    });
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

  /** Whether this process is the leader, which runs maintenance. The lock lasts as long as the connection. */
  async leads(): Promise<boolean> {
    const connection = this.#connection;
    if (connection === undefined) return false;
    if (this.#leads || realTime.monotonicMs() - this.#triedAtMs < LEADER_RETRY_MS) return this.#leads;
    this.#triedAtMs = realTime.monotonicMs();
    const leads = await connection.leads();
    this.#leads = this.#connection === connection && leads;
    return this.#leads;
  }

  /** Notifies other processes that these queues may have ready jobs. Announcements are throttled. */
  announce(queueIds: Iterable<number>): void {
    for (const id of queueIds) this.#announced.add(id);
    if (this.#announced.size === 0 || this.#closed || this.#announcing !== undefined) return;
    this.#send();
    this.#announcing = realTime
      .setTimeout(() => {
        this.#announcing = undefined;
        this.announce([]);
      }, ANNOUNCE_MS)
      .unref();
  }

  /** Notifies other processes that entries have changed. */
  announceEntries(): void {
    this.announce([ENTRIES]);
  }

  /** Notifies other processes of cancelled leases, so that their workers can abort the jobs. */
  announceCancelled(leases: readonly LeaseKey[]): void {
    for (let from = 0; from < leases.length && !this.#closed; from += CANCELLED_MAX) {
      const names = leases.slice(from, from + CANCELLED_MAX).map(({ number, token }) => `${number}.${token}`);
      void this.#broadcast(`${CANCELLED}${names.join(',')}`);
    }
  }

  async close(): Promise<void> {
    this.#closed = true;
    realTime.clearTimeout(this.#retry);
    realTime.clearTimeout(this.#announcing);
    realTime.clearInterval(this.#ping);
    if (this.#connection !== undefined && this.#announced.size > 0) await this.#broadcast(this.#takeAnnounced());
    await this.#connection?.leave().catch(() => {});
    this.abandon();
  }

  /** Drops the connection without unregistering, as a killed process would. */
  abandon(): void {
    this.#closed = true;
    realTime.clearTimeout(this.#retry);
    realTime.clearTimeout(this.#announcing);
    realTime.clearInterval(this.#ping);
    this.#connection?.end();
    this.#connection = undefined;
  }

  /** A ping is sent after one interval and times out after the rest, which adds up to the session timeout. */
  #pinging(connection: SessionConnection, lost: (error: unknown) => void): NodeJS.Timeout {
    const everyMs = this.#options.link.silenceMs / PINGS;
    const ping = () => void withTimeout((PINGS - 1) * everyMs, connection.ping()).catch(lost);
    return realTime.setInterval(ping, everyMs).unref();
  }

  #send(): void {
    if (this.#connection !== undefined) void this.#broadcast(this.#takeAnnounced());
  }

  /** An empty list stands for all queues, and is sent when there are too many for one message. */
  #takeAnnounced(): string {
    const payload = this.#announced.size > ANNOUNCED_MAX ? '' : [...this.#announced].join(',');
    this.#announced = new Set();
    return payload;
  }

  /** Ignores the messages of this process, which has already handled them. */
  #receive(message: string): void {
    const [sender, payload = ''] = message.split(':', 2);
    if (Number(sender) === this.#processId) return;
    if (payload.startsWith(CANCELLED)) {
      const leases = payload.slice(CANCELLED.length).split(',');
      this.#options.cancelled(
        leases.map((name) => ({ number: Number(name.split('.')[0]), token: Number(name.split('.')[1]) })),
      );
    } else this.#hear(payload === '' ? undefined : payload.split(',').map(Number));
  }

  #hear(ids: readonly number[] | undefined): void {
    const queueIds = ids?.filter((id) => id !== ENTRIES);
    if (queueIds?.length !== 0) this.#options.heard(queueIds);
    if (ids?.includes(ENTRIES) ?? true) this.#options.entriesChanged?.();
  }

  async #broadcast(message: string): Promise<void> {
    const sent = this.#connection?.tell?.(`${this.#processId}:${message}`);
    if (sent !== undefined) await this.#options.notifying.watch(sent);
  }

  #lose(connection: SessionConnection, error: unknown): void {
    if (this.#connection !== connection || this.#closed) return;
    this.#connection = undefined;
    realTime.clearInterval(this.#ping);
    this.#leads = false;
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
          this.#hear(undefined);
        },
        (error: unknown) => {
          this.#options.reached(error);
          this.#reconnect(Math.min(afterMs * 2, RECONNECT_MS_MAX));
        },
      );
    }, afterMs);
  }
}

function lostConnection(): StoreFailedError {
  return new StoreFailedError('rejected', 'The connection was closed by the server.');
}
