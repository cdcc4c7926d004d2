import { insertNumbered, insertRows } from './inserts.js';
import { NO_JOB, NO_LEASE } from './job-tables.js';
import { SqlText, sql } from './sql-text.js';
import type { StatementContext } from './statement-context.js';

/** Identifies this run of this server. The upper bits of `uuid_short()` are the time at which the server started. */
const INCARNATION = sql`crc32(concat_ws(' ', @@server_id, @@hostname, @@port, uuid_short() >> 24))`;

/**
 * The incarnation whose counters were last advanced is the `commits` of this stripe, in a namespace without entries. A
 * table of its own would need privileges that the application's user may lack.
 */
export const INCARNATION_STRIPE = { namespace: Buffer.from('holdfast.incarnation'), stripe: 0 };

/** Its `commits` is the time at which the counters were last advanced. */
export const SKIP_TIME_STRIPE = { ...INCARNATION_STRIPE, stripe: 1 };

/** Selected along with other data, before a call draws job numbers or tokens. */
export const IS_NEW_INCARNATION = sql`not (${INCARNATION} <=> (
  select commits from hf.entry_stripe where namespace = ${INCARNATION_STRIPE.namespace} and stripe = 0)) as is_new_incarnation`;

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
  const table = `hf.${name}`;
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

export async function readIncarnation(
  db: StatementContext,
): Promise<IncarnationRow & { readonly incarnation: number }> {
  const [row] = await db.rows<IncarnationRow & { incarnation: number }>(
    sql`select ${INCARNATION} as incarnation, ${IS_NEW_INCARNATION}`,
  );
  return row!;
}
