import { reserveConnection } from './connection-limit.js';
import { eventParser } from './event-parser.js';
import { startLifetime } from './lifetime.js';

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
    const parsed = URL.parse(url, base);
    if (!url || !parsed?.protocol.startsWith('http')) {
      throw new TypeError(`url must be an HTTP URL, or relative to a page, but received '${url}'.`);
    }
    const { tail } = options;
    if (tail !== undefined && !(Number.isInteger(tail) && tail >= 0)) {
      throw new TypeError(`tail must be a whole number of at least 0, but received the ${typeof tail} ${tail}.`);
    }
    this.#url = parsed;
    this.#options = options;
  }

  /**
   * Yields the updates of one request. It returns when a poll has caught up or the page has given up the connection,
   * and yields `undefined` if the server has nothing to send after the cursor, which marks the end.
   * @throws ConnectionLost
   */
  async *read(after: string, stop: AbortSignal): AsyncGenerator<StreamUpdate<Value, Progress> | undefined> {
    const { signal, ended, end, endAfter } = startLifetime(stop, PAGE_EVENTS);
    let pollTimer: number | undefined;
    try {
      endAfter(SILENCE_MS, new ConnectionLost());
      const [response, isPoll] = await Promise.race([this.#open(after, signal), ended]);
      if (response.status === 204) return yield undefined;
      const reader = this.#bodyOf(response).getReader();
      const parse = eventParser();
      for (;;) {
        endAfter(SILENCE_MS, new ConnectionLost());
        const { done, value } = await reader.read().catch(lose);
        // The only response that should end before its job is that of a poll, after an update.
        if (done) return pollTimer ? undefined : lose();
        for (const data of parse(value)) {
          if (isPoll) pollTimer ??= setTimeout(end, POLL_OPEN_MS);
          endAfter(CONSUMER_MS);
          yield toUpdate<Value, Progress>(data) ?? this.#fail(response, 'an event that is not an update');
          stop.throwIfAborted();
        }
      }
    } catch (error) {
      if (!signal.aborted) throw error;
      if (signal.reason instanceof ConnectionLost) throw signal.reason;
    } finally {
      clearTimeout(pollTimer);
      end();
    }
  }

  async #open(after: string, signal: AbortSignal): Promise<[Response, isPoll: boolean]> {
    const headers = await this.#readHeaders();
    const isPoll = !(await reserveConnection(this.#url.origin, signal));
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
      if (!this.#headers && globalThis.navigator?.onLine !== false) throw cause;
      this.#headersFailure = { cause };
    }
    return this.#headers;
  }

  /** Unlike `fetch`, the constructor of `Request` throws only for invalid arguments. */
  #request(after: string, isPoll: boolean, headers?: HeadersInit): Request {
    const { tail, credentials } = this.#options;
    const url = new URL(this.#url);
    // The header `Last-Event-ID` would need a CORS preflight.
    const added = new URLSearchParams();
    if (after) added.set('after', after);
    if (tail !== undefined) added.set('tail', `${tail}`);
    if (isPoll) added.set('poll', '1');
    // A change through `searchParams` would encode the application's parameters anew, which can break a signature.
    const own = url.search.split(/^\?|&/).filter((pair) => !added.has(pair.replace(/=.*/, '')));
    url.search = [...own, `${added}`].filter(Boolean).join('&');
    return new Request(url, { headers, credentials } as RequestInit);
  }

  #bodyOf(response: Response): ReadableStream<Uint8Array> {
    const { status, headers, body } = response;
    if (status === 408 || status === 429 || status >= 500) {
      const retryAfter = headers.get('Retry-After') ?? '';
      throw new ConnectionLost(Number(retryAfter) * 1000 || Date.parse(retryAfter) - Date.now() || 0);
    }
    if (!response.ok) this.#fail(response, `the status ${status}`);
    const type = headers.get('Content-Type') ?? '';
    return body && type.startsWith('text/event-stream') ? body : this.#fail(response, `the content type '${type}'`);
  }

  #fail({ status }: Response, what: string): never {
    // The query is left out, because it can hold a token.
    const problem = `${this.#url.origin}${this.#url.pathname} responded with ${what}.`;
    throw new FollowError(`${problem} Check the URL and the user's access.`, status, this.#headersFailure);
  }
}

function lose(): never {
  throw new ConnectionLost();
}

function toUpdate<Value, Progress>(data: string): StreamUpdate<Value, Progress> | undefined {
  try {
    const update = JSON.parse(data);
    return Array.isArray(update.values) && update.cursor ? update : undefined;
  } catch {
    return undefined;
  }
}
