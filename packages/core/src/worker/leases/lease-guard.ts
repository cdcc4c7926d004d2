import type { TimerHandle } from '@holdfast/contract';
import { parseToken, threadRenewalOf } from '@holdfast/contract/internal';
import type { RenewalStatus, RenewalThread } from '../../runtime/renewal-thread.js';
import { warnOnce } from '../../runtime/warn-once.js';
import type { RunningJob } from '../attempts/running-job.js';
import type { Slots } from '../claiming/slots.js';
import type { WorkerPlan } from '../worker-options.js';

/** Often enough that the thread never sees half a lease pass while the event loop is running. */
const CHECKS_PER_LEASE = 4;
/** Blocks are measured by how late a check is, so a limited worker checks more often. */
const CHECKS_PER_LEASE_WHILE_LIMITED = 24;

export interface LeaseGuardParts {
  readonly plan: Pick<WorkerPlan, 'store' | 'clock' | 'name' | 'leaseMs' | 'queues'>;
  readonly slots: Slots;
  readonly thread: RenewalThread;
  /** When the claim began whose jobs may not be in `slots` yet. */
  readonly claimingSinceMs: () => number | undefined;
  readonly onLimitChanged: () => void;
}

/**
 * Protects a worker's leases from a blocked event loop, by reporting them to a thread that can renew them. If they run
 * out because the thread cannot, it limits the number of running jobs, so that the next block is shorter.
 *
 * An idle worker reports too, because its claim can succeed while the handler of another worker computes.
 */
export class LeaseGuard {
  readonly #parts: LeaseGuardParts;
  #timer: TimerHandle | undefined;
  #isStopped = false;
  #renewedAtMs = Number.NEGATIVE_INFINITY;
  /** Why the store does not let a thread renew its leases. */
  #storeProblem: string | undefined;
  /** Since this time, every block of the event loop was short enough for the job limit to double. */
  #calmSinceMs = 0;

  constructor(parts: LeaseGuardParts) {
    this.#parts = parts;
  }

  /** The monotonic time until which the thread has renewed the leases. */
  get keptUntilMs(): number {
    return this.#status.keptUntilMs ?? Number.NEGATIVE_INFINITY;
  }

  /** Records that all of the worker's leases were claimed or renewed at this time, or later. */
  renewed(atMs: number): void {
    this.#renewedAtMs = Math.max(this.#renewedAtMs, atMs);
    if (!this.#isStopped) this.#report();
  }

  stop(): void {
    this.#isStopped = true;
    if (this.#timer !== undefined) this.#parts.plan.clock.clearTimer(this.#timer);
    this.#parts.thread.forget(this);
  }

  get #status(): RenewalStatus {
    return this.#storeProblem === undefined ? this.#parts.thread.statusOf(this) : { problem: this.#storeProblem };
  }

  get #holders(): RunningJob[] {
    return [...this.#parts.slots.runs].filter((run) => run.holdsLease);
  }

  get #isLimited(): boolean {
    return Number.isFinite(this.#parts.slots.limit);
  }

  #report(): void {
    const { plan, thread, claimingSinceMs } = this.#parts;
    const { store, clock, name: worker, leaseMs } = plan;
    const module = threadRenewalOf(store);
    const atMs = clock.monotonicMs();
    this.#storeProblem = module !== undefined && 'problem' in module ? module.problem : undefined;
    if (module === undefined || 'problem' in module) thread.forget(this);
    else {
      const tokens = this.#holders.map(({ token }) => parseToken(token));
      const times = { atMs, renewedAtMs: this.#renewedAtMs, claimingSinceMs: claimingSinceMs() ?? atMs };
      thread.report(this, { module, worker, leaseMs, tokens, ...times });
    }
    if (module === undefined) this.#setLimit(Number.POSITIVE_INFINITY);
    else if (this.#timer === undefined) {
      const waitMs = leaseMs / (this.#isLimited ? CHECKS_PER_LEASE_WHILE_LIMITED : CHECKS_PER_LEASE);
      this.#timer = clock.setTimer(waitMs, () => this.#check(atMs + waitMs), true);
    }
  }

  #check(dueAtMs: number): void {
    const { clock, leaseMs } = this.#parts.plan;
    const nowMs = clock.monotonicMs();
    const blockedMs = nowMs - dueAtMs;
    const holders = this.#holders;
    const { problem, keptUntilMs = Number.NEGATIVE_INFINITY } = this.#status;
    const hasLapsed = holders.some(({ leaseEndsAtMs }) => Math.max(leaseEndsAtMs, keptUntilMs) <= nowMs);
    // Fewer jobs help only if the event loop was blocked while the thread could not renew. Other lapses come from a
    // frozen process or an unavailable store.
    if (hasLapsed && problem !== undefined && blockedMs >= leaseMs / 3) this.#limitToOne(problem, nowMs);
    else if (this.#isLimited) this.#raiseLimit(blockedMs, nowMs);
    if (holders.length === 0) this.#renewedAtMs = nowMs;
    this.#timer = undefined;
    this.#report();
  }

  #limitToOne(problem: string, nowMs: number): void {
    const { store, queues, leaseMs } = this.#parts.plan;
    this.#calmSinceMs = nowMs;
    this.#setLimit(1);
    this.#parts.slots.takePeak();
    warnOnce(
      store,
      'blocked leases',
      `The event loop was blocked until leases of ${leaseMs} ms on ${queues.join(', ')} ran out, so those jobs may ` +
        `run again. The worker runs fewer jobs at once while long blocks continue. ${problem} To avoid long blocks, ` +
        'lower concurrency or isolate the handlers. To tolerate them, raise leaseMs.',
    );
  }

  /**
   * A block of a third of a lease is harmless, so the limit doubles while blocks stay below half of that. Only a limit
   * that was reached has been tested: otherwise each burst after a quiet time would lose its leases again.
   */
  #raiseLimit(blockedMs: number, nowMs: number): void {
    const { plan, slots } = this.#parts;
    if (blockedMs >= plan.leaseMs / 6) this.#calmSinceMs = nowMs;
    if (nowMs - this.#calmSinceMs < plan.leaseMs / 3) return;
    this.#calmSinceMs = nowMs;
    if (slots.takePeak() < slots.limit) return;
    this.#setLimit(2 * slots.limit < slots.concurrency ? 2 * slots.limit : Number.POSITIVE_INFINITY);
  }

  #setLimit(limit: number): void {
    const { slots, onLimitChanged } = this.#parts;
    if (slots.limit === limit) return;
    slots.limit = limit;
    onLimitChanged();
  }
}
