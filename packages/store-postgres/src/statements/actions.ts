import { UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import { BATCH_ROWS } from '@holdfast/sql-store';
import { withoutMarkSql } from '@holdfast/sql-store/internal';
import {
  appendLedger,
  CARRIED_COLUMNS,
  EVENT_COLUMNS,
  isAmong,
  isJobAmong,
  isSameVersion,
  JOB_BYTES,
  jobOf,
  LIVE_COLUMNS,
  leaveDeadGroups,
  liveColumns,
  MOMENT,
  NOW,
  releaseKeys,
  unchangedSince,
  wakeGroups,
  writeEvents,
} from '../sql/fragments.js';
import { plainNotice, writeNotices } from '../sql/notices.js';
import { keepingMark } from './group-positions.js';

/**
 * Records an action in the history. All actions take $1 job numbers, $2 a snapshot or null, $3 the actor and $4 a
 * reason or null, and return the jobs that they changed.
 */
function recordAction(act: string, from: string, priority = 'null'): string {
  return `noted as (
    insert into hf.act (number, act, at_ms, actor, reason, priority)
    select x.number, '${act}', m.at_ms, $3, $4::text, ${priority}::int8 from ${from} x cross join moment m)`;
}

const IN_INPUT_ORDER = 'array_position($1::int8[], x.number)';
const CHOSEN = `number = any($1::int8[]) and ${unchangedSince('$2')}`;

/**
 * `is true` hides the condition from the planner, which without statistics would scan the state index instead of
 * looking the jobs up by number.
 */
function isIn(state: string): string {
  return `(state = ${state}) is true`;
}

/** Counts the waiting jobs among rows with `was`, `attempts` and `suspended`. */
const WAITING = {
  ready: "count(*) filter (where x.was = 'ready')",
  scheduled: "count(*) filter (where x.was = 'scheduled')",
  retrying: "count(*) filter (where x.was = 'scheduled' and x.attempts > 0)",
  suspended: 'count(*) filter (where x.suspended)',
};
const TAKEN = Object.fromEntries(Object.entries(WAITING).map(([count, sum]) => [count, `-${sum}`]));
const SUSPENDED = 'suspended_run_at_ms is not null as suspended';

/** Records the jobs in `from_ready`, `from_scheduled` and `from_lease` as cancelled. */
function cancelled(cause: string): string {
  return `
gone as materialized (
  select x.*, row_number() over (order by first, x.number) as ord from (
    select ${liveColumns('r')}, 'ready' as was, false as suspended,
      null::int8 as token, null::text as worker, null::int8 as leased_at_ms, first from from_ready r
    union all select ${liveColumns('s', { run_at_ms: 'coalesce(s.suspended_run_at_ms, s.run_at_ms)' })}, 'scheduled',
      ${SUSPENDED}, null, null, null, first from from_scheduled s
    union all select ${liveColumns('l')}, 'leased', false, token, worker, leased_at_ms, first from from_lease l) x),
history as (
  insert into hf.attempt (number, token, attempt, worker, started_at_ms, ended_at_ms, outcome)
  select x.number, x.token, x.attempts, x.worker, x.leased_at_ms, m.at_ms, 'cancelled'
  from gone x cross join moment m where x.was = 'leased'),
done as (
  insert into hf.ended (number, queue_id, name, priority, attempts, run_at_ms, state, ended_at_ms, end_number,
    ${CARRIED_COLUMNS}, cancel_cause)
  select x.number, x.queue_id, x.name, x.priority, x.attempts, x.run_at_ms, 'cancelled', m.at_ms, nextval('hf.end_number'),
    ${CARRIED_COLUMNS}, '${cause}'
  from (select * from gone order by ord) x cross join moment m),
${releaseKeys('gone')},
${wakeGroups('gone')},
${appendLedger('gone', {
  ...TAKEN,
  leased: "-count(*) filter (where x.was = 'leased')",
  cancelled: 'count(*)',
})},
told as ${writeEvents('gone', { kind: "'cancelled'", ...EVENT_COLUMNS }, 'x.ord')}`;
}

const CANCELLED_NOTICES = writeNotices('gone', plainNotice('cancelled'), 'x.ord');

export const CANCEL = `
with ${MOMENT},
from_ready as (delete from hf.ready where ${CHOSEN} returning *, array_position($1::int8[], number) as first),
from_scheduled as (delete from hf.scheduled where ${CHOSEN} returning *, array_position($1::int8[], number) as first),
from_lease as (delete from hf.lease where ${CHOSEN} returning *, array_position($1::int8[], number) as first),
${cancelled('operator')},
${recordAction('cancel', 'gone')}
select number, queue_id, token, ${CANCELLED_NOTICES} from gone`;

/** Cancels one batch each of expired ready and scheduled jobs, earliest expiry first. */
export const EXPIRE_JOBS = `
with ${MOMENT},
late_ready as (
  select r.number from hf.ready r where r.expires_at_ms <= ${NOW}
  order by r.expires_at_ms, r.number limit ${BATCH_ROWS} for update of r skip locked),
late_scheduled as (
  select s.number from hf.scheduled s where s.expires_at_ms <= ${NOW}
  order by s.expires_at_ms, s.number limit ${BATCH_ROWS} for update of s skip locked),
from_ready as (
  delete from hf.ready where ${isAmong('late_ready')} returning *, expires_at_ms as first),
from_scheduled as (
  delete from hf.scheduled where ${isAmong('late_scheduled')}
  returning *, expires_at_ms as first),
from_lease as (select *, 0::int8 as first from hf.lease where false),
${cancelled('expired')}
select number, queue_id, ${CANCELLED_NOTICES} from gone`;

const REDRIVEN = liveColumns('x', {
  rank_ms: 'm.at_ms',
  attempts: '0',
  run_at_ms: 'm.at_ms',
  keyed: 'false',
  group_position: `case when x.group_key is not null and x.notice_tag is null
    and (select name from hf.queue where id = x.queue_id) = any($5::text[])
    then ${keepingMark("nextval('hf.job_number')")} else x.group_position end`,
});

/** $5 names the queues in which a job without a tag goes to the back of its group. Failed jobs are skipped. */
export const REDRIVE = `
with ${MOMENT},
gone as (delete from hf.ended where ${CHOSEN} and ${isIn("'dead'")} and attempts > 0 returning *),
placed as (
  insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms)
  select ${REDRIVEN}, m.at_ms
  from (select * from gone order by array_position($1::int8[], number)) x cross join moment m),
no_run_meta as (
  update hf.job set run_meta = null where ${isJobAmong('gone')} and run_meta is not null),
${recordAction('redrive', 'gone')},
${leaveDeadGroups('gone')},
${wakeGroups('gone')},
${appendLedger('gone', { dead: '-count(*)', ready: 'count(*)' })},
told as ${writeEvents('gone', { kind: "'redriven'", ...EVENT_COLUMNS })}
select number, queue_id, ${writeNotices('gone', plainNotice('revived'), IN_INPUT_ORDER)} from gone`;

/** A job whose rank is in the future is ranked as if it were enqueued now. Suspended jobs are skipped. */
export const RUN_NOW = `
with ${MOMENT},
gone as (delete from hf.scheduled where ${CHOSEN} and suspended_run_at_ms is null returning *),
placed as (
  insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms, debounced_since_ms)
  select ${liveColumns('x', { rank_ms: 'least(x.rank_ms, m.at_ms)', run_at_ms: 'm.at_ms' })}, m.at_ms, x.expires_at_ms,
    x.debounced_since_ms
  from gone x cross join moment m),
${recordAction('runNow', 'gone')},
${wakeGroups('gone')},
${appendLedger('gone', {
  scheduled: '-count(*)',
  retrying: '-count(*) filter (where x.attempts > 0)',
  ready: 'count(*)',
})}
select number, queue_id from gone`;

const IS_LATER = `($5::int8 > ${NOW})`;
const NEW_TIMES = {
  run_at_ms: `greatest($5::int8, ${NOW})`,
  rank_ms: `case when ${IS_LATER} then $5::int8 else least(x.rank_ms, ${NOW}) end`,
};

/**
 * Reschedules the jobs in `table`, and lists them in `from_<table>`. A job that `stays` there is updated in place, so
 * that concurrent calls wait for each other instead of missing its row.
 */
function rescheduleIn(table: string, chosen: string, stays: string, otherTable: string): string {
  return `
in_${table} as (
  update hf.${table} x set run_at_ms = ${NEW_TIMES.run_at_ms}, rank_ms = ${NEW_TIMES.rank_ms}, updated_at_ms = ${NOW},
    changed_in = default
  where ${chosen} and ${stays} returning *),
left_${table} as (delete from hf.${table} where ${chosen} and not (${stays}) returning *),
to_${otherTable} as (
  insert into hf.${otherTable} (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms, debounced_since_ms)
  select ${liveColumns('x', NEW_TIMES)}, ${NOW}, x.expires_at_ms, x.debounced_since_ms from left_${table} x),
from_${table} as (
  select number, queue_id, group_key, attempts, '${table}' as was
  from (select * from in_${table} union all select * from left_${table}) x)`;
}

/** $5 is the new time, and $6 the number of such actions that a job's history keeps. Suspended jobs are skipped. */
export const RESCHEDULE = `
with ${MOMENT},
${rescheduleIn('ready', CHOSEN, `not ${IS_LATER}`, 'scheduled')},
${rescheduleIn('scheduled', `${CHOSEN} and suspended_run_at_ms is null`, IS_LATER, 'ready')},
gone as materialized (select * from from_ready union all select * from from_scheduled),
trimmed as (
  delete from hf.act where ctid = any(array(
    select a.ctid from gone x cross join lateral (
      select ctid from hf.act where number = x.number and act = 'reschedule' order by id desc offset $6::int8 - 1) a))),
${recordAction('reschedule', 'gone')},
${wakeGroups('gone')},
${appendLedger('gone', {
  ready: `count(*) filter (where not ${IS_LATER}) - ${WAITING.ready}`,
  scheduled: `count(*) filter (where ${IS_LATER}) - ${WAITING.scheduled}`,
  retrying: `count(*) filter (where ${IS_LATER} and x.attempts > 0) - ${WAITING.retrying}`,
})}
select number, queue_id, $5::int8 - ${NOW} as waits_ms from gone`;

export const LOCK_UNCHANGED = `select number, queue_id from hf.ready where ${CHOSEN} for update`;

/** $5 is the new priority. */
export const REPRIORITISE = `
with ${MOMENT},
from_ready as (
  update hf.ready set priority = $5::int8 where ${CHOSEN} returning number, queue_id, group_key),
from_scheduled as (
  update hf.scheduled set priority = $5::int8 where ${CHOSEN} returning number, queue_id, group_key),
gone as (select * from from_ready union all select * from from_scheduled),
${wakeGroups('gone')},
${recordAction('reprioritise', 'gone', '$5')}
select number, queue_id from gone`;

/**
 * Deletes the windows that `jobs` held with `until: 'deleted'`. A locked one is being taken over by a new job.
 * @param jobs has the columns `number`, `queue_id` and `dedupe_key`
 */
function endLastingKeys(jobs: string): string {
  return `lasting as (
  delete from hf.key_window where ctid = any(array(
    select w.ctid from ${jobs} x cross join lateral (
      select ctid from hf.key_window where queue_id = x.queue_id and key = x.dedupe_key and number = x.number
        and until_ms + 0 = ${UNTIL_DELETED_MS} for update skip locked) w
    where x.dedupe_key is not null)))`;
}

const TRANSFERRED = `queue_id = $5::int4, keyed = false, debounced_since_ms = null, changed_in = default,
  group_position = ${withoutMarkSql('group_position')}`;

/** $5 is the target queue. Jobs that are already in it are skipped. */
export const TRANSFER = `
with ${MOMENT},
from_ready as materialized (
  select number, queue_id, group_key, name, attempts, keyed, false as suspended, 'ready' as was from hf.ready x
  where ${CHOSEN} and queue_id <> $5::int4 and $5::int4 > 0 and ${isSameVersion('ready')} for update),
from_scheduled as materialized (
  select number, queue_id, group_key, name, attempts, keyed, ${SUSPENDED}, 'scheduled' as was from hf.scheduled x
  where ${CHOSEN} and queue_id <> $5::int4 and $5::int4 > 0 and ${isSameVersion('scheduled')} for update),
gone as materialized (select * from from_ready union all select * from from_scheduled),
came as materialized (select number, $5::int4 as queue_id, group_key, attempts, keyed, suspended, was from gone),
in_ready as (update hf.ready set ${TRANSFERRED} where ${isAmong('from_ready')}),
in_scheduled as (update hf.scheduled set ${TRANSFERRED} where ${isAmong('from_scheduled')}),
in_job as (update hf.job set queue_id = $5::int4 where ${isJobAmong('gone')}),
${endLastingKeys(`(select j.* from gone ${jobOf('gone')})`)},
noted as (
  insert into hf.act (number, act, at_ms, actor, reason, from_queue_id, to_queue_id)
  select x.number, 'transfer', m.at_ms, $3, $4::text, x.queue_id, $5::int4 from gone x cross join moment m),
${releaseKeys('gone')},
${wakeGroups('gone')},
${appendLedger('gone', TAKEN)},
came_${wakeGroups('came')},
came_${appendLedger('came', WAITING)}
select number, queue_id, keyed and suspended as was_follower from came`;

/** Deletes the jobs in `gone` and their history, but not their dedupe keys. */
const DELETE_JOBS = `
jobs as (
  delete from hf.job j where ${isJobAmong('gone')}
  returning j.number, j.queue_id, j.dedupe_key, ${JOB_BYTES} as size),
attempts as (delete from hf.attempt where ${isAmong('gone')}),
acts as (delete from hf.act where ${isAmong('gone')}),
notes as (delete from hf.note where ${isAmong('gone')})`;

/** Removes jobs in any state but `leased`. The actor is not recorded. */
export const REMOVE = `
with ${MOMENT},
from_ready as (
  delete from hf.ready x where ${CHOSEN} and ${isSameVersion('ready')}
  returning number, queue_id, group_key, name, attempts, keyed, false as suspended, notice_tag),
from_scheduled as (
  delete from hf.scheduled x where ${CHOSEN} and ${isSameVersion('scheduled')}
  returning number, queue_id, group_key, name, attempts, keyed, ${SUSPENDED}, notice_tag),
from_ended as (delete from hf.ended where ${CHOSEN} returning number, queue_id, group_key, name, attempts, state, error_kind),
gone as materialized (
  select *, 'ready' as was, null as error_kind from from_ready union all select *, 'scheduled', null from from_scheduled
  union all select number, queue_id, group_key, name, attempts, false, false, null, state, error_kind from from_ended),
${DELETE_JOBS},
${releaseKeys('gone')},
windows as (
  delete from hf.key_window where ctid = any(array(
    select (select ctid from hf.key_window where queue_id = j.queue_id and key = j.dedupe_key and number = j.number) from jobs j))
    and ${isAmong('jobs')}),
${leaveDeadGroups('gone')},
${wakeGroups('gone')},
${appendLedger('gone', {
  ...TAKEN,
  completed: "-count(*) filter (where x.was = 'completed')",
  dead: "-count(*) filter (where x.was = 'dead')",
  cancelled: "-count(*) filter (where x.was = 'cancelled')",
})},
told as ${writeEvents('gone', { kind: "'removed'", ...EVENT_COLUMNS })}
select number, queue_id, ${writeNotices('gone', plainNotice('removed'), IN_INPUT_ORDER)} from gone`;

/**
 * Retention: deletes the jobs that ended in state $2 at least $3 ms ago, unless they were redriven or are awaited. It
 * returns the size of those up to end number $4.
 */
export const FORGET = `
with ${MOMENT},
gone as (
  delete from hf.ended where ctid = any(array(
    select ctid from hf.ended where number = any($1::int8[]) and ${isIn('$2')}
      and ($3::int8 is null or ended_at_ms <= (select at_ms from moment) - $3::int8)
      and number not in (
        select number from hf.awaited where number = any($1::int8[]) and until_ms >= (select at_ms from moment))
    for update skip locked))
  returning number, queue_id, name, state, error_kind, result_size, end_number <= $4::int8 as is_measured),
${DELETE_JOBS},
${endLastingKeys('jobs')},
${leaveDeadGroups('gone')},
${appendLedger('gone', {
  completed: "-count(*) filter (where x.state = 'completed')",
  dead: "-count(*) filter (where x.state = 'dead')",
  cancelled: "-count(*) filter (where x.state = 'cancelled')",
})}
select count(*) as count, count(*) filter (where is_measured) as measured,
  coalesce(sum(result_size) filter (where is_measured) + (
    select sum(size) from jobs where number not in (select number from gone where not is_measured)), 0)::int8 as bytes
from gone`;
