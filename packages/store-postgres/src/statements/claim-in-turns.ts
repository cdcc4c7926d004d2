import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import { LANE_DUE, LANE_OPEN } from '@holdfast/sql-store';
import { isAmong, LIVE_COLUMNS, MOMENT, NOW } from '../sql/fragments.js';
import { QUEUE_BY_LANE } from '../sql/index-keys.js';
import { lease } from './claim.js';
import { isLaneOf, readyInLane } from './lanes.js';

const [QUEUE, NAMES, LIMIT, LEASE_MS, WORKER, REVISION, LANE_VERSION, GROUP_PREFIX, QUEUE_SLOTS, GROUP_SLOTS] = [
  ...['text', 'text[]', 'int8', 'int8', 'text'],
  ...['text', 'text', 'text', 'int8', 'int8'],
].map((type, index) => `$${index + 1}::${type}`);

const ID = '(select id from q)';
const WAKEUPS_MAX = 1000;
/** More lanes are read than the claim can use, because some are empty or at their limit. */
const LANES_MAX = `2 * ${LIMIT} + 10`;

/** `null` unless a row matches. Unlike `exists`, it cannot become a scan of the whole table. */
function any(from: string): string {
  return `(select true ${from} limit 1)`;
}

function isHeld(key: string): string {
  return any(`from hf.limit_scope where scope_key = ${key} and held_until_ms > ${NOW}`);
}

/** Selects the queue, or nothing if it is paused or needs a check that only the general claim makes. */
const ORDINARY_QUEUE = `
  select q.id, t.next_turn from hf.queue q
  cross join lateral (select * from hf.lane_turns where queue_id = q.id offset 0) t
  where q.name = ${QUEUE} and (q.paused_since_ms is null or q.paused_until_ms <= ${NOW})
    and t.rules_version = ${LANE_VERSION} and t.saved_at_ms <= ${NOW}
    and ${REVISION} is not distinct from (select revision from hf.limit_revision where one)
    and (${QUEUE_SLOTS} is null or ${QUEUE_SLOTS} - ${LIMIT} >= (select count(*) from hf.lease where queue_id = q.id))
    and coalesce(${isHeld(`'queue/' || q.name`)},
      ${any(`from hf.ready where ${QUEUE_BY_LANE} = q.id and group_key is null order by priority, rank_ms`)},
      ${any(`from hf.lane where queue_id = q.id and due_at_ms between ${LANE_DUE} and ${NOW} order by due_at_ms`)}) is null`;

/** The lanes of the woken groups. One that was not open joins at the back, and an empty one has a null priority. */
const WOKEN = `
  select w.group_key, r.priority, l.at, l.due_at_ms = ${LANE_OPEN} and l.priority = r.priority as is_current,
    case when l.due_at_ms = ${LANE_OPEN} then l.turn else (select next_turn from q) + row_number() over (order by w.id) - 1 end as turn
  from (select queue_id, group_key, min(id) as id from wakeups group by queue_id, group_key) w
  left join lateral (select priority ${readyInLane('w.queue_id', 'w.group_key')} limit 1) r on true
  left join lateral (select ctid as at, * from hf.lane where ${isLaneOf('w')} offset 0) l on true`;

const FRONT = `
  (select group_key, priority, turn from hf.lane
    where queue_id = ${ID} and due_at_ms = ${LANE_OPEN} and group_key not in (select group_key from woken)
    order by priority, turn limit ${LANES_MAX})
  union all select group_key, priority, turn from woken where priority is not null
  order by priority, turn limit ${LANES_MAX}`;

/** The first lanes that can start a job of the best priority. A lane's stored priority is only a lower bound. */
const OFFERING = `
  select f.*, s.slots from (select * from front where priority = (select min(priority) from front) order by turn) f
  cross join lateral (select case when ${GROUP_SLOTS} is null then ${LIMIT} else ${GROUP_SLOTS} - (
    select count(*) from hf.lease where queue_id = ${ID} and group_key = f.group_key) end as slots offset 0) s
  where s.slots > 0 and f.priority = (select priority ${readyInLane(ID, 'f.group_key')} limit 1)
  order by f.turn limit ${LIMIT}`;

/** Takes one job from each lane in turn, for as many rounds as needed. It reads at most four times the limit. */
const PICKED = `
  select o.group_key, o.priority, r.number, row_number() over (order by r.round, o.turn) as place
  from (select *, count(*) over () as lanes from offering) o cross join lateral (
    select *, row_number() over (order by priority, rank_ms, number) as round from (
      select priority, rank_ms, number ${readyInLane(ID, 'o.group_key')}
      limit least(o.slots, ${LIMIT} - o.lanes + 1, 4 * ${LIMIT} / o.lanes)) x) r
  where r.priority = o.priority order by place limit ${LIMIT}`;

const LOCKED = `
  select r.number from picked p cross join lateral (
    select number from hf.ready where number = p.number
      and (queue_id = ${ID} and group_key = p.group_key and priority = p.priority
        and (${NAMES} is null or name in (select unnest(${NAMES}))) and (expires_at_ms is null or expires_at_ms > ${NOW})) is true
    for update skip locked) r`;

/** A second round is fair only if every lane of the priority has had its turn in the first. */
const IS_DECIDED = `
  (select count(*) from locked) = ${LIMIT} and (select count(*) from wakeups) < ${WAKEUPS_MAX}
  and ((select count(*) from offering) = ${LIMIT}
    or (select count(*) from front where priority = (select min(priority) from front)) < ${LANES_MAX})
  and not exists (select from offering o where coalesce(${isHeld(`${GROUP_PREFIX} || o.group_key`)},
    ${any(`from hf.entry where namespace = '${LIMITS_NAMESPACE}' and entry_key = ${GROUP_PREFIX} || o.group_key`)}))`;

/**
 * A whole limited claim on a backlog of groups, for the common case. It follows the statement that locks the queue, and
 * either leases as many jobs as the limit, in the order of their turns, or changes nothing.
 */
export const CLAIM_IN_TURNS = `
with ${MOMENT},
q as materialized (${ORDINARY_QUEUE}),
wakeups as materialized (select ctid as at, * from hf.wakeup where queue_id = ${ID} order by id limit ${WAKEUPS_MAX}),
woken as materialized (${WOKEN}),
front as materialized (${FRONT}),
offering as materialized (${OFFERING}),
picked as materialized (${PICKED}),
locked as materialized (${LOCKED}),
decided as materialized (select next_turn + (select count(*) from woken) as next_turn from q where ${IS_DECIDED}),
handled as (delete from hf.wakeup where ctid = any(array(select at from wakeups, decided))),
emptied as (delete from hf.lane where ctid = any(array(select at from woken, decided where priority is null))),
lanes as (
  insert into hf.lane (queue_id, group_key, priority, turn, started, due_at_ms)
  select distinct on (group_key) ${ID}, group_key, priority, turn, 0, ${LANE_OPEN} from (
    select group_key, priority, next_turn + place - 1 as turn from picked, decided
    union all select group_key, priority, turn from woken, decided where priority is not null and is_current is not true) l
  order by group_key, turn desc
  on conflict (group_key, queue_id) do update set priority = excluded.priority, turn = excluded.turn, due_at_ms = ${LANE_OPEN},
    started = case when hf.lane.turn = excluded.turn then hf.lane.started else 0 end),
turns as (
  update hf.lane_turns set next_turn = (select next_turn from decided) + ${LIMIT}, ungrouped_turn = null, saved_at_ms = ${NOW}
  where queue_id = (select id from q, decided)),
gone as (delete from hf.ready where ${isAmong('locked, decided')} returning ${LIVE_COLUMNS}),
${lease('array_position(array(select number from picked order by place), number)', LEASE_MS!, WORKER!)}
order by token`;
