import { NEVER_MS, NO_ATTEMPT } from '@holdfast/sql-store';
import {
  appendLedger,
  CARRIED_COLUMNS,
  EVENT_COLUMNS,
  isAmong,
  joinDeadGroups,
  LIVE_COLUMNS,
  leaveDeadGroups,
  liveColumns,
  MOMENT,
  wakeGroups,
  writeEvents,
} from '../sql/fragments.js';
import { DEAD_NOTICE, plainNotice, writeNotices } from '../sql/notices.js';

const COMMON = `number, queue_id, name, priority, ${CARRIED_COLUMNS}`;
const UNTRIED = { attempts: '0', keyed: 'false' };
const IS_SUSPENDED = "x.change = 'suspend'";
/** The job ends or is revived. */
const IS_REPORTED = "(x.was_failed or x.change <> 'resume')";

const SCHEDULED = liveColumns('x', {
  ...UNTRIED,
  rank_ms: 'x.start_ms',
  run_at_ms: `case when ${IS_SUSPENDED} then ${NEVER_MS} else x.start_ms end`,
});

const NOTICE = `case when x.was_failed then ${plainNotice('revived')}
  when x.state = 'dead' then ${DEAD_NOTICE} else ${plainNotice('cancelled')} end`;

/**
 * $1 job numbers, $2 changes, $3 to $9 errors. Like the operator actions, it locks `scheduled` before `ended`, each in
 * the order of job numbers. `is true` keeps the planner on the primary key.
 */
export const DECIDE = `
with ${MOMENT},
wanted as materialized (
  select * from unnest($1::int8[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[],
    $9::text[])
  with ordinality as g(number, change, error_class, error_message, error_stack, error_details,
    kind, kind_message, kind_frame, ord)),
from_scheduled as (
  delete from hf.scheduled where number = any(array(select number from wanted where change <> 'suspend'))
    and suspended_run_at_ms is not null and not keyed
  returning ${COMMON}, suspended_run_at_ms as start_ms, expires_at_ms, null::text as error_kind, false as was_failed),
from_ended as (
  delete from hf.ended where number = any(array(select number from wanted where change in ('resume', 'suspend')))
    and (state = 'dead' and attempts = 0) is true
  returning ${COMMON}, run_at_ms, null::int8, error_kind, true),
gone as materialized (
  select *, case when change = 'fail' then 'dead' when change = 'cancel' then 'cancelled'
    when change = 'resume' and start_ms <= at_ms then 'ready' else 'scheduled' end as state
  from (select * from from_scheduled union all select * from from_ended) x join wanted using (number) cross join moment),
to_ready as (
  insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms)
  select ${liveColumns('x', { ...UNTRIED, rank_ms: 'x.at_ms', run_at_ms: 'x.at_ms' })}, x.at_ms, x.expires_at_ms
  from gone x where x.state = 'ready'),
to_scheduled as (
  insert into hf.scheduled (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms, suspended_run_at_ms)
  select ${SCHEDULED}, x.at_ms, x.expires_at_ms, case when ${IS_SUSPENDED} then x.start_ms end
  from gone x where x.state = 'scheduled'),
done as (
  insert into hf.ended (${COMMON}, attempts, run_at_ms, state, ended_at_ms, end_number, cancel_cause, error_kind)
  select ${COMMON}, 0, start_ms, state, at_ms, nextval('hf.end_number'),
    case when state = 'cancelled' then 'dependency' end, kind
  from (select * from gone where state in ('dead', 'cancelled') order by ord) x),
errors as (
  insert into hf.attempt (number, token, attempt, worker, started_at_ms, ended_at_ms, outcome,
    error_class, error_message, error_stack, error_details)
  select number, ${NO_ATTEMPT}, ${NO_ATTEMPT}, '', at_ms, at_ms, 'failed',
    error_class, error_message, error_stack, error_details
  from gone where state = 'dead'),
no_errors as (delete from hf.attempt where ${isAmong('from_ended')}),
${joinDeadGroups('gone')},
${leaveDeadGroups('gone')},
${wakeGroups('gone')},
${appendLedger('gone', {
  total_dead: "count(*) filter (where x.state = 'dead')",
  scheduled: "count(*) filter (where x.state = 'scheduled') - count(*) filter (where not x.was_failed)",
  suspended: `count(*) filter (where ${IS_SUSPENDED}) - count(*) filter (where not x.was_failed)`,
  ready: "count(*) filter (where x.state = 'ready')",
  dead: "count(*) filter (where x.state = 'dead') - count(*) filter (where x.was_failed)",
  cancelled: "count(*) filter (where x.state = 'cancelled')",
})},
told as ${writeEvents(
  'gone',
  {
    ...EVENT_COLUMNS,
    kind: "case when x.was_failed then 'redriven' else x.state end",
    attempt: '0',
    error_class: 'x.error_class',
    error_message: 'x.error_message',
  },
  'x.ord',
  IS_REPORTED,
)}
select number, queue_id, case when change = 'resume' then start_ms - at_ms end as waits_ms,
  ${writeNotices('gone', NOTICE, 'x.ord', IS_REPORTED)}
from gone`;
