import { StoreFailedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import type { LeaseKey, LeaseLockRow } from '../rows/lease-rows.js';
import type { Queries } from '../statements.js';

const PAUSE_MS_MIN = 2;
const PAUSE_MS_MAX = 100;
export const WAIT_MS_MAX = 30_000;

interface LockWaits {
  /**
   * How long to wait for a transaction that is ending a lease. A sweep is awaited beyond this, because it hands the job
   * to another worker.
   */
  readonly graceMs: number;
  /** How long to wait for any other lock before the call fails. */
  readonly waitMs: number;
}

/**
 * Updates leases without blocking on their row locks. An ack in an application's transaction can hold its lock
 * indefinitely, and a worker that waited for it would lose its other leases. All other locks are brief, so locked
 * leases are retried.
 * @param attempt skips locked leases, and returns all live ones
 * @returns the live leases; those that are still locked are being ended
 */
export async function skippingLocks<Lease extends LeaseKey, Row extends LeaseLockRow>(
  queries: Queries,
  leases: readonly Lease[],
  { graceMs, waitMs }: LockWaits,
  attempt: (leases: readonly Lease[]) => Promise<readonly Row[]>,
): Promise<readonly Row[]> {
  let rows = await attempt(leases);
  for (let waitedMs = 0; waitedMs < waitMs;) {
    const tokens = new Map(rows.filter((row) => row.is_locked).map(({ number, token }) => [number, token]));
    if (tokens.size === 0) return rows;
    const locked = leases.filter(({ number, token }) => tokens.get(number) === token);
    // Even the last round makes one more attempt, because a lease may have ended since the previous one.
    const isLast = waitedMs >= graceMs && (await queries.run('leasesToAwait', [locked])).length === 0;
    const pauseMs = Math.min(PAUSE_MS_MIN + waitedMs, PAUSE_MS_MAX);
    if (!isLast) await new Promise((resolve) => realTime.setTimeout(resolve, pauseMs));
    waitedMs += pauseMs;
    rows = [...rows.filter((row) => !row.is_locked), ...(await attempt(locked))];
    if (isLast) return rows;
  }
  throw new StoreFailedError('unknown', `Another transaction has kept a lease locked for ${waitMs} ms.`);
}
