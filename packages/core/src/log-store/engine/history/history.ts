import type {
  Attempt,
  AttemptOutcome,
  CancelCause,
  JobError,
  LogLine,
  OperatorAction,
  Payload,
} from '@holdfast/contract';
import { LineAllowance } from '@holdfast/contract/internal';
import type { RecordSource } from '../../log/log-record.js';
import { ACTION_PARTS, type ActionParts, decodeActionOf } from '../../state/records/action-records.js';
import { decodeDecide } from '../../state/records/decide-record.js';
import {
  type AckItem,
  type AttemptItem,
  attemptItemOf,
  decodeAckItem,
  decodeAttemptHead,
  decodeAttemptItem,
  isResultLost,
} from '../../state/records/lease-records.js';
import { decodeMove, HISTORY_ENTRIES_MAX, moveHistory } from '../../state/records/move-record.js';
import { decodeNote } from '../../state/records/note-record.js';
import { BodyReader, type RecordBody, RecordError, readU64 } from '../../state/records/record-body.js';
import type { HistoryName } from '../../state/records/record-descriptors.js';
import { CAUSE, type Cause, RECORD } from '../../state/records/record-kinds.js';
import { decodeDead, decodeRedrive, decodeRelease, decodeRetry } from '../../state/records/settle-records.js';
import { decodingAt } from '../recovery/corrupt-record.js';

/** Everything that happened to a job after it was enqueued, oldest first. */
export interface JobHistory {
  readonly attempts: Attempt[];
  readonly acts: OperatorAction[];
  readonly result: Payload | undefined;
  readonly resultLost: boolean;
  /** Meaningful only if the job is cancelled. */
  readonly cancelCause: CancelCause;
  /** The most recent error, which is that of a decision if the job is dead without any attempt. */
  readonly lastError: JobError | undefined;
}

/** A record in the log, or a history entry inside a MOVE. */
export type HistoryRecord = RecordBody & { readonly kind: number };

/** Only this many of a job's newest records are read, since a job can be retried indefinitely. */
const RECORDS_READ_MAX = 1000;
/** The lowest valid record location: offset 0 of segment 1. */
const FIRST_LOCATION = 2 ** 32;

type BatchAction = 'cancel' | 'runNow' | 'reschedule' | 'reprioritise' | 'transfer';

/** The kinds that a history link can point to. */
type ChainKind = (typeof RECORD)[HistoryName | 'move'];

/** How an attempt ended. The walk goes backwards, so it finds the end before the start. */
interface End {
  readonly endedAtMs: number;
  readonly outcome: AttemptOutcome;
  readonly error?: JobError;
}

/** The progress and log lines of one attempt. `told` counts all reported lines, including dropped ones. */
interface Notes {
  readonly told: number;
  readonly progress: string;
  readonly lines: readonly LogLine[];
}

/**
 * Reads a job's history by following its chain of records backwards.
 * @throws LogCorruptError if a record in the chain is damaged
 */
export function readHistory(log: RecordSource, id: number, lastLocation: number): JobHistory {
  const walk = new HistoryWalk(id);
  let location = lastLocation;
  for (let read = 0; location !== 0 && read < RECORDS_READ_MAX; read++) location = stepAt(log, walk, location);
  return walk.history();
}

/** The job's most recent error. Searches only as many records as compaction would keep. */
export function readLastError(log: RecordSource, lastLocation: number, id: number): JobError | undefined {
  const walk = new HistoryWalk(id, 'withoutLines');
  let location = lastLocation;
  for (let read = 0; location !== 0 && read < HISTORY_ENTRIES_MAX; read++) {
    location = stepAt(log, walk, location);
    if (walk.lastError !== undefined) return walk.lastError;
  }
  return undefined;
}

/** The last entry of the job's `attemptLog`, without its texts. Reads no record before the start of that attempt. */
export function readLastAttempt(log: RecordSource, lastLocation: number, id: number): Attempt | undefined {
  const walk = new HistoryWalk(id, 'onlyTimes');
  let location = lastLocation;
  for (let read = 0; location !== 0 && read < RECORDS_READ_MAX && walk.lastAttempt === undefined; read++) {
    location = stepAt(log, walk, location);
  }
  return walk.lastAttempt;
}

function stepAt(log: RecordSource, walk: HistoryWalk, location: number): number {
  const record = log.readRecord(location);
  return decodingAt(location, () => checkedLink(location, walk.step(record)));
}

/**
 * Validates the link from the record at `location` to its predecessor. A valid checksum does not rule out a cycle,
 * which would block the engine forever.
 * @returns `previous`
 * @throws RecordError unless the link is 0 or points to an earlier location
 */
export function checkedLink(location: number, previous: number): number {
  if (previous === 0 || (previous >= FIRST_LOCATION && previous < location)) return previous;
  throw new RecordError('has an invalid link to the previous record');
}

/** Builds a job's history from its records, which must be supplied newest first. */
export class HistoryWalk {
  lastError: JobError | undefined;
  readonly #id: number;
  readonly #attempts: Attempt[] = [];
  readonly #actions: OperatorAction[] = [];
  #result: Payload | undefined;
  #resultLost = false;
  #cancelCause: JobHistory['cancelCause'] = 'operator';
  #end: End | undefined;
  #notes: Notes | undefined;
  readonly #allowance: LineAllowance | undefined;
  readonly #withTexts: boolean;

  /** @param of `withoutTexts` skips errors and results, and `onlyTimes` skips log lines too */
  constructor(id: number, of: 'full' | 'withoutLines' | 'withoutTexts' | 'onlyTimes' = 'full') {
    this.#id = id;
    this.#allowance = of === 'full' || of === 'withoutTexts' ? new LineAllowance() : undefined;
    this.#withTexts = of === 'full' || of === 'withoutLines';
  }

  /** Valid until `history` is called. */
  get lastAttempt(): Attempt | undefined {
    return this.#attempts[0];
  }

  history(): JobHistory {
    const attempts = this.#attempts.reverse();
    const actions = this.#actions.reverse();
    return {
      attempts,
      acts: actions,
      result: this.#result,
      resultLost: this.#resultLost,
      cancelCause: this.#cancelCause,
      lastError: this.lastError,
    };
  }

  /** Consumes one record. @returns the location of the job's previous record, or 0 */
  step(record: HistoryRecord): number {
    const step = HistoryWalk.#STEPS[record.kind as ChainKind];
    if (step === undefined) throw new RecordError(`has kind ${record.kind}, which is not valid in a job's history`);
    return step(this, record);
  }

  static readonly #STEPS: Record<ChainKind, (walk: HistoryWalk, record: HistoryRecord) => number> = {
    [RECORD.attempt]: (walk, record) => walk.#begun(record),
    [RECORD.ack]: (walk, record) => walk.#acked(record),
    [RECORD.retry]: (walk, record) => walk.#failed(decodeRetry(record, walk.#withTexts)),
    [RECORD.dead]: (walk, record) => walk.#failed(decodeDead(record, walk.#withTexts)),
    [RECORD.withdraw]: (walk, record) => walk.#withdrawn(record),
    [RECORD.release]: (walk, record) => walk.#released(record),
    [RECORD.note]: (walk, record) => walk.#noted(record),
    [RECORD.redrive]: (walk, record) => walk.#redriven(record),
    [RECORD.decide]: (walk, record) => walk.#decided(record),
    [RECORD.move]: (walk, record) => walk.#moved(record),
    [RECORD.cancel]: (walk, record) => walk.#cancelled(record),
    [RECORD.runNow]: (walk, record) => walk.#action('runNow', record).previous,
    [RECORD.reschedule]: (walk, record) => walk.#action('reschedule', record).previous,
    [RECORD.reprioritise]: (walk, record) => walk.#action('reprioritise', record).previous,
    [RECORD.transfer]: (walk, record) => walk.#action('transfer', record).previous,
    [RECORD.expire]: (walk, record) => walk.#expired(record),
  };

  #cancelled(record: HistoryRecord): number {
    const { atMs, previous } = this.#action('cancel', record);
    // Ends the attempt that the walk reaches next, unless that attempt has an end record of its own.
    this.#end = { endedAtMs: atMs, outcome: 'cancelled' };
    return previous;
  }

  #expired(record: HistoryRecord): number {
    this.#cancelCause = 'expired';
    return this.#item(record, ACTION_PARTS.expire).previous;
  }

  #action(action: BatchAction, record: HistoryRecord): { atMs: number; previous: number } {
    const { atMs, actor, reason, priority, from, to, previous } = this.#item(record, ACTION_PARTS[action]);
    const why = reason === '' ? {} : { reason };
    const number = action === 'reprioritise' ? { priority } : {};
    const queues = action === 'transfer' ? { fromQueue: from, toQueue: to } : {};
    this.#actions.push({ act: action, atMs, actor, ...why, ...number, ...queues });
    return { atMs, previous };
  }

  #item(record: HistoryRecord, parts: ActionParts) {
    return decodeActionOf(record, parts, this.#id);
  }

  /** A MOVE contains all earlier history, so the chain ends here. */
  #moved(record: HistoryRecord): number {
    const move = decodeMove(record);
    this.#own(readU64(record.view, move.enqueue.offset));
    for (const entry of moveHistory(record, move)) {
      if (entry.kind === RECORD.move) throw new RecordError('contains another MOVE in its history');
      this.step(entry);
    }
    return 0;
  }

  #begun(record: HistoryRecord): number {
    const head = decodeAttemptHead(record);
    const item: AttemptItem = { id: 0, token: 0, attempt: 0, previous: 0 };
    decodeAttemptItem(record.view, attemptItemOf(this.#id, record.view, head), item);
    const { atMs, worker } = head;
    const end = this.#end ?? { outcome: 'running' as const };
    this.#attempts.push({ attempt: item.attempt, worker, startedAtMs: atMs, ...end, ...shownNotes(this.#notes) });
    this.#end = undefined;
    this.#notes = undefined;
    return item.previous;
  }

  #acked(record: HistoryRecord): number {
    const reader = new BodyReader(record);
    const endedAtMs = reader.u64();
    const count = reader.u32();
    const item: AckItem = { id: 0, token: 0, previous: 0, result: undefined, resultBytes: 0 };
    for (let index = 0; index < count; index++) {
      decodeAckItem(reader, item, this.#withTexts);
      if (item.id !== this.#id) continue;
      this.#result = item.result;
      this.#resultLost = this.#withTexts && isResultLost(item);
      this.#end = { endedAtMs, outcome: 'completed' };
      return item.previous;
    }
    throw new RecordError(`does not refer to job ${this.#id}`);
  }

  #failed(fields: { id: number; atMs: number; previous: number; cause: Cause; error: JobError }): number {
    this.#own(fields.id);
    this.lastError ??= fields.error;
    this.#end = { endedAtMs: fields.atMs, outcome: outcomeOf(fields.cause), error: fields.error };
    return fields.previous;
  }

  #withdrawn(record: HistoryRecord): number {
    const { id, atMs, previous, error } = decodeDead(record, true);
    this.#own(id);
    this.#cancelCause = 'handler';
    this.#end = { endedAtMs: atMs, outcome: 'cancelled', error };
    return previous;
  }

  #released(record: HistoryRecord): number {
    const { id, atMs, previous } = decodeRelease(record);
    this.#own(id);
    this.#end = { endedAtMs: atMs, outcome: 'released' };
    return previous;
  }

  /**
   * Follows `earlier` while more log lines are needed, and otherwise `previous`, which skips the attempt's other notes.
   */
  #noted(record: HistoryRecord): number {
    const { id, previous, earlier, told, progress, lines } = decodeNote(record);
    this.#own(id);
    const kept = this.#allowance?.take(lines) ?? [];
    const after = this.#notes ?? { told, progress, lines: [] };
    this.#notes = { ...after, lines: [...kept, ...after.lines] };
    const isEnough = this.#allowance?.isUsedUp ?? true;
    return earlier === 0 || isEnough ? previous : earlier;
  }

  #redriven(record: HistoryRecord): number {
    const { id, atMs, previous, actor, reason } = decodeRedrive(record);
    this.#own(id);
    this.#actions.push({ act: 'redrive', atMs, actor, ...(reason === '' ? {} : { reason }) });
    return previous;
  }

  #decided(record: HistoryRecord): number {
    const decided = decodeDecide(record);
    this.#own(decided.id);
    if (decided.outcome === 'cancelled') this.#cancelCause = 'dependency';
    if (decided.outcome === 'dead') this.lastError ??= decided.error;
    return decided.previous;
  }

  #own(id: number): void {
    if (id !== this.#id) throw new RecordError(`refers to job ${id}, but job ${this.#id} was expected`);
  }
}

function outcomeOf(cause: Cause): AttemptOutcome {
  if (cause === CAUSE.leaseExpired) return 'leaseExpired';
  return cause === CAUSE.processEnded ? 'processEnded' : 'failed';
}

function shownNotes(notes: Notes | undefined): Pick<Attempt, 'progress' | 'lines' | 'droppedLines'> {
  if (notes === undefined) return {};
  const { told, progress, lines } = notes;
  return {
    ...(progress === '' ? {} : { progress }),
    ...(lines.length === 0 ? {} : { lines }),
    ...(told > lines.length ? { droppedLines: told - lines.length } : {}),
  };
}
