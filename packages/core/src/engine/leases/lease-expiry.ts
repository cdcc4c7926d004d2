import type { Clock, LeaseExpiry } from '@holdfast/contract';
import { leaseExpiredError } from '@holdfast/contract/rules';
import { formatId } from '../../identity.js';
import { LIMITS } from '../../limits.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { CAUSE } from '../../state/records/record-kinds.js';
import type { Events } from '../events/events.js';
import type { Metrics } from '../metrics/metrics.js';
import type { Settling } from './settling.js';

export interface ExpiryParts {
  readonly table: JobTable;
  readonly settling: Settling;
  readonly metrics: Metrics;
  readonly events: Events;
  readonly clock: Clock;
  readonly storeTag: string;
  onLeasesDue(): void;
}

/** Interval at which `onLeasesDue` is repeated while the application does not respond. */
const ASK_AGAIN_MS = 1000;
/** Leases expired per turn, which takes a few milliseconds. If more remain, the next turn follows immediately. */
export const EXPIRE_SLICE_LEASES = 500;

/** Expires overdue leases, but only after the application has responded to a ping. */
export class LeaseExpirer {
  readonly #parts: ExpiryParts;
  readonly #last: LeaseExpiry[] = [];
  #askedMs = Number.NEGATIVE_INFINITY;
  /** When the unanswered ping was first requested. Repeats do not change it. */
  #questionMs: number | undefined;
  /** Set while an expiry batch is unfinished: leases with a deadline up to this time are being expired. */
  #overAtMs: number | undefined;

  constructor(parts: ExpiryParts) {
    this.#parts = parts;
  }

  /** Monotonic time of the next ping; Infinity if there are no leases. */
  nextMs(): number {
    return Math.max(this.#parts.table.leases.nextDeadlineMs, this.#askedMs + ASK_AGAIN_MS);
  }

  /** Continues an unfinished expiry batch; otherwise requests a ping if leases are overdue. */
  askWhereDue(): void {
    if (this.#overAtMs !== undefined) {
      this.#endSome(this.#overAtMs);
      return;
    }
    const nowMs = this.#parts.clock.monotonicMs();
    if (nowMs < this.nextMs()) return;
    this.#askedMs = nowMs;
    this.#questionMs ??= nowMs;
    this.#parts.onLeasesDue();
  }

  /**
   * Expires the leases that were overdue when the ping was requested. Leases that became overdue later need a new ping:
   * if the engine was stalled, their extensions may be queued behind the pong. Large numbers take several turns.
   */
  expire(): void {
    const askedMs = this.#questionMs;
    if (askedMs === undefined) return;
    this.#askedMs = Number.NEGATIVE_INFINITY;
    this.#questionMs = undefined;
    this.#endSome(askedMs);
  }

  #endSome(askedMs: number): void {
    const { table, settling, events, metrics, clock, storeTag } = this.#parts;
    const { leases, columns } = table;
    const nowMs = clock.monotonicMs();
    for (let left = EXPIRE_SLICE_LEASES; left > 0 && leases.nextDeadlineMs <= askedMs; left--) {
      const lease = leases.top;
      const slot = leases.job[lease]!;
      const worker = leases.worker[lease]!;
      const lateMs = nowMs - leases.deadlineMs[lease]!;
      const error = leaseExpiredError(worker, leases.leaseMs[lease]!, lateMs);
      const { queue, name } = table.shapeOf(slot);
      const attempt = columns.attemptsOf(slot);
      if (events.isOn) events.leaseExpired(slot, worker);
      const then = settling.endAttempt(slot, leases.token[lease]!, CAUSE.leaseExpired, error, 'backoff');
      metrics.leaseExpired(queue, worker);
      const id = formatId(storeTag, columns.id[slot]!);
      this.#keep({ id, queue, name, worker, attempt, atMs: clock.now(), lateMs, then });
    }
    this.#overAtMs = leases.nextDeadlineMs <= askedMs ? askedMs : undefined;
  }

  /** Returns the recent expiries, newest first. */
  read(): LeaseExpiry[] {
    return this.#last.toReversed();
  }

  #keep(expiry: LeaseExpiry): void {
    if (this.#last.length === LIMITS.leaseExpiriesKept) this.#last.shift();
    this.#last.push(expiry);
  }
}
