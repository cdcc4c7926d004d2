import type { JobError, RunMeta } from '@holdfast/contract';
import { MARKS, type Mark } from './mark-record.js';
import { BodyReader, BodyWriter, type RecordBody, RecordError, writeU64 } from './record-body.js';
import { CAUSE, RECORD } from './record-kinds.js';
import { decodeRetry } from './settle-records.js';

/*
 * MOVE
 *   0 headBytes u16 · 2 state u8 · 3 flags u8 · 4 attempts u32 · 8 runAtMs u64 · 16 rankAtMs u64 · 24 updatedAtMs u64
 *  32 priority u32 · 36 enqueueBytes u32 · 40 historyCount u32 · 44 leaseMs u32
 *  48 token u64 · 56 leasedAtMs u64 · 64 endedOrder u64 · 72 worker str8 · groupPosition u64 (if any)
 *  headBytes: ENQUEUE body · historyCount × (kind u8 · bodyBytes u32 · body)
 */
const FIXED_HEAD_BYTES = 73;
const ENDED_ORDER_AT = 64;
const ENTRY_HEAD_BYTES = 5;
const HISTORY_CUT = 1;
const MAY_EXPIRE = 2;
const TAKES_KEY = 4;
const SUSPENDED = 8;
const IS_DEBOUNCING = 16;
const HAS_GROUP_POSITION = 32;
/** The two highest flags hold the job's mark. */
const MARK_SHIFT = 6;

/** The maximum number of history entries in a MOVE. The newest are kept. */
export const HISTORY_ENTRIES_MAX = 100;
/** The maximum size of the history in a MOVE, not counting the newest entry, which may hold a result. */
export const HISTORY_BYTES_MAX = 256 * 1024;

/** The job fields that can change after the enqueue. */
export interface MoveFields {
  readonly state: number;
  readonly attempts: number;
  readonly runAtMs: number;
  readonly rankAtMs: number;
  readonly updatedAtMs: number;
  readonly priority: number;
  /** The token of the job's lease, or of the ack that completed it. Otherwise 0. */
  readonly token: number;
  readonly leasedAtMs: number;
  readonly leaseMs: number;
  readonly worker: string;
  /** The end order of a completed, cancelled or dead job (see EndOrder). Otherwise 0. */
  readonly endedOrder: number;
  /** Whether older history entries were dropped. */
  readonly historyCut: boolean;
  /** Whether the expiry in the ENQUEUE still applies. */
  readonly mayExpire: boolean;
  /** Whether the job still holds the dedupe key in the ENQUEUE. */
  readonly takesKey: boolean;
  /** Overrides the option in the ENQUEUE. Only a scheduled job can be suspended. */
  readonly suspended: boolean;
  /** Whether the debounce option in the ENQUEUE still applies. */
  readonly isDebouncing: boolean;
  /** The job's position in its group, if that is not its id. */
  readonly groupPosition?: number | undefined;
  readonly mark?: Mark | undefined;
}

/** One history record of one job, without its header. */
export interface HistoryEntry {
  readonly kind: number;
  readonly body: Uint8Array;
}

export interface MoveContents {
  readonly fields: MoveFields;
  /** The worker name, encoded as stored. */
  readonly worker: Uint8Array;
  /** The body of the job's ENQUEUE. */
  readonly enqueue: Uint8Array;
  /** Newest first. */
  readonly history: readonly HistoryEntry[];
  /** Not part of the MOVE. A RUN_META with it must follow in the same frame. */
  readonly runMeta?: RunMeta | undefined;
  /** Likewise, the body of a CORRECTION. */
  readonly correction?: Uint8Array | undefined;
}

export interface DecodedMove extends MoveFields {
  /** The ENQUEUE body, as a view into the record. */
  readonly enqueue: RecordBody;
  readonly historyCount: number;
  /** Buffer offset of the first history entry. */
  readonly historyAt: number;
}

/** Values taken from the newest history entries of a MOVE. */
export interface MovedHistoryFacts {
  readonly actedAtMs?: number | undefined;
  readonly crashes?: number | undefined;
  readonly resultBytes?: number | undefined;
  /** The last error of a dead job. */
  readonly error?: JobError | undefined;
}

export function moveBodyBytes({ fields, worker, enqueue, history }: MoveContents): number {
  const entries = history.reduce((sum, { body }) => sum + ENTRY_HEAD_BYTES + body.length, 0);
  return headBytesOf(fields, worker) + enqueue.length + entries;
}

function headBytesOf({ groupPosition }: MoveFields, worker: Uint8Array): number {
  return FIXED_HEAD_BYTES + worker.length + (groupPosition === undefined ? 0 : 8);
}

export function encodeMove(body: RecordBody, { fields, worker, enqueue, history }: MoveContents): void {
  const headBytes = headBytesOf(fields, worker);
  const writer = new BodyWriter(body)
    .u8(headBytes & 0xff)
    .u8(headBytes >>> 8)
    .u8(fields.state)
    .u8(flagsOf(fields))
    .u32(fields.attempts)
    .u64(fields.runAtMs)
    .u64(fields.rankAtMs)
    .u64(fields.updatedAtMs)
    .u32(fields.priority)
    .u32(enqueue.length)
    .u32(history.length)
    .u32(fields.leaseMs)
    .u64(fields.token)
    .u64(fields.leasedAtMs)
    .u64(fields.endedOrder)
    .str8(worker);
  if (fields.groupPosition !== undefined) writer.u64(fields.groupPosition);
  writer.bytes(enqueue);
  for (const { kind, body: entry } of history) writer.u8(kind).u32(entry.length).bytes(entry);
}

function flagsOf(fields: MoveFields): number {
  const { historyCut, mayExpire, takesKey, suspended, isDebouncing, groupPosition, mark } = fields;
  return (
    (historyCut ? HISTORY_CUT : 0) |
    (mayExpire ? MAY_EXPIRE : 0) |
    (takesKey ? TAKES_KEY : 0) |
    (suspended ? SUSPENDED : 0) |
    (isDebouncing ? IS_DEBOUNCING : 0) |
    (groupPosition === undefined ? 0 : HAS_GROUP_POSITION) |
    (MARKS.indexOf(mark) << MARK_SHIFT)
  );
}

/** Decodes the head. The history is validated only by `moveHistory`. @throws RecordError */
export function decodeMove(body: RecordBody): DecodedMove {
  const reader = new BodyReader(body);
  const headBytes = reader.u16();
  const state = reader.u8();
  const flags = reader.u8();
  const attempts = reader.u32();
  const runAtMs = reader.u64();
  const rankAtMs = reader.u64();
  const updatedAtMs = reader.u64();
  const priority = reader.u32();
  const enqueueBytes = reader.u32();
  const historyCount = reader.u32();
  const leaseMs = reader.u32();
  const token = reader.u64();
  const leasedAtMs = reader.u64();
  const endedOrder = reader.u64();
  const worker = reader.str8();
  const groupPosition = (flags & HAS_GROUP_POSITION) === 0 ? undefined : reader.u64();
  // Skip any head fields added by a later version.
  reader.skip(checkedLength(headBytes - (body.bodyBytes - reader.left)));
  reader.skip(enqueueBytes);
  const enqueueAt = body.offset + headBytes;
  const { buffer, view } = body;
  return {
    state,
    historyCut: (flags & HISTORY_CUT) !== 0,
    mayExpire: (flags & MAY_EXPIRE) !== 0,
    takesKey: (flags & TAKES_KEY) !== 0,
    suspended: (flags & SUSPENDED) !== 0,
    isDebouncing: (flags & IS_DEBOUNCING) !== 0,
    attempts,
    runAtMs,
    rankAtMs,
    updatedAtMs,
    priority,
    endedOrder,
    groupPosition,
    mark: MARKS[flags >>> MARK_SHIFT],
    worker,
    leaseMs,
    token,
    leasedAtMs,
    enqueue: { buffer, view, offset: enqueueAt, bodyBytes: enqueueBytes },
    historyCount,
    historyAt: enqueueAt + enqueueBytes,
  };
}

/** The history entries of a MOVE, newest first, as views into the record. @throws RecordError */
export function moveHistory(body: RecordBody, move: DecodedMove): (RecordBody & { readonly kind: number })[] {
  const { buffer, view } = body;
  const reader = new BodyReader({ buffer, view, offset: move.historyAt, bodyBytes: endOf(body) - move.historyAt });
  const entries: (RecordBody & { readonly kind: number })[] = [];
  for (let index = 0; index < move.historyCount; index++) {
    const kind = reader.u8();
    const bodyBytes = reader.u32();
    const offset = endOf(body) - reader.left;
    reader.skip(bodyBytes);
    entries.push({ kind, buffer, view, offset, bodyBytes });
  }
  reader.end();
  return entries;
}

/**
 * The time of the job's newest history entry other than a REPRIORITISE if that is a TRANSFER, and otherwise 0. A
 * transfer does not change `updatedAtMs`.
 * @throws RecordError
 */
export function lastActionAtMs(body: RecordBody, move: DecodedMove): number {
  const kind = move.historyCount === 0 ? undefined : body.buffer[move.historyAt];
  if (kind !== RECORD.transfer && kind !== RECORD.reprioritise) return 0;
  const history = moveHistory(body, move);
  const newest = history.find((entry) => entry.kind !== RECORD.reprioritise);
  // A truncated history may have lost a transfer, which cannot be later than the oldest entry.
  if (newest === undefined && move.historyCut) return new BodyReader(history.at(-1)!).u64();
  return newest?.kind === RECORD.transfer ? new BodyReader(newest).u64() : 0;
}

/**
 * How many of the newest failed attempts in a row ended in a crash.
 * @throws RecordError
 */
export function lastCrashes(body: RecordBody, move: DecodedMove): number {
  if (move.attempts === 0) return 0;
  const retries = moveHistory(body, move).filter(({ kind }) => kind === RECORD.retry);
  const failure = retries.findIndex((entry) => decodeRetry(entry, false).cause === CAUSE.failed);
  return failure === -1 ? retries.length : failure;
}

/** Overwrites `endedOrder` in place. */
export function setEndedOrder({ view, offset }: RecordBody, endedOrder: number): void {
  writeU64(view, offset + ENDED_ORDER_AT, endedOrder);
}

function endOf({ offset, bodyBytes }: RecordBody): number {
  return offset + bodyBytes;
}

function checkedLength(bytes: number): number {
  if (bytes < 0) throw new RecordError('has a head that is shorter than its fields');
  return bytes;
}
