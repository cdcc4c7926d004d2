import type { LogRecord } from '@holdfast/core/log';
import {
  ACK_HEAD_BYTES,
  actionBytes,
  attemptBodyBytes,
  CAUSE,
  deadBodyBytes,
  type EnqueueFields,
  encodeAckHead,
  encodeAttemptHead,
  encodeAttemptItem,
  encodeDead,
  encodeForgotten,
  encodeForgottenDead,
  encodeNote,
  encodeRedrive,
  encodeRequests,
  encodeRetry,
  errorBytes,
  type Forgotten,
  forgottenDeadBodyBytes,
  type JobTable,
  type MoveFields,
  NONE,
  type NoteFields,
  noteBodyBytes,
  RECORD,
  type RecordBody,
  type Remembered,
  type Request,
  redriveBodyBytes,
  requestsBodyBytes,
  retryBodyBytes,
  type Shape,
  STATE,
} from '@holdfast/core/records';
import type { EndOrders } from './end-orders.js';
import type { RecordSink } from './record-sink.js';

/** Where `previous` is in an item of ACK. */
const ACK_PREVIOUS_AT = 16;
/** Where `endedOrder` is in a MOVE. */
const MOVE_ORDER_AT = 64;
/** How a lease ended is unknown: this stands in the history instead of an error. */
const UNKNOWN_END = errorBytes({
  class: 'HistoryLost',
  message: 'How this attempt ended was written in a part of the log that was damaged and could not be repaired.',
});
const UNKNOWN_WORKER = new TextEncoder().encode('unknown (history lost)');
const REPAIR_ACTION = actionBytes(
  'holdfast repair',
  'The record of this redrive was lost with a damaged part of the log.',
);

export interface LeasedItem {
  readonly slot: number;
  readonly id: number;
  readonly token: number;
}

export interface AckedItem {
  /** NONE for a job whose ENQUEUE was retired. */
  readonly slot: number;
  /** Its `endedOrder` in the source. */
  readonly order: number;
  readonly token: number;
  /** The item as it was written. */
  readonly bytes: Uint8Array;
}

export interface AttemptFacts {
  readonly atMs: number;
  readonly leaseMs: number;
  readonly worker: Uint8Array;
}

/**
 * Writes records and applies each to a table of jobs, as the engine will when it opens the log, so that the table always says what was
 * written. Whoever calls has made sure that the table takes the record. `previous` and `endedOrder` are set anew, because records move.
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
    const made = this.#copy(record);
    this.#table.publish(this.#table.enqueue(fields, shape, made.location, made.recordBytes));
  }

  /** Of a job that the table does not hold. */
  move(record: LogRecord, fields: EnqueueFields, shape: Shape, moved: MoveFields): void {
    const made = this.#copy(record);
    const endedOrder = this.#orders.translated(moved.endedOrder);
    // A death without an order counts as having been where its MOVE lies.
    if (moved.state === STATE.dead && moved.endedOrder === 0) this.#orders.written(record.location, made.location);
    made.view.setBigUint64(made.offset + MOVE_ORDER_AT, BigInt(endedOrder), true);
    this.#table.recreate(fields, shape, { ...moved, endedOrder }, made.location, made.recordBytes);
  }

  forgotten(record: LogRecord, queue: string, read: Forgotten): void {
    const forgotten = {
      completedBelow: this.#orders.translated(read.completedBelow),
      cancelledBelow: this.#orders.translated(read.cancelledBelow),
    };
    const made = this.#copy(record);
    encodeForgotten(made, forgotten, Buffer.from(queue));
    this.#table.forgotten(queue, forgotten, made);
  }

  replace(record: LogRecord, slot: number, fields: EnqueueFields, shape: Shape): void {
    const made = this.#copy(record);
    this.#table.replace(slot, fields, shape, made.location, made.recordBytes);
  }

  /** A REPLACE that is lost, from the copy of its body in a MOVE. */
  replaceAs({ buffer, offset, bodyBytes }: RecordBody, slot: number, fields: EnqueueFields, shape: Shape): void {
    const made = this.#sink.reserve(RECORD.replace, bodyBytes, 0);
    made.buffer.set(buffer.subarray(offset, offset + bodyBytes), made.offset);
    this.#table.replace(slot, fields, shape, made.location, made.recordBytes);
  }

  /** Of a job that the table does not hold. */
  recreateReplaced(record: LogRecord, fields: EnqueueFields, shape: Shape): void {
    const made = this.#copy(record);
    this.#table.recreateReplaced(fields, shape, made.location, made.recordBytes);
  }

  /** A request that is said for the first time comes with the order 0, as it is written. */
  remembered(record: LogRecord, { requests: read, windows }: Remembered): void {
    const requests = read.map((request) => ({ ...request, order: this.#orders.beforeLog(request.order) }));
    const { location } = requests.length === 0 ? this.#copy(record) : this.#writeRequests(requests);
    for (const request of requests) {
      this.#table.requests.restore({ ...request, order: request.order || location }, location);
    }
    for (const window of windows) this.#table.keys.restore(window, location);
  }

  /** @param below an order of the source */
  forgottenDead(queue: string, below: number): void {
    const forgotten = { deadBelow: this.#orders.translated(below) };
    const name = Buffer.from(queue);
    const made = this.#sink.reserve(RECORD.forgottenDead, forgottenDeadBodyBytes(name), 0);
    encodeForgottenDead(made, forgotten, name);
    this.#table.forgottenDead(queue, forgotten, made);
  }

  attempts({ atMs, leaseMs, worker }: AttemptFacts, items: readonly LeasedItem[]): void {
    const { columns } = this.#table;
    const made = this.#sink.reserve(RECORD.attempt, attemptBodyBytes(worker, items.length), 0);
    let at = encodeAttemptHead(made, atMs, leaseMs, worker, items.length);
    for (const { slot, id, token } of items) {
      const attempt = columns.attemptsOf(slot) + 1;
      at = encodeAttemptItem(made.view, at, id, token, attempt, columns.history[slot]!);
    }
    const lease = { worker: this.#worker.decode(worker), atMs, leaseMs, deadlineMs: Number.POSITIVE_INFINITY };
    for (const { slot, token } of items) {
      this.#table.attempt(slot, token, columns.attemptsOf(slot) + 1, made.location, lease);
    }
  }

  /** An attempt whose record is lost. */
  unknownAttempt(item: LeasedItem, atMs: number): void {
    this.attempts({ atMs, leaseMs: 0, worker: UNKNOWN_WORKER }, [item]);
  }

  acks(atMs: number, items: readonly AckedItem[]): void {
    const bytes = items.reduce((sum, item) => sum + item.bytes.length, ACK_HEAD_BYTES);
    const made = this.#sink.reserve(RECORD.ack, bytes, 0);
    let at = encodeAckHead(made, atMs, items.length);
    for (const item of items) {
      made.buffer.set(item.bytes, at);
      made.view.setBigUint64(at + ACK_PREVIOUS_AT, this.#previous(item.slot), true);
      at += item.bytes.length;
    }
    for (const [place, { slot, token, order }] of items.entries()) {
      this.#orders.written(order, made.location + place);
      if (slot === NONE) this.#table.ends.next(made.location);
      else this.#table.ack(slot, token, atMs, made.location);
    }
  }

  retry(record: LogRecord, slot: number, token: number, atMs: number, runAtMs: number): void {
    this.#table.retry(slot, token, runAtMs, atMs, this.#copyAfter(record, slot, 24).location);
  }

  /** @param slot NONE for a job whose ENQUEUE was retired */
  dead(record: LogRecord, slot: number, token: number, atMs: number): void {
    const { location } = this.#copyAfter(record, slot, 24);
    this.#orders.written(record.location, location);
    if (slot !== NONE) this.#table.dead(slot, token, atMs, location);
  }

  /** @param slot NONE for a job whose ENQUEUE was retired */
  withdraw(record: LogRecord, slot: number, token: number, atMs: number): void {
    const { location } = this.#copyAfter(record, slot, 24);
    this.#orders.written(record.location, location);
    if (slot !== NONE) this.#table.withdraw(slot, token, atMs, location);
  }

  release(record: LogRecord, slot: number, token: number, atMs: number, runAtMs: number): void {
    this.#table.release(slot, token, runAtMs, atMs, this.#copyAfter(record, slot, 24).location);
  }

  /** Lines before it that are lost are counted as not kept. */
  note(slot: number, read: NoteFields): void {
    const { columns, leases } = this.#table;
    const before = leases.notes(columns.position[slot]!);
    const fields = { ...read, previous: before?.previous ?? columns.history[slot]!, earlier: before?.linesAt ?? 0 };
    const made = this.#sink.reserve(RECORD.note, noteBodyBytes(fields), 0);
    encodeNote(made, fields);
    this.#table.note(slot, fields, made.location);
  }

  redrive(record: LogRecord, slot: number, atMs: number): void {
    this.#table.redrive(slot, atMs, this.#copyAfter(record, slot, 16).location);
  }

  /** The lease ended in a way that is not known, and the job went on. */
  unknownRetry(slot: number, atMs: number): void {
    const fields = { ...this.#lease(slot, atMs), runAtMs: atMs, cause: CAUSE.failed };
    const made = this.#sink.reserve(RECORD.retry, retryBodyBytes(UNKNOWN_END), 0);
    encodeRetry(made, fields, UNKNOWN_END);
    this.#table.retry(slot, fields.token, atMs, atMs, made.location);
  }

  /** The lease was the last before an operator redrove the job. */
  unknownDeath(slot: number, atMs: number): void {
    const fields = { ...this.#lease(slot, atMs), cause: CAUSE.failed };
    const made = this.#sink.reserve(RECORD.dead, deadBodyBytes(UNKNOWN_END), 0);
    encodeDead(made, fields, UNKNOWN_END);
    this.#table.dead(slot, fields.token, atMs, made.location);
  }

  unknownRedrive(slot: number, atMs: number): void {
    const { id, history } = this.#table.columns;
    const fields = { atMs, id: id[slot]!, previous: history[slot]! };
    const made = this.#sink.reserve(RECORD.redrive, redriveBodyBytes(REPAIR_ACTION), 0);
    encodeRedrive(made, fields, REPAIR_ACTION);
    this.#table.redrive(slot, atMs, made.location);
  }

  #writeRequests(requests: readonly Request[]): LogRecord {
    const made = this.#sink.reserve(RECORD.remembered, requestsBodyBytes(requests), 0);
    encodeRequests(made, requests);
    return made;
  }

  #lease(slot: number, atMs: number) {
    const { id, history } = this.#table.columns;
    return { atMs, id: id[slot]!, token: this.#table.tokenOf(slot), previous: history[slot]! };
  }

  #copyAfter(record: LogRecord, slot: number, previousAt: number): LogRecord {
    const made = this.#copy(record);
    made.view.setBigUint64(made.offset + previousAt, this.#previous(slot), true);
    return made;
  }

  #previous(slot: number): bigint {
    return slot === NONE ? 0n : BigInt(this.#table.columns.history[slot]!);
  }

  #copy({ kind, flags, buffer, offset, bodyBytes }: LogRecord): LogRecord {
    const made = this.#sink.reserve(kind, bodyBytes, flags);
    made.buffer.set(buffer.subarray(offset, offset + bodyBytes), made.offset);
    return made;
  }
}
