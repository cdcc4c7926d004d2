import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { expect } from '@playwright/test';

/** A running handler's call of `app/call-test.ts`, which does nothing until the test writes to it. */
export class HandlerCall {
  readonly input: unknown;
  readonly #response: ServerResponse;

  constructor(input: unknown, response: ServerResponse) {
    this.input = input;
    this.#response = response;
  }

  /** Whether the handler has left before the end. */
  get isAborted(): boolean {
    return this.#response.destroyed && !this.#response.writableEnded;
  }

  write(...values: unknown[]): void {
    for (const value of values) this.#response.write(`${JSON.stringify({ value })}\n`);
  }

  end(): void {
    this.#response.end();
  }

  throw(message: string): void {
    this.#response.end(`${JSON.stringify({ error: message })}\n`);
  }
}

/** Receives the calls of handlers over HTTP, which works from any process or thread. */
export class HandlerCalls {
  /** The calls that `next` has not returned yet. */
  readonly pending: HandlerCall[] = [];
  readonly #server = createServer(async (request, response) => {
    this.pending.push(new HandlerCall(await json(request), response));
  });

  /** Resolves with the server's URL. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async next(): Promise<HandlerCall> {
    await expect.poll(() => this.pending.length, { message: 'a call of a handler', intervals: [20] }).not.toBe(0);
    return this.pending.shift()!;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }
}
