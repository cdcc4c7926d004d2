import type { GroupLimits, LimitScope, LimitSettings } from '@holdfast/contract';
import { limitKey, limitsInForce, limitsOfGroup, parseLimitEntry, pauseEndMs } from '@holdfast/contract/internal';
import type { GroupFactsRow, GroupRequest, LeasesRequest, ScopeRow } from '../rows/limit-rows.js';
import type { Queries } from '../statements.js';
import type { LimitRules } from './limit-rules.js';
import { ScopeUse } from './scope-use.js';

/** Which scopes have their leases counted. `limited` omits those that are known to have no concurrency limit. */
type Counting = 'all' | 'limited' | 'none';

/** The scopes that one call has read. To change them, it must have locked them before. */
export class ScopeTable {
  /** The database's time at the first read. All decisions of the call are made for this instant. */
  nowMs = Number.NaN;
  /** The database's time at the latest read. Jobs start then, because their slots may have been freed after `nowMs`. */
  startsAtMs = 0;
  readonly #queries: Queries;
  readonly #rules: LimitRules;
  readonly #counting: Counting;
  readonly #uses = new Map<string, ScopeUse>();

  constructor(queries: Queries, rules: LimitRules, counting: Counting) {
    this.#queries = queries;
    this.#rules = rules;
    this.#counting = counting;
  }

  get all(): ScopeUse[] {
    return [...this.#uses.values()];
  }

  /** The scope must have been read. */
  get(scope: LimitScope): ScopeUse {
    return this.#uses.get(limitKey(scope))!;
  }

  /**
   * Reads the scopes that are not known yet, and the given groups, in one statement.
   * @returns the facts of each group
   */
  async read(scopes: readonly LimitScope[], groups: readonly GroupRequest[] = []): Promise<readonly GroupFactsRow[]> {
    const unknown = [...new Map(scopes.map((scope) => [limitKey(scope), scope]))].filter(
      ([key]) => !this.#uses.has(key),
    );
    if (unknown.length === 0 && groups.length === 0 && !Number.isNaN(this.nowMs)) return [];
    const leases = unknown.map(([, scope]) => this.#leasesOf(scope));
    const scopeKeys = unknown.map(([key]) => key);
    const entryKeys = unknown.flatMap(([key, { kind }]) => (kind === 'group' ? [key] : []));
    const [facts] = await this.#queries.run('limitFacts', [{ leases: leases.flat(), groups, scopeKeys, entryKeys }]);
    if (facts === undefined) throw new Error('The database returned no row for the usage of limits.');
    if (Number.isNaN(this.nowMs)) this.nowMs = facts.at_ms;
    this.startsAtMs = Math.max(this.startsAtMs, facts.at_ms);
    const rows = new Map(facts.scopes.map((row) => [row.scope_key, row]));
    const entries = new Map(facts.entries.map(({ entry_key: key, value }) => [key, parseLimitEntry(key, value)]));
    let counted = 0;
    for (const [index, [key, scope]] of unknown.entries()) {
      const settings = entries.get(key)?.settings;
      const counts = facts.leases.slice(counted, counted + leases[index]!.length);
      counted += counts.length;
      const allowed = { limits: this.#limitsOf(scope, settings), pauseEndMs: pauseEndMs(settings) };
      this.#uses.set(key, new ScopeUse({ scope, ...allowed, leases: counts, row: rows.get(key), nowMs: this.nowMs }));
    }
    return facts.groups;
  }

  changedRows(): ScopeRow[] {
    return this.all.flatMap((use) => use.changedRow(this.startsAtMs) ?? []);
  }

  #leasesOf(scope: LimitScope): LeasesRequest[] {
    if (this.#counting === 'none') return [];
    if (scope.kind === 'group') return [{ queue: scope.queue, group_key: scope.group }];
    if (this.#counting === 'limited' && !this.#limitsOf(scope).concurrency) return [];
    if (scope.kind === 'queue') return [{ queue: scope.queue, group_key: null }];
    return this.#rules.limiter(scope.limiter).queues.map((queue) => ({ queue, group_key: scope.group ?? null }));
  }

  #limitsOf(scope: LimitScope, own?: LimitSettings): GroupLimits {
    if (scope.kind === 'queue') return this.#rules.queue(scope.queue);
    if (scope.kind === 'group') return limitsOfGroup(this.#rules.groups(scope.queue), limitsInForce(own));
    const { limits } = this.#rules.limiter(scope.limiter);
    return (limits.perGroup ?? false) === (scope.group !== undefined) ? limits : {};
  }
}
