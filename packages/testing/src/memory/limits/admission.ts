import type { LimitScope } from '@holdfast/contract';
import { limitKey, nextStartMs } from '@holdfast/contract/rules';
import type { JobTable } from '../jobs/job-table.js';
import { isLeased, type MemoryJob } from '../jobs/memory-job.js';

/** Whether the scope limits one group, and not a whole queue. */
export function isOfGroup(scope: LimitScope): boolean {
  return 'group' in scope;
}

/** Decides what the limits allow at one instant. It stays valid as long as every new lease is passed to `count`. */
export class Admission {
  readonly #table: JobTable;
  readonly #wallMs: number;
  /** The number of leases by scope. */
  readonly #leases = new Map<string, number>();

  constructor(table: JobTable, wallMs: number) {
    this.#table = table;
    this.#wallMs = wallMs;
    for (const job of table.uncompleted.filter(isLeased)) this.#countLease(job);
  }

  /** The earliest time at which the scope allows a start, or Infinity if time alone will not allow one. */
  allowsAtMs(scope: LimitScope, cost: number): number {
    const { settings, usage } = this.#table;
    const { concurrency, rate } = settings.boundsOf(scope);
    if (concurrency && this.#leasesIn(scope) >= concurrency) return Number.POSITIVE_INFINITY;
    const rateAtMs = rate ? nextStartMs(usage.starts(scope), rate, cost, this.#wallMs) : this.#wallMs;
    return Math.max(rateAtMs, usage.heldUntilMs(scope) ?? 0, settings.pauseEndMs(scope));
  }

  /** The earliest time at which the scopes of the job's group allow it to start. */
  groupAllowsAtMs(job: MemoryJob): number {
    const scopes = this.#table.settings.scopesOf(job).filter(isOfGroup);
    return Math.max(this.#wallMs, ...scopes.map((scope) => this.allowsAtMs(scope, job.cost)));
  }

  /** Counts a new lease and its start in all scopes of the job. */
  count(job: MemoryJob): void {
    this.#countLease(job);
    for (const scope of this.#table.settings.scopesOf(job)) this.#table.usage.addStart(scope, job.cost, this.#wallMs);
  }

  #countLease(job: MemoryJob): void {
    for (const scope of this.#table.settings.scopesOf(job))
      this.#leases.set(limitKey(scope), this.#leasesIn(scope) + 1);
  }

  #leasesIn(scope: LimitScope): number {
    return this.#leases.get(limitKey(scope)) ?? 0;
  }
}
