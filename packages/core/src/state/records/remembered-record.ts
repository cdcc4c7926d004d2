import { STATES } from '../jobs/job-state.js';
import { type EnqueueResult, isAllReady, OUTCOMES, type PerJobResults, resultCount } from './enqueue-result.js';
import { BodyReader, BodyWriter, isExactU64, type RecordBody, RecordError } from './record-body.js';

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
const FINGERPRINT_BYTES = 16;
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
export function requestBytes({ id, answer: result }: Request): number {
  return REQUEST_BYTES + Buffer.byteLength(id) + resultBytes(result);
}

export function encodeRequests(body: RecordBody, requests: readonly Request[]): void {
  const writer = new BodyWriter(body).u8(WHAT.requests).u32(requests.length);
  for (const { id, fingerprint, atMs, order, answer: result } of requests) {
    writer.u64(order).u64(atMs).text(fingerprint, 'hex').u8(Buffer.byteLength(id)).text(id);
    writer.u8(formOf(result)).u32(resultCount(result)).u64(result.firstId);
    writeResult(writer, result);
  }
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

/**
 * Whether the record holds a single original (not compacted) request whose jobs are all ready. Such a body is short,
 * and `decodeRemembered` is guaranteed to accept it.
 */
export function isPlainRequest({ view, offset, bodyBytes }: RecordBody): boolean {
  const idBytes = bodyBytes - HEAD_BYTES - REQUEST_BYTES;
  if (idBytes < 0 || view.getUint8(offset) !== WHAT.requests || view.getUint32(offset + 1, true) !== 1) return false;
  const orderAt = offset + HEAD_BYTES;
  const idAt = orderAt + 8 + 8 + FINGERPRINT_BYTES;
  const formAt = idAt + 1 + idBytes;
  return (
    (view.getInt32(orderAt, true) | view.getInt32(orderAt + 4, true)) === 0 &&
    isExactU64(view, orderAt + 8) &&
    view.getUint8(idAt) === idBytes &&
    view.getUint8(formAt) === FORM.allReady &&
    view.getUint32(formAt + 1, true) <= JOBS_MAX &&
    isExactU64(view, formAt + 5)
  );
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
  if (formOf(result) === FORM.someScheduled) writer.bytes(scheduled);
  if (each === undefined) return;
  for (let index = 0; index < each.ids.length; index++) {
    writer.u64(each.ids[index]!).u8(each.states[index]!).u8(each.outcomes[index]!);
  }
}

function readResult(reader: BodyReader): EnqueueResult {
  const form = reader.u8();
  const jobs = reader.u32();
  const firstId = reader.u64();
  if (jobs > JOBS_MAX) throw new RecordError(`has a request with too many jobs (${jobs})`);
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
