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

const HEADERS = {
  'Content-Type': 'text/event-stream; charset=utf-8',
  // Express's `compression` and many proxies buffer a response unless it has `no-transform`.
  'Cache-Control': 'no-store, no-transform',
  'X-Accel-Buffering': 'no',
};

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
  readonly #body: Writable;
  readonly #over = new AbortController();
  readonly #ping: NodeJS.Timeout;
  readonly #cleanups: (() => void)[] = [];
  #hasBegun = false;

  /** @param store identifies the application if the request came through another server than its own */
  constructor(response: ServerResponse | FastifyReply, store: object | undefined) {
    this.#raw = rawResponse(response);
    // At shutdown, a library that has seen the response open would otherwise wait for its idle connection.
    this.#raw.shouldKeepAlive = false;
    this.#raw.once('close', () => this.#release());
    this.#body = 'hijack' in response ? openOnFastify(response) : openOnExpress(response);
    this.#ping = realTime.setInterval(() => this.#keepAlive(), PING_MS).unref();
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

  /** Whether other code, such as an exception filter, has ended the response before its first event. */
  get isPreempted(): boolean {
    return !this.#hasBegun && this.#raw.writableEnded;
  }

  /**
   * Resolves when the client can take another event. Neither argument may contain a line break.
   * @throws an AbortError if the response ends in the meantime
   */
  async send(id: string, data: string): Promise<void> {
    if (!this.#write(`id: ${id}\ndata: ${data}\n\n`)) await once(this.#body, 'drain', { signal: this.signal });
  }

  /** Ends the response normally, so a client that still expects events reconnects. */
  end(): void {
    if (!this.#hasBegun) this.#write('');
    this.#finish();
  }

  /**
   * Tells the client to give up. The status is not 500, because a client that survives a deployment retries after any
   * 5xx. If the status has already been sent, the client reconnects, and that request fails before its first event.
   */
  reject(): void {
    if (!this.#hasBegun) this.#raw.statusCode = 422;
    this.#finish();
  }

  get #isWritable(): boolean {
    return !this.signal.aborted && !this.#raw.writableEnded;
  }

  #write(text: string): boolean {
    if (!this.#isWritable) return false;
    const preamble = this.#hasBegun ? '' : `retry: ${RECONNECT_MS}\n\n`;
    this.#hasBegun = true;
    return this.#body.write(preamble + text);
  }

  #finish(): void {
    if (this.#isWritable) {
      this.#hasBegun = true;
      this.#body.end();
    }
    this.#over.abort();
  }

  #keepAlive(): void {
    // The response to a pipelined request has no socket yet, and so emits no 'close'.
    if (hasClientLeft(this.#raw)) this.#release();
    else if (!this.#body.writableNeedDrain) this.#write(': ping\n\n');
  }

  #shutDown(): void {
    this.end();
    const timer = realTime.setTimeout(() => this.#raw.destroy(), LAST_WRITE_MS).unref();
    this.#cleanups.push(() => realTime.clearTimeout(timer));
  }

  #release(): void {
    this.#over.abort();
    realTime.clearInterval(this.#ping);
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
  }
}

function rawResponse(response: ServerResponse | FastifyReply): ServerResponse {
  return 'hijack' in response ? response.raw : response;
}

export function hasClientLeft(response: ServerResponse | FastifyReply): boolean {
  const raw = rawResponse(response);
  return raw.destroyed || raw.req.socket.destroyed;
}

function openOnExpress(response: ServerResponse): Writable {
  if (response.headersSent) return response;
  response.statusCode = 200;
  for (const [name, value] of Object.entries(HEADERS)) response.setHeader(name, value);
  return response;
}

/** Goes through `send`, because plugins such as `@fastify/cookie` add their headers in its hooks. */
function openOnFastify(reply: FastifyReply): Writable {
  const body = new PassThrough();
  // `@fastify/compress` ignores `no-transform`.
  reply.raw.req.headers['x-no-compression'] = 'true';
  reply.code(200);
  reply.headers(HEADERS);
  reply.send(body);
  // Otherwise Fastify would send an empty response when the route returns, because no header has been written yet.
  reply.hijack();
  return body;
}
