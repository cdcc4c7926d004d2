/**
 * Applies the corrections of jobs whose leases have ended. See `JobStore.enqueue`.
 *
 * An enqueue must not lock a running job, because it can be part of an application's transaction. It therefore appends
 * the correction to `key_check`, where it stays while the job is leased. The transaction that ends the lease applies
 * it. If another enqueue has locked the key, or the correction commits later, the sweep does.
 *
 * Release 0.5.0 deletes such a row like any key check, and so discards the correction.
 */
import { isSameWork } from '@holdfast/contract/internal';
import { keyName } from '../enqueue/dedupe-plan.js';
import { unexpiredHolders } from '../enqueue/expired-holders.js';
import { payloadOf } from '../rows/columns.js';
import { type CorrectedRow, correctedRow } from '../rows/correction-rows.js';
import { BATCH_ROWS } from '../rows/counts.js';
import type { EnqueuedRow, KeyRow, NewJobRow } from '../rows/enqueue-rows.js';
import type { LeaseKey, SettledRow } from '../rows/lease-rows.js';
import { markOf } from '../rows/marks.js';
import type { Queries, SqlDatabase } from '../statements.js';

/**
 * Fails or releases leases so that no claim finds a job before its correction is applied. Leases without corrections
 * need only the one statement.
 * @param end runs that statement
 */
export async function endLeases(
  queries: Queries | SqlDatabase,
  end: (queries: Queries, unlessCorrected: boolean) => Promise<readonly SettledRow[]>,
): Promise<readonly SettledRow[]> {
  const ended = await end(queries, true);
  if (ended.length > 0) return ended;
  const endAndCorrect = async (transaction: Queries): Promise<readonly SettledRow[]> => {
    const rows = await end(transaction, false);
    return rows[0] === undefined ? rows : rows.with(0, { ...rows[0], corrected: await correct(transaction, rows) });
  };
  return 'transaction' in queries ? queries.transaction(endAndCorrect) : endAndCorrect(queries);
}

/** Call in the transaction that has ended these leases. @returns the jobs that may have become claimable */
export async function correct(queries: Queries, ended: readonly LeaseKey[]): Promise<EnqueuedRow[]> {
  const numbers = new Set(ended.map(({ number }) => number));
  const starts: EnqueuedRow[] = [];
  for (const { number, ...key } of await queries.run('correctedJobs', [numbers.size + BATCH_ROWS])) {
    if (numbers.has(number)) starts.push(...((await applyOne(queries, number, key)) ?? []));
  }
  return starts;
}

/**
 * Processes one batch of the corrections that have outlasted their leases.
 * @param stored is called with the jobs that may have become claimable
 * @returns the number of jobs whose corrections were applied or discarded
 */
export async function applyCorrections(
  database: SqlDatabase,
  stored: (jobs: readonly EnqueuedRow[]) => void,
): Promise<number> {
  let count = 0;
  for (const { number, ...key } of await database.run('correctedJobs', [BATCH_ROWS])) {
    const starts = await database.transaction((queries) => applyOne(queries, number, key));
    if (starts === undefined) continue;
    count++;
    stored(starts);
  }
  return count;
}

/** Returns `undefined` if the correction has to wait, because its key is locked or its job is leased again. */
async function applyOne(queries: Queries, number: number, key: KeyRow): Promise<EnqueuedRow[] | undefined> {
  const locked = await queries.run('tryLockNames', ['key', [keyName(key.queue_id, key.key)]]);
  if (locked.length > 0) return undefined;
  const holders = await unexpiredHolders(queries, [key]);
  const own = holders.find((holder) => holder.number === number);
  if (own?.state === 'leased') return undefined;
  const isAlone = holders.every((holder) => holder === own);
  const job = isAlone && markOf(own?.group_position) !== 'working' ? await correctionOf(queries, number) : undefined;
  const starts =
    job && (await (own === undefined ? createIfDead(queries, number, job) : replace(queries, number, job)));
  if (job !== undefined && starts === undefined) return undefined;
  await queries.run('deleteCorrections', [number]);
  return starts ?? [];
}

/** Returns `undefined` if the latest correction is outdated, or only repeats its job. */
async function correctionOf(queries: Queries, number: number): Promise<CorrectedRow | undefined> {
  const [row] = await queries.run('latestCorrection', [number]);
  if (!row?.has_attempt || row.correction === null) return undefined;
  const [stored] = await queries.run('jobIdentity', [number]);
  const job = correctedRow(row.correction, row.called_at_ms, row.at_ms);
  return stored === undefined || isSameWork(workOf(job), workOf(stored)) ? undefined : job;
}

function workOf({ name, payload_text, payload_bytes }: Pick<NewJobRow, 'name' | 'payload_text' | 'payload_bytes'>) {
  return { name, payload: payloadOf(payload_text, payload_bytes) };
}

async function createIfDead(queries: Queries, number: number, corrected: CorrectedRow): Promise<EnqueuedRow[]> {
  const { group_position, ...job } = corrected;
  const [located] = await queries.run('locate', [[number]]);
  if (located?.state !== 'dead') return [];
  const [row] = await queries.run('enqueueKeyed', [[job]]);
  await takePosition(queries, row!.number, group_position);
  return [row!];
}

/** Returns `undefined` if the job is no longer waiting. */
async function replace(queries: Queries, number: number, corrected: CorrectedRow): Promise<EnqueuedRow[] | undefined> {
  const { group_position, ...job } = corrected;
  const [row] = await queries.run('replace', [[job], number, false]);
  if (row === undefined) return undefined;
  await takePosition(queries, number, group_position);
  // Even if the job is delayed, the next one of its former group can start now.
  return [{ ...row, waits_ms: 0 }, row];
}

async function takePosition(queries: Queries, number: number, position: number | undefined): Promise<void> {
  if (position !== undefined) await queries.run('moveToBack', [[number], [position]]);
}
