import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import { deleteBatch } from '../sql/fragments.js';
import { DEAD_BY_POSITION, QUEUE_BY_POSITION } from '../sql/index-keys.js';
import { isLaneOf, listOf, readyInLane } from './lanes.js';

const POSITION = 'coalesce(group_position, number)';
const QUEUE_OF = 'left join lateral (select id from hf.queue where name = g.queue offset 0) q on true';

/** The tables in which a group's members can be. */
const MEMBERS = [
  { state: 'ready', table: 'hf.ready', queueId: QUEUE_BY_POSITION, where: 'true' },
  { state: 'scheduled', table: 'hf.scheduled', queueId: QUEUE_BY_POSITION, where: 'true' },
  { state: 'leased', table: 'hf.lease', queueId: 'queue_id', where: 'true' },
  { state: 'dead', table: 'hf.ended', queueId: QUEUE_BY_POSITION, where: DEAD_BY_POSITION },
] as const;

const FIRST_MEMBERS = MEMBERS.map(
  ({ state, table, queueId, where }) => `(
    select number, '${state}' as state, priority, ${POSITION} as position from ${table}
    where g.members ${state === 'dead' ? "= 'liveAndDead'" : "<> 'none'"}
      and ${queueId} = q.id and group_key = g.group_key and ${where} order by ${POSITION} limit 1)`,
).join(' union all ');

const LEASE_COUNTS = `
  select g.ord, l.leased, l.oldest[1] as token, l.oldest[2] as number
  from unnest($1::text[], $2::text[]) with ordinality as g(queue, group_key, ord) ${QUEUE_OF}
  cross join lateral (
    select count(*) as leased, min(array[token, number]) as oldest from (
      select token, number from hf.lease where queue_id = q.id and g.group_key is null
      union all select token, number from hf.lease where queue_id = q.id and group_key = g.group_key) l) l`;

const GROUP_FACTS = `
  select g.ord, (select priority ${readyInLane('q.id', 'g.group_key')} limit 1) as priority, (
    select json_build_object('number', number, 'state', state, 'priority', priority,
      'enqueued_at_ms', (select enqueued_at_ms from hf.job j where j.queue_id = q.id and j.number = h.number))
    from (${FIRST_MEMBERS}) h order by position limit 1) as head
  from unnest($3::text[], $4::text[], $5::text[]) with ordinality as g(queue, group_key, members, ord) ${QUEUE_OF}`;

/** $1 and $2 the leases to count, $3 to $5 the groups, $6 scope keys, $7 entry keys. */
export const LIMIT_FACTS = `
select hf.now_ms() as at_ms, ${listOf(LEASE_COUNTS, 'order by ord')} as leases, ${listOf(GROUP_FACTS, 'order by ord')} as groups,
  ${listOf(`select s.* from unnest($6::text[]) as g(key)
    cross join lateral (select * from hf.limit_scope where scope_key = g.key offset 0) s`)} as scopes,
  ${listOf(`select e.* from unnest($7::text[]) as g(key) cross join lateral (
    select entry_key, value from hf.entry where namespace = '${LIMITS_NAMESPACE}' and entry_key = g.key offset 0) e`)} as entries`;

export const LANE_COLUMNS = ['group_key', 'queue_id', 'priority', 'turn', 'started', 'due_at_ms'] as const;
export const TURNS_COLUMNS = ['queue_id', 'next_turn', 'ungrouped_turn', 'rules_version', 'saved_at_ms'] as const;
export const SCOPE_COLUMNS = ['scope_key', 'starts', 'line', 'held_at_ms', 'held_until_ms', 'expires_at_ms'] as const;

/** @param keys the number of leading columns that form the primary key */
function upsert(table: string, columns: readonly string[], keys: number, arrays: string): string {
  const changes = columns.slice(keys).map((column) => `${column} = excluded.${column}`);
  return `insert into ${table} (${columns.join(', ')}) select * from unnest(${arrays})
  on conflict (${columns.slice(0, keys).join(', ')}) do update set ${changes.join(', ')}`;
}

/** The parameters are the columns of the lists of `LimitChanges`, in the order of its fields. */
export const SAVE_LIMITS = `
with lanes as (${upsert('hf.lane', LANE_COLUMNS, 2, '$1::text[], $2::int4[], $3::int8[], $4::int8[], $5::int4[], $6::int8[]')}),
empty as (
  delete from hf.lane where ctid = any(array(
    select l.ctid from unnest($7::int4[], $8::text[]) as g(queue_id, group_key)
    cross join lateral (select ctid from hf.lane where ${isLaneOf('g')} offset 0) l))),
turns as (${upsert('hf.lane_turns', TURNS_COLUMNS, 1, '$9::int4[], $10::int8[], $11::int8[], $12::text[], $13::int8[]')}),
scopes as (${upsert('hf.limit_scope', SCOPE_COLUMNS, 1, '$14::text[], $15::text[], $16::text[], $17::int8[], $18::int8[], $19::int8[]')}),
handled as (
  delete from hf.wakeup where ctid = any(array(
    select w.ctid from unnest($20::int4[], $21::int8[]) as g(queue_id, id)
    cross join lateral (select ctid from hf.wakeup where queue_id = g.queue_id and id = g.id offset 0) w))),
woken as (
  insert into hf.wakeup (queue_id, group_key)
  select q.id, g.group_key from unnest($22::text[], $23::text[]) as g(queue, group_key) ${QUEUE_OF} where q.id is not null)
insert into hf.limit_revision (one, revision) select true, $24::text where $24::text is not null
on conflict (one) do update set revision = excluded.revision`;

export const LIMIT_REVISION = 'select revision from hf.limit_revision where one';

export const FORGET_SCOPES = deleteBatch('hf.limit_scope', 'expires_at_ms <= (select hf.now_ms())');

/** $1 job numbers, $2 tokens. */
export const LEASE_GROUPS = `
select l.number, l.token, (select name from hf.queue where id = l.queue_id) as queue, l.group_key, l.cost, l.leased_at_ms
from unnest($1::int8[], $2::int8[]) as g(number, token)
cross join lateral (select * from hf.lease where number = g.number and token = g.token offset 0) l`;

/** Counts the members of the groups that match a condition, by state. */
function memberCounts(matches: string): string {
  return MEMBERS.map(
    ({ state, table, queueId, where }) => `
    select group_key, '${state}' as state, count(*) as count, min(${POSITION}) as position from ${table}
    where ${queueId} = $1 and ${matches} and ${where} ${state === 'dead' ? 'and $3' : ''} group by group_key`,
  ).join(' union all ');
}

const HAS_PREFIX = 'group_key >= $2 and starts_with(group_key, $2)';

/** $1 queue, $2 prefix, $3 whether dead jobs are members, $4 whether the head must be dead, $5 limit. */
export const GROUP_COUNTS = `
with counts as (
  select * from (${memberCounts(HAS_PREFIX)}) c where not $4
  union all select c.* from (
    select distinct group_key from hf.ended
    where $4 and ${QUEUE_BY_POSITION} = $1 and ${HAS_PREFIX} and ${DEAD_BY_POSITION}) d
  cross join lateral (${memberCounts('group_key = d.group_key')}) c)
select group_key, coalesce(sum(count) filter (where state in ('ready', 'scheduled')), 0)::int8 as waiting,
  coalesce(sum(count) filter (where state = 'leased'), 0)::int8 as leased, count(*) over () as total
from counts group by group_key having not $4 or min(position) = min(position) filter (where state = 'dead')
order by group_key = $2 desc, waiting desc, group_key limit $5`;
