import { StoreFailedError } from '@holdfast/contract';
import type { LeaseKey, LeaseLockRow } from '../rows/lease-rows.js';
import type { Queries } from '../statements.js';

const PAUSE_MS_MIN = 2;
const PAUSE_MS_MAX = 100;
export const WAIT_MS_MAX = 30_000;

interface LockWaits {
  /** For a transaction that is ending a lease. A sweep is waited for beyond that: it gives the job to somebody else. */
  readonly patienceMs: number;
  /** For any other lock; then the call fails. */
  readonly waitMs: number;
}

/**
 * Does something to leases without standing in line for their locks. An ack in a caller's transaction holds its lease for as long as the caller likes, and a
 * worker whose call waited for it would lose its other leases. All other locks are brief, so those leases are tried again.
 * @param attempt leaves out the leases that are locked, and answers all live ones
 * @returns the live ones. Those that are locked still are being ended.
 */
export async function pastLocks<Lease extends LeaseKey, Row extends LeaseLockRow>(
  queries: Queries,
  leases: readonly Lease[],
  { patienceMs, waitMs }: LockWaits,
  attempt: (leases: readonly Lease[]) => Promise<readonly Row[]>,
): Promise<readonly Row[]> {
  let rows = await attempt(leases);
  for (let waitedMs = 0; waitedMs < waitMs; ) {
    const tokens = new Map(rows.filter((row) => row.is_locked).map(({ number, token }) => [number, token]));
    if (tokens.size === 0) return rows;
    const locked = leases.filter(({ number, token }) => tokens.get(number) === token);
    // One more attempt follows even so: a lease may have ended since the last one.
    const isLast = waitedMs >= patienceMs && (await queries.run('leasesToAwait', [locked])).length === 0;
    const pauseMs = Math.min(PAUSE_MS_MIN + waitedMs, PAUSE_MS_MAX);
    if (!isLast) await new Promise((resolve) => setTimeout(resolve, pauseMs));
    waitedMs += pauseMs;
    rows = [...rows.filter((row) => !row.is_locked), ...(await attempt(locked))];
    if (isLast) return rows;
  }
  throw new StoreFailedError('unknown', `Another transaction has kept a lease locked for ${waitMs} ms.`);
}
