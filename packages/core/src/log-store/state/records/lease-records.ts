import type { Payload } from '@holdfast/contract';
import { payloadLength } from './enqueue-record.js';
import {
  asBuffer,
  BodyReader,
  itemOf,
  type JobEntry,
  type RecordBody,
  RecordError,
  readU64,
  writeU64,
} from './record-body.js';

/*
 * ATTEMPT  atMs u64 · leaseMs u32 · worker str8 · count u32 · count × (id u64 · token u64 · attempt u32 · previous u64)
 * ACK      atMs u64 · count u32 ·
 *          count × (id u64 · token u64 · previous u64 · resultEncoding u8 · resultBytes u32 · result)
 *
 * A lost result is stored as encoding "none" with one byte of data. Readers that predate this skip the byte.
 */
const ATTEMPT_HEAD_BYTES = 8 + 4 + 1 + 4;
export const ATTEMPT_ITEM_BYTES = 28;
export const ACK_HEAD_BYTES = 12;
export const ACK_ITEM_BYTES = 29;

const WORKER_AT = 13;
const ATTEMPT_PREVIOUS_AT = 20;
const ACK_PREVIOUS_AT = 16;

const RESULT_NONE = 0;
const RESULT_TEXT = 1;
const RESULT_BYTES = 2;
const LOST_MARK = 1;

const LOST_RESULT = Symbol('lost result');
export type AckedResult = Payload | typeof LOST_RESULT | undefined;

/** The result to store in an ACK item: the handler's result, or the marker for a lost one. */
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
  body.buffer.set(worker, offset + WORKER_AT);
  view.setUint32(offset + WORKER_AT + worker.length, count, true);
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
  writeU64(view, at + ATTEMPT_PREVIOUS_AT, previous);
  return at + ATTEMPT_ITEM_BYTES;
}

export interface AttemptHead {
  readonly atMs: number;
  readonly leaseMs: number;
  readonly worker: string;
  readonly count: number;
  /** Buffer offset of the first item. Items are ATTEMPT_ITEM_BYTES apart. */
  readonly itemsAt: number;
}

/** @throws RecordError */
export function decodeAttemptHead(body: RecordBody): AttemptHead {
  const { view, offset, bodyBytes } = body;
  if (bodyBytes < ATTEMPT_HEAD_BYTES) throw new RecordError('is shorter than its fields');
  const workerBytes = view.getUint8(offset + 12);
  if (bodyBytes < ATTEMPT_HEAD_BYTES + workerBytes) throw new RecordError('is shorter than its fields');
  const count = view.getUint32(offset + WORKER_AT + workerBytes, true);
  const itemsAt = offset + ATTEMPT_HEAD_BYTES + workerBytes;
  if (itemsAt + count * ATTEMPT_ITEM_BYTES !== offset + bodyBytes) {
    throw new RecordError(`has a length that does not match its count of ${count} attempts`);
  }
  const worker = workerText(body.buffer, offset + WORKER_AT, workerBytes);
  return { atMs: readU64(view, offset), leaseMs: view.getUint32(offset + 8, true), worker, count, itemsAt };
}

/** The buffer offset of a job's item. @throws RecordError */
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
  item.previous = readU64(view, at + ATTEMPT_PREVIOUS_AT);
}

/** Decodes the items of an ATTEMPT one at a time. Not for hot paths. @throws RecordError */
export function* attemptItems(body: RecordBody): Generator<AttemptItem & JobEntry> {
  const { itemsAt, count } = decodeAttemptHead(body);
  for (let index = 0, at = itemsAt; index < count; index++, at += ATTEMPT_ITEM_BYTES) {
    const item = {
      id: 0,
      token: 0,
      attempt: 0,
      previous: 0,
      effect: 'leases' as const,
      previousAt: at + ATTEMPT_PREVIOUS_AT,
    };
    decodeAttemptItem(body.view, at, item);
    yield item;
  }
}

/** A copy of the worker name as stored. */
export function attemptWorker({ buffer, view, offset }: RecordBody): Uint8Array {
  const from = offset + WORKER_AT;
  return buffer.slice(from, from + view.getUint8(from - 1));
}

/** An ATTEMPT body with only this job's item. @throws RecordError */
export function extractAttempt(body: RecordBody, id: number): Uint8Array {
  const head = decodeAttemptHead(body);
  const at = attemptItemOf(id, body.view, head);
  return withOneItem(body, head.itemsAt - body.offset, at - body.offset, ATTEMPT_ITEM_BYTES);
}

/** An ACK body with only this job's item. @throws RecordError */
export function extractAck(body: RecordBody, id: number): Uint8Array {
  const item = { id: 0, token: 0, previous: 0, result: undefined, resultBytes: 0 };
  const reader = new BodyReader(body);
  reader.skip(ACK_HEAD_BYTES);
  let from = 0;
  while (item.id !== id) {
    from = body.bodyBytes - reader.left;
    decodeAckItem(reader, item, false);
  }
  return withOneItem(body, ACK_HEAD_BYTES, from, body.bodyBytes - reader.left - from);
}

/** Copies the head and one item. The item count is the last field of both heads. */
function withOneItem({ buffer, offset }: RecordBody, headBytes: number, itemAt: number, itemBytes: number): Uint8Array {
  const body = new Uint8Array(headBytes + itemBytes);
  body.set(buffer.subarray(offset, offset + headBytes));
  new DataView(body.buffer).setUint32(headBytes - 4, 1, true);
  body.set(buffer.subarray(offset + itemAt, offset + itemAt + itemBytes), headBytes);
  return body;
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
  writeU64(view, at + ACK_PREVIOUS_AT, previous);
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

/** Decodes one item, skipping its result unless `withResult` is true. @throws RecordError */
export function decodeAckItem(reader: BodyReader, item: AckItem, withResult: boolean): void {
  const { view } = reader;
  const at = reader.skip(ACK_ITEM_BYTES);
  item.id = readU64(view, at);
  item.token = readU64(view, at + 8);
  item.previous = readU64(view, at + ACK_PREVIOUS_AT);
  item.result = undefined;
  const encoding = view.getUint8(at + 24);
  const bytes = view.getUint32(at + 25, true);
  item.resultBytes = bytes;
  if (encoding > RESULT_BYTES) throw new RecordError(`has an unknown result encoding ${encoding}`);
  if (!withResult || encoding === RESULT_NONE) reader.skip(bytes);
  else item.result = encoding === RESULT_TEXT ? reader.text(bytes) : reader.bytes(bytes);
}

/** Valid only for an item that was decoded with its result. */
export function isResultLost({ result, resultBytes }: AckItem): boolean {
  return result === undefined && resultBytes > 0;
}

export function ackTimeMs(body: RecordBody): number {
  return new BodyReader(body).u64();
}

/** Decodes an entire ACK, results included. Not for hot paths. @throws RecordError */
export function decodeAck(body: RecordBody): { readonly atMs: number; readonly items: readonly AckItem[] } {
  const reader = new BodyReader(body);
  const atMs = reader.u64();
  const items: AckItem[] = [];
  for (let left = reader.u32(); left > 0; left--) {
    const item = { id: 0, token: 0, previous: 0, result: undefined, resultBytes: 0 };
    decodeAckItem(reader, item, true);
    items.push(item);
  }
  reader.end();
  return { atMs, items };
}

/** The items of an ACK one at a time, each with its stored bytes. Results are skipped. @throws RecordError */
export function* ackItems(body: RecordBody): Generator<JobEntry & { readonly bytes: Uint8Array }> {
  const reader = new BodyReader(body);
  const end = body.offset + body.bodyBytes;
  const item = { id: 0, token: 0, previous: 0, result: undefined, resultBytes: 0 };
  reader.skip(8);
  for (let left = reader.u32(); left > 0; left--) {
    const at = end - reader.left;
    decodeAckItem(reader, item, false);
    const bytes = body.buffer.subarray(at, end - reader.left);
    yield { id: item.id, effect: 'settles', token: item.token, previousAt: at + ACK_PREVIOUS_AT, bytes };
  }
}

const RECENT_WORKERS = 64;
const recentWorkers = new Array<{ readonly bytes: Uint8Array; readonly text: string } | undefined>(RECENT_WORKERS);

/** Decodes a worker name through a small cache, since a few workers claim most batches. */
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
