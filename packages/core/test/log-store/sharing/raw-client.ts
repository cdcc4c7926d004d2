import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { onTestFinished, vi } from 'vitest';
import type { CallResult, HostMessage } from '../../../src/log-store/protocol/messages.js';
import { FrameSplitter } from '../../../src/log-store/protocol/socket/frame-splitter.js';
import type { Hello } from '../../../src/log-store/protocol/socket/socket-messages.js';
import { decodeValue, ValueWriter } from '../../../src/log-store/protocol/socket/value-codec.js';
import { EVENTUALLY } from './members.js';

let sessions = 0;

/** Speaks the socket protocol to a test's own store directly, so that it can break the rules. */
export class RawClient {
  respondsToPings = true;
  readonly socket: Socket;
  readonly closed: Promise<unknown>;
  readonly messages: HostMessage[] = [];
  readonly results = new Map<number, CallResult>();
  readonly #onResult = new Map<number, (result: CallResult) => void>();
  #lastCall = 0;

  static async greeted(directory: string, changes?: Partial<Hello>): Promise<RawClient> {
    const client = new RawClient(directory);
    client.hello(changes);
    await once(client.socket, 'data');
    return client;
  }

  constructor(directory: string) {
    this.socket = connect(join(directory, 'processes', 'socket')).on('error', () => {});
    this.closed = new Promise((resolve) => this.socket.once('close', resolve));
    const frames = new FrameSplitter();
    this.socket.on('data', (chunk: Buffer) => {
      frames.push(chunk);
      for (let frame = frames.next(2 ** 30); frame !== undefined; frame = frames.next(2 ** 30)) {
        this.#take(decodeValue(frame) as HostMessage);
      }
    });
    onTestFinished(() => void this.socket.destroy());
  }

  hello(changes: Partial<Hello> = {}): void {
    const process = { pid: 1, host: 'test' };
    const session = `raw-${++sessions}`;
    this.send({ versions: [1], session, process, isTool: true, knowsFacts: true, sinceMs: 1, ...changes });
  }

  send(...messages: unknown[]): void {
    const writer = new ValueWriter();
    for (const message of messages) writer.writeFrame(message);
    this.socket.write(writer.take());
  }

  /** Sends the same call many times, without waiting for results. */
  flood(method: string, args: unknown, times: number): void {
    const writer = new ValueWriter();
    for (let sent = 0; sent < times; sent++) writer.writeFrame({ call: ++this.#lastCall, method, args, weight: 0 });
    this.socket.write(writer.take());
  }

  /** @param cancels Whether to cancel the call at once, so that it cannot wait. */
  call(method: string, args: unknown, cancels = false): Promise<CallResult> {
    const call = ++this.#lastCall;
    this.send({ call, method, args, weight: 0 }, ...(cancels ? [{ cancels: [call] }] : []));
    return new Promise((resolve) => this.#onResult.set(call, resolve));
  }

  firstError(timeout = EVENTUALLY.timeout): Promise<NonNullable<CallResult['error']>> {
    return vi.waitUntil(() => [...this.results.values()].find(({ error }) => error !== undefined)?.error, {
      ...EVENTUALLY,
      timeout,
    });
  }

  #take(message: HostMessage): void {
    if (message.kind === 'ping' && this.respondsToPings) this.send({ pong: message.ping });
    if (message.kind !== 'results') this.messages.push(message);
    for (const result of message.kind === 'results' ? message.results : []) {
      const onResult = this.#onResult.get(result.call);
      if (onResult === undefined) this.results.set(result.call, result);
      else onResult(result);
    }
  }
}
