import type { Clock, TimerHandle } from '@holdfast/contract';
import { type ClientConnection, RESPONSE_MS_MAX } from './client-connection.js';
import type { HostedEngine } from './store-call-handlers.js';

/**
 * Lets overdue leases expire only after the clients have responded to a ping. Their extensions may be late through no
 * fault of theirs, because the engine itself was stalled.
 *
 * The application in the engine's own process gets unlimited time, since a blocked event loop cannot extend leases.
 * Other processes could be stopped for good, so their leases expire unless a thread of theirs renews them.
 */
export class ExpiryGate {
  readonly #engine: HostedEngine;
  readonly #clock: Clock;
  readonly #application: ClientConnection;
  /** The number of the ping that each connection has yet to respond to. */
  readonly #awaited = new Map<ClientConnection, number>();
  #timer: TimerHandle | undefined;
  #awaitsReconnects = false;

  constructor(engine: HostedEngine, clock: Clock, application: ClientConnection) {
    this.#engine = engine;
    this.#clock = clock;
    this.#application = application;
  }

  /**
   * Starts a check, unless one is under way.
   * @param peers The connected processes.
   * @param awaitsReconnects Whether a process has not reconnected since a takeover. It gets the full time to do so.
   */
  check(peers: readonly ClientConnection[] = [], awaitsReconnects = false): void {
    if (this.#timer !== undefined) return;
    if (this.#awaited.size === 0) this.#awaited.set(this.#application, this.#application.ping());
    if (peers.length === 0 && !awaitsReconnects) return;
    for (const peer of peers) this.#awaited.set(peer, peer.ping());
    this.#awaitsReconnects = awaitsReconnects;
    this.#timer = this.#clock.setTimer(RESPONSE_MS_MAX, () => this.#timedOut(), true);
  }

  /** `endTurn` must follow. */
  onPong(connection: ClientConnection, ping: number): void {
    if (ping < (this.#awaited.get(connection) ?? Number.POSITIVE_INFINITY)) return;
    this.#awaited.delete(connection);
    if (this.#awaited.size === 0 && !this.#awaitsReconnects) this.#expire();
  }

  #timedOut(): void {
    this.#expire();
    this.#engine.endTurn();
  }

  #expire(): void {
    const sparesOwner = this.#awaited.has(this.#application);
    this.#awaited.clear();
    this.#awaitsReconnects = false;
    if (this.#timer !== undefined) this.#clock.clearTimer(this.#timer);
    this.#timer = undefined;
    this.#engine.expireLeases(sparesOwner);
  }
}
