import type { Payload } from '@holdfast/contract';
import { payloadLength } from './enqueue-record.js';
import { asBuffer, type BodyReader, itemOf, type RecordBody, RecordError, readU64, writeU64 } from './record-body.js';

/*
 * ATTEMPT  atMs u64 · leaseMs u32 · worker str8 · count u32 · count × (id u64 · token u64 · attempt u32 · previous u64)
 * ACK      atMs u64 · count u32 · count × (id u64 · token u64 · previous u64 · resultEncoding u8 · resultBytes u32 · result)
 *
 * A result that was not kept is no result of one byte: a reader that knows nothing of it passes over that byte.
 */
const ATTEMPT_HEAD_BYTES = 8 + 4 + 1 + 4;
export const ATTEMPT_ITEM_BYTES = 28;
export const ACK_HEAD_BYTES = 12;
export const ACK_ITEM_BYTES = 29;

const RESULT_NONE = 0;
const RESULT_TEXT = 1;
const RESULT_BYTES = 2;
const LOST_MARK = 1;

const LOST_RESULT = Symbol('lost result');
type AckedResult = Payload | typeof LOST_RESULT | undefined;

/** What an item of an ACK says in the place of its result. */
export function ackedResult(end: { readonly result?: Payload | undefined; readonly resultLost?: true }): AckedResult {
  return end.resultLost ? LOST_RESULT : end.result;
}

export function attemptBodyBytes(worker: Uint8Array, count: number): number {
  return ATTEMPT_HEAD_BYTES + worker.length + count * ATTEMPT_ITEM_BYTES;
}

/** @returns the offset of the first item */
export function encodeAttemptHead(
  body: RecordBody,
  atMs: number,
  leaseMs: number,
  worker: Uint8Array,
  count: number,
): number {
  const { view, offset } = body;
  writeU64(view, offset, atMs);
  view.setUint32(offset + 8, leaseMs, true);
  view.setUint8(offset + 12, worker.length);
  body.buffer.set(worker, offset + 13);
  view.setUint32(offset + 13 + worker.length, count, true);
  return offset + ATTEMPT_HEAD_BYTES + worker.length;
}

/** @returns the offset of the next item */
export function encodeAttemptItem(
  view: DataView,
  at: number,
  id: number,
  token: number,
  attempt: number,
  previous: number,
): number {
  writeU64(view, at, id);
  writeU64(view, at + 8, token);
  view.setUint32(at + 16, attempt, true);
  writeU64(view, at + 20, previous);
  return at + ATTEMPT_ITEM_BYTES;
}

export interface AttemptHead {
  readonly atMs: number;
  readonly leaseMs: number;
  readonly worker: string;
  readonly count: number;
  /** Where the first item is in the buffer; the others follow every ATTEMPT_ITEM_BYTES. */
  readonly itemsAt: number;
}

/** @throws RecordError */
export function decodeAttemptHead(body: RecordBody): AttemptHead {
  const { view, offset, bodyBytes } = body;
  if (bodyBytes < ATTEMPT_HEAD_BYTES) throw new RecordError('is shorter than its fields');
  const workerBytes = view.getUint8(offset + 12);
  if (bodyBytes < ATTEMPT_HEAD_BYTES + workerBytes) throw new RecordError('is shorter than its fields');
  const count = view.getUint32(offset + 13 + workerBytes, true);
  const itemsAt = offset + ATTEMPT_HEAD_BYTES + workerBytes;
  if (itemsAt + count * ATTEMPT_ITEM_BYTES !== offset + bodyBytes) {
    throw new RecordError(`says that it holds ${count} attempts, but its length does not fit`);
  }
  const worker = workerText(body.buffer, offset + 13, workerBytes);
  return { atMs: readU64(view, offset), leaseMs: view.getUint32(offset + 8, true), worker, count, itemsAt };
}

/** Where the item of a job begins in the buffer. @throws RecordError */
export function attemptItemOf(id: number, view: DataView, { itemsAt, count }: AttemptHead): number {
  return itemOf(id, view, itemsAt, itemsAt + count * ATTEMPT_ITEM_BYTES, ATTEMPT_ITEM_BYTES);
}

export interface AttemptItem {
  id: number;
  token: number;
  attempt: number;
  previous: number;
}

export function decodeAttemptItem(view: DataView, at: number, item: AttemptItem): void {
  item.id = readU64(view, at);
  item.token = readU64(view, at + 8);
  item.attempt = view.getUint32(at + 16, true);
  item.previous = readU64(view, at + 20);
}

export function ackItemBytes(result: AckedResult): number {
  if (result === undefined) return ACK_ITEM_BYTES;
  return ACK_ITEM_BYTES + (result === LOST_RESULT ? 1 : payloadLength(result));
}

export function encodeAckHead(body: RecordBody, atMs: number, count: number): number {
  writeU64(body.view, body.offset, atMs);
  body.view.setUint32(body.offset + 8, count, true);
  return body.offset + ACK_HEAD_BYTES;
}

/** @returns the offset of the next item */
export function encodeAckItem(
  body: RecordBody,
  at: number,
  id: number,
  token: number,
  previous: number,
  result: AckedResult,
): number {
  const { view } = body;
  writeU64(view, at, id);
  writeU64(view, at + 8, token);
  writeU64(view, at + 16, previous);
  const resultAt = at + ACK_ITEM_BYTES;
  if (result === undefined) {
    view.setUint8(at + 24, RESULT_NONE);
    view.setUint32(at + 25, 0, true);
    return resultAt;
  }
  if (result === LOST_RESULT) {
    view.setUint8(at + 24, RESULT_NONE);
    view.setUint32(at + 25, 1, true);
    view.setUint8(resultAt, LOST_MARK);
    return resultAt + 1;
  }
  const bytes = payloadLength(result);
  view.setUint8(at + 24, typeof result === 'string' ? RESULT_TEXT : RESULT_BYTES);
  view.setUint32(at + 25, bytes, true);
  if (typeof result === 'string') asBuffer(body.buffer).write(result, resultAt, bytes, 'utf8');
  else body.buffer.set(result, resultAt);
  return resultAt + bytes;
}

export interface AckItem {
  id: number;
  token: number;
  previous: number;
  result: Payload | undefined;
  resultBytes: number;
}

/** Reads one item; with `withResult` false its result is passed over. @throws RecordError */
export function decodeAckItem(reader: BodyReader, item: AckItem, withResult: boolean): void {
  const { view } = reader;
  const at = reader.skip(ACK_ITEM_BYTES);
  item.id = readU64(view, at);
  item.token = readU64(view, at + 8);
  item.previous = readU64(view, at + 16);
  item.result = undefined;
  const encoding = view.getUint8(at + 24);
  const bytes = view.getUint32(at + 25, true);
  item.resultBytes = bytes;
  if (encoding > RESULT_BYTES) throw new RecordError(`has an unknown result encoding ${encoding}`);
  if (!withResult || encoding === RESULT_NONE) reader.skip(bytes);
  else item.result = encoding === RESULT_TEXT ? reader.text(bytes) : reader.bytes(bytes);
}

/** Of an item that was read with its result. */
export function isResultLost({ result, resultBytes }: AckItem): boolean {
  return result === undefined && resultBytes > 0;
}

const RECENT_WORKERS = 64;
const recentWorkers = new Array<{ readonly bytes: Uint8Array; readonly text: string } | undefined>(RECENT_WORKERS);

/** Few workers lease many batches, in turns: the name of each is decoded once and then compared. */
function workerText(buffer: Uint8Array, at: number, bytes: number): string {
  let sum = 0;
  for (let index = 0; index < bytes; index++) sum += buffer[at + index]!;
  const recent = recentWorkers[sum % RECENT_WORKERS];
  if (recent?.bytes.length === bytes) {
    let same = 0;
    while (same < bytes && buffer[at + same] === recent.bytes[same]) same++;
    if (same === bytes) return recent.text;
  }
  const text = asBuffer(buffer).toString('utf8', at, at + bytes);
  recentWorkers[sum % RECENT_WORKERS] = { bytes: new Uint8Array(buffer.subarray(at, at + bytes)), text };
  return text;
}
