import type { Duplex } from 'node:stream';
import { withTimeout } from './timeouts.js';

/** For a pool to take its leave of the server. */
const END_MS_MAX = 3000;

/** Those of a pool of the store's own. Drivers leave a socket open until the server closes it, so a silent server would keep the process alive. */
export class PoolSockets {
  readonly #open = new Set<Duplex>();

  add(socket: Duplex): void {
    this.#open.add(socket);
    socket.once('close', () => this.#open.delete(socket));
  }

  /** @param ending of the pool. It fails where a connection could not even be made, which its call has told. */
  async closeAfter(ending: Promise<unknown>): Promise<void> {
    await withTimeout(END_MS_MAX, ending).catch(() => {});
    for (const socket of this.#open) socket.destroy();
  }
}
