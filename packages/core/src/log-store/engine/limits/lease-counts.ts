import { SparseColumn } from '../../state/collections/sparse-column.js';
import { NO_GROUP } from '../../state/groups/group-table.js';
import type { JobTable } from '../../state/jobs/job-table.js';
import { type LimiterRules, WHOLE } from '../../state/limits/scope-rules.js';

/**
 * The number of leases of each group and limiter scope. It is derived from the lease table, and includes the jobs that
 * the claim in progress has taken.
 */
export class LeaseCounts {
  readonly #table: JobTable;
  readonly #ofGroup = new SparseColumn('words');
  readonly #ofLimiter = new Map<LimiterRules, Map<string, number>>();

  constructor(table: JobTable) {
    this.#table = table;
    for (const lease of table.leases.all()) this.add(table.leases.job[lease]!);
  }

  ofGroup(group: number): number {
    return this.#ofGroup.at(group);
  }

  ofLimiter(limiter: LimiterRules, key: string): number {
    return this.#ofLimiter.get(limiter)?.get(key) ?? 0;
  }

  add(slot: number): void {
    this.#countInGroup(slot, 1);
    this.#countInLimiters(slot, 1);
  }

  /** Also rechecks the limiter scopes that were full. */
  remove(slot: number): void {
    this.#countInGroup(slot, -1);
    this.#countInLimiters(slot, -1);
  }

  /** Call when a limiter, or a queue's list of limiters, has changed. */
  recountLimiters(): void {
    const { leases } = this.#table;
    this.#ofLimiter.clear();
    for (const lease of leases.all()) this.#countInLimiters(leases.job[lease]!, 1);
  }

  #countInGroup(slot: number, by: number): void {
    const group = this.#table.groups.of(slot);
    if (group !== NO_GROUP) this.#ofGroup.set(group, this.#ofGroup.at(group) + by);
  }

  #countInLimiters(slot: number, by: number): void {
    const rules = this.#table.shapeOf(slot).lane.queue.limits;
    if (rules === undefined) return;
    for (const limiter of rules.sharedLimiters) this.#count(limiter, WHOLE, by);
    const key = rules.perGroupLimiters.length === 0 ? undefined : this.#table.groups.keyOfJob(slot);
    if (key !== undefined) for (const limiter of rules.perGroupLimiters) this.#count(limiter, key, by);
  }

  #count(limiter: LimiterRules, key: string, by: number): void {
    const { concurrency } = limiter.limits;
    if (!concurrency) return;
    const counts = this.#ofLimiter.get(limiter) ?? new Map<string, number>();
    this.#ofLimiter.set(limiter, counts);
    const before = counts.get(key) ?? 0;
    if (before + by === 0) counts.delete(key);
    else counts.set(key, before + by);
    if (by < 0 && before === concurrency) this.#table.recheckScope(limiter, key);
  }
}
