import { BATCH_ROWS, type Statements } from '@holdfast/sql-store';
import { factExpressions, HAS_EXPIRY_SQL, isSupersededSql, withSupersededSql } from '@holdfast/sql-store/internal';
import { ACTS_OF_JOB, ATTEMPTS_SINCE, ENTRY_BYTES, numbersOf, slices } from '../sql/job-tables.js';
import { atMost, SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { execute, type StatementContext } from '../sql/statement-context.js';

const HAS_EXPIRY = new SqlText(HAS_EXPIRY_SQL);
const RUN_META = factExpressions(ACTS_OF_JOB).run_meta;
const IS_SUPERSEDED = new SqlText(isSupersededSql(RUN_META));
const WITH_SUPERSEDED = new SqlText(withSupersededSql(RUN_META));
const MAY_BE_STALE = sql`(j.dedupe_key is not null or ${HAS_EXPIRY})`;

interface KeyedJob {
  readonly number: number;
  readonly queue_id: number;
  readonly dedupe_key: string | null;
}

export const staleCandidates: Statement<'staleCandidates'> = {
  scope: 'autocommit',
  async run(db, [numbers]) {
    const rows = await db.rows<Statements['staleCandidates']['row'] & KeyedJob>(sql`
      select j.number, j.queue_id, j.dedupe_key, d.group_key, q.name as queue, ${HAS_EXPIRY} as has_expiry,
        ${IS_SUPERSEDED} as is_superseded
      from hf.death d force index (primary) straight_join hf.job j force index (primary) on j.number = d.number
      straight_join hf.queue q on q.id = j.queue_id where d.number in (${numbers}) and ${MAY_BE_STALE}`);
    const open = rows.filter(({ dedupe_key, is_superseded }) => dedupe_key !== null && !is_superseded);
    const superseded = olderThan(await newestWithKeys(db, open), open);
    return rows.map((row) => ({
      ...row,
      has_expiry: Boolean(row.has_expiry),
      is_superseded: Boolean(row.is_superseded) || superseded.has(row.number),
    }));
  },
};

/** For each key of these jobs, the newest job that is not cancelled, if that is not the oldest of them all. */
async function newestWithKeys(db: StatementContext, jobs: readonly KeyedJob[]): Promise<KeyedJob[]> {
  const newest: KeyedJob[] = [];
  for (const [queueId, ofQueue] of Map.groupBy(jobs, ({ queue_id }) => queue_id)) {
    const found = await db.rows<KeyedJob>(sql`
      select j.queue_id, j.dedupe_key, max(j.number) as number from hf.job j force index (job_of_queue)
      where j.queue_id = ${queueId} and j.number > ${Math.min(...numbersOf(ofQueue))}
        and j.dedupe_key in (${ofQueue.map(({ dedupe_key }) => dedupe_key)})
        and not ((select state from hf.ended where number = j.number) <=> 'cancelled')
      group by j.queue_id, j.dedupe_key`);
    newest.push(...found);
  }
  return newest;
}

export const anyStaleCandidate: Statement<'anyStaleCandidate'> = {
  scope: 'autocommit',
  run: (db, [queueId]) =>
    db.rows(sql`
      select e.number from hf.queue q
      straight_join hf.ended e force index (ended_order) on e.queue_id = q.id and e.state = 'dead'
      straight_join hf.job j force index (primary) on j.number = e.number
      where ${queueId === null ? sql`q.name not like 'holdfast.%'` : sql`q.id = ${queueId}`} and ${MAY_BE_STALE} limit 1`),
};

export const recordSuperseded: Statement<'recordSuperseded'> = {
  scope: 'autocommit',
  async run(db, [numbers]) {
    const newest = await db.rows<KeyedJob>(sql`
      select j.queue_id, j.dedupe_key, max(j.number) as number from hf.job j force index (primary)
      where j.number in (${numbers}) and j.dedupe_key is not null
        and (select state from hf.ended where number = j.number) = 'completed'
      group by j.queue_id, j.dedupe_key`);
    if (newest.length === 0) return [];
    await addMissingKeys(db);
    // Without a column that the index lacks, MySQL scans the whole index if it believes the table to be empty.
    const dead = await db.rows<KeyedJob>(sql`
      select j.number, j.queue_id, j.dedupe_key, d.end_number from hf.death d force index (death_dedupe_key)
      straight_join hf.job j force index (primary) on j.number = d.number
      where d.queue_id in (${[...new Set(newest.map(({ queue_id }) => queue_id))]})
        and (d.dedupe_key is null or d.dedupe_key in (${newest.map(({ dedupe_key }) => dedupe_key)}))
        and j.dedupe_key is not null and not ${IS_SUPERSEDED}`);
    for (const older of slices([...olderThan(newest, dead)])) {
      // Each assignment sees the results of the earlier ones.
      const columns = sql`run_entry_bytes = ${ENTRY_BYTES}, run_meta = ${WITH_SUPERSEDED}, run_meta_of_ms = ${ATTEMPTS_SINCE}`;
      const isStillDead = sql`exists (select 1 from hf.death d where d.number = j.number)`;
      await execute(
        db,
        sql`update hf.job j force index (primary) set ${columns} where j.number in (${older}) and ${isStillDead} and not ${IS_SUPERSEDED}`,
      );
    }
    return [];
  },
};

/** Earlier releases record no key in `death`, and every search by key must read such rows. This fills in a batch. */
async function addMissingKeys(db: StatementContext): Promise<void> {
  const rows = await db.rows<{ number: number }>(sql`
    select number, end_number from hf.death force index (death_dedupe_key) where dedupe_key is null ${atMost(BATCH_ROWS)}`);
  if (rows.length === 0) return;
  const key = sql`(select j.dedupe_key from hf.job j force index (primary) where j.number = d.number)`;
  await execute(
    db,
    sql`update hf.death d force index (primary) set dedupe_key = coalesce(${key}, '') where number in (${numbersOf(rows)})`,
  );
}

/** The numbers of the jobs that are older than the one of `newest` with their queue and key. */
function olderThan(newest: readonly KeyedJob[], jobs: readonly KeyedJob[]): Set<number> {
  const nameOf = ({ queue_id, dedupe_key }: KeyedJob) => `${queue_id} ${dedupe_key}`;
  const numbers = new Map(newest.map((job) => [nameOf(job), job.number]));
  return new Set(numbersOf(jobs.filter((job) => job.number < (numbers.get(nameOf(job)) ?? 0))));
}
