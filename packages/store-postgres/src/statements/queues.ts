import { COUNTS, THROUGHPUT_STEP_MS } from '@holdfast/sql-store';
import { OLDEST_SEARCH } from '@holdfast/sql-store/internal';
import { deleteBatch, HAS_LISTENERS, MOMENT, NOW } from '../sql/fragments.js';
import { priorityFronts } from '../sql/priority-fronts.js';
import { IDS_ARE_PROTECTED } from './id-protection.js';

/** Exact counts: the folded counters plus the ledger, read in one snapshot. */
export const SUMS = `sums as (
  select queue_id, ${COUNTS.map((count) => `sum(${count})::int8 as ${count}`).join(', ')} from (
    select queue_id, ${COUNTS.join(', ')} from hf.queue_count
    union all select queue_id, ${COUNTS.join(', ')} from hf.ledger) c group by queue_id)`;

export const COUNTS_IN_STATES = ['scheduled', 'ready', 'leased', 'completed', 'dead', 'cancelled'] as const;

/** The ledger column behind each throughput series. */
const SERIES = { enqueued: 'total_enqueued', completed: 'total_completed', failed: 'total_failed' } as const;
const SHOWN = Object.keys(SERIES).map((column) => `shown_${column}`);

const EVICTED = ['evicted_dead', 'evicted_dead_at_ms'];

/** One branch of the union. Columns that the table lacks are filled with zero. */
function partOf(table: string, of: string, isWanted: string, known: Readonly<Record<string, string>>): string {
  const columns = ['step', ...COUNTS, ...EVICTED, ...SHOWN].map(
    (column) => `${known[column] ?? (column === 'step' ? 'null::int8' : '0')} as ${column}`,
  );
  return `select ${of} as queue_id, ${columns.join(', ')} from hf.${table} where ${isWanted.replace('%', of)}`;
}

const COUNTED = Object.fromEntries(COUNTS.map((count) => [count, count]));
const FOLDED = { ...COUNTED, ...Object.fromEntries(EVICTED.map((column) => [column, column])) };
const SHOWN_OF_LEDGER = Object.fromEntries(Object.entries(SERIES).map(([column, count]) => [`shown_${column}`, count]));
const SHOWN_OF_SERIES = Object.fromEntries(Object.keys(SERIES).map((column) => [`shown_${column}`, column]));
/**
 * `sum(int8)` returns numeric, which is many times slower. All values are safe integers, so float8 adds them exactly.
 */
const sumOf = (columns: readonly string[]) =>
  columns.map((column) => `sum(${column}::float8)::int8 as ${column}`).join(', ');

/**
 * Aggregates by queue in one pass, and looks up each queue by key afterwards. With stale statistics, a join could
 * become a nested loop over 100,000 queues and as many counters.
 */
function queuesText(isWanted: string): string {
  return `
with ${MOMENT},
sums as (
  select queue_id, ${sumOf([...COUNTS, ...EVICTED])},
    string_agg('[' || concat_ws(',', step, ${SHOWN.join(', ')}) || ']', ',') filter (where step is not null) as throughput
  from (
    ${partOf('queue', 'id', isWanted, {})}
    union all ${partOf('queue_count', 'queue_id', isWanted, FOLDED)}
    union all ${partOf('ledger', 'queue_id', isWanted, { step: 'step', ...COUNTED, ...SHOWN_OF_LEDGER })}
    union all ${partOf('throughput', 'queue_id', isWanted, { step: 'step', ...SHOWN_OF_SERIES })}) p
  group by queue_id)
select q.*, ${[...COUNTS, ...EVICTED].map((count) => `s.${count}`).join(', ')}, m.at_ms,
  coalesce(q.paused_since_ms is not null and (q.paused_until_ms is null or q.paused_until_ms > m.at_ms), false) as is_paused,
  least(
    case when s.ready > 0 then (select min(run_at_ms) from (
      select run_at_ms from hf.ready r where r.queue_id = q.id order by priority, rank_ms, number limit ${OLDEST_SEARCH.jobs}) x) end,
    case when s.ready > ${OLDEST_SEARCH.jobs} then (select min(run_at_ms) from (${priorityFronts('run_at_ms', 'q.id')}) x) end
  ) as oldest_ready_at_ms,
  s.throughput
from sums s cross join lateral (select * from hf.queue where id = s.queue_id offset 0) q cross join moment m`;
}

export const QUEUES = queuesText('true');
/** $1 queue names. */
export const QUEUES_NAMED = queuesText('% = any(array(select id from hf.queue where name = any($1::text[])))');

export const OVERDUE_JOBS = `
with ${MOMENT}
select queue_id, count(*) as count, min(run_at_ms) as since_ms from (
  select queue_id, run_at_ms from hf.scheduled where run_at_ms <= ${NOW} - $1::int8
  order by run_at_ms, number limit $2::int8) s group by queue_id`;

export const TOTALS = `
with ${SUMS}
select ${COUNTS.filter((count) => count.startsWith('total_'))
  .map((count) => `coalesce(sum(${count}), 0)::int8 as ${count}`)
  .join(', ')} from sums`;

/** Ledger rows per fold, which keeps the statement short whatever the backlog. */
export const FOLD_ROWS_MAX = 10_000;

export function takeBatch(table: string): string {
  return `delete from ${table} where ctid = any(array(
    select ctid from ${table} limit ${FOLD_ROWS_MAX} for update skip locked)) returning *`;
}

/** A condition that `takeBatch` found only locked rows. */
export function isBlocked(batch: string, table: string): string {
  return `(not exists (select from ${batch}) and exists (select from ${table}))`;
}

/** Folds a batch of the ledger into the counters. Concurrent calls take different rows. */
export const FOLD = `
with gone as (${takeBatch('hf.ledger')}),
folded as (
  insert into hf.queue_count as c (queue_id, ${COUNTS.join(', ')})
  select queue_id, ${COUNTS.map((count) => `sum(${count})`).join(', ')} from gone group by queue_id order by queue_id
  on conflict (queue_id) do update set ${COUNTS.map((count) => `${count} = c.${count} + excluded.${count}`).join(', ')}),
series as (
  insert into hf.throughput as t (queue_id, step, enqueued, completed, failed)
  select queue_id, step, sum(total_enqueued), sum(total_completed), sum(total_failed) from gone
  where total_enqueued > 0 or total_completed > 0 or total_failed > 0 group by queue_id, step order by queue_id, step
  on conflict (queue_id, step) do update set enqueued = t.enqueued + excluded.enqueued,
    completed = t.completed + excluded.completed, failed = t.failed + excluded.failed)
select count(*) = ${FOLD_ROWS_MAX} as more, ${isBlocked('gone', 'hf.ledger')} as is_blocked from gone`;

/** Keeps the latest $1 buckets. */
export const FORGET_THROUGHPUT = deleteBatch(
  'hf.throughput',
  `step < (select hf.now_ms()) / ${THROUGHPUT_STEP_MS} - $1::int8`,
);

export const QUEUE_IDS = 'select id, name from hf.queue where name = any($1::text[])';
export const QUEUE_NAMES = 'select id, name from hf.queue where id = any($1::int4[])';
export const ADD_QUEUES = `
insert into hf.queue (name) select distinct n from unnest($1::text[]) n where ${IDS_ARE_PROTECTED}
order by n on conflict (name) do nothing`;

/** $2 is the duration in milliseconds, or null. Pausing a paused queue keeps its `paused_since_ms`. */
export const PAUSE = `
with ${MOMENT},
paused as (
  update hf.queue q set
    paused_since_ms = case when q.paused_until_ms <= m.at_ms then m.at_ms else coalesce(q.paused_since_ms, m.at_ms) end,
    paused_until_ms = m.at_ms + $2::int8, paused_actor = $3, paused_reason = $4::text
  from moment m where q.id = $1 returning q.*),
told as (
  insert into hf.event (at_ms, kind, queue_id, actor)
  select m.at_ms, 'paused', p.id, $3 from paused p cross join moment m
  where ${HAS_LISTENERS})
select * from paused`;

/** Returns a row if the queue was paused. */
export const RESUME = `
with ${MOMENT},
held as (
  select q.id, q.paused_until_ms from hf.queue q
  where q.name = $1 and q.paused_since_ms is not null for update),
resumed as (
  update hf.queue q set paused_since_ms = null, paused_until_ms = null, paused_actor = null, paused_reason = null
  from held h where q.id = h.id returning q.id),
was as (
  select h.id from held h cross join moment m where h.paused_until_ms is null or h.paused_until_ms > m.at_ms),
told as (
  insert into hf.event (at_ms, kind, queue_id, actor)
  select m.at_ms, 'resumed', w.id, $2 from was w cross join moment m
  where ${HAS_LISTENERS})
select id from was`;
