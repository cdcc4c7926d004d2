import type { Retention } from '@holdfast/contract';
import { requestIdBoundsOf } from '@holdfast/contract/rules';
import { Debounces } from '../dedupe/debounces.js';
import { KeyTable } from '../dedupe/key-table.js';
import { RequestTable } from '../dedupe/request-table.js';
import { EntryTable } from '../entries/entry-table.js';
import { GroupTable } from '../groups/group-table.js';
import type { EnqueueFields } from '../records/enqueue-record.js';
import type { Forgotten, ForgottenDead, RecordPlace } from '../records/forgotten-record.js';
import { RecordError } from '../records/record-body.js';
import { EndedJobs } from '../retention/ended-jobs.js';
import { RetainedBytes } from '../retention/segment-bytes.js';
import { ExpiryHeap } from '../scheduling/job-heaps.js';
import type { Lane } from '../scheduling/lane.js';
import { WaitingJobs } from '../scheduling/waiting-jobs.js';
import { DeadGroups } from './dead-groups.js';
import { IdIndex } from './id-index.js';
import { JobColumns, NONE } from './job-columns.js';
import { eventName, nextState, rejectsEvent, STATE, STATES, stateName } from './job-state.js';
import { LeaseTable } from './lease-table.js';
import { EndOrder, RankOrder, TokenOrder } from './order-counters.js';
import { PauseTable } from './pause-table.js';
import { type Shape, ShapeTable } from './shape-table.js';

/**
 * The data structures of the job table, and the steps that keep them consistent when a job appears, changes its state
 * or queue, or is deleted. JobTable builds the effect of each record kind from these steps.
 */
export abstract class JobIndexes {
  readonly columns = new JobColumns();
  readonly ids = new IdIndex();
  readonly leases = new LeaseTable();
  readonly waiting = new WaitingJobs(this.columns);
  readonly expiries = new ExpiryHeap(this.columns);
  readonly shapes: ShapeTable;
  readonly pauses: PauseTable;
  readonly kept = new RetainedBytes();
  readonly homes = this.kept.homes;
  readonly ended = new EndedJobs(this.columns, this.kept.facts, (slot) => this.#forgetEnded(slot));
  readonly entries = new EntryTable(this.kept.facts);
  /** Every id in the table is below this. */
  nextId = 1;
  readonly requests: RequestTable;
  readonly keys: KeyTable;
  readonly debounces: Debounces;
  readonly groups: GroupTable;
  readonly ranks = new RankOrder();
  readonly tokens = new TokenOrder();
  readonly ends = new EndOrder();
  readonly deaths = new DeadGroups();
  /** Every job that is or has been visible has a lower id. */
  shownBelowId = 1;

  constructor(retention: Retention, keySeed = 0) {
    this.keys = new KeyTable(this.columns, this.kept.facts, keySeed);
    this.debounces = new Debounces(this.columns, this.keys, (slot) => this.resume(slot));
    this.groups = new GroupTable(keySeed);
    this.requests = new RequestTable(requestIdBoundsOf(retention), this.kept.facts, keySeed);
    this.shapes = new ShapeTable(this.columns, retention);
    this.pauses = new PauseTable(this.shapes, this.kept.facts);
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
    for (const queue of this.shapes.queues()) queue.sortEnded();
  }

  /** The token of the job's lease, or of the ack that completed it. Otherwise 0. */
  tokenOf(slot: number): number {
    const { state, position } = this.columns;
    if (state[slot] === STATE.leased) return this.leases.token[position[slot]!]!;
    if (state[slot] === STATE.completed) return this.shapeOf(slot).lane.queue.completed.tokenAt(position[slot]!);
    return 0;
  }

  shapeOf(slot: number): Shape {
    return this.shapes.at(this.columns.shape[slot]!);
  }

  /** The job's position in the order in which jobs finished, or 0 if it is unfinished. */
  endedOrderOf(slot: number): number {
    const { state, position } = this.columns;
    return this.shapeOf(slot).lane.queue.ringOf(state[slot]!)?.orderAt(position[slot]!) ?? 0;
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
    lane.count(state, 1);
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
    lane.count(state, -1);
    this.ids.remove(this.columns.id[slot]!, state);
    this.expiries.drop(slot);
  }

  /** Ends a job's suspension. It stays scheduled until it is due, and keeps its rank. */
  protected resume(slot: number): void {
    const state = this.columns.state[slot]!;
    const { lane } = this.shapeOf(slot);
    this.waiting.leave(slot, state, lane);
    this.columns.suspensions.resume(slot);
    this.waiting.enter(slot, state, lane);
  }

  /** Moves a waiting job to another queue, and to that queue's group with the same key. */
  protected moveToQueue(slot: number, queue: string): void {
    const { columns, shapes, groups } = this;
    const state = columns.state[slot]!;
    const previousShape = this.shapeOf(slot);
    this.leave(slot, state, previousShape.lane);
    previousShape.lane.count(state, -1);
    const shape = shapes.intern({ ...previousShape, queue });
    columns.shape[slot] = shape.index;
    columns.markTransferred(slot);
    shapes.addJobs(shape, 1);
    shapes.removeJob(previousShape);
    groups.assign(slot, queue, groups.keyOfJob(slot));
    shape.lane.count(state, 1);
    this.waiting.enter(slot, state, shape.lane);
  }

  protected requireAllowed(slot: number, event: number): void {
    const state = this.columns.state[slot]!;
    if (!rejectsEvent(state, event)) return;
    const name = state < STATES ? stateName(state) : 'not stored';
    throw new RecordError(`tries to ${eventName(event)} job ${this.columns.id[slot]}, which is ${name}`);
  }

  /**
   * Moves a job to the state that LIFECYCLE prescribes, ending its suspension if it has one. `between` runs while the
   * job is in no heap and may change sort keys.
   */
  protected change(slot: number, event: number, delayed: boolean, between?: () => void): void {
    this.requireAllowed(slot, event);
    const { columns } = this;
    const { lane } = this.shapeOf(slot);
    const from = columns.state[slot]!;
    const to = delayed ? STATE.scheduled : nextState(from, event);
    this.leave(slot, from, lane);
    if (columns.suspensions.has(slot)) columns.suspensions.set(slot, false);
    between?.();
    columns.state[slot] = to;
    lane.count(from, -1);
    lane.count(to, 1);
    this.ids.move(columns.id[slot]!, from, to);
    this.waiting.enter(slot, to, lane);
  }

  protected leave(slot: number, state: number, lane: Lane): void {
    this.waiting.leave(slot, state, lane);
    if (state < STATE.completed) return;
    const position = this.columns.position[slot]!;
    if (state === STATE.dead) this.deaths.leave(lane.queue.dead.tokenAt(position));
    this.ended.leave(lane.queue.ringOf(state), position);
  }

  #forgetEnded(slot: number): number {
    const { state, position } = this.columns;
    if (state[slot] === STATE.dead) this.deaths.leave(this.shapeOf(slot).lane.queue.dead.tokenAt(position[slot]!));
    return this.forget(slot);
  }

  /** Deletes a job that has left the structure for its state. @returns its id */
  protected forget(slot: number): number {
    const { columns } = this;
    const id = columns.id[slot]!;
    const state = columns.state[slot]!;
    const shape = this.shapeOf(slot);
    this.expiries.drop(slot);
    this.keys.forgotten(slot, columns.enqueueLocation[slot]!);
    shape.lane.count(state, -1);
    this.shapes.removeJob(shape);
    this.groups.unassign(slot);
    this.ids.remove(id, state);
    this.kept.leaveHome(slot, columns);
    columns.free(slot);
    return id;
  }
}
