import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import { type ClaimRow, type DeferredRow, inClaimOrder, type QueueHeadRow } from '@holdfast/sql-store';
import { type IncarnationRow, IS_NEW_INCARNATION, skipUsedValues } from '../sql/counters.js';
import { givenRows, TEXT } from '../sql/given-rows.js';
import { insertLast } from '../sql/inserts.js';
import { deleteRows, FACT_COLUMNS, inOrderOf, liveColumns, type WaitingRow } from '../sql/job-tables.js';
import { LedgerEntry } from '../sql/ledger-entry.js';
import { canReadByName, namesOfQueue, otherNamesBacklog, READY_BY_NAME } from '../sql/name-indexes.js';
import { atMost, joined, type SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { beginChange, type Change, LAST_INSERTED, type StatementContext } from '../sql/statement-context.js';

type Values = Parameters<Statement<'claim'>['run']>[1];
type ClaimHeadRow = QueueHeadRow & { readonly is_limited: number; readonly is_by_name: number | null };
/** A locked job, with the time of the read and the transaction's `job_change` id. */
type PickedRow = WaitingRow & { readonly at_ms: number; readonly change_id: number };

/** The columns of a claimed job that only `job` has, and whether tokens must skip ahead first. */
type StoredRow = Omit<ClaimRow, 'queue_id' | 'priority' | 'attempts' | 'group_key' | 'notice_tag' | 'token'> &
  IncarnationRow;
const STORED = sql`j.max_attempts, j.payload_text, j.payload_bytes, j.enqueued_at_ms, j.backoff_name,
  ${FACT_COLUMNS}, ${IS_NEW_INCARNATION}`;

/** See `ClaimRow.crashes`. */
const CRASHES = sql`(
  select count(*) from hf.attempt a where a.number = j.number and a.outcome <> 'released' and a.token > coalesce((
    select max(f.token) from hf.attempt f where f.number = j.number and f.outcome = 'failed'), 0))`;

/**
 * Queue `q` has settings, a hold or a ready job with a group. The key is that of `limitKey`. Nulls sort first, so only
 * the queue's last group key is read.
 */
function isLimited(db: StatementContext): SqlText {
  return sql`(
    (select 1 from hf.entry e force index (primary)
      where e.namespace = ${Buffer.from(LIMITS_NAMESPACE)} and e.entry_key = cast(concat('queue/', q.name) as binary))
    or (select s.held_until_ms from hf.limit_scope s where s.scope_key = concat('queue/', q.name)) > ${db.now}
    or (select g.group_key from hf.ready g force index (ready_position) where g.queue_id = q.id
      order by g.queue_id desc, g.group_key desc limit 1) is not null) is true`;
}

/**
 * Selects the next claimable job of each queue. It avoids `exists`, for which MariaDB would materialize all jobs of the
 * queues, at about a second per million. The subquery orders by the whole primary key, so that no server sorts.
 */
function heads(db: StatementContext, queueIds: Values[0], names: Values[1], columns = sql``): SqlText {
  const first = (condition: SqlText) => sql`(
    select r.number from hf.ready r force index (primary) where r.queue_id = q.id and ${condition}
    order by r.queue_id, r.priority, r.rank_ms, r.number limit 1)`;
  const wanted = canReadByName(db, names) ? firstByName(db, names) : first(isWanted(names, db.now));
  // The blocked backlog of a limited queue is not searched for names.
  const head = names === null ? wanted : sql`if(${isLimited(db)}, ${first(sql`true`)}, ${wanted})`;
  return sql`
    select h.queue_id, h.priority, h.rank_ms, h.number ${columns}
    from hf.queue q straight_join hf.ready h force index (ready_number) on h.number = ${head}
    where q.id in (${queueIds}) and (q.paused_since_ms is null or q.paused_until_ms <= ${db.now})`;
}

/** The first job of queue `q` if it is wanted, or else the earliest job with one of the names. Assumes no groups. */
function firstByName(db: StatementContext, names: readonly string[]): SqlText {
  const rows = names.map((name) => ({ name }));
  return sql`coalesce((
    select if(${isWanted(names, db.now)}, r.number, null) from hf.ready r force index (primary) where r.queue_id = q.id
    order by r.queue_id, r.priority, r.rank_ms, r.number limit 1), (
    select n.number from ${givenRows(rows, { name: TEXT })} straight_join hf.ready n force index (ready_number) on n.number = (
      select r.number ${READY_BY_NAME} where r.queue_id = q.id and r.name = g.name and ${isWanted(null, db.now)}
      order by r.queue_id, r.name, r.group_key, r.priority, r.rank_ms, r.number limit 1)
    order by n.priority, n.rank_ms, n.number limit 1))`;
}

export const queueHeads: Statement<'queueHeads'> = {
  scope: 'autocommit',
  run: (db, [queueIds, names]) => db.rows<QueueHeadRow>(heads(db, queueIds, names)),
};

export const nextNames: Statement<'nextNames'> = {
  scope: 'autocommit',
  run: (db, [queueId, limit]) => db.rows<{ name: string }>(nextJobs(db, sql`r.name`, queueId, null, limit)),
};

export const readyNames: Statement<'readyNames'> = {
  scope: 'autocommit',
  run: (db, [queueId, limit]) => namesOfQueue(db, queueId, limit),
};

/** A condition on `hf.ready r`. */
export function isWanted(names: Values[1], now: SqlText): SqlText {
  const isNamed = names === null ? sql`true` : sql`r.name in (${names})`;
  return sql`${isNamed} and (r.expires_at_ms is null or r.expires_at_ms > ${now})`;
}

/**
 * Leases ready jobs. The claim order is the primary key order, so only the claimed rows are read and locked. A sort
 * would lock every job in the queue.
 */
export const claim: Statement<'claim'> = {
  scope: 'transaction',
  // An idle or deferred claim starts no transaction.
  prepare: prepareClaim,
  async run(db, values) {
    const work = await prepareClaim(db, values);
    return typeof work === 'function' ? work(db) : work;
  },
};

async function prepareClaim(db: StatementContext, values: Values) {
  const [queueIds, names] = values;
  const isByName = canReadByName(db, names) ? otherNamesBacklog(queueIds, names, 1) : sql`null`;
  const columns = sql`, ${isLimited(db)} as is_limited, (${isByName}) as is_by_name`;
  const queues = await db.rows<ClaimHeadRow>(heads(db, queueIds, names, columns));
  if (queues.length === 0 || queues.some(({ is_limited }) => is_limited)) return deferred(queues);
  return (transaction: StatementContext) => claimFrom(transaction, queues, values);
}

/** The heads only decide in which order the queues are visited, so it does not matter if they were claimed since. */
async function claimFrom(
  db: StatementContext,
  queues: readonly ClaimHeadRow[],
  values: Values,
): Promise<(ClaimRow | DeferredRow)[]> {
  const [, , , leaseMs, worker] = values;
  await beginChange(db);
  const taken = await pick(db, queues, values);
  const [first] = taken;
  if (first === undefined) return [];
  // A locking read sees the latest commits, such as a job that was just released with a hold, or one with a group.
  const ids = [...new Set(taken.map(({ queue_id }) => queue_id))];
  const stored = await storedJobs(
    db,
    taken,
    sql`(select max(${isLimited(db)}) from hf.queue q where q.id in (${ids}))`,
  );
  if (stored.some(({ is_limited }) => is_limited)) return deferred(queues);
  const change = { atMs: Math.max(...taken.map(({ at_ms }) => at_ms)), changedIn: first.change_id };
  return lease(db, change, taken, stored, { leaseMs, worker });
}

function deferred(queues: readonly QueueHeadRow[]): DeferredRow[] {
  return queues.map(({ queue_id }) => ({ queue_id, token: null }));
}

export const leaseJobs: Statement<'leaseJobs'> = {
  scope: 'transaction',
  async run(db, [numbers, atMs, leaseMs, worker]) {
    await beginChange(db);
    const rows = await db.rows<WaitingRow & StoredRow & { readonly change_id: number }>(sql`
      select r.*, ${STORED}, if(r.attempts > 0, ${CRASHES}, 0) as crashes, ${LAST_INSERTED} as change_id
      from hf.ready r force index (ready_number) left join hf.job j force index (primary) on j.number = r.number
      where r.number in (${numbers})`);
    const change = { atMs, changedIn: rows[0]?.change_id ?? 0 };
    const stored = rows.filter(({ enqueued_at_ms }) => enqueued_at_ms !== null);
    return lease(db, change, inOrderOf(numbers, rows), stored, { leaseMs, worker });
  },
};

/**
 * Locks the next jobs, skipping those that a concurrent claim has locked. The queues are visited in the order of their
 * heads, until the remaining ones cannot have an earlier job.
 */
async function pick(
  db: StatementContext,
  queues: readonly ClaimHeadRow[],
  [, names, limit]: Values,
): Promise<PickedRow[]> {
  const columns = sql`r.*, ${db.now} as at_ms, ${LAST_INSERTED} as change_id`;
  let picked: PickedRow[] = [];
  for (const head of queues.toSorted(inClaimOrder)) {
    const most = limit - picked.filter((job) => inClaimOrder(job, head) < 0).length;
    if (most === 0) break;
    const ofName = (name: string) => sql`(
      select ${columns} ${READY_BY_NAME}
      where r.queue_id = ${head.queue_id} and r.group_key <=> null and ${isWanted([name], db.now)}
      order by r.priority, r.rank_ms, r.number ${atMost(most)} for update skip locked)`;
    const rows = await db.rows<PickedRow>(
      head.is_by_name
        ? joined([...new Set(names)].map(ofName), ' union all ')
        : sql`${nextJobs(db, columns, head.queue_id, names, most)} for update skip locked`,
    );
    picked = [...picked, ...rows].sort(inClaimOrder).slice(0, limit);
  }
  return picked;
}

function nextJobs(db: StatementContext, columns: SqlText, queueId: number, names: Values[1], limit: number): SqlText {
  return sql`
    select ${columns} from hf.ready r force index (primary) where r.queue_id = ${queueId} and ${isWanted(names, db.now)}
    order by r.priority, r.rank_ms, r.number ${atMost(limit)}`;
}

async function lease(
  db: StatementContext,
  change: Pick<Change, 'atMs' | 'changedIn'>,
  jobs: readonly WaitingRow[],
  storedRows: readonly StoredRow[],
  { leaseMs, worker }: { readonly leaseMs: number; readonly worker: string },
): Promise<ClaimRow[]> {
  const leases = jobs.map((job) => ({
    ...liveColumns(job),
    changed_in: change.changedIn,
    attempts: job.attempts + 1,
    worker,
    leased_at_ms: change.atMs,
    lease_ms: leaseMs,
    deadline_ms: change.atMs + leaseMs,
  }));
  if (storedRows[0]?.is_new_incarnation) await skipUsedValues(db, 'lease');
  const numbers = jobs.map(({ number }) => number);
  await deleteRows(db, 'ready', numbers);
  const ledger = new LedgerEntry();
  for (const { queue_id } of jobs) {
    ledger.add(queue_id, 'total_claimed');
    ledger.add(queue_id, 'ready', -1);
    ledger.add(queue_id, 'leased');
  }
  await ledger.write(db, change);
  const tokens = await insertLast(db, 'hf.lease', leases);
  const stored = new Map(storedRows.map((row) => [row.number, row]));
  return leases.flatMap(({ number, queue_id, priority, attempts, group_key, notice_tag }, index) => {
    const job = stored.get(number);
    const token = tokens[index] ?? 0;
    return job === undefined ? [] : [{ ...job, number, queue_id, priority, attempts, group_key, notice_tag, token }];
  });
}

async function storedJobs(db: StatementContext, jobs: readonly WaitingRow[], isAnyLimited: SqlText) {
  const crashes = jobs.some(({ attempts }) => attempts > 0) ? CRASHES : sql`0`;
  return db.rows<StoredRow & { readonly is_limited: number }>(sql`
    select j.number, j.name, ${STORED}, ${crashes} as crashes, ${isAnyLimited} as is_limited
    from hf.job j force index (primary) where j.number in (${jobs.map(({ number }) => number)})`);
}
