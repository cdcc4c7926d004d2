import { UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import { SparseColumn } from '../collections/sparse-column.js';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import { STATE } from '../jobs/job-state.js';
import type { KeyFields, WrittenKey } from '../records/enqueue-options.js';
import { RecordError } from '../records/record-body.js';
import { type Window, windowBytes } from '../records/remembered-record.js';
import { SegmentBytes } from '../retention/segment-bytes.js';
import { KeyIndex, NO_KEY } from './key-index.js';

export type { Window };

interface KeyedFields {
  readonly id: number;
  readonly enqueuedAtMs: number;
  readonly dedupe?: KeyFields | undefined;
}

/** The holder of a key: an unfinished job, or the job of a window, which may have left the table. */
export interface Taken {
  readonly id: number;
  readonly slot: number;
  readonly state: number;
  readonly isWindow?: true;
}

const WORD = 2 ** 32;
/** Keys swept per completed job, so that replay, which has no engine turns, also sweeps. */
const SWEEP_AT_ONCE = 8;
/** Pause between two full sweeps. */
const SWEEP_PAUSE_MS = 10_000;
/** The windows of up to this many removed jobs are found in a single pass over all keys. */
const REMOVED_AT_ONCE = 2 ** 20;
/**
 * An expired window is kept this much longer, in memory and on disk, so that it applies again if the clock is set back.
 */
const CLOCK_SET_MS_MAX = 60_000;

/**
 * Tracks which jobs hold which dedupe keys. The state derives entirely from the records of jobs that have a key. A key
 * has one reference for its window and one per holder (an unfinished job, or a completed job still in the table).
 *
 * A key with `until` is a window from the start. With `deleted`, the job refers to it as a completed job does. With
 * `windowEnd`, it is *detached*: it is stored like the window of a deleted job, and no change of the job ends it.
 */
export class KeyTable {
  readonly #jobs: Pick<JobColumns, 'state' | 'id'>;
  readonly #metadataBytes: SegmentBytes;
  readonly #index: KeyIndex;
  /** Indexed by slot: the job's key, and the time at which its window will end. */
  readonly #keys = new SparseColumn('words');
  readonly #untilMs = new SparseColumn('doubles');
  /** The unfinished holders of a key form a linked list in descending id order. Links are slot + 1. */
  readonly #youngest = new SparseColumn('words');
  readonly #older = new SparseColumn('words');
  /**
   * Indexed by key: its window. The id is 0 if there is none. The location is 0 while the job is still in the table.
   */
  readonly #windowId = new SparseColumn('doubles');
  readonly #windowUntilMs = new SparseColumn('doubles');
  readonly #windowLocation = new SparseColumn('doubles');
  readonly #isDetached = new SparseColumn('words');
  #windows = 0;
  /** During replay: ids of removed jobs whose windows, if any, have not been ended yet. */
  readonly #removed = new Set<number>();
  /** No window of a deleted job ends before this, except those that the current sweep has not reached. */
  #firstUntilMs = Number.POSITIVE_INFINITY;
  #pausedUntilMs = 0;
  /** The last key that the current sweep visited. NO_KEY between sweeps. */
  #swept = NO_KEY;

  /**
   * @param facts tracks the live bytes of the windows of deleted jobs
   * @param seed see KeyIndex
   */
  constructor(jobs: Pick<JobColumns, 'state' | 'id'>, metadataBytes = new SegmentBytes(), seed = 0) {
    this.#jobs = jobs;
    this.#metadataBytes = metadataBytes;
    this.#index = new KeyIndex(seed);
  }

  /** Whether the job still holds its key. A completed job loses it when another job takes over the window. */
  takes(slot: number): boolean {
    const key = this.#keys.at(slot);
    const needsWindow = this.#jobs.state[slot] === STATE.completed || this.lastsUntilDeleted(slot);
    return key !== NO_KEY && (!needsWindow || this.#hasWindow(slot, key));
  }

  lastsUntilDeleted(slot: number): boolean {
    return this.#keys.at(slot) !== NO_KEY && this.#untilMs.at(slot) === UNTIL_DELETED_MS;
  }

  keyOf(slot: number): string | undefined {
    const key = this.#keys.at(slot);
    return key === NO_KEY ? undefined : this.#index.textOf(key);
  }

  /**
   * Finds the key's holder: the newest waiting job, else the newest leased job, else the job of its window.
   * @param isOver whether a job only waits to be cancelled as expired, or deleted by retention
   */
  taken(
    queue: string,
    text: string,
    nowMs: number,
    isOver: (slot: number) => boolean,
    slotOf: (id: number) => number = () => NONE,
  ): Taken | undefined {
    const key = this.#index.find(queue, text);
    if (key === NO_KEY) return undefined;
    let leased: Taken | undefined;
    for (let holder = this.#youngest.at(key); holder !== 0; holder = this.#older.at(holder)) {
      const slot = holder - 1;
      if (isOver(slot)) continue;
      const taken = { id: this.#jobs.id[slot]!, slot, state: this.#jobs.state[slot]! };
      if (taken.state !== STATE.leased) return taken;
      leased ??= taken;
    }
    const id = this.#windowId.at(key);
    if (leased !== undefined || id === 0 || this.#windowUntilMs.at(key) <= nowMs) return leased;
    const slot = slotOf(id);
    if (slot === NONE) return { id, slot, state: STATE.completed };
    if (isOver(slot) && this.lastsUntilDeleted(slot)) return undefined;
    return { id, slot, state: this.#jobs.state[slot]!, isWindow: true };
  }

  /** The unfinished jobs that hold a key, newest first. */
  holders(queue: string, text: string): number[] {
    const slots: number[] = [];
    const key = this.#index.find(queue, text);
    for (let holder = this.#youngest.at(key); holder !== 0; holder = this.#older.at(holder)) slots.push(holder - 1);
    return slots;
  }

  /** The newest older job that holds the same key as this unfinished holder, or NONE. */
  holderBefore(slot: number): number {
    const older = this.#older.at(slot + 1);
    return older === 0 ? NONE : older - 1;
  }

  /** The oldest newer job that holds the same key. NONE if there is none or this job is not an unfinished holder. */
  holderAfter(slot: number): number {
    for (let holder = this.#youngest.at(this.#keys.at(slot)); holder !== 0; holder = this.#older.at(holder)) {
      if (this.#older.at(holder) === slot + 1) return holder - 1;
    }
    return NONE;
  }

  /** Gives an unfinished job its key, and ends an expired window for good. @throws RecordError if the job has no key */
  take(slot: number, fields: KeyedFields, queue: string): void {
    const window = windowOf(fields, queue);
    const key = this.#index.use(queue, window.key);
    this.#hold(slot, window.id, key, window.untilMs);
    this.#endIfExpired(key, fields.enqueuedAtMs);
  }

  /** Like `take`, reading the key directly from the record's bytes. */
  takeWritten(slot: number, enqueuedAtMs: number, queue: string, { buffer, from, to, forMs }: WrittenKey): void {
    const key = this.#index.useBytes(queue, buffer, from, to);
    this.#hold(slot, this.#jobs.id[slot]!, key, windowEndMs(enqueuedAtMs, forMs));
    this.#endIfExpired(key, enqueuedAtMs);
  }

  #endIfExpired(key: number, atMs: number): void {
    if (this.#windowUntilMs.at(key) <= atMs) this.#endWindow(key);
  }

  #hold(slot: number, id: number, key: number, untilMs: number): void {
    this.#keys.set(slot, key);
    this.#untilMs.set(slot, untilMs);
    let younger = 0;
    let older = this.#youngest.at(key);
    for (; older !== 0 && this.#jobs.id[older - 1]! > id; older = this.#older.at(older)) younger = older;
    this.#older.set(slot + 1, older);
    if (younger === 0) this.#youngest.set(key, slot + 1);
    else this.#older.set(younger, slot + 1);
  }

  /** Releases the key of a job that died or was cancelled, removed or replaced. */
  free(slot: number): void {
    const key = this.#keys.at(slot);
    if (key === NO_KEY) return;
    if (this.#hasWindow(slot, key)) this.#endWindow(key);
    this.#drop(slot, key);
  }

  /** Starts the window of a completed job, unless the key already has a window that ends later. */
  completed(slot: number, atMs: number): void {
    const key = this.#keys.at(slot);
    if (key === NO_KEY || this.lastsUntilDeleted(slot)) return;
    const untilMs = this.#untilMs.at(slot);
    const id = this.#jobs.id[slot]!;
    if (untilMs <= atMs || this.#hasLaterWindow(key, id, untilMs)) {
      this.free(slot);
      return;
    }
    unlink(slot + 1, this.#youngest, key, this.#older);
    this.#beginWindow(key, id, untilMs);
    this.sweep(atMs, SWEEP_AT_ONCE);
  }

  /** Called when the table deletes a job. If it has a window, the record at `location` now stands for that window. */
  forgotten(slot: number, location: number): void {
    if (this.lastsUntilDeleted(slot)) this.free(slot);
    const key = this.#keys.at(slot);
    if (key === NO_KEY) return;
    if (this.#hasWindow(slot, key)) this.#locateWindow(key, location);
    this.#drop(slot, key);
  }

  /**
   * Queues a replayed REMOVE of a job that is not in the table. Keys are not indexed by id, so `settle` must follow.
   */
  removed(id: number): void {
    if (this.#windows > 0) this.#removed.add(id);
    if (this.#removed.size >= REMOVED_AT_ONCE) this.settle();
  }

  /** Ends the windows of the jobs passed to `removed`. */
  settle(): void {
    if (this.#removed.size === 0) return;
    for (let key = 1; key < this.#index.end; key++) {
      if (this.#isRemoved(key)) this.#endWindow(key);
    }
    this.#removed.clear();
  }

  /** Starts a window from a record. `slot` is NONE if no job in the table refers to it. @throws RecordError */
  restore(window: Window, location: number, slot = NONE, isDetached = slot === NONE): void {
    if (window.id === 0) throw new RecordError('assigns a dedupe key to the invalid job id 0');
    const key = this.#index.use(window.queue, window.key);
    this.#beginWindow(key, window.id, window.untilMs);
    this.#locateWindow(key, location);
    if (isDetached) this.#isDetached.set(key, 1);
    if (slot === NONE) {
      this.#index.release(key);
      return;
    }
    this.#keys.set(slot, key);
    this.#untilMs.set(slot, window.untilMs);
  }

  /** Like `restore`, from the job's own record. @throws RecordError if the job has no key */
  restoreFrom(fields: KeyedFields, queue: string, location: number, slot: number): void {
    this.restore(windowOf(fields, queue), location, slot, fields.dedupe?.until === 'windowEnd');
  }

  /**
   * Yields the windows of deleted jobs whose records are in `segment` or earlier, one batch per `atOnce` keys scanned.
   * Drops expired windows. The table may change between batches.
   */
  *in(segment: number, nowMs: number, atOnce: number): Generator<readonly Window[]> {
    if (this.#windows === 0) return;
    let found: Window[] = [];
    for (let key = 1; key < this.#index.end; key++) {
      const location = this.#windowLocation.at(key);
      const isInSegment = location !== 0 && Math.floor(location / WORD) <= segment;
      if (isInSegment && this.#isLongOver(key, nowMs)) this.#endWindow(key);
      else if (isInSegment) found.push(this.#window(key));
      if (key % atOnce > 0) continue;
      yield found;
      found = [];
    }
    yield found;
  }

  /** Records that compaction rewrote these windows at `location`. */
  moved(windows: readonly Window[], location: number): void {
    for (const window of windows) {
      const key = this.#index.find(window.queue, window.key);
      if (this.#windowId.at(key) !== 0) this.#locateWindow(key, location);
    }
  }

  /** The wall-clock time at which `sweep` next has work. Infinity if no deleted job has a window. */
  get nextSweepMs(): number {
    return this.#swept === NO_KEY ? Math.max(this.#firstUntilMs + CLOCK_SET_MS_MAX, this.#pausedUntilMs) : 0;
  }

  /** Removes expired dedupe windows whose jobs have been deleted. Visits at most `atOnce` keys. */
  sweep(nowMs: number, atOnce: number): void {
    // The clock may have been set back.
    this.#pausedUntilMs = Math.min(this.#pausedUntilMs, nowMs + SWEEP_PAUSE_MS);
    for (let visited = 0; visited < atOnce && this.nextSweepMs <= nowMs; visited++) {
      if (this.#swept === NO_KEY) this.#firstUntilMs = Number.POSITIVE_INFINITY;
      this.#sweepNext(nowMs);
    }
  }

  #drop(slot: number, key: number): void {
    unlink(slot + 1, this.#youngest, key, this.#older);
    this.#keys.set(slot, NO_KEY);
    this.#index.release(key);
  }

  #hasWindow(slot: number, key: number): boolean {
    return this.#windowId.at(key) === this.#jobs.id[slot];
  }

  /** On a tie the newer job wins, so the result does not depend on the order of completion. */
  #hasLaterWindow(key: number, id: number, untilMs: number): boolean {
    const otherId = this.#windowId.at(key);
    if (otherId === 0 || this.#isRemoved(key)) return false;
    return (this.#windowUntilMs.at(key) - untilMs || otherId - id) > 0;
  }

  #isRemoved(key: number): boolean {
    return this.#removed.has(this.#windowId.at(key)) && this.#isDetached.at(key) === 0;
  }

  #window(key: number): Window {
    const index = this.#index;
    const untilMs = this.#windowUntilMs.at(key);
    return { queue: index.queueOf(key), key: index.textOf(key), id: this.#windowId.at(key), untilMs };
  }

  /** Replaces any existing window. */
  #beginWindow(key: number, id: number, untilMs: number): void {
    this.#index.useAgain(key);
    this.#endWindow(key);
    this.#windows++;
    this.#windowId.set(key, id);
    this.#windowUntilMs.set(key, untilMs);
  }

  #locateWindow(key: number, location: number): void {
    const before = this.#windowLocation.at(key);
    if (before === location) return;
    const bytes = windowBytes(this.#window(key));
    if (before > 0) this.#metadataBytes.remove(before, bytes);
    this.#windowLocation.set(key, location);
    if (location === 0) return;
    this.#metadataBytes.add(location, bytes);
    this.#awaitEnd(key);
  }

  /** Does nothing if the key has no window. */
  #endWindow(key: number): void {
    if (this.#windowId.at(key) === 0) return;
    this.#locateWindow(key, 0);
    this.#windowId.set(key, 0);
    this.#isDetached.set(key, 0);
    this.#windows--;
    this.#index.release(key);
  }

  #isLongOver(key: number, nowMs: number): boolean {
    return this.#windowUntilMs.at(key) + CLOCK_SET_MS_MAX <= nowMs;
  }

  #awaitEnd(key: number): void {
    this.#firstUntilMs = Math.min(this.#firstUntilMs, this.#windowUntilMs.at(key));
  }

  #sweepNext(nowMs: number): void {
    const key = ++this.#swept;
    if (key >= this.#index.end) {
      this.#swept = NO_KEY;
      this.#pausedUntilMs = nowMs + SWEEP_PAUSE_MS;
    } else if (this.#windowLocation.at(key) !== 0) {
      if (this.#isLongOver(key, nowMs)) this.#endWindow(key);
      else this.#awaitEnd(key);
    }
  }
}

function windowOf({ id, enqueuedAtMs, dedupe }: KeyedFields, queue: string): Window {
  if (dedupe === undefined) throw new RecordError(`assigns a dedupe key to job ${id}, which has none`);
  const { key, forMs, until } = dedupe;
  return { queue, key, id, untilMs: until === 'deleted' ? UNTIL_DELETED_MS : windowEndMs(enqueuedAtMs, forMs) };
}

function windowEndMs(enqueuedAtMs: number, forMs: number): number {
  return forMs === 0 ? 0 : enqueuedAtMs + forMs;
}

/** Removes `item`, if present, from the zero-terminated list whose head is `first.at(row)`. */
function unlink(item: number, first: SparseColumn, row: number, next: SparseColumn): void {
  let before = first.at(row);
  if (before === item) {
    first.set(row, next.at(item));
    return;
  }
  while (before !== 0 && next.at(before) !== item) before = next.at(before);
  if (before !== 0) next.set(before, next.at(item));
}
