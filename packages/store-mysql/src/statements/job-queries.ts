import type { JobState } from '@holdfast/contract';
import type {
  ActionRow,
  AttemptNoteRow,
  AttemptRow,
  ExpiryRow,
  JobScope,
  NumberedRow,
  SearchRow,
  Statements,
  StoredLeaseRow,
} from '@holdfast/sql-store';
import {
  type BatchReads,
  byNumber,
  type DueRow,
  type EndedJobRow,
  type LastAttemptRow,
  type SizedRow,
  SMALL_PAYLOAD_BYTES_MAX,
} from '@holdfast/sql-store/internal';
import { unchangedSince } from '../sql/change-snapshot.js';
import { ATTEMPT_LIMIT, FACT_COLUMNS, STATE_ROWS } from '../sql/job-tables.js';
import { isRareName } from '../sql/name-indexes.js';
import { priorityFronts } from '../sql/priority-fronts.js';
import { atMost, joined, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import type { Environment, StatementContext } from '../sql/statement-context.js';
import { FOLLOWS } from './keys-and-requests.js';
import { NOTE_COLUMNS } from './notes.js';

type Alias = 'r' | 's' | 'l' | 'e';

/** The table of each state, and its alias. */
const STATE_TABLES: Readonly<Record<JobState, { readonly table: string; readonly alias: Alias }>> = {
  scheduled: { table: 'scheduled', alias: 's' },
  ready: { table: 'ready', alias: 'r' },
  leased: { table: 'lease', alias: 'l' },
  completed: { table: 'ended', alias: 'e' },
  dead: { table: 'ended', alias: 'e' },
  cancelled: { table: 'ended', alias: 'e' },
};

const QUEUE_INDEXES = { r: 'primary', s: 'scheduled_position', l: 'lease_group', e: 'ended_order' } as const;
const NUMBER_INDEXES = { r: 'ready_number', s: 'primary', l: 'lease_number', e: 'ended_state' } as const;

/** The columns whose source depends on the state table. */
const COLUMNS_BY_TABLE: Readonly<Record<string, Readonly<Partial<Record<Alias, string>>>>> = {
  updated_at_ms: { r: 'r.updated_at_ms', s: 's.updated_at_ms', l: 'l.leased_at_ms', e: 'e.ended_at_ms' },
  expires_at_ms: { r: 'r.expires_at_ms', s: 's.expires_at_ms' },
  suspended_run_at_ms: { s: 's.suspended_run_at_ms' },
};
const IN_ALL = ['priority', 'attempts', 'run_at_ms', 'group_key', 'cost', 'notice_tag'] as const;
const OF_LEASE = ['token', 'worker', 'leased_at_ms', 'lease_ms'] as const;
const ALL: readonly Alias[] = ['r', 's', 'l', 'e'];
/** The change that moved the job to its current state. */
const CHANGED_IN = `coalesce(${ALL.map((alias) => `${alias}.changed_in`).join(', ')})`;

/**
 * Joins the table of one state, or all of them. Indexes are forced because the server would start with a scan of any
 * table that it believes to be empty, and then sort all jobs.
 */
function joins(scope: JobScope, isByQueue = false): SqlText {
  const { state } = scope;
  if (state !== undefined) {
    const number = new SqlText(`${STATE_TABLES[state].alias}.number`);
    return sql`${stateTable(state, isByQueue)} join hf.job j force index (primary) on j.number = ${number}
      join hf.queue q force index (primary) on q.id = j.queue_id`;
  }
  return allJoins(jobIndex(scope));
}

function jobIndex({ queueId }: JobScope): SqlText {
  return queueId === undefined ? sql`primary` : sql`job_of_queue`;
}

function stateTable(state: JobState, isByQueue: boolean): SqlText {
  const { table, alias } = STATE_TABLES[state];
  return new SqlText(`hf.${table} ${alias} force index (${(isByQueue ? QUEUE_INDEXES : NUMBER_INDEXES)[alias]})`);
}

/** No index orders the jobs of one queue and state by number. A few are sorted, and many are soon found by number. */
async function areFewInQueue(db: StatementContext, { state, queueId }: JobScope): Promise<boolean> {
  if (state === undefined || queueId === undefined) return false;
  const beyond = sql`select 1 from ${stateTable(state, true)} where ${wanted({ state, queueId })} limit 1 offset 2000`;
  return (await db.rows(beyond)).length === 0;
}

/** The `from` and `where` clauses for the jobs in scope. Those of a rare name are found through its index. */
async function matching(
  db: StatementContext,
  scope: JobScope,
  usualTables: () => SqlText | Promise<SqlText>,
  moreJoins = sql``,
): Promise<SqlText> {
  if (!(await isRareName(db, scope.name))) return sql`from ${await usualTables()} ${moreJoins} where ${wanted(scope)}`;
  return sql`from ${allJoins(sql`job_name`)} ${moreJoins} where j.name = ${scope.name!} and ${wanted(scope)}`;
}

function allJoins(index: SqlText): SqlText {
  return sql`hf.job j force index (${index}) join hf.queue q force index (primary) on q.id = j.queue_id
    ${STATE_ROWS}`;
}

function aliasesOf(state: JobState | undefined): readonly Alias[] {
  return state === undefined ? ALL : [STATE_TABLES[state].alias];
}

function rowColumns({ now }: Environment, state: JobState | undefined): SqlText {
  const aliases = aliasesOf(state);
  const first = (columns: readonly string[]) => (columns.length === 0 ? 'null' : `coalesce(${columns.join(', ')})`);
  const common = IN_ALL.map((column) => `${first(aliases.map((alias) => `${alias}.${column}`))} as ${column}`);
  const others = Object.entries(COLUMNS_BY_TABLE).map(
    ([column, sources]) => `${first(aliases.flatMap((alias) => sources[alias] ?? []))} as ${column}`,
  );
  const isLeased = aliases.includes('l');
  const lease = OF_LEASE.map((column) => (isLeased ? `l.${column}` : `null as ${column}`));
  const error = (column: string) => errorText(column, aliases);
  const texts = [...common, ...others, ...lease, error('error_class'), error('error_message')];
  const remaining = isLeased ? sql`l.deadline_ms - ${now} as remaining_ms` : sql`null as remaining_ms`;
  return sql`j.number, q.name as queue, j.name, j.max_attempts, ${ATTEMPT_LIMIT}, j.enqueued_at_ms, j.payload_size,
    ${stateText(state)} as state, ${new SqlText(texts.join(', '))}, ${remaining}`;
}

function stateText(state: JobState | undefined): SqlText {
  if (state !== undefined) return sql`${state}`;
  return sql`case when r.number is not null then 'ready' when s.number is not null then 'scheduled'
    when l.number is not null then 'leased' else e.state end`;
}

/** A column of the last failed attempt, for dead and retrying jobs. MariaDB has no lateral join, hence a subquery. */
function errorText(column: string, aliases: readonly Alias[]): string {
  const reasons = [
    ...(aliases.includes('e') ? ["e.state = 'dead'"] : []),
    ...(aliases.includes('s') ? ['s.attempts > 0'] : []),
  ];
  if (reasons.length === 0) return `null as ${column}`;
  return `(select a.${column} from hf.attempt a force index (primary)
    where a.number = j.number and a.error_class is not null and (${reasons.join(' or ')})
    order by a.token desc limit 1) as ${column}`;
}

/** A running or completed attempt is recorded in the table of its state, and any other in `attempt`. */
function lastWorker(state: JobState | undefined): SqlText {
  const current = aliasesOf(state).filter((alias) => alias === 'l' || alias === 'e');
  const earlier = `(select a.worker from hf.attempt a force index (primary)
    where a.number = j.number and a.attempt > 0 order by a.token desc limit 1)`;
  return new SqlText(`coalesce(${[...current.map((alias) => `${alias}.worker`), earlier].join(', ')})`);
}

/** See `LastAttempt.durationMs`. An attempt that completed is in `ended`, and one that ended otherwise in `attempt`. */
const DURATION = sql`coalesce(
  (select greatest(0, d.ended_at_ms - d.leased_at_ms) from hf.ended d force index (ended_number)
    where d.number = j.number and d.state = 'completed'),
  if((select 1 from hf.lease d force index (lease_number) where d.number = j.number) is null,
    (select greatest(0, d.ended_at_ms - d.started_at_ms) from hf.attempt d force index (primary)
      where d.number = j.number and d.attempt > 0 order by d.token desc limit 1), null))`;

/** Builds the `where` condition. Internal queues are listed only by name. */
function wanted({ state, queueId, name, errorFingerprint, since, numbers, flow }: JobScope): SqlText {
  const at = state === undefined ? 'j' : STATE_TABLES[state].alias;
  const column = (of: string) => new SqlText(`${at}.${of}`);
  return joined(
    [
      queueId === undefined
        ? sql`${column('queue_id')} not in (select id from hf.queue where name like 'holdfast.%')`
        : sql`${column('queue_id')} = ${queueId}`,
      ...(at === 'e' && state !== undefined ? [sql`e.state = ${state}`] : []),
      ...(name === undefined ? [] : [sql`${column('name')} = ${name}`]),
      ...(flow === undefined || at === 'j' ? [] : [sql`substring_index(${column('notice_tag')}, '.', 1) = ${flow}`]),
      ...(numbers === undefined ? [] : [sql`${column('number')} between ${numbers.from} and ${numbers.below - 1}`]),
      ...(since === undefined ? [] : [unchangedSince(at === 'j' ? CHANGED_IN : `${at}.changed_in`, since)]),
      ...(errorFingerprint === undefined
        ? []
        : [sql`${column('number')} in (select number from hf.death where kind = ${errorFingerprint})`]),
    ],
    ' and ',
  );
}

export const endedJobs: Statement<'endedJobs'> = {
  scope: 'autocommit',
  run(db, [numbers]) {
    const details = new SqlText(errorText('error_details', ['e']));
    return db.rows<EndedJobRow>(sql`
      select straight_join ${rowColumns(db, undefined)}, ${details} from ${joins({})}
      where j.number in (${numbers}) and e.number is not null`);
  },
};

export const endedContents: Statement<'endedContents'> = {
  scope: 'autocommit',
  run(db, [numbers]) {
    return db.rows(sql`
      select straight_join j.number, e.ended_at_ms as updated_at_ms, j.payload_text, j.payload_bytes, j.max_attempts,
        ${FACT_COLUMNS}
      from hf.job j force index (primary) straight_join hf.ended e force index (ended_number) on e.number = j.number where j.number in (${numbers})`);
  },
};

export const page: Statement<'page'> = {
  scope: 'autocommit',
  async run(db, [scope, below, limit, withPayload, withBytes, withRelations, payloadBytesMax]) {
    const payload = withPayload ? sql`, p.payload_text` : sql``;
    const bytes = withBytes ? sql`, p.payload_bytes` : sql``;
    const relations = withRelations
      ? sql`, ${FACT_COLUMNS}, j.dedupe_key, ${lastWorker(scope.state)} as last_worker`
      : sql``;
    const duration = scope.withDuration ? sql`, ${DURATION} as duration_ms` : sql``;
    const columns = sql`${rowColumns(db, scope.state)}${payload}${bytes}${relations}${duration}`;
    return db.rows<SearchRow>(await selectNewest(db, columns, scope, { below, limit, payloadBytesMax }));
  },
};

/** Comparing the bytes as Latin-1 is several times faster than UTF-8, and ignores the case of ASCII letters too. */
export function likeAny(text: SqlText, patterns: readonly string[]): SqlText {
  const latin1 = (value: SqlText): SqlText =>
    sql`convert(cast(${value} as binary) using latin1) collate latin1_general_ci`;
  return joined(
    patterns.map((pattern) => sql`${latin1(text)} like ${latin1(sql`${pattern}`)}`),
    ' or ',
  );
}

/** See `BatchReads.scan`. It lists changed jobs too, which saves joining the state tables. */
export async function scanJobs(
  db: StatementContext,
  ...[{ since: _, ...scope }, below, limit, { text, duration }]: Parameters<BatchReads['scan']>
): Promise<readonly SizedRow[]> {
  const has = (column: SqlText): SqlText => likeAny(column, text?.patterns ?? []);
  const payload = sql`j.payload_size > ${SMALL_PAYLOAD_BYTES_MAX} or ${has(sql`p.payload_text`)}`;
  const error = has(sql`concat(a.error_class, ': ', coalesce(a.error_message, ''))`);
  const passes = text?.inJob ? sql`${has(sql`j.name`)} or ${payload}` : text === undefined;
  const isInRange = duration ? sql`${DURATION} between ${duration.minMs} and ${duration.maxMs}` : true;
  const columns = sql`j.number, if(${isInRange}, j.payload_size, null) as payload_size, (${passes}) as passes`;
  const jobs = scope.state === undefined ? sql`hf.job j force index (${jobIndex(scope)})` : undefined;
  const bounds = { below, limit, payloadBytesMax: SMALL_PAYLOAD_BYTES_MAX };
  // A subquery for each job would cost more than all the rest.
  return db.rows(sql`
    select distinct straight_join x.number, if(x.passes or a.token is not null, x.payload_size, null) as bytes
    from (${await selectNewest(db, columns, scope, bounds, jobs)}) x
      left join hf.attempt a force index (primary) on a.number = x.number and (${text?.inErrors ? error : false})
    order by x.number desc`);
}

/** See `BatchReads.dueTimes`. */
export async function dueTimes(
  db: StatementContext,
  ...[scope, below, limit]: Parameters<BatchReads['dueTimes']>
): Promise<readonly DueRow[]> {
  const jobs = await matching(db, scope, async () => stateTable('scheduled', await areFewInQueue(db, scope)));
  return db.rows(sql`
    select straight_join s.number, s.attempts, if(s.suspended_run_at_ms is null, s.run_at_ms, null) as due_at_ms
    ${jobs} ${below === null ? sql`` : sql`and s.number < ${below}`} order by s.number desc ${atMost(limit)}`);
}

interface Bounds {
  readonly below: number | null;
  readonly limit: number;
  readonly payloadBytesMax: number | undefined;
}

/**
 * `straight_join` reads the state's own table first, so a page is fast even if few jobs are in that state. Payloads are
 * in `p`, because InnoDB reads a column of `j` in full even if a condition then discards it.
 */
async function selectNewest(
  db: StatementContext,
  columns: SqlText,
  scope: JobScope,
  { below, limit, payloadBytesMax = Number.MAX_SAFE_INTEGER }: Bounds,
  tables?: SqlText,
): Promise<SqlText> {
  const payloads = sql`left join hf.job p force index (primary) on p.number = if(j.payload_size <= ${payloadBytesMax}, j.number, null)`;
  const number = new SqlText(`${scope.state === undefined ? 'j' : STATE_TABLES[scope.state].alias}.number`);
  const isBelow = below === null ? sql`` : sql`and ${number} < ${below}`;
  if (scope.examples !== undefined) {
    const { dueByMs, attemptsMin, enqueuedBeforeMs } = scope.examples;
    return sql`
      select straight_join ${columns} from (${await candidates(db, scope, scope.examples)}) c join ${joins(scope)} ${payloads}
      where ${number} = c.number and ${wanted(scope)} and c.run_at_ms <= ${dueByMs} and c.attempts >= ${attemptsMin}
        and j.enqueued_at_ms < ${enqueuedBeforeMs} ${isBelow} order by c.number desc ${atMost(limit)}`;
  }
  const jobs = scope.among
    ? sql`from ${joins(scope)} ${payloads} where ${number} in (${scope.among}) and ${wanted(scope)}`
    : await matching(db, scope, async () => tables ?? joins(scope, await areFewInQueue(db, scope)), payloads);
  // Busy queues can have retained many jobs since a quiet one had its last.
  const isInReach =
    scope.state === 'completed' && scope.queueId !== undefined
      ? sql`and e.number <= (select max(number) from hf.job force index (job_of_queue) where queue_id = ${scope.queueId})`
      : sql``;
  return sql`select straight_join ${columns} ${jobs} ${isBelow} ${isInReach} order by ${number} desc ${atMost(limit)}`;
}

/** The jobs among which examples are sought. */
async function candidates(
  db: StatementContext,
  scope: JobScope,
  { exceptGroups, scanMax, dueByMs }: NonNullable<JobScope['examples']>,
): Promise<SqlText> {
  const isReady = scope.state === 'ready';
  const table = stateTable(scope.state!, isReady || (await areFewInQueue(db, scope)));
  const isExcepted = exceptGroups.length > 0 && sql`coalesce(group_key in (${exceptGroups}), false)`;
  const columns = sql`number, run_at_ms, attempts`;
  // Overdue jobs are often the oldest scheduled ones.
  const isCandidate = scope.state !== 'scheduled' || sql`run_at_ms <= ${dueByMs}`;
  const front = sql`(select ${columns} from ${table} where ${wanted(scope)} and not ${isExcepted} and ${isCandidate}
    order by ${isReady ? sql`priority, rank_ms, number` : sql`number desc`} ${atMost(scanMax)})`;
  const others = isReady ? await priorityFronts(db, columns, scope.queueId!, sql`not ${isExcepted}`) : [];
  return joined([front, ...others], ' union ');
}

export const count: Statement<'count'> = {
  scope: 'autocommit',
  async run(db, [scope, limit]) {
    const from =
      scope.state === undefined ? 'job j' : `${STATE_TABLES[scope.state].table} ${STATE_TABLES[scope.state].alias}`;
    return db.rows<{ count: number }>(sql`
      select count(*) as count from (
        select straight_join 1 ${await matching(db, scope, () => new SqlText(`hf.${from}`))} ${atMost(limit)}) x`);
  },
};

export const countByQueue: Statement<'countByQueue'> = {
  scope: 'autocommit',
  run(db, [scope]) {
    const { table, alias } = STATE_TABLES[scope.state];
    const from = new SqlText(`hf.${table} ${alias} join hf.queue q on q.id = ${alias}.queue_id`);
    return db.rows<{ queue: string; count: number }>(sql`
      select q.name as queue, count(*) as count from ${from} where ${wanted(scope)} group by q.name`);
  },
};

export const numbers: Statement<'numbers'> = {
  scope: 'autocommit',
  run(db, [scope]) {
    const { table, alias } = STATE_TABLES[scope.state];
    const from = new SqlText(`${alias}.number from hf.${table} ${alias}`);
    return db.rows<{ number: number }>(sql`
      select ${from} where ${wanted(scope)} order by ${new SqlText(`${alias}.number`)}`);
  },
};

/** Selects the notice tag from a join of all state tables. */
export const NOTICE_TAG = sql`coalesce(r.notice_tag, s.notice_tag, l.notice_tag, e.notice_tag) as notice_tag`;

type WholeRow = Statements['detail']['row'];
type DetailRow = Omit<WholeRow, 'attempt_log' | 'notes' | 'acts'>;

export const detail: Statement<'detail'> = { scope: 'snapshot', run: (db, [number]) => jobDetails(db, [number]) };

/** Jobs with their payloads, results and histories. Must run in a snapshot. */
export async function jobDetails(db: StatementContext, numbers: readonly number[]): Promise<WholeRow[]> {
  const rows = await db.rows<DetailRow>(sql`
    select straight_join ${rowColumns(db, undefined)}, j.queue_id, j.payload_text, j.payload_bytes, ${FACT_COLUMNS},
      j.dedupe_key, j.cloned_from, j.backoff_base_ms, j.backoff_max_ms, j.backoff_doubles, j.backoff_jitter,
      j.backoff_name,
      e.result_text, e.result_bytes, e.result_size, e.cancel_cause, e.token as acked_token, e.worker as acked_worker,
      e.leased_at_ms as acked_leased_at_ms, ${FOLLOWS} as follows
    from ${joins({})} where j.number in (${numbers})`);
  if (rows.length === 0) return [];
  const ofJobs = sql`force index (primary) where number in (${numbers}) order by number, token`;
  const attempts = byNumber(await db.rows<AttemptRow & NumberedRow>(sql`select * from hf.attempt ${ofJobs}`));
  const notes = byNumber(
    await db.rows<AttemptNoteRow & NumberedRow>(sql`select ${NOTE_COLUMNS} from hf.note ${ofJobs}`),
  );
  const acts = byNumber(
    await db.rows<ActionRow & NumberedRow>(sql`
      select a.*, f.name as from_queue, t.name as to_queue from hf.act a force index (act_of_job)
        left join hf.queue f on f.id = a.from_queue_id left join hf.queue t on t.id = a.to_queue_id
      where a.number in (${numbers}) order by a.number, a.id`),
  );
  return rows.map((row) => ({
    ...row,
    backoff_doubles: Number(row.backoff_doubles) === 1,
    attempt_log: attempts.get(row.number) ?? [],
    notes: notes.get(row.number) ?? [],
    acts: acts.get(row.number) ?? [],
  }));
}

/** See `BatchReads.sizes`. */
export function jobSizes(db: StatementContext, numbers: readonly number[]): Promise<readonly SizedRow[]> {
  const total = (bytes: string, table: string, index = 'primary'): SqlText =>
    new SqlText(`coalesce((select sum(${bytes}) from hf.${table} force index (${index}) where number = j.number), 0)`);
  return db.rows(sql`
    select j.number, cast(j.payload_size + ${total('result_size', 'ended', 'ended_number')}
      + ${total("length(concat_ws('', error_message, error_stack, error_details))", 'attempt')}
      + ${total('length(log_lines)', 'note')} as signed) as bytes
    from hf.job j force index (primary) where j.number in (${numbers})`);
}

/** See `BatchReads.lastAttempts`. */
export function lastAttempts(db: StatementContext, numbers: readonly number[]): Promise<readonly LastAttemptRow[]> {
  return db.rows(sql`
    select straight_join j.number, ${DURATION} as duration_ms, n.progress from hf.job j force index (primary)
      left join hf.lease l force index (lease_number) on l.number = j.number
      left join hf.note n force index (primary) on n.number = l.number and n.token = l.token
    where j.number in (${numbers})`);
}

export const leases: Statement<'leases'> = {
  scope: 'autocommit',
  run(db, [limit]) {
    return db.rows<StoredLeaseRow>(sql`
      select l.number, q.name as queue, l.name, l.worker, l.attempts, ${ATTEMPT_LIMIT}, l.token, l.leased_at_ms,
        l.lease_ms, l.deadline_ms - ${db.now} as remaining_ms, l.extensions, n.progress
      from hf.lease l join hf.job j on j.number = l.number join hf.queue q on q.id = l.queue_id
        left join hf.note n on n.number = l.number and n.token = l.token
      order by l.deadline_ms, l.token limit ${new SqlText(String(limit))}`);
  },
};

export const leaseExpiries: Statement<'leaseExpiries'> = {
  scope: 'autocommit',
  run(db, [limit]) {
    return db.rows<ExpiryRow>(sql`
      select x.number, q.name as queue, x.name, x.worker, x.attempt, x.at_ms, x.late_ms, x.renewed_at_ms, x.then_state
      from hf.lease_expiry x join hf.queue q on q.id = x.queue_id
      order by x.id desc limit ${new SqlText(String(limit))}`);
  },
};
