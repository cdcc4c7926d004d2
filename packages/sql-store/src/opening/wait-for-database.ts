import { StoreOpenError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { IdleTimeoutError, isServerFull, reasonOf } from '../connection/call-failure.js';
import { PoolExhaustedError } from '../connection/pool-exhaustion.js';
import { retryIfBlocked, TimeoutError } from '../connection/timeouts.js';
import type { StoreLogger } from './store-logger.js';

const RETRY_INTERVAL_MS = 500;
const WARNING_INTERVAL_MS = 10_000;

const UNAVAILABLE_CODES: readonly unknown[] = [
  // The network. A container's host name and a Unix socket do not exist until the server has started.
  ...[
    'ECONNREFUSED',
    'ECONNRESET',
    'EPIPE',
    'ETIMEDOUT',
    'EHOSTUNREACH',
    'ENETUNREACH',
    'ENOTFOUND',
    'EAI_AGAIN',
    'ENOENT',
  ],
  // PostgreSQL is shutting down, has crashed or is starting up.
  ...['57P01', '57P02', '57P03'],
  // The same on MySQL.
  ...['ER_SERVER_SHUTDOWN', 'PROTOCOL_CONNECTION_LOST'],
];
/** Driver timeouts, lost `pg` connections and the errors of PgBouncer have no specific code. */
const UNAVAILABLE_MESSAGE = /timed out|timeout|Connection terminated|server login has been failing/;

interface WaitOptions {
  readonly location: string;
  readonly waitForDatabaseMs: number;
  readonly logger: StoreLogger;
}

/**
 * Repeats `open` for up to `waitForDatabaseMs` while the database is unavailable. An error that waiting cannot fix,
 * such as a wrong password, is thrown at once.
 */
export async function waitForDatabase<Result>(
  { location, waitForDatabaseMs, logger }: WaitOptions,
  open: () => Promise<Result>,
): Promise<Result> {
  const deadlineMs = realTime.monotonicMs() + waitForDatabaseMs;
  let warnAtMs = 0;
  for (;;) {
    try {
      return await retryIfBlocked(open);
    } catch (error) {
      const nowMs = realTime.monotonicMs();
      const leftMs = deadlineMs - nowMs;
      if (leftMs <= 0 || !(error instanceof StoreOpenError) || !isUnavailable(error.cause)) throw error;
      if (nowMs >= warnAtMs) {
        logger.warn(
          `Waiting up to ${Math.ceil(leftMs / 1000)} s for the database ${location}: ${reasonOf(error.cause)}`,
        );
        warnAtMs = nowMs + WARNING_INTERVAL_MS;
      }
      await new Promise((resolve) => realTime.setTimeout(resolve, Math.min(RETRY_INTERVAL_MS, leftMs)));
    }
  }
}

function isUnavailable(error: unknown): boolean {
  if (error instanceof AggregateError) return error.errors.some(isUnavailable);
  if (error instanceof TimeoutError || error instanceof IdleTimeoutError) return true;
  if (error instanceof PoolExhaustedError || isServerFull(error)) return true;
  const code = (error as { readonly code?: unknown } | undefined)?.code;
  return UNAVAILABLE_CODES.includes(code) || UNAVAILABLE_MESSAGE.test(reasonOf(error));
}
