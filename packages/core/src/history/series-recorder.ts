import type { Clock, EntryStore, JobStore, LeasedJob } from '@holdfast/contract';
import { isInternalQueue } from '@holdfast/contract/rules';
import type { Outcome } from '../worker/outcome.js';
import { addValue, newDistribution } from './distribution.js';
import { type Cursor, cursorWrite, deleteExpiredSlots, readCursor, slotWrites } from './history-table.js';
import { ALL, addCount, Changes, type Figures, MINUTE_MS, partOf, QUEUES_MAX, UNITS_PER_MS } from './slots.js';
import { addBacklog, readStoreChanges } from './store-changes.js';

const IDLE_WRITE_MS = 10 * MINUTE_MS;
/** While the store accepts no writes, older measurements are dropped. */
const BATCHES_MAX = 120;
const RECORDERS_MAX = 200;
/** Each conflict means that another process has written, so this many processes can stop at the same moment. */
const ATTEMPTS_MAX = 50;

/** The recorder of each store, for its workers and readers. */
export const seriesRecorders: WeakMap<object, SeriesRecorder> = new WeakMap();

interface RecorderOptions {
  readonly store: JobStore & EntryStore;
  readonly clock: Pick<Clock, 'now' | 'monotonicMs'>;
  readonly id: string;
  readonly maxAgeMs: number;
}

/** Adds the attempts of this process, and the gains of the store's counters, to the stored slots exactly once. */
export class SeriesRecorder {
  readonly #options: RecorderOptions;
  #open = new Changes();
  /** Batches that were part of a commit. They never change, because that commit may have been applied. */
  #sent: { readonly number: number; readonly changes: Changes }[] = [];
  #lastBatch = 0;
  #hasAttempts = false;
  #writtenAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: RecorderOptions) {
    this.#options = options;
  }

  addAttempt(job: LeasedJob, outcome: Outcome, runMs: number): void {
    const { kind } = outcome;
    if ((kind !== 'completed' && kind !== 'failed') || isInternalQueue(job.queue)) return;
    this.#hasAttempts = true;
    const nowMs = this.#options.clock.now();
    const total = this.#open.slot(nowMs, ALL);
    const queue = this.#open.slot(nowMs, job.queue);
    const name = partOf(job.queue, queue, job.name);
    addCount(name, kind, 1);
    for (const figures of [total, name]) {
      addDuration(figures, 'run', runMs);
      if (job.attempt === 1) addDuration(figures, 'wait', nowMs - runMs - job.enqueuedAtMs);
    }
    if (outcome.kind === 'failed' && (outcome.next === 'dead' || job.attempt === job.maxAttempts)) {
      for (const figures of [total, queue]) addCount(figures, 'dead', 1);
    }
  }

  /** The measurements of this process that the slots lack as of this cursor. */
  unstored(cursor: Cursor): Changes[] {
    return [...this.#unconfirmed(cursor), this.#open];
  }

  /** Writes unless nothing has happened. Calls must not overlap. */
  async flush(isFinal: boolean): Promise<void> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) if (await this.#tryFlush(isFinal)) return;
    throw new Error(`Other processes changed the history during each of ${ATTEMPTS_MAX} attempts to write it.`);
  }

  /** @returns false after a conflict */
  async #tryFlush(isFinal: boolean): Promise<boolean> {
    const { store, clock, id, maxAgeMs } = this.#options;
    const stored = await readCursor(store);
    const { changes, next, isActive, queues } = await readStoreChanges(store, stored);
    addBacklog(this.#open, queues, stored.nowMs);
    if (!isFinal && !isActive && !this.#isDue()) return true;

    const number = ++this.#lastBatch;
    this.#sent = [...this.#sent, { number, changes: this.#open }].slice(-BATCHES_MAX);
    this.#open = new Changes();
    this.#hasAttempts = false;
    const batches = [...next.batches.filter(([other]) => other !== id), [id, number] as const].slice(-RECORDERS_MAX);
    const slots = await slotWrites(store, [changes, ...this.#unconfirmed(stored.cursor)], maxAgeMs);
    const startMs = clock.monotonicMs();
    const { outcome } = await store.commit({ writes: [cursorWrite({ ...next, batches }, stored.version), ...slots] });
    if (outcome === 'conflict') return false;

    this.#sent = [];
    this.#writtenAtMs = clock.monotonicMs();
    // A store that does not measure its syncs is sampled by these commits.
    if (!store.histograms) addDuration(this.#open.slot(stored.nowMs, ALL), 'sync', this.#writtenAtMs - startMs);
    await deleteExpiredSlots(store);
    return true;
  }

  #isDue(): boolean {
    if (this.#hasAttempts || this.#sent.length > 0) return true;
    const slots = [...this.#open.minutes.values()].reduce((sum, { size }) => sum + size, 0);
    return slots > 2 * QUEUES_MAX || this.#options.clock.monotonicMs() - this.#writtenAtMs >= IDLE_WRITE_MS;
  }

  #unconfirmed({ batches }: Cursor): Changes[] {
    const stored = new Map(batches).get(this.#options.id) ?? 0;
    return this.#sent.filter(({ number }) => number > stored).map(({ changes }) => changes);
  }
}

function addDuration(into: Figures, name: keyof typeof UNITS_PER_MS, ms: number): void {
  into[name] = addValue(into[name] ?? newDistribution(), ms * UNITS_PER_MS[name]);
}
