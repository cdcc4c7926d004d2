import { JOB_NAMES } from '@holdfast/contract/internal';
import { RARE_NAME_JOBS_MAX } from '@holdfast/sql-store/internal';

/** The group in `ready_name`, which is empty for a job without one. */
const GROUP = "coalesce(group_key, '')";
const POSITION = 'priority, rank_ms, number';

export const HAS_NAME_INDEXES = 'select from hf.migration where version = -10';

/** The jobs named $1, from `job_name`. */
export const JOBS_OF_NAME = "from hf.job where name = $1 and name <> ''";

/** Returns no row if the name $1 is rare. */
export const IS_COMMON_NAME = `select ${JOBS_OF_NAME} offset ${RARE_NAME_JOBS_MAX} limit 1`;

/**
 * See `BatchReads.names`; $1 is the queue or null. The index has no queues, so the first jobs of each name are read.
 * With `=` for `between`, the planner would drop the order, and could then scan the table for a rare name.
 */
export const STORED_NAMES = `
with recursive n(name) as (
  select ''::text collate "C"
  union all
  select (select j.name from hf.job j where j.name > n.name and j.name <> '' order by j.name limit 1)
  from n where n.name is not null)
select name from (select name from n where name <> '' limit ${JOB_NAMES.listedMax}) n
where (
  select true from (
    select queue_id from hf.job j where j.name between n.name and n.name and j.name <> ''
    order by j.name limit ${JOB_NAMES.rareJobsMax}) j
  where coalesce(queue_id = $1::int4, queue_id not in (select id from hf.queue q where q.name like 'holdfast.%'))
  limit 1)`;

/** The ready jobs of a queue that have the name `n.name`, from `ready_name`. */
function readyOfName(queueId: string): string {
  return `from hf.ready where queue_id - 0 = ${queueId} and name = n.name and name <> ''`;
}

/** Up to $2 names that ready jobs of queue $1 have. With the index, it reads one job for each. */
export const READY_NAMES = `with recursive found(name) as (
  select ''::text collate "C" union all
  select (
    select r.name from hf.ready r where r.queue_id - 0 = $1::int4 and r.name > found.name and r.name <> ''
    order by 1 limit 1)
  from found where name is not null)
select name from found where name > '' and exists (${HAS_NAME_INDEXES})
union all select distinct name from hf.ready where queue_id = $1 and not exists (${HAS_NAME_INDEXES})
limit $2`;

/** All fields are SQL. */
interface NamedScan {
  /** Selects the `ctid`, name and position of the first jobs of the queue or group, whatever their names. */
  readonly firstJobs: (count: string) => string;
  readonly queueId: string;
  readonly group: string;
  readonly names: string;
  readonly count: string;
  /** Must include the position. */
  readonly columns: string;
  readonly lock: string;
}

/**
 * Selects the first unexpired jobs that have one of the names. They are usually near the front, where only they are
 * locked. If not, the second branch runs, which reads and locks up to `count` of the remaining jobs of each name.
 */
export function firstOfNames({ firstJobs, queueId, group, names, count, columns, lock }: NamedScan): string {
  const front = `(4 * ${count} + 20)`;
  const isUnexpired = 'coalesce(expires_at_ms > (select at_ms from moment), true)';
  return `(
    select r.* from (${firstJobs(front)}) f
    cross join lateral (select ${columns} from hf.ready where ctid = f.ctid and ${isUnexpired} offset 0 ${lock}) r
    where (f.name in (select unnest(${names}))) is true)
  union all (
    select r.* from (select * from (${firstJobs(`${front} + 1`)}) f offset ${front}) rest
    cross join (select distinct unnest(${names}) as name) n
    cross join lateral (
      select ${columns} ${readyOfName(queueId)} and ${GROUP} = ${group} and ${isUnexpired}
        and (${POSITION}) >= (rest.priority, rest.rank_ms, rest.number)
      order by ${POSITION} limit ${count} ${lock}) r
    order by r.priority, r.rank_ms, r.number)
  limit ${count}`;
}

/** Selects the groups that have a ready job, once for each of the names. It reads one job for each. */
export function groupsOfNames(queueId: string, names: string): string {
  return `select key from unnest(${names}) as n(name) cross join lateral (
    with recursive found(key) as (
      select ''::text collate "C" union all
      select (select ${GROUP} ${readyOfName(queueId)} and ${GROUP} > key order by 1 limit 1) from found where key is not null)
    select key from found where key > '') k`;
}
