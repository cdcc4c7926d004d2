import type { JobError, RunMeta } from '@holdfast/contract';
import { entryBytesOf } from '@holdfast/contract/internal';
import { NO_GROUP } from '../groups/group-table.js';
import { type CorrectionFields, readCorrection } from '../records/correction-record.js';
import { type DecideFields, stateAfter } from '../records/decide-record.js';
import type { EnqueueFields } from '../records/enqueue-record.js';
import type { ExtendFields } from '../records/extend-record.js';
import type { RecordPlace } from '../records/forgotten-record.js';
import type { MarkFields } from '../records/mark-record.js';
import type { MovedHistoryFacts, MoveFields } from '../records/move-record.js';
import type { NoteFields } from '../records/note-record.js';
import { RecordError } from '../records/record-body.js';
import type { RunMetaFields } from '../records/run-meta-record.js';
import { NONE } from './job-columns.js';
import { JobIndexes } from './job-indexes.js';
import { EVENT, STATE } from './job-state.js';
import type { LeaseStart } from './lease-table.js';
import type { Shape } from './shape.js';

/** Maximum number of scheduled jobs that the timing wheel cascades ahead of time per call: about a millisecond. */
const AHEAD_MOVES_MAX = 4000;

/**
 * All jobs in memory. Only `due` and the methods named after record kinds change a job. The engine calls them with what
 * it has just written and replay with what it reads, so both reach the same state (EnqueueReplay is the one shortcut).
 * A change that LIFECYCLE forbids, or that has a stale token, throws RecordError and changes nothing.
 */
export class JobTable extends JobIndexes {
  /** Kept apart from `nextId` during a replay, because a release that skips POSITION can reuse its number as an id. */
  #lastPosition = 0;

  /** Every id and every position in a group is below this. */
  get nextNumber(): number {
    return Math.max(this.nextId, this.#lastPosition + 1);
  }

  /** Applies ENQUEUE. The job stays hidden until `publish`. */
  enqueue(fields: EnqueueFields, shape: Shape, location: number, recordBytes: number): number {
    const { id } = fields;
    if (id < this.nextId) throw new RecordError(`enqueues job ${id}, but that id was already used`);
    this.nextId = id + 1;
    const slot = this.add(fields, shape, location, recordBytes);
    this.#arrive(slot, fields, shape);
    return slot;
  }

  /** Applies REPLACE. A hidden job stays hidden until `publish`. */
  replace(slot: number, fields: EnqueueFields, shape: Shape, location: number, recordBytes: number): void {
    const { columns } = this;
    const isHidden = columns.state[slot] === STATE.hidden;
    if (isHidden) {
      this.expiries.takeBack(slot);
    } else {
      this.requireAllowed(slot, EVENT.replace);
      this.hide(slot);
    }
    this.keys.free(slot);
    columns.groupPosition.set(slot, 0);
    this.refill(slot, fields, shape, location, recordBytes);
    this.#arrive(slot, fields, shape);
    if (!isHidden) this.#showNew(slot, shape);
  }

  /** Applies REPLACE to a job whose earlier records are gone. */
  recreateReplaced(fields: EnqueueFields, shape: Shape, location: number, recordBytes: number): void {
    this.nextId = Math.max(this.nextId, fields.id + 1);
    const slot = this.add(fields, shape, location, recordBytes);
    this.#arrive(slot, fields, shape);
    this.#showNew(slot, shape);
  }

  /** Sets the rank and takes the dedupe key of a new or replaced job. */
  #arrive(slot: number, fields: EnqueueFields, shape: Shape): void {
    const { enqueuedAtMs, runAtMs, debounce } = fields;
    const ranksByStart = runAtMs > enqueuedAtMs || debounce?.isCapped === true;
    this.columns.rankAtMs[slot] = ranksByStart ? runAtMs : this.ranks.next(enqueuedAtMs);
    if (fields.dedupe === undefined) return;
    this.debounces.add(slot, fields);
    const { key, until } = fields.dedupe;
    if (until !== undefined) this.keyHistory.remember(slot, key);
    if (until === 'windowEnd') this.keys.restoreFrom(fields, shape.queue, this.columns.enqueueLocation[slot]!, NONE);
    else if (until === 'deleted') this.keys.restoreFrom(fields, shape.queue, 0, slot);
    else this.keys.take(slot, fields, shape.queue);
    this.debounces.setSince(slot, debounce?.sinceMs);
  }

  /** Applies POSITION. `slot` is NONE if the job's earlier records are gone. */
  position(slot: number, groupPosition: number): void {
    this.#lastPosition = Math.max(this.#lastPosition, groupPosition);
    if (slot === NONE || this.groups.of(slot) === NO_GROUP) return;
    this.reorderInGroup(slot, () => this.columns.groupPosition.set(slot, groupPosition));
  }

  /** Applies MARK. It is skipped if the job is unknown or has ended, which compaction or a repair can cause. */
  mark({ id, mark }: MarkFields): void {
    const slot = this.ids.find(id);
    if (slot === NONE || this.columns.state[slot]! > STATE.leased) return;
    this.reorderInGroup(slot, () => this.columns.marks.set(slot, mark));
    if (mark === 'working') this.corrections.clear(slot);
  }

  /** Applies CORRECTION. It is skipped unless the job is leased, which compaction or a repair can cause. */
  correction({ id, body }: CorrectionFields, place: RecordPlace): void {
    this.#lastPosition = Math.max(this.#lastPosition, (body && readCorrection(body).groupPosition) ?? 0);
    const slot = this.ids.find(id);
    if (slot === NONE || this.columns.state[slot] !== STATE.leased) return;
    if (body === undefined) this.corrections.clear(slot);
    else this.corrections.set(slot, body, place);
  }

  /** Applies RUN_META. It is skipped if the job is unknown, which compaction or retention can cause. */
  runMeta({ id, runMeta }: RunMetaFields, place: RecordPlace): void {
    const slot = this.ids.find(id);
    if (slot === NONE) return;
    this.#resizeFor(slot, runMeta);
    this.runMetas.set(slot, runMeta, place);
  }

  /** Call before the job's `RunMeta` changes. */
  #resizeFor(slot: number, runMeta: RunMeta | undefined): void {
    const byBytes = entryBytesOf(runMeta) - entryBytesOf(this.runMetas.at(slot));
    if (byBytes !== 0) this.ended.resize(this.ringOf(slot), slot, byBytes);
  }

  /** Applies MOVE to a known job, whose record is now at `location`. Its RUN_META and CORRECTION no longer count. */
  relocate(slot: number, location: number, recordBytes: number, actedAtMs: number): void {
    const { columns } = this;
    this.kept.leaveHome(slot, columns);
    this.#resizeFor(slot, undefined);
    this.runMetas.clear(slot);
    this.corrections.clear(slot);
    columns.relocate(slot, location, recordBytes, actedAtMs);
    this.homes.add(location, recordBytes);
    if (columns.state[slot] === STATE.leased) this.leases.moved(columns.position[slot]!, location);
  }

  /** Applies MOVE to a job whose earlier records are gone. A finished job is skipped if retention has passed it. */
  recreate(
    enqueued: EnqueueFields,
    shape: Shape,
    moved: MoveFields,
    location: number,
    recordBytes: number,
    { actedAtMs = 0, crashes = 0, resultBytes = 0, error }: MovedHistoryFacts = {},
  ): void {
    const ring = shape.lane.queue.ringOf(moved.state, enqueued.group !== undefined);
    // A dead job without a stored end order is ordered by the location of this record.
    const endedOrder = moved.endedOrder === 0 ? location : moved.endedOrder;
    this.tokens.raise(moved.token);
    const isUntilDeleted = enqueued.dedupe?.until === 'deleted';
    if (ring?.isPast(endedOrder)) {
      if (moved.takesKey && !isUntilDeleted) this.keys.restoreFrom(enqueued, shape.queue, location, NONE);
      return;
    }
    const { columns } = this;
    const { id } = enqueued;
    this.nextId = Math.max(this.nextId, (moved.groupPosition ?? id) + 1);
    const slot = this.add(enqueued, shape, location, recordBytes);
    if (!moved.mayExpire) this.expiries.takeBack(slot);
    columns.restore(slot, moved, location, actedAtMs);
    columns.crashes.set(slot, crashes);
    if (moved.takesKey) {
      if (moved.state === STATE.completed || isUntilDeleted) this.keys.restoreFrom(enqueued, shape.queue, 0, slot);
      else this.keys.take(slot, enqueued, shape.queue);
    }
    const isHolder = moved.takesKey && moved.state <= STATE.leased && enqueued.dedupe?.until === undefined;
    if (!isHolder) this.keyHistory.remember(slot, enqueued.dedupe?.key);
    this.debounces.add(slot, enqueued);
    if (moved.isDebouncing) this.debounces.setSince(slot, enqueued.debounce?.sinceMs);
    this.ranks.noteLead(moved.rankAtMs - moved.runAtMs);
    this.show(slot, moved.state, shape);
    if (moved.state === STATE.leased) {
      const { token, worker, leasedAtMs, leaseMs } = moved;
      columns.position[slot] = this.leases.open(slot, token, worker, leasedAtMs, leaseMs, Number.POSITIVE_INFINITY);
    }
    if (ring === undefined) return;
    const tag = moved.state === STATE.dead ? this.#death(slot, error, endedOrder) : moved.token;
    this.ended.keep(this.ringOf(slot)!, slot, tag, endedOrder, resultBytes);
  }

  /** Makes a scheduled job ready, because a MOVE shows that it had become due. */
  proveDue(slot: number): void {
    this.change(slot, EVENT.due, false);
  }

  /** Makes a job visible and claimable once its ENQUEUE is durable. */
  publish(slot: number): void {
    const { columns } = this;
    if (columns.state[slot] !== STATE.hidden) throw new RecordError('publishes a job twice');
    const shape = this.shapeOf(slot);
    shape.lane.queue.throughput.countEnqueued(columns.enqueuedAtMs[slot]!);
    this.#showNew(slot, shape);
  }

  #showNew(slot: number, shape: Shape): void {
    this.show(slot, this.firstStateOf(slot), shape);
  }

  /** The state in which a hidden job becomes visible. */
  firstStateOf(slot: number): number {
    const { runAtMs, enqueuedAtMs, suspensions } = this.columns;
    return runAtMs[slot]! > enqueuedAtMs[slot]! || suspensions.has(slot) ? STATE.scheduled : STATE.ready;
  }

  /** Makes up to `limit` due jobs ready. @returns how many */
  due(nowMs: number, limit: number): number {
    const { columns } = this;
    const { scheduled } = this.waiting;
    scheduled.advance(nowMs, AHEAD_MOVES_MAX);
    let moved = 0;
    for (; moved < limit; moved++) {
      const slot = scheduled.firstDue(nowMs);
      if (slot === undefined) break;
      this.change(slot, EVENT.due, false);
      // A replay leases a resumed job without making it due first, so it may have started since.
      const isFirstRun = columns.suspensions.becameDue(slot, nowMs) && columns.attemptsOf(slot) === 0;
      columns.setUpdatedAtMs(slot, isFirstRun ? columns.dueAtMsOf(slot) : columns.runAtMs[slot]!);
    }
    return moved;
  }

  /** Applies one item of ATTEMPT. For a scheduled job, the record also proves that it had become due. */
  attempt(slot: number, token: number, attempt: number, location: number, lease: LeaseStart): void {
    const { columns } = this;
    if (!this.tokens.isNew(token))
      throw new RecordError(`leases job ${columns.id[slot]} with a token that is not higher than all earlier tokens`);
    if (attempt !== columns.attemptsOf(slot) + 1) {
      throw new RecordError(
        `starts attempt ${attempt} of job ${columns.id[slot]} after attempt ${columns.attemptsOf(slot)}`,
      );
    }
    if (columns.state[slot] === STATE.scheduled) this.change(slot, EVENT.due, false);
    this.change(slot, EVENT.claim, false);
    this.expiries.drop(slot);
    this.debounces.setSince(slot, undefined);
    this.tokens.raise(token);
    columns.setAttempts(slot, attempt);
    columns.position[slot] = this.leases.open(slot, token, lease.worker, lease.atMs, lease.leaseMs, lease.deadlineMs);
    this.#note(slot, lease.atMs, location);
  }

  /** Applies one item of ACK. @returns the id of the job that retention evicted as a result, or 0 */
  ack(slot: number, token: number, atMs: number, location: number, resultBytes = 0): number {
    this.#leaseEnds(slot, token, EVENT.ack, false);
    this.#note(slot, atMs, location);
    const { queue } = this.shapeOf(slot).lane;
    queue.throughput.countCompleted(atMs);
    this.debounces.releasingKey(slot);
    this.keyHistory.remember(slot);
    this.keys.completed(slot, atMs);
    if (resultBytes > 0) this.kept.addResult(slot, resultBytes);
    return this.ended.keep(queue.completed, slot, token, this.ends.next(location), resultBytes);
  }

  retry(slot: number, token: number, runAtMs: number, atMs: number, location: number, isCrash = false): void {
    this.#leaseEnds(slot, token, EVENT.retry, false, runAtMs);
    this.columns.crashes.set(slot, isCrash ? this.columns.crashesOf(slot) + 1 : 0);
    this.shapeOf(slot).lane.queue.throughput.countFailed(atMs);
    this.#note(slot, atMs, location);
  }

  /** Applies DEAD. Without an `error`, the job is not added to DeadGroups. */
  dead(slot: number, token: number, atMs: number, location: number, error?: JobError): void {
    this.#leaseEnds(slot, token, EVENT.die, false);
    if (!this.keys.lastsUntilDeleted(slot)) this.#freeKey(slot);
    const { queue } = this.shapeOf(slot).lane;
    queue.throughput.countFailed(atMs);
    this.#note(slot, atMs, location);
    this.#keepDead(slot, location, error);
  }

  /** Applies NOTE. The job's state and update time do not change. */
  note(slot: number, note: NoteFields, location: number): void {
    this.#requireLease(slot, note.token);
    this.leases.note(this.columns.position[slot]!, note, location);
    this.kept.addLines(slot, note, this.columns);
    this.columns.history[slot] = location;
  }

  withdraw(slot: number, token: number, atMs: number, location: number): void {
    this.#requireLease(slot, token, EVENT.cancel);
    this.cancel(slot, atMs, location);
  }

  /** Applies RELEASE. The job is scheduled if `runAtMs` is after `atMs`, and otherwise ready. */
  release(slot: number, token: number, runAtMs: number, atMs: number, location: number): void {
    this.#leaseEnds(slot, token, EVENT.release, runAtMs > atMs, runAtMs);
    this.#note(slot, atMs, location);
  }

  /** Applies REDRIVE. The job gets a new rank, so that a large redrive does not delay jobs that are already waiting. */
  redrive(slot: number, atMs: number, location: number, groupPosition?: number): void {
    const { columns } = this;
    this.requireAllowed(slot, EVENT.redrive);
    columns.setAttempts(slot, 0);
    this.runMetas.clear(slot);
    columns.runAtMs[slot] = atMs;
    columns.rankAtMs[slot] = this.ranks.next(atMs);
    if (groupPosition !== undefined) {
      columns.groupPosition.set(slot, groupPosition);
      this.nextId = Math.max(this.nextId, groupPosition + 1);
    }
    this.debounces.retakeKey(slot, this.shapeOf(slot).queue);
    this.change(slot, EVENT.redrive, false);
    this.#note(slot, atMs, location);
  }

  /** Applies DECIDE. A job that becomes ready gets a new rank, as in `redrive`. */
  decide(slot: number, decided: DecideFields, location: number): void {
    const { columns } = this;
    const { id, outcome, atMs } = decided;
    if (!this.acceptsDecision(slot, decided)) throw new RecordError(`makes job ${id} ${outcome}, which is not allowed`);
    if (outcome === 'cancelled') {
      this.cancel(slot, atMs, location);
      return;
    }
    this.enterState(slot, stateAfter(decided), () => {
      columns.suspensions.set(slot, outcome === 'suspended');
      if (outcome !== 'ready') return;
      columns.runAtMs[slot] = atMs;
      columns.rankAtMs[slot] = this.ranks.next(atMs);
    });
    if (outcome === 'dead') this.expiries.drop(slot);
    this.#note(slot, atMs, location);
    if (outcome === 'dead') this.#keepDead(slot, location, decided.error);
  }

  /** Applies one item of CANCEL, ending the job's lease if it has one. */
  cancel(slot: number, atMs: number, location: number): void {
    this.requireAllowed(slot, EVENT.cancel);
    if (this.columns.state[slot] === STATE.leased) this.#closeLease(slot);
    this.#cancelled(slot, EVENT.cancel, atMs, location);
  }

  /** Applies one item of EXPIRE. */
  expire(slot: number, atMs: number, location: number): void {
    this.requireAllowed(slot, EVENT.expire);
    if (!this.expiries.has(slot)) throw new RecordError(`expires job ${this.columns.id[slot]}, which has no expiry`);
    this.#cancelled(slot, EVENT.expire, atMs, location);
  }

  /** Applies one item of RUN_NOW. */
  runNow(slot: number, atMs: number, location: number): void {
    this.requireAllowed(slot, EVENT.runNow);
    this.reschedule(slot, atMs, atMs, location);
  }

  /** Applies one item of RESCHEDULE. A job that becomes ready ranks as if enqueued now, unless its rank is earlier. */
  reschedule(slot: number, runAtMs: number, atMs: number, location: number): void {
    const { columns } = this;
    this.requireAllowed(slot, EVENT.reschedule);
    const isLater = runAtMs > atMs;
    const rankAtMs = isLater ? runAtMs : Math.min(columns.rankAtMs[slot]!, this.ranks.next(atMs));
    this.change(slot, EVENT.reschedule, isLater, () => {
      columns.runAtMs[slot] = Math.max(runAtMs, atMs);
      columns.rankAtMs[slot] = rankAtMs;
    });
    this.#note(slot, atMs, location);
  }

  /** Applies one item of REPRIORITISE. */
  reprioritise(slot: number, priority: number, location: number): void {
    this.requireAllowed(slot, EVENT.reprioritise);
    this.columns.reprioritise(slot, priority, location);
    if (this.columns.state[slot] === STATE.ready) this.waiting.reorder(slot, this.shapeOf(slot).lane);
  }

  /**
   * Applies one item of TRANSFER. The job keeps its rank but releases its dedupe key, which belongs to the old queue.
   * A follower therefore has nothing left to wait for.
   */
  transfer(slot: number, from: string, to: string, location: number): void {
    const { columns } = this;
    this.requireAllowed(slot, EVENT.transfer);
    if (this.shapeOf(slot).queue !== from)
      throw new RecordError(`transfers job ${columns.id[slot]} from a queue that it is not in`);
    if (this.debounces.isFollower(slot)) this.resume(slot);
    this.#freeKey(slot);
    this.moveToQueue(slot, to);
    columns.history[slot] = location;
  }

  remove(slot: number): void {
    this.requireAllowed(slot, EVENT.remove);
    const { lane } = this.shapeOf(slot);
    this.#freeKey(slot);
    this.leave(slot, this.columns.state[slot]!, lane);
    this.forget(slot);
  }

  /** Applies EXTEND. It is skipped unless the lease is current, which compaction or a repair can cause. */
  extend({ id, token, leaseMs }: ExtendFields): void {
    const slot = this.ids.find(id);
    if (slot === NONE || this.columns.state[slot] !== STATE.leased || this.tokenOf(slot) !== token) return;
    this.leases.leaseMs[this.columns.position[slot]!] = leaseMs;
  }

  #leaseEnds(slot: number, token: number, event: number, delayed: boolean, runAtMs?: number): void {
    const { columns } = this;
    this.#requireLease(slot, token, event);
    this.#closeLease(slot);
    if (event === EVENT.release) columns.setAttempts(slot, columns.attemptsOf(slot) - 1);
    if (runAtMs !== undefined) columns.runAtMs[slot] = runAtMs;
    this.ranks.noteLead(columns.rankAtMs[slot]! - columns.runAtMs[slot]!);
    this.change(slot, event, delayed);
  }

  #closeLease(slot: number): void {
    this.leases.close(this.columns.position[slot]!);
    this.corrections.clear(slot);
  }

  #requireLease(slot: number, token: number, event?: number): void {
    const { columns } = this;
    if (event !== undefined) this.requireAllowed(slot, event);
    if (columns.state[slot] === STATE.leased && this.leases.token[columns.position[slot]!] === token) return;
    throw new RecordError(`uses a stale lease token for job ${columns.id[slot]}`);
  }

  #freeKey(slot: number): void {
    this.debounces.releasingKey(slot);
    this.keyHistory.remember(slot);
    this.keys.free(slot);
  }

  #note(slot: number, atMs: number, location: number): void {
    this.columns.setUpdatedAtMs(slot, atMs);
    this.columns.history[slot] = location;
  }

  #cancelled(slot: number, event: number, atMs: number, location: number): void {
    this.change(slot, event, false);
    this.expiries.drop(slot);
    this.#freeKey(slot);
    this.#note(slot, atMs, location);
    this.ended.keep(this.shapeOf(slot).lane.queue.cancelled, slot, 0, this.ends.next(location), 0);
  }

  #keepDead(slot: number, location: number, error: JobError | undefined): void {
    const order = this.ends.next(location);
    this.ended.keep(this.ringOf(slot)!, slot, this.#death(slot, error, order), order, 0);
  }

  #death(slot: number, error: JobError | undefined, order: number): number {
    this.keyHistory.died(slot);
    if (this.keyHistory.has(slot) || this.expiries.had(slot)) this.staleCandidates.add(slot);
    if (error === undefined) return 0;
    const { queue, name } = this.shapeOf(slot);
    return this.deaths.enter(queue, name, error, this.columns.id[slot]!, this.columns.updatedAtMs[slot]!, order);
  }
}
