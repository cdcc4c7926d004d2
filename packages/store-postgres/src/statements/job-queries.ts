import type { JobState } from '@holdfast/contract';
import type { JobScope as SharedScope } from '@holdfast/sql-store';
import { type Sieve, SMALL_PAYLOAD_BYTES_MAX, type TextSieve } from '@holdfast/sql-store/internal';
import {
  ALL_JOBS,
  ATTEMPT_LIMIT,
  FACT_COLUMNS,
  fromAnyState,
  GIVEN_JOB,
  jobOf,
  lookUp,
  MOMENT,
  STATE_ROWS,
  unchangedSince,
} from '../sql/fragments.js';
import { QUEUE_BY_NUMBER } from '../sql/index-keys.js';
import { JOBS_OF_NAME } from '../sql/name-indexes.js';
import { priorityFronts } from '../sql/priority-fronts.js';
import { FOLLOWS } from './followers.js';

export interface JobScope extends SharedScope {
  /** The jobs are found through the index of names. */
  readonly isRareName?: boolean;
}

/** The table of each state, and its alias in the statements below. */
const STATE_TABLES: Readonly<Record<JobState, { readonly table: string; readonly alias: string }>> = {
  scheduled: { table: 'scheduled', alias: 's' },
  ready: { table: 'ready', alias: 'r' },
  leased: { table: 'lease', alias: 'l' },
  completed: { table: 'ended', alias: 'e' },
  dead: { table: 'ended', alias: 'e' },
  cancelled: { table: 'ended', alias: 'e' },
};

/** Joins the tables of the jobs whose numbers and queues are in `p`. */
const EACH_OF = `${jobOf('p')} ${lookUp('hf.queue', 'q', 'id = p.queue_id')} ${STATE_ROWS}`;

const FROM_ALL = `from ${ALL_JOBS} p`;

const LAST_ERROR = `
  left join lateral (
    select a.error_class, a.error_message, a.error_details from hf.attempt a
    where a.number = j.number and a.error_class is not null and (e.state = 'dead' or s.attempts > 0)
    order by a.token desc limit 1) f on true`;

const LAST_WORKER = `coalesce(l.worker, e.worker, (
  select a.worker from hf.attempt a where a.number = j.number and a.attempt > 0 order by a.token desc limit 1))`;

/** See `LastAttempt.durationMs`. An attempt that completed is in `ended`, and one that ended otherwise in `attempt`. */
const DURATION = `coalesce(
  (select case when state = 'completed' then greatest(0, ended_at_ms - leased_at_ms) end
    from hf.ended where number = p.number),
  (select case when (select true from hf.lease where number = p.number) is null
      then greatest(0, a.ended_at_ms - a.started_at_ms) end
    from hf.attempt a where a.number = p.number and a.attempt > 0 order by a.token desc limit 1))`;

/** The transaction that moved the job to its current state. */
const CHANGED_IN = `(select changed_in from ${ALL_JOBS} o where number = j.number)`;

const ROW = `
  j.number, j.queue_id, q.name as queue, j.name, j.max_attempts, ${ATTEMPT_LIMIT} as attempt_limit,
  j.enqueued_at_ms, j.payload_size,
  case when r.number is not null then 'ready' when s.number is not null then 'scheduled'
    when l.number is not null then 'leased' else e.state end as state,
  ${fromAnyState('priority', 'attempts', 'run_at_ms', 'group_key', 'notice_tag')}, s.suspended_run_at_ms,
  coalesce(r.updated_at_ms, s.updated_at_ms, l.leased_at_ms, e.ended_at_ms) as updated_at_ms,
  coalesce(r.expires_at_ms, s.expires_at_ms) as expires_at_ms,
  l.token, l.worker, l.leased_at_ms, l.lease_ms, l.deadline_ms - m.at_ms as remaining_ms, f.error_class, f.error_message`;

/** The jobs in `p`, with their payloads, results and histories. */
const detailsOf = (jobs: string): string => `
with ${MOMENT}
select ${ROW}, j.payload_text, j.payload_bytes, ${FACT_COLUMNS}, j.dedupe_key, j.cloned_from,
  j.backoff_base_ms, j.backoff_max_ms, j.backoff_doubles, j.backoff_jitter, j.backoff_name,
  ${fromAnyState('cost')}, ${FOLLOWS} as follows,
  e.result_text, e.result_bytes, e.result_size, e.cancel_cause, e.token as acked_token, e.worker as acked_worker,
  e.leased_at_ms as acked_leased_at_ms,
  (select json_agg(a order by a.token) from hf.attempt a where a.number = j.number) as attempt_log,
  (select json_agg(n order by n.token) from hf.note n where n.number = j.number) as notes,
  (select json_agg(t order by t.id) from (
    select a.*, f.name as from_queue, o.name as to_queue from hf.act a
    left join hf.queue f on f.id = a.from_queue_id left join hf.queue o on o.id = a.to_queue_id
    where a.number = j.number) t) as acts
from ${jobs} ${EACH_OF} ${LAST_ERROR} cross join moment m`;

/** The jobs with the numbers $1 as `p`. */
const GIVEN_JOBS = `unnest($1::int8[]) as g(number) ${lookUp(ALL_JOBS, 'p', 'number = g.number')}`;

export const DETAIL = detailsOf(GIVEN_JOB);
export const DETAILS = detailsOf(GIVEN_JOBS);

export const SIZES = `
select p.number, j.payload_size + coalesce((select result_size from hf.ended where number = p.number), 0)
  + (select coalesce(sum(coalesce(octet_length(error_message), 0) + coalesce(octet_length(error_stack), 0)
    + coalesce(octet_length(error_details), 0)), 0) from hf.attempt where number = p.number)
  + (select coalesce(sum(octet_length(lines)), 0) from hf.note where number = p.number) as bytes
from ${GIVEN_JOBS} ${jobOf('p')}`;

/** $1 job numbers. */
export const LAST_ATTEMPTS = `
select p.number, ${DURATION} as duration_ms, n.progress from unnest($1::int8[]) as p(number)
  left ${lookUp('hf.lease', 'l', 'number = p.number')}
  left ${lookUp('hf.note', 'n', 'number = p.number and token = l.token')}`;

/** $1 job numbers. `offset 0` forces a lookup for each. */
export const ENDED_JOBS = `
with ${MOMENT}
select ${ROW}, f.error_details from unnest($1::int8[]) as g(number)
  cross join lateral (select number, queue_id, state from hf.ended where number = g.number offset 0) p
  ${EACH_OF} ${LAST_ERROR} cross join moment m`;

/** $1 job numbers. */
export const ENDED_CONTENTS = `
select j.number, e.ended_at_ms as updated_at_ms, j.payload_text, j.payload_bytes, j.max_attempts, ${FACT_COLUMNS}
from unnest($1::int8[]) as g(number)
  cross join lateral (select queue_id, ended_at_ms from hf.ended where number = g.number offset 0) e
  cross join lateral (select * from hf.job where queue_id = e.queue_id and number = g.number offset 0) j`;

interface BoundSql {
  readonly text: string;
  readonly values: unknown[];
}

interface Bounds {
  readonly below: number | null;
  readonly limit: number;
}

interface PageBounds extends Bounds {
  readonly withPayload: boolean;
  readonly withBytes?: boolean | undefined;
  readonly withRelations?: boolean | undefined;
  readonly payloadBytesMax?: number | undefined;
}

/** Up to this many jobs of one queue and state are sorted in memory. */
const FEW = 2000;

/**
 * A page of jobs, newest first. The numbers come from the state's own table, and the other tables are read only for the
 * jobs on the page. The cursor and the limit are inlined, because a generic plan would sort all matches.
 */
export function pageText(scope: JobScope, bounds: PageBounds): BoundSql {
  const { text: numbers, values } = newestNumbers(scope, bounds);
  const fits = `j.payload_size <= ${bounds.payloadBytesMax ?? 'j.payload_size'}`;
  const column = (name: string): string => `, case when ${fits} then j.${name} end as ${name}`;
  const payload = `${bounds.withPayload ? column('payload_text') : ''}${bounds.withBytes ? column('payload_bytes') : ''}`;
  const relations = bounds.withRelations ? `, ${FACT_COLUMNS}, j.dedupe_key, ${LAST_WORKER} as last_worker` : '';
  const duration = scope.withDuration ? `, ${DURATION} as duration_ms` : '';
  const text = `
with ${MOMENT},
${numbers}
select ${ROW}${payload}${relations}${duration}
from p ${EACH_OF} ${LAST_ERROR} cross join moment m order by p.number desc`;
  return { text, values };
}

/** See `BatchReads.scan`. */
export function scanText(scope: JobScope, bounds: Bounds, { text, duration }: Sieve): BoundSql {
  const { text: numbers, values } = newestNumbers(scope, bounds);
  const add = (value: unknown): string => `$${values.push(value)}`;
  const hasText = text ? passesSieve(text, `${add(text.patterns)}::text[]`) : 'true';
  const size = `(select case when ${hasText} then j.payload_size end
    from hf.job j where j.queue_id = p.queue_id and j.number = p.number)`;
  // `between` would look up the duration twice. A range excludes its end, which must not precede its start.
  const range = duration && `int8range(${add(duration.minMs)}, ${add(Math.max(duration.minMs, duration.maxMs + 1))})`;
  const bytes = range ? `case when ${DURATION} <@ ${range} then ${size} end` : size;
  return { text: `with ${numbers}\nselect p.number, ${bytes} as bytes from p order by p.number desc`, values };
}

/** See `BatchReads.dueTimes`. */
export function dueTimesText(scope: JobScope, bounds: Bounds): BoundSql {
  const columns = 's.number, s.attempts, case when s.suspended_run_at_ms is null then s.run_at_ms end as due_at_ms';
  const { text, values } = newestNumbers(scope, bounds, columns);
  return { text: `with ${text}\nselect * from p order by number desc`, values };
}

function passesSieve({ inJob, inErrors }: TextSieve, patterns: string): string {
  const has = (text: string): string => `lower(${text} collate "C") like any(${patterns})`;
  const payload = `case when j.payload_size > ${SMALL_PAYLOAD_BYTES_MAX} then true else ${has('j.payload_text')} end`;
  const error = has("(a.error_class || ': ' || coalesce(a.error_message, ''))");
  // As `exists`, the planner could read the errors of all jobs.
  const errors = `(select bool_or(${error}) from hf.attempt a where a.number = p.number)`;
  return [...(inJob ? [has('j.name'), payload] : []), ...(inErrors ? [errors] : [])].join(' or ');
}

/** Defines `p`, which has the newest jobs in scope. By default, its columns are their numbers and queues. */
function newestNumbers(scope: JobScope, bounds: Bounds, columns?: string): BoundSql {
  if (scope.examples !== undefined) return exampleNumbers(scope, scope.examples, bounds);
  const { where, values } = wanted(scope);
  const isDivided = !isLookedUp(scope) && scope.queueId !== undefined && stateOf(scope) !== undefined;
  const { alias } = source(scope);
  const numbers = isDivided ? numbersInQueueState : numbersBelow;
  return { text: numbers(scope, columns ?? `${alias}.number, ${alias}.queue_id`, where, bounds), values };
}

/** The candidates are sorted before their jobs are looked up, so that the lookups end when the page is full. */
function exampleNumbers(
  scope: JobScope,
  examples: NonNullable<JobScope['examples']>,
  { below, limit }: Bounds,
): BoundSql {
  const { where, values } = wanted(scope);
  const add = (value: unknown): string => `$${values.push(value)}`;
  const isExcepted = `coalesce(group_key = any(${add(examples.exceptGroups)}::text[]), false)`;
  const isReady = scope.state === 'ready';
  const isDue = `run_at_ms <= ${add(examples.dueByMs)}::int8`;
  // Overdue jobs are often the oldest scheduled ones. The addition keeps the planner from choosing their index.
  const isCandidate = scope.state === 'scheduled' ? `0 + ${isDue}` : 'true';
  const columns = 'number, queue_id, run_at_ms, attempts';
  const fronts = isReady
    ? `union all (${priorityFronts(columns, `${add(scope.queueId)}::int4`, `not ${isExcepted}`)})`
    : '';
  const text = `
p as materialized (
  select c.number, c.queue_id from (
    select distinct on (number) * from (
      (select ${columns} ${source(scope).from} where ${where} and not ${isExcepted} and ${isCandidate}
      order by ${isReady ? 'priority, rank_ms, number' : 'number desc'} limit ${examples.scanMax}) ${fronts}) x
    where ${isDue} and attempts >= ${add(examples.attemptsMin)}::int8
      ${below === null ? '' : `and number < ${below}`} order by number desc offset 0) c ${jobOf('c')}
  where j.enqueued_at_ms < ${add(examples.enqueuedBeforeMs)}::int8 order by c.number desc limit ${limit})`;
  return { text, values };
}

/** Whether the numbers of the jobs are known first, and each is then looked up in the table of its state. */
function isLookedUp({ isRareName, among }: JobScope): boolean {
  return isRareName === true || among !== undefined;
}

/**
 * A condition that is always true, but that no index can decide. With the statistics of a drained table, the planner
 * would otherwise read and sort all of an index that has the selected columns.
 */
function needsTable(alias: string): string {
  return `${alias}.ctid <> '(0,0)'`;
}

function numbersBelow(scope: JobScope, columns: string, where: string, { below, limit }: Bounds): string {
  const { alias, from } = source(scope);
  const isBelow = below === null ? '' : ` and ${alias}.number < ${below}`;
  const condition = isLookedUp(scope) ? where : `${where} and ${needsTable(alias)}`;
  // With the statistics of drained tables, the planner would sort the whole union.
  const parts =
    from === FROM_ALL ? ['ready', 'scheduled', 'lease', 'ended'].map((table) => `from hf.${table} p`) : [from];
  const newest = parts.map(
    (part) => `(select ${columns} ${part} where ${condition}${isBelow} order by ${alias}.number desc limit ${limit})`,
  );
  return `p as materialized (select * from (${newest.join(' union all ')}) x order by number desc limit ${limit})`;
}

/**
 * No index orders the jobs of one queue and state by number. If there are few, they are read through the queue index
 * and sorted; if there are many, the number index soon finds enough. The statement counts them itself because the
 * statistics may be stale.
 */
function numbersInQueueState(scope: JobScope, columns: string, where: string, { below, limit }: Bounds): string {
  const { alias, from } = source(scope);
  const ordered = `order by number desc limit ${limit}`;
  const isBelow = below === null ? 'true' : `number < ${below}`;
  // Busy queues can have retained many jobs since a quiet one had its last.
  const newest = `(select number from hf.job where queue_id = ${scope.queueId} order by number desc limit 1)`;
  return `
few as materialized (select ${columns} ${from} where ${where} limit ${FEW + 1}),
are_few as materialized (select count(*) <= ${FEW} as yes from few),
p as materialized (
  select * from (
    (select * from few where (select yes from are_few) and ${isBelow} ${ordered})
    union all
    (select ${columns} ${from} where not (select yes from are_few) and ${wanted(scope, true).where} and ${needsTable(alias)}
      and ${alias}.number <= ${newest} and ${isBelow} order by ${alias}.number desc limit ${limit})) x ${ordered})`;
}

/** Counts the matches, up to `limit`. */
export function countText(scope: JobScope, limit: number): BoundSql {
  const { where, values } = wanted(scope);
  return {
    text: `select count(*) as count from (select 1 ${source(scope).from} where ${where} limit ${limit}) x`,
    values,
  };
}

export function countByQueueText(scope: JobInState): BoundSql {
  const { where, values } = wanted(scope);
  const { alias, from } = source(scope);
  const text = `select q.name as queue, count(*) as count ${from} join hf.queue q on q.id = ${alias}.queue_id where ${where} group by q.name`;
  return { text, values };
}

/** All matching job numbers, in enqueue order. */
export function numbersText(scope: JobInState): BoundSql {
  const { where, values } = wanted(scope);
  const { alias, from } = source(scope);
  return { text: `select ${alias}.number ${from} where ${where} order by ${alias}.number + 0`, values };
}

type JobInState = JobScope & { readonly state: JobState };

/** The narrowest `from` clause that contains the jobs in scope. */
function source(scope: JobScope): { readonly alias: string; readonly from: string } {
  const state = stateOf(scope);
  if (isLookedUp(scope)) {
    const { table, alias = 'p' } = state === undefined ? {} : STATE_TABLES[state];
    const job = `select * from ${table ? `hf.${table}` : ALL_JOBS} o where number = n.number offset 0`;
    const numbers = scope.among ? `unnest('{${scope.among}}'::int8[]) as number` : `number ${JOBS_OF_NAME}`;
    return { alias, from: `from (select ${numbers}) n cross join lateral (${job}) ${alias}` };
  }
  if (state !== undefined) {
    const { table, alias } = STATE_TABLES[state];
    return { alias, from: `from hf.${table} ${alias}` };
  }
  return scope.queueId === undefined ? { alias: 'p', from: FROM_ALL } : { alias: 'j', from: 'from hf.job j' };
}

/** Only dead jobs have an error fingerprint. */
function stateOf({ state, errorFingerprint }: JobScope): JobState | undefined {
  return errorFingerprint === undefined ? state : (state ?? 'dead');
}

/** @param avoidsQueueIndex makes the planner read the jobs in the order of their numbers */
function wanted(scope: JobScope, avoidsQueueIndex = false) {
  const { queueId, name, errorFingerprint, since, numbers, flow } = scope;
  const state = stateOf(scope);
  const conditions: string[] = [];
  const values: unknown[] = [];
  const add = (value: unknown) => `$${values.push(value)}`;
  const { alias: at } = source(scope);
  // `JOBS_OF_NAME` expects the name first.
  if (name !== undefined) conditions.push(`${at}.name = ${add(name)}`);
  const isByQueue = queueId !== undefined && errorFingerprint === undefined && !avoidsQueueIndex;
  // A constant allows the partial indexes, which span all queues, and a subquery rules them out.
  // Completed jobs have none, and `is true` keeps the planner from scanning the whole queue index for their state.
  const inAnyQueue =
    state === 'completed' && avoidsQueueIndex ? "(e.state = 'completed') is true" : `e.state = '${state}'`;
  if (at === 'e') conditions.push(isByQueue ? `e.state = (select '${state}')` : inAnyQueue);
  if (errorFingerprint !== undefined)
    conditions.push(state === 'dead' ? `e.error_kind = ${add(errorFingerprint)}` : 'false');
  if (since !== undefined) conditions.push(unchangedSince(add(since), at === 'j' ? CHANGED_IN : `${at}.changed_in`));
  // Internal queues are listed only by name. With a join or an array, the planner could sort all jobs.
  if (queueId === undefined)
    conditions.push(`${at}.queue_id not in (select id from hf.queue where name like 'holdfast.%')`);
  else
    conditions.push(`${at}.${at === 's' || avoidsQueueIndex ? QUEUE_BY_NUMBER : 'queue_id'} = ${add(queueId)}::int4`);
  if (flow !== undefined && state !== undefined) conditions.push(`split_part(${at}.notice_tag, '.', 1) = ${add(flow)}`);
  // Inlined, so that the planner sees how narrow the range is.
  if (numbers !== undefined) conditions.push(`${at}.number between ${numbers.from} and ${numbers.below - 1}`);
  return { where: conditions.join(' and '), values };
}

export const LEASES = `
with ${MOMENT}
select l.number, q.name as queue, l.name, l.worker, l.attempts, ${ATTEMPT_LIMIT} as attempt_limit, l.token,
  l.leased_at_ms, l.lease_ms, l.deadline_ms - m.at_ms as remaining_ms, l.extensions, n.progress
from (select * from hf.lease order by deadline_ms, token limit $1) l ${jobOf('l')} ${lookUp('hf.queue', 'q', 'id = l.queue_id')}
left ${lookUp('hf.note', 'n', 'number = l.number and token = l.token')} cross join moment m
order by l.deadline_ms, l.token`;

/** The latest $1 lease expiries. */
export const LEASE_EXPIRIES = `
select x.number, q.name as queue, x.name, x.worker, x.attempt, x.at_ms, x.late_ms, x.renewed_at_ms, x.then_state
from hf.lease_expiry x join hf.queue q on q.id = x.queue_id order by x.id desc limit $1`;
