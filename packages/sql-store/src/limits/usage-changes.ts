import type { Hold, LimitScope } from '@holdfast/contract';
import { DEFAULT_COST, holdScope } from '@holdfast/contract/internal';
import { failBeforeWrite } from '../connection/call-failure.js';
import { leaseName, type SettleCall, type Settled, settle } from '../leases/settlement.js';
import type { LeaseGroupRow, NamedGroup } from '../rows/limit-rows.js';
import type { Queries, SqlDatabase } from '../statements.js';
import type { LimitRules } from './limit-rules.js';
import type { RulesCache } from './rules-cache.js';
import { lockScopes } from './scope-locks.js';
import { ScopeTable } from './scope-table.js';
import type { ScopeUse } from './scope-use.js';

interface ScopeChange {
  readonly scope: LimitScope;
  readonly apply: (use: ScopeUse) => void;
}

/**
 * Changes scopes outside a claim: it places and clears holds, and takes back starts. Each change locks its scope, so no
 * claim sees a released job without its hold.
 */
export class UsageChanges {
  readonly #database: SqlDatabase;
  readonly #rules: RulesCache;

  constructor(database: SqlDatabase, rules: RulesCache) {
    this.#database = database;
    this.#rules = rules;
  }

  /** Settles leases, together with the changes that their items ask for. */
  async settle(call: SettleCall): Promise<Settled> {
    const { holds = [], unstarted = [] } = call;
    const rules = await this.#rules.current().catch(failBeforeWrite);
    const run: SettleCall['run'] = async (queries, positions) => {
      const asking = positions.filter((position) => holds[position] !== undefined || unstarted[position]);
      const leases = asking.map((position) => call.leases[position]!);
      const positionOf = new Map(asking.map((position) => [leaseName(call.leases[position]!), position]));
      const jobs = leases.length === 0 ? [] : await queries.run('leaseGroups', [leases]);
      // The leases end before the locks, because that may have to wait for an application's transaction.
      const rows = await call.run(queries, positions);
      const ended = new Set(rows.map(leaseName));
      const changes = jobs
        .filter((job) => ended.has(leaseName(job)))
        .flatMap((job) => {
          const position = positionOf.get(leaseName(job))!;
          const hold = holds[position];
          const placed = hold === undefined ? [] : [placedHold(rules, job, hold, rows[0]!.at_ms!)];
          return unstarted[position] ? [...placed, ...returnedStarts(rules, job)] : placed;
        });
      if (changes.length > 0) await save(queries, rules, changes);
      return rows;
    };
    return this.#database.transaction((queries) => settle(queries, { ...call, run }));
  }

  /** @returns whether the scope was held */
  async clearHold(scope: LimitScope): Promise<boolean> {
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

function placedHold(rules: LimitRules, job: LeaseGroupRow, { forMs, limiter }: Hold, nowMs: number): ScopeChange {
  const listed = rules.limitersOf(job.queue).find(({ name }) => name === limiter);
  const scope = holdScope({ queue: job.queue, group: job.group_key ?? undefined }, listed);
  return { scope, apply: (use) => use.hold(nowMs + forMs) };
}

/** A single group can have a rate that the rules do not show. A plain queue takes no lock. */
function returnedStarts(rules: LimitRules, { queue, group_key, cost, leased_at_ms }: LeaseGroupRow): ScopeChange[] {
  const ofQueue = rules.isLimited(queue) ? rules.scopesOf(queue) : [];
  const ofGroup = group_key === null ? [] : rules.scopesOf(queue, group_key);
  const apply = (use: ScopeUse): void => use.returnStart(cost ?? DEFAULT_COST, leased_at_ms);
  return [...ofQueue, ...ofGroup].map((scope) => ({ scope, apply }));
}

async function save(queries: Queries, rules: LimitRules, changes: readonly ScopeChange[]): Promise<void> {
  const scopes = changes.map(({ scope }) => scope);
  const table = await readLocked(queries, rules, scopes);
  for (const { scope, apply } of changes) apply(table.get(scope));
  const rows = table.changedRows();
  if (rows.length > 0) await queries.run('saveLimits', [{ scopes: rows }]);
}

async function readLocked(queries: Queries, rules: LimitRules, scopes: readonly LimitScope[]): Promise<ScopeTable> {
  await lockScopes(queries, scopes);
  const table = new ScopeTable(queries, rules, 'none');
  await table.read(scopes);
  return table;
}
