import { reserveConnection } from './connection-limit.js';
import { eventParser } from './event-parser.js';

/** The server sends a comment every 15 seconds. */
const SILENCE_MS = 45_000;
/** A consumer that takes longer for an update gives up its connection, and gets another when it continues. */
const CONSUMER_MS = 1000;
/** A poll is closed this long after its first update. It may be far behind, and release 0.5.0 never ends one. */
const POLL_OPEN_MS = 250;
/** After these events, the page must not hold its connection, or the connection belongs to an earlier network. */
const PAGE_EVENTS = ['visibilitychange', 'pagehide', 'freeze', 'online'];

/** An update as `sendStream` sends it. */
export interface StreamUpdate<Value = unknown, Progress = unknown> {
  /** The next values, in order. It can be empty. */
  readonly values: readonly Value[];
  /** If this is true, the earlier values no longer count. The stream starts again with `values`. */
  readonly reset: boolean;
  /** An opaque string. As the query parameter `after`, it continues the stream after this update. */
  readonly cursor: string;
  /**
   * The job's status. It is `retrying` from a failed or lost run until the next one begins. Values can follow a final
   * status, so read until `end`.
   */
  readonly status: 'waiting' | 'running' | 'retrying' | 'completed' | 'dead' | 'cancelled' | 'missing';
  /** The time of the next attempt, by the server's clock, while it lies ahead. */
  readonly retryAtMs?: number;
  /** The job's progress, if the route passes `progress: true` to `sendStream`. */
  readonly progress?: Progress;
  /** The number of values directly before `values` that `tail` has skipped, or that the server no longer has. */
  readonly dropped?: number;
  /** Present in the last update: the job's final state, or `missing` if it is deleted or not in the route's queue. */
  readonly end?: 'completed' | 'dead' | 'cancelled' | 'missing';
  /** Present while the stream lacks a value that could not be stored. The job itself is not affected. */
  readonly incomplete?: true;
}

/** The options of `follow`. */
export interface FollowOptions {
  /**
   * The headers of each request. Pass a function for a token that can expire, because it is called for every request.
   *
   * If its first call throws while the browser is online, `follow` throws that error. After a later failure, `follow`
   * sends the previous headers, and the error becomes the `cause` of a `FollowError` if the server rejects them.
   */
  readonly headers?: HeadersInit | (() => HeadersInit | Promise<HeadersInit>) | undefined;
  /**
   * Pass `include` to send cookies to another origin.
   * @defaultValue `same-origin`
   */
  readonly credentials?: RequestCredentials | undefined;
  /**
   * Starts with only this many of the latest values, and does so again after a reset.
   * @defaultValue All values
   * @range 0 or more
   */
  readonly tail?: number | undefined;
  /** Closes the connection, and makes the loop throw the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** The server has rejected the request, or has responded with something other than a job's stream. */
export class FollowError extends Error {
  override readonly name = 'FollowError';
  readonly code = 'FOLLOW_FAILED';
  /** The HTTP status of the response. */
  readonly status: number;

  constructor(message: string, status: number, options?: { readonly cause?: unknown }) {
    super(message, options);
    this.status = status;
  }
}

/** A failure that another request may not have. `waitMs` is the least time that the server wants before that. */
export class ConnectionLost {
  constructor(readonly waitMs = 0) {}
}

/** A route that calls `sendStream`. */
export class StreamRoute<Value, Progress> {
  readonly #url: URL;
  readonly #options: FollowOptions;
  #headers: HeadersInit | undefined;
  /** Set while the latest call of the `headers` function has failed. */
  #headersFailure: ErrorOptions | undefined;

  constructor(url: string | URL, options: FollowOptions) {
    const base = globalThis.document?.baseURI ?? globalThis.location?.href;
    if (!url || !URL.canParse(url, base) || !/^https?:$/.test(new URL(url, base).protocol)) {
      throw new TypeError(
        `follow() needs an HTTP URL, which can be relative only in a browser, but received '${url}'.`,
      );
    }
    const { tail } = options;
    if (tail !== undefined && !(Number.isSafeInteger(tail) && tail >= 0)) {
      throw new TypeError(`tail must be a whole number of at least 0, but received the ${typeof tail} ${tail}.`);
    }
    this.#url = new URL(url, base);
    this.#options = options;
  }

  /**
   * Yields the updates of one request. It returns when a poll has caught up or the page has given up the connection,
   * and yields `undefined` if the server has nothing to send after the cursor, which marks the end.
   * @throws ConnectionLost
   */
  async *read(after: string, stop: AbortSignal): AsyncGenerator<StreamUpdate<Value, Progress> | undefined> {
    const { signal, closed, close, closeAfter } = startConnection(stop);
    let pollTimer: number | undefined;
    try {
      closeAfter(SILENCE_MS, new ConnectionLost());
      const [response, isPoll] = await Promise.race([this.#open(after, signal), closed]);
      if (response.status === 204) return yield undefined;
      const reader = this.#bodyOf(response).getReader();
      const parse = eventParser();
      for (;;) {
        closeAfter(SILENCE_MS, new ConnectionLost());
        const { done, value } = await reader.read().catch(lose);
        // The only response that should end before its job is that of a poll, after an update.
        if (done) return pollTimer === undefined ? lose() : undefined;
        for (const data of parse(value)) {
          if (isPoll) pollTimer ??= setTimeout(close, POLL_OPEN_MS);
          closeAfter(CONSUMER_MS);
          yield toUpdate<Value, Progress>(data) ?? this.#fail(response, 'an event that is not an update');
          stop.throwIfAborted();
        }
      }
    } catch (error) {
      if (!signal.aborted) throw error;
      if (signal.reason instanceof ConnectionLost) throw signal.reason;
    } finally {
      clearTimeout(pollTimer);
      close();
    }
  }

  async #open(after: string, signal: AbortSignal): Promise<[Response, isPoll: boolean]> {
    const headers = await this.#readHeaders();
    const isPoll = (await reserveConnection(this.#url.origin, signal)) === 'poll';
    return [await fetch(this.#request(after, isPoll, headers), { signal }).catch(lose), isPoll];
  }

  async #readHeaders(): Promise<HeadersInit | undefined> {
    const { headers } = this.#options;
    if (typeof headers !== 'function') return headers;
    try {
      this.#headers = (await headers()) ?? {};
      this.#headersFailure = undefined;
    } catch (cause) {
      // The refresh of a token fails both in an outage and after a logout. The response to the request shows which.
      if (this.#headers === undefined && globalThis.navigator?.onLine !== false) throw cause;
      this.#headersFailure = { cause };
    }
    return this.#headers;
  }

  /** Unlike `fetch`, the constructor of `Request` throws only for invalid arguments. */
  #request(after: string, isPoll: boolean, headers: HeadersInit = {}): Request {
    const { tail, credentials = 'same-origin' } = this.#options;
    const url = new URL(this.#url);
    // The header `Last-Event-ID` would need a CORS preflight.
    const added = new URLSearchParams({
      ...(after && { after }),
      ...(tail !== undefined && { tail: `${tail}` }),
      ...(isPoll && { poll: '1' }),
    });
    // A change through `searchParams` would encode the application's parameters anew, which can break a signature.
    const own = url.search.split(/^\?|&/).filter((pair) => !added.has(pair.replace(/=.*/, '')));
    url.search = [...own, `${added}`].filter(Boolean).join('&');
    const request = new Request(url, { headers, credentials });
    request.headers.set('Accept', 'text/event-stream');
    return request;
  }

  #bodyOf(response: Response): ReadableStream<Uint8Array> {
    const { status, headers, body } = response;
    if (status === 408 || status === 429 || status >= 500) {
      const retryAfter = headers.get('Retry-After') ?? '';
      throw new ConnectionLost(Number(retryAfter) * 1000 || Date.parse(retryAfter) - Date.now() || 0);
    }
    if (!response.ok)
      this.#fail(response, `the status ${status}`, 'Check the URL, and that the user may read the job.');
    const type = headers.get('Content-Type') ?? '';
    return body && /^text\/event-stream/i.test(type) ? body : this.#fail(response, `the content type '${type}'`);
  }

  #fail({ status }: Response, what: string, advice = 'Check that the URL reaches a route with sendStream().'): never {
    // The query is left out, because it can hold a token.
    const { origin, pathname } = this.#url;
    throw new FollowError(`${origin}${pathname} responded with ${what}. ${advice}`, status, this.#headersFailure);
  }
}

/** The lifetime of one request. Closing it releases the request's lock, timer and listeners. */
interface Connection {
  readonly signal: AbortSignal;
  /** Rejects when the connection closes. */
  readonly closed: Promise<never>;
  close(): void;
  /** Replaces the previous time limit. */
  closeAfter(ms: number, reason?: ConnectionLost): void;
}

function startConnection(stop: AbortSignal): Connection {
  const controller = new AbortController();
  const { signal } = controller;
  const close = (): void => controller.abort();
  let timer: number | undefined;
  // `freeze` does not bubble from the document.
  for (const type of PAGE_EVENTS) globalThis.addEventListener?.(type, close, { signal, capture: true });
  stop.addEventListener('abort', close, { signal });
  signal.addEventListener('abort', () => clearTimeout(timer));
  return {
    signal,
    closed: new Promise((_, reject) => signal.addEventListener('abort', reject)),
    close,
    closeAfter(ms, reason) {
      clearTimeout(timer);
      if (!signal.aborted) timer = setTimeout(() => controller.abort(reason), ms);
    },
  };
}

function lose(): never {
  throw new ConnectionLost();
}

function toUpdate<Value, Progress>(data: string): StreamUpdate<Value, Progress> | undefined {
  try {
    const update = JSON.parse(data);
    return Array.isArray(update.values) && typeof update.cursor === 'string' ? update : undefined;
  } catch {
    return undefined;
  }
}
