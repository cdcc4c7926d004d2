import type { StoreOpenError } from '@holdfast/contract';
import { foreignTablesError } from '@holdfast/sql-store';
import { damagedStoreError, pendingMigrations, type SchemaLocation } from '@holdfast/sql-store/internal';
import type { Queries } from '../connection/database.js';
import { MIGRATIONS, type Migration, OBJECT_NAMES, objectsOf } from '../migrations/index.js';
import { quoted } from '../sql/schema.js';

/**
 * Reads the catalog tables, which are always current. `to_regclass` uses the connection's cache, and would miss a
 * schema that another process created while this transaction waited. Schema tools do not drop functions, so one of
 * them shows that the schema has held a store.
 */
const CONTENTS = `
select coalesce((
    select json_agg(relname order by relname) from pg_class where relnamespace = n.oid and relname = any($2::text[])),
    '[]') as names,
  (select count(*) from pg_class c join pg_attribute a on a.attrelid = c.oid
    where c.relnamespace = n.oid and c.relname = 'migration' and a.attname in ('version', 'what', 'ran_at')
      and not a.attisdropped) = 3 as has_versions,
  exists (select from pg_proc where pronamespace = n.oid and proname = 'backoff_ms' and pronargs = 5) as has_functions
from pg_namespace n where n.nspname = $1`;

interface Contents {
  /** The objects that have the store's names. */
  readonly names: readonly string[];
  readonly has_versions: boolean;
  readonly has_functions: boolean;
}

/** @throws StoreOpenError if the schema requires a newer version, has foreign objects, or has lost tables or rows */
export async function missingMigrations(queries: Queries, where: SchemaLocation): Promise<readonly Migration[]> {
  const { schema, location } = where;
  const read = async (): Promise<Contents | undefined> =>
    (await queries.run<Contents>({ text: CONTENTS }, [schema, OBJECT_NAMES]))[0];
  const contents = await read();
  if (contents === undefined) return MIGRATIONS;
  if (!contents.has_versions) {
    if (contents.has_functions) throw damageError(where, 'dropped');
    if (contents.names.length > 0) throw foreignTablesError(location, schema, contents.names);
    return MIGRATIONS;
  }
  const rows = await queries.run<{ version: number }>({ text: `select version from ${quoted(schema)}.migration` });
  if (rows.length === 0 && contents.has_functions) throw damageError(where, 'truncated');
  const missing = pendingMigrations(MIGRATIONS, rows, where);
  // Another process may have run a migration since the first reading.
  const names = (await read())?.names ?? [];
  const created = MIGRATIONS.filter((migration) => !missing.includes(migration)).flatMap(objectsOf);
  const lost = created.filter((name) => !names.includes(name));
  if (lost.length > 0) throw damageError(where, 'dropped', lost);
  return missing;
}

export function damageError(
  where: SchemaLocation,
  damage: 'dropped' | 'truncated',
  names?: readonly string[],
): StoreOpenError {
  const reset = `drop the schema if it holds nothing else: DROP SCHEMA ${quoted(where.schema)} CASCADE`;
  return damagedStoreError(where, damage, reset, names);
}
