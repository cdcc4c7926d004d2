import type { DroppedRequestIds, RequestIdBounds } from '@holdfast/contract';
import { keptUntilMs } from '@holdfast/contract/internal';
import type { RecordBody } from '../records/record-body.js';
import {
  decodeRequest,
  type Request,
  requestAtMs,
  requestIdOf,
  requestOrder,
  type TextRange,
} from '../records/remembered-record.js';
import type { SegmentBytes } from '../retention/segment-bytes.js';
import { hashOfBytes } from './key-hash.js';
import { RequestIndex } from './request-index.js';
import { newRow, type RequestRow, RequestRows } from './request-rows.js';
import { keepNewest } from './sort-requests.js';

/** An expired request is deleted this much later, or after twice its age if sooner, in case the clock is set back. */
const CLOCK_SET_MS_MAX = 3_600_000;
/** A replay trims its rows when they exceed twice the bound by this many. */
const TRIM_ROWS_MIN = 1024;

export interface LocatedRecord extends RecordBody {
  readonly location: number;
  readonly recordBytes: number;
}

export interface RecordSource {
  /** The record stays valid after later calls. @throws LogCorruptError */
  readRecord(location: number, recordBytes: number): RecordBody;
}

/** An encoded request: `bytes` bytes from the buffer offset `at`. */
export interface StoredRequest {
  readonly row: number;
  readonly order: number;
  readonly body: RecordBody;
  readonly at: number;
  readonly bytes: number;
}

/**
 * Enqueue requests by id, so that a repeated request returns its original result. Memory holds a hash of the id and the
 * place of the request in the log, about 50 bytes in all. The id and the result are read from there when a hash
 * matches, so a collision costs a read and never gives a wrong result.
 *
 * Rows are in the order of their requests, and the oldest are dropped first. An id that was reused after it expired has
 * two rows, of which the newer counts.
 */
export class RequestTable {
  #bounds: RequestIdBounds;
  readonly #metadataBytes: SegmentBytes;
  readonly #seed: number;
  readonly #index = new RequestIndex();
  readonly #rows = new RequestRows();
  /** Scratch space for one row. */
  readonly #fields = newRow();
  /** Compaction packs many requests into a record, and they are usually read in sequence. */
  #lastRead: { readonly location: number; readonly body: RecordBody } | undefined;
  #droppedTotal = 0;
  #droppedAtMs = 0;
  #droppedAgeMs = 0;

  /**
   * @param metadataBytes tracks the live bytes of requests
   * @param seed a secret hash seed, so that untrusted ids cannot be crafted to collide
   */
  constructor(bounds: RequestIdBounds, metadataBytes: SegmentBytes, seed: number) {
    this.#bounds = bounds;
    this.#metadataBytes = metadataBytes;
    this.#seed = seed;
  }

  /** The age at which a request is deleted. */
  get #keptMs(): number {
    const { ageMs } = this.#bounds;
    return ageMs + Math.min(ageMs, CLOCK_SET_MS_MAX);
  }

  /** Under a lower count, the table stops growing and shrinks as its requests expire. */
  setBounds(bounds: RequestIdBounds): void {
    this.#bounds = bounds;
  }

  /** Whether a replay may have dropped requests that `bounds` would have kept. */
  keptFewerThan({ count }: RequestIdBounds): boolean {
    return count > this.#bounds.count && this.#rows.length >= this.#bounds.count;
  }

  /** The ids that the count bound has dropped before they expired; `undefined` if there are none. */
  get dropped(): DroppedRequestIds | undefined {
    if (this.#droppedTotal === 0) return undefined;
    const latest = { latestAtMs: this.#droppedAtMs, latestAgeMs: this.#droppedAgeMs };
    return { total: this.#droppedTotal, ...latest, bounds: this.#bounds };
  }

  /** The wall-clock time at which `sweep` has work; Infinity if the table is empty. */
  get nextSweepMs(): number {
    const rows = this.#rows;
    if (rows.length === 0) return Number.POSITIVE_INFINITY;
    return keptUntilMs(rows.read(rows.first, this.#fields).atMs, this.#keptMs);
  }

  /**
   * The request with this id, unless it is unknown or has expired.
   * @throws whatever `source` throws
   */
  find(id: TextRange, nowMs: number, source: RecordSource): Request | undefined {
    const row = this.#rowOf(id, nowMs - this.#bounds.ageMs, source);
    return row === undefined ? undefined : decode(this.#stored(row, source));
  }

  /** Adds a new request, which takes `bytes` bytes from the buffer offset `at` of its record. */
  remember(record: LocatedRecord, at: number, bytes: number): void {
    const fields = this.#describe(record, at, bytes);
    const { atMs } = fields;
    this.#enter(this.#rows.push(fields), fields);
    if (this.#rows.length > this.#bounds.count) this.#evict(atMs);
  }

  /** Like `remember`, during replay. The same request may appear again at a later location. */
  restore(record: LocatedRecord, at: number, bytes: number): void {
    this.#rows.push(this.#describe(record, at, bytes));
    const { count } = this.#bounds;
    if (this.#rows.length >= 2 * count + TRIM_ROWS_MIN) keepNewest(this.#rows, count);
  }

  /** Call once after a replay. Sorts and indexes the requests, and enforces the count bound. */
  settle(): void {
    const rows = this.#rows;
    keepNewest(rows, this.#bounds.count);
    for (let row = rows.first; row < rows.end; row++) this.#enter(row, rows.read(row, this.#fields));
  }

  /** Deletes up to `rowsMax` of the oldest requests, as far as they are due. */
  sweep(nowMs: number, rowsMax: number): void {
    const rows = this.#rows;
    for (let left = rowsMax; left > 0 && rows.length > 0; left--) {
      if (rows.read(rows.first, this.#fields).atMs + this.#keptMs > nowMs) return;
      this.#delete(rows.first);
      rows.shift();
    }
  }

  /**
   * Yields the requests whose records lie before `locationEnd`, in batches of about `batchBytes`, and deletes those
   * that are due instead. A batch may be empty. The table may change between batches.
   * @throws whatever `source` throws
   */
  *before(locationEnd: number, nowMs: number, batchBytes: number, source: RecordSource): Generator<StoredRequest[]> {
    const rows = this.#rows;
    let batch: StoredRequest[] = [];
    let bytes = 0;
    for (let row = rows.nextBelow(locationEnd, 0); row < rows.end; row = rows.nextBelow(locationEnd, row + 1)) {
      const fields = rows.read(row, this.#fields);
      bytes += fields.bytes;
      if (fields.atMs + this.#keptMs <= nowMs) this.#delete(row);
      else batch.push(this.#stored(row, source));
      if (bytes < batchBytes) continue;
      yield batch;
      batch = [];
      bytes = 0;
    }
    yield batch;
  }

  /** Records that compaction copied a row's request to the buffer offset `at` of `record`. */
  moved(row: number, record: LocatedRecord, at: number): void {
    const fields = this.#rows.read(row, this.#fields);
    this.#metadataBytes.remove(fields.location, fields.bytes);
    this.#metadataBytes.add(record.location, fields.bytes);
    locate(fields, record, at);
    this.#rows.write(row, fields);
  }

  /** Yields the latest request of every id, oldest first. The table must not change meanwhile. */
  *all(source: RecordSource): Generator<Request> {
    const rows = this.#rows;
    const anywhere = Number.POSITIVE_INFINITY;
    for (let row = rows.nextBelow(anywhere, 0); row < rows.end; row = rows.nextBelow(anywhere, row + 1)) {
      const stored = this.#stored(row, source);
      const latest = this.#rowOf(requestIdOf(stored.body, stored.at), Number.NEGATIVE_INFINITY, source);
      if (latest === row) yield decode(stored);
    }
  }

  /** The newest row with this id whose request was made after `afterMs`. */
  #rowOf(id: TextRange, afterMs: number, source: RecordSource): number | undefined {
    const candidates = this.#index.rowsOf(this.#hashOf(id), this.#rows.first);
    for (let index = 0; index < candidates.length; index++) {
      const row = candidates[index]!;
      if (this.#rows.read(row, this.#fields).atMs <= afterMs) continue;
      const { body, at } = this.#stored(row, source);
      if (isSameText(id, requestIdOf(body, at))) return row;
    }
    return undefined;
  }

  #stored(row: number, source: RecordSource): StoredRequest {
    const { order, location, recordBytes, offset, bytes } = this.#rows.read(row, this.#fields);
    if (this.#lastRead?.location !== location) {
      this.#lastRead = { location, body: source.readRecord(location, recordBytes) };
    }
    const { body } = this.#lastRead;
    return { row, order, body, at: body.offset + offset, bytes };
  }

  #describe(record: LocatedRecord, at: number, bytes: number): RequestRow {
    const fields = this.#fields;
    fields.hash = this.#hashOf(requestIdOf(record, at));
    fields.order = requestOrder(record, at) || record.location;
    fields.atMs = requestAtMs(record, at);
    fields.bytes = bytes;
    locate(fields, record, at);
    return fields;
  }

  #hashOf({ buffer, from, to }: TextRange): number {
    return hashOfBytes(buffer, from, to, this.#seed);
  }

  #enter(row: number, { hash, location, bytes }: RequestRow): void {
    this.#index.add(hash, row);
    this.#metadataBytes.add(location, bytes);
  }

  #evict(nowMs: number): void {
    const rows = this.#rows;
    const { atMs, bytes } = rows.read(rows.first, this.#fields);
    if (bytes > 0 && atMs + this.#bounds.ageMs > nowMs) {
      this.#droppedTotal++;
      this.#droppedAtMs = nowMs;
      this.#droppedAgeMs = Math.max(0, nowMs - atMs);
    }
    this.#delete(rows.first);
    rows.shift();
  }

  /** The row stays in the queue, marked as deleted, until it is the oldest. */
  #delete(row: number): void {
    const fields = this.#rows.read(row, this.#fields);
    if (fields.bytes === 0) return;
    this.#index.remove(fields.hash, row);
    this.#metadataBytes.remove(fields.location, fields.bytes);
    fields.bytes = 0;
    this.#rows.write(row, fields);
  }
}

function locate(fields: RequestRow, record: LocatedRecord, at: number): void {
  fields.location = record.location;
  fields.recordBytes = record.recordBytes;
  fields.offset = at - record.offset;
}

function decode({ body, at, bytes, order }: StoredRequest): Request {
  return decodeRequest({ buffer: body.buffer, view: body.view, offset: at, bodyBytes: bytes }, order);
}

function isSameText(one: TextRange, other: TextRange): boolean {
  const length = one.to - one.from;
  if (length !== other.to - other.from) return false;
  for (let at = 0; at < length; at++) if (one.buffer[one.from + at] !== other.buffer[other.from + at]) return false;
  return true;
}
