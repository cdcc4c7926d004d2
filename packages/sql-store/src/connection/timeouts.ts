import { realTime } from '@holdfast/contract/internal';

/** The database or the pool did not respond in time. */
export class TimeoutError extends Error {}

/**
 * Rejects if `query` does not settle within `ms`. A driver's own timeout starts only when a query is sent, so one that
 * is queued behind a stuck query would wait forever. After a timeout the caller must close the connection.
 */
export async function withTimeout<Result>(ms: number, query: Promise<Result>, what = 'response'): Promise<Result> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = realTime.setTimeout(() => reject(new TimeoutError(`timed out after ${ms} ms waiting for a ${what}`)), ms);
  });
  try {
    return await Promise.race([query, late]);
  } finally {
    realTime.clearTimeout(timer);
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
