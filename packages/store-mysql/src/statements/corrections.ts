import type { LeaseKey, Statements } from '@holdfast/sql-store';
import { insertRows } from '../sql/inserts.js';
import { ANY_OF_MAX, anyOf, BY_ID, deleteRows, type LeaseRow, slices } from '../sql/job-tables.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { execute, momentOf, type StatementContext } from '../sql/statement-context.js';

export const addCorrections: Statement<'addCorrections'> = {
  scope: 'transaction',
  async run(db, [corrections]) {
    const { atMs } = await momentOf(db);
    // In an application's transaction, the deletion could lock a gap into which other calls insert.
    if (db.latest === undefined) for (const { number } of corrections) await deleteOfJob(db, number);
    const rows = corrections.map(({ key, ...columns }) => ({ ...columns, dedupe_key: key, called_at_ms: atMs }));
    await insertRows(db, 'hf.key_check', rows);
    return [];
  },
};

/** The corrections of jobs that are not leased. */
export const DUE_CORRECTIONS = sql`hf.key_check c force index (key_check_of_job)
  where c.number is not null and (select token from hf.lease force index (lease_number) where number = c.number) is null`;

export const correctedJobs: Statement<'correctedJobs'> = {
  scope: 'autocommit',
  run: (db, [limit]) =>
    db.rows(sql`
      select distinct c.number, c.queue_id, c.dedupe_key as \`key\` from ${DUE_CORRECTIONS}
      order by c.number limit ${new SqlText(String(limit))}`),
};

export const latestCorrection: Statement<'latestCorrection'> = {
  scope: 'autocommit',
  async run(db, [number]) {
    const rows = await db.rows<Statements['latestCorrection']['row']>(sql`
      select c.correction, c.called_at_ms, ${db.now} as at_ms,
        (select attempt from hf.attempt force index (primary) where number = c.number and token = c.token) is not null as has_attempt
      from hf.key_check c force index (key_check_of_job) where c.number = ${number} order by c.id desc limit 1`);
    return rows.map((row) => ({ ...row, has_attempt: Number(row.has_attempt) === 1 }));
  },
};

export const deleteCorrections: Statement<'deleteCorrections'> = {
  scope: 'transaction',
  async run(db, [number]) {
    await deleteOfJob(db, number);
    return [];
  },
};

/** Deletes by id, because a range could reach the uncommitted correction of another job, and wait for it. */
async function deleteOfJob(db: StatementContext, number: number): Promise<void> {
  const rows = await db.rows<{ id: number }>(sql`
    select id, token from hf.key_check force index (key_check_of_job) where number = ${number}`);
  const ids = rows.map(({ id }) => id);
  await deleteRows(db, 'key_check', ids, BY_ID);
}

/**
 * Appends an empty correction for each of these leases that has one. A deletion would wait for an application's
 * transaction that has added a correction, and a read before it would cost a round trip.
 */
export async function withdrawCorrections(db: StatementContext, leases: readonly LeaseKey[]): Promise<void> {
  for (const slice of slices(leases, ANY_OF_MAX)) {
    const keys = slice.map(({ token, number }) => sql`(l.token = ${token} and l.number = ${number})`);
    await execute(
      db,
      sql`
      insert into hf.key_check (queue_id, dedupe_key, number, token)
      select distinct c.queue_id, c.dedupe_key, l.number, l.token from hf.lease l force index (primary)
      straight_join hf.key_check c force index (key_check_of_job) on c.number = l.number where ${anyOf(keys)}`,
    );
  }
}

/** Whether one of these jobs has a correction. */
export async function isCorrected(db: StatementContext, leases: readonly LeaseRow[]): Promise<boolean> {
  for (const slice of slices(leases.filter(({ keyed }) => keyed === 1).map(({ number }) => number))) {
    const rows = await db.rows(sql`
      select token from hf.key_check force index (key_check_of_job) where number in (${slice}) limit 1`);
    if (rows.length > 0) return true;
  }
  return false;
}
