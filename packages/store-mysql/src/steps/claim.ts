import { type ClaimRow, inClaimOrder, type QueueHeadRow } from '@holdfast/sql-store';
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

/**
 * Selects the next claimable job of each queue. It avoids `exists`, for which MariaDB would materialize all jobs of the
 * queues, at about a second per million. The subquery orders by the whole primary key, so that no server sorts.
 */
function heads(db: StepContext, queueIds: Values[0], names: Values[1], columns = sql``): SqlText {
  return sql`
    select h.queue_id, h.priority, h.rank_ms, h.number ${columns}
    from hf.queue q straight_join hf.ready h force index (ready_number) on h.number = (
      select r.number from hf.ready r force index (primary) where r.queue_id = q.id and ${wanted(names, db.now)}
      order by r.queue_id, r.priority, r.rank_ms, r.number limit 1)
    where q.id in (${queueIds}) and (q.paused_since_ms is null or q.paused_until_ms <= ${db.now})`;
}

export const queueHeads: Step<'queueHeads'> = {
  scope: 'autocommit',
  run: (db, [queueIds, names]) => db.rows<QueueHeadRow>(heads(db, queueIds, names)),
};

export const nextNames: Step<'nextNames'> = {
  scope: 'autocommit',
  run: (db, [queueId, limit]) => db.rows<{ name: string }>(nextJobs(db, sql`r.name`, queueId, null, limit)),
};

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
  // An idle claim runs only this query.
  hasWork: async (db, [queueIds, names]) => (await db.rows(heads(db, queueIds, names))).length > 0,
  async run(db, values) {
    const [queueIds, names, , leaseMs, worker] = values;
    await beginChange(db);
    const columns = sql`, ${momentColumns(db)}, ${CHANGED_IN}`;
    const queues = await db.rows<QueueHeadRow & ChangeRow>(heads(db, queueIds, names, columns));
    const [first] = queues;
    const taken = await pick(db, queues, values);
    return first === undefined || taken.length === 0 ? [] : lease(db, changeIn(first), taken, leaseMs, worker);
  },
};

/**
 * Locks the next jobs, skipping those that a concurrent claim has locked. The queues are visited in the order of their
 * heads, until the remaining ones cannot have an earlier job.
 */
async function pick(db: StepContext, queues: readonly QueueHeadRow[], [, names, limit]: Values): Promise<WaitingRow[]> {
  let picked: WaitingRow[] = [];
  for (const head of queues.toSorted(inClaimOrder)) {
    const most = limit - picked.filter((job) => inClaimOrder(job, head) < 0).length;
    if (most === 0) break;
    const next = nextJobs(db, sql`r.*`, head.queue_id, names, most);
    const rows = await db.rows<WaitingRow>(sql`${next} for update skip locked`);
    picked = [...picked, ...rows].sort(inClaimOrder).slice(0, limit);
  }
  return picked;
}

function nextJobs(db: StepContext, columns: SqlText, queueId: number, names: Values[1], limit: number): SqlText {
  // Not every server accepts a bound limit. The value was validated as an integer.
  return sql`
    select ${columns} from hf.ready r force index (primary) where r.queue_id = ${queueId} and ${wanted(names, db.now)}
    order by r.priority, r.rank_ms, r.number limit ${new SqlText(String(limit))}`;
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
  return leases.flatMap(({ number, queue_id, priority, attempts, group_key }, index) => {
    const job = stored.get(number);
    const token = tokens[index] ?? 0;
    return job === undefined ? [] : [{ ...job, number, queue_id, priority, attempts, group_key, token }];
  });
}

type StoredRow = Omit<ClaimRow, 'queue_id' | 'priority' | 'attempts' | 'group_key' | 'token'>;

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
