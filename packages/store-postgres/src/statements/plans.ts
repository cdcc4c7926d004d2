import { COUNTS_IN_STATES, SUMS } from './queues.js';

export const SNAPSHOT = 'select pg_current_snapshot()::text as snapshot';

/** Whether the server has reached transaction $1. False for a forged snapshot, or one from after a restored backup. */
export const SNAPSHOT_REACHED = 'select $1::text::xid8 <= pg_snapshot_xmax(pg_current_snapshot()) as has_been';

/** Job counts by state for queue $1 or for all queues, and the snapshot in which they hold. */
export const PLANNED_COUNTS = `
with ${SUMS}
select pg_current_snapshot()::text as snapshot, (
  select json_agg(json_build_array(q.name, x.state, x.count))
  from sums s join hf.queue q on q.id = s.queue_id cross join lateral (
    values ${COUNTS_IN_STATES.map((state) => `('${state}', s.${state})`).join(', ')}) x(state, count)
  where x.count > 0 and case when $1::int4 is null then q.name not like 'holdfast.%' else q.id = $1 end) as counts`;

/**
 * The server is known by its system identifier ($1) or, for a role that cannot read that (null), by the table OID and
 * the inserting transaction of the first migration's row: a restore changes them, while physical replication and vacuum
 * keep them.
 */
export const THIS_SERVER = `here as (
  select $1::text as system_id, (tableoid::int8::numeric * 4294967296 + xmin::text::numeric)::text as origin
  from hf.migration where version = 1)`;

/** A role that can read both accepts either, so that roles with different rights do not adopt the store in turn. */
export const IS_ELSEWHERE = 'cluster <> origin and cluster is distinct from system_id';

/** Adopts a store that was copied from another server, whose transaction numbers mean nothing here. */
export const ADOPT = `
with ${THIS_SERVER},
elsewhere as (
  update hf.meta set cluster = coalesce(system_id, origin) from here
  where ${IS_ELSEWHERE} returning 1),
${['ready', 'scheduled', 'lease', 'ended']
  .map(
    (table) => `${table}s as (
  update hf.${table} set changed_in = '3' where exists (select from elsewhere)
    and changed_in >= pg_snapshot_xmin(pg_current_snapshot()))`,
  )
  .join(',\n')}
select count(*) as adopted from elsewhere`;
