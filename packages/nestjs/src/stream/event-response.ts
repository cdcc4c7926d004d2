import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { PassThrough, type Writable } from 'node:stream';
import { realTime } from '@holdfast/contract/internal';
import { onStreamShutdown } from '../lifecycle/stream-shutdown.js';

/** Proxies commonly close a connection that has been silent for 30 or 60 seconds. */
const PING_MS = 15_000;
/** Browsers wait for several seconds by default. */
const RECONNECT_MS = 1000;
/** At shutdown, a client that has not taken the end of its response after this time is disconnected. */
const LAST_WRITE_MS = 100;
/** A poll ends after this time even if the store does not respond, because a browser has few connections. */
const POLL_MS_MAX = 10_000;
/** A larger event is not copied, so that responses share the bytes of its values. */
const COPIED_BYTES_MAX = 16 * 1024;

const HEADERS = {
  'Content-Type': 'text/event-stream; charset=utf-8',
  // Express's `compression` and many proxies buffer a response unless it has `no-transform`.
  'Cache-Control': 'no-store, no-transform',
  'X-Accel-Buffering': 'no',
};
const ERROR_HEADERS = { ...HEADERS, 'Content-Type': 'application/json; charset=utf-8' };

/** A `stream` stays open until its job ends. An `error` has a message in place of events. */
export type ResponseKind = 'stream' | 'poll' | 'error';

export interface FastifyReply {
  readonly raw: ServerResponse;
  code(status: number): unknown;
  headers(values: Readonly<Record<string, string>>): unknown;
  send(body: PassThrough): unknown;
  hijack(): unknown;
}

/** A response of server-sent events, on Express or Fastify. Its status and headers are sent with the first write. */
export class EventResponse {
  readonly #raw: ServerResponse;
  readonly #kind: ResponseKind;
  readonly #body: Writable;
  readonly #over = new AbortController();
  readonly #timer: NodeJS.Timeout;
  readonly #cleanups: (() => void)[] = [];
  #hasBegun = false;

  /** @param store identifies the application if the request came through another server than its own */
  constructor(response: ServerResponse | FastifyReply, store: object | undefined, kind: ResponseKind) {
    this.#raw = rawResponse(response);
    this.#kind = kind;
    // At shutdown, a library that has seen the response open would otherwise wait for its idle connection.
    if (kind === 'stream') this.#raw.shouldKeepAlive = false;
    this.#raw.once('close', () => this.#release());
    const headers = kind === 'error' ? ERROR_HEADERS : HEADERS;
    this.#body = 'hijack' in response ? openOnFastify(response, headers) : openOnExpress(response, headers);
    this.#timer = realTime.setInterval(() => this.#tick(), kind === 'stream' ? PING_MS : POLL_MS_MAX).unref();
    const { server } = this.request.socket as { server?: object };
    for (const owner of [server, store]) {
      if (owner !== undefined) this.#cleanups.push(onStreamShutdown(owner, () => this.#shutDown()));
    }
  }

  get request(): IncomingMessage {
    return this.#raw.req;
  }

  /** Aborted when the response has ended or the client has left. */
  get signal(): AbortSignal {
    return this.#over.signal;
  }

  get hasBegun(): boolean {
    return this.#hasBegun;
  }

  /** Whether other code, such as an exception filter, has ended the response before its first event. */
  get isPreempted(): boolean {
    return !this.#hasBegun && this.#raw.writableEnded;
  }

  /**
   * Resolves when the client can take another event. No argument may contain a line break.
   * @param data The parts of the event's data.
   * @throws an AbortError if the response ends in the meantime
   */
  async send(id: string, data: readonly Buffer[]): Promise<void> {
    const parts = [Buffer.from(`id: ${id}\ndata: `), ...data, Buffer.from('\n\n')];
    const isLarge = data.some(({ length }) => length > COPIED_BYTES_MAX);
    for (const part of isLarge ? parts : [Buffer.concat(parts)]) this.#write(part);
    // On Fastify, the body drains as soon as it has passed an event on to the response.
    for (const stream of [this.#body, this.#raw]) {
      if (stream.writableNeedDrain) await once(stream, 'drain', { signal: this.signal });
    }
    if (!this.#isWritable) this.#over.abort();
    this.signal.throwIfAborted();
  }

  /**
   * Ends the response. By default, a client that still expects events reconnects: `EventSource` does so only after the
   * status 200, and a poll without an event must not pass for one that has found nothing new.
   * @param status Applies, like `body`, only if nothing has been sent.
   */
  end(status = this.#kind === 'poll' ? 503 : 200, body?: string): void {
    if (this.#isWritable && !this.#hasBegun) {
      this.#raw.statusCode = status;
      if (status === 200) this.#write('');
      else if (body !== undefined) this.#body.write(body);
    }
    if (this.#isWritable) {
      this.#hasBegun = true;
      this.#body.end();
    }
    this.#over.abort();
  }

  get #isWritable(): boolean {
    return !this.signal.aborted && !this.#raw.writableEnded;
  }

  #write(part: string | Buffer): void {
    if (!this.#isWritable) return;
    if (!this.#hasBegun) this.#body.write(`retry: ${RECONNECT_MS}\n\n`);
    this.#hasBegun = true;
    if (part.length > 0) this.#body.write(part);
  }

  #tick(): void {
    // The response to a pipelined request has no socket yet, and so emits no 'close'.
    if (hasClientLeft(this.#raw)) this.#release();
    else if (this.#kind !== 'stream') this.end();
    else if (!this.#body.writableNeedDrain) this.#write(': ping\n\n');
  }

  #shutDown(): void {
    this.#raw.shouldKeepAlive = false;
    this.end();
    const timer = realTime.setTimeout(() => this.#raw.destroy(), LAST_WRITE_MS).unref();
    this.#cleanups.push(() => realTime.clearTimeout(timer));
  }

  #release(): void {
    this.#over.abort();
    realTime.clearInterval(this.#timer);
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
  }
}

export function rawResponse(response: ServerResponse | FastifyReply): ServerResponse {
  return 'hijack' in response ? response.raw : response;
}

export function hasClientLeft(response: ServerResponse | FastifyReply): boolean {
  const raw = rawResponse(response);
  return raw.destroyed || raw.req.socket.destroyed;
}

function openOnExpress(response: ServerResponse, headers: typeof HEADERS): Writable {
  if (response.headersSent) return response;
  response.statusCode = 200;
  for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
  return response;
}

/** Goes through `send`, because plugins such as `@fastify/cookie` add their headers in its hooks. */
function openOnFastify(reply: FastifyReply, headers: typeof HEADERS): Writable {
  const body = new PassThrough();
  // `@fastify/compress` ignores `no-transform`.
  reply.raw.req.headers['x-no-compression'] = 'true';
  reply.code(200);
  reply.headers(headers);
  reply.send(body);
  // Otherwise Fastify would send an empty response when the route returns, because no header has been written yet.
  reply.hijack();
  return body;
}
