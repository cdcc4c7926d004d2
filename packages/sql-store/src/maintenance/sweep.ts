import type { Retention, RetentionBounds } from '@holdfast/contract';
import {
  boundsOf,
  deadJobsHold,
  keptUntilMs,
  STORE_LIMITS as LIMITS,
  realTime,
  requestIdBoundsOf,
  retentionOf,
} from '@holdfast/contract/internal';
import type { RulesCache } from '../limits/rules-cache.js';
import { sweepWakeups } from '../limits/wakeup-sweep.js';
import { BATCH_ROWS, THROUGHPUT_STEPS } from '../rows/counts.js';
import type { StatementName, Statements } from '../statements.js';
import { DueWork, type DueWorkOptions, isOver } from './due-work.js';
import type { BatchRow, DueWorkRow, OldestEndedRow } from './maintenance-statements.js';
import type { RetentionCache } from './retention-cache.js';
import type { StageName } from './sweep-stages.js';

/** Events are kept long enough for slow readers. */
const EVENTS_KEPT_MS = 120_000;
/** The interval of low-priority cleanup. */
const SLOW_MS = 30_000;
/** An ended job is kept this long in any case, so that a `waitFor` that has just begun has time to hold it. */
const MIN_AGE_MS = 1000;
const GRAIN_MS_MAX = 60_000;
const UNLIMITED = { count: Number.MAX_SAFE_INTEGER, bytes: null };
/** Counting the dead jobs that are not spared reads all of them, so a higher limit is checked only every `SLOW_MS`. */
const PROMPT_DEAD_COUNT_MAX = 10_000;

/** The statements that process one batch and report whether more remain. */
type BatchStatement = {
  [Name in StatementName]: Statements[Name]['row'] extends BatchRow ? Name : never;
}[StatementName];

export interface SweepOptions extends DueWorkOptions {
  readonly retention: Pick<RetentionCache, 'cached' | 'current'>;
  readonly rules: Pick<RulesCache, 'current'>;
}

/**
 * One round of maintenance. Every statement skips locked rows, so several processes can sweep at once. Cleanup runs in
 * batches, and yields to due jobs and leases between them.
 */
export class Sweep {
  readonly #options: SweepOptions;
  readonly #due: DueWork;
  /** The previous sweep found wake-ups, and may have skipped some. */
  #hadWakeups = false;
  #cleanedAtMs = Number.NEGATIVE_INFINITY;
  #countedDeadAtMs = Number.NEGATIVE_INFINITY;
  /** The database time at which the next job reaches its retention age. */
  #retainAtMs = Number.NEGATIVE_INFINITY;
  /** The settings from which `#retainAtMs` was calculated. */
  #retainedUnder: Retention | undefined;
  /** Identifies the sets of ended jobs that were within their count and size at the last sweep. */
  #withinBounds = new Set<string>();

  constructor(options: SweepOptions) {
    this.#options = options;
    this.#due = new DueWork(options);
  }

  /**
   * Processes only due jobs and overdue leases.
   * @returns milliseconds until the next item is due
   */
  async runDue(polled?: DueWorkRow): Promise<number> {
    await this.#due.process(await this.#due.check(polled));
    return this.#due.nextInMs;
  }

  /** Like `runDue`, followed by ledger folding, retention and cleanup. */
  async runAll(minAgeMs: number | null = MIN_AGE_MS, polled?: DueWorkRow): Promise<number> {
    const due = await this.#due.check(polled);
    await this.#due.process(due);
    const isChanged = due.to_fold || [due.job_expires_in_ms, due.due_in_ms, due.lease_ends_in_ms].some(isOver);
    await this.#stage('job counting', isChanged, () => this.#finish('fold', []));
    await this.#stage('bookkeeping', isChanged || due.to_catch_up === true, () => this.#finish('catchUp', []));
    // A wake-up normally comes with a ledger row. Cleanup finds the others.
    await this.#handleWakeups(isChanged || this.#hadWakeups);
    const isRetentionDue = due.at_ms >= this.#retainAtMs || this.#retainedUnder !== this.#options.retention.cached;
    await this.#stage('retention', isChanged || isRetentionDue, () => this.#retain(minAgeMs));
    await this.#stage('vacuum', isChanged, async () => this.#options.database.checkVacuum?.());
    if (realTime.monotonicMs() - this.#cleanedAtMs >= SLOW_MS)
      await this.#options.stages.run('cleanup', () => this.#cleanUp());
    await this.#due.processIfDue();
    return this.#due.nextInMs;
  }

  async #stage(name: StageName, hasWork: boolean, stage: () => Promise<void>): Promise<void> {
    const { stages } = this.#options;
    if (hasWork || stages.hasFailed(name)) await stages.run(name, stage);
  }

  /**
   * Runs the statement until nothing is left, however large the backlog: unfolded ledger rows slow down every count.
   */
  async #finish<Name extends BatchStatement>(name: Name, values: Statements[Name]['values']): Promise<void> {
    await this.#inBatches(async () => (await this.#options.database.run(name, values)).some(({ more }) => more));
  }

  #handleWakeups(hasWork: boolean): Promise<void> {
    return this.#stage('release of limited jobs', hasWork, async () => {
      this.#hadWakeups = await sweepWakeups(this.#options, (batch) => this.#inBatches(batch));
    });
  }

  /** Deletes the jobs that exceed their retention limits. After a failure, the next sweep tries again. */
  async #retain(minAgeMs: number | null): Promise<void> {
    const { database } = this.#options;
    const retention = await this.#options.retention.current();
    this.#retainedUnder = retention;
    this.#retainAtMs = Number.NEGATIVE_INFINITY;
    let nextMs = Number.POSITIVE_INFINITY;
    const heads = await database.run('endedHeads', []);
    const withDeadJobs = new Set(heads.filter(({ state }) => state === 'dead').map(({ queue_id }) => queue_id));
    const rules = withDeadJobs.size > 0 ? await this.#options.rules.current() : undefined;
    const countsDead = minAgeMs === null || realTime.monotonicMs() - this.#countedDeadAtMs >= SLOW_MS;
    if (countsDead) this.#countedDeadAtMs = realTime.monotonicMs();
    const withinBounds = new Set<string>();
    for (const oldest of heads) {
      const bounds = boundsOf(retentionOf(retention, oldest.name), oldest.state);
      if (bounds === undefined) continue;
      const sparesGroups = oldest.state === 'dead' && deadJobsHold(rules!.groups(oldest.name));
      const defersCount = oldest.state === 'dead' && bounds.count > PROMPT_DEAD_COUNT_MAX && !countsDead;
      if (defersCount) nextMs = Math.min(nextMs, oldest.at_ms + SLOW_MS);
      const applied = defersCount ? { ...bounds, count: UNLIMITED.count } : bounds;
      const state = JSON.stringify([oldest.last_end, oldest.count, applied, sparesGroups]);
      const isComplete = await this.#retainQueue(
        oldest,
        this.#withinBounds.has(state) ? { ...applied, ...UNLIMITED } : applied,
        minAgeMs,
        { sparesGroups, maySupersede: oldest.state === 'completed' && withDeadJobs.has(oldest.queue_id) },
      );
      if (isComplete && oldest.last_end !== undefined) withinBounds.add(state);
      // The next sweep tries again if a job was skipped, or is spared by a setting that can change at any time.
      if (!isComplete || sparesGroups) nextMs = Number.NEGATIVE_INFINITY;
      if (bounds.ageMs !== null) nextMs = Math.min(nextMs, nextExpiryMs(oldest, bounds.ageMs));
    }
    this.#retainAtMs = nextMs;
    this.#withinBounds = withinBounds;
  }

  /** @returns whether every job beyond the bounds was deleted */
  async #retainQueue(
    oldest: OldestEndedRow,
    { count, ageMs, bytes }: RetentionBounds,
    minAgeMs: number | null,
    { sparesGroups, maySupersede }: { readonly sparesGroups: boolean; readonly maySupersede: boolean },
  ): Promise<boolean> {
    const { database } = this.#options;
    const of = [oldest.queue_id, oldest.state] as const;
    let isComplete = true;
    const forget = (find: () => Promise<readonly { readonly number: number }[]>) =>
      this.#inBatches(async () => {
        const numbers = (await find()).map(({ number }) => number);
        if (numbers.length === 0) return false;
        if (maySupersede) await database.run('recordSuperseded', [numbers]);
        const [{ count: deleted } = { count: 0 }] = await database.run('forget', [numbers, oldest.state, minAgeMs]);
        if (deleted < numbers.length) isComplete = false;
        // Skipped jobs would be found again and again.
        return numbers.length >= BATCH_ROWS && deleted > 0;
      });
    if ((oldest.count ?? Number.POSITIVE_INFINITY) > count)
      await forget(() => database.run('beyondCount', [...of, count, BATCH_ROWS, sparesGroups]));
    if (ageMs !== null && keptUntilMs(oldest.ended_at_ms, ageMs) <= oldest.at_ms) {
      const grainMs = Math.max(1, Math.min(GRAIN_MS_MAX, Math.floor(ageMs / 100)));
      await forget(() => database.run('beyondAge', [...of, ageMs, grainMs, BATCH_ROWS, sparesGroups]));
    }
    if (bytes !== null) await forget(() => database.run('beyondBytes', [...of, bytes, BATCH_ROWS, sparesGroups]));
    return isComplete;
  }

  /** @throws the first error, after all tables were tried */
  async #cleanUp(): Promise<void> {
    this.#cleanedAtMs = realTime.monotonicMs();
    const errors: unknown[] = [];
    const keep = (error: unknown) => errors.push(error);
    await this.#finish('forgetEvents', [EVENTS_KEPT_MS]).catch(keep);
    await this.#finish('forgetLeaseExpiries', [LIMITS.leaseExpiriesKept]).catch(keep);
    await this.#finish('forgetDeaths', []).catch(keep);
    await this.#finish('forgetThroughput', [2 * THROUGHPUT_STEPS]).catch(keep);
    await this.#finish('forgetWindows', []).catch(keep);
    await this.#inBatches(async () => (await this.#options.database.forgetLocks?.()) ?? false).catch(keep);
    await this.#forgetRequests().catch(keep);
    await this.#finish('forgetAwaited', []).catch(keep);
    await this.#finish('forgetScopes', []).catch(keep);
    await this.#handleWakeups(true);
    if (errors.length > 0) throw errors[0];
  }

  async #forgetRequests(): Promise<void> {
    await this.#finish('forgetRequests', [requestIdBoundsOf(await this.#options.retention.current()).ageMs]);
  }

  /** @param batch resolves to whether more may remain */
  async #inBatches(batch: () => Promise<boolean>): Promise<void> {
    for (let more = true; more;) {
      more = await batch();
      await this.#due.processIfDue();
    }
  }
}

/** The earliest future time at which a job can reach `ageMs`. The oldest may be past it, if its flow still needs it. */
function nextExpiryMs({ ended_at_ms, at_ms }: OldestEndedRow, ageMs: number): number {
  return keptUntilMs(Math.max(ended_at_ms, at_ms - ageMs + 1), ageMs);
}
