import type { ResolvedBounds } from '@holdfast/contract';
import { exceedsBounds, keptUntilMs } from '@holdfast/contract/internal';
import { runDeferred } from '../connection/pipeline.js';
import { BATCH_ROWS } from '../rows/counts.js';
import type { Queries, SqlDatabase } from '../statements.js';
import type { ForgottenRow, OldestEndedRow } from './maintenance-statements.js';
import {
  type Excess,
  emptyTotal,
  estimatedExcess,
  excessOf,
  hasExpired,
  mayRecount,
  parseTotals,
  type RunningTotal,
  type RunningTotals,
  withMeasured,
  withoutForgotten,
} from './running-total.js';

const GRAIN_MS_MAX = 60_000;
/** The most jobs that one statement adds to a running total, or checks against it. */
const MEASURED_ROWS_MAX = 10_000;
/** New jobs are measured only every `MEASURE_MS`, if they would be within the bounds even at this size each. */
const LARGE_JOB_BYTES = 1024 * 1024;
const MEASURE_MS = 2000;
const NOTHING_FORGOTTEN: ForgottenRow = { count: 0, measured: 0, bytes: 0 };
const MEASURE_AGAIN = { numbers: [], more: true };

export interface QueueRetentionOptions {
  readonly database: SqlDatabase;
  readonly head: OldestEndedRow;
  readonly bounds: ResolvedBounds;
  /** Younger jobs are neither deleted nor measured. Null in a manual sweep, which puts nothing off. */
  readonly minAgeMs: number | null;
  readonly sparesGroups: boolean;
  /** Whether deleting a job can hide that it has superseded a dead one. */
  readonly maySupersede: boolean;
  /** Repeats `batch` while it resolves to true. */
  readonly inBatches: (batch: () => Promise<boolean>) => Promise<void>;
}

export interface RetentionResult {
  readonly deleted: number;
  /** The jobs beyond the bounds that were locked, awaited or too young. */
  readonly skipped: number;
  /** The next sweep has work here even if nothing changes. */
  readonly isPending: boolean;
}

/** One pass of retention over the jobs of one queue and state. */
export class QueueRetention {
  readonly #options: QueueRetentionOptions;
  readonly #of: readonly [queueId: number, state: OldestEndedRow['state']];
  /** The bounds that need the running total. The counters give the number of jobs, unless some can be spared. */
  readonly #totalBounds: ResolvedBounds;
  /** The running total when the pass began, if the bounds can use it. */
  readonly #initial: RunningTotal | undefined;
  #deleted = 0;
  #skipped = 0;
  #hasRecounted = false;

  constructor(options: QueueRetentionOptions) {
    const { head, bounds, sparesGroups } = options;
    this.#options = options;
    this.#of = [head.queue_id, head.state];
    this.#totalBounds = head.state === 'dead' ? bounds : { ...bounds, count: Number.MAX_SAFE_INTEGER };
    const total = parseTotals(head.running_totals)[head.state];
    const isUsed = head.state === 'dead' || bounds.bytes !== null;
    this.#initial = isUsed && total?.sparesGroups === sparesGroups ? total : undefined;
  }

  async run(): Promise<RetentionResult> {
    const { database, head, bounds, sparesGroups } = this.#options;
    const { count, ageMs } = bounds;
    if (head.state !== 'dead' && head.count > count)
      await this.#forgetAll(() => database.run('beyondCount', [...this.#of, count, BATCH_ROWS]));
    if (ageMs !== null && keptUntilMs(head.ended_at_ms, ageMs) <= head.at_ms) {
      const grainMs = Math.max(1, Math.min(GRAIN_MS_MAX, Math.floor(ageMs / 100)));
      await this.#forgetAll(() => database.run('beyondAge', [...this.#of, ageMs, grainMs, BATCH_ROWS, sparesGroups]));
    }
    const need = this.#needOfTotal();
    if (need === 'now') await this.#applyTotal();
    return { deleted: this.#deleted, skipped: this.#skipped, isPending: need !== 'none' || this.#skipped > 0 };
  }

  #needOfTotal(): 'now' | 'later' | 'none' {
    const { head, minAgeMs } = this.#options;
    if (!exceedsBounds(this.#totalBounds, head.count, Number.MAX_SAFE_INTEGER)) return 'none';
    const total = this.#initial;
    if (total === undefined) return 'now';
    const added = Math.max(0, head.count - total.jobs);
    if (exceedsBounds(this.#totalBounds, total.count + added, total.bytes + added * LARGE_JOB_BYTES)) return 'now';
    if (added === 0 && head.last_end <= total.through) return 'none';
    return minAgeMs === null || Math.abs(head.at_ms - total.measuredAtMs) >= MEASURE_MS ? 'now' : 'later';
  }

  #forgetAll(find: () => Promise<readonly { readonly number: number }[]>): Promise<void> {
    return this.#options.inBatches(async () => {
      const numbers = (await find()).map(({ number }) => number);
      // Skipped jobs would be found again and again.
      return numbers.length > 0 && (await this.#forget(numbers, 'apart')) > 0 && numbers.length >= BATCH_ROWS;
    });
  }

  /** Brings the running total up to date, and deletes the oldest jobs while it exceeds the bounds. */
  #applyTotal(): Promise<void> {
    const { database, inBatches } = this.#options;
    // The oldest jobs may be far smaller than the average.
    let factor = 1;
    return inBatches(async () => {
      const { numbers, more } = await database.transaction((queries) => this.#findExcess(queries, factor));
      if (numbers.length === 0) return more;
      factor *= 2;
      const [left, deleted] = [[...numbers], this.#deleted];
      await inBatches(async () => {
        await this.#forget(left.splice(0, BATCH_ROWS), 'byTotal');
        return left.length > 0;
      });
      return more && this.#deleted > deleted;
    });
  }

  async #findExcess(queries: Queries, factor: number): Promise<Pick<Excess, 'numbers' | 'more'>> {
    const { head, minAgeMs, sparesGroups } = this.#options;
    const [locked] = await queries.run('lockRunningTotals', [head.queue_id]);
    // The row appears when the queue's ledger is first folded.
    if (locked === undefined) return { numbers: [], more: false };
    const [totals, atMs] = [parseTotals(locked.running_totals), locked.at_ms];
    let total = totals[head.state];
    if (total?.sparesGroups !== sparesGroups || hasExpired(total, atMs)) {
      total = emptyTotal((await queries.run('endedCounts', [...this.#of, null]))[0]!, sparesGroups, atMs);
      this.#hasRecounted = true;
    }
    const range = [total.through, MEASURED_ROWS_MAX, minAgeMs] as const;
    const [added] = await queries.run('measureEnded', [...this.#of, ...range, sparesGroups]);
    total = withMeasured(total, added!, atMs);
    if (added!.jobs >= MEASURED_ROWS_MAX) {
      await this.#save(queries, totals, total);
      return MEASURE_AGAIN;
    }

    const likely = Math.min(estimatedExcess(total, this.#totalBounds), head.count - this.#totalBounds.minCount);
    const limit = Math.min(likely * factor, MEASURED_ROWS_MAX);
    const oldest = limit > 0 ? await queries.run('oldestEnded', [...this.#of, limit, sparesGroups]) : [];
    const counts = (await queries.run('endedCounts', [...this.#of, total.through]))[0]!;
    // If the counters include jobs that a recount does not find, another recount would not find them either.
    if (this.#hasRecounted) total = { ...total, jobs: Math.max(total.jobs, counts.count - counts.newer) };
    const { numbers, more, isInDoubt } = excessOf(total, this.#totalBounds, oldest, counts);
    const recounts = isInDoubt && !this.#hasRecounted && (minAgeMs === null || mayRecount(total, atMs));
    this.#hasRecounted ||= recounts;
    await this.#save(queries, totals, recounts ? emptyTotal(counts, sparesGroups, atMs) : total);
    return recounts ? MEASURE_AGAIN : { numbers, more: more && numbers.length > 0 };
  }

  /**
   * Deletes jobs and subtracts them from the running total, in one transaction.
   * @param found whether the running total showed them to be beyond the bounds
   * @returns how many were deleted
   */
  async #forget(numbers: readonly number[], found: 'byTotal' | 'apart'): Promise<number> {
    const { database, head, minAgeMs, maySupersede } = this.#options;
    const forget = async (queries: Queries, through: number) =>
      (await queries.run('forget', [numbers, head.state, minAgeMs, through]))[0] ?? NOTHING_FORGOTTEN;
    const subtract = async (queries: Queries) => {
      const totals = parseTotals((await queries.run('lockRunningTotals', [head.queue_id]))[0]?.running_totals);
      const total = totals[head.state];
      const gone = await forget(queries, total?.through ?? 0);
      const evictedDead = found === 'byTotal' && head.state === 'dead' ? gone.count : 0;
      if (total && gone.count > 0) await this.#save(queries, totals, withoutForgotten(total, gone), evictedDead);
      return gone;
    };
    if (maySupersede) await database.run('recordSuperseded', [numbers]);
    const hasTotal = found === 'byTotal' || this.#initial !== undefined;
    const { count } = await (hasTotal ? database.transaction(subtract) : forget(database, 0));
    this.#deleted += count;
    this.#skipped += numbers.length - count;
    return count;
  }

  async #save(queries: Queries, totals: RunningTotals, total: RunningTotal, evictedDead = 0): Promise<void> {
    const [queueId, state] = this.#of;
    const text = JSON.stringify({ ...totals, [state]: total });
    await runDeferred(queries, 'saveRunningTotals', [queueId, text, evictedDead]);
  }
}
