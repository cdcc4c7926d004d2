import type { DeadGroup, DeadGroupPage, DeadGroupQuery } from '@holdfast/contract';
import {
  containsText,
  groupMatcher,
  groupPosition,
  groupText,
  STORE_LIMITS as LIMITS,
  largestCounts,
  pageOfGroups,
} from '@holdfast/contract/internal';
import type { QueueRegistry } from '../queue-registry.js';
import type { JobIds } from '../rows/job-ids.js';
import type { SqlDatabase } from '../statements.js';
import type { DeadGroupRow, DeathsPage, WholeGroupRow } from './query-statements.js';
import { textSieveOf } from './sieve.js';

type Row = DeadGroupRow | WholeGroupRow;
type Group = Omit<DeadGroup, 'samples'>;

export interface DeadGroupParts {
  readonly database: SqlDatabase;
  readonly queues: QueueRegistry;
  readonly jobIds: JobIds;
}

/**
 * Groups dead jobs by error fingerprint, largest group first.
 * @throws CursorInvalidError
 */
export async function deadGroupList(parts: DeadGroupParts, query: DeadGroupQuery): Promise<DeadGroupPage> {
  const { queue, name = null, errorClass = null, text, limit, cursor, ...conditions } = query;
  const after = cursor === undefined ? undefined : groupPosition(cursor);
  const [queueId] = queue === undefined ? [null] : await parts.queues.known([queue]);
  if (queueId === undefined) return pageOfGroups([], query);
  const read = (page: DeathsPage) =>
    parts.database.run('deaths', [queueId, name, errorClass, { ...conditions, ...page }]);
  // The database can only narrow a search, so it can neither page nor count the matches.
  const rows = await read(
    text === undefined ? { after, limit: limit + 1 } : { patterns: textSieveOf({ text })?.patterns },
  );
  const page = pageOfGroups(groupsOf(rows, query), query);
  const queueIds = queueId === null ? rows.flatMap((row) => ('total' in row ? [] : row.queue_id)) : [queueId];
  const groups = await withSamples(parts, page.groups, [...new Set(queueIds)], name);
  if (text !== undefined) return { ...page, groups };
  // Beyond the last group, there is no row to carry the total.
  const [first] = rows.length === 0 && after ? await read({ limit: 1 }) : rows;
  return { ...page, groups, total: first && 'total' in first ? { value: first.total, relation: 'exact' } : page.total };
}

function groupsOf(rows: readonly Row[], query: DeadGroupQuery): Group[] {
  const { text, firstDeadFromMs = 0 } = query;
  const byFingerprint = new Map<string, Row[]>();
  for (const row of rows) {
    byFingerprint.getOrInsert(row.fingerprint, []).push(row);
  }
  return Array.from(byFingerprint.values(), toGroup)
    .filter(groupMatcher(query))
    .filter(({ firstDeadAtMs }) => firstDeadAtMs >= firstDeadFromMs)
    .filter((group) => text === undefined || containsText(groupText(group), text));
}

async function withSamples(parts: DeadGroupParts, groups: readonly Group[], queueIds: number[], name: string | null) {
  const samples = new Map(groups.map(({ fingerprint }): [string, string[]] => [fingerprint, []]));
  const left = [...samples.keys()];
  while (left.length > 0) {
    const batch = left.splice(0, LIMITS.pageRowsMax);
    for (const row of await parts.database.run('deathSamples', [batch, queueIds, name, LIMITS.deadGroupSamples]))
      samples.get(row.fingerprint)!.push(parts.jobIds.id(row.number));
  }
  return groups.map((group) => ({ ...group, samples: samples.get(group.fingerprint)! }));
}

function toGroup(rows: readonly Row[]): Group {
  const first = rows[0]!;
  const { queues, names } = 'total' in first ? first : { queues: rows, names: rows };
  return {
    fingerprint: first.fingerprint,
    errorClass: first.error_class ?? '',
    message: first.message ?? '',
    ...(typeof first.frame === 'string' ? { frame: first.frame } : {}),
    count: rows.reduce((sum, { count }) => sum + count, 0),
    queues: largestCounts(queues, 'queue'),
    names: largestCounts(names, 'name'),
    firstDeadAtMs: Math.min(...rows.map(({ first_at_ms }) => first_at_ms)),
    lastDeadAtMs: Math.max(...rows.map(({ last_at_ms }) => last_at_ms)),
  };
}
