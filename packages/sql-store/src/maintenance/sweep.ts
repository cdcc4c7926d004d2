import type { Retention, RetentionBounds } from '@holdfast/contract';
import {
  boundsOf,
  deadJobsHold,
  keptUntilMs,
  STORE_LIMITS as LIMITS,
  requestIdBoundsOf,
  retentionOf,
} from '@holdfast/contract/rules';
import type { RulesCache } from '../limits/rules-cache.js';
import { sweepWakeups } from '../limits/wakeup-sweep.js';
import { BATCH_ROWS, THROUGHPUT_STEPS } from '../rows/counts.js';
import type { StatementName, Statements } from '../statements.js';
import { DueWork, type DueWorkOptions, isOver } from './due-work.js';
import type { BatchRow, OldestEndedRow } from './maintenance-statements.js';

/** Events are kept long enough for slow readers. */
const EVENTS_KEPT_MS = 120_000;
/** The interval of low-priority cleanup. */
const SLOW_MS = 30_000;
/** An ended job is kept this long in any case, so that a `waitFor` that has just begun has time to hold it. */
const MIN_AGE_MS = 1000;
const GRAIN_MS_MAX = 60_000;

/** The statements that process one batch and report whether more remain. */
type BatchStatement = {
  [Name in StatementName]: Statements[Name]['row'] extends BatchRow ? Name : never;
}[StatementName];

export interface SweepOptions extends DueWorkOptions {
  readonly retention: Retention;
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
  /** The database time at which the next job reaches its retention age. */
  #retainAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: SweepOptions) {
    this.#options = options;
    this.#due = new DueWork(options);
  }

  /**
   * Processes only due jobs and overdue leases.
   * @returns milliseconds until the next item is due
   */
  async runDue(): Promise<number> {
    await this.#due.process(await this.#due.check());
    return this.#due.nextInMs;
  }

  /** Like `runDue`, followed by ledger folding, retention and cleanup. */
  async runAll(minAgeMs: number | null = MIN_AGE_MS): Promise<number> {
    const due = await this.#due.check();
    await this.#due.process(due);
    const isChanged = due.to_fold || [due.job_expires_in_ms, due.due_in_ms, due.lease_ends_in_ms].some(isOver);
    if (isChanged) await this.#finish('fold', []);
    if (isChanged || due.to_catch_up) await this.#finish('catchUp', []);
    // A wake-up normally comes with a ledger row. Cleanup finds the others.
    if (isChanged || this.#hadWakeups) await this.#handleWakeups();
    if (isChanged || due.at_ms >= this.#retainAtMs) await this.#retain(minAgeMs);
    await this.#cleanUp();
    await this.#due.processIfDue();
    return this.#due.nextInMs;
  }

  /**
   * Runs the statement until nothing is left, however large the backlog: unfolded ledger rows slow down every count.
   */
  async #finish<Name extends BatchStatement>(name: Name, values: Statements[Name]['values']): Promise<void> {
    await this.#inBatches(async () => (await this.#options.database.run(name, values)).some(({ more }) => more));
  }

  async #handleWakeups(): Promise<void> {
    this.#hadWakeups = await sweepWakeups(this.#options, (batch) => this.#inBatches(batch));
  }

  /** Deletes the jobs that exceed their retention limits. After a failure, the next sweep tries again. */
  async #retain(minAgeMs: number | null): Promise<void> {
    const { database, retention } = this.#options;
    this.#retainAtMs = Number.NEGATIVE_INFINITY;
    let nextMs = Number.POSITIVE_INFINITY;
    const heads = await database.run('endedHeads', []);
    const rules = heads.some(({ state }) => state === 'dead') ? await this.#options.rules.current() : undefined;
    for (const oldest of heads) {
      const bounds = boundsOf(retentionOf(retention, oldest.name), oldest.state);
      if (bounds === undefined) continue;
      const sparesGroups = oldest.state === 'dead' && deadJobsHold(rules!.groups(oldest.name));
      const isComplete = await this.#retainQueue(oldest, bounds, minAgeMs, sparesGroups);
      // The next sweep tries again if a job was skipped, or is spared by a setting that can change at any time.
      if (!isComplete || sparesGroups) nextMs = Number.NEGATIVE_INFINITY;
      if (bounds.ageMs !== null) nextMs = Math.min(nextMs, keptUntilMs(oldest.ended_at_ms, bounds.ageMs));
    }
    this.#retainAtMs = nextMs;
  }

  /** @returns whether every job beyond the bounds was deleted */
  async #retainQueue(
    oldest: OldestEndedRow,
    { count, ageMs, bytes }: RetentionBounds,
    minAgeMs: number | null,
    sparesGroups: boolean,
  ): Promise<boolean> {
    const { database } = this.#options;
    const of = [oldest.queue_id, oldest.state] as const;
    let isComplete = true;
    const forget = (find: () => Promise<readonly { readonly number: number }[]>) =>
      this.#inBatches(async () => {
        const numbers = (await find()).map(({ number }) => number);
        if (numbers.length === 0) return false;
        const [{ count: deleted } = { count: 0 }] = await database.run('forget', [numbers, oldest.state, minAgeMs]);
        if (deleted < numbers.length) isComplete = false;
        // Skipped jobs would be found again and again.
        return numbers.length >= BATCH_ROWS && deleted > 0;
      });
    await forget(() => database.run('beyondCount', [...of, count, BATCH_ROWS, sparesGroups]));
    if (ageMs !== null && keptUntilMs(oldest.ended_at_ms, ageMs) <= oldest.at_ms) {
      const grainMs = Math.max(1, Math.min(GRAIN_MS_MAX, Math.floor(ageMs / 100)));
      await forget(() => database.run('beyondAge', [...of, ageMs, grainMs, BATCH_ROWS, sparesGroups]));
    }
    if (bytes !== null) await forget(() => database.run('beyondBytes', [...of, bytes, BATCH_ROWS, sparesGroups]));
    return isComplete;
  }

  async #cleanUp(): Promise<void> {
    if (performance.now() - this.#cleanedAtMs < SLOW_MS) return;
    this.#cleanedAtMs = performance.now();
    await this.#finish('forgetEvents', [EVENTS_KEPT_MS]);
    await this.#finish('forgetLeaseExpiries', [LIMITS.leaseExpiriesKept]);
    await this.#finish('forgetDeaths', []);
    await this.#finish('forgetThroughput', [2 * THROUGHPUT_STEPS]);
    await this.#finish('forgetWindows', []);
    await this.#finish('forgetRequests', [requestIdBoundsOf(this.#options.retention).ageMs]);
    await this.#finish('forgetAwaited', []);
    await this.#finish('forgetScopes', []);
    await this.#handleWakeups();
  }

  /** @param batch resolves to whether more may remain */
  async #inBatches(batch: () => Promise<boolean>): Promise<void> {
    for (let more = true; more; ) {
      more = await batch();
      await this.#due.processIfDue();
    }
  }
}
