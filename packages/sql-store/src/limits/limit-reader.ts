import type { GroupHead, GroupPage, GroupsRequest, LimitScope, ScopeUsage, UsageReport } from '@holdfast/contract';
import { deadJobsHold } from '@holdfast/contract/internal';
import type { QueueRegistry } from '../queue-registry.js';
import type { JobIds } from '../rows/job-ids.js';
import type { GroupFactsRow, GroupRequest } from '../rows/limit-rows.js';
import type { Queries } from '../statements.js';
import type { LimitRules } from './limit-rules.js';
import type { RulesCache } from './rules-cache.js';
import { ScopeTable } from './scope-table.js';

export interface LimitReaderParts {
  readonly database: Queries;
  readonly queues: QueueRegistry;
  readonly jobIds: JobIds;
  readonly rules: RulesCache;
}

/** Asks for a group with its head. */
export function headRequest(rules: LimitRules, queue: string, group: string): GroupRequest {
  return { queue, group_key: group, members: deadJobsHold(rules.groups(queue)) ? 'liveAndDead' : 'live' };
}

/** The queries about limits and groups. They take no locks. */
export class LimitReader {
  readonly #parts: LimitReaderParts;

  constructor(parts: LimitReaderParts) {
    this.#parts = parts;
  }

  async usage(scopes: readonly LimitScope[]): Promise<UsageReport> {
    const { database, jobIds } = this.#parts;
    const rules = await this.#parts.rules.current();
    const table = new ScopeTable(database, rules, 'all');
    const groups = scopes.filter((scope) => scope.kind === 'group');
    const facts = await table.read(
      scopes,
      groups.map(({ queue, group }) => headRequest(rules, queue, group)),
    );
    const factsOf = new Map<LimitScope, GroupFactsRow | undefined>(groups.map((scope, index) => [scope, facts[index]]));
    const usage = scopes.map((scope): ScopeUsage => {
      const { leased, oldestLease, starts, heldUntilMs } = table.get(scope);
      return {
        leased,
        ...(oldestLease !== undefined && { oldestLease: jobIds.id(oldestLease) }),
        starts,
        ...(heldUntilMs !== undefined && { heldUntilMs }),
        ...this.#headOf(factsOf.get(scope)),
      };
    });
    return { usage, nowMs: table.nowMs };
  }

  async groups({ queue, limit, prefix, heldByDeadJob }: Required<GroupsRequest>): Promise<GroupPage> {
    const { database, queues } = this.#parts;
    const rules = await this.#parts.rules.current();
    const withDead = deadJobsHold(rules.groups(queue));
    const [queueId] = heldByDeadJob && !withDead ? [] : await queues.known([queue]);
    const rows =
      queueId === undefined ? [] : await database.run('groupCounts', [queueId, prefix, withDead, heldByDeadJob, limit]);
    const heads = rows.map(({ group_key }) => headRequest(rules, queue, group_key));
    const facts = rows.length === 0 ? [] : await new ScopeTable(database, rules, 'none').read([], heads);
    const groups = rows
      .map(({ group_key, waiting, leased }, index) => ({
        group: group_key,
        waiting,
        leased,
        ...this.#headOf(facts[index]),
      }))
      // A group may have changed between the two statements.
      .filter(({ head }) => head !== undefined && (!heldByDeadJob || head.state === 'dead'));
    return { groups, total: { value: (rows[0]?.total ?? 0) - (rows.length - groups.length), relation: 'exact' } };
  }

  #headOf(facts: GroupFactsRow | undefined): { readonly head?: GroupHead } {
    if (!facts?.head) return {};
    const { number, state, enqueued_at_ms } = facts.head;
    return { head: { id: this.#parts.jobIds.id(number), state, enqueuedAtMs: enqueued_at_ms } };
  }
}
