import { NOTICES_NAMESPACE } from '@holdfast/contract/internal';
import { insertNumbered, insertRows } from './inserts.js';
import { drawEndNumbers, NO_END } from './job-ends.js';
import { NO_JOB, NO_LEASE } from './job-tables.js';
import { SqlText, sql } from './sql-text.js';
import { changeWith, type StatementContext } from './statement-context.js';

/** The upper bits of `uuid_short()` start as the time at which the server started, and grow every 16.7 million calls. */
function incarnationBefore(carries: 0 | 1): SqlText {
  return sql`crc32(concat_ws(' ', @@server_id, @@hostname, @@port, (uuid_short() >> 24) - ${carries}))`;
}

/** Identifies this run of this server. */
const INCARNATION = incarnationBefore(0);
/** The same run before the latest carry. In a server's first seconds, that value can only be from an earlier run. */
const BEFORE_CARRY = sql`if(unix_timestamp() > (uuid_short() >> 24 & 4294967295) + 10, ${incarnationBefore(1)}, -1)`;

/**
 * The incarnation whose counters were last advanced is the `commits` of this stripe, in a namespace without entries. A
 * table of its own would need privileges that the application's user may lack.
 */
export const INCARNATION_STRIPE = { namespace: Buffer.from('holdfast.incarnation'), stripe: 0 };

/** Its `commits` is the time at which the counters were last advanced. */
export const SKIP_TIME_STRIPE = { ...INCARNATION_STRIPE, stripe: 1 };

function recorded({ namespace, stripe }: typeof INCARNATION_STRIPE): SqlText {
  return sql`(select commits from hf.entry_stripe where namespace = ${namespace} and stripe = ${stripe})`;
}

/** Selected along with other data, before a call draws job numbers or tokens. */
export const IS_NEW_INCARNATION = sql`(${recorded(INCARNATION_STRIPE)} in (${INCARNATION}, ${BEFORE_CARRY})) is not true as is_new_incarnation`;

export interface IncarnationRow {
  readonly is_new_incarnation: number;
}

/** How far a 64-bit counter is advanced if it is already ahead of the clock. */
const NUMBERS_SKIPPED = 2 ** 30;
const SMALL_IDS_SKIPPED = 1000;

/** Where a 64-bit counter continues: at the time in microseconds. */
function numberAfter(last: SqlText): SqlText {
  const time = sql`timestampdiff(microsecond, '1970-01-01', utc_timestamp(6))`;
  return sql`if(${last} < ${time}, ${time}, ${last} + ${NUMBERS_SKIPPED})`;
}

/** Where a 32-bit counter continues. */
export function smallIdAfter(last: SqlText): SqlText {
  return sql`greatest(${last} + ${SMALL_IDS_SKIPPED}, timestampdiff(second, '2025-01-01', utc_timestamp()))`;
}

const COUNTERS = {
  job: { column: 'number', placeholder: NO_JOB, after: numberAfter },
  lease: { column: 'token', placeholder: NO_LEASE, after: numberAfter },
  queue: { column: 'id', placeholder: {}, after: smallIdAfter },
};

/**
 * Advances a table's auto-increment counter past all values that an earlier incarnation can have issued, by inserting
 * and deleting placeholder rows. Counters never decrease and ignore rollbacks, so calls need no coordination.
 */
export async function skipUsedValues(db: StatementContext, name: keyof typeof COUNTERS): Promise<void> {
  const { column, placeholder, after } = COUNTERS[name];
  const table = `hf.${name}` as const;
  const row = { ...placeholder, name: Buffer.from(db.random.bytes(16)).toString('hex') };
  const remove = (value: number) =>
    db.rows(sql`delete from ${new SqlText(table)} where ${new SqlText(column)} = ${value} and name = ${row.name}`);
  const [drawn] = await insertNumbered(db, table, [row]);
  await remove(drawn!);
  const [next] = await db.rows<{ number: number }>(sql`select cast(${after(sql`${drawn!}`)} as signed) as number`);
  // A concurrent call may have passed this value already.
  await insertRows(db, table, [{ ...row, [column]: next!.number }], ' on duplicate key update name = name');
  await remove(next!.number);
}

/**
 * Advances the two counters whose values outlive their rows. A copy of only the rows, as a migration service or a
 * data-only dump makes, restarts each counter after the highest key that remains in its table.
 */
export async function restoreCounters(db: StatementContext): Promise<void> {
  // Plans take a change below the settled bound for an old one. Both new rows are changes that have moved no job.
  const { change, row } = await changeWith<{ bound: number }>(
    db,
    sql`, (select greatest(below, next_below) from hf.settled_changes) as bound`,
  );
  if (change.changedIn < row.bound) await db.rows(sql`insert ignore into hf.job_change (id) values (${row.bound})`);

  const [notice] = await db.rows<{ number: number }>(sql`
    select cast(max(entry_key) as signed) as number from hf.entry where namespace = ${Buffer.from(NOTICES_NAMESPACE)}`);
  if (!notice?.number || (await drawEndNumbers(db, 1))[0]! >= notice.number) return;
  const endNumber = notice.number + SMALL_IDS_SKIPPED;
  await insertRows(db, 'hf.ended', [{ ...NO_END, end_number: endNumber }]);
  await db.rows(sql`delete from hf.ended where end_number = ${endNumber}`);
}

interface IncarnationFacts extends IncarnationRow {
  readonly incarnation: number;
  readonly recorded: number | null;
  readonly skipped_at_ms: number | null;
}

export async function readIncarnation(db: StatementContext): Promise<IncarnationFacts> {
  const [row] = await db.rows<IncarnationFacts>(sql`
    select ${INCARNATION} as incarnation, ${IS_NEW_INCARNATION}, ${recorded(INCARNATION_STRIPE)} as recorded,
      ${recorded(SKIP_TIME_STRIPE)} as skipped_at_ms`);
  return row!;
}
