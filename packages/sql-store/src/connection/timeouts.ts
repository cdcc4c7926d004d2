import { realTime } from '@holdfast/contract/internal';

/** The database or the pool did not respond in time. */
export class TimeoutError extends Error {}

/** A timer that fires this late shows that the event loop was blocked. */
const LATE_MS = 20;
/** Enough to read a response that has already arrived. */
const EXTENSION_MS = 1000;
const SAMPLE_MS = 100;
/** Limits extensions and retries, so that a process that is always blocked still notices an outage. */
export const BLOCKS_MAX = 3;

/**
 * Rejects if `query` does not settle within `ms`. A driver's own timeout starts only when a query is sent, so one that
 * is queued behind a stuck query would wait forever. After a timeout the caller must close the connection.
 *
 * A timeout that expires while the event loop is blocked is extended, because timers run before sockets are read.
 */
export async function withTimeout<Result>(ms: number, query: Promise<Result>, what = 'response'): Promise<Result> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    const wait = (waitMs: number, blocks: number) => {
      const dueAtMs = realTime.monotonicMs() + waitMs;
      timer = realTime.setTimeout(() => {
        const wasBlocked = realTime.monotonicMs() - dueAtMs >= LATE_MS;
        if (wasBlocked && blocks < BLOCKS_MAX) wait(Math.min(ms, EXTENSION_MS), blocks + 1);
        else reject(new TimeoutError(`timed out after ${ms} ms waiting for a ${what}`));
      }, waitMs);
    };
    wait(ms, 0);
  });
  try {
    return await Promise.race([query, late]);
  } finally {
    realTime.clearTimeout(timer);
  }
}

/**
 * Repeats a failed attempt to connect if the event loop was blocked for most of it. A handshake makes no progress in
 * that time, and the timeouts of the driver, the pool and the server cannot be extended.
 */
export async function retryIfBlocked<Result>(connect: () => Promise<Result>): Promise<Result> {
  for (let blocks = 0; ; blocks++) {
    const startedAtMs = realTime.monotonicMs();
    // An upper bound, because an interval fires only once after a block of any length.
    let responsiveMs = SAMPLE_MS;
    const sampler = realTime.setInterval(() => {
      responsiveMs += SAMPLE_MS;
    }, SAMPLE_MS);
    try {
      return await connect();
    } catch (error) {
      if (blocks === BLOCKS_MAX || 2 * responsiveMs >= realTime.monotonicMs() - startedAtMs) throw error;
    } finally {
      realTime.clearInterval(sampler);
    }
  }
}

/** Takes a pool connection with a timeout. A connection that arrives too late is released. */
export async function acquireWithTimeout<Connection extends { release(): void }>(
  ms: number,
  taking: Promise<Connection>,
): Promise<Connection> {
  try {
    return await withTimeout(ms, taking, 'pool connection');
  } catch (error) {
    taking.then((connection) => connection.release()).catch(() => {});
    throw error;
  }
}

/** Waits for `work`, but no longer than `ms`. */
export async function within(ms: number, work: Promise<unknown> | undefined): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<void>((resolve) => {
    timer = realTime.setTimeout(resolve, ms);
  });
  try {
    await Promise.race([late, work]);
  } finally {
    realTime.clearTimeout(timer);
  }
}

export function nextTurn(): Promise<void> {
  return new Promise((resolve) => realTime.setImmediate(resolve));
}
