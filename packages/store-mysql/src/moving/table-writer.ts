import type { StoreIdentity } from '@holdfast/contract/moving';
import type { TableName, TableRow, TableWriter } from '@holdfast/sql-store';
import { insertRows, type NewRow } from '../sql/inserts.js';
import { insertDeaths, NO_END } from '../sql/job-ends.js';
import { NO_JOB, NO_LEASE } from '../sql/job-tables.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';

type Rows = readonly TableRow[];

/** The tables whose layout differs from the shared one. Imported jobs get change 0, so every snapshot includes them. */
const INSERTS: Partial<Record<TableName, (db: StatementContext, rows: Rows) => Promise<void>>> = {
  ready: (db, rows) => insertRows(db, 'hf.ready', rows.map(placed)),
  scheduled: (db, rows) => insertRows(db, 'hf.scheduled', rows.map(placed)),
  lease: (db, rows) => insertRows(db, 'hf.lease', rows.map(placed)),
  async ended(db, rows) {
    await insertRows(
      db,
      'hf.ended',
      rows.map(({ error_kind: _, ...row }) => placed(row)),
    );
    await insertDeaths(
      db,
      rows
        .filter(({ error_kind }) => error_kind !== null)
        .map(placed)
        .map(death),
    );
  },
  death_count: (db, rows) => insertRows(db, 'hf.death_kind', deathKinds(rows)),
  key_check: (db, rows) => insertRows(db, 'hf.key_check', rows.map(keyed)),
  key_holder: (db, rows) => insertRows(db, 'hf.key_holder', rows.map(keyed)),
  key_window: (db, rows) => insertRows(db, 'hf.key_window', rows.map(keyed)),
  note: (db, rows) =>
    insertRows(
      db,
      'hf.note',
      rows.map(({ lines = null, ...row }) => ({ ...row, log_lines: lines })),
    ),
};

function placed(row: TableRow): TableRow {
  const group_position = row.group_position ?? (row.group_key === null ? null : (row.number ?? null));
  return { ...row, group_position, changed_in: 0 };
}

function keyed({ key = null, ...row }: TableRow): NewRow {
  return { ...row, dedupe_key: key };
}

function death({
  number,
  error_kind,
  queue_id,
  name,
  group_key,
  group_position,
  end_number,
  ended_at_ms,
}: TableRow): NewRow {
  const died = {
    number,
    kind: error_kind,
    queue_id,
    name,
    group_key,
    group_position,
    end_number,
    died_at_ms: ended_at_ms,
  };
  return died as NewRow;
}

/** MySQL counts dead jobs at query time, so it needs only one row per fingerprint. */
function deathKinds(rows: Rows): NewRow[] {
  const kinds = new Map(
    rows.map(({ fingerprint = null, error_class = null, message = null, frame = null }) => [
      fingerprint,
      { kind: fingerprint, error_class, message, frame },
    ]),
  );
  return [...kinds.values()];
}

export function tableWriter(db: StatementContext, atMs: number): TableWriter {
  return {
    atMs,
    async addQueues(names) {
      await insertRows(
        db,
        'hf.queue',
        names.map((name) => ({ name })),
      );
      const rows = await db.rows<{ id: number; name: string }>(
        sql`select id, name from hf.queue where name in (${names})`,
      );
      return new Map(rows.map(({ id, name }) => [name, id]));
    },
    insert: (table, rows) => INSERTS[table]?.(db, rows) ?? insertRows(db, `hf.${table}`, rows),
    async pause(
      queueId,
      { paused_since_ms = null, paused_until_ms = null, paused_actor = null, paused_reason = null },
    ) {
      await db.rows(sql`
        update hf.queue set paused_since_ms = ${paused_since_ms}, paused_until_ms = ${paused_until_ms},
          paused_actor = ${paused_actor}, paused_reason = ${paused_reason} where id = ${queueId}`);
    },
    async become({ storeId, nextNumber, nextToken, nextEnd }: StoreIdentity) {
      await db.rows(sql`update hf.meta set store_id = ${storeId}, opened = 1`);
      await advanceCounter(db, 'job', 'number', nextNumber, NO_JOB);
      await advanceCounter(db, 'lease', 'token', nextToken, NO_LEASE);
      await advanceCounter(db, 'ended', 'end_number', nextEnd, NO_END);
    },
  };
}

/**
 * Advances an auto-increment counter by inserting and deleting a row, because ALTER TABLE would commit the import. The
 * server never reuses a lower value, even after a restart.
 */
async function advanceCounter(
  db: StatementContext,
  table: string,
  column: string,
  next: number,
  row: NewRow,
): Promise<void> {
  const last = next - 1;
  const [where, name] = [new SqlText(`hf.${table}`), new SqlText(column)];
  const reached = await db.rows(sql`select 1 from ${where} where ${name} >= ${last} limit 1`);
  if (last === 0 || reached.length > 0) return;
  await insertRows(db, `hf.${table}`, [{ [column]: last, ...row }]);
  await db.rows(sql`delete from ${where} where ${name} = ${last}`);
}
