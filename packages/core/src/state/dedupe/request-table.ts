import { STORE_LIMITS as LIMITS } from '@holdfast/contract/rules';
import { SparseColumn } from '../collections/sparse-column.js';
import { type EnqueueResult, isAllReady, resultCount } from '../records/enqueue-result.js';
import type { RecordBody } from '../records/record-body.js';
import { decodeRemembered, type Request, requestBytes } from '../records/remembered-record.js';
import { SegmentBytes } from '../retention/segment-bytes.js';
import { KeyIndex, NO_KEY } from './key-index.js';
import { LastRecords } from './last-records.js';

/** Request ids are scoped to the store, not to a queue. */
const NO_QUEUE = '';
const WORD = 2 ** 32;
/** Compaction keeps an expired request this much longer, in case the clock is set back. */
const CLOCK_SET_MS_MAX = 3_600_000;

export interface RequestBounds {
  readonly requests: number;
  readonly jobs: number;
}

const BOUNDS: RequestBounds = { requests: LIMITS.requestsKept, jobs: LIMITS.requestJobsKept };

/**
 * Recent enqueue requests by id, so that a repeated request returns its original result. The table keeps the latest
 * requests within its bounds. That depends only on their order, so a replay keeps the same ones.
 *
 * Requests are stored in columns, indexed by their KeyIndex number. As objects, they would live just long enough to be
 * most expensive for the garbage collector.
 */
export class RequestTable {
  readonly #bounds: RequestBounds;
  readonly #metadataBytes: SegmentBytes;
  readonly #ids: KeyIndex;
  readonly #fingerprints: string[] = [''];
  readonly #atMs = new SparseColumn('doubles');
  readonly #order = new SparseColumn('doubles');
  readonly #firstId = new SparseColumn('doubles');
  readonly #jobs = new SparseColumn('words');
  /** Only results other than "all jobs ready with consecutive ids" are stored here. */
  readonly #results = new Map<number, EnqueueResult>();
  /** Location of the request's record, and the request's size in it. The size is 0 in a free row. */
  readonly #location = new SparseColumn('doubles');
  readonly #bytes = new SparseColumn('words');
  /**
   * A circular list from oldest to newest, with NO_KEY as its sentinel. After a replay, valid only once `settle` has
   * run.
   */
  readonly #younger = new SparseColumn('words');
  readonly #older = new SparseColumn('words');
  #unread: LastRecords | undefined;
  #size = 0;
  #allJobs = 0;

  /**
   * @param facts tracks the live bytes of requests
   * @param seed see KeyIndex
   */
  constructor(bounds = BOUNDS, metadataBytes = new SegmentBytes(), seed = 0) {
    this.#bounds = bounds;
    this.#metadataBytes = metadataBytes;
    this.#ids = new KeyIndex(seed);
  }

  get size(): number {
    return this.#size;
  }

  /** The request with this id, unless it is unknown or has expired. */
  find(id: string, nowMs: number): Request | undefined {
    const row = this.#ids.find(NO_QUEUE, id);
    return row === NO_KEY || this.#isOver(row, nowMs) ? undefined : this.#requestAt(row);
  }

  /** Adds a new request. */
  remember(request: Request, location: number): void {
    this.#put(request, location);
    this.#forgetOldest(request.atMs);
  }

  /** Adds a request during replay. The same request may appear again at another location. */
  restore(request: Request, location: number): void {
    this.#put(request, location);
    if (this.#size >= 2 * this.#bounds.requests || this.#allJobs >= 2 * this.#bounds.jobs) this.settle();
  }

  /**
   * Like `restore`, for a record that passes `isPlainRequest`. These records arrive in order, so `settle` decodes only
   * the last ones of the millions that a long log may contain.
   */
  restoreLater(body: RecordBody, location: number): void {
    this.#unread ??= new LastRecords(this.#bounds.requests);
    this.#unread.add(body, location);
  }

  /** Call after a replay. Sorts the requests and enforces the bounds. */
  settle(): void {
    this.#unread?.visit((body, location) => this.#put(decodeRemembered(body, location).requests[0]!, location));
    this.#unread = undefined;
    const rows: number[] = [];
    for (let row = this.#younger.at(NO_KEY); row !== NO_KEY; row = this.#younger.at(row)) rows.push(row);
    rows.sort((one, other) => this.#order.at(one) - this.#order.at(other));
    this.#link(NO_KEY, NO_KEY);
    for (const row of rows) this.#append(row);
    this.#forgetOldest(this.#atMs.at(this.#older.at(NO_KEY)));
  }

  /**
   * Yields the requests whose records are in `segment` or earlier, one batch per `atOnce` rows scanned. Drops expired
   * requests. Requests may be added between batches.
   */
  *in(segment: number, nowMs: number, atOnce: number): Generator<readonly Request[]> {
    let found: Request[] = [];
    for (let row = 1; row < this.#ids.end && this.#size > 0; row++) {
      const isInSegment = this.#bytes.at(row) > 0 && Math.floor(this.#location.at(row) / WORD) <= segment;
      if (isInSegment && this.#isOver(row, nowMs - CLOCK_SET_MS_MAX)) this.#forget(row);
      else if (isInSegment) found.push(this.#requestAt(row));
      if (row % atOnce > 0) continue;
      yield found;
      found = [];
    }
    yield found;
  }

  /** Records that compaction rewrote these requests at `location`. */
  moved(requests: readonly Request[], location: number): void {
    for (const { id } of requests) {
      const row = this.#ids.find(NO_QUEUE, id);
      if (row !== NO_KEY) this.#locate(row, location, this.#bytes.at(row));
    }
  }

  #requestAt(row: number): Request {
    return {
      id: this.#ids.textOf(row),
      fingerprint: this.#fingerprints[row]!,
      atMs: this.#atMs.at(row),
      order: this.#order.at(row),
      answer: this.#results.get(row) ?? {
        firstId: this.#firstId.at(row),
        scheduled: new Uint8Array(this.#jobs.at(row)),
      },
    };
  }

  /** For a duplicate id the later request wins, and for two copies of one request the later record. */
  #put(request: Request, location: number): void {
    const { answer: result } = request;
    const row = this.#ids.use(NO_QUEUE, request.id);
    if (this.#bytes.at(row) > 0) {
      if ((this.#order.at(row) - request.order || this.#location.at(row) - location) > 0) {
        this.#ids.release(row);
        return;
      }
      this.#forget(row);
    }
    this.#fingerprints[row] = request.fingerprint;
    this.#atMs.set(row, request.atMs);
    this.#order.set(row, request.order);
    this.#firstId.set(row, result.firstId);
    this.#jobs.set(row, resultCount(result));
    if (!isAllReady(result)) this.#results.set(row, result);
    this.#locate(row, location, requestBytes(request));
    this.#append(row);
    this.#size++;
    this.#allJobs += resultCount(result);
  }

  #forgetOldest(nowMs: number): void {
    while (this.#size > 0) {
      const oldest = this.#younger.at(NO_KEY);
      const fits = this.#size <= this.#bounds.requests && this.#allJobs <= this.#bounds.jobs;
      if (fits && !this.#isOver(oldest, nowMs)) return;
      this.#forget(oldest);
    }
  }

  #forget(row: number): void {
    this.#size--;
    this.#allJobs -= this.#jobs.at(row);
    this.#link(this.#older.at(row), this.#younger.at(row));
    this.#locate(row, 0, 0);
    this.#results.delete(row);
    this.#fingerprints[row] = '';
    this.#ids.release(row);
  }

  #locate(row: number, location: number, bytes: number): void {
    this.#metadataBytes.remove(this.#location.at(row), this.#bytes.at(row));
    this.#metadataBytes.add(location, bytes);
    this.#location.set(row, location);
    this.#bytes.set(row, bytes);
  }

  #append(row: number): void {
    this.#link(this.#older.at(NO_KEY), row);
    this.#link(row, NO_KEY);
  }

  #link(older: number, younger: number): void {
    this.#younger.set(older, younger);
    this.#older.set(younger, older);
  }

  #isOver(row: number, nowMs: number): boolean {
    return this.#atMs.at(row) + LIMITS.requestKeptMs <= nowMs;
  }
}
