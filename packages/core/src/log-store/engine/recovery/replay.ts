import type { FrameRecords, LogRecord, LogReplay, SegmentFloors } from '../../log/log-record.js';
import { EnqueueReplay } from '../../state/jobs/enqueue-replay.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE, STATES, stateName } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Shape } from '../../state/jobs/shape.js';
import {
  ACTION_PARTS,
  type ActionHead,
  type ActionParts,
  decodeActionHead,
  decodeActionItem,
} from '../../state/records/action-records.js';
import { decodeCorrection } from '../../state/records/correction-record.js';
import { decodeDecide } from '../../state/records/decide-record.js';
import { decodeEnqueue, emptyEnqueueFields, namesEnd, SHAPE_AT } from '../../state/records/enqueue-record.js';
import { DELETED, decodeEntry, decodeEntryHead } from '../../state/records/entry-record.js';
import { decodeExtend } from '../../state/records/extend-record.js';
import { decodeForgotten, decodeForgottenDead } from '../../state/records/forgotten-record.js';
import {
  ACK_HEAD_BYTES,
  type AckItem,
  ATTEMPT_ITEM_BYTES,
  type AttemptItem,
  decodeAckItem,
  decodeAttemptHead,
  decodeAttemptItem,
} from '../../state/records/lease-records.js';
import { decodeMark } from '../../state/records/mark-record.js';
import {
  type DecodedMove,
  decodeMove,
  lastActionAtMs,
  lastCrashes,
  type MovedHistoryFacts,
  moveHistory,
} from '../../state/records/move-record.js';
import { decodeNote } from '../../state/records/note-record.js';
import { decodePause, decodeResume } from '../../state/records/pause-records.js';
import { decodePosition } from '../../state/records/position-record.js';
import { decodeReceipt, receiptSession } from '../../state/records/receipt-record.js';
import { BodyReader, type RecordBody, RecordError } from '../../state/records/record-body.js';
import { CAUSE, RECORD, type RecordKind, type RecordName } from '../../state/records/record-kinds.js';
import { decodeRemembered, holdsRequests, visitRequests } from '../../state/records/remembered-record.js';
import { decodeRunMeta } from '../../state/records/run-meta-record.js';
import { decodeDead, decodeRedrive, decodeRelease, decodeRetry } from '../../state/records/settle-records.js';
import { decodeUsage } from '../../state/records/usage-record.js';
import type { SessionTable } from '../../state/sessions/session-table.js';
import type { Loss, LostLeases } from '../leases/lost-leases.js';
import { errorAt, requireSkippable } from './corrupt-record.js';

/** The kinds that are dispatched through a table. The frequent ones are in a switch, which V8 can inline. */
type InfrequentKind = (typeof RECORD)[Exclude<RecordName, FrequentName>];
type FrequentName = 'enqueue' | 'attempt' | 'ack' | 'move' | 'replace' | 'remembered';

/**
 * Rebuilds the job table from a log, using the same JobTable methods as the running engine. Only consecutive ENQUEUE
 * records take a faster path: see EnqueueReplay.
 */
export class Replay implements LogReplay {
  readonly #table: JobTable;
  readonly #sessions: SessionTable | undefined;
  readonly #lostLeases: LostLeases | undefined;
  readonly #run: EnqueueReplay;
  readonly #enqueue = emptyEnqueueFields();
  readonly #attempt: AttemptItem = { id: 0, token: 0, attempt: 0, previous: 0 };
  readonly #ack: AckItem = { id: 0, token: 0, previous: 0, result: undefined, resultBytes: 0 };

  /** Jobs with lower ids may be unknown, because compaction deleted the segments that enqueued them. */
  #retiredBelowId = 0;
  #segments = 0;
  /** No earlier segment assigned this id or a higher one. */
  #idFloor = 1;

  constructor(table: JobTable, sessions?: SessionTable, lostLeases?: LostLeases) {
    this.#table = table;
    this.#sessions = sessions;
    this.#lostLeases = lostLeases;
    this.#run = new EnqueueReplay(table);
    table.waiting.leaveUnordered();
    table.debounces.defer();
  }

  segment({ segmentNumber, idFloor, rankFloor }: SegmentFloors): void {
    if (this.#segments++ === 0 && segmentNumber > 1) this.#retiredBelowId = idFloor;
    this.#idFloor = Math.max(this.#idFloor, idFloor);
    this.#table.ranks.raise(rankFloor);
  }

  memoryAhead(): readonly ArrayBufferView[] | undefined {
    return this.#table.columns.rowsAhead();
  }

  rankFloor(): number {
    return this.#table.ranks.floorMs;
  }

  nextId(): number {
    return this.#table.nextNumber;
  }

  /** @throws LogCorruptError for an invalid record, LogVersionError for an unknown record kind */
  record(record: LogRecord): void {
    try {
      this.#apply(record);
    } catch (error) {
      throw errorAt(record.location, error);
    }
  }

  /** Equivalent to calling `record` for each record in the frame, but faster. */
  frameRecords(frame: FrameRecords): void {
    try {
      while (frame.next()) {
        if (frame.kind === RECORD.enqueue) this.#applyEnqueues(frame);
        else this.#apply(frame);
      }
    } catch (error) {
      throw errorAt(frame.location, error);
    }
  }

  /** Applies consecutive ENQUEUE records in batches. A record that ends a batch is applied individually. */
  #applyEnqueues(frame: FrameRecords): void {
    const { offsets } = this.#run;
    const count = frame.gather(offsets);
    for (let index = 0; index < count; index++) {
      if (index + 1 < count) index += this.#run.apply(frame, index, count);
      if (index === count) return;
      frame.revisit(offsets[index]!);
      this.#applyEnqueue(frame);
    }
  }

  #apply(record: LogRecord): void {
    const kind = record.kind as RecordKind;
    switch (kind) {
      case RECORD.enqueue:
        this.#applyEnqueue(record);
        break;
      case RECORD.attempt:
        this.#applyAttempt(record);
        break;
      case RECORD.ack:
        this.#applyAck(record);
        break;
      case RECORD.move:
        this.#applyMove(record);
        break;
      case RECORD.replace:
        this.#applyReplace(record);
        break;
      case RECORD.remembered:
        restoreRemembered(this.#table, record);
        break;
      default:
        (this.#appliers[kind] ?? requireSkippable)(record);
    }
  }

  readonly #appliers: Record<InfrequentKind, (record: LogRecord) => void> = {
    [RECORD.retry]: (record) => {
      const { id, token, runAtMs, atMs, cause } = decodeRetry(record, false);
      const slot = this.#failedSlot(id, record);
      if (cause !== CAUSE.failed) this.#listLost(slot, decodeRetry(record, true), false);
      if (slot === NONE) this.#table.tokens.raise(token);
      else this.#table.retry(slot, token, runAtMs, atMs, record.location, cause !== CAUSE.failed);
    },
    [RECORD.dead]: (record) => {
      const { id, token, atMs, cause, error } = decodeDead(record, true);
      const slot = this.#failedSlot(id, record);
      if (cause !== CAUSE.failed) this.#listLost(slot, { cause, atMs, error }, true);
      if (slot === NONE) this.#table.tokens.raise(token);
      else this.#table.dead(slot, token, atMs, record.location, error);
    },
    [RECORD.withdraw]: (record) => {
      const { id, token, atMs } = decodeDead(record, false);
      const slot = this.#slot(id);
      if (slot !== NONE) this.#table.withdraw(slot, token, atMs, record.location);
      else {
        this.#table.tokens.raise(token);
        this.#table.ends.next(record.location);
      }
    },
    [RECORD.release]: (record) => {
      const { id, token, runAtMs, atMs } = decodeRelease(record);
      const slot = this.#slot(id);
      if (slot === NONE) this.#table.tokens.raise(token);
      else this.#table.release(slot, token, runAtMs, atMs, record.location);
    },
    [RECORD.note]: (record) => {
      const note = decodeNote(record);
      const slot = this.#slot(note.id);
      if (slot !== NONE) this.#table.note(slot, note, record.location);
    },
    [RECORD.redrive]: (record) => {
      const { id, atMs, groupPosition } = decodeRedrive(record);
      const slot = this.#slot(id);
      if (slot === NONE) this.#table.ranks.raise(atMs);
      else this.#table.redrive(slot, atMs, record.location, groupPosition);
    },
    [RECORD.position]: (record) => {
      const { id, groupPosition } = decodePosition(record);
      this.#table.position(this.#table.ids.find(id), groupPosition);
    },
    [RECORD.mark]: (record) => this.#table.mark(decodeMark(record)),
    [RECORD.extend]: (record) => this.#table.extend(decodeExtend(record)),
    [RECORD.runMeta]: (record) => this.#table.runMeta(decodeRunMeta(record), record),
    [RECORD.correction]: (record) => this.#table.correction(decodeCorrection(record), record),
    [RECORD.decide]: (record) => {
      const decided = decodeDecide(record);
      const slot = decided.outcome === 'dead' ? this.#failedSlot(decided.id, record) : this.#slot(decided.id);
      if (slot !== NONE) this.#table.decide(slot, decided, record.location);
      else if (decided.outcome === 'ready') this.#table.ranks.raise(decided.atMs);
    },
    [RECORD.cancel]: (record) =>
      this.#eachOf(record, ACTION_PARTS.cancel, (slot, { atMs }) => {
        if (slot === NONE) this.#table.ends.next(record.location);
        else this.#table.cancel(slot, atMs, record.location);
      }),
    [RECORD.expire]: (record) =>
      this.#eachOf(record, ACTION_PARTS.expire, (slot, { atMs }) => {
        if (slot === NONE) this.#table.ends.next(record.location);
        else this.#table.expire(slot, atMs, record.location);
      }),
    [RECORD.runNow]: (record) =>
      this.#eachOf(record, ACTION_PARTS.runNow, (slot, { atMs }) => {
        if (slot === NONE) this.#table.ranks.raise(atMs);
        else this.#table.runNow(slot, atMs, record.location);
      }),
    [RECORD.reschedule]: (record) =>
      this.#eachOf(record, ACTION_PARTS.reschedule, (slot, { atMs, runAtMs }) => {
        if (slot !== NONE) this.#table.reschedule(slot, runAtMs!, atMs, record.location);
        else if (runAtMs! <= atMs) this.#table.ranks.raise(atMs);
      }),
    [RECORD.reprioritise]: (record) =>
      this.#eachOf(record, ACTION_PARTS.reprioritise, (slot, { priority }) => {
        if (slot !== NONE) this.#table.reprioritise(slot, priority, record.location);
      }),
    [RECORD.transfer]: (record) =>
      this.#eachOf(record, ACTION_PARTS.transfer, (slot, { from, to }) => {
        if (slot !== NONE) this.#table.transfer(slot, from, to, record.location);
      }),
    [RECORD.remove]: (record) => this.#removeEach(record),
    [RECORD.pause]: (record) => {
      const { queue, sinceMs, untilMs, actor, reason } = decodePause(record);
      const { location, recordBytes } = record;
      this.#table.pauses.pause(queue, { sinceMs, untilMs, actor, reason, location, recordBytes });
    },
    [RECORD.receipt]: (record) => restoreReceipt(this.#sessions, record),
    [RECORD.entry]: (record) => this.#applyEntry(record),
    [RECORD.usage]: (record) => {
      for (const item of decodeUsage(record).items) this.#table.usage.apply(item, record.location);
    },
    [RECORD.resume]: (record) => this.#table.pauses.resume(decodeResume(record).queue),
    [RECORD.forgotten]: (record) => {
      const { queue, ...below } = decodeForgotten(record);
      this.#table.forgotten(queue, below, record);
    },
    [RECORD.forgottenDead]: (record) => {
      const { queue, ...below } = decodeForgottenDead(record);
      this.#table.forgottenDead(queue, below, record);
    },
  };

  #listLost(slot: number, failure: Omit<Loss, 'isDead'>, isDead: boolean): void {
    if (slot !== NONE) this.#lostLeases?.add(slot, { ...failure, isDead });
  }

  #applyEntry(record: LogRecord): void {
    const head = decodeEntryHead(record);
    this.#table.entries.apply(head, record);
    this.#table
      .settingsIn(head.namespace)
      ?.observe(head.key, head.version === DELETED ? null : decodeEntry(record).value);
  }

  /** A finished job may already be gone if retention was lowered since. Its dedupe window must still be ended. */
  #removeEach(record: LogRecord): void {
    const table = this.#table;
    const reader = new BodyReader(record);
    const { count } = decodeActionHead(reader, ACTION_PARTS.remove);
    for (let index = 0; index < count; index++) {
      const { id } = decodeActionItem(reader, ACTION_PARTS.remove);
      const slot = id < table.nextId ? table.ids.find(id) : this.#slot(id);
      if (slot === NONE) table.keys.removed(id);
      else table.remove(slot);
    }
  }

  #eachOf(record: LogRecord, parts: ActionParts, apply: (slot: number, head: ActionHead) => void): void {
    const reader = new BodyReader(record);
    const head = decodeActionHead(reader, parts);
    for (let index = 0; index < head.count; index++) apply(this.#slot(decodeActionItem(reader, parts).id), head);
  }

  /** Decodes an ENQUEUE or REPLACE into `#enqueue`. */
  #decodeJob(record: LogRecord): Shape {
    const optionsAt = namesEnd(record);
    const shapeAt = record.offset + SHAPE_AT;
    decodeEnqueue(record, optionsAt, this.#enqueue);
    return this.#table.shapes.internBytes(record.view, shapeAt, optionsAt - shapeAt);
  }

  #applyEnqueue(record: LogRecord): void {
    const table = this.#table;
    const shape = this.#decodeJob(record);
    table.publish(table.enqueue(this.#enqueue, shape, record.location, record.recordBytes));
  }

  #applyReplace(record: LogRecord): void {
    const table = this.#table;
    const shape = this.#decodeJob(record);
    const slot = this.#slot(this.#enqueue.id);
    if (slot === NONE) table.recreateReplaced(this.#enqueue, shape, record.location, record.recordBytes);
    else table.replace(slot, this.#enqueue, shape, record.location, record.recordBytes);
  }

  #applyAttempt(record: LogRecord): void {
    const { atMs, leaseMs, worker, count, itemsAt } = decodeAttemptHead(record);
    const lease = { worker, atMs, leaseMs, deadlineMs: Number.POSITIVE_INFINITY };
    const item = this.#attempt;
    for (let index = 0; index < count; index++) {
      decodeAttemptItem(record.view, itemsAt + index * ATTEMPT_ITEM_BYTES, item);
      const slot = this.#slot(item.id);
      if (slot === NONE) this.#passToken(item);
      else this.#table.attempt(slot, item.token, item.attempt, record.location, lease);
    }
  }

  #applyAck(record: LogRecord): void {
    const reader = new BodyReader(record);
    const atMs = reader.u64();
    const count = reader.u32();
    for (let index = 0; index < count; index++) {
      decodeAckItem(reader, this.#ack, false);
      const slot = this.#slot(this.#ack.id);
      if (slot === NONE) this.#table.ends.next(record.location);
      else this.#table.ack(slot, this.#ack.token, atMs, record.location, this.#ack.resultBytes);
    }
    reader.end();
  }

  #applyMove(record: LogRecord): void {
    const table = this.#table;
    const move = decodeMove(record);
    if (move.state >= STATES) throw new RecordError(`has the unknown job state ${move.state}`);
    if (move.suspended && move.state !== STATE.scheduled) throw new RecordError('suspends a job that is not scheduled');
    const optionsAt = namesEnd(move.enqueue);
    decodeEnqueue(move.enqueue, optionsAt, this.#enqueue);
    const { id } = this.#enqueue;
    const slot = table.ids.find(id);
    if (slot !== NONE) {
      this.#requireAgreement(slot, id, move);
      table.relocate(slot, record.location, record.recordBytes, lastActionAtMs(record, move));
      return;
    }
    // A finished job may already be gone if retention was lowered since.
    const mayBeForgotten = move.state === STATE.completed || move.state === STATE.cancelled;
    if (!mayBeForgotten || id >= Math.max(table.nextId, this.#idFloor)) this.#slot(id);
    const shapeAt = move.enqueue.offset + SHAPE_AT;
    const shape = table.shapes.internBytes(record.view, shapeAt, optionsAt - shapeAt);
    table.recreate(this.#enqueue, shape, move, record.location, record.recordBytes, movedFacts(record, move));
  }

  #passToken({ id, token }: AttemptItem): void {
    const { tokens } = this.#table;
    if (!tokens.isNew(token))
      throw new RecordError(`leases job ${id} with a token that is not higher than all earlier tokens`);
    tokens.raise(token);
  }

  /** A MOVE must match the job's known state. Otherwise it could revive a finished job or lease. */
  #requireAgreement(slot: number, id: number, move: DecodedMove): void {
    const { columns } = this.#table;
    if (columns.state[slot] === STATE.scheduled && move.state === STATE.ready) this.#table.proveDue(slot);
    const state = columns.state[slot]!;
    const agrees =
      state === move.state &&
      columns.attemptsOf(slot) === move.attempts &&
      columns.runAtMs[slot] === move.runAtMs &&
      this.#table.tokenOf(slot) === move.token;
    if (agrees) return;
    throw new RecordError(
      `describes job ${id} as ${stateName(move.state)}, which does not match the known ${stateName(state)} job`,
    );
  }

  /** Like `#slot`, and also counts the record's error towards the size of the job's history. */
  #failedSlot(id: number, { recordBytes }: LogRecord): number {
    const slot = this.#slot(id);
    if (slot !== NONE) this.#table.kept.addError(slot, recordBytes, this.#table.columns);
    return slot;
  }

  /** Returns NONE for a job whose segments were retired. Throws for any other unknown job. */
  #slot(id: number): number {
    const slot = this.#table.ids.find(id);
    if (slot === NONE && id >= this.#retiredBelowId) throw unknownJob(id);
    return slot;
  }
}

/**
 * Not inlined: if two messages in one compiled function use `id`, V8 converts it to a string even when neither is
 * thrown.
 */
function unknownJob(id: number): RecordError {
  return new RecordError(`refers to job ${id}, which no earlier record enqueued`);
}

/**
 * Reads the newest history entry of a MOVE, which is the ACK of a completed job, or the DEAD or DECIDE of a dead one.
 * @throws RecordError
 */
function movedFacts(record: RecordBody, move: DecodedMove): MovedHistoryFacts {
  if (move.state !== STATE.completed && move.state !== STATE.dead) {
    return { actedAtMs: lastActionAtMs(record, move), crashes: lastCrashes(record, move) };
  }
  const [last] = moveHistory(record, move);
  if (last?.kind === RECORD.dead) return { error: decodeDead(last, true).error };
  if (last?.kind === RECORD.decide) {
    const decided = decodeDecide(last);
    return decided.outcome === 'dead' ? { error: decided.error } : {};
  }
  if (last?.kind !== RECORD.ack) return {};
  const reader = new BodyReader(last);
  reader.skip(ACK_HEAD_BYTES);
  const item: AckItem = { id: 0, token: 0, previous: 0, result: undefined, resultBytes: 0 };
  decodeAckItem(reader, item, false);
  return { resultBytes: item.resultBytes };
}

/**
 * Applies a RECEIPT record during replay, if its process is still running.
 * @throws RecordError
 */
function restoreReceipt(sessions: SessionTable | undefined, record: LogRecord): void {
  if (sessions === undefined || sessions.size === 0) return;
  const session = sessions.get(receiptSession(record));
  if (session === undefined) return;
  const receipt = { ...decodeReceipt(record), location: record.location };
  session.forgetBelow(receipt.keepFrom);
  sessions.apply(session, receipt);
}

/**
 * Applies a REMEMBERED record (request ids and dedupe windows) during replay.
 * @throws RecordError
 */
function restoreRemembered(table: JobTable, record: LogRecord): void {
  const { location } = record;
  if (holdsRequests(record)) visitRequests(record, (at, bytes) => table.requests.restore(record, at, bytes));
  else for (const window of decodeRemembered(record, location).windows) table.keys.restore(window, location);
}
