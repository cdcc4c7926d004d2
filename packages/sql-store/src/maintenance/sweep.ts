import type { Retention } from '@holdfast/contract';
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
import { THROUGHPUT_STEPS } from '../rows/counts.js';
import type { StatementName, Statements } from '../statements.js';
import { DueWork, type DueWorkOptions, isOver } from './due-work.js';
import type { BatchRow, DueWorkRow, OldestEndedRow } from './maintenance-statements.js';
import { QueueRetention, type RetentionResult } from './queue-retention.js';
import type { RetentionCache } from './retention-cache.js';
import type { StageName } from './sweep-stages.js';

/** Events are kept long enough for slow readers. */
const EVENTS_KEPT_MS = 120_000;
/** The interval of low-priority cleanup. */
const SLOW_MS = 30_000;
/** An ended job is kept this long in any case, so that a `waitFor` that has just begun has time to hold it. */
const MIN_AGE_MS = 1000;

/** The statements that process one batch and report whether more remain. */
type BatchStatement = {
  [Name in StatementName]: Statements[Name]['row'] extends BatchRow ? Name : never;
}[StatementName];

/**
 * A stage is blocked if other transactions had locked all of its work. That proves no recovery, because the other may
 * be a sweep that fails in the same way.
 */
type Outcome = 'done' | 'blocked';

export interface SweepOptions extends DueWorkOptions {
  readonly retention: Pick<RetentionCache, 'cached' | 'current'>;
  readonly rules: Pick<RulesCache, 'current'>;
}

/**
 * One round of maintenance. Its statements skip locked jobs, so several processes can sweep at once. Cleanup runs in
 * batches, and yields to due jobs and leases between them.
 */
export class Sweep {
  readonly #options: SweepOptions;
  readonly #due: DueWork;
  /** The previous sweep found wake-ups, and may have skipped some. */
  #hadWakeups = false;
  #cleanedAtMs = Number.NEGATIVE_INFINITY;
  /** The database time at which the next job reaches its retention age. */
  #retainAtMs = Number.NEGATIVE_INFINITY;
  /** The settings from which `#retainAtMs` was calculated. */
  #retainedUnder: Retention | undefined;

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
    await this.#stage('vacuum', isChanged, async () => {
      await this.#options.database.checkVacuum?.();
      return 'done';
    });
    if (realTime.monotonicMs() - this.#cleanedAtMs >= SLOW_MS)
      await this.#stage('cleanup', true, () => this.#cleanUp());
    await this.#due.processIfDue();
    return this.#due.nextInMs;
  }

  async #stage(name: StageName, hasWork: boolean, stage: () => Promise<Outcome>): Promise<void> {
    const { stages } = this.#options;
    if (hasWork || stages.hasFailed(name)) await stages.run(name, stage, (outcome) => outcome === 'done');
  }

  /**
   * Runs the statement until nothing is left, however large the backlog: unfolded ledger rows slow down every count.
   */
  async #finish<Name extends BatchStatement>(name: Name, values: Statements[Name]['values']): Promise<Outcome> {
    let isBlocked: boolean | undefined;
    await this.#inBatches(async () => {
      const rows: readonly BatchRow[] = await this.#options.database.run(name, values);
      isBlocked ??= rows.some(({ is_blocked }) => is_blocked);
      return rows.some(({ more }) => more);
    });
    return isBlocked ? 'blocked' : 'done';
  }

  #handleWakeups(hasWork: boolean): Promise<void> {
    return this.#stage('release of limited jobs', hasWork, async () => {
      const { hasFound, isBlocked } = await sweepWakeups(this.#options, (batch) => this.#inBatches(batch));
      this.#hadWakeups = hasFound;
      return isBlocked ? 'blocked' : 'done';
    });
  }

  /** Deletes the jobs that exceed their retention limits. After a failure, the next sweep tries again. */
  async #retain(minAgeMs: number | null): Promise<Outcome> {
    const { database } = this.#options;
    const retention = await this.#options.retention.current();
    this.#retainedUnder = retention;
    this.#retainAtMs = Number.NEGATIVE_INFINITY;
    let nextMs = Number.POSITIVE_INFINITY;
    const heads = await database.run('endedHeads', []);
    const withDeadJobs = new Set(heads.filter(({ state }) => state === 'dead').map(({ queue_id }) => queue_id));
    const rules = withDeadJobs.size > 0 ? await this.#options.rules.current() : undefined;
    const common = { database, minAgeMs, inBatches: (batch: () => Promise<boolean>) => this.#inBatches(batch) };
    const results: RetentionResult[] = [];
    for (const head of heads) {
      const bounds = boundsOf(retentionOf(retention, head.name), head.state)!;
      const sparesGroups = head.state === 'dead' && deadJobsHold(rules!.groups(head.name));
      const maySupersede = head.state === 'completed' && withDeadJobs.has(head.queue_id);
      const result = await new QueueRetention({ ...common, head, bounds, sparesGroups, maySupersede }).run();
      results.push(result);
      // The setting that spares groups can change at any time.
      if (result.isPending || sparesGroups) nextMs = Number.NEGATIVE_INFINITY;
      if (bounds.ageMs !== null) nextMs = Math.min(nextMs, nextExpiryMs(head, bounds.ageMs));
    }
    this.#retainAtMs = nextMs;
    const isBlocked = results.some(({ skipped }) => skipped > 0) && results.every(({ deleted }) => deleted === 0);
    return isBlocked ? 'blocked' : 'done';
  }

  /** @throws the first error, after all tables were tried */
  async #cleanUp(): Promise<Outcome> {
    this.#cleanedAtMs = realTime.monotonicMs();
    const errors: unknown[] = [];
    const keep = (error: unknown) => errors.push(error);
    const outcomes = [
      await this.#finish('forgetEvents', [EVENTS_KEPT_MS]).catch(keep),
      await this.#finish('forgetLeaseExpiries', [LIMITS.leaseExpiriesKept]).catch(keep),
      await this.#finish('forgetDeaths', []).catch(keep),
      await this.#finish('forgetThroughput', [2 * THROUGHPUT_STEPS]).catch(keep),
      await this.#finish('forgetWindows', []).catch(keep),
      await this.#inBatches(async () => (await this.#options.database.forgetLocks?.()) ?? false).catch(keep),
      await this.#forgetRequests().catch(keep),
      await this.#finish('forgetAwaited', []).catch(keep),
      await this.#finish('forgetScopes', []).catch(keep),
    ];
    await this.#handleWakeups(true);
    if (errors.length > 0) throw errors[0];
    return outcomes.includes('blocked') ? 'blocked' : 'done';
  }

  async #forgetRequests(): Promise<Outcome> {
    return this.#finish('forgetRequests', [requestIdBoundsOf(await this.#options.retention.current()).ageMs]);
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
