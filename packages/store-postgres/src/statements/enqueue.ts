import { UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import { NEVER_MS, type NewJobRow, THROUGHPUT_STEP_MS } from '@holdfast/sql-store';
import { DEBOUNCED } from '@holdfast/sql-store/internal';
import {
  appendLedger,
  HAS_LISTENERS,
  isAmong,
  isJobAmong,
  isSameVersion,
  LIVE_COLUMNS,
  liveColumns,
  MOMENT,
  NOW,
  STILL_OPEN,
  wakeGroups,
  writeEvents,
} from '../sql/fragments.js';
import { nextJobNumberIn } from './id-protection.js';

export const COLUMNS = [
  ['queue_id', 'int4'],
  ['name', 'text'],
  ['priority', 'int8'],
  ['max_attempts', 'int8'],
  ['backoff_base_ms', 'int8'],
  ['backoff_max_ms', 'int8'],
  ['backoff_doubles', 'boolean'],
  ['backoff_jitter', 'text'],
  ['backoff_name', 'text'],
  ['payload_text', 'text'],
  ['payload_bytes', 'bytea'],
  ['payload_size', 'int4'],
  ['delay_ms', 'int8'],
  ['starts_at_ms', 'int8'],
  ['expires_in_ms', 'int8'],
  ['headers', 'text'],
  ['timeout_ms', 'int8'],
  ['levels', 'int2'],
  ['meta', 'text'],
  ['options_crc', 'int8'],
  ['dedupe_key', 'text'],
  ['key_for_ms', 'int8'],
  ['key_until', 'text'],
  ['group_key', 'text'],
  ['cost', 'int8'],
  ['debounce_ms', 'int8'],
  ['suspended', 'boolean'],
  ['notice_tag', 'text'],
] as const;

/** Each column is passed as one array parameter. */
export const ENQUEUE_COLUMNS = COLUMNS.map(([name]) => name);
export type EnqueueColumn = (typeof COLUMNS)[number][0];

/** The columns that can differ between uniform jobs. */
const PER_JOB: ReadonlySet<EnqueueColumn> = new Set(['payload_text', 'payload_size']);
/** The columns that must be null or zero in uniform jobs. */
export const ABSENT_IF_UNIFORM: ReadonlySet<EnqueueColumn> = new Set([
  'payload_bytes',
  'delay_ms',
  'starts_at_ms',
  'options_crc',
  'dedupe_key',
  'key_for_ms',
  'key_until',
  'debounce_ms',
  'suspended',
  'notice_tag',
]);

const JOB_COLUMNS = `queue_id, name, max_attempts, backoff_base_ms, backoff_max_ms, backoff_doubles, backoff_jitter,
  backoff_name, payload_text, payload_bytes, payload_size, headers, timeout_ms, levels, meta, options_crc, dedupe_key`;
const CLONED_FROM = `case when debounce_ms is not null then ${DEBOUNCED} end`;
const PARAMETERS = COLUMNS.map(([, type], index) => `$${index + 1}::${type}[]`).join(', ');
/** An array of one element applies to all jobs, which saves most of the parsing. */
const GIVEN_COLUMNS = COLUMNS.map(([name, type], index) => {
  const array = `$${index + 1}::${type}[]`;
  return `case when cardinality(${array}) = 1 then (${array})[1] else g.${name} end as ${name}`;
}).join(', ');

const INPUT = `
    select ord, ${GIVEN_COLUMNS}
    from unnest(${PARAMETERS}) with ordinality as g(${ENQUEUE_COLUMNS.join(', ')}, ord)`;

/** The input jobs with their computed times. A start time in the past means now. */
function given(input = INPUT, condition = STILL_OPEN): string {
  return `given as (
  select g.*, m.at_ms,
    case when g.starts_at_ms is null then m.at_ms + g.delay_ms else greatest(g.starts_at_ms, m.at_ms) end as requested_at_ms,
    m.at_ms + g.expires_in_ms as expires_at_ms
  from (${input}) g cross join moment m
  where ${condition})`;
}

/** The times of the input job `g`, given the time of the first debounced call and whether the job is suspended. */
function startColumns(sinceMs: string, isSuspended: string): string {
  const startMs = `least(g.requested_at_ms, ${sinceMs} + g.debounce_ms)`;
  return `${startMs} as rank_ms, case when ${isSuspended} then ${NEVER_MS} else ${startMs} end as run_at_ms,
    case when ${isSuspended} then ${startMs} end as suspended_run_at_ms,
    case when g.debounce_ms is not null then ${sinceMs} end as debounced_since_ms`;
}

const IS_HOLDER = 'n.dedupe_key is not null and n.key_until is null';

const NEW_LIVE_COLUMNS = liveColumns('n', {
  attempts: '0',
  keyed: IS_HOLDER,
  group_position: 'null',
});

const TO_READY = `
  to_ready as (
    insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms, debounced_since_ms)
    select ${NEW_LIVE_COLUMNS}, n.at_ms, n.expires_at_ms, n.debounced_since_ms
    from numbered n where n.run_at_ms <= n.at_ms)`;

const TO_SCHEDULED = `
  to_scheduled as (
    insert into hf.scheduled (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms, debounced_since_ms, suspended_run_at_ms)
    select ${NEW_LIVE_COLUMNS}, n.at_ms, n.expires_at_ms, n.debounced_since_ms, n.suspended_run_at_ms
    from numbered n where n.run_at_ms > n.at_ms)`;

/**
 * Ends expired windows for good, even if the clock is set back. A locked window is being written by an uncommitted ack,
 * or deleted by the sweep, so it is skipped.
 */
const END_WINDOWS = `over as (
  delete from hf.key_window where ctid = any(array(
    select w.ctid from numbered n cross join lateral (
      select ctid from hf.key_window where queue_id = n.queue_id and key = n.dedupe_key and until_ms - n.at_ms <= 0
      for update skip locked) w
    where ${IS_HOLDER})))`;

const HELD = `
  held as (
    insert into hf.key_holder (number, queue_id, key, until_ms)
    select number, queue_id, dedupe_key, coalesce(at_ms + key_for_ms, 0) from numbered n where ${IS_HOLDER})`;

const OPENED = `
  opened as (
    insert into hf.key_window (queue_id, key, number, until_ms)
    select queue_id, dedupe_key, case key_until when 'deleted' then number else -number end,
      coalesce(at_ms + key_for_ms, ${UNTIL_DELETED_MS})
    from numbered where key_until is not null
    on conflict (queue_id, key) do update set number = excluded.number, until_ms = excluded.until_ms)`;

const TO_CHECK = `
  to_check as (
    insert into hf.key_check (queue_id, key)
    select queue_id, dedupe_key from numbered where suspended and dedupe_key is not null)`;

interface EnqueueVariant {
  /** Omits the writes that none of these jobs needs. */
  readonly jobs?: readonly NewJobRow[];
  /** A query for the jobs, instead of an array for each column. $1 must still be the array of their queue ids. */
  readonly input?: string;
  /** Nothing is stored unless this is true. */
  readonly condition?: string;
  /** A write that reads the jobs from `drawn`. They are stored only if it returns a row. */
  readonly firstWrite?: string | undefined;
  readonly moreWrites?: string;
  readonly clonedFrom?: string | undefined;
}

/** Job numbers and result rows follow the input order. */
export function enqueueText(keyed: boolean, variant: EnqueueVariant = {}): string {
  const { jobs, input, condition, firstWrite, moreWrites = '', clonedFrom = CLONED_FROM } = variant;
  const ifAny = (needs: (job: NewJobRow) => unknown, write: string) => (!jobs || jobs.some(needs) ? `${write},` : '');
  const stateWrites = [
    ifAny((job) => !job.delay_ms || job.starts_at_ms !== null || job.debounce_ms !== null, TO_READY),
    ifAny((job) => job.delay_ms || job.starts_at_ms !== null || job.suspended, TO_SCHEDULED),
  ];
  const keyWrites = [
    ifAny((job) => !job.key_until, HELD),
    ifAny((job) => job.key_until, OPENED),
    ifAny((job) => job.suspended, TO_CHECK),
    ifAny((job) => !job.key_until, `\n  ${END_WINDOWS}`),
  ];
  const gate = `\nwritten as (${firstWrite}),\nnumbered as (select * from drawn where exists (select from written)),`;
  return `
with ${MOMENT}, ${given(input, condition)},
${firstWrite ? 'drawn' : 'numbered'} as materialized (
  select ${nextJobNumberIn('$1::int4[]')} as number, g.*, ${startColumns('g.at_ms', 'g.suspended')}
  from (select * from given order by ord) g),${firstWrite ? gate : ''}
stored as (
  insert into hf.job (number, ${JOB_COLUMNS}, enqueued_at_ms, meta_of_ms, cloned_from)
  select number, ${JOB_COLUMNS}, at_ms, at_ms, ${clonedFrom} from numbered),
${stateWrites.join('')}
${keyed ? keyWrites.join('') : ''}${moreWrites}
${ifAny((job) => job.group_key !== null, wakeGroups('numbered'))}
${appendLedger('numbered', {
  total_enqueued: 'count(*)',
  ready: 'count(*) filter (where x.run_at_ms <= x.at_ms)',
  scheduled: 'count(*) filter (where x.run_at_ms > x.at_ms)',
  suspended: 'count(*) filter (where x.suspended)',
})},
sums as (select queue_id, count(*) as count from numbered group by queue_id),
told as ${writeEvents('sums', { kind: "'enqueued'", queue_id: 'x.queue_id', count: 'x.count' }, 'x.queue_id')}
select number, queue_id, run_at_ms - at_ms as waits_ms from numbered order by number`;
}

export const ENQUEUE = enqueueText(false);
export const ENQUEUE_KEYED = enqueueText(true);

/** The columns that uniform jobs share, in the parameter order of `ENQUEUE_UNIFORM`. */
export const UNIFORM = COLUMNS.filter(([name]) => !PER_JOB.has(name) && !ABSENT_IF_UNIFORM.has(name));
export const UNIFORM_COLUMNS = UNIFORM.map(([name]) => name);

const OF_STATE_TABLE: readonly EnqueueColumn[] = ['priority', 'expires_in_ms', 'group_key', 'cost'];
const JOB_OWN = UNIFORM_COLUMNS.filter((name) => !OF_STATE_TABLE.includes(name));

/** The placeholder of a shared column. */
function uniform(name: EnqueueColumn): string {
  const index = UNIFORM_COLUMNS.indexOf(name);
  return `$${index + 2}::${UNIFORM[index]?.[1]}`;
}

const UNIFORM_LIVE_COLUMNS = {
  ...{ number: 'number', queue_id: uniform('queue_id'), name: uniform('name'), priority: uniform('priority') },
  ...{ rank_ms: NOW, attempts: '0', run_at_ms: NOW, keyed: 'false' },
  ...{ group_key: uniform('group_key'), group_position: 'null', cost: uniform('cost'), notice_tag: 'null' },
};

/**
 * The fast path of a bulk enqueue, for jobs that start at once and differ only in their text payloads ($1). The other
 * columns are scalars. It returns one row: the first job number, or all numbers if they are not consecutive.
 */
export const ENQUEUE_UNIFORM = `
with ${MOMENT},
stored as (
  insert into hf.job (number, payload_text, payload_size, ${JOB_OWN.join(', ')}, enqueued_at_ms, meta_of_ms)
  select ${nextJobNumberIn(`array[${uniform('queue_id')}]`)}, text, octet_length(text),
    ${JOB_OWN.map(uniform).join(', ')}, ${NOW}, ${NOW}
  from unnest($1::text[]) text
  returning number),
to_ready as (
  insert into hf.ready (${LIVE_COLUMNS}, updated_at_ms, expires_at_ms)
  select ${liveColumns('', UNIFORM_LIVE_COLUMNS)}, ${NOW}, ${NOW} + ${uniform('expires_in_ms')} from stored),
woken as (
  insert into hf.wakeup (queue_id, group_key)
  select ${uniform('queue_id')}, ${uniform('group_key')} where ${uniform('group_key')} is not null),
counted as (
  insert into hf.ledger (queue_id, step, total_enqueued, ready)
  select ${uniform('queue_id')}, at_ms / ${THROUGHPUT_STEP_MS}, cardinality($1::text[]), cardinality($1::text[]) from moment),
told as (
  insert into hf.event (at_ms, kind, queue_id, count)
  select at_ms, 'enqueued', ${uniform('queue_id')}, cardinality($1::text[]) from moment where ${HAS_LISTENERS})
select case when max(number) - min(number) = count(*) - 1 then min(number)::text
  else (select array_agg(number order by number)::text from stored) end as numbers from stored`;

const REPLACED = `$${COLUMNS.length + 1}::int8`;
const KEEPS_SINCE = `$${COLUMNS.length + 2}::int4 = 1`;
const TO_REPLACE = `number = ${REPLACED} and keyed and queue_id = (select queue_id from given)`;

/**
 * Overwrites the waiting job `REPLACED` with the single input job. Does nothing if the job is no longer waiting or has
 * lost its dedupe key, as it does in a transfer or a redrive.
 */
export const REPLACE = `
with ${MOMENT}, ${given()},
from_ready as (delete from hf.ready x where ${TO_REPLACE} and ${isSameVersion('ready')} returning *),
from_scheduled as (delete from hf.scheduled x where ${TO_REPLACE} and ${isSameVersion('scheduled')} returning *),
gone as (
  select attempts, debounced_since_ms, group_key, true as was_ready, false as was_suspended from from_ready
  union all select attempts, debounced_since_ms, group_key, false, suspended_run_at_ms is not null from from_scheduled),
numbered as materialized (
  select ${REPLACED} as number, g.*, gone.attempts as had_attempts, gone.was_ready,
    ${startColumns(`coalesce(case when ${KEEPS_SINCE} then gone.debounced_since_ms end, g.at_ms)`, 'gone.was_suspended')}
  from given g cross join gone),
stored as (
  update hf.job j set (${JOB_COLUMNS}, enqueued_at_ms, meta_of_ms, cloned_from, run_meta) =
    (select ${JOB_COLUMNS}, at_ms, at_ms, ${CLONED_FROM}, null::text from numbered)
  where ${isJobAmong('numbered')}),
${TO_READY},${TO_SCHEDULED},
holds as (
  update hf.key_holder set until_ms = (select coalesce(at_ms + key_for_ms, 0) from numbered) where ${isAmong('numbered')}),
${END_WINDOWS},
no_attempts as (delete from hf.attempt where ${isAmong('numbered')}),
no_acts as (delete from hf.act where ${isAmong('numbered')}),
no_notes as (delete from hf.note where ${isAmong('numbered')}),
groups as (select n.number, n.queue_id, unnest(array[g.group_key, n.group_key]) as group_key from numbered n cross join gone g),
${wakeGroups('groups')},
${appendLedger('numbered', {
  ready: 'sum((x.run_at_ms <= x.at_ms)::int - x.was_ready::int)',
  scheduled: 'sum((x.run_at_ms > x.at_ms)::int - (not x.was_ready)::int)',
  retrying: '-sum((not x.was_ready and x.had_attempts > 0)::int)',
})}
select number, queue_id, run_at_ms - at_ms as waits_ms, at_ms from numbered`;

const [ORIGIN, ACTOR, REASON] = ['int8', 'text', 'text'].map(
  (type, index) => `$${COLUMNS.length + index + 1}::${type}`,
);

/** Stores the single input job as a clone of the job `ORIGIN`. */
export const CLONE = enqueueText(false, {
  clonedFrom: ORIGIN,
  moreWrites: `
noted as (
  insert into hf.act (number, act, at_ms, actor, reason)
  select number, 'clone', at_ms, ${ACTOR}, ${REASON} from numbered),`,
});
