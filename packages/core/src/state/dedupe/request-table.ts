import { STORE_LIMITS as LIMITS } from '@holdfast/contract/rules';
import { SparseColumn } from '../collections/sparse-column.js';
import { type EnqueueResult, isAllReady, resultCount } from '../records/enqueue-result.js';
import type { RecordBody } from '../records/record-body.js';
import { decodeRemembered, type Request, requestBytes } from '../records/remembered-record.js';
import { SegmentBytes } from '../retention/segment-bytes.js';
import { KeyIndex, NO_KEY } from './key-index.js';
import { LastRecords } from './last-records.js';

/** Request ids belong to the whole store. */
const NO_QUEUE = '';
const WORD = 2 ** 32;
/** A request that is over by this much stays so, however the clock is set. */
const CLOCK_SET_MS_MAX = 3_600_000;

export interface RequestBounds {
  readonly requests: number;
  readonly jobs: number;
}

const BOUNDS: RequestBounds = { requests: LIMITS.requestsKept, jobs: LIMITS.requestJobsKept };

/**
 * The last requests, by id, so that one that is repeated is answered as it was. Which ones are known follows from their order
 * alone: the latest ones that are within the bounds, so a replay knows the same.
 *
 * Each is a row in columns, under the number that KeyIndex gives its id: as objects they would live just long enough to cost the garbage collector most.
 */
export class RequestTable {
  readonly #bounds: RequestBounds;
  readonly #facts: SegmentBytes;
  readonly #ids: KeyIndex;
  readonly #fingerprints: string[] = [''];
  readonly #atMs = new SparseColumn('doubles');
  readonly #order = new SparseColumn('doubles');
  readonly #firstId = new SparseColumn('doubles');
  readonly #jobs = new SparseColumn('words');
  /** Those that say more than that so many jobs, from the first id on, are ready. */
  readonly #answers = new Map<number, EnqueueResult>();
  /** Where the record is that says it, and how many of its bytes do: none in a free row. */
  readonly #location = new SparseColumn('doubles');
  readonly #bytes = new SparseColumn('words');
  /** A ring from NO_KEY over the oldest to the youngest; after a replay only once `settle` was called. */
  readonly #younger = new SparseColumn('words');
  readonly #older = new SparseColumn('words');
  #unread: LastRecords | undefined;
  #size = 0;
  #allJobs = 0;

  /** @param facts counts what the table remembers where it is said @param seed see KeyIndex */
  constructor(bounds = BOUNDS, facts = new SegmentBytes(), seed = 0) {
    this.#bounds = bounds;
    this.#facts = facts;
    this.#ids = new KeyIndex(seed);
  }

  get size(): number {
    return this.#size;
  }

  /** What the id stands for at this time, if anything. */
  find(id: string, nowMs: number): Request | undefined {
    const row = this.#ids.find(NO_QUEUE, id);
    return row === NO_KEY || this.#isOver(row, nowMs) ? undefined : this.#requestAt(row);
  }

  /** Applies a request that was just made. */
  remember(request: Request, location: number): void {
    this.#put(request, location);
    this.#forgetOldest(request.atMs);
  }

  /** Applies a request of a record that is read back: the same one may come again, in another place. */
  restore(request: Request, location: number): void {
    this.#put(request, location);
    if (this.#size >= 2 * this.#bounds.requests || this.#allJobs >= 2 * this.#bounds.jobs) this.settle();
  }

  /**
   * As `restore`, of a record that `isPlainRequest`. Such requests come in their order, so of the millions that a long log may have only the
   * last are read, by `settle`.
   */
  restoreLater(body: RecordBody, location: number): void {
    this.#unread ??= new LastRecords(this.#bounds.requests);
    this.#unread.add(body, location);
  }

  /** A replay has ended. */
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
   * Those that are said only in this segment or before it, in pieces for each of which so many were looked at. More may be made meanwhile. Those that
   * are over go.
   */
  *in(segment: number, nowMs: number, atOnce: number): Generator<readonly Request[]> {
    let found: Request[] = [];
    for (let row = 1; row < this.#ids.end && this.#size > 0; row++) {
      const isSaid = this.#bytes.at(row) > 0 && Math.floor(this.#location.at(row) / WORD) <= segment;
      if (isSaid && this.#isOver(row, nowMs - CLOCK_SET_MS_MAX)) this.#forget(row);
      else if (isSaid) found.push(this.#requestAt(row));
      if (row % atOnce > 0) continue;
      yield found;
      found = [];
    }
    yield found;
  }

  /** They are written again there. */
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
      answer: this.#answers.get(row) ?? {
        firstId: this.#firstId.at(row),
        scheduled: new Uint8Array(this.#jobs.at(row)),
      },
    };
  }

  /** Of two requests with one id the later one stays, and of two records of one request. */
  #put(request: Request, location: number): void {
    const { answer } = request;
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
    this.#firstId.set(row, answer.firstId);
    this.#jobs.set(row, resultCount(answer));
    if (!isAllReady(answer)) this.#answers.set(row, answer);
    this.#locate(row, location, requestBytes(request));
    this.#append(row);
    this.#size++;
    this.#allJobs += resultCount(answer);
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
    this.#answers.delete(row);
    this.#fingerprints[row] = '';
    this.#ids.release(row);
  }

  #locate(row: number, location: number, bytes: number): void {
    this.#facts.remove(this.#location.at(row), this.#bytes.at(row));
    this.#facts.add(location, bytes);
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
