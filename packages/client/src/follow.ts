import { startLifetime } from './lifetime.js';
import { ConnectionLost, type FollowOptions, StreamRoute, type StreamUpdate } from './stream-route.js';

const POLL_MS = 1000;
const FIRST_BACKOFF_MS = 1000;
const MAX_BACKOFF_MS = 15_000;
const DISCONNECTED = { values: [], reset: false, connected: false } as const;

/** What `follow` yields. */
export interface FollowUpdate<Value = unknown, Progress = unknown> extends StreamUpdate<Value, Progress> {
  /**
   * The current values, with resets applied. It is a new array whenever it changes, and the same one otherwise.
   *
   * The values are consecutive: after an update with `dropped`, it starts again with that update's values.
   */
  readonly all: readonly Value[];
  /** The number of the stream's values before the first one in `all`. It is 0 unless values were `dropped`. */
  readonly omitted: number;
  /**
   * False in one update each time the connection is lost.
   *
   * That update has no `values`, and repeats the job's last known state, which is `waiting` before the first response.
   */
  readonly connected: boolean;
}

/**
 * Follows a job through a route that calls `sendStream`, until the job ends. Leaving the loop closes the connection.
 * See docs/guides/streams.md.
 *
 * After a network error, the status 408, 429 or 5xx, or 45 seconds of silence, it yields `connected: false`, and
 * reconnects for as long as it takes. No value is repeated.
 *
 * A browser allows six HTTP/1.1 connections to an origin, so only three streams stay open, across all tabs. The others,
 * and those of hidden tabs, poll each second. A page on an insecure origin cannot see other tabs, and keeps one open.
 * @throws FollowError if the response has another status of 4xx, or is not a job's stream
 * @throws TypeError if the URL, a header or `tail` is invalid
 * @example
 * ```ts
 * for await (const { all } of follow<string>(`/answers/${id}/stream`)) output.textContent = all.join('');
 * ```
 */
export function follow<Value = unknown, Progress = unknown>(
  url: string | URL,
  options: FollowOptions = {},
): AsyncIterableIterator<FollowUpdate<Value, Progress>> {
  const left = new AbortController();
  const stop = AbortSignal.any(options.signal ? [left.signal, options.signal] : [left.signal]);
  const updates = readUpdates(new StreamRoute<Value, Progress>(url, options), stop, options.signal);
  // A generator's own `return` would wait for a pending `next`.
  const finish = updates.return.bind(updates);
  updates.return = (value) => {
    left.abort();
    return finish(value);
  };
  return updates;
}

/** Ends when `stop` is aborted, with an error only if the caller's `signal` is the cause. */
async function* readUpdates<Value, Progress>(
  route: StreamRoute<Value, Progress>,
  stop: AbortSignal,
  signal: AbortSignal | undefined,
): AsyncGenerator<FollowUpdate<Value, Progress>> {
  let last: FollowUpdate<Value, Progress> = { ...DISCONNECTED, cursor: '', status: 'waiting', all: [], omitted: 0 };
  let failures = 0;
  while (!stop.aborted) {
    const startMs = performance.now();
    try {
      for await (const update of route.read(last.cursor, stop)) {
        if (!update) return;
        failures = 0;
        const previous = last;
        last = apply(previous, update);
        if (last.end) break;
        // Each request begins with the job's state, which is rarely news for a poll.
        if (last.reset || last.all !== previous.all || stateOf(last) !== stateOf(previous)) yield last;
      }
      if (last.end) return yield last;
      await pause(startMs + POLL_MS - performance.now(), stop, true);
    } catch (error) {
      if (!(error instanceof ConnectionLost)) throw error;
      const backoffMs = (Math.min(FIRST_BACKOFF_MS * 2 ** failures, MAX_BACKOFF_MS) * (1 + Math.random())) / 2;
      const paused = pause(Math.max(error.waitMs, 0) + backoffMs, stop, error.waitMs <= 0);
      if (failures++ === 0) {
        const { dropped: _, ...state } = last;
        last = { ...state, ...DISCONNECTED };
        yield last;
      }
      await paused;
    }
  }
  signal?.throwIfAborted();
}

function apply<Value, Progress>(
  last: FollowUpdate<Value, Progress>,
  update: StreamUpdate<Value, Progress>,
): FollowUpdate<Value, Progress> {
  const { values, reset, dropped = 0 } = update;
  const kept = (reset || dropped > 0) && last.all.length > 0 ? [] : last.all;
  return {
    ...update,
    // A server of release 0.5.0 sends no status.
    status: update.status ?? update.end ?? (values.length > 0 ? 'running' : last.status),
    all: values.length > 0 ? kept.concat(values) : kept,
    omitted: reset ? dropped : last.omitted + last.all.length - kept.length + dropped,
    connected: true,
  };
}

function stateOf({ status, retryAtMs, progress, incomplete, omitted, connected }: FollowUpdate): string {
  return JSON.stringify([status, retryAtMs, progress, incomplete, omitted, connected]);
}

/** Resolves early when `stop` is aborted. */
function pause(ms: number, stop: AbortSignal, endsWhenOnline: boolean): Promise<void> {
  const { ended, endAfter } = startLifetime(stop, endsWhenOnline ? ['online'] : []);
  endAfter(ms);
  return ended.catch(() => {});
}
