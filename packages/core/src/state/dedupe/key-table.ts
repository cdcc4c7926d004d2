import { SparseColumn } from '../collections/sparse-column.js';
import { type JobColumns, NONE } from '../jobs/job-columns.js';
import { STATE } from '../jobs/job-state.js';
import { RecordError } from '../records/record-body.js';
import { windowBytes } from '../records/remembered-record.js';
import { SegmentBytes } from '../retention/segment-bytes.js';
import { KeyIndex, NO_KEY } from './key-index.js';

/** What a job says about its key. */
export interface KeyFields {
  readonly key: string;
  /** For how long after it was accepted the key stays taken at least; 0: as long as the job is live. */
  readonly forMs: number;
}

/** As KeyFields, with the key as UTF-8 between two offsets. */
export interface WrittenKey extends Pick<KeyFields, 'forMs'> {
  readonly buffer: Uint8Array;
  readonly from: number;
  readonly to: number;
}

interface KeyedFields {
  readonly id: number;
  readonly enqueuedAtMs: number;
  readonly dedupe?: KeyFields | undefined;
}

/** A completed job that takes a key until its window is over. */
export interface Window {
  readonly queue: string;
  readonly key: string;
  readonly id: number;
  readonly untilMs: number;
}

/** Who takes a key: a live job, or a completed one in its window, which the table may not know any more. */
export interface Taken {
  readonly id: number;
  readonly slot: number;
  readonly state: number;
}

const WORD = 2 ** 32;
/** Keys that are looked at for each job that completes, so that a replay, which has no turns, sweeps too. */
const SWEEP_AT_ONCE = 8;
/** Between two walks over all keys. */
const SWEEP_REST_MS = 10_000;
/** Removed jobs whose windows are looked for in one walk over all keys. */
const REMOVED_AT_ONCE = 2 ** 20;
/** A window that is over by less holds again if the clock is set back. Each costs memory and disk for so much longer. */
const CLOCK_SET_MS_MAX = 60_000;

/**
 * Which jobs take the keys of their queues. Everything here follows from the records of the jobs that have a key; no other job is ever
 * looked up. A key is used by each of its holders (live jobs, and completed ones that are still in the table) and by its window.
 */
export class KeyTable {
  readonly #jobs: Pick<JobColumns, 'state' | 'id'>;
  readonly #facts: SegmentBytes;
  readonly #index: KeyIndex;
  /** By slot: the key of a holder, and when its window will end. */
  readonly #keys = new SparseColumn('words');
  readonly #untilMs = new SparseColumn('doubles');
  /** The live holders of a key are a chain by falling id. Each is named by its slot + 1. */
  readonly #youngest = new SparseColumn('words');
  readonly #older = new SparseColumn('words');
  /** By key: its window. The id is 0 without one; the location is 0 as long as the table knows the job. */
  readonly #windowId = new SparseColumn('doubles');
  readonly #windowUntilMs = new SparseColumn('doubles');
  readonly #windowLocation = new SparseColumn('doubles');
  #windows = 0;
  /** In a replay: ids whose windows have ended, if they had any, but were not looked for yet. */
  readonly #removed = new Set<number>();
  /** No window of a forgotten job ends before this, but for those that a sweep has yet to come to. */
  #firstUntilMs = Number.POSITIVE_INFINITY;
  #restUntilMs = 0;
  /** The last key that a sweep has looked at; NO_KEY between sweeps. */
  #swept = NO_KEY;

  /** @param facts counts the windows of forgotten jobs where they are said @param seed see KeyIndex */
  constructor(jobs: Pick<JobColumns, 'state' | 'id'>, facts = new SegmentBytes(), seed = 0) {
    this.#jobs = jobs;
    this.#facts = facts;
    this.#index = new KeyIndex(seed);
  }

  /** Whether the job takes its key now: another one may have taken it since the window of a completed one was over, or beside it. */
  takes(slot: number): boolean {
    const key = this.#keys.at(slot);
    return key !== NO_KEY && (this.#jobs.state[slot] !== STATE.completed || this.#hasWindow(slot, key));
  }

  /** The key that a job takes. */
  keyOf(slot: number): string | undefined {
    const key = this.#keys.at(slot);
    return key === NO_KEY ? undefined : this.#index.textOf(key);
  }

  /**
   * Who takes the key at this time: the youngest job that waits, else the youngest that is leased, else one that has completed.
   * @param isOver whether the job of a slot is only there because nobody has cancelled it yet
   */
  taken(queue: string, text: string, nowMs: number, isOver: (slot: number) => boolean): Taken | undefined {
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
    return { id, slot: NONE, state: STATE.completed };
  }

  /** A live job takes its key. A window of the key is over then. @throws RecordError if it has none */
  take(slot: number, fields: KeyedFields, queue: string): void {
    this.hold(slot, fields, queue);
    this.#endWindow(this.#keys.at(slot));
  }

  /** As `take`, of a job that took its key before: the window of an older one, which was leased then, may stand since. */
  hold(slot: number, fields: KeyedFields, queue: string): void {
    const window = windowOf(fields, queue);
    this.#hold(slot, window.id, this.#index.use(queue, window.key), window.untilMs);
  }

  /** As `take`, of a key that still lies in its record. */
  takeWritten(slot: number, enqueuedAtMs: number, queue: string, { buffer, from, to, forMs }: WrittenKey): void {
    const key = this.#index.useBytes(queue, buffer, from, to);
    this.#hold(slot, this.#jobs.id[slot]!, key, windowEndMs(enqueuedAtMs, forMs));
    this.#endWindow(key);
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

  /** The job is dead, cancelled, removed or another one: it takes no key any more. */
  free(slot: number): void {
    const key = this.#keys.at(slot);
    if (key === NO_KEY) return;
    if (this.#hasWindow(slot, key)) this.#endWindow(key);
    this.#drop(slot, key);
  }

  /** The job has completed: it takes its key until its window is over, unless another one does so for longer. */
  completed(slot: number, atMs: number): void {
    const key = this.#keys.at(slot);
    if (key === NO_KEY) return;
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

  /** The table forgets the job, whose last record is at this location. */
  forgotten(slot: number, location: number): void {
    const key = this.#keys.at(slot);
    if (key === NO_KEY) return;
    if (this.#hasWindow(slot, key)) this.#locateWindow(key, location);
    this.#drop(slot, key);
  }

  /** A replay reads that a job was removed which the table does not know. Nothing leads from an id to its key: `settle` must follow. */
  removed(id: number): void {
    if (this.#windows > 0) this.#removed.add(id);
    if (this.#removed.size >= REMOVED_AT_ONCE) this.settle();
  }

  /** Ends the windows of the jobs that were `removed`. */
  settle(): void {
    if (this.#removed.size === 0) return;
    for (let key = 1; key < this.#index.end; key++) {
      if (this.#removed.has(this.#windowId.at(key))) this.#endWindow(key);
    }
    this.#removed.clear();
  }

  /** Applies what a record says of a completed job, which the table knows (slot) or does not (NONE). @throws RecordError */
  restore(window: Window, location: number, slot = NONE): void {
    if (window.id === 0) throw new RecordError('says that a key is taken by job 0');
    const key = this.#index.use(window.queue, window.key);
    this.#beginWindow(key, window.id, window.untilMs);
    this.#locateWindow(key, location);
    if (slot === NONE) this.#index.release(key);
    else this.#keys.set(slot, key);
  }

  /** As `restore`, from the record of the job. @throws RecordError if it has no key */
  restoreFrom(fields: KeyedFields, queue: string, location: number, slot: number): void {
    this.restore(windowOf(fields, queue), location, slot);
  }

  /**
   * Windows of forgotten jobs that are said only in this segment or before it, in pieces for each of which so many keys were looked at.
   * Others may come and go meanwhile. Those that are over go.
   */
  *in(segment: number, nowMs: number, atOnce: number): Generator<readonly Window[]> {
    if (this.#windows === 0) return;
    let found: Window[] = [];
    for (let key = 1; key < this.#index.end; key++) {
      const location = this.#windowLocation.at(key);
      const isSaid = location !== 0 && Math.floor(location / WORD) <= segment;
      if (isSaid && this.#isLongOver(key, nowMs)) this.#endWindow(key);
      else if (isSaid) found.push(this.#window(key));
      if (key % atOnce > 0) continue;
      yield found;
      found = [];
    }
    yield found;
  }

  /** They are written again there. */
  moved(windows: readonly Window[], location: number): void {
    for (const window of windows) {
      const key = this.#index.find(window.queue, window.key);
      if (this.#windowId.at(key) !== 0) this.#locateWindow(key, location);
    }
  }

  /** The time of the wall clock from which `sweep` has something to do; Infinity while no forgotten job has a window. */
  get nextSweepMs(): number {
    return this.#swept === NO_KEY ? Math.max(this.#firstUntilMs + CLOCK_SET_MS_MAX, this.#restUntilMs) : 0;
  }

  /** Windows end by themselves; those of forgotten jobs cost memory and disk until this has come to them. Looks at so many keys at most. */
  sweep(nowMs: number, atOnce: number): void {
    // The clock may have been set back.
    this.#restUntilMs = Math.min(this.#restUntilMs, nowMs + SWEEP_REST_MS);
    for (let looked = 0; looked < atOnce && this.nextSweepMs <= nowMs; looked++) {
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

  /** Of two that end together it is that of the younger job, so that the order of their completions never matters. */
  #hasLaterWindow(key: number, id: number, untilMs: number): boolean {
    const otherId = this.#windowId.at(key);
    if (otherId === 0 || this.#removed.has(otherId)) return false;
    return (this.#windowUntilMs.at(key) - untilMs || otherId - id) > 0;
  }

  #window(key: number): Window {
    const index = this.#index;
    const untilMs = this.#windowUntilMs.at(key);
    return { queue: index.queueOf(key), key: index.textOf(key), id: this.#windowId.at(key), untilMs };
  }

  /** In the place of a former one. */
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
    if (before > 0) this.#facts.remove(before, bytes);
    this.#windowLocation.set(key, location);
    if (location === 0) return;
    this.#facts.add(location, bytes);
    this.#awaitEnd(key);
  }

  /** Does nothing for a key without one. */
  #endWindow(key: number): void {
    if (this.#windowId.at(key) === 0) return;
    this.#locateWindow(key, 0);
    this.#windowId.set(key, 0);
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
      this.#restUntilMs = nowMs + SWEEP_REST_MS;
    } else if (this.#windowLocation.at(key) !== 0) {
      if (this.#isLongOver(key, nowMs)) this.#endWindow(key);
      else this.#awaitEnd(key);
    }
  }
}

function windowOf({ id, enqueuedAtMs, dedupe }: KeyedFields, queue: string): Window {
  if (dedupe === undefined) throw new RecordError(`says that job ${id} takes a key, which it does not have`);
  const { key, forMs } = dedupe;
  return { queue, key, id, untilMs: windowEndMs(enqueuedAtMs, forMs) };
}

function windowEndMs(enqueuedAtMs: number, forMs: number): number {
  return forMs === 0 ? 0 : enqueuedAtMs + forMs;
}

/** Takes an item out of the chain that begins in a row of `first` and ends with zero, if it is there. */
function unlink(item: number, first: SparseColumn, row: number, next: SparseColumn): void {
  let before = first.at(row);
  if (before === item) {
    first.set(row, next.at(item));
    return;
  }
  while (before !== 0 && next.at(before) !== item) before = next.at(before);
  if (before !== 0) next.set(before, next.at(item));
}
