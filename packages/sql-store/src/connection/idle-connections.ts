import { realTime } from '@holdfast/contract/internal';
import { retryIfBlocked, withTimeout } from './timeouts.js';

const PING_AFTER_MS = 10_000;
const PING_TIMEOUT_MS = 5000;

export interface IdleConnectionsOptions<Connection> {
  /** Takes a connection from the pool. */
  readonly take: () => Promise<Connection>;
  /** Returns an object that identifies the connection across checkouts. */
  readonly sameOf: (connection: Connection) => object;
  /** Pings the server. The result is ignored. */
  readonly ask: (connection: Connection) => Promise<unknown>;
  readonly close: (connection: Connection) => void;
  /** A connection that was idle for less than this is used without a ping. */
  readonly pingAfterMs?: number;
}

/**
 * Hands out pool connections, first pinging those that were idle: a firewall or the server may have dropped them
 * silently. A connection that does not respond is closed, and the next one is tried.
 */
export class IdleConnections<Connection> {
  readonly #options: IdleConnectionsOptions<Connection>;
  readonly #usedAtMs = new WeakMap<object, number>();

  constructor(options: IdleConnectionsOptions<Connection>) {
    this.#options = options;
  }

  /** @throws the driver's error if no connection can be made */
  async take(): Promise<Connection> {
    const { take, close } = this.#options;
    for (;;) {
      const startedAtMs = realTime.monotonicMs();
      const connection = await retryIfBlocked(take);
      if (await this.#responds(connection, startedAtMs)) return connection;
      close(connection);
    }
  }

  /** Records that the connection has responded to a statement that was sent at this time. */
  used(connection: Connection, atMs = realTime.monotonicMs()): void {
    this.#usedAtMs.set(this.#options.sameOf(connection), atMs);
  }

  /** When the latest handshake, ping or statement began. A blocked process may have read its response much later. */
  usedAtMs(connection: Connection): number | undefined {
    return this.#usedAtMs.get(this.#options.sameOf(connection));
  }

  /** A new connection needs no ping, because it has just completed its handshake. */
  async #responds(connection: Connection, requestedAtMs: number): Promise<boolean> {
    const { ask, pingAfterMs = PING_AFTER_MS } = this.#options;
    const usedAtMs = this.usedAtMs(connection);
    if (usedAtMs === undefined) this.used(connection, requestedAtMs);
    if (usedAtMs === undefined || realTime.monotonicMs() - usedAtMs < pingAfterMs) return true;
    this.used(connection);
    return withTimeout(PING_TIMEOUT_MS, ask(connection)).then(
      () => true,
      () => false,
    );
  }
}
