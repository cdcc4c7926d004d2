import type { Duplex } from 'node:stream';
import { withTimeout } from './timeouts.js';

/** How long a pool may take to disconnect cleanly. */
const END_MS_MAX = 3000;

/**
 * Tracks the sockets of the store's own pool. Drivers leave a socket open until the server closes it, so an
 * unresponsive server would keep the process alive.
 */
export class PoolSockets {
  readonly #open = new Set<Duplex>();

  add(socket: Duplex): void {
    this.#open.add(socket);
    socket.once('close', () => this.#open.delete(socket));
  }

  /** @param ending the pool's shutdown. It rejects if a connection attempt failed, which was already reported. */
  async closeAfter(ending: Promise<unknown>): Promise<void> {
    await withTimeout(END_MS_MAX, ending).catch(() => {});
    for (const socket of this.#open) socket.destroy();
  }
}
