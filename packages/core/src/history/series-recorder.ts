import type { Clock, JobStore, LeasedJob } from '@holdfast/contract';
import { expireEntries, HISTORY_NAMESPACE, isInternalQueue } from '@holdfast/contract/internal';
import { stepRuns } from '../steps/step-runs.js';
import type { Outcome } from '../worker/outcomes/outcome.js';
import { addValue, newDistribution } from './distribution.js';
import {
  type Cursor,
  cursorWrite,
  readCursor,
  type StoredCursor,
  slotWrites,
  splitForCommit,
} from './history-table.js';
import {
  ALL,
  addCount,
  addFigures,
  Changes,
  type Figures,
  MINUTE_MS,
  type Minute,
  partOf,
  QUEUES_MAX,
  UNITS_PER_MS,
} from './slots.js';
import { addBacklog, readStoreChanges } from './store-changes.js';

const IDLE_WRITE_MS = 10 * MINUTE_MS;
/** While the store accepts no writes, older measurements are dropped. */
const INCREMENTS_MAX = 120;
const RECORDERS_MAX = 200;
/** Each conflict means that another process has written, so this many processes can stop at the same moment. */
const ATTEMPTS_MAX = 50;

interface RecorderOptions {
  readonly store: JobStore;
  readonly clock: Pick<Clock, 'now' | 'monotonicMs'>;
  readonly id: string;
  readonly maxAgeMs: number;
}

/** What one commit added to those before it. It never changes, because that commit may have been applied. */
interface Increment {
  readonly number: number;
  readonly own: readonly Minute[];
  /** What the store's counters gained up to `next`. A later version of the cursor has counted these already. */
  readonly gains: readonly Minute[];
  readonly version: string | null;
  readonly next: Cursor;
  /** What remains to be stored, of this increment and the earlier ones, if the commit was applied. */
  readonly rest: readonly Minute[];
}

/** Adds the attempts of this process, and the gains of the store's counters, to the stored slots exactly once. */
export class SeriesRecorder {
  readonly #options: RecorderOptions;
  #open = new Changes();
  #sent: Increment[] = [];
  #lastIncrement = 0;
  #hasAttempts = false;
  #writtenAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: RecorderOptions) {
    this.#options = options;
  }

  addAttempt(job: Omit<LeasedJob, 'payload'>, outcome: Outcome, runMs: number): void {
    const { kind } = outcome;
    const hasEnded = kind === 'completed' || kind === 'failed';
    const steps = stepRuns.get(job);
    if ((!hasEnded && steps === undefined) || isInternalQueue(job.queue)) return;
    this.#hasAttempts = true;
    const nowMs = this.#options.clock.now();
    const total = this.#open.slot(nowMs, ALL);
    const queue = this.#open.slot(nowMs, job.queue);
    const name = partOf(job.queue, queue, job.name);
    if (job.attempt === 1 && !steps?.isResumed) addDuration(total, name, 'wait', nowMs - runMs - job.enqueuedAtMs);
    if (steps !== undefined) {
      // The store counts the failure that ends an attempt.
      const failures = steps.retriedFailures + Math.max(0, steps.thrownFailures - Number(kind === 'failed'));
      for (const figures of [total, name]) addCount(figures, 'failed', failures);
      this.#open.count(nowMs, job.queue, 'failed', failures);
    }
    if (!hasEnded) return;
    addCount(name, kind, 1);
    addDuration(total, name, 'run', runMs + (steps?.earlierRunMs ?? 0));
    if (outcome.kind === 'failed' && outcome.error.endedBy !== undefined) {
      for (const figures of [total, queue]) addCount(figures, 'dead', 1);
    }
  }

  /** What this process holds that the slots lack, and the cursor from which to read the store's further gains. */
  unstored({ cursor, version }: StoredCursor): { minutes: Minute[]; cursor: Cursor } {
    const applied = new Map(cursor.batches).get(this.#options.id) ?? 0;
    const minutes = this.#sent.flatMap((increment) => {
      if (increment.number <= applied) return increment.number === applied ? increment.rest : [];
      return increment.version === version ? [...increment.own, ...increment.gains] : increment.own;
    });
    const last = this.#sent.at(-1);
    return { minutes: [...minutes, ...this.#open.minutes], cursor: last?.version === version ? last.next : cursor };
  }

  /** Writes unless nothing has happened. Calls must not overlap. */
  async flush(isFinal: boolean): Promise<void> {
    for (let conflicts = 0; conflicts < ATTEMPTS_MAX;) {
      if (!(await this.#tryFlush(isFinal))) conflicts++;
      else if (this.#sent.length === 0) return;
    }
    throw new Error(`Other processes changed the history during each of ${ATTEMPTS_MAX} attempts to write it.`);
  }

  /** @returns false after a conflict */
  async #tryFlush(isFinal: boolean): Promise<boolean> {
    const { store, clock, id, maxAgeMs } = this.#options;
    const stored = await readCursor(store);
    const { version, nowMs } = stored;
    const { changes, next, isActive, queues } = await readStoreChanges(store, this.unstored(stored).cursor, nowMs);
    addBacklog(this.#open, queues, nowMs);
    if (!isFinal && !isActive && !this.#isDue()) return true;

    const gains = [...changes.minutes];
    const [minutes, rest] = splitForCommit([...this.unstored(stored).minutes, ...gains]);
    const increment = { number: ++this.#lastIncrement, own: [...this.#open.minutes], gains, version, next, rest };
    this.#sent = [...this.#sent, increment].slice(-INCREMENTS_MAX);
    this.#open = new Changes();
    this.#hasAttempts = false;
    const others = next.batches.filter(([other]) => other !== id);
    const cursor = { ...next, batches: [...others, [id, increment.number] as const].slice(-RECORDERS_MAX) };
    const writes = [cursorWrite(cursor, version), ...(await slotWrites(store, minutes, maxAgeMs))];
    const startMs = clock.monotonicMs();
    if ((await store.commit({ writes })).outcome === 'conflict') return false;

    this.#sent = rest.length > 0 ? [increment] : [];
    this.#writtenAtMs = clock.monotonicMs();
    // A store that does not measure its syncs is sampled by these commits.
    if (!store.histograms) {
      const sync = addValue(newDistribution(), (this.#writtenAtMs - startMs) * UNITS_PER_MS.sync);
      addFigures(this.#open.slot(nowMs, ALL), { sync });
    }
    await expireEntries(store, HISTORY_NAMESPACE);
    return true;
  }

  #isDue(): boolean {
    if (this.#hasAttempts || this.#sent.length > 0) return true;
    const slots = [...this.#open.minutes.values()].reduce((sum, { size }) => sum + size, 0);
    return slots > 2 * QUEUES_MAX || this.#options.clock.monotonicMs() - this.#writtenAtMs >= IDLE_WRITE_MS;
  }
}

function addDuration(total: Figures, part: Figures, name: 'wait' | 'run', ms: number): void {
  total[name] = addValue(total[name] ?? newDistribution(), ms * UNITS_PER_MS[name]);
  part[name] = addValue(part[name] ?? newDistribution(), ms * UNITS_PER_MS[name]);
}
