import { StoreOpenError } from '@holdfast/contract';
import { foreignTablesError } from '@holdfast/sql-store';
import type { Queries } from './connection/database.js';
import { SYSTEM_ID } from './connection/diagnostics.js';
import { MIGRATIONS, type Migration, OBJECT_NAMES } from './migrations/index.js';
import { inSchema, quoted } from './sql/schema.js';

/** What it takes to bring a schema up to date. */
export interface Upgrade {
  /** An existing schema is not created again, because the role may lack that privilege. */
  readonly hasSchema: boolean;
  readonly missing: readonly Migration[];
}

const CREATE_SCHEMA = 'create schema if not exists %s;';
const CREATE_MIGRATION =
  'create table if not exists hf.migration (version int4 primary key, what text not null, ran_at timestamptz not null default now());';

/**
 * Reads the catalog tables, which are always current. `to_regclass` uses the connection's cache, and would miss a
 * schema that another process created while this transaction waited.
 */
const FOUND = `
select c.relname::text as name, (
  select count(*) from pg_attribute a
  where a.attrelid = c.oid and a.attname in ('version', 'what', 'ran_at') and not a.attisdropped) = 3 as has_versions
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where n.nspname = $1 and c.relname = any($2::text[]) order by c.relname`;
const HAS_SCHEMA = 'select 1 from pg_namespace where nspname = $1';

export interface MigrationTarget {
  readonly schema: string;
  readonly location: string;
  /** `null` if the role cannot read it. */
  readonly systemId: string | null;
}

/** Returns the SQL of the upgrade, or an empty string if the schema is up to date. */
export function upgradeText({ hasSchema, missing }: Upgrade, { schema, systemId }: MigrationTarget): string {
  if (missing.length === 0) return '';
  const steps = missing.map(
    ({ version, what, sql }) =>
      `-- ${version}: ${what}\n${sql.trim()}\ninsert into hf.migration (version, what) values (${version}, '${what}');`,
  );
  const made = hasSchema ? CREATE_MIGRATION : `${CREATE_SCHEMA.replace('%s', quoted(schema))}\n${CREATE_MIGRATION}`;
  const text = inSchema([made, ...steps].join('\n\n'), schema).trim();
  // The first open replaces this placeholder, as it would the identifier of another server.
  return systemId === null ? text.replace(SYSTEM_ID, "'0'") : text;
}

/** @throws StoreOpenError if the schema is from a newer version, or has foreign objects with the store's names */
export async function neededUpgrade(queries: Queries, schema: string, location: string): Promise<Upgrade> {
  const found = await queries.run<{ name: string; has_versions: boolean }>({ text: FOUND }, [schema, OBJECT_NAMES]);
  const isOwn = found.some(({ name, has_versions }) => name === 'migration' && has_versions);
  if (isOwn) return { hasSchema: true, missing: await pendingMigrations(queries, schema, location) };
  if (found.length > 0)
    throw foreignTablesError(
      location,
      schema,
      found.map(({ name }) => name),
    );
  return { hasSchema: (await queries.run({ text: HAS_SCHEMA }, [schema])).length > 0, missing: MIGRATIONS };
}

async function pendingMigrations(queries: Queries, schema: string, location: string): Promise<Migration[]> {
  const rows = await queries.run<{ version: number }>({ text: `select version from ${quoted(schema)}.migration` });
  const newest = Math.max(0, ...rows.map(({ version }) => version));
  const known = MIGRATIONS.at(-1)?.version ?? 0;
  if (newest > known) {
    const problem = `schema ${schema} is at version ${newest}, but this package only supports up to ${known}. Upgrade the package`;
    throw new StoreOpenError(location, `${problem}, or use a different schema. Nothing was changed.`);
  }
  return MIGRATIONS.filter(({ version }) => !rows.some((row) => row.version === version));
}

/**
 * Upgrades the schema inside the given transaction. An advisory lock makes concurrent processes wait for the first.
 * @returns the SQL that ran
 */
export async function migrate(queries: Queries, target: MigrationTarget): Promise<string> {
  const { schema, location } = target;
  await queries.run({ text: 'select pg_advisory_xact_lock(hashtextextended($1, 0))' }, [`holdfast migrates ${schema}`]);
  const text = upgradeText(await neededUpgrade(queries, schema, location), target);
  if (text !== '') await queries.run({ text });
  return text;
}
