import { JOB_NAMES } from '@holdfast/contract/internal';
import { RARE_NAME_JOBS_MAX } from '@holdfast/sql-store/internal';
import { distinctKeys } from './index-keys.js';
import { atMost, joined, SqlText, sql } from './sql-text.js';
import type { StatementContext } from './statement-context.js';

/** Each name needs its own branch of a `union`. */
const NAMES_MAX = 100;
/** A branch costs about as much as passing over this many jobs. */
const BRANCH_COST = 50;

/** The first columns of `ready_name`. */
type NameKey = { readonly queue_id: number; readonly name: string };
type GroupKey = NameKey & { readonly group_key: string };

export const READY_BY_NAME = sql`from hf.ready r force index (ready_name)`;

export function canReadByName(db: StatementContext, names: readonly string[] | null): names is readonly string[] {
  return db.hasNameIndexes === true && names !== null && names.length <= NAMES_MAX;
}

/** Selects a row if so many ready jobs have other names that `scans` scans are cheaper with a branch for each name. */
export function otherNamesBacklog(queueIds: readonly number[], names: readonly string[], scans: number): SqlText {
  return sql`select 1 ${READY_BY_NAME} where r.queue_id in (${queueIds}) and r.name not in (${names})
    ${rowAfter(BRANCH_COST * scans * names.length)}`;
}

/** Returns the groups with a ready job of these names, or `undefined` if there are too many. */
export async function groupsWithNames(
  db: StatementContext,
  queueIds: readonly number[],
  names: readonly string[],
  most: number,
): Promise<string[] | undefined> {
  if (!canReadByName(db, names)) return undefined;
  // No name or group is empty. With a single name, MariaDB would sort the jobs.
  const source = sql`${READY_BY_NAME} where queue_id in (${queueIds}) and name in (${['', ...names]}) and group_key > ''`;
  const rows = await distinctKeys<GroupKey>(db, ['queue_id', 'name', 'group_key'], source, most);
  return rows.length < most ? rows.map(({ group_key }) => group_key) : undefined;
}

/** Returns up to `most` names that ready jobs of the queue have. */
export function namesOfQueue(
  db: StatementContext,
  queueId: number,
  most: number,
): Promise<readonly { name: string }[]> {
  if (!db.hasNameIndexes)
    return db.rows(sql`select distinct name from hf.ready where queue_id = ${queueId} ${atMost(most)}`);
  return distinctKeys<NameKey>(db, ['queue_id', 'name'], sql`${READY_BY_NAME} where queue_id = ${queueId}`, most);
}

/** See `BatchReads.names`. The index has no queues, so the first jobs of each name are read. */
export async function storedNames(
  db: StatementContext,
  queueId: number | null,
): Promise<readonly { name: string }[] | undefined> {
  if (!db.hasNameIndexes) return undefined;
  const byName = sql`from hf.job force index (job_name)`;
  const all = await distinctKeys<{ name: string }>(db, ['name'], sql`${byName} where name > ''`, JOB_NAMES.listedMax);
  const isWanted =
    queueId === null
      ? sql`j.queue_id not in (select id from hf.queue where name like 'holdfast.%')`
      : sql`j.queue_id = ${queueId}`;
  const branches = all.map(
    ({ name }) => sql`(select j.name from (
      select name, queue_id ${byName} where name = ${name} ${atMost(JOB_NAMES.rareJobsMax)}) j where ${isWanted} limit 1)`,
  );
  const found: { name: string }[] = [];
  while (branches.length > 0)
    found.push(...(await db.rows<{ name: string }>(joined(branches.splice(0, NAMES_MAX), ' union all '))));
  return found;
}

export async function isRareName(db: StatementContext, name: string | undefined): Promise<boolean> {
  if (!db.hasNameIndexes || name === undefined) return false;
  const beyond = sql`select 1 from hf.job force index (job_name) where name = ${name} ${rowAfter(RARE_NAME_JOBS_MAX)}`;
  return (await db.rows(beyond)).length === 0;
}

function rowAfter(rows: number): SqlText {
  return new SqlText(`limit 1 offset ${rows}`);
}
