import type { Clock } from '@holdfast/contract';
import { leaseExpiredError } from '@holdfast/contract/internal';
import type { JobTable } from '../../state/jobs/job-table.js';
import { DETACHED, OWNER } from '../../state/jobs/lease-table.js';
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
  readonly renewedAgoMs?: ((session: string) => number) | undefined;
  onLeasesDue(): void;
}

/** Interval at which `onLeasesDue` is repeated while the application does not respond. */
const PING_INTERVAL_MS = 1000;
/** Leases expired per turn, which takes a few milliseconds. If more remain, the next turn follows immediately. */
export const EXPIRE_SLICE_LEASES = 500;

/** Expires overdue leases, but only after the application has responded to a ping. */
export class LeaseExpirer {
  readonly #parts: ExpiryParts;
  #pingedMs = Number.NEGATIVE_INFINITY;
  /** When the unanswered ping was first requested. Repeats do not change it. */
  #firstPingMs: number | undefined;
  /** Set while an expiry batch is unfinished: leases with a deadline up to this time are being expired. */
  #expiringUpToMs: number | undefined;
  #sparesOwner = false;

  constructor(parts: ExpiryParts) {
    this.#parts = parts;
  }

  /** Monotonic time of the next ping; Infinity if there are no leases. */
  nextMs(): number {
    return Math.max(this.#parts.table.leases.nextDeadlineMs, this.#pingedMs + PING_INTERVAL_MS);
  }

  /** Continues an unfinished expiry batch; otherwise requests a ping if leases are overdue. */
  pingIfDue(): void {
    if (this.#expiringUpToMs !== undefined) {
      this.#expireBatch(this.#expiringUpToMs);
      return;
    }
    const nowMs = this.#parts.clock.monotonicMs();
    if (nowMs < this.nextMs()) return;
    this.#pingedMs = nowMs;
    this.#firstPingMs ??= nowMs;
    this.#parts.onLeasesDue();
  }

  /**
   * Expires the leases that were overdue when the ping was requested. Leases that became overdue later need a new ping:
   * if the engine was stalled, their extensions may be queued behind the pong. Large numbers take several turns.
   * @param sparesOwner Postpones the owner's leases instead, because its application has not responded yet.
   */
  expire(sparesOwner = false): void {
    const pingedMs = this.#firstPingMs;
    if (pingedMs === undefined) return;
    this.#pingedMs = Number.NEGATIVE_INFINITY;
    this.#firstPingMs = undefined;
    this.#sparesOwner = sparesOwner;
    this.#expireBatch(pingedMs);
  }

  #expireBatch(pingedMs: number): void {
    const { table, settling, events, metrics, clock } = this.#parts;
    const { leases } = table;
    const [nowMs, wallMs] = [clock.monotonicMs(), clock.now()];
    for (let left = EXPIRE_SLICE_LEASES; left > 0 && leases.nextDeadlineMs <= pingedMs; left--) {
      const lease = leases.top;
      const postponeMs = this.#postponeMs(leases.holder[lease]!, leases.leaseMs[lease]!);
      if (postponeMs > 0) {
        leases.endAt(lease, nowMs + postponeMs);
        continue;
      }
      const slot = leases.job[lease]!;
      const worker = leases.worker[lease]!;
      const lateMs = nowMs - leases.deadlineMs[lease]!;
      const error = leaseExpiredError(worker, leases.leaseMs[lease]!, lateMs, wallMs);
      const { queue } = table.shapeOf(slot);
      if (events.isOn) events.leaseExpired(slot, worker);
      settling.endAttempt(slot, leases.token[lease]!, CAUSE.leaseExpired, error, 'backoff');
      metrics.leaseExpired(queue, worker);
    }
    this.#expiringUpToMs = leases.nextDeadlineMs <= pingedMs ? pingedMs : undefined;
  }

  /** Positive if the lease is overdue only because the event loop of its process is blocked. */
  #postponeMs(holder: string, leaseMs: number): number {
    if (holder === OWNER) return this.#sparesOwner ? PING_INTERVAL_MS : 0;
    return holder === DETACHED ? 0 : leaseMs - (this.#parts.renewedAgoMs?.(holder) ?? leaseMs);
  }
}
