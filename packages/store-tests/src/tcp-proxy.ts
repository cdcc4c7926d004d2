import net from 'node:net';

export type Direction = 'toServer' | 'toClient';

export interface Cut {
  readonly direction: Direction;
  /** So many still arrive, counted from now on over all connections. */
  readonly afterBytes: number;
  /** The client is told by a reset, and not by an orderly end. */
  readonly resets: boolean;
}

interface Ends {
  readonly client: net.Socket;
  readonly server: net.Socket;
}

/** Stands between the store and its database, and can cut them off from each other: a restart, a failover, a pulled cable, a firewall. */
export class TcpProxy {
  readonly #server = net.createServer((socket) => this.#accept(socket));
  readonly #target: { readonly host: string; readonly port: number };
  readonly #sockets = new Set<net.Socket>();
  #isDown = false;
  #isSwallowing = false;
  #carried = { toServer: 0, toClient: 0 };
  #cut: Cut | undefined;
  #serverLeft: Promise<unknown> | undefined;

  private constructor(target: { readonly host: string; readonly port: number }) {
    this.#target = target;
  }

  /** @param usualPort of a server whose URL names none. @returns a proxy before it, and its URL by way of the proxy */
  static async before(
    serverUrl: string,
    usualPort: number,
  ): Promise<{ readonly proxy: TcpProxy; readonly url: string }> {
    const url = new URL(serverUrl);
    const proxy = new TcpProxy({ host: url.hostname, port: Number(url.port || usualPort) });
    url.host = `127.0.0.1:${await proxy.#listen()}`;
    return { proxy, url: url.href };
  }

  async #listen(): Promise<number> {
    await new Promise<void>((resolve) => this.#server.listen(0, '127.0.0.1', resolve));
    const address = this.#server.address();
    if (address === null || typeof address === 'string') throw new Error('The proxy has no port.');
    return address.port;
  }

  /** Every connection is reset, and none is taken until `up`. */
  down(): void {
    this.#isDown = true;
    for (const socket of this.#sockets) socket.destroy();
  }

  up(): void {
    this.#isDown = false;
  }

  /** From now on nothing that is sent arrives, and nobody is told. */
  swallow(): void {
    this.#isSwallowing = true;
    for (const socket of this.#sockets) socket.pause();
  }

  /** New connections are carried again. Those that fell silent stay so. */
  carry(): void {
    this.#isSwallowing = false;
  }

  /** Sockets that are open: two for a connection. */
  get sockets(): number {
    return this.#sockets.size;
  }

  /** Counts the bytes of the work, and cuts the connection that carries a certain one of them. Ends when the server has done all that it got. */
  async during<Answer>(work: () => Promise<Answer>, cut?: Cut) {
    const carried = { toServer: 0, toClient: 0 };
    [this.#carried, this.#cut, this.#serverLeft] = [carried, cut, undefined];
    const [settled] = await Promise.allSettled([work()]);
    this.#cut = undefined;
    const wasCut = this.#serverLeft !== undefined;
    await this.#serverLeft;
    return { settled, wasCut, carried: { ...carried } };
  }

  async close(): Promise<void> {
    this.down();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #accept(socket: net.Socket): void {
    if (this.#isDown) {
      socket.destroy();
      return;
    }
    const ends = { client: socket, server: net.connect(this.#target) };
    this.#join(ends, 'toServer');
    this.#join(ends, 'toClient');
  }

  #join(ends: Ends, direction: Direction): void {
    const [from, to] = direction === 'toServer' ? [ends.client, ends.server] : [ends.server, ends.client];
    this.#sockets.add(from.setNoDelay());
    from.on('error', () => {});
    from.on('close', () => {
      this.#sockets.delete(from);
      // One that was cut is left to read what it was sent, and to leave by itself.
      if (!to.writableEnded) to.destroy();
    });
    if (!this.#isSwallowing) from.on('data', (bytes: Buffer) => this.#pass(ends, direction, bytes));
  }

  #pass(ends: Ends, direction: Direction, bytes: Buffer): void {
    if (ends.server.writableEnded) return;
    const to = direction === 'toServer' ? ends.server : ends.client;
    const cut = this.#cut?.direction === direction ? this.#cut : undefined;
    const left = (cut?.afterBytes ?? Number.POSITIVE_INFINITY) - this.#carried[direction];
    this.#carried[direction] += Math.min(left, bytes.length);
    to.write(bytes.subarray(0, left));
    // A request is cut behind its last byte too, so that it is done and never answered. An answer loses a byte at least.
    const isReached = direction === 'toServer' ? left <= bytes.length : left < bytes.length;
    if (cut !== undefined && isReached) this.#sever(ends, cut);
  }

  #sever({ client, server }: Ends, { resets }: Cut): void {
    this.#cut = undefined;
    this.#serverLeft = new Promise((resolve) => server.once('close', resolve));
    server.end();
    if (resets) client.resetAndDestroy();
    else client.end();
  }
}
