import type { Hold, LimitScope } from '@holdfast/contract';
import { holdScope } from '@holdfast/contract/internal';
import { failBeforeWrite } from '../connection/call-failure.js';
import { leaseName, type SettleCall, type Settled, settle } from '../leases/settlement.js';
import type { NamedGroup } from '../rows/limit-rows.js';
import type { Queries, SqlDatabase } from '../statements.js';
import type { LimitRules } from './limit-rules.js';
import type { RulesCache } from './rules-cache.js';
import { lockScopes } from './scope-locks.js';
import { ScopeTable } from './scope-table.js';

interface ScopeHold {
  readonly scope: LimitScope;
  readonly untilMs: number;
}

/** Places and clears holds. Both lock the scope, so no claim sees a released job without its hold. */
export class Holds {
  readonly #database: SqlDatabase;
  readonly #rules: RulesCache;

  constructor(database: SqlDatabase, rules: RulesCache) {
    this.#database = database;
    this.#rules = rules;
  }

  /** @param holds the hold of each lease of the call, if it has one */
  async release(call: SettleCall, holds: readonly (Hold | undefined)[]): Promise<Settled> {
    const rules = await this.#rules.current().catch(failBeforeWrite);
    const run: SettleCall['run'] = async (queries, positions) => {
      const holding = positions.filter((position) => holds[position] !== undefined);
      const leases = holding.map((position) => call.leases[position]!);
      const asked = new Map(holding.map((position) => [leaseName(call.leases[position]!), holds[position]!]));
      const jobs = leases.length === 0 ? [] : await queries.run('leaseGroups', [leases]);
      // The release comes before the locks, because it may have to wait for an application's transaction.
      const rows = await call.run(queries, positions);
      const released = new Set(rows.map(leaseName));
      const placed = jobs
        .filter((job) => released.has(leaseName(job)))
        .map((job): ScopeHold => {
          const { forMs, limiter } = asked.get(leaseName(job))!;
          const listed = rules.limitersOf(job.queue).find(({ name }) => name === limiter);
          return {
            scope: holdScope({ queue: job.queue, group: job.group_key ?? undefined }, listed),
            untilMs: rows[0]!.at_ms! + forMs,
          };
        });
      if (placed.length > 0) await place(queries, rules, placed);
      return rows;
    };
    return this.#database.transaction((queries) => settle(queries, { ...call, run }));
  }

  /** @returns whether the scope was held */
  async clear(scope: LimitScope): Promise<boolean> {
    const rules = await this.#rules.current().catch(failBeforeWrite);
    const queues = scope.kind === 'limiter' ? rules.limiter(scope.limiter).queues : [scope.queue];
    const group = scope.kind === 'queue' ? undefined : scope.group;
    const wakeups: NamedGroup[] = group === undefined ? [] : queues.map((queue) => ({ queue, group_key: group }));
    return this.#database.transaction(async (queries) => {
      const table = await readLocked(queries, rules, [scope]);
      if (table.get(scope).heldUntilMs === undefined) return false;
      table.get(scope).clearHold();
      await queries.run('saveLimits', [{ scopes: table.changedRows(), wakeups }]);
      return true;
    });
  }
}

async function place(queries: Queries, rules: LimitRules, holds: readonly ScopeHold[]): Promise<void> {
  const scopes = holds.map(({ scope }) => scope);
  const table = await readLocked(queries, rules, scopes);
  for (const { scope, untilMs } of holds) table.get(scope).hold(untilMs);
  await queries.run('saveLimits', [{ scopes: table.changedRows() }]);
}

async function readLocked(queries: Queries, rules: LimitRules, scopes: readonly LimitScope[]): Promise<ScopeTable> {
  await lockScopes(queries, scopes);
  const table = new ScopeTable(queries, rules, 'none');
  await table.read(scopes);
  return table;
}
