import type { LimitTarget, Retention } from '@holdfast/contract';
import {
  attemptLimitOf,
  deadJobsHold,
  LIMITS_NAMESPACE,
  RETENTION_NAMESPACE,
  RetentionSettings,
  requestIdBoundsOf,
  retentionOf,
} from '@holdfast/contract/internal';
import { LruMap } from '../../../runtime/lru-map.js';
import { SparseColumn } from '../collections/sparse-column.js';
import { Corrections } from '../dedupe/corrections.js';
import { Debounces } from '../dedupe/debounces.js';
import { KeyHistory } from '../dedupe/key-history.js';
import { KeyTable } from '../dedupe/key-table.js';
import { RequestTable } from '../dedupe/request-table.js';
import { EntryTable } from '../entries/entry-table.js';
import { GroupMembers } from '../groups/group-members.js';
import { GroupTable, NO_GROUP } from '../groups/group-table.js';
import { GroupTurns } from '../groups/group-turns.js';
import { LimitTable } from '../limits/limit-table.js';
import { LimiterRules, type QueueRules, type ScopeRules, WHOLE } from '../limits/scope-rules.js';
import { UsageTable } from '../limits/usage-table.js';
import type { DecidedOutcome } from '../records/decide-record.js';
import type { EnqueueFields } from '../records/enqueue-record.js';
import type { Forgotten, ForgottenDead, RecordPlace } from '../records/forgotten-record.js';
import { RecordError } from '../records/record-body.js';
import { EndedJobs } from '../retention/ended-jobs.js';
import type { RetentionRing } from '../retention/retention-ring.js';
import { RetainedBytes } from '../retention/segment-bytes.js';
import { ExpiryHeap } from '../scheduling/job-heaps.js';
import type { Lane, QueueLanes } from '../scheduling/lane.js';
import { WaitingJobs } from '../scheduling/waiting-jobs.js';
import { DeadGroups } from './dead-groups.js';
import { IdIndex } from './id-index.js';
import { JobColumns, NONE } from './job-columns.js';
import { eventName, nextState, rejectsEvent, STATE, STATES, stateName } from './job-state.js';
import { LeaseTable } from './lease-table.js';
import { EndOrder, RankOrder, TokenOrder } from './order-counters.js';
import { PauseTable } from './pause-table.js';
import { RunMetas } from './run-metas.js';
import type { Shape } from './shape.js';
import { ShapeTable } from './shape-table.js';

/** Notified of the changes that affect how many leases count against a limit. */
export interface LimitListener {
  /** Only for a job that has a group, or whose queue has rules. */
  leaseEnded(slot: number): void;
  /** A limiter, or a queue's list of limiters, may have changed. */
  limitersChanged(): void;
}

const PLANS_MAX = 10_000;

/**
 * Records which jobs have changed since each recent plan of this engine. The log cannot show that exactly, because
 * becoming due writes no record and compaction rewrites unchanged jobs. Uses no memory until the first plan.
 */
class PlanTracker {
  /** Plans are numbered from 1, and keyed by their `asOf`. */
  readonly #numbers = new LruMap<string, number>(PLANS_MAX);
  /** Indexed by slot: the number of the last plan before the job's last change. */
  readonly #changedAfter = new SparseColumn('words');
  #lastNumber = 0;

  /** Plans with the same `asOf` share the earlier number, so that neither selects a job that it did not count. */
  add(asOf: string): void {
    if (this.#numbers.get(asOf) === undefined) this.#numbers.set(asOf, ++this.#lastNumber, 1);
  }

  jobChanged(slot: number): void {
    this.#changedAfter.set(slot, this.#lastNumber);
  }

  /** Returns `undefined` for an unknown plan. */
  unchangedSince(asOf: string): ((slot: number) => boolean) | undefined {
    const number = this.#numbers.get(asOf);
    return number === undefined ? undefined : (slot) => this.#changedAfter.at(slot) < number;
  }
}

/**
 * The data structures of the job table, and the steps that keep them consistent when a job appears, changes its state
 * or queue, or is deleted. JobTable builds the effect of each record kind from these steps.
 */
export abstract class JobIndexes {
  readonly columns = new JobColumns();
  readonly ids = new IdIndex();
  readonly leases = new LeaseTable();
  readonly waiting: WaitingJobs;
  readonly expiries = new ExpiryHeap(this.columns);
  readonly shapes: ShapeTable;
  readonly pauses: PauseTable;
  readonly kept = new RetainedBytes();
  readonly homes = this.kept.homes;
  readonly runMetas = new RunMetas(this.kept.facts);
  readonly ended = new EndedJobs(this.columns, this.runMetas, this.kept.facts, (slot) => this.#forgetEnded(slot));
  readonly entries = new EntryTable(this.kept.facts);
  readonly corrections = new Corrections(this.kept.facts);
  /** Every id in the table is below this. */
  nextId = 1;
  readonly requests: RequestTable;
  readonly keys: KeyTable;
  readonly debounces: Debounces;
  readonly keyHistory: KeyHistory;
  /** The dead jobs that have a dedupe key or an expiry. See `SelectionPlan.mayBeStale`. */
  readonly staleCandidates = new Set<number>();
  readonly groups: GroupTable;
  readonly members = new GroupMembers(this.columns);
  readonly limits = new LimitTable((rules, target) => this.#limitsChanged(rules, target));
  readonly usage = new UsageTable(this.limits, this.kept.facts);
  /** Has no effect until it is passed to `setRetention`, so tools can replay a log under bounds of their own. */
  readonly storedRetention: RetentionSettings;
  limitListener: LimitListener | undefined;
  readonly plans = new PlanTracker();
  readonly ranks = new RankOrder();
  readonly tokens = new TokenOrder();
  readonly ends = new EndOrder();
  readonly deaths = new DeadGroups();
  /** Every job that is or has been visible has a lower id. */
  shownBelowId = 1;
  /** Whether `order` has been called. Until then, the settings may be incomplete. */
  #isOrdered = false;

  constructor(retention: Retention, keySeed = 0) {
    this.storedRetention = new RetentionSettings(retention);
    this.keys = new KeyTable(this.columns, this.kept.facts, keySeed);
    this.debounces = new Debounces(this.columns, this.keys, (slot) => this.resume(slot));
    this.keyHistory = new KeyHistory(this.columns, this.keys, (slot) => this.shapeOf(slot).queue);
    this.groups = new GroupTable(keySeed);
    this.waiting = new WaitingJobs(this.columns, this.groups, new GroupTurns(this.columns, this.members));
    this.requests = new RequestTable(requestIdBoundsOf(retention), this.kept.facts, keySeed);
    this.shapes = new ShapeTable(this.columns, retention, (queue) => this.#applyLimits(queue));
    this.pauses = new PauseTable(this.shapes, this.kept.facts);
  }

  /** The table that interprets the entries of a namespace, if any. */
  settingsIn(namespace: string): LimitTable | RetentionSettings | undefined {
    if (namespace === LIMITS_NAMESPACE) return this.limits;
    return namespace === RETENTION_NAMESPACE ? this.storedRetention : undefined;
  }

  setRetention(retention: Retention): void {
    if (retention === this.shapes.retention) return;
    this.shapes.retention = retention;
    this.requests.setBounds(requestIdBoundsOf(retention));
    for (const queue of this.shapes.queues()) this.ended.setRetention(queue, retentionOf(retention, queue.name));
  }

  /** Completes the work that a replay defers. */
  settle(): void {
    this.requests.settle();
    this.keys.settle();
    this.debounces.settle();
  }

  /** Sorts waiting and finished jobs after a replay. See WaitingJobs and RetentionRing. */
  order(): void {
    this.waiting.order(this.ids.rising(), (slot) => this.shapeOf(slot).lane);
    this.#isOrdered = true;
    for (const queue of this.shapes.queues()) {
      this.ended.spareMembers(queue);
      this.#applyLimits(queue);
      queue.sortEnded();
      this.ended.trim(queue);
    }
    this.usage.sweepSoon();
  }

  /** Call when a scope may allow jobs to start that it did not allow before, or when a queue's scope gets a hold. */
  recheckScope(rules: ScopeRules, key: string): void {
    for (const { name } of rules instanceof LimiterRules ? rules.queues : [rules]) {
      const queue = this.shapes.queue(name);
      if (key !== WHOLE) this.waiting.recheckGroup(this.groups.find(name, key));
      else if (queue !== undefined) this.waiting.recheck(queue);
    }
  }

  #limitsChanged(rules: QueueRules, target: LimitTarget | undefined): void {
    const queue = this.shapes.queue(rules.name);
    if (queue !== undefined) this.#applyLimits(queue);
    if (target === undefined) return;
    this.usage.sweepSoon();
    if (queue === undefined) return;
    if (target.kind === 'group') this.recheckScope(rules, target.group);
    else this.waiting.turns.markAllChanged(queue);
    this.waiting.recheck(queue);
    if (target.kind === 'queue' || target.kind === 'limiter') this.limitListener?.limitersChanged();
  }

  #applyLimits(queue: QueueLanes): void {
    queue.limits = this.limits.queue(queue.name);
    if (!this.#isOrdered) return;
    this.ended.spareGroups(
      queue,
      deadJobsHold(queue.limits?.groups ?? {}),
      (slot) => this.groups.of(slot) !== NO_GROUP,
    );
    if (queue.limits !== undefined) this.waiting.recheck(queue);
  }

  /** The ring that retains the job. `undefined` if it is unfinished. */
  ringOf(slot: number): RetentionRing | undefined {
    const { queue } = this.shapeOf(slot).lane;
    const state = this.columns.state[slot]!;
    if (state === STATE.dead && this.#isOrdered && this.columns.flowMembers.has(slot)) return queue.deadMembers;
    return queue.ringOf(state, this.groups.of(slot) !== NO_GROUP);
  }

  /** Whether the job has expired or is beyond its retention, and only waits to be cancelled or deleted. */
  isOver(slot: number, nowMs: number): boolean {
    const ring = this.ringOf(slot);
    if (ring === undefined) return this.expiries.isOver(slot, nowMs);
    return ring.isBeyondBounds(this.columns.position[slot]!, this.columns.updatedAtMsOf(slot), nowMs);
  }

  /** The token of the job's lease, or of the ack that completed it. Otherwise 0. */
  tokenOf(slot: number): number {
    const { state, position } = this.columns;
    if (state[slot] === STATE.leased) return this.leases.token[position[slot]!]!;
    if (state[slot] === STATE.completed) return this.shapeOf(slot).lane.queue.completed.tokenAt(position[slot]!);
    return 0;
  }

  /** Whether a decision has made the job dead before its first attempt. */
  hasFailed(slot: number): boolean {
    return this.columns.state[slot] === STATE.dead && this.columns.attemptsOf(slot) === 0;
  }

  /** Whether a decision with this outcome applies to the job. It never applies to a follower. */
  acceptsDecision(slot: number, { outcome }: DecidedOutcome): boolean {
    if (this.hasFailed(slot)) return outcome !== 'dead' && outcome !== 'cancelled';
    return this.columns.suspensions.has(slot) && !this.debounces.isFollower(slot) && outcome !== 'suspended';
  }

  shapeOf(slot: number): Shape {
    return this.shapes.at(this.columns.shape[slot]!);
  }

  /** The limit that applies, which a worker may have replaced. */
  maxAttemptsOf(slot: number): number | null {
    return attemptLimitOf(this.shapeOf(slot).maxAttempts, this.runMetas.at(slot));
  }

  /** The job's position in the order in which jobs finished, or 0 if it is unfinished. */
  endedOrderOf(slot: number): number {
    return this.ringOf(slot)?.orderAt(this.columns.position[slot]!) ?? 0;
  }

  /** Removes the first ready job from its lane, exposing the next one. `attempt` must follow immediately. */
  take(lane: Lane): number {
    const slot = lane.ready.top;
    lane.removeReady(slot);
    this.columns.position[slot] = NONE;
    return slot;
  }

  forgotten(name: string, forgotten: Forgotten, place: RecordPlace): void {
    this.ended.forgotten(this.shapes.queueFor(name), forgotten, place);
  }

  forgottenDead(name: string, forgotten: ForgottenDead, place: RecordPlace): void {
    this.ended.forgottenDead(this.shapes.queueFor(name), forgotten, place);
  }

  /** Creates the row of a hidden job. */
  protected add(fields: EnqueueFields, shape: Shape, location: number, recordBytes: number): number {
    const slot = this.columns.allocate();
    this.#fill(slot, fields, shape, location, recordBytes);
    return slot;
  }

  /** Overwrites the row of a hidden job. */
  protected refill(slot: number, fields: EnqueueFields, shape: Shape, location: number, recordBytes: number): void {
    const previousShape = this.shapeOf(slot);
    this.kept.leaveHome(slot, this.columns);
    this.runMetas.clear(slot);
    this.expiries.forget(slot);
    this.#fill(slot, fields, shape, location, recordBytes);
    this.shapes.removeJob(previousShape);
  }

  #fill(slot: number, fields: EnqueueFields, shape: Shape, location: number, recordBytes: number): void {
    this.columns.fill(slot, fields, shape.index, location, recordBytes);
    this.shapes.addJobs(shape, 1);
    this.groups.assign(slot, shape.queue, fields.group);
    if (fields.expiresAtMs > 0) this.expiries.note(slot, fields.expiresAtMs);
    this.homes.add(location, recordBytes);
  }

  /** Makes a hidden job visible in `state`. */
  protected show(slot: number, state: number, { lane }: Shape): void {
    const id = this.columns.id[slot]!;
    this.columns.state[slot] = state;
    this.#count(slot, lane, STATE.free, state);
    this.ids.insert(id, slot, state);
    this.shownBelowId = Math.max(this.shownBelowId, id + 1);
    this.expiries.enter(slot);
    this.waiting.enter(slot, state, lane);
  }

  /** Undoes `show` for a waiting job. `refill` must follow. */
  protected hide(slot: number): void {
    const state = this.columns.state[slot]!;
    const { lane } = this.shapeOf(slot);
    this.leave(slot, state, lane);
    this.#count(slot, lane, state, STATE.free);
    this.ids.remove(this.columns.id[slot]!, state);
    this.expiries.drop(slot);
  }

  /** Runs `change`, which may alter the job's order in its group. */
  protected reorderInGroup(slot: number, change: () => void): void {
    const group = this.groups.of(slot);
    if (group === NO_GROUP) change();
    else this.members.reorder(group, slot, change);
    this.waiting.recheckGroup(group);
  }

  /** Withholds the first unfinished job of a group at once. @returns its slot, if there is one, for `waiting.admit` */
  withholdHead(group: number): number[] {
    const slot = group === NO_GROUP ? NONE : this.members.head(group, false);
    if (slot === NONE || this.columns.state[slot] === STATE.leased) return [];
    const state = this.columns.state[slot]!;
    const { lane } = this.shapeOf(slot);
    this.waiting.leave(slot, state, lane);
    this.waiting.withhold(slot);
    this.waiting.enter(slot, state, lane);
    return [slot];
  }

  /** Ends a job's suspension. It stays scheduled until it is due, and keeps its rank. */
  protected resume(slot: number): void {
    const state = this.columns.state[slot]!;
    const { lane } = this.shapeOf(slot);
    this.waiting.leave(slot, state, lane);
    this.columns.suspensions.resume(slot);
    this.plans.jobChanged(slot);
    this.waiting.enter(slot, state, lane);
  }

  /** Moves a waiting job to another queue, and to that queue's group with the same key. */
  protected moveToQueue(slot: number, queue: string): void {
    const { columns, shapes, groups } = this;
    const state = columns.state[slot]!;
    const previousShape = this.shapeOf(slot);
    this.leave(slot, state, previousShape.lane);
    this.#count(slot, previousShape.lane, state, STATE.free);
    const { name, maxAttempts, backoff, levels } = previousShape;
    const shape = shapes.intern({ queue, name, maxAttempts, backoff, levels });
    columns.shape[slot] = shape.index;
    columns.markTransferred(slot);
    shapes.addJobs(shape, 1);
    shapes.removeJob(previousShape);
    groups.assign(slot, queue, groups.keyOfJob(slot));
    this.#count(slot, shape.lane, STATE.free, state);
    this.waiting.enter(slot, state, shape.lane);
  }

  protected requireAllowed(slot: number, event: number): void {
    const state = this.columns.state[slot]!;
    if (!rejectsEvent(state, event)) return;
    const name = state < STATES ? stateName(state) : 'not stored';
    throw new RecordError(`tries to ${eventName(event)} job ${this.columns.id[slot]}, which is ${name}`);
  }

  /** Moves a job to the state that LIFECYCLE prescribes. See `enterState`. */
  protected change(slot: number, event: number, delayed: boolean, between?: () => void): void {
    this.requireAllowed(slot, event);
    this.enterState(slot, delayed ? STATE.scheduled : nextState(this.columns.state[slot]!, event), between);
  }

  /** Ends the job's suspension if it has one. `between` runs while the job is in no heap and may change sort keys. */
  protected enterState(slot: number, to: number, between?: () => void): void {
    const { columns } = this;
    const { lane } = this.shapeOf(slot);
    const from = columns.state[slot]!;
    this.leave(slot, from, lane);
    if (columns.suspensions.has(slot)) columns.suspensions.set(slot, false);
    between?.();
    columns.state[slot] = to;
    this.#count(slot, lane, from, to);
    this.ids.move(columns.id[slot]!, from, to);
    this.waiting.enter(slot, to, lane);
  }

  /** Counts a job's move between two states in its lane and group. `STATE.free` stands for outside them. */
  #count(slot: number, lane: Lane, from: number, to: number): void {
    this.plans.jobChanged(slot);
    if (to > STATE.leased && this.columns.marks.has(slot)) this.#endMark(slot, to);
    if (from !== STATE.free) lane.count(from, -1);
    if (to !== STATE.free) lane.count(to, 1);
    const group = this.groups.of(slot);
    if (group !== NO_GROUP || lane.queue.limits !== undefined) this.#countInLimits(slot, group, lane, from, to);
  }

  /** Call when a job ends or leaves its lane, as it does to be replaced or transferred. See `JobMark`. */
  #endMark(slot: number, to: number): void {
    const { marks } = this.columns;
    const isHalfDone = to === STATE.dead && marks.at(slot) === 'working' && this.debounces.keyOf(slot) !== undefined;
    if (!isHalfDone) marks.set(slot, undefined);
  }

  /** A separate method, so that `#count` stays small enough to be inlined. */
  #countInLimits(slot: number, group: number, lane: Lane, from: number, to: number): void {
    if (group !== NO_GROUP) this.members.move(group, slot, from, to);
    // The claim that leases a job has already updated its group.
    if (to !== STATE.leased) this.waiting.recheckGroup(group);
    if (from !== STATE.leased) return;
    this.limitListener?.leaseEnded(slot);
    if (lane.queue.limits?.limits.concurrency) this.waiting.recheck(lane.queue);
  }

  protected leave(slot: number, state: number, lane: Lane): void {
    this.waiting.leave(slot, state, lane);
    if (state < STATE.completed) return;
    const position = this.columns.position[slot]!;
    const ring = this.ringOf(slot);
    if (state === STATE.dead) this.#leaveDead(slot, ring!);
    this.ended.leave(ring, position);
  }

  #forgetEnded(slot: number): number {
    if (this.columns.state[slot] === STATE.dead) this.#leaveDead(slot, this.ringOf(slot)!);
    return this.forget(slot);
  }

  #leaveDead(slot: number, ring: RetentionRing): void {
    const { id, position } = this.columns;
    this.deaths.leave(ring.tokenAt(position[slot]!), id[slot]!);
    this.keyHistory.leftDead(slot);
    this.staleCandidates.delete(slot);
  }

  /** Deletes a job that has left the structure for its state. @returns its id */
  protected forget(slot: number): number {
    const { columns } = this;
    const id = columns.id[slot]!;
    const state = columns.state[slot]!;
    const shape = this.shapeOf(slot);
    this.expiries.drop(slot);
    this.expiries.forget(slot);
    this.debounces.forget(slot);
    this.keyHistory.forget(slot);
    this.keys.forgotten(slot, columns.enqueueLocation[slot]!);
    this.#count(slot, shape.lane, state, STATE.free);
    this.shapes.removeJob(shape);
    this.groups.unassign(slot);
    this.ids.remove(id, state);
    this.kept.leaveHome(slot, columns);
    this.runMetas.clear(slot);
    columns.free(slot);
    return id;
  }
}
