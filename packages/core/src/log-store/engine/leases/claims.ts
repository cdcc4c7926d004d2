import { type Clock, type HoldfastError, LogCorruptError, type Payload } from '@holdfast/contract';
import { cutBytes } from '@holdfast/contract/internal';
import { LIMITS } from '../../bounds.js';
import { NONE } from '../../state/jobs/job-columns.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { attemptBodyBytes, encodeAttemptHead, encodeAttemptItem } from '../../state/records/lease-records.js';
import { CAUSE, RECORD } from '../../state/records/record-kinds.js';
import type { Lane, QueueLanes } from '../../state/scheduling/lane.js';
import type { Pauses } from '../actions/pauses.js';
import type { Call, Commits } from '../commit/commits.js';
import type { DiskBudget } from '../disk-space/disk-budget.js';
import type { PostponedJobs } from '../disk-space/postponed-jobs.js';
import { LEASE_END_BYTES } from '../disk-space/store-full.js';
import type { Applied, Cancellable, ClaimedJob, Done, EngineClaim } from '../engine-calls.js';
import type { ShapeCache } from '../enqueue/shape-cache.js';
import type { Admission } from '../limits/admission.js';
import { QueueOffers } from '../limits/queue-offers.js';
import type { UsageWriter } from '../limits/usage-writer.js';
import type { Metrics } from '../metrics/metrics.js';
import { extrasIn, type Payloads, type PayloadWithExtras, payloadIn } from '../payloads/payloads.js';
import type { ExpiredJobs } from '../retention/expired-jobs.js';
import { DUE_BATCH } from '../wall-clock-deadlines.js';
import type { Settling } from './settling.js';
import type { Subscription } from './subscription.js';
import { Subscriptions } from './subscriptions.js';
import type { Tokens } from './tokens.js';
import type { WorkerRegistry } from './worker-registry.js';

export interface ClaimParts {
  readonly table: JobTable;
  readonly commits: Commits;
  readonly payloads: Payloads;
  readonly shapes: ShapeCache;
  readonly settling: Settling;
  readonly tokens: Tokens;
  readonly pauses: Pauses;
  readonly expired: ExpiredJobs;
  readonly workers: WorkerRegistry;
  readonly metrics: Metrics;
  readonly clock: Clock;
  readonly diskBudget: DiskBudget;
  readonly postponed: PostponedJobs;
  readonly admission: Admission;
  readonly usageWriter: UsageWriter;
}

/** Payload bytes per claim. The first job is returned even if it is larger. */
const CLAIM_BYTES_MAX = LIMITS.enqueueBytesMax;

class ClaimCall implements Call, Cancellable {
  readonly request: EngineClaim;
  readonly subscription: Subscription<ClaimCall>;
  readonly deadlineMs: number;
  /** Orders the waiting claims of different subscriptions. */
  waitNumber = 0;
  state: 'waiting' | 'leased' | 'completed' = 'waiting';
  jobs: readonly ClaimedJob[] = [];
  applied: Applied<readonly ClaimedJob[]> | undefined;
  readonly #owner: Claims;
  readonly #done: Done<readonly ClaimedJob[]>;

  constructor(
    owner: Claims,
    request: EngineClaim,
    subscription: Subscription<ClaimCall>,
    deadlineMs: number,
    done: Done<readonly ClaimedJob[]>,
  ) {
    this.#owner = owner;
    this.request = request;
    this.subscription = subscription;
    this.deadlineMs = deadlineMs;
    this.#done = done;
  }

  cancel(): void {
    this.#owner.cancel(this);
  }

  setSuspended(isSuspended: boolean): void {
    this.#owner.setSuspended(this, isSuspended);
  }

  finish(error: HoldfastError | undefined): void {
    const { jobs } = this;
    this.state = 'completed';
    // A Set that held this call may retain it (see OpenCalls), so drop the reference to the jobs.
    this.jobs = [];
    this.#done(error, error === undefined ? jobs : undefined);
  }
}

/** Serves claims: leases ready jobs immediately, or waits until there are some. */
export class Claims {
  readonly #parts: ClaimParts;
  /** In call order. Those that are suspended are absent from the `waiting` of their subscriptions. */
  readonly #waiting = new Set<ClaimCall>();
  #lastWaitNumber = 0;
  readonly #subscriptions: Subscriptions<ClaimCall>;
  /** Counts payload reads that failed with an I/O error, as opposed to corruption. */
  #readFailures = 0;
  /** A claim received no jobs because the disk space was exhausted. */
  #waitsForSpace = false;
  /** A claim is no longer suspended, and may have missed jobs. */
  #hasResumed = false;
  /** Lower bound for the deadlines of all waiting claims. */
  #nextDeadlineMs = Number.POSITIVE_INFINITY;
  readonly #taken = new Uint32Array(LIMITS.claimJobsMax);

  constructor(parts: ClaimParts) {
    this.#parts = parts;
    this.#subscriptions = new Subscriptions(parts.table);
  }

  claim(
    request: EngineClaim,
    done: Done<readonly ClaimedJob[]>,
    applied?: Applied<readonly ClaimedJob[]>,
  ): Cancellable {
    const subscription = this.#subscriptions.acquire(request);
    this.#parts.workers.claimed(request, subscription);
    // Claims that are already waiting go first.
    this.serveWaiting();
    const call = new ClaimCall(this, request, subscription, this.#parts.clock.monotonicMs() + request.waitMs, done);
    call.applied = applied;
    if (this.#lease(call) || request.waitMs <= 0) this.#complete(call);
    else this.#wait(call);
    return call;
  }

  cancel(call: ClaimCall): void {
    if (call.state === 'waiting' && this.#waiting.has(call)) this.#complete(call);
    else if (call.state === 'leased') {
      this.#parts.settling.releaseUndelivered(call.jobs);
      call.jobs = [];
      call.state = 'completed';
    }
  }

  setSuspended(call: ClaimCall, isSuspended: boolean): void {
    const { subscription } = call;
    const wasSuspended = !subscription.waiting.has(call);
    if (!this.#waiting.has(call) || wasSuspended === isSuspended) return;
    if (isSuspended) subscription.waiting.delete(call);
    else {
      call.waitNumber = ++this.#lastWaitNumber;
      subscription.waiting.add(call);
      this.#hasResumed = true;
    }
  }

  /** Makes due jobs ready, then leases ready jobs to the waiting claims in call order. */
  serveWaiting(): void {
    const { table, clock, pauses, expired, admission, postponed } = this.#parts;
    expired.cancelDue();
    pauses.endDue();
    admission.recheckDue();
    postponed.admitDue();
    if (table.waiting.scheduled.size > 0) table.due(clock.now(), DUE_BATCH);
    if (this.#hasResumed || (this.#waitsForSpace && this.#parts.diskBudget.startableJobs > 0)) {
      this.#hasResumed = false;
      this.#waitsForSpace = false;
      for (const call of this.#waiting) {
        if (call.subscription.waiting.has(call) && this.#lease(call)) this.#complete(call);
      }
    }
    for (table.waiting.update(); table.waiting.hasGained; table.waiting.update()) {
      for (const queue of table.waiting.takeGained()) {
        if (queue.needsAdmission) this.#serveAdmissionQueue(queue);
        else this.#serveQueue(queue);
      }
    }
  }

  /** Completes the claims whose wait has timed out. */
  endOverdueWaits(): void {
    const nowMs = this.#parts.clock.monotonicMs();
    if (nowMs < this.#nextDeadlineMs) return;
    let nextMs = Number.POSITIVE_INFINITY;
    for (const call of this.#waiting) {
      if (call.deadlineMs > nowMs) nextMs = Math.min(nextMs, call.deadlineMs);
      else this.#complete(call);
    }
    this.#nextDeadlineMs = nextMs;
  }

  /** Monotonic time at which the next wait may time out; Infinity if no claim is waiting. */
  nextMs(): number {
    return this.#waiting.size === 0 ? Number.POSITIVE_INFINITY : this.#nextDeadlineMs;
  }

  /** Removes and returns all waiting claims. The caller must complete them. */
  takeWaiting(): Call[] {
    const calls = [...this.#waiting];
    for (const call of calls) this.#detach(call);
    return calls;
  }

  #serveQueue(queue: QueueLanes): void {
    if (this.#waiting.size === 0 || queue.pause !== undefined || queue.readyLanes.size === 0) return;
    for (const call of this.#waitingFor(queue, (subscription) => subscription.first !== undefined)) {
      if (queue.readyLanes.size === 0) break;
      if (this.#lease(call)) this.#complete(call);
    }
  }

  #serveAdmissionQueue(queue: QueueLanes): void {
    if (this.#waiting.size === 0) return;
    const turnedDown = new Set<Subscription>();
    for (const call of this.#waitingFor(queue, ({ admissionQueues }) => admissionQueues.has(queue))) {
      if (turnedDown.has(call.subscription)) continue;
      if (this.#lease(call)) this.#complete(call);
      else turnedDown.add(call.subscription);
    }
  }

  /** The waiting claims on the queue whose subscriptions may have a job, in call order. */
  #waitingFor(queue: QueueLanes, mayHaveJob: (subscription: Subscription) => boolean): Iterable<ClaimCall> {
    const matching: Set<ClaimCall>[] = [];
    for (const subscription of this.#subscriptions.of(queue)) {
      if (subscription.waiting.size > 0 && mayHaveJob(subscription)) matching.push(subscription.waiting);
    }
    if (matching.length === 1) return matching[0]!;
    return matching.flatMap((calls) => [...calls]).sort((one, other) => one.waitNumber - other.waitNumber);
  }

  #wait(call: ClaimCall): void {
    call.waitNumber = ++this.#lastWaitNumber;
    this.#waiting.add(call);
    call.subscription.waiting.add(call);
    this.#parts.workers.waitBegins(call.request.worker);
    this.#nextDeadlineMs = Math.min(this.#nextDeadlineMs, call.deadlineMs);
  }

  #complete(call: ClaimCall): void {
    this.#detach(call);
    this.#parts.commits.completeWhenWritten(call);
  }

  /** Ends the claim's wait, if it is waiting, and its use of the subscription. */
  #detach(call: ClaimCall): void {
    if (this.#waiting.delete(call)) {
      call.subscription.waiting.delete(call);
      call.subscription.claimedAtMs = this.#parts.clock.now();
      this.#parts.workers.waitEnds(call.request.worker);
      if (call.state === 'leased') this.#parts.workers.seen(call.request.worker);
    }
    this.#subscriptions.release(call.subscription);
  }

  /** Returns whether the claim received jobs. */
  #lease(call: ClaimCall): boolean {
    const { startableJobs } = this.#parts.diskBudget;
    if (startableJobs <= 0) {
      this.#waitsForSpace = true;
      return false;
    }
    const { table, admission, metrics, clock } = this.#parts;
    for (;;) {
      table.waiting.update();
      const nowMs = clock.now();
      const lineMoves = admission.lines.moves;
      const count = this.#take(call, startableJobs, nowMs);
      // A queue that the claim visited early may have become the first in a limiter's line.
      if (count === 0 && admission.lines.moves > lineMoves) continue;
      if (count === 0) return false;
      const failures = this.#readFailures;
      call.jobs = this.#deliver(call.request, count, nowMs);
      if (call.jobs.length > 0) {
        call.state = 'leased';
        call.applied?.(call.jobs);
        metrics.took('claim', nowMs, clock.monotonicMs() - (call.deadlineMs - call.request.waitMs));
        return true;
      }
      // Stop after an I/O error. Otherwise a failing disk would cost every ready job an attempt.
      if (this.#readFailures > failures) return false;
    }
  }

  /** Takes the claim's jobs in rank order. Returns how many. */
  #take({ subscription, request }: ClaimCall, startableJobs: number, nowMs: number): number {
    const { table, admission, usageWriter } = this.#parts;
    const needsAdmission = subscription.admissionQueues.size > 0;
    const offers = needsAdmission ? new QueueOffers(table, admission, subscription, nowMs) : undefined;
    let limit = Math.min(request.limit, LIMITS.claimJobsMax, startableJobs);
    const passedOver: Lane[] = [];
    let count = 0;
    let bytes = 0;
    while (count < limit) {
      const lane = subscription.first;
      const offered = offers?.firstBefore(lane?.ready.top ?? NONE) ?? NONE;
      if (offers !== undefined && offered !== NONE) {
        bytes += table.columns.payloadBytes.at(offered);
        if (count > 0 && bytes > CLAIM_BYTES_MAX) break;
        this.#taken[count++] = offers.take();
        limit = Math.min(limit, startableJobs - usageWriter.startedBytes / LEASE_END_BYTES);
        continue;
      }
      if (lane === undefined) break;
      if (table.expiries.isOver(lane.ready.top, nowMs)) {
        // More jobs expired than one turn can cancel. The jobs behind them become claimable in a later turn.
        lane.queue.readyLanes.remove(lane);
        passedOver.push(lane);
        continue;
      }
      bytes += table.columns.payloadBytes.at(lane.ready.top);
      if (count > 0 && bytes > CLAIM_BYTES_MAX) break;
      this.#taken[count++] = table.take(lane);
    }
    for (const lane of passedOver) {
      lane.queue.readyLanes.update(lane);
      subscription.offerLane(lane);
    }
    if (needsAdmission) admission.endClaim();
    return count;
  }

  /** Leases the taken jobs in one record. If a payload cannot be read, that job's attempt fails immediately. */
  #deliver(request: EngineClaim, count: number, atMs: number): ClaimedJob[] {
    const { table, commits, tokens, metrics, clock } = this.#parts;
    const { columns } = table;
    const worker = cutBytes(request.worker, LIMITS.workerNameBytesMax);
    const lease = {
      worker: request.worker,
      atMs,
      leaseMs: request.leaseMs,
      deadlineMs: clock.monotonicMs() + request.leaseMs,
    };
    const bodyBytes = attemptBodyBytes(worker, count);
    commits.ensureFits(bodyBytes);
    const record = commits.reserve(RECORD.attempt, bodyBytes);
    const { view, location } = record;
    let at = encodeAttemptHead(record, atMs, request.leaseMs, worker, count);
    for (let index = 0; index < count; index++) {
      const slot = this.#taken[index]!;
      const token = tokens.next();
      const attempt = columns.attemptsOf(slot) + 1;
      at = encodeAttemptItem(view, at, columns.id[slot]!, token, attempt, columns.history[slot]!);
      metrics.took('queue', atMs, atMs - columns.runAtMs[slot]!);
      table.attempt(slot, token, attempt, location, lease);
    }
    metrics.totals.claimed += count;
    const jobs: ClaimedJob[] = [];
    for (let index = 0; index < count; index++) {
      const job = this.#claimedJob(this.#taken[index]!);
      if (job !== undefined) jobs.push(job);
    }
    return jobs;
  }

  #claimedJob(slot: number): ClaimedJob | undefined {
    const { table, payloads, shapes, settling, usageWriter } = this.#parts;
    const { columns } = table;
    const token = table.tokenOf(slot);
    let kept: Payload | PayloadWithExtras;
    try {
      kept = payloads.of(slot);
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      const isDamaged = error instanceof LogCorruptError;
      if (!isDamaged) this.#readFailures++;
      usageWriter.returnStart(slot);
      usageWriter.writeCorrected();
      // Corruption is permanent. An I/O error (a failing disk, too many open files) may go away.
      const failure = { class: 'PayloadUnreadable', message, origin: 'payload' } as const;
      if (isDamaged) settling.endAttempt(slot, token, CAUSE.failed, { ...failure, endedBy: 'unrecoverable' }, 'dead');
      else settling.endAttempt(slot, token, CAUSE.failed, failure, 'backoff');
      return undefined;
    }
    return {
      id: columns.id[slot]!,
      token,
      shape: shapes.give(table.shapeOf(slot), columns.priority[slot]!),
      payload: payloadIn(kept),
      attempt: columns.attemptsOf(slot),
      crashes: columns.crashesOf(slot),
      enqueuedAtMs: columns.enqueuedAtMs[slot]!,
      extras: extrasIn(kept),
      group: table.groups.keyOfJob(slot),
      runMeta: table.runMetas.at(slot),
    };
  }
}
