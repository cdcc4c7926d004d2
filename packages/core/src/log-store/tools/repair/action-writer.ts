import type { LogRecord } from '../../log/log-record.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { EVENT, rejectsEvent } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import {
  ACTION_PARTS,
  type ActionHead,
  actionBodyBytes,
  actionBytes,
  decodeAction,
  encodeActionHead,
  encodeActionItem,
  queueBytes,
} from '../../state/records/action-records.js';
import { decodePause, decodeResume } from '../../state/records/pause-records.js';
import { RECORD } from '../../state/records/record-kinds.js';
import { copyRecord, type RecordSink } from '../target/record-sink.js';
import { leftOut } from './damaged-record.js';
import type { EndOrders } from './end-orders.js';
import type { Loss } from './loss.js';

type ActionName = keyof typeof ACTION_PARTS;

interface AffectedJob {
  readonly id: number;
  /** NONE if the record finishes a job whose ENQUEUE was retired. */
  readonly slot: number;
}

/**
 * Rewrites action records for jobs and queues. Omits an action that no longer applies because an earlier record was
 * lost.
 */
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

  removeForgotten(slot: number, atMs: number): void {
    const id = this.#table.columns.id[slot]!;
    const by = { actor: 'holdfast repair', reason: 'Retention had already deleted this job.' };
    this.#write('remove', { atMs, priority: 0, from: '', to: '', count: 1, ...by }, [{ id, slot }]);
  }

  /** Rewrites an action on jobs. @returns the time of the record @throws RecordError */
  action(record: LogRecord, kind: ActionName): number {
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
      const wasWaiting = kind === 'runNow' || kind === 'reschedule' || kind === 'reprioritise' || kind === 'transfer';
      this.#loss.unknownJob(id, wasWaiting ? 'waiting' : 'completed');
      return NONE;
    }
    if (!rejectsEvent(columns.state[slot]!, EVENT[kind]) && (kind !== 'expire' || expiries.has(slot))) return slot;
    this.#loss.leftOut.push(leftOut(record, `the record applies ${kind} to job ${id}, whose state does not allow it`));
    return NONE;
  }

  /** Transfers each job from its actual queue, which differs from the record's if an earlier TRANSFER was lost. */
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
    const action = actionBytes(head.actor, head.reason);
    const queues = queueBytes(head.from, head.to);
    const written = this.#sink.reserve(RECORD[kind], actionBodyBytes(parts, action, jobs.length, queues), 0);
    const { location } = written;
    const writer = encodeActionHead(written, parts, { ...head, count: jobs.length }, action, queues);
    for (const { id, slot } of jobs)
      encodeActionItem(writer, parts, id, slot === NONE ? 0 : table.columns.history[slot]!);
    for (const { slot } of jobs) {
      if (slot === NONE) table.ends.next(location);
      else if (kind === 'reschedule') table.reschedule(slot, head.runAtMs!, head.atMs, location);
      else if (kind === 'reprioritise') table.reprioritise(slot, head.priority, location);
      else if (kind === 'transfer') table.transfer(slot, head.from, head.to, location);
      else if (kind === 'remove') table.remove(slot);
      else table[kind](slot, head.atMs, location);
    }
    return location;
  }

  /** @returns the time of the record */
  pause(record: LogRecord): number {
    const { atMs, queue, ...pause } = decodePause(record);
    const { location, recordBytes } = copyRecord(this.#sink, record);
    this.#table.pauses.pause(queue, { ...pause, location, recordBytes });
    return atMs;
  }

  /** @returns the time of the record */
  resume(record: LogRecord): number {
    const { atMs, queue } = decodeResume(record);
    copyRecord(this.#sink, record);
    this.#table.pauses.resume(queue);
    return atMs;
  }
}
