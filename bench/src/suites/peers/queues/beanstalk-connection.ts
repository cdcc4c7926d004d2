import { connect, type Socket } from 'node:net';

const LINE_END = Buffer.from('\r\n');

export interface BeanstalkReply {
  readonly words: readonly string[];
  /** Present for replies that declare a body length. */
  readonly body: Buffer | undefined;
}

interface Waiting {
  resolve(reply: BeanstalkReply): void;
  reject(error: Error): void;
}

/** A beanstalkd connection. Commands can be pipelined because the server replies in order. */
export class BeanstalkConnection {
  readonly #socket: Socket;
  readonly #waiting: Waiting[] = [];
  #received: Buffer = Buffer.alloc(0);

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on('data', (bytes) => this.#take(bytes));
    socket.on('close', () => this.#fail(new Error('The connection to beanstalkd was lost.')));
    socket.on('error', (error) => this.#fail(error));
  }

  static open(port: number): Promise<BeanstalkConnection> {
    return new Promise((resolve, reject) => {
      const socket = connect({ port, host: '127.0.0.1', noDelay: true });
      socket.once('error', reject);
      socket.once('connect', () => {
        socket.off('error', reject);
        resolve(new BeanstalkConnection(socket));
      });
    });
  }

  send(command: string): Promise<BeanstalkReply> {
    return new Promise((resolve, reject) => {
      if (this.#socket.destroyed) return reject(new Error('The connection to beanstalkd is closed.'));
      this.#waiting.push({ resolve, reject });
      this.#socket.write(command);
    });
  }

  /** Sends the commands in one write. */
  sendAll(commands: readonly string[]): Promise<BeanstalkReply>[] {
    this.#socket.cork();
    const replies = commands.map((command) => this.send(command));
    this.#socket.uncork();
    return replies;
  }

  /** The server releases any jobs that this connection has reserved. */
  close(): void {
    this.#socket.destroy();
  }

  #take(bytes: Buffer): void {
    this.#received = this.#received.length === 0 ? bytes : Buffer.concat([this.#received, bytes]);
    let at = 0;
    for (let end = this.#replyEnd(at); end !== undefined; end = this.#replyEnd(at)) at = end;
    this.#received = this.#received.subarray(at);
  }

  /** Resolves the reply that starts at `at` and returns its end offset, or `undefined` if it is incomplete. */
  #replyEnd(at: number): number | undefined {
    const lineEnd = this.#received.indexOf(LINE_END, at);
    if (lineEnd === -1) return undefined;
    const words = this.#received.toString('latin1', at, lineEnd).split(' ');
    const bodyAt = lineEnd + LINE_END.length;
    const bytes = words[0] === 'RESERVED' ? Number(words[2]) : words[0] === 'OK' ? Number(words[1]) : undefined;
    const end = bytes === undefined ? bodyAt : bodyAt + bytes + LINE_END.length;
    if (this.#received.length < end) return undefined;
    const body = bytes === undefined ? undefined : Buffer.from(this.#received.subarray(bodyAt, bodyAt + bytes));
    this.#waiting.shift()?.resolve({ words, body });
    return end;
  }

  #fail(error: Error): void {
    for (const { reject } of this.#waiting.splice(0)) reject(error);
  }
}
