import type { ClaimRow } from '@holdfast/sql-store';
import { insertNumbered } from '../sql/inserts.js';
import { deleteRows, liveColumns, slices, type WaitingRow } from '../sql/job-tables.js';
import { LedgerEntry } from '../sql/ledger-entry.js';
import { SqlText, sql } from '../sql/sql-text.js';
import {
  beginChange,
  CHANGED_IN,
  type Change,
  type ChangeRow,
  changeIn,
  momentColumns,
  type StepContext,
} from '../sql/step-context.js';
import type { Step } from './step.js';

type Values = Parameters<Step<'claim'>['run']>[1];

interface OpenQueueRow extends ChangeRow {
  readonly id: number;
}

/**
 * Returns the queues with claimable jobs; an idle claim runs only this query. It avoids `exists`, for which MariaDB
 * would materialize all jobs of the queues, at about a second per million.
 */
function openQueues(db: StepContext, [queueIds, names]: Values): Promise<readonly OpenQueueRow[]> {
  return db.rows<OpenQueueRow>(sql`
    select q.id, ${momentColumns(db)}, ${CHANGED_IN} from hf.queue q
    where q.id in (${queueIds}) and (q.paused_since_ms is null or q.paused_until_ms <= ${db.now})
      and (select 1 from hf.ready r force index (primary) where r.queue_id = q.id and ${wanted(names, db.now)} limit 1) is not null`);
}

function wanted(names: Values[1], now: SqlText): SqlText {
  const isNamed = names === null ? sql`true` : sql`r.name in (${names})`;
  return sql`${isNamed} and (r.expires_at_ms is null or r.expires_at_ms > ${now})`;
}

/**
 * Leases ready jobs. The claim order is the primary key order, so only the claimed rows are read and locked. A sort
 * would lock every job in the queue.
 */
export const claim: Step<'claim'> = {
  scope: 'transaction',
  hasWork: async (db, values) => (await openQueues(db, values)).length > 0,
  async run(db, values) {
    const [, , limit, leaseMs, worker] = values;
    await beginChange(db);
    const queues = await openQueues(db, values);
    const [first] = queues;
    if (first === undefined) return [];
    const picked: WaitingRow[] = [];
    for (const { id } of queues) picked.push(...(await pick(db, id, values)));
    const taken = picked.sort(inOrder).slice(0, limit);
    return taken.length === 0 ? [] : lease(db, changeIn(first), taken, leaseMs, worker);
  },
};

/** Locks the next jobs of a queue, skipping those that a concurrent claim has locked. */
function pick(db: StepContext, queueId: number, [, names, limit]: Values): Promise<readonly WaitingRow[]> {
  // Not every server accepts a bound limit. The value was validated as an integer.
  const most = new SqlText(String(limit));
  return db.rows<WaitingRow>(sql`
    select r.* from hf.ready r force index (primary) where r.queue_id = ${queueId} and ${wanted(names, db.now)}
    order by r.priority, r.rank_ms, r.number limit ${most} for update skip locked`);
}

function inOrder(one: WaitingRow, other: WaitingRow): number {
  return one.priority - other.priority || one.rank_ms - other.rank_ms || one.number - other.number;
}

async function lease(
  db: StepContext,
  change: Change,
  jobs: readonly WaitingRow[],
  leaseMs: number,
  worker: string,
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
  const tokens = await insertNumbered(db, 'hf.lease', leases);
  const numbers = jobs.map(({ number }) => number);
  await deleteRows(db, 'ready', numbers);
  const ledger = new LedgerEntry();
  for (const { queue_id } of jobs) {
    ledger.add(queue_id, 'total_claimed');
    ledger.add(queue_id, 'ready', -1);
    ledger.add(queue_id, 'leased');
  }
  await ledger.write(db, change);
  const stored = await storedJobs(db, numbers);
  return leases.flatMap(({ number, queue_id, priority, attempts }, index) => {
    const job = stored.get(number);
    return job === undefined ? [] : [{ ...job, number, queue_id, priority, attempts, token: tokens[index] ?? 0 }];
  });
}

type StoredRow = Omit<ClaimRow, 'queue_id' | 'priority' | 'attempts' | 'token'>;

async function storedJobs(db: StepContext, numbers: readonly number[]): Promise<ReadonlyMap<number, StoredRow>> {
  const jobs = new Map<number, StoredRow>();
  for (const slice of slices(numbers)) {
    const rows = await db.rows<StoredRow>(sql`
      select number, name, max_attempts, payload_text, payload_bytes, headers, timeout_ms, enqueued_at_ms, backoff_name
      from hf.job force index (primary) where number in (${slice})`);
    for (const row of rows) jobs.set(row.number, row);
  }
  return jobs;
}
