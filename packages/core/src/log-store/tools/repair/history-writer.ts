import { requireSkippable } from '../../engine/recovery/corrupt-record.js';
import type { LogRecord } from '../../log/log-record.js';
import { NONE } from '../../state/jobs/job-columns.js';
import { EVENT, rejectsEvent, STATE, stateName } from '../../state/jobs/job-state.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { decodeDecide } from '../../state/records/decide-record.js';
import { type EnqueueFields, readEnqueue } from '../../state/records/enqueue-record.js';
import { decodeEntryHead } from '../../state/records/entry-record.js';
import { decodeForgotten, decodeForgottenDead } from '../../state/records/forgotten-record.js';
import {
  type AttemptItem,
  ackItems,
  ackTimeMs,
  attemptItems,
  attemptWorker,
  decodeAttemptHead,
} from '../../state/records/lease-records.js';
import { decodeMove } from '../../state/records/move-record.js';
import { decodeNote } from '../../state/records/note-record.js';
import { RecordError } from '../../state/records/record-body.js';
import { RECORD_DESCRIPTORS, recordName } from '../../state/records/record-descriptors.js';
import type { RecordName } from '../../state/records/record-kinds.js';
import { decodeRemembered } from '../../state/records/remembered-record.js';
import { decodeDead, decodeRedrive, decodeRelease, decodeRetry } from '../../state/records/settle-records.js';
import type { RecordSink } from '../target/record-sink.js';
import { ActionWriter } from './action-writer.js';
import { type AckedItem, AppliedRecords, type AttemptFacts, type LeasedItem } from './applied-records.js';
import { decoding, leftOut } from './damaged-record.js';
import { EndOrders } from './end-orders.js';
import type { SurvivingEntries } from './entry-survey.js';
import { type FlowRecovery, writeFlowRecovery } from './flow-survey.js';
import type { OrphanedLease } from './lease-survey.js';
import type { LastKnown, Loss } from './loss.js';

/** What the first pass over the log found. */
export interface FirstPassResult {
  readonly orphans: readonly OrphanedLease[];
  /** Ascending. */
  readonly namedOrders: ArrayLike<number>;
  readonly entries: SurvivingEntries;
  readonly flows: FlowRecovery;
}

/**
 * The second pass of a repair: rewrites each surviving record so that the result is a log that the engine accepts. If
 * later records depend on a lost one, it writes and reports a placeholder: an attempt whose end survived, a failure for
 * a job that was leased again, or a death or redrive that later records imply.
 *
 * The records of a job whose ENQUEUE is lost are dropped, until a MOVE or REPLACE supplies the entire job.
 */
export class HistoryWriter {
  readonly #table: JobTable;
  readonly #write: AppliedRecords;
  readonly #actions: ActionWriter;
  readonly #loss: Loss;
  readonly #orphans: readonly OrphanedLease[];
  readonly #entries: SurvivingEntries;
  /** By job id: the end order of the job's last death in the source log. */
  readonly #deathOrders = new Map<number, number>();
  /** By queue: the source log had deleted the dead jobs with a lower end order. */
  readonly #deadBelow = new Map<string, number>();
  /** The same for jobs with a group. */
  readonly #groupedBelow = new Map<string, number>();
  #nextOrphan = 0;
  /** The highest token written so far. */
  #lastToken = 0;
  /** Statistics on all attempts read, including dropped ones. */
  readonly read = { attempts: 0, lastToken: 0 };
  #lastAtMs = 0;

  constructor(table: JobTable, sink: RecordSink, loss: Loss, { orphans, namedOrders, entries }: FirstPassResult) {
    this.#table = table;
    const orders = new EndOrders(namedOrders);
    this.#write = new AppliedRecords(sink, table, orders);
    this.#actions = new ActionWriter(table, sink, loss, orders);
    this.#loss = loss;
    this.#orphans = orphans;
    this.#entries = entries;
  }

  /** Counts the orphaned leases with tokens strictly between the two bounds. */
  orphansBetween(after: number, before: number): number {
    return this.#orphans.filter(({ token }) => token > after && token < before).length;
  }

  record(record: LogRecord): void {
    const name = recordName(record.kind);
    if (name === undefined) {
      requireSkippable(record);
      this.#loss.skipped.records++;
      return;
    }
    decoding(
      () => this.#writers[name](record),
      (problem) => this.#loss.leftOut.push(leftOut(record, problem)),
    );
  }

  /**
   * Deletes the dead jobs that the source log had deleted. This must come last, because a later record may show that a
   * job ran again after a lost redrive. Deaths whose records were lost share one order that no bound can separate, so
   * those jobs are removed individually.
   */
  finish(): void {
    const table = this.#table;
    for (const [queue, below] of this.#deadBelow)
      this.#write.forgottenDead(queue, below, this.#groupedBelow.get(queue)!);
    for (const [id, order] of this.#deathOrders) {
      const slot = table.ids.find(id);
      if (slot === NONE || this.#stateOf(slot) !== STATE.dead) continue;
      const bounds = table.groups.keyOfJob(slot) === undefined ? this.#deadBelow : this.#groupedBelow;
      if (order < (bounds.get(table.shapeOf(slot).queue) ?? 0)) this.#actions.removeForgotten(slot, this.#lastAtMs);
    }
  }

  recoverFlows(flows: FlowRecovery): void {
    this.#loss.lostFlows = writeFlowRecovery(flows, this.#table, this.#write, this.#lastAtMs);
  }

  readonly #writers: Readonly<Record<RecordName, (record: LogRecord) => void>> = {
    enqueue: (record) => this.#enqueue(record),
    attempt: (record) => this.#attempt(record),
    ack: (record) => this.#ack(record),
    retry: (record) => {
      const { id, token, atMs, runAtMs } = decodeRetry(record, false);
      const slot = this.#leased(record, { id, token }, atMs, 'waiting');
      if (slot !== NONE) this.#write.retry(record, slot, token, atMs, runAtMs);
    },
    dead: (record) => {
      const { id, token, atMs } = decodeDead(record, false);
      const slot = this.#leased(record, { id, token }, atMs, 'dead');
      if (slot !== NONE || this.#isRetired(id)) this.#write.dead(record, slot, token, atMs);
      if (slot !== NONE) this.#deathOrders.set(id, record.location);
    },
    withdraw: (record) => {
      const { id, token, atMs } = decodeDead(record, false);
      const slot = this.#leased(record, { id, token }, atMs, 'completed');
      if (slot !== NONE || this.#isRetired(id)) this.#write.withdraw(record, slot, token, atMs);
    },
    release: (record) => {
      const { id, token, atMs, runAtMs } = decodeRelease(record);
      const slot = this.#leased(record, { id, token }, atMs, 'waiting');
      if (slot !== NONE) this.#write.release(record, slot, token, atMs, runAtMs);
    },
    note: (record) => {
      const note = decodeNote(record);
      const slot = this.#leased(record, note, note.atMs, 'leased');
      if (slot !== NONE) this.#write.note(slot, note);
    },
    redrive: (record) => this.#redrive(record),
    position: (record) => this.#write.position(record),
    extend: (record) => this.#write.extend(record),
    mark: (record) => this.#write.mark(record),
    runMeta: (record) => this.#write.runMeta(record),
    correction: (record) => this.#write.correction(record),
    decide: (record) => this.#decide(record),
    cancel: (record) => this.#advanceTo(this.#actions.action(record, 'cancel')),
    runNow: (record) => this.#advanceTo(this.#actions.action(record, 'runNow')),
    reprioritise: (record) => this.#advanceTo(this.#actions.action(record, 'reprioritise')),
    reschedule: (record) => this.#advanceTo(this.#actions.action(record, 'reschedule')),
    transfer: (record) => this.#advanceTo(this.#actions.action(record, 'transfer')),
    expire: (record) => this.#advanceTo(this.#actions.action(record, 'expire')),
    remove: (record) => this.#advanceTo(this.#actions.action(record, 'remove')),
    pause: (record) => this.#advanceTo(this.#actions.pause(record)),
    resume: (record) => this.#advanceTo(this.#actions.resume(record)),
    replace: (record) => this.#replace(record),
    move: (record) => this.#move(record),
    remembered: (record) => this.#write.remembered(record, decodeRemembered(record, 0)),
    forgotten: (record) => {
      const { queue, ...forgotten } = decodeForgotten(record);
      this.#write.forgotten(record, queue, forgotten);
    },
    forgottenDead: (record) => {
      const { queue, deadBelow, groupedBelow = deadBelow } = decodeForgottenDead(record);
      this.#groupedBelow.set(queue, Math.max(groupedBelow, this.#groupedBelow.get(queue) ?? 0));
      this.#deadBelow.set(queue, Math.max(deadBelow, this.#deadBelow.get(queue) ?? 0));
    },
    entry: (record) => {
      decodeEntryHead(record);
      if (this.#entries.locations.has(record.location)) this.#write.unchanged(record);
    },
    usage: (record) => {
      RECORD_DESCRIPTORS.usage.decode(record);
      this.#write.unchanged(record);
    },
    // A receipt matters only to running processes, so it is dropped. Decoding it still reports a damaged one.
    receipt: (record) => void RECORD_DESCRIPTORS.receipt.decode(record),
  };

  /** A MOVE of a known job is redundant. For an unknown job it supplies everything needed. */
  #move(record: LogRecord): void {
    const table = this.#table;
    const move = decodeMove(record);
    const fields = readEnqueue(move.enqueue);
    const slot = table.ids.find(fields.id);
    if (slot === NONE) {
      const shape = table.shapes.internRecord(move.enqueue);
      this.#write.move(record, fields, shape, move);
      this.#loss.foundJob(fields.id);
      if (move.state === STATE.dead) this.#deathOrders.set(fields.id, move.endedOrder || record.location);
      this.#lastToken = Math.max(this.#lastToken, move.token);
    } else if (!isSameState(this.#stateOf(slot), move.state)) {
      const problem = `the record describes job ${fields.id} as ${stateName(move.state)}, but the records that led to that are lost`;
      this.#loss.leftOut.push(leftOut(record, problem));
    } else if (move.historyCount === 0 && this.#wasReplaced(slot, fields)) {
      // The job has no history since the lost REPLACE, so the REPLACE can be written here.
      const shape = table.shapes.internRecord(move.enqueue);
      this.#write.replaceAs(move.enqueue, slot, fields, shape);
    }
  }

  /** Detects a lost REPLACE of a waiting job: no other record changes these fields. */
  #wasReplaced(slot: number, { enqueuedAtMs, payloadBytes }: EnqueueFields): boolean {
    const { columns } = this.#table;
    if (rejectsEvent(this.#stateOf(slot), EVENT.replace)) return false;
    return enqueuedAtMs !== columns.enqueuedAtMs[slot] || payloadBytes !== columns.payloadBytes.at(slot);
  }

  #enqueue(record: LogRecord): void {
    const table = this.#table;
    const fields = readEnqueue(record);
    const shape = table.shapes.internRecord(record);
    if (fields.id < table.nextId) throw new RecordError(`enqueues job ${fields.id}, but that id was already used`);
    this.#write.enqueue(record, fields, shape);
    this.#lastAtMs = fields.enqueuedAtMs;
  }

  /**
   * A REPLACE holds the entire job, so it applies even if earlier records are lost. It never revives a finished job.
   */
  #replace(record: LogRecord): void {
    const table = this.#table;
    const fields = readEnqueue(record);
    this.#lastAtMs = fields.enqueuedAtMs;
    const shape = table.shapes.internRecord(record);
    const slot = table.ids.find(fields.id);
    if (slot === NONE) {
      this.#write.recreateReplaced(record, fields, shape);
      this.#loss.foundJob(fields.id);
    } else if (rejectsEvent(table.columns.state[slot]!, EVENT.replace)) {
      const problem = `the record replaces job ${fields.id}, which is ${stateName(table.columns.state[slot]!)} because earlier records are lost`;
      this.#loss.leftOut.push(leftOut(record, problem));
    } else {
      this.#write.replace(record, slot, fields, shape);
    }
  }

  #attempt(record: LogRecord): void {
    const { atMs, leaseMs } = decodeAttemptHead(record);
    this.#lastAtMs = atMs;
    const facts = { atMs, leaseMs, worker: attemptWorker(record) };
    let leased: LeasedItem[] = [];
    for (const item of attemptItems(record)) {
      this.read.attempts++;
      this.read.lastToken = item.token;
      if (this.#hasOrphanBefore(item.token)) leased = this.#writeAttempts(facts, leased);
      this.#adoptOrphansBefore(item.token);
      const slot = this.#claimable(item);
      if (slot === NONE || leased.some((other) => other.slot === slot)) continue;
      leased.push({ slot, id: item.id, token: item.token });
      this.#lastToken = item.token;
      this.#compareAttempt(slot, item);
    }
    this.#writeAttempts(facts, leased);
  }

  #writeAttempts(facts: AttemptFacts, leased: readonly LeasedItem[]): LeasedItem[] {
    if (leased.length > 0) this.#write.attempts(facts, leased);
    return [];
  }

  #compareAttempt(slot: number, { id, attempt: written }: AttemptItem): void {
    const counted = this.#table.columns.attemptsOf(slot) + 1;
    if (counted === written) this.#loss.attemptCounts.delete(id);
    else this.#loss.attemptCounts.set(id, { id, written, counted });
  }

  #ack(record: LogRecord): void {
    const atMs = ackTimeMs(record);
    const acked = new Map<number, AckedItem>();
    let nextOrder = record.location;
    for (const { id, token, bytes } of ackItems(record)) {
      const order = nextOrder++;
      const slot = this.#leased(record, { id, token }, atMs, 'completed');
      if (acked.has(id) || (slot === NONE && !this.#isRetired(id))) continue;
      acked.set(id, { slot, order, token, bytes });
    }
    if (acked.size > 0) this.#write.acks(atMs, [...acked.values()]);
  }

  #redrive(record: LogRecord): void {
    const { id, atMs, groupPosition } = decodeRedrive(record);
    this.#lastAtMs = atMs;
    const slot = this.#find(id, 'waiting');
    if (slot === NONE) return;
    if (this.#stateOf(slot) === STATE.leased) {
      this.#write.unknownDeath(slot, atMs);
      this.#loss.historyGaps.push({ id, what: 'death' });
    }
    if (this.#stateOf(slot) === STATE.dead) this.#write.redrive(record, slot, atMs, groupPosition);
    else
      this.#loss.leftOut.push(
        leftOut(record, `the record redrives job ${id}, which is already waiting because its DEAD record is lost`),
      );
  }

  #decide(record: LogRecord): void {
    const decided = decodeDecide(record);
    const { id, outcome, atMs } = decided;
    this.#lastAtMs = atMs;
    const slot = this.#find(id, outcome === 'dead' ? outcome : outcome === 'cancelled' ? 'completed' : 'waiting');
    if (slot === NONE) {
      if (this.#isRetired(id)) this.#write.decide(record, slot, decided);
    } else if (this.#table.acceptsDecision(slot, decided)) {
      this.#write.decide(record, slot, decided);
      if (outcome === 'dead') this.#deathOrders.set(id, record.location);
    } else {
      this.#loss.leftOut.push(leftOut(record, `the record makes job ${id} ${outcome}, whose state does not allow it`));
    }
  }

  /** Writes any placeholders needed to make a job claimable. @returns its slot, or NONE if it cannot be leased */
  #claimable({ id, token }: OrphanedLease): number {
    const slot = this.#find(id, 'leased');
    if (slot === NONE) return NONE;
    if (token <= this.#lastToken || this.#stateOf(slot) === STATE.completed) return NONE;
    if (this.#stateOf(slot) === STATE.leased) {
      this.#write.unknownRetry(slot, this.#lastAtMs);
      this.#loss.historyGaps.push({ id, what: 'end of an attempt' });
    }
    if (this.#stateOf(slot) === STATE.dead) {
      this.#write.unknownRedrive(slot, this.#lastAtMs);
      this.#loss.historyGaps.push({ id, what: 'redrive' });
    }
    return slot;
  }

  /** The slot of the job that holds this lease, or NONE. */
  #leased(record: LogRecord, { id, token }: OrphanedLease, atMs: number, then: LastKnown): number {
    this.#lastAtMs = atMs;
    this.#adoptOrphansBefore(token + 1);
    const slot = this.#find(id, then);
    if (slot === NONE) return NONE;
    if (this.#stateOf(slot) === STATE.leased && this.#table.tokenOf(slot) === token) return slot;
    this.#loss.leftOut.push(leftOut(record, `the record ends a lease that job ${id} no longer holds`));
    return NONE;
  }

  #hasOrphanBefore(token: number): boolean {
    return (this.#orphans[this.#nextOrphan]?.token ?? token) < token;
  }

  #adoptOrphansBefore(token: number): void {
    while (this.#hasOrphanBefore(token)) {
      const orphan = this.#orphans[this.#nextOrphan++];
      const slot = orphan === undefined ? NONE : this.#table.ids.find(orphan.id);
      // A job without an ENQUEUE is reported when the record that ends its lease is processed.
      if (orphan === undefined || slot === NONE || this.#claimable(orphan) === NONE) continue;
      this.#write.unknownAttempt({ slot, ...orphan }, this.#lastAtMs);
      this.#lastToken = orphan.token;
      this.#loss.historyGaps.push({ id: orphan.id, what: 'start of an attempt' });
    }
  }

  #find(id: number, lastKnown: LastKnown): number {
    const slot = this.#table.ids.find(id);
    if (slot === NONE) this.#loss.unknownJob(id, lastKnown);
    return slot;
  }

  #isRetired(id: number): boolean {
    return id < this.#loss.retiredBelowId && this.#table.ids.find(id) === NONE;
  }

  #stateOf(slot: number): number {
    return this.#table.columns.state[slot]!;
  }

  #advanceTo(atMs: number): void {
    this.#lastAtMs = atMs;
  }
}

/** Treats ready and scheduled as equal, because becoming due is not recorded. */
function isSameState(one: number, other: number): boolean {
  const waits = (state: number) => state === STATE.ready || state === STATE.scheduled;
  return one === other || (waits(one) && waits(other));
}
