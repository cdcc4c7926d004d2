import { ATTEMPTS_KEPT, DEBOUNCED, withoutMarkSql } from '@holdfast/sql-store/internal';
import {
  ATTEMPT_LIMIT,
  appendLedger,
  CARRIED_COLUMNS,
  EVENT_COLUMNS,
  isAmong,
  jobOf,
  joinDeadGroups,
  LIVE_COLUMNS,
  leaseOfGiven,
  liveColumns,
  MOMENT,
  releaseKeys,
  STILL_OPEN,
  wakeGroups,
  writeEvents,
} from '../sql/fragments.js';
import { DEAD_NOTICE, plainNotice, RESULT_NOTICE, writeNotices } from '../sql/notices.js';
import { unlessCorrected } from './corrections.js';
import { IS_FOLLOWED } from './followers.js';

const UNLEASED = `unleased as (delete from hf.lease where ${isAmong('gone')})`;

/** Makes space for the attempts of the jobs in `gone` that this statement records. */
const TRIM_HISTORY = `outdated as materialized (
  select a.* from gone x cross join lateral (
    select ctid as at, number, token from hf.attempt where number = x.number order by token desc offset ${ATTEMPTS_KEPT - 1}) a),
no_attempts as (delete from hf.attempt where ctid = any(array(select at from outdated))),
no_notes as (
  delete from hf.note where ctid = any(array(
    select (select ctid from hf.note where number = x.number and token = x.token) from outdated x)))`;

const RESULT_PARAMETERS = '$3::text[], $4::bytea[], $5::int4[]';
const RESULTS = 'result_text, result_bytes, result_size';

/**
 * The settle statements take distinct pairs of job number and token. A pair that is not a live lease matches no row.
 */
function ackText(withResults: boolean): string {
  const [parameters, columns] = withResults ? [`, ${RESULT_PARAMETERS}`, `${RESULTS}, `] : ['', ''];
  return `
with ${MOMENT},
gone as materialized (
  select l.*, ${columns}g.ord
  from unnest($1::int8[], $2::int8[]${parameters}) with ordinality as g(number, token, ${columns}ord)
  ${leaseOfGiven('for update')}
  where ${STILL_OPEN}),
${UNLEASED},
done as (
  insert into hf.ended (number, queue_id, name, priority, attempts, run_at_ms, state, ended_at_ms, end_number,
    ${CARRIED_COLUMNS}, ${columns}token, worker, leased_at_ms)
  select x.number, x.queue_id, x.name, x.priority, x.attempts, x.run_at_ms, 'completed', m.at_ms, nextval('hf.end_number'),
    ${CARRIED_COLUMNS}, ${columns}x.token, x.worker, x.leased_at_ms
  from (select * from gone order by ord) x cross join moment m),
${releaseKeys('gone')},
kept as (
  insert into hf.key_window as w (queue_id, key, number, until_ms)
  select distinct on (f.queue_id, f.key) f.queue_id, f.key, f.number, f.until_ms
  from freed f cross join moment m where f.until_ms > m.at_ms order by f.queue_id, f.key, f.until_ms desc, f.number desc
  on conflict (queue_id, key) do update set number = excluded.number, until_ms = excluded.until_ms
  where (excluded.until_ms, excluded.number) > (w.until_ms, w.number)),
${wakeGroups('gone')},
${appendLedger('gone', { total_completed: 'count(*)', leased: '-count(*)', completed: 'count(*)' })},
told as ${writeEvents('gone', { kind: "'completed'", ...EVENT_COLUMNS }, 'x.ord')}
select case when count(*) < cardinality($1::int8[]) then array(select ord from gone)::text end as places,
  array_agg(distinct queue_id)::text as queue_ids, ${IS_FOLLOWED} as is_followed,
  ${writeNotices('gone', withResults ? RESULT_NOTICE : plainNotice('completed'), 'x.ord')}
from gone having ${STILL_OPEN}`;
}

/** Most jobs have no result, so the common statement omits the result columns. */
export const ACK = ackText(false);
export const ACK_WITH_RESULTS = ackText(true);

const FAIL_NOTICE = `case when x.state = 'dead' then ${DEAD_NOTICE} else ${plainNotice('cancelled')} end`;

/** A dead job loses its mark, unless it is debounced and `working`. That mark is stored as an even position. */
const DEAD_POSITION = `case when cloned_from = ${DEBOUNCED} and group_position & 1 = 0 then group_position
  else ${withoutMarkSql('group_position')} end`;

/** Ends unsuccessful attempts. $6 is the outcome: `failed` or `leaseExpired`. */
export const FAIL = `
with ${MOMENT},
gone as materialized (
  select l.*, g.ending, g.retry_ms, g.late_ms, g.error_class, g.error_message, g.error_stack, g.error_details,
    g.kind, g.kind_message, g.kind_frame, g.ord
  from unnest($1::int8[], $2::int8[], $3::text[], $4::int8[], $5::int8[], $7::text[], $8::text[], $9::text[],
    $10::text[], $11::text[], $12::text[], $13::text[]) with ordinality
    as g(number, token, ending, retry_ms, late_ms, error_class, error_message, error_stack, error_details,
      kind, kind_message, kind_frame, ord)
  ${leaseOfGiven('for update')}
  where ${unlessCorrected('$14')}),
${UNLEASED},
${TRIM_HISTORY},
judged as materialized (
  select g.*, m.at_ms, j.cloned_from,
    case when g.ending = 'cancel' then 'cancelled'
      when g.ending = 'dead' or g.attempts >= ${ATTEMPT_LIMIT} then 'dead' else 'scheduled' end as state,
    m.at_ms + case when g.ending = 'delay' then g.retry_ms
      else hf.backoff_ms(j.backoff_base_ms, j.backoff_max_ms, j.backoff_doubles, j.backoff_jitter, g.attempts)
      end as retry_at_ms
  from (select * from gone order by ord) g ${jobOf('g')} cross join moment m),
history as (
  insert into hf.attempt (number, token, attempt, worker, started_at_ms, ended_at_ms, outcome,
    error_class, error_message, error_stack, error_details)
  select number, token, attempts, worker, leased_at_ms, at_ms, case when state = 'cancelled' then 'cancelled' else $6 end,
    error_class, error_message, error_stack, error_details from judged),
to_scheduled as (
  insert into hf.scheduled (${LIVE_COLUMNS}, updated_at_ms)
  select ${liveColumns('x', { run_at_ms: 'x.retry_at_ms' })}, x.at_ms
  from judged x where x.state = 'scheduled' and x.retry_at_ms > x.at_ms),
to_ready as (
  insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms)
  select ${liveColumns('x', { run_at_ms: 'x.retry_at_ms' })}, x.at_ms
  from judged x where x.state = 'scheduled' and x.retry_at_ms <= x.at_ms),
over as (select * from judged where state <> 'scheduled'),
done as (
  insert into hf.ended (number, queue_id, name, priority, attempts, run_at_ms, state, ended_at_ms, end_number,
    ${CARRIED_COLUMNS}, cancel_cause, error_kind)
  select number, queue_id, name, priority, attempts, run_at_ms, state, at_ms, nextval('hf.end_number'),
    ${CARRIED_COLUMNS.replace('group_position', DEAD_POSITION)},
    case when state = 'cancelled' then 'handler' end, case when state = 'dead' then kind end
  from (select * from over order by ord) x),
${joinDeadGroups('over')},
${releaseKeys('over')},
${wakeGroups('judged')},
${appendLedger('judged', {
  total_failed: "count(*) filter (where x.state <> 'cancelled')",
  total_dead: "count(*) filter (where x.state = 'dead')",
  total_expired: "count(*) filter (where $6 = 'leaseExpired')",
  leased: '-count(*)',
  scheduled: "count(*) filter (where x.state = 'scheduled' and x.retry_at_ms > x.at_ms)",
  retrying: "count(*) filter (where x.state = 'scheduled' and x.retry_at_ms > x.at_ms)",
  ready: "count(*) filter (where x.state = 'scheduled' and x.retry_at_ms <= x.at_ms)",
  dead: "count(*) filter (where x.state = 'dead')",
  cancelled: "count(*) filter (where x.state = 'cancelled')",
})},
expiries as (
  insert into hf.lease_expiry (number, queue_id, name, worker, attempt, at_ms, late_ms, renewed_at_ms, then_state)
  select number, queue_id, name, worker, attempts, at_ms, late_ms, deadline_ms - lease_ms, state from judged
  where $6 = 'leaseExpired' order by ord),
said as (
  select *, 0 as part from judged where $6 = 'leaseExpired' union all select *, 1 as part from judged),
told as ${writeEvents(
  'said',
  {
    ...EVENT_COLUMNS,
    kind: `case when x.part = 0 then 'leaseExpired' when x.state = 'scheduled' then 'retried' else x.state end`,
    attempt: 'x.attempts',
    worker: 'x.worker',
    error_class: 'x.error_class',
    error_message: 'x.error_message',
  },
  'x.ord, x.part',
)}
select number, token, queue_id, case when state = 'scheduled' then retry_at_ms - at_ms end as waits_ms,
  ${IS_FOLLOWED} as is_followed, ${writeNotices('over', FAIL_NOTICE, 'x.ord')}
from judged x`;

/** Returns jobs to their queue without counting the attempt. */
export const RELEASE = `
with ${MOMENT},
gone as materialized (
  select l.*, g.delay_ms from unnest($1::int8[], $2::int8[], $3::int8[]) as g(number, token, delay_ms)
  ${leaseOfGiven('for update')}
  where ${unlessCorrected('$4')}),
${UNLEASED},
${TRIM_HISTORY},
history as (
  insert into hf.attempt (number, token, attempt, worker, started_at_ms, ended_at_ms, outcome)
  select x.number, x.token, x.attempts, x.worker, x.leased_at_ms, m.at_ms, 'released' from gone x cross join moment m),
to_ready as (
  insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms)
  select ${liveColumns('x', { attempts: 'x.attempts - 1', run_at_ms: 'm.at_ms' })}, m.at_ms
  from gone x cross join moment m where x.delay_ms = 0),
to_scheduled as (
  insert into hf.scheduled (${LIVE_COLUMNS}, updated_at_ms)
  select ${liveColumns('x', { attempts: 'x.attempts - 1', run_at_ms: 'm.at_ms + x.delay_ms' })}, m.at_ms
  from gone x cross join moment m where x.delay_ms > 0),
${wakeGroups('gone')},
${appendLedger('gone', {
  leased: '-count(*)',
  ready: 'count(*) filter (where x.delay_ms = 0)',
  scheduled: 'count(*) filter (where x.delay_ms > 0)',
  retrying: 'count(*) filter (where x.delay_ms > 0 and x.attempts > 1)',
})}
select number, token, queue_id, delay_ms as waits_ms, at_ms from gone x cross join moment`;

const TO_EXTEND = `unnest($1::int8[], $2::int8[], $3::int8[], $4::int4[]) as g(number, token, lease_ms, times)`;

/** The new deadline counts from now. Deadlines are not indexed, so the update touches no index. */
export const EXTEND = `
with ${MOMENT},
held as materialized (select g.* from ${TO_EXTEND} ${leaseOfGiven('for no key update skip locked')}),
extended as (
  update hf.lease l set lease_ms = g.lease_ms, deadline_ms = m.at_ms + g.lease_ms, extensions = l.extensions + g.times
  from held g cross join moment m where l.${isAmong('held')} and l.number = g.number returning l.number)
select l.number, l.token, l.worker, l.number not in (select number from extended) as is_locked from ${TO_EXTEND} ${leaseOfGiven()}`;

/** The queue and state of each job. `offset 0` forces a lookup for each, where a join could scan a state table. */
export const LOCATE = `
select g.number, (select name from hf.queue where id = p.queue_id) as queue, p.token, p.state, p.attempts, p.keyed,
  p.suspended_run_at_ms
from unnest($1::int8[]) as g(number) cross join lateral (
  select queue_id, attempts, keyed, 'ready' as state, null::int8 as token, null::int8 as suspended_run_at_ms
  from hf.ready where number = g.number
  union all select queue_id, attempts, keyed, 'scheduled', null, suspended_run_at_ms from hf.scheduled where number = g.number
  union all select queue_id, attempts, keyed, 'leased', null, null from hf.lease where number = g.number
  union all select queue_id, attempts, false, state, token, null from hf.ended where number = g.number offset 0) p`;
