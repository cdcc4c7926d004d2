import type { LogRecord } from '@holdfast/core/log';
import {
  ACTION_PARTS,
  type ActionHead,
  actionBodyBytes,
  actionBytes,
  decodeAction,
  decodePause,
  decodeResume,
  EVENT,
  encodeActionHead,
  encodeActionItem,
  type JobTable,
  NONE,
  queueBytes,
  RECORD,
  rejectsEvent,
} from '@holdfast/core/records';
import { leftOut } from './damaged-record.js';
import type { EndOrders } from './end-orders.js';
import type { Loss } from './loss.js';
import type { RecordSink } from './record-sink.js';

type ActionName = keyof typeof ACTION_PARTS;

interface AffectedJob {
  readonly id: number;
  /** NONE for the end of a job whose ENQUEUE was retired. */
  readonly slot: number;
}

const KINDS = new Map<number, ActionName>([
  [RECORD.cancel, 'cancel'],
  [RECORD.runNow, 'runNow'],
  [RECORD.reprioritise, 'reprioritise'],
  [RECORD.transfer, 'transfer'],
  [RECORD.remove, 'remove'],
  [RECORD.expire, 'expire'],
]);

/** Writes anew what was done to jobs and queues from outside. What no longer fits a job, since a record of it is lost, is left out. */
export class ActionWriter {
  readonly #table: JobTable;
  readonly #sink: RecordSink;
  readonly #loss: Loss;
  readonly #orders: EndOrders;

  constructor(table: JobTable, sink: RecordSink, loss: Loss, orders: EndOrders) {
    this.#table = table;
    this.#sink = sink;
    this.#loss = loss;
    this.#orders = orders;
  }

  /** @returns when it was, or `undefined` for a record that is none of these. @throws RecordError */
  record(record: LogRecord): number | undefined {
    const kind = KINDS.get(record.kind);
    if (kind !== undefined) return this.#act(record, kind);
    if (record.kind === RECORD.pause) return this.#pause(record);
    if (record.kind === RECORD.resume) return this.#resume(record);
    return undefined;
  }

  removeForgotten(slot: number, atMs: number): void {
    const id = this.#table.columns.id[slot]!;
    const by = { actor: 'holdfast repair', reason: 'It had been forgotten.' };
    this.#write('remove', { atMs, priority: 0, from: '', to: '', count: 1, ...by }, [{ id, slot }]);
  }

  #act(record: LogRecord, kind: ActionName): number {
    const { items, ...head } = decodeAction(record, ACTION_PARTS[kind]);
    const isEnd = kind === 'cancel' || kind === 'expire';
    const jobs = items
      .map(({ id }, place) => ({ id, slot: this.#fitting(record, kind, id), order: record.location + place }))
      .filter(({ id, slot }) => slot !== NONE || (isEnd && this.#isRetired(id)));
    if (kind === 'transfer') this.#transfer(head, jobs);
    else if (jobs.length > 0) {
      const location = this.#write(kind, head, jobs);
      if (isEnd) for (const [place, { order }] of jobs.entries()) this.#orders.written(order, location + place);
    }
    return head.atMs;
  }

  #isRetired(id: number): boolean {
    return id < this.#loss.retiredBelowId && this.#table.ids.find(id) === NONE;
  }

  #fitting(record: LogRecord, kind: ActionName, id: number): number {
    const { ids, columns, expiries } = this.#table;
    const slot = ids.find(id);
    if (slot === NONE) {
      const wasWaiting = kind === 'runNow' || kind === 'reprioritise' || kind === 'transfer';
      this.#loss.unknownJob(id, wasWaiting ? 'waiting' : 'completed');
      return NONE;
    }
    if (!rejectsEvent(columns.state[slot]!, EVENT[kind]) && (kind !== 'expire' || expiries.has(slot))) return slot;
    this.#loss.leftOut.push(leftOut(record, `the record says ${kind} of job ${id}, which is not in a state for that`));
    return NONE;
  }

  /** Each from where it is: a job whose earlier TRANSFER is lost is in another queue than the record says. */
  #transfer(head: ActionHead, jobs: readonly AffectedJob[]): void {
    const queueOf = ({ slot }: AffectedJob) => this.#table.shapeOf(slot).queue;
    for (const from of new Set(jobs.map(queueOf))) {
      const there = jobs.filter((job) => queueOf(job) === from);
      if (from !== head.to) this.#write('transfer', { ...head, from }, there);
    }
  }

  /** @returns the location of the record */
  #write(kind: ActionName, head: ActionHead, jobs: readonly AffectedJob[]): number {
    const table = this.#table;
    const parts = ACTION_PARTS[kind];
    const act = actionBytes(head.actor, head.reason);
    const queues = queueBytes(head.from, head.to);
    const made = this.#sink.reserve(RECORD[kind], actionBodyBytes(parts, act, jobs.length, queues), 0);
    const { location } = made;
    const writer = encodeActionHead(made, parts, { ...head, count: jobs.length }, act, queues);
    for (const { id, slot } of jobs)
      encodeActionItem(writer, parts, id, slot === NONE ? 0 : table.columns.history[slot]!);
    for (const { slot } of jobs) {
      if (slot === NONE) table.ends.next(location);
      else if (kind === 'reprioritise') table.reprioritise(slot, head.priority, location);
      else if (kind === 'transfer') table.transfer(slot, head.from, head.to, location);
      else if (kind === 'remove') table.remove(slot);
      else table[kind](slot, head.atMs, location);
    }
    return location;
  }

  #pause(record: LogRecord): number {
    const { atMs, queue, ...pause } = decodePause(record);
    const { location, recordBytes } = this.#copy(record);
    this.#table.pauses.pause(queue, { ...pause, location, recordBytes });
    return atMs;
  }

  #resume(record: LogRecord): number {
    const { atMs, queue } = decodeResume(record);
    this.#copy(record);
    this.#table.pauses.resume(queue);
    return atMs;
  }

  #copy({ kind, flags, buffer, offset, bodyBytes }: LogRecord): LogRecord {
    const made = this.#sink.reserve(kind, bodyBytes, flags);
    made.buffer.set(buffer.subarray(offset, offset + bodyBytes), made.offset);
    return made;
  }
}
