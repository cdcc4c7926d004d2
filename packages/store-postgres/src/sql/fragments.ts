import { type Count, DELETE_BATCH_ROWS, THROUGHPUT_STEP_MS } from '@holdfast/sql-store';
import { attemptLimitSql, entryBytesSql, factColumnsSql } from '@holdfast/sql-store/internal';

/** One clock reading for the whole statement, however long it waits for locks. */
export const MOMENT = 'moment as materialized (select hf.now_ms() as at_ms)';

/** The time of `MOMENT` in a form that can bound an index scan, which a join to it cannot. */
export const NOW = '(select at_ms from moment)';

/**
 * A placeholder. In an application's transaction it becomes the condition that the (possibly nested) transaction of the
 * call is still open. If that is false, the statement must change nothing and return no rows. It must not raise an
 * error, because the connection may be in an unrelated transaction by then.
 */
export const STILL_OPEN = "'open' = 'open'";

/** The optional columns that all state tables share. A null position is the job number, and a null cost is 1. */
const CARRIED_COLUMN_NAMES = ['group_key', 'group_position', 'cost', 'notice_tag'] as const;
export const CARRIED_COLUMNS = CARRIED_COLUMN_NAMES.join(', ');

const LIVE_COLUMN_NAMES = [
  'number',
  'queue_id',
  'name',
  'priority',
  'rank_ms',
  'attempts',
  'run_at_ms',
  'keyed',
  ...CARRIED_COLUMN_NAMES,
] as const;

/** A select list of the columns that `ready`, `scheduled` and `lease` share, with optional overrides. */
export function liveColumns(
  from: string,
  otherwise: Partial<Record<(typeof LIVE_COLUMN_NAMES)[number], string>> = {},
): string {
  return LIVE_COLUMN_NAMES.map((column) => otherwise[column] ?? `${from}.${column}`).join(', ');
}

export const LIVE_COLUMNS = LIVE_COLUMN_NAMES.join(', ');

/** A select list of columns that every state table has, for a job that is joined to them as `r`, `s`, `l` and `e`. */
export function fromAnyState(...columns: readonly string[]): string {
  return columns.map((name) => `coalesce(r.${name}, s.${name}, l.${name}, e.${name}) as ${name}`).join(', ');
}

/** The select list for the facts of job `j`. */
export const FACT_COLUMNS = factColumnsSql('hf.act');
export const ATTEMPT_LIMIT = attemptLimitSql('hf.act');
export const ENTRY_BYTES = entryBytesSql('hf.act');
/** The size of job `j` for retention, without its result. */
export const JOB_BYTES = `(j.payload_size + ${ENTRY_BYTES})`;

/** All jobs. Each is in exactly one state table, which supplies the queue id that starts its primary key in `job`. */
export const ALL_JOBS = `(
  select number, queue_id, name, changed_in from hf.ready union all select number, queue_id, name, changed_in from hf.scheduled
  union all select number, queue_id, name, changed_in from hf.lease union all select number, queue_id, name, changed_in from hf.ended)`;

/** Appends one ledger row per queue, with the change of each counter. */
export function appendLedger(from: string, changes: Partial<Record<Count, string>>): string {
  const columns = Object.keys(changes).join(', ');
  return `counted as (
    insert into hf.ledger (queue_id, step, ${columns})
    select x.queue_id, min(m.at_ms) / ${THROUGHPUT_STEP_MS}, ${Object.values(changes).join(', ')}
    from ${from} x cross join moment m group by x.queue_id)`;
}

/** Appends a wake-up for each group among the rows, in the order of their first jobs. */
export function wakeGroups(from: string): string {
  return `woken as (
    insert into hf.wakeup (queue_id, group_key)
    select x.queue_id, x.group_key from ${from} x where x.group_key is not null
    group by x.queue_id, x.group_key order by min(x.number))`;
}

/** Whether any process listens for events. Evaluated once per statement. */
export const HAS_LISTENERS = '(select l.until_ms > m.at_ms from hf.listening l cross join moment m)';

/** Writes an event for each row, if any process is listening. */
export function writeEvents(
  from: string,
  columns: Readonly<Record<string, string>>,
  order = 'x.number',
  where = 'true',
) {
  return `(
    insert into hf.event (at_ms, ${Object.keys(columns).join(', ')})
    select m.at_ms, ${Object.values(columns).join(', ')}
    from ${from} x cross join moment m
    where ${HAS_LISTENERS} and ${where} order by ${order})`;
}

/** The columns that identify a job in an event. */
export const EVENT_COLUMNS = { queue_id: 'x.queue_id', number: 'x.number', name: 'x.name' };

/** Releases the dedupe keys of jobs that are no longer live, and has the keys checked for followers. */
export function releaseKeys(from: string): string {
  return `freed as (
    delete from hf.key_holder where number = any(array(select number from ${from} where keyed)) returning *),
to_check as (insert into hf.key_check (queue_id, key) select queue_id, key from freed)`;
}

/**
 * A condition on `hf.ready x` or `hf.scheduled x` that is false if a transaction that this statement waited for has
 * updated the row. The statement would otherwise combine the new row with its old snapshot of `job` and `act`.
 */
export function isSameVersion(table: 'ready' | 'scheduled'): string {
  return `x.ctid = (select o.ctid from hf.${table} o where o.number = x.number)`;
}

/** A condition that a row has not changed since a snapshot. Always true if the parameter is null. */
export function unchangedSince(parameter: string, changedIn = 'changed_in'): string {
  return `(${parameter}::text is null or pg_visible_in_snapshot(${changedIn}, ${parameter}::text::pg_snapshot))`;
}

/** Adds the rows whose `state` is dead to their dead groups. */
export function joinDeadGroups(from: string): string {
  return `died as (
    insert into hf.death_ledger (fingerprint, queue_id, name, count, error_class, message, frame, first_at_ms, last_at_ms)
    select kind, queue_id, name, count(*), min(error_class), min(kind_message), min(kind_frame), min(at_ms), max(at_ms)
    from ${from} where state = 'dead' group by kind, queue_id, name)`;
}

/** Subtracts jobs that are no longer dead from their dead groups. */
export function leaveDeadGroups(from: string): string {
  return `undied as (
    insert into hf.death_ledger (fingerprint, queue_id, name, count)
    select x.error_kind, x.queue_id, x.name, -count(*) from ${from} x where x.error_kind is not null group by 1, 2, 3)`;
}

/** Deletes a batch of matching rows, skipping locked ones. A concurrently updated row has a new `ctid` and is kept. */
export function deleteBatch(table: string, condition: string): string {
  return `
with gone as (
  delete from ${table} where ctid = any(array(
    select ctid from ${table} where ${condition} limit ${DELETE_BATCH_ROWS} for update skip locked)) returning 1)
select count(*) = ${DELETE_BATCH_ROWS} as more,
  count(*) = 0 and exists (select from ${table} where ${condition}) as is_blocked
from gone`;
}

/**
 * Joins the matching rows of a table through an index lookup for each outer row. With the statistics of a drained
 * table, an ordinary join can scan all of it for each. `offset 0` keeps the planner from flattening the subquery.
 */
export function lookUp(table: string, alias: string, condition: string, lock = ''): string {
  return `join lateral (select * from ${table} o where ${condition} offset 0 ${lock}) ${alias} on true`;
}

/** Joins the lease of each `g` as `l`. */
export function leaseOfGiven(lock = ''): string {
  return lookUp('hf.lease', 'l', 'number = g.number and token = g.token', lock);
}

/** Joins the `job` row of each `from` as `j`. */
export function jobOf(from: string): string {
  return lookUp('hf.job', 'j', `queue_id = ${from}.queue_id and number = ${from}.number`);
}

/** Joins the row of each job `p` in the state tables, for `fromAnyState`. */
export const STATE_ROWS = ['ready', 'scheduled', 'lease', 'ended']
  .map((table) => `left ${lookUp(`hf.${table}`, table[0]!, 'number = p.number')}`)
  .join(' ');

/** Job $1 as `p`. */
export const GIVEN_JOB = `(select * from ${ALL_JOBS} o where number = $1::int8 offset 0) p`;

/** An index condition for the rows of the jobs in `from`, where an update or a delete would otherwise need a join. */
export function isAmong(from: string): string {
  return `number = any(array(select number from ${from}))`;
}

/** Like `isAmong`, for the table `job`. The jobs must be locked in their state table. */
export function isJobAmong(from: string): string {
  return `ctid = any(array(select (select ctid from hf.job where queue_id = x.queue_id and number = x.number) from ${from} x))`;
}
