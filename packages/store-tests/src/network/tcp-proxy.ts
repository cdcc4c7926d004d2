import net from 'node:net';

export type Direction = 'toServer' | 'toClient';

export interface Cut {
  readonly direction: Direction;
  /** How many packets get through before `afterBytes` starts to count. Default 0. */
  readonly afterPackets?: number;
  /** How many more bytes get through, counted over all connections. */
  readonly afterBytes: number;
  /** Ends the client's connection with a TCP reset instead of an orderly close. */
  readonly resets: boolean;
}

interface Ends {
  readonly client: net.Socket;
  readonly server: net.Socket;
  responseBytes?: number;
  lastDirection?: Direction;
}

/** A proxy between a store and its database that simulates restarts, failovers and network failures. */
export class TcpProxy {
  /** The most bytes that a client has received between two of its requests. */
  largestResponse = 0;
  readonly #server = net.createServer((socket) => this.#accept(socket));
  #target: { readonly host: string; readonly port: number };
  readonly #sockets = new Set<net.Socket>();
  #isDown = false;
  #isSwallowing = false;
  #carried = { toServer: 0, toClient: 0 };
  #cut: Cut | undefined;
  #packetsLeft = 0;
  #roundTrips = 0;
  #trigger: { readonly text: string; readonly reached: () => void } | undefined;
  #delay: { readonly text: string; readonly work: () => Promise<unknown> } | undefined;
  #serverLeft: Promise<unknown> | undefined;

  private constructor(target: { readonly host: string; readonly port: number }) {
    this.#target = target;
  }

  /**
   * Starts a proxy in front of a server.
   * @param usualPort The default port, for URLs without one.
   * @returns the proxy, and the server's URL rewritten to go through it
   */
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

  /** Closes all connections and rejects new ones until `up` is called. */
  down(): void {
    this.#isDown = true;
    for (const socket of this.#sockets) socket.destroy();
  }

  up(): void {
    this.#isDown = false;
  }

  /** Closes all connections, and forwards new ones to another port. */
  redirect(port: number): void {
    this.#target = { ...this.#target, port };
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Silently drops all traffic from now on. */
  swallow(): void {
    this.#isSwallowing = true;
    for (const socket of this.#sockets) socket.pause();
  }

  /** Calls `swallow` when a client sends this text, which the server does not receive. Resolves then. */
  swallowFrom(text: string): Promise<void> {
    return new Promise((reached) => {
      this.#trigger = { text, reached };
    });
  }

  /** Delays the next request that contains this text until `work` has run. */
  delayAt(text: string, work: () => Promise<unknown>): void {
    this.#delay = { text, work };
  }

  /** Forwards all connections again. The text that `swallowFrom` dropped stays lost. */
  resume(): void {
    this.#isSwallowing = false;
    this.#trigger = undefined;
    for (const socket of this.#sockets) socket.resume();
  }

  /** Forwards new connections again. Those that went silent stay silent. */
  carry(): void {
    this.#isSwallowing = false;
  }

  /** The number of open sockets: two per connection. */
  get sockets(): number {
    return this.#sockets.size;
  }

  /**
   * Runs `work`, counts its bytes and applies `cut`. Resolves once the server has processed everything that it
   * received.
   */
  async during<Result>(work: () => Promise<Result>, cut?: Cut) {
    const carried = { toServer: 0, toClient: 0 };
    [this.#carried, this.#cut, this.#serverLeft] = [carried, cut, undefined];
    this.#packetsLeft = cut?.afterPackets ?? 0;
    const [settled] = await Promise.allSettled([work()]);
    this.#cut = undefined;
    const wasCut = this.#serverLeft !== undefined;
    await this.#serverLeft;
    return { settled, wasCut, carried: { ...carried } };
  }

  /** Counts the requests during `work`, on all connections. Packets with no response between them are one request. */
  async roundTrips(work: () => Promise<unknown>): Promise<number> {
    const before = this.#roundTrips;
    await work();
    return this.#roundTrips - before;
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
      // After a cut, let the peer read what it was sent and close its own side.
      if (!to.writableEnded) to.destroy();
    });
    if (!this.#isSwallowing) from.on('data', (bytes: Buffer) => this.#pass(ends, direction, bytes));
  }

  #pass(ends: Ends, direction: Direction, bytes: Buffer): void {
    if (ends.server.writableEnded) return;
    if (direction === 'toServer' && ends.lastDirection !== direction) this.#roundTrips++;
    ends.lastDirection = direction;
    ends.responseBytes = direction === 'toServer' ? 0 : (ends.responseBytes ?? 0) + bytes.length;
    this.largestResponse = Math.max(this.largestResponse, ends.responseBytes);
    if (direction === 'toServer' && this.#trigger !== undefined && bytes.includes(this.#trigger.text)) {
      this.swallow();
      this.#trigger.reached();
      return;
    }
    if (direction === 'toServer' && this.#delay !== undefined && bytes.includes(this.#delay.text)) {
      ends.server.cork();
      void this.#delay.work().finally(() => ends.server.uncork());
      this.#delay = undefined;
    }
    const to = direction === 'toServer' ? ends.server : ends.client;
    const cut = this.#cut?.direction === direction ? this.#cut : undefined;
    if (cut !== undefined && this.#packetsLeft-- > 0) {
      to.write(bytes);
      return;
    }
    const left = (cut?.afterBytes ?? Number.POSITIVE_INFINITY) - this.#carried[direction];
    this.#carried[direction] += Math.min(left, bytes.length);
    to.write(bytes.subarray(0, left));
    // A request can be cut after its last byte, so that it is applied but never acknowledged. A response always loses
    // at least one byte.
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
