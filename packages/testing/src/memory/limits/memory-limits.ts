import type {
  GroupHead,
  GroupPage,
  GroupRow,
  GroupsRequest,
  LimitScope,
  ScopeUsage,
  UsageReport,
} from '@holdfast/contract';
import { checkedGroupsRequest, checkedLimitScope, checkedLimitScopes, compareKeys } from '@holdfast/contract/rules';
import type { JobTable } from '../jobs/job-table.js';
import type { MemoryJob } from '../jobs/memory-job.js';
import type { StoreRun } from '../store-run.js';
import { groupMembers } from './group-members.js';

/** The limits and groups of the memory store. */
export class MemoryLimits {
  readonly #table: JobTable;
  readonly #openRun: () => StoreRun;

  /** @param openRun Returns the current run, or throws if the store is closed. */
  constructor(table: JobTable, openRun: () => StoreRun) {
    this.#table = table;
    this.#openRun = openRun;
  }

  usage(scopes: readonly LimitScope[]): UsageReport {
    const run = this.#openRun();
    const checked = checkedLimitScopes(scopes);
    return run.read(({ wallMs }) => ({ usage: checked.map((scope) => usageOf(this.#table, scope)), nowMs: wallMs }));
  }

  groups(request: GroupsRequest): GroupPage {
    const run = this.#openRun();
    const { queue, limit, prefix, heldByDeadJob } = checkedGroupsRequest(request);
    const rows = run
      .read(() => [...groupMembers(this.#table, queue)].map(([group, members]) => toGroupRow(group, members)))
      .filter(({ group, head }) => group.startsWith(prefix) && (!heldByDeadJob || head?.state === 'dead'))
      .sort(
        (one, other) =>
          Number(other.group === prefix) - Number(one.group === prefix) ||
          other.waiting - one.waiting ||
          compareKeys(one.group, other.group),
      );
    return { groups: rows.slice(0, limit), total: { value: rows.length, relation: 'exact' } };
  }

  clearHold(scope: LimitScope): boolean {
    const run = this.#openRun();
    const checked = checkedLimitScope('scope', scope);
    return run.change(() => this.#table.usage.clearHold(checked));
  }
}

function usageOf(table: JobTable, scope: LimitScope): ScopeUsage {
  const leases = table.leasedInOrder().filter((job) => table.settings.includes(scope, job));
  const heldUntilMs = table.usage.heldUntilMs(scope);
  const first = scope.kind === 'group' ? groupMembers(table, scope.queue).get(scope.group)?.[0] : undefined;
  return {
    leased: leases.length,
    ...(leases[0] && { oldestLease: leases[0].id }),
    starts: [...table.usage.starts(scope)],
    ...(heldUntilMs === undefined ? {} : { heldUntilMs }),
    ...(first && { head: toHead(first) }),
  };
}

function toGroupRow(group: string, members: readonly MemoryJob[]): GroupRow {
  return {
    group,
    waiting: members.filter(({ state }) => state === 'scheduled' || state === 'ready').length,
    leased: members.filter(({ state }) => state === 'leased').length,
    head: toHead(members[0]!),
  };
}

function toHead({ id, state, enqueuedAtMs }: MemoryJob): GroupHead {
  return { id, state: state as GroupHead['state'], enqueuedAtMs };
}
