import { BATCH_ROWS, NEVER_MS } from '@holdfast/sql-store';
import {
  ATTEMPT_LIMIT,
  appendLedger,
  deleteBatch,
  isAmong,
  LIVE_COLUMNS,
  liveColumns,
  MOMENT,
  NOW,
  wakeGroups,
} from '../sql/fragments.js';
import { DUE_CORRECTIONS } from './corrections.js';

/** The leader runs this on every sweep, so it reads only indexes and small tables. */
export const DUE_WORK = `
with ${MOMENT}
select m.at_ms,
  (select min(run_at_ms) from hf.scheduled where run_at_ms < ${NEVER_MS}) - m.at_ms as due_in_ms,
  (select min(deadline_ms) from hf.lease) - m.at_ms as lease_ends_in_ms,
  least((select min(expires_at_ms) from hf.ready where expires_at_ms is not null),
    (select min(expires_at_ms) from hf.scheduled where expires_at_ms is not null)) - m.at_ms as job_expires_in_ms,
  exists (select from hf.ledger) as to_fold,
  exists (select from hf.death_ledger) or exists (select from hf.entry_ledger) as to_catch_up,
  exists (select from hf.key_check where number is null) as has_key_checks,
  exists (select from ${DUE_CORRECTIONS}) as has_corrections
from moment m`;

/** Makes a batch of due jobs ready. Expired jobs are left to `EXPIRE_JOBS`. */
export const PROMOTE = `
with ${MOMENT},
due as (
  select s.number from hf.scheduled s
  where s.run_at_ms <= ${NOW} and (s.expires_at_ms is null or s.expires_at_ms > ${NOW})
  order by s.run_at_ms, s.number limit ${BATCH_ROWS} for update of s skip locked),
gone as (delete from hf.scheduled where ${isAmong('due')} returning *),
moved as (
  insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms, debounced_since_ms)
  select ${liveColumns('x')}, x.run_at_ms, x.expires_at_ms, x.debounced_since_ms from gone x),
${wakeGroups('gone')},
${appendLedger('gone', {
  scheduled: '-count(*)',
  retrying: '-count(*) filter (where x.attempts > 0)',
  ready: 'count(*)',
})}
select queue_id, count(*) as count from gone group by queue_id`;

/** The key of a shared advisory lock, held by every transaction that ends overdue leases. */
export const ENDING_OVERDUE = "'hf.lease'::regclass::oid::int4, 0";

/** Locks a batch of overdue leases, which the same transaction then ends. */
export const OVERDUE_LEASES = `
select l.number, l.token, l.worker, l.keyed, l.lease_ms, m.at_ms, m.at_ms - l.deadline_ms as late_ms, l.attempts,
  (select ${ATTEMPT_LIMIT} from hf.job j where j.queue_id = l.queue_id and j.number = l.number) as attempt_limit
from hf.lease l cross join (select hf.now_ms() as at_ms, pg_advisory_xact_lock_shared(${ENDING_OVERDUE})) m
where l.deadline_ms <= m.at_ms order by l.deadline_ms, l.token limit ${BATCH_ROWS} for update of l skip locked`;

export const FORGET_EVENTS = deleteBatch('hf.event', 'at_ms < (select hf.now_ms()) - $1::int8');
export const FORGET_LEASE_EXPIRIES = deleteBatch(
  'hf.lease_expiry',
  'id <= (select id from hf.lease_expiry order by id desc offset $1 limit 1)',
);
