import type { DeadGroup, DeadGroupFilter, DeadGroupPage, PageRequest } from '@holdfast/contract';
import { largestCounts, pageOfGroups } from '@holdfast/contract/internal';
import { containsText, STORE_LIMITS as LIMITS } from '@holdfast/contract/rules';
import type { QueueRegistry } from '../queue-registry.js';
import type { JobIds } from '../rows/job-ids.js';
import type { SqlDatabase } from '../statements.js';
import type { DeadGroupRow } from './query-statements.js';

interface Group extends Pick<DeadGroup, 'count' | 'fingerprint'> {
  readonly rows: readonly DeadGroupRow[];
}

export interface DeadGroupParts {
  readonly database: SqlDatabase;
  readonly queues: QueueRegistry;
  readonly jobIds: JobIds;
}

/**
 * Groups dead jobs by error fingerprint, largest group first.
 * @throws CursorInvalidError
 */
export async function deadGroupList(
  parts: DeadGroupParts,
  filter: DeadGroupFilter,
  request: PageRequest,
): Promise<DeadGroupPage> {
  const page = pageOfGroups(await groupsOf(parts, filter), request);
  const samples = await samplesOf(parts, page.groups, filter.name);
  return { ...page, groups: page.groups.map((group) => toDeadGroup(group, samples.get(group.fingerprint) ?? [])) };
}

async function groupsOf(parts: DeadGroupParts, filter: DeadGroupFilter): Promise<Group[]> {
  const { database, queues } = parts;
  const { queue, name, errorClass, text, firstDeadFromMs = 0 } = filter;
  const [queueId] = queue === undefined ? [null] : await queues.known([queue]);
  if (queueId === undefined) return [];
  const byFingerprint = new Map<string, DeadGroupRow[]>();
  for (const row of await database.run('deaths', [queueId, name ?? null, errorClass ?? null])) {
    if (text !== undefined && !containsText(textOf(row), text)) continue;
    const rows = byFingerprint.get(row.fingerprint) ?? [];
    rows.push(row);
    byFingerprint.set(row.fingerprint, rows);
  }
  return [...byFingerprint]
    .filter(([, rows]) => rows.every(({ first_at_ms }) => first_at_ms >= firstDeadFromMs))
    .map(([fingerprint, rows]) => ({ fingerprint, rows, count: sumOf(rows) }));
}

async function samplesOf(parts: DeadGroupParts, groups: readonly Group[], name: string | undefined) {
  const samples = new Map<string, string[]>();
  if (groups.length === 0) return samples;
  const { database, jobIds } = parts;
  const queueIds = new Set(groups.flatMap(({ rows }) => rows.map(({ queue_id }) => queue_id)));
  const fingerprints = groups.map(({ fingerprint }) => fingerprint);
  const values = [fingerprints, [...queueIds], name ?? null, LIMITS.deadGroupSamples] as const;
  for (const row of await database.run('deathSamples', [...values])) {
    samples.set(row.fingerprint, [...(samples.get(row.fingerprint) ?? []), jobIds.id(row.number)]);
  }
  return samples;
}

function toDeadGroup({ fingerprint, rows, count }: Group, samples: readonly string[]): DeadGroup {
  const [first] = rows;
  return {
    fingerprint,
    errorClass: first?.error_class ?? '',
    message: first?.message ?? '',
    ...(typeof first?.frame === 'string' ? { frame: first.frame } : {}),
    count,
    queues: largestCounts(rows, 'queue'),
    names: largestCounts(rows, 'name'),
    firstDeadAtMs: Math.min(...rows.map(({ first_at_ms }) => first_at_ms)),
    lastDeadAtMs: Math.max(...rows.map(({ last_at_ms }) => last_at_ms)),
    samples,
  };
}

function textOf({ error_class, message, frame }: DeadGroupRow): string {
  return `${error_class ?? ''}: ${message ?? ''} ${frame ?? ''}`;
}

function sumOf(rows: readonly DeadGroupRow[]): number {
  return rows.reduce((sum, { count }) => sum + count, 0);
}
