import { featuresOfHistory, featuresOfJob } from '../../engine/commit/log-features.js';
import type { LogRecord } from '../../log/log-record.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { STATE } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import type { Shape } from '../../state/jobs/shape.js';
import { actionBytes } from '../../state/records/action-records.js';
import {
  type DecidedOutcome,
  type DecideFields,
  decideBodyBytes,
  encodeDecide,
} from '../../state/records/decide-record.js';
import type { EnqueueFields } from '../../state/records/enqueue-record.js';
import { type EntryFields, encodeEntry, entryBodyBytes } from '../../state/records/entry-record.js';
import {
  encodeForgotten,
  encodeForgottenDead,
  type Forgotten,
  forgottenDeadBodyBytes,
} from '../../state/records/forgotten-record.js';
import {
  ACK_HEAD_BYTES,
  attemptBodyBytes,
  encodeAckHead,
  encodeAttemptHead,
  encodeAttemptItem,
} from '../../state/records/lease-records.js';
import { decodeMove, type MoveFields, moveHistory, setEndedOrder } from '../../state/records/move-record.js';
import { encodeNote, type NoteFields, noteBodyBytes } from '../../state/records/note-record.js';
import type { RecordBody } from '../../state/records/record-body.js';
import { RECORD_DESCRIPTORS, relink } from '../../state/records/record-descriptors.js';
import { CAUSE, RECORD } from '../../state/records/record-kinds.js';
import {
  encodeRequests,
  type Remembered,
  type Request,
  requestsBodyBytes,
} from '../../state/records/remembered-record.js';
import {
  deadBodyBytes,
  encodeDead,
  encodeRedrive,
  encodeRetry,
  errorBytes,
  redriveBodyBytes,
  retryBodyBytes,
} from '../../state/records/settle-records.js';
import { copyRecord, type RecordSink } from '../target/record-sink.js';
import type { EndOrders } from './end-orders.js';

/** The placeholder error for an attempt whose outcome was lost. Without details, it needs no feature bit. */
const UNKNOWN_END = errorBytes(
  {
    class: 'HistoryLost',
    message: 'The outcome of this attempt was in a damaged part of the log and could not be recovered.',
  },
  false,
);
const UNKNOWN_WORKER = new TextEncoder().encode('unknown (history lost)');
const REPAIR_ACTION = actionBytes(
  'holdfast repair',
  'The original record of this redrive was in a damaged part of the log.',
);

export interface LeasedItem {
  readonly slot: number;
  readonly id: number;
  readonly token: number;
}

export interface AckedItem {
  /** NONE for a job whose ENQUEUE was retired. */
  readonly slot: number;
  /** The job's end order in the source log. */
  readonly order: number;
  readonly token: number;
  /** The item's stored bytes. */
  readonly bytes: Uint8Array;
}

export interface AttemptFacts {
  readonly atMs: number;
  readonly leaseMs: number;
  readonly worker: Uint8Array;
}

/**
 * Writes records to the new log and applies them to a job table, so that the table matches what a replay will produce.
 * Callers must ensure that each record is valid for the table. History links and end orders are recomputed, because
 * records change location.
 */
export class AppliedRecords {
  readonly #sink: RecordSink;
  readonly #table: JobTable;
  readonly #orders: EndOrders;
  readonly #worker = new TextDecoder();

  constructor(sink: RecordSink, table: JobTable, orders: EndOrders) {
    this.#sink = sink;
    this.#table = table;
    this.#orders = orders;
  }

  enqueue(record: LogRecord, fields: EnqueueFields, shape: Shape): void {
    const written = this.#copyJob(record, fields);
    this.#table.publish(this.#table.enqueue(fields, shape, written.location, written.recordBytes));
  }

  /** The job must not be in the table. */
  move(record: LogRecord, fields: EnqueueFields, shape: Shape, moved: MoveFields): void {
    this.#sink.enable(featuresOfHistory(moveHistory(record, decodeMove(record))));
    const written = this.#copyJob(record, fields);
    const endedOrder = this.#orders.translated(moved.endedOrder);
    // A dead job without a stored end order is ordered by the location of its MOVE.
    if (moved.state === STATE.dead && moved.endedOrder === 0) this.#orders.written(record.location, written.location);
    setEndedOrder(written, endedOrder);
    this.#table.recreate(fields, shape, { ...moved, endedOrder }, written.location, written.recordBytes);
  }

  forgotten(record: LogRecord, queue: string, read: Forgotten): void {
    const forgotten = {
      completedBelow: this.#orders.translated(read.completedBelow),
      cancelledBelow: this.#orders.translated(read.cancelledBelow),
    };
    const written = copyRecord(this.#sink, record);
    encodeForgotten(written, forgotten, Buffer.from(queue));
    this.#table.forgotten(queue, forgotten, written);
  }

  replace(record: LogRecord, slot: number, fields: EnqueueFields, shape: Shape): void {
    const written = this.#copyJob(record, fields);
    this.#table.replace(slot, fields, shape, written.location, written.recordBytes);
  }

  /** Recreates a lost REPLACE from the copy of its body in a MOVE. */
  replaceAs({ buffer, offset, bodyBytes }: RecordBody, slot: number, fields: EnqueueFields, shape: Shape): void {
    this.#sink.enable(featuresOfJob(fields));
    const written = this.#sink.reserve(RECORD.replace, bodyBytes, 0);
    written.buffer.set(buffer.subarray(offset, offset + bodyBytes), written.offset);
    this.#table.replace(slot, fields, shape, written.location, written.recordBytes);
  }

  /** The job must not be in the table. */
  recreateReplaced(record: LogRecord, fields: EnqueueFields, shape: Shape): void {
    const written = this.#copyJob(record, fields);
    this.#table.recreateReplaced(fields, shape, written.location, written.recordBytes);
  }

  /** A request that compaction has not rewritten must have order 0, as stored. */
  remembered(record: LogRecord, { requests: read, windows }: Remembered): void {
    const requests = read.map((request) => ({ ...request, order: this.#orders.beforeLog(request.order) }));
    const { location } = requests.length === 0 ? copyRecord(this.#sink, record) : this.#writeRequests(requests);
    for (const window of windows) this.#table.keys.restore(window, location);
  }

  position(record: LogRecord): void {
    const { id, groupPosition } = RECORD_DESCRIPTORS.position.decode(record);
    copyRecord(this.#sink, record);
    this.#table.position(this.#table.ids.find(id), groupPosition);
  }

  mark(record: LogRecord): void {
    this.#table.mark(RECORD_DESCRIPTORS.mark.decode(record));
    copyRecord(this.#sink, record);
  }

  extend(record: LogRecord): void {
    this.#table.extend(RECORD_DESCRIPTORS.extend.decode(record));
    copyRecord(this.#sink, record);
  }

  runMeta(record: LogRecord): void {
    const fields = RECORD_DESCRIPTORS.runMeta.decode(record);
    if (this.#table.ids.find(fields.id) !== NONE) this.#table.runMeta(fields, copyRecord(this.#sink, record));
  }

  correction(record: LogRecord): void {
    const fields = RECORD_DESCRIPTORS.correction.decode(record);
    if (this.#table.ids.find(fields.id) !== NONE) this.#table.correction(fields, copyRecord(this.#sink, record));
  }

  /** For ENTRY and USAGE. No other record depends on them, so they are not applied to the table. */
  unchanged(record: LogRecord): void {
    copyRecord(this.#sink, record);
  }

  /** The bounds are end orders in the source log. */
  forgottenDead(queue: string, below: number, groupedBelow: number): void {
    const forgotten = {
      deadBelow: this.#orders.translated(below),
      groupedBelow: groupedBelow === below ? undefined : this.#orders.translated(groupedBelow),
    };
    const name = Buffer.from(queue);
    const written = this.#sink.reserve(RECORD.forgottenDead, forgottenDeadBodyBytes(name, forgotten), 0);
    encodeForgottenDead(written, forgotten, name);
    this.#table.forgottenDead(queue, forgotten, written);
  }

  attempts({ atMs, leaseMs, worker }: AttemptFacts, items: readonly LeasedItem[]): void {
    const { columns } = this.#table;
    const written = this.#sink.reserve(RECORD.attempt, attemptBodyBytes(worker, items.length), 0);
    let at = encodeAttemptHead(written, atMs, leaseMs, worker, items.length);
    for (const { slot, id, token } of items) {
      const attempt = columns.attemptsOf(slot) + 1;
      at = encodeAttemptItem(written.view, at, id, token, attempt, columns.history[slot]!);
    }
    const lease = { worker: this.#worker.decode(worker), atMs, leaseMs, deadlineMs: Number.POSITIVE_INFINITY };
    for (const { slot, token } of items) {
      this.#table.attempt(slot, token, columns.attemptsOf(slot) + 1, written.location, lease);
    }
  }

  /** Writes a placeholder for a lost ATTEMPT. */
  unknownAttempt(item: LeasedItem, atMs: number): void {
    this.attempts({ atMs, leaseMs: 0, worker: UNKNOWN_WORKER }, [item]);
  }

  acks(atMs: number, items: readonly AckedItem[]): void {
    const bytes = items.reduce((sum, item) => sum + item.bytes.length, ACK_HEAD_BYTES);
    const written = this.#sink.reserve(RECORD.ack, bytes, 0);
    let at = encodeAckHead(written, atMs, items.length);
    for (const item of items) {
      written.buffer.set(item.bytes, at);
      at += item.bytes.length;
    }
    relink(written, this.#lastLocationOf);
    for (const [place, { slot, token, order }] of items.entries()) {
      this.#orders.written(order, written.location + place);
      if (slot === NONE) this.#table.ends.next(written.location);
      else this.#table.ack(slot, token, atMs, written.location);
    }
  }

  retry(record: LogRecord, slot: number, token: number, atMs: number, runAtMs: number): void {
    this.#table.retry(slot, token, runAtMs, atMs, this.#copyRelinked(record).location);
  }

  /** @param slot NONE for a job whose ENQUEUE was retired */
  dead(record: LogRecord, slot: number, token: number, atMs: number): void {
    const { location } = this.#copyRelinked(record);
    this.#orders.written(record.location, location);
    if (slot !== NONE) this.#table.dead(slot, token, atMs, location);
  }

  /** @param slot NONE for a job whose ENQUEUE was retired */
  withdraw(record: LogRecord, slot: number, token: number, atMs: number): void {
    const { location } = this.#copyRelinked(record);
    this.#orders.written(record.location, location);
    if (slot !== NONE) this.#table.withdraw(slot, token, atMs, location);
  }

  release(record: LogRecord, slot: number, token: number, atMs: number, runAtMs: number): void {
    this.#table.release(slot, token, runAtMs, atMs, this.#copyRelinked(record).location);
  }

  /** Log lines in lost earlier notes count as dropped. */
  note(slot: number, read: NoteFields): void {
    const { columns, leases } = this.#table;
    const before = leases.notes(columns.position[slot]!);
    const fields = { ...read, previous: before?.previous ?? columns.history[slot]!, earlier: before?.linesAt ?? 0 };
    const written = this.#sink.reserve(RECORD.note, noteBodyBytes(fields), 0);
    encodeNote(written, fields);
    this.#table.note(slot, fields, written.location);
  }

  redrive(record: LogRecord, slot: number, atMs: number, groupPosition: number | undefined): void {
    this.#table.redrive(slot, atMs, this.#copyRelinked(record).location, groupPosition);
  }

  /** @param slot NONE for a job whose ENQUEUE was retired */
  decide(record: LogRecord, slot: number, decided: DecideFields): void {
    const { location } = this.#copyRelinked(record);
    if (decided.outcome === 'dead' || decided.outcome === 'cancelled') this.#orders.written(record.location, location);
    if (slot !== NONE) this.#table.decide(slot, decided, location);
  }

  /** Writes a placeholder RETRY for a job that ran again after a lease whose outcome was lost. */
  unknownRetry(slot: number, atMs: number): void {
    const fields = { ...this.#lease(slot, atMs), runAtMs: atMs, cause: CAUSE.failed };
    const written = this.#sink.reserve(RECORD.retry, retryBodyBytes(UNKNOWN_END), 0);
    encodeRetry(written, fields, UNKNOWN_END);
    this.#table.retry(slot, fields.token, atMs, atMs, written.location);
  }

  /** Writes a placeholder DEAD for a leased job that was later redriven. */
  unknownDeath(slot: number, atMs: number): void {
    const fields = { ...this.#lease(slot, atMs), cause: CAUSE.failed };
    const written = this.#sink.reserve(RECORD.dead, deadBodyBytes(UNKNOWN_END), 0);
    encodeDead(written, fields, UNKNOWN_END);
    this.#table.dead(slot, fields.token, atMs, written.location);
  }

  unknownRedrive(slot: number, atMs: number): void {
    const { id, history } = this.#table.columns;
    const fields = { atMs, id: id[slot]!, previous: history[slot]! };
    const written = this.#sink.reserve(RECORD.redrive, redriveBodyBytes(REPAIR_ACTION), 0);
    encodeRedrive(written, fields, REPAIR_ACTION);
    this.#table.redrive(slot, atMs, written.location);
  }

  newEntry(entry: EntryFields): void {
    encodeEntry(this.#sink.reserve(RECORD.entry, entryBodyBytes(entry, entry.jobIds.length), 0), entry);
  }

  newDecision(slot: number, decided: DecidedOutcome, atMs: number): void {
    const { id, history } = this.#table.columns;
    const fields = { ...decided, atMs, id: id[slot]!, previous: history[slot]! };
    const written = this.#sink.reserve(RECORD.decide, decideBodyBytes(fields, false), 0);
    encodeDecide(written, fields, false);
    this.#table.decide(slot, fields, written.location);
  }

  #writeRequests(requests: readonly Request[]): LogRecord {
    const written = this.#sink.reserve(RECORD.remembered, requestsBodyBytes(requests), 0);
    encodeRequests(written, requests);
    return written;
  }

  #lease(slot: number, atMs: number) {
    const { id, history } = this.#table.columns;
    return { atMs, id: id[slot]!, token: this.#table.tokenOf(slot), previous: history[slot]! };
  }

  #copyJob(record: LogRecord, fields: EnqueueFields): LogRecord {
    this.#sink.enable(featuresOfJob(fields));
    return copyRecord(this.#sink, record);
  }

  #copyRelinked(record: LogRecord): LogRecord {
    this.#sink.enable(featuresOfHistory([record]));
    const written = copyRecord(this.#sink, record);
    relink(written, this.#lastLocationOf);
    return written;
  }

  /** Location of the job's last history record in the new log. 0 for a job whose ENQUEUE was retired. */
  readonly #lastLocationOf = (id: number): number => {
    const slot = this.#table.ids.find(id);
    return slot === NONE ? 0 : this.#table.columns.history[slot]!;
  };
}
