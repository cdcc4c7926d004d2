import {
  CursorInvalidError,
  type DeadGroup,
  type DeadGroupFilter,
  type DeadGroupPage,
  type PageRequest,
} from '@holdfast/contract';
import { containsText, STORE_LIMITS as LIMITS } from '@holdfast/contract/rules';
import type { QueueRegistry } from '../queue-registry.js';
import type { JobIds } from '../rows/job-ids.js';
import type { SqlDatabase } from '../statements.js';
import type { DeadGroupRow } from './query-statements.js';

const CURSOR = /^(\d{1,15})\.([0-9a-z-]{1,40})$/;

interface Position {
  readonly count: number;
  readonly fingerprint: string;
}

interface Group extends Position {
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
  { limit, cursor }: PageRequest,
): Promise<DeadGroupPage> {
  const after = cursor === undefined ? undefined : parseCursor(cursor);
  const groups = (await groupsOf(parts, filter)).sort(inOrder);
  const rest = after === undefined ? groups : groups.filter((group) => inOrder(group, after) > 0);
  const page = rest.slice(0, limit);
  const samples = await samplesOf(parts, page, filter.name);
  const last = page.at(-1);
  return {
    groups: page.map((group) => toDeadGroup(group, samples.get(group.fingerprint) ?? [])),
    ...(last === undefined || rest.length === page.length ? {} : { next: `${last.count}.${last.fingerprint}` }),
    total: { value: groups.length, relation: 'exact' },
  };
}

function parseCursor(cursor: string): Position {
  const [, count, fingerprint] = cursor.match(CURSOR) ?? [];
  if (count === undefined || fingerprint === undefined) throw new CursorInvalidError();
  return { count: Number(count), fingerprint };
}

function inOrder(one: Position, other: Position): number {
  if (one.count !== other.count) return other.count - one.count;
  if (one.fingerprint === other.fingerprint) return 0;
  return one.fingerprint < other.fingerprint ? -1 : 1;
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
    queues: tally(rows, ({ queue }) => queue).map(([queue, count]) => ({ queue, count })),
    names: tally(rows, ({ name }) => name).map(([name, count]) => ({ name, count })),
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

/** Counts jobs by queue or name, largest count first. */
function tally(rows: readonly DeadGroupRow[], by: (row: DeadGroupRow) => string): [string, number][] {
  const counts = new Map<string, number>();
  for (const row of rows) counts.set(by(row), (counts.get(by(row)) ?? 0) + row.count);
  return [...counts]
    .sort(([one, count], [other, otherCount]) => otherCount - count || (one < other ? -1 : 1))
    .slice(0, LIMITS.planQueuesMax);
}
