import { LANE_DUE, LANE_OPEN } from '@holdfast/sql-store';
import { MOMENT, NOW } from '../sql/fragments.js';
import { QUEUE_BY_LANE } from '../sql/index-keys.js';
import { firstOfNames, groupsOfNames } from '../sql/name-indexes.js';

const JOB = 'queue_id, group_key, priority, rank_ms, number, cost';
const LANE = 'queue_id, group_key, priority, turn, started, due_at_ms';

/** A JSON array of the rows of a query. */
export function listOf(query: string, order = ''): string {
  return `(select coalesce(json_agg(x ${order}), '[]') from (${query}) x)`;
}

/** The ready jobs of a group, in claim order. */
export function readyInLane(queueId: string, group: string, condition = 'true'): string {
  return `from hf.ready where ${QUEUE_BY_LANE} = ${queueId} and group_key = ${group} and ${condition}
    order by priority, rank_ms, number`;
}

/** Selects the first ready jobs without a group. It visits their ranks in order, and reads each from `ready_order`. */
function firstUngrouped(queueId: string, count: string, condition = 'true', lock = '', columns = JOB): string {
  return `select r.* from (
      select distinct on (1, 2) priority, rank_ms from hf.ready
      where ${QUEUE_BY_LANE} = ${queueId} and group_key is null order by 1, 2) k
    cross join lateral (
      select ${columns} from hf.ready
      where queue_id = ${queueId} and priority = k.priority and rank_ms between k.rank_ms and k.rank_ms
        and (group_key is null and ${condition}) is true
      order by rank_ms, number limit ${count} ${lock}) r
    limit ${count}`;
}

/** `+ 0` keeps the planner off `lane_order`, in which it would read all lanes of the queue. */
export function isLaneOf(row: string): string {
  return `group_key = ${row}.group_key and queue_id + 0 = ${row}.queue_id`;
}

function firstJobOf(row: string): string {
  return `left join lateral (select priority, number ${readyInLane(`${row}.queue_id`, `${row}.group_key`)} limit 1) r on true`;
}

const QUEUES = `
  select q.id, q.name, q.paused_since_ms is not null and coalesce(q.paused_until_ms > ${NOW}, true) as is_paused,
    (select to_json(t) from hf.lane_turns t where queue_id = q.id) as turns,
    r.priority as ungrouped_priority, r.number as ungrouped_number,
    (select due_at_ms from hf.lane where queue_id = q.id and due_at_ms > ${NOW} order by due_at_ms limit 1) as next_due_at_ms
  from queues q left join lateral (${firstUngrouped('q.id', '1')}) r on true`;

/** $1 queue names, $2 the linked ones, $3 the limit for wake-ups and due lanes, $4 the limit for open lanes. */
export const LANE_STATE = `
with ${MOMENT},
queues as materialized (
  select q.*, q.name = any($2::text[]) as is_linked
  from unnest($1::text[]) as g(name) cross join lateral (select * from hf.queue where name = g.name offset 0) q),
wakeups as materialized (
  select w.*, q.is_linked from queues q
  cross join lateral (select * from hf.wakeup where queue_id = q.id order by id limit $3) w limit $3),
woken as materialized (
  select queue_id, group_key, min(id) as id from (
    select queue_id, group_key, id from wakeups
    union all select l.queue_id, l.group_key, w.id from wakeups w
    cross join lateral (select * from hf.lane where group_key = w.group_key offset 0) l
    where w.is_linked and l.due_at_ms <> ${LANE_OPEN} and l.queue_id in (select id from queues where is_linked)) x
  group by queue_id, group_key),
due as materialized (
  select l.* from queues q cross join lateral (
    select * from hf.lane where queue_id = q.id and due_at_ms between ${LANE_DUE} and ${NOW}
    order by due_at_ms, priority, turn limit $3) l limit $3)
select at_ms, (select revision from hf.limit_revision where one) as revision, ${listOf(QUEUES)} as queues,
  ${listOf('select queue_id, id from wakeups')} as wakeups,
  ${listOf(
    `select l.queue_id, l.group_key, r.*, l.turn, l.started, l.due_at_ms from due l ${firstJobOf('l')}`,
    'order by due_at_ms, turn',
  )} as due,
  ${listOf(
    `select w.*, r.*, l.* from woken w ${firstJobOf('w')}
    left join lateral (select turn, started, due_at_ms from hf.lane where ${isLaneOf('w')} offset 0) l on true`,
    'order by id',
  )} as woken,
  ${listOf(
    `select l.* from queues q cross join lateral (
      select ${LANE} from hf.lane where queue_id = q.id and due_at_ms = ${LANE_OPEN} order by priority, turn limit $4) l`,
    'order by priority, turn',
  )} as open
from moment`;

const NEXT_OPEN = `due_at_ms = ${LANE_OPEN} and (priority, turn) > (g.priority, g.turn) order by priority, turn limit g.count`;

/** $1 queues, $2 and $3 the priority and turn to start after, $4 the number of lanes. */
export const OPEN_LANES = `
select l.* from unnest($1::int4[], $2::int8[], $3::int8[], $4::int4[]) as g(queue_id, priority, turn, count)
cross join lateral (select ${LANE} from hf.lane where queue_id = g.queue_id and ${NEXT_OPEN}) l
order by l.priority, l.turn`;

/** Like `OPEN_LANES`. If fewer than $6 groups have a job with one of the names $5, it returns only their lanes. */
export const OPEN_LANES_BY_NAME = `
select l.* from unnest($1::int4[], $2::int8[], $3::int8[], $4::int4[]) as g(queue_id, priority, turn, count)
cross join lateral (select array(${groupsOfNames('g.queue_id', '$5::text[]')} limit $6::int8) as keys offset 0) named
cross join lateral ((
  select l.* from (select distinct g.queue_id, unnest(named.keys) as group_key) k
  cross join lateral (select ${LANE} from hf.lane where ${isLaneOf('k')} offset 0) l
  where cardinality(named.keys) < $6 and ${NEXT_OPEN})
  union all (select ${LANE} from hf.lane where cardinality(named.keys) = $6 and queue_id = g.queue_id and ${NEXT_OPEN})) l
order by l.priority, l.turn`;

export const RESET_LANES = `update hf.lane set due_at_ms = ${LANE_DUE} where queue_id = any($1::int4[])`;

const IS_WANTED = `($5::text[] is null or name in (select unnest($5))) and (expires_at_ms is null or expires_at_ms > ${NOW})`;

/** $1 queues, $2 groups, $3 job numbers or nulls, $4 the number of jobs, $5 names or null. */
function lockLaneJobs(ofGroup: string, withoutGroup: string): string {
  return `
with ${MOMENT},
given as materialized (
  select * from unnest($1::int4[], $2::text[], $3::int8[], $4::int4[]) as g(queue_id, group_key, number, count)),
firsts as materialized (
  select r.* from given g cross join lateral (${ofGroup}) r
  where g.number is null and g.group_key is not null),
ungrouped as materialized (
  select r.* from given g cross join lateral (${withoutGroup}) r
  where g.group_key is null),
heads as materialized (
  select r.* from given g cross join lateral (
    select ${JOB} from hf.ready
    where number = g.number and (queue_id = g.queue_id and group_key = g.group_key and ${IS_WANTED}) is true
    for update skip locked) r
  where g.number is not null)
select * from firsts union all select * from ungrouped union all select * from heads`;
}

const LOCK = 'for update skip locked';

export const LOCK_LANE_JOBS = lockLaneJobs(
  `select ${JOB} ${readyInLane('g.queue_id', 'g.group_key', IS_WANTED)} limit g.count ${LOCK}`,
  firstUngrouped('g.queue_id', 'g.count', IS_WANTED, LOCK),
);

const FRONT = 'ctid, name, priority, rank_ms, number';

function lockByName(group: string, firstJobs: (count: string) => string): string {
  return firstOfNames({
    firstJobs,
    queueId: 'g.queue_id',
    group,
    names: '$5::text[]',
    count: 'g.count',
    columns: JOB,
    lock: LOCK,
  });
}

export const LOCK_LANE_JOBS_BY_NAME = lockLaneJobs(
  lockByName('g.group_key', (count) => `select ${FRONT} ${readyInLane('g.queue_id', 'g.group_key')} limit ${count}`),
  lockByName("''", (count) => firstUngrouped('g.queue_id', count, 'true', '', FRONT)),
);

export const WOKEN_QUEUES = `
select (select name from hf.queue where id = w.queue_id) as name from (select distinct queue_id from hf.wakeup) w`;
