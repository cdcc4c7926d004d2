import type { JobError, LeaseExpiry } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { formatId } from '../../identity.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { CAUSE, type Cause } from '../../state/records/record-kinds.js';

/** A replay does not know the tag of the store's ids yet. */
type LostLease = Omit<LeaseExpiry, 'id'> & { readonly id: number };

/** What the RETRY or DEAD record of a lost lease says. */
export interface Loss {
  readonly cause: Cause;
  readonly atMs: number;
  readonly error: JobError;
  readonly isDead: boolean;
}

/**
 * The latest leases that expired or ended with their process. A replay fills the same lists as the running engine, so
 * they survive a crash of the owner, unless compaction has retired their records.
 */
export class LostLeases {
  readonly #table: JobTable;
  readonly #expired: LostLease[] = [];
  readonly #interrupted: LostLease[] = [];

  constructor(table: JobTable) {
    this.#table = table;
  }

  /** Call this while the job is still leased. */
  add(slot: number, { cause, atMs, error: { lastSeenAtMs }, isDead }: Loss): void {
    // Release 0.5.0 records no such time. It also dates its own reports differently, so they would be listed twice.
    if (lastSeenAtMs === undefined) return;
    const table = this.#table;
    const { columns, leases } = table;
    const [lease, { queue, name }] = [columns.position[slot]!, table.shapeOf(slot)];
    const job = { id: columns.id[slot]!, queue, name, attempt: columns.attemptsOf(slot) };
    const then = isDead ? 'dead' : 'scheduled';
    const lost = { ...job, worker: leases.worker[lease]!, atMs, lastSeenAtMs, then } as const;
    if (cause === CAUSE.processEnded) {
      keep(this.#interrupted, { ...lost, lateMs: 0, cause: 'processEnded' }, STORE_LIMITS.interruptedLeasesKept);
      return;
    }
    // Extensions are not logged, so a replay assumes the duration of the claim.
    const lateMs = Math.max(0, atMs - lastSeenAtMs - leases.leaseMs[lease]!);
    keep(this.#expired, { ...lost, lateMs }, STORE_LIMITS.leaseExpiriesKept);
  }

  /** Newest first. */
  expired(storeTag: string): LeaseExpiry[] {
    return withIds(this.#expired, storeTag).reverse();
  }

  /** The field of a storage report, oldest first. */
  report(storeTag: string): { readonly interruptedLeases?: LeaseExpiry[] } {
    return this.#interrupted.length === 0 ? {} : { interruptedLeases: withIds(this.#interrupted, storeTag) };
  }
}

function keep(list: LostLease[], lease: LostLease, max: number): void {
  if (list.push(lease) > max) list.shift();
}

function withIds(leases: readonly LostLease[], storeTag: string): LeaseExpiry[] {
  return leases.map((lease) => ({ ...lease, id: formatId(storeTag, lease.id) }));
}
