import type { JobError } from '@holdfast/contract';
import { STATE } from '../jobs/job-state.js';
import {
  ACTION_PARTS,
  type ActionHead,
  type ActionParts,
  actionBytes,
  actionJobs,
  decodeAction,
  decodeActionHead,
  encodeSingleAction,
} from './action-records.js';
import { decodeCorrection } from './correction-record.js';
import { type DecidedOutcome, decideBodyBytes, decidedJob, decodeDecide, encodeDecide } from './decide-record.js';
import { readEnqueue } from './enqueue-record.js';
import { decodeEntry } from './entry-record.js';
import { decodeExtend } from './extend-record.js';
import { decodeForgotten, decodeForgottenDead } from './forgotten-record.js';
import {
  ACK_HEAD_BYTES,
  type AckedResult,
  type AttemptHead,
  type AttemptItem,
  ackItemBytes,
  ackItems,
  attemptBodyBytes,
  attemptItems,
  decodeAck,
  decodeAttemptHead,
  encodeAckHead,
  encodeAckItem,
  encodeAttemptHead,
  encodeAttemptItem,
  extractAck,
  extractAttempt,
} from './lease-records.js';
import { decodeMark } from './mark-record.js';
import { decodeMove, type HistoryEntry } from './move-record.js';
import { decodeNote, encodeNote, type NoteFields, noteBodyBytes, notedJob } from './note-record.js';
import { decodePause, decodeResume } from './pause-records.js';
import { decodePosition } from './position-record.js';
import { decodeReceipt } from './receipt-record.js';
import { BodyReader, bytesOf, type JobEntry, newBody, type RecordBody, writeU64 } from './record-body.js';
import { RECORD, type RecordName } from './record-kinds.js';
import { decodeRemembered } from './remembered-record.js';
import { decodeRunMeta } from './run-meta-record.js';
import {
  type DeadFields,
  deadBodyBytes,
  decodeDead,
  decodeRedrive,
  decodeRelease,
  decodeRetry,
  encodeDead,
  encodeRedrive,
  encodeRelease,
  encodeRetry,
  errorBytes,
  RELEASE_BODY_BYTES,
  type ReleaseFields,
  type RetryFields,
  redriveBodyBytes,
  redrivenJob,
  retryBodyBytes,
  type SettleFields,
  settledJob,
} from './settle-records.js';
import { decodeUsage } from './usage-record.js';

/**
 * What history and the offline tools need to know about one record kind. All methods throw RecordError for an invalid
 * body. Replay calls the codecs directly, because descriptors allocate.
 */
export interface RecordDescriptor<Fields> {
  decode(body: RecordBody): Fields;
  /** The jobs that the record refers to, in record order. */
  jobs(body: RecordBody): Iterable<JobEntry>;
  /** The order numbers of job ends and requests that compaction stored in the record. 0 means none. */
  orders(body: RecordBody): readonly number[];
  /** `undefined` for kinds that are never an entry in a job's history. */
  readonly history: HistoryFormat<never> | undefined;
}

/** How a record kind is stored in the history of a MOVE, where each entry refers to exactly one job. */
interface HistoryFormat<Entry> {
  /** Whether one record in the log can refer to many jobs. */
  readonly isBatch: boolean;
  /** The body, reduced to one job. May share memory with `body`. */
  extract(body: RecordBody, id: number): Uint8Array;
  encode(entry: Entry): Uint8Array;
}

type Unlinked<Fields> = Omit<Fields, 'previous' | 'earlier'>;
type AttemptEntry = Unlinked<AttemptItem> & Pick<AttemptHead, 'atMs' | 'leaseMs' | 'worker'>;
type AckEntry = Unlinked<SettleFields> & { readonly result: AckedResult };
type ActionEntry = Omit<ActionHead, 'count'> & { readonly id: number };

const none = (): readonly never[] => [];

const TABLE = {
  enqueue: jobRecord('creates'),
  replace: jobRecord('updates'),
  attempt: {
    decode: (body: RecordBody) => ({ ...decodeAttemptHead(body), items: [...attemptItems(body)] }),
    jobs: attemptItems,
    orders: none,
    history: { isBatch: true, extract: extractAttempt, encode: encodeAttemptEntry },
  },
  ack: {
    decode: decodeAck,
    jobs: ackItems,
    orders: none,
    history: { isBatch: true, extract: extractAck, encode: encodeAckEntry },
  },
  retry: settleRecord(decodeRetry, encodeRetryEntry),
  dead: settleRecord(decodeDead, encodeDeadEntry),
  withdraw: settleRecord(decodeDead, encodeDeadEntry),
  release: settleRecord(decodeRelease, encodeReleaseEntry),
  note: singleJobRecord(decodeNote, notedJob, encodeNoteEntry),
  redrive: singleJobRecord(decodeRedrive, redrivenJob, encodeRedriveEntry),
  decide: singleJobRecord(decodeDecide, decidedJob, encodeDecideEntry),
  cancel: actionRecord(ACTION_PARTS.cancel),
  runNow: actionRecord(ACTION_PARTS.runNow),
  reprioritise: actionRecord(ACTION_PARTS.reprioritise),
  transfer: actionRecord(ACTION_PARTS.transfer),
  reschedule: actionRecord(ACTION_PARTS.reschedule),
  expire: actionRecord(ACTION_PARTS.expire),
  remove: { ...actionRecord(ACTION_PARTS.remove), history: undefined },
  move: {
    decode: decodeMove,
    jobs: movedJobs,
    orders: (body: RecordBody) => [decodeMove(body).endedOrder],
    history: undefined,
  },
  pause: metadataRecord(decodePause),
  resume: metadataRecord(decodeResume),
  forgotten: metadataRecord(decodeForgotten),
  forgottenDead: metadataRecord(decodeForgottenDead),
  receipt: metadataRecord(decodeReceipt),
  entry: metadataRecord(decodeEntry),
  usage: metadataRecord(decodeUsage),
  position: metadataRecord(decodePosition),
  mark: metadataRecord(decodeMark),
  extend: metadataRecord(decodeExtend),
  runMeta: metadataRecord(decodeRunMeta),
  correction: metadataRecord(decodeCorrection),
  remembered: {
    // A request that compaction has not rewritten decodes with order 0, which stands for the record's location.
    ...metadataRecord((body) => decodeRemembered(body, 0)),
    orders: (body: RecordBody) => decodeRemembered(body, 0).requests.map(({ order }) => order),
  },
} satisfies Record<RecordName, RecordDescriptor<unknown>>;

type Table = typeof TABLE;

/** The result of `decode`, by kind. */
export type RecordFields = { readonly [Name in RecordName]: ReturnType<Table[Name]['decode']> };

/** The kinds that can be an entry in a job's history. */
export type HistoryName = { [Name in RecordName]: Table[Name]['history'] extends undefined ? never : Name }[RecordName];

type HistoryFields = { readonly [Name in HistoryName]: Parameters<Table[Name]['history']['encode']>[0] };

/**
 * One descriptor per record kind. To add a kind, number it in RECORD: the compiler then reports this table and the
 * tables in replay, `dump` and `repair`, and the one in HistoryWalk if the kind has a history format.
 */
export const RECORD_DESCRIPTORS: { readonly [Name in RecordName]: RecordDescriptor<RecordFields[Name]> } = TABLE;

const HISTORY_FORMATS: { readonly [Name in HistoryName]: { readonly history: HistoryFormat<HistoryFields[Name]> } } =
  TABLE;

const NAMES = new Map<number, RecordName>(Object.entries(RECORD).map(([name, kind]) => [kind, name as RecordName]));

/** `undefined` for a kind that this version does not know. */
export function recordName(kind: number): RecordName | undefined {
  return NAMES.get(kind);
}

/** `undefined` for a kind that this version does not know. */
export function descriptorOf(kind: number): RecordDescriptor<unknown> | undefined {
  const name = NAMES.get(kind);
  return name === undefined ? undefined : RECORD_DESCRIPTORS[name];
}

/** Overwrites the history link of each job in a copied record, whose predecessors are at new locations. */
export function relink(record: RecordBody & { readonly kind: number }, previousOf: (id: number) => number): void {
  for (const { id, previousAt } of descriptorOf(record.kind)?.jobs(record) ?? []) {
    if (previousAt !== undefined) writeU64(record.view, previousAt, previousOf(id));
  }
}

/** Encodes one entry for the history in a MOVE. */
export function historyEntry<Name extends HistoryName>(name: Name, fields: HistoryFields[Name]): HistoryEntry {
  return { kind: RECORD[name], body: HISTORY_FORMATS[name].history.encode(fields) };
}

function jobRecord(effect: JobEntry['effect']) {
  const jobs = (body: RecordBody) => [{ id: readEnqueue(body).id, effect, token: 0, previousAt: undefined }];
  return { decode: readEnqueue, jobs, orders: none, history: undefined };
}

function singleJobRecord<Fields, Entry>(
  decode: (body: RecordBody) => Fields,
  job: (body: RecordBody) => JobEntry,
  encode: (entry: Entry) => Uint8Array,
) {
  const history: HistoryFormat<Entry> = { isBatch: false, extract: bytesOf, encode };
  return { decode, jobs: (body: RecordBody) => [job(body)], orders: none, history };
}

function settleRecord<Fields extends SettleFields, Entry>(
  decode: (body: RecordBody, withTexts: boolean) => Fields,
  encode: (entry: Entry) => Uint8Array,
) {
  const job = (body: RecordBody) => settledJob(body, decode(body, false));
  return singleJobRecord((body) => decode(body, true), job, encode);
}

function actionRecord(parts: ActionParts) {
  const history: HistoryFormat<ActionEntry> = {
    isBatch: true,
    extract: (body, id) => encodeSingleAction(parts, id, decodeActionHead(new BodyReader(body), parts)),
    encode: (entry) => encodeSingleAction(parts, entry.id, entry),
  };
  return {
    decode: (body: RecordBody) => ({ ...decodeAction(body, parts), parts }),
    jobs: (body: RecordBody) => actionJobs(body, parts),
    orders: none,
    history,
  };
}

function metadataRecord<Fields>(decode: (body: RecordBody) => Fields) {
  return { decode, jobs: none, orders: none, history: undefined };
}

function movedJobs(body: RecordBody): JobEntry[] {
  const { enqueue, state, token } = decodeMove(body);
  const effect = state === STATE.leased ? 'leases' : 'creates';
  return [{ id: readEnqueue(enqueue).id, effect, token, previousAt: undefined }];
}

function encodeAttemptEntry({ atMs, leaseMs, worker, id, token, attempt }: AttemptEntry): Uint8Array {
  const name = Buffer.from(worker, 'utf8');
  return newBody(attemptBodyBytes(name, 1), (body) => {
    encodeAttemptItem(body.view, encodeAttemptHead(body, atMs, leaseMs, name, 1), id, token, attempt, 0);
  });
}

function encodeAckEntry({ atMs, id, token, result }: AckEntry): Uint8Array {
  return newBody(ACK_HEAD_BYTES + ackItemBytes(result), (body) => {
    encodeAckItem(body, encodeAckHead(body, atMs, 1), id, token, 0, result);
  });
}

function encodeRetryEntry(entry: Unlinked<RetryFields> & { readonly error: JobError }): Uint8Array {
  const error = errorBytes(entry.error);
  return newBody(retryBodyBytes(error), (body) => encodeRetry(body, { ...entry, previous: 0 }, error));
}

function encodeDeadEntry(entry: Unlinked<DeadFields> & { readonly error: JobError }): Uint8Array {
  const error = errorBytes(entry.error);
  return newBody(deadBodyBytes(error), (body) => encodeDead(body, { ...entry, previous: 0 }, error));
}

function encodeReleaseEntry(entry: Unlinked<ReleaseFields>): Uint8Array {
  return newBody(RELEASE_BODY_BYTES, (body) => encodeRelease(body, { ...entry, previous: 0 }));
}

function encodeNoteEntry(entry: Unlinked<NoteFields>): Uint8Array {
  const fields = { ...entry, previous: 0, earlier: 0 };
  return newBody(noteBodyBytes(fields), (body) => encodeNote(body, fields));
}

function encodeRedriveEntry(entry: Pick<ActionEntry, 'atMs' | 'id' | 'actor' | 'reason'>): Uint8Array {
  const action = actionBytes(entry.actor, entry.reason);
  return newBody(redriveBodyBytes(action), (body) => encodeRedrive(body, { ...entry, previous: 0 }, action));
}

function encodeDecideEntry(entry: DecidedOutcome & Pick<ActionEntry, 'atMs' | 'id'>): Uint8Array {
  return newBody(decideBodyBytes(entry), (body) => encodeDecide(body, { ...entry, previous: 0 }));
}
