import { isSuspended, type KeyRow, runAtOf, startColumns } from '@holdfast/sql-store';
import { DEBOUNCED } from '@holdfast/sql-store/internal';
import {
  BY_ID,
  deleteRows,
  entryColumns,
  insertKeyChecks,
  insertWaiting,
  lockJobs,
  type WaitingRow,
  type WindowKey,
} from '../sql/job-tables.js';
import { LedgerEntry } from '../sql/ledger-entry.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { changeOf, type StatementContext } from '../sql/statement-context.js';
import { holdersOf } from './keys-and-requests.js';

export const resumeJobs: Statement<'resumeJobs'> = {
  scope: 'transaction',
  async run(db, [numbers]) {
    const where = sql`x.suspended_run_at_ms is not null`;
    const gone = await lockJobs<WaitingRow>(db, 'scheduled', numbers, where, sql`for update skip locked`);
    if (gone.length === 0) return [];
    const change = await changeOf(db);
    const resumed = gone.map((row) => ({
      ...row,
      ...entryColumns(change),
      ...startColumns(runAtOf(row), false),
      // As for any job that becomes due, the update time is its start time.
      updated_at_ms: Math.max(row.updated_at_ms, runAtOf(row) <= change.atMs ? runAtOf(row) : 0),
    }));
    const isReady = ({ run_at_ms }: WaitingRow) => run_at_ms <= change.atMs;
    await deleteRows(
      db,
      'scheduled',
      gone.map(({ number }) => number),
    );
    await insertWaiting(db, resumed, isReady);
    const ledger = new LedgerEntry();
    for (const row of gone) ledger.addJob(row, 'scheduled', -1);
    for (const row of resumed) ledger.addJob(row, isReady(row) ? 'ready' : 'scheduled');
    await ledger.write(db, change);
    return resumed.map(({ number, queue_id, run_at_ms }) => ({ number, queue_id, waits_ms: run_at_ms - change.atMs }));
  },
};

export const takeKeyChecks: Statement<'takeKeyChecks'> = {
  scope: 'transaction',
  async run(db, [limit]) {
    const rows = await db.rows<WindowKey & { readonly id: number }>(
      sql`select id, queue_id, dedupe_key from hf.key_check force index (primary) where number is null
        order by id limit ${new SqlText(String(limit))} for update skip locked`,
    );
    await deleteRows(
      db,
      'key_check',
      rows.map(({ id }) => id),
      BY_ID,
    );
    return rows.map(keyOf);
  },
};

export const addKeyChecks: Statement<'addKeyChecks'> = {
  scope: 'transaction',
  async run(db, [keys]) {
    await insertKeyChecks(
      db,
      keys.map(({ queue_id, key }) => ({ queue_id, dedupe_key: key })),
    );
    return [];
  },
};

export const deadDebounced: Statement<'deadDebounced'> = {
  scope: 'autocommit',
  run: (db, [numbers]) =>
    db.rows(sql`
      select j.number, j.queue_id, j.dedupe_key as \`key\`, e.group_key, e.group_position, q.name as queue
      from hf.job j force index (primary) straight_join hf.ended e on e.number = j.number
      straight_join hf.queue q on q.id = j.queue_id
      where j.number in (${numbers}) and j.cloned_from = ${DEBOUNCED} and e.state = 'dead'`),
};

export const newestDebounced: Statement<'newestDebounced'> = {
  scope: 'autocommit',
  run: (db, [queueId, after, keys, ignoresCompleted]) =>
    db.rows(sql`
      select j.dedupe_key as \`key\`, max(j.number) as number from hf.job j force index (job_of_queue)
      where j.queue_id = ${queueId} and j.number > ${after} and j.cloned_from = ${DEBOUNCED} and j.dedupe_key in (${keys})
        and ((select state from hf.ended where number = j.number) in (${ignoresCompleted ? ['cancelled', 'completed'] : ['cancelled']})) is not true
      group by j.dedupe_key`),
};

export const retakeKeys: Statement<'retakeKeys'> = {
  scope: 'transaction',
  async run(db, [numbers]) {
    await db.rows(sql`update hf.ready force index (ready_number) set keyed = 1 where number in (${numbers})`);
    await db.rows(sql`
      insert into hf.key_holder (number, queue_id, dedupe_key, until_ms)
      select number, queue_id, dedupe_key, 0 from hf.job force index (primary) where number in (${numbers})`);
    return [];
  },
};

/**
 * Whether one of these released keys has a follower. An application's transaction leaves its followers to the sweep.
 */
export async function isFollowed(db: StatementContext, freed: readonly WindowKey[]): Promise<boolean> {
  return db.latest === undefined && (await holdersOf(db, freed.map(keyOf))).some(isSuspended);
}

function keyOf({ queue_id, dedupe_key }: WindowKey): KeyRow {
  return { queue_id, key: dedupe_key };
}
