import { STATES } from '../jobs/job-state.js';
import { type EnqueueResult, isAllReady, OUTCOMES, type PerJobResults, resultCount } from './enqueue-result.js';
import { BodyReader, BodyWriter, type RecordBody, RecordError, readU64, writeU64 } from './record-body.js';

/** A dedupe window: a completed job holds its key until `untilMs`. */
export interface Window {
  readonly queue: string;
  readonly key: string;
  readonly id: number;
  readonly untilMs: number;
}

/*
 * REMEMBERED  what u8 (1 requests, 2 keys) · count u32 · count × …
 *   a request: order u64 (0: the location of this record) · atMs u64 · fingerprint 16 bytes ·
 *     requestId str8 · form u8 · jobs u32 · firstId u64
 *     form 0: all are ready · form 1: jobs × scheduled u8 · form 2: jobs × (id u64 · state u8 · outcome u8)
 *   a key: untilMs u64 · id u64 · queue str8 · key str8
 */
const WHAT = { requests: 1, keys: 2 } as const;
const FORM = { allReady: 0, someScheduled: 1, each: 2 } as const;
const HEAD_BYTES = 1 + 4;
/** The offset of the first request in a body. */
export const REQUESTS_AT = HEAD_BYTES;
export const FINGERPRINT_BYTES = 16;
/** Offsets within a request. */
const FIELD = { order: 0, atMs: 8, idBytes: 32, id: 33 } as const;
const REQUEST_BYTES = 8 + 8 + FINGERPRINT_BYTES + 1 + 1 + 4 + 8;
const EACH_BYTES = 8 + 1 + 1;
const KEY_BYTES = 8 + 8 + 1 + 1;
/** Bounds the allocation for a job count that cannot be checked against the record's length. */
const JOBS_MAX = 1_000_000;

/** An enqueue call with a request id, and its result. */
export interface Request {
  readonly id: string;
  /** A hash of the call's jobs, in hexadecimal. */
  readonly fingerprint: string;
  readonly atMs: number;
  /** Higher than the order of every earlier request. */
  readonly order: number;
  readonly answer: EnqueueResult;
}

/** UTF-8 text within a buffer. */
export interface TextRange {
  readonly buffer: Uint8Array;
  readonly from: number;
  readonly to: number;
}

/** A request that is stored for the first time. Its fingerprint is in the hexadecimal `digits`, from `digitsAt` on. */
export interface NewRequest {
  readonly id: TextRange;
  readonly digits: string;
  readonly digitsAt: number;
  readonly atMs: number;
  readonly result: EnqueueResult;
}

export interface Remembered {
  readonly requests: readonly Request[];
  readonly windows: readonly Window[];
}

/** An upper bound on the body size of a record with one request. */
export function requestBytesMax(jobs: number): number {
  return HEAD_BYTES + REQUEST_BYTES + 255 + jobs * EACH_BYTES;
}

export function requestsBodyBytes(requests: readonly Request[]): number {
  let bytes = HEAD_BYTES;
  for (const request of requests) bytes += requestBytes(request);
  return bytes;
}

/** The encoded size of one request. */
function requestBytes({ id, answer: result }: Request): number {
  return REQUEST_BYTES + Buffer.byteLength(id) + resultBytes(result);
}

export function newRequestBytes({ from, to }: TextRange, result: EnqueueResult): number {
  return REQUEST_BYTES + to - from + resultBytes(result);
}

/** Writes the head of a record with `count` requests. */
export function beginRequests(body: RecordBody, count: number): BodyWriter {
  return new BodyWriter(body).u8(WHAT.requests).u32(count);
}

export function encodeRequests(body: RecordBody, requests: readonly Request[]): void {
  const writer = beginRequests(body, requests.length);
  for (const { id, fingerprint, atMs, order, answer: result } of requests) {
    writer.u64(order).u64(atMs).text(fingerprint, 'hex').u8(Buffer.byteLength(id)).text(id);
    writeResult(writer, result);
  }
}

/** Like `encodeRequests` for one request with order 0. For texts this short, loops are faster than native calls. */
export function encodeNewRequest(body: RecordBody, { id, digits, digitsAt, atMs, result }: NewRequest): void {
  const writer = beginRequests(body, 1).u64(0).u64(atMs);
  for (let at = digitsAt; at < digitsAt + 2 * FINGERPRINT_BYTES; at += 2) {
    writer.u8((hexValue(digits.charCodeAt(at)) << 4) | hexValue(digits.charCodeAt(at + 1)));
  }
  writer.u8(id.to - id.from);
  for (let at = id.from; at < id.to; at++) writer.u8(id.buffer[at]!);
  writeResult(writer, result);
}

/** The value of the character 0 to 9 (0x30 to 0x39) or a to f (0x61 to 0x66). */
function hexValue(code: number): number {
  return (code & 15) + 9 * (code >> 6);
}

// The next four functions access the request at the buffer offset `at`.

export function requestOrder({ view }: RecordBody, at: number): number {
  return readU64(view, at + FIELD.order);
}

export function setRequestOrder({ view }: RecordBody, at: number, order: number): void {
  writeU64(view, at + FIELD.order, order);
}

export function requestAtMs({ view }: RecordBody, at: number): number {
  return readU64(view, at + FIELD.atMs);
}

export function requestIdOf({ buffer }: RecordBody, at: number): TextRange {
  return { buffer, from: at + FIELD.id, to: at + FIELD.id + buffer[at + FIELD.idBytes]! };
}

export function windowsBodyBytes(windows: readonly Window[]): number {
  let bytes = HEAD_BYTES;
  for (const window of windows) bytes += windowBytes(window);
  return bytes;
}

/** The encoded size of one window. */
export function windowBytes({ queue, key }: Window): number {
  return KEY_BYTES + Buffer.byteLength(queue) + Buffer.byteLength(key);
}

export function encodeWindows(body: RecordBody, windows: readonly Window[]): void {
  const writer = new BodyWriter(body).u8(WHAT.keys).u32(windows.length);
  for (const { queue, key, id, untilMs } of windows) {
    writer.u64(untilMs).u64(id).str8(Buffer.from(queue)).str8(Buffer.from(key));
  }
}

/** @throws RecordError */
export function decodeRemembered(body: RecordBody, location: number): Remembered {
  const reader = new BodyReader(body);
  const what = reader.u8();
  const requests: Request[] = [];
  const windows: Window[] = [];
  for (let left = reader.u32(); left > 0; left--) {
    if (what === WHAT.requests) requests.push(readRequest(reader, location));
    else if (what === WHAT.keys) windows.push(readWindow(reader));
    else throw new RecordError(`has the unknown REMEMBERED type ${what}`);
  }
  reader.end();
  return { requests, windows };
}

export function holdsRequests({ view, offset, bodyBytes }: RecordBody): boolean {
  return bodyBytes > 0 && view.getUint8(offset) === WHAT.requests;
}

/**
 * Validates a record that `holdsRequests`, like `decodeRemembered` but without creating its strings.
 * @param visit receives the buffer offset and the size of each request
 * @throws RecordError
 */
export function visitRequests(body: RecordBody, visit: (at: number, bytes: number) => void): void {
  const reader = new BodyReader(body);
  reader.u8();
  for (let left = reader.u32(); left > 0; left--) {
    const at = reader.skip(0);
    reader.u64();
    reader.u64();
    reader.skip(FINGERPRINT_BYTES);
    reader.skip(reader.u8());
    const form = reader.u8();
    const jobs = readJobCount(reader);
    const firstId = reader.u64();
    if (form !== FORM.allReady) readResultOf(reader, form, jobs, firstId);
    visit(at, reader.skip(0) - at);
  }
  reader.end();
}

/** @param body exactly one request, without the head of its record */
export function decodeRequest(body: RecordBody, location: number): Request {
  return readRequest(new BodyReader(body), location);
}

function readRequest(reader: BodyReader, location: number): Request {
  const order = reader.u64() || location;
  const atMs = reader.u64();
  const fingerprint = reader.text(FINGERPRINT_BYTES, 'hex');
  const id = reader.str8();
  return { id, fingerprint, atMs, order, answer: readResult(reader) };
}

function readWindow(reader: BodyReader): Window {
  return { untilMs: reader.u64(), id: reader.u64(), queue: reader.str8(), key: reader.str8() };
}

function formOf(result: EnqueueResult): number {
  if (isAllReady(result)) return FORM.allReady;
  return result.each === undefined ? FORM.someScheduled : FORM.each;
}

function resultBytes(result: EnqueueResult): number {
  const form = formOf(result);
  if (form === FORM.allReady) return 0;
  return resultCount(result) * (form === FORM.each ? EACH_BYTES : 1);
}

function writeResult(writer: BodyWriter, result: EnqueueResult): void {
  const { each, scheduled } = result;
  const form = formOf(result);
  writer.u8(form).u32(resultCount(result)).u64(result.firstId);
  if (form === FORM.someScheduled) writer.bytes(scheduled);
  if (each === undefined) return;
  for (let index = 0; index < each.ids.length; index++) {
    writer.u64(each.ids[index]!).u8(each.states[index]!).u8(each.outcomes[index]!);
  }
}

function readResult(reader: BodyReader): EnqueueResult {
  return readResultOf(reader, reader.u8(), readJobCount(reader), reader.u64());
}

function readJobCount(reader: BodyReader): number {
  const jobs = reader.u32();
  if (jobs > JOBS_MAX) throw new RecordError(`has a request with too many jobs (${jobs})`);
  return jobs;
}

function readResultOf(reader: BodyReader, form: number, jobs: number, firstId: number): EnqueueResult {
  if (form === FORM.allReady) return { firstId, scheduled: new Uint8Array(jobs) };
  if (form === FORM.someScheduled) return { firstId, scheduled: reader.bytes(jobs) };
  if (form === FORM.each) return { firstId, scheduled: new Uint8Array(0), each: readEach(reader, jobs) };
  throw new RecordError(`has an enqueue result of the unknown form ${form}`);
}

function readEach(reader: BodyReader, jobs: number): PerJobResults {
  const each = { ids: new Float64Array(jobs), states: new Uint8Array(jobs), outcomes: new Uint8Array(jobs) };
  for (let index = 0; index < jobs; index++) {
    each.ids[index] = reader.u64();
    each.states[index] = reader.u8();
    each.outcomes[index] = reader.u8();
    if (each.states[index]! >= STATES || each.outcomes[index]! >= OUTCOMES.length) {
      throw new RecordError('has an enqueue result with an invalid state or outcome');
    }
  }
  return each;
}
