import type { StoreOpenError } from '@holdfast/contract';
import { foreignTablesError } from '@holdfast/sql-store';
import { damagedStoreError, pendingMigrations } from '@holdfast/sql-store/internal';
import type { Database } from '../connection/database.js';
import { MIGRATIONS, type Migration, OBJECT_NAMES, tablesOf } from '../migrations/index.js';
import type { Schema } from '../sql/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';

type RunSql = StatementContext['rows'];

interface Place {
  readonly database: Pick<Database, 'location'>;
  readonly schema: Schema;
}

/** No application has a table of this name. The first migration creates it after it has written the store's id. */
const OWN_TABLE = 'settled_changes';

/**
 * Returns the migrations that the schema lacks.
 * @throws StoreOpenError if the schema requires a newer version, has foreign tables, or has lost tables
 */
export async function missing(runSql: RunSql, place: Place): Promise<Migration[]> {
  const { schema, database } = place;
  const found = await tablesIn(runSql, schema);
  if (found.length === 0) return [...MIGRATIONS];
  if (!(await hasMigrationTable(runSql, schema))) {
    if (found.includes(schema.prefix + OWN_TABLE)) throw damageError(place, 'dropped', ['migration']);
    throw foreignTablesError(database.location, schema.database, found);
  }
  const rows = await runSql<{ version: number }>(new SqlText(schema.qualify('select version from hf.migration')));
  const pending = pendingMigrations(MIGRATIONS, rows, { schema: schema.name, location: database.location });
  // Another process may have run a migration since the first reading.
  const tables = await tablesIn(runSql, schema);
  const created = MIGRATIONS.filter((migration) => !pending.includes(migration)).flatMap(tablesOf);
  const lost = created.filter((name) => !tables.includes(schema.prefix + name));
  if (lost.length > 0) throw damageError(place, 'dropped', lost);
  return pending;
}

/** Tells an emptied store from one whose first migration was interrupted. */
export async function wasTruncated(runSql: RunSql, schema: Schema): Promise<boolean> {
  const tables = await tablesIn(runSql, schema);
  if (!['meta', OWN_TABLE].every((name) => tables.includes(schema.prefix + name))) return false;
  return (await runSql(new SqlText(schema.qualify('select 1 from hf.meta')))).length === 0;
}

export function damageError(
  { database, schema }: Place,
  damage: 'dropped' | 'truncated',
  names?: readonly string[],
): StoreOpenError {
  const reset =
    schema.prefix === ''
      ? `drop the schema if it holds nothing else: DROP DATABASE ${schema.quotedDatabase}`
      : `drop the remaining tables ${schema.name}`;
  return damagedStoreError({ schema: schema.name, location: database.location }, damage, reset, names);
}

/** The query names both the database and the table, because otherwise the server opens every table. */
export async function hasMigrationTable(runSql: RunSql, { database, prefix }: Schema): Promise<boolean> {
  const columns = await runSql(sql`
    select 1 from information_schema.columns where table_schema = ${database} and table_name = ${`${prefix}migration`}
      and column_name in ('version', 'what', 'ran_at_ms')`);
  return columns.length === 3;
}

/** The existing tables that have the store's names. */
async function tablesIn(runSql: RunSql, { database, prefix }: Schema): Promise<string[]> {
  const rows = await runSql<{ name: string }>(sql`
    select table_name as name from information_schema.tables
    where table_schema = ${database} and table_name in (${OBJECT_NAMES.map((name) => prefix + name)}) order by table_name`);
  return rows.map(({ name }) => name);
}
