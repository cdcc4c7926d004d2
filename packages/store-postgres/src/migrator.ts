import { foreignTablesError } from '@holdfast/sql-store';
import {
  MIGRATION_TIMEOUT_MS,
  pendingMigrations,
  recordedVersion,
  type StoreLogger,
  withProgress,
} from '@holdfast/sql-store/internal';
import type { Database, Queries } from './connection/database.js';
import { SYSTEM_ID } from './connection/diagnostics.js';
import { MIGRATIONS, type Migration, OBJECT_NAMES } from './migrations/index.js';
import { inSchema, quoted } from './sql/schema.js';

/** What it takes to bring a schema up to date. */
export interface Upgrade {
  /** An existing schema is not created again, because the role may lack that privilege. */
  readonly hasSchema: boolean;
  readonly missing: readonly Migration[];
}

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
const LOCK = 'select pg_advisory_xact_lock(hashtextextended($1, 0))';
const HAS_SCHEMA = 'select 1 from pg_namespace where nspname = $1';

export interface MigrationTarget {
  readonly schema: string;
  readonly location: string;
  /** `null` if the role cannot read it. */
  readonly systemId: string | null;
}

/** Returns the SQL of the upgrade, or an empty string if the schema is up to date. */
export function upgradeText(upgrade: Upgrade, target: MigrationTarget): string {
  if (upgrade.missing.length === 0) return '';
  return [setupText(upgrade, target), ...upgrade.missing.map((migration) => migrationText(migration, target))].join(
    '\n\n',
  );
}

function setupText({ hasSchema }: Upgrade, { schema }: MigrationTarget): string {
  const table = inSchema(CREATE_MIGRATION, schema);
  return hasSchema ? table : `create schema if not exists ${quoted(schema)};\n${table}`;
}

function migrationText(migration: Migration, { schema, systemId }: MigrationTarget): string {
  const { version, what, sql } = migration;
  const record = `insert into hf.migration (version, what) values (${recordedVersion(migration)}, '${what}');`;
  const text = inSchema(`-- ${version}: ${what}\n${sql.trim()}\n${record}`, schema);
  // The first open replaces this placeholder, as it would the identifier of another server.
  return systemId === null ? text.replace(SYSTEM_ID, "'0'") : text;
}

/** @throws StoreOpenError if the schema requires a newer version, or has foreign objects with the store's names */
export async function neededUpgrade(queries: Queries, schema: string, location: string): Promise<Upgrade> {
  const found = await queries.run<{ name: string; has_versions: boolean }>({ text: FOUND }, [schema, OBJECT_NAMES]);
  const isOwn = found.some(({ name, has_versions }) => name === 'migration' && has_versions);
  if (isOwn) {
    const rows = await queries.run<{ version: number }>({ text: `select version from ${quoted(schema)}.migration` });
    return { hasSchema: true, missing: pendingMigrations(MIGRATIONS, rows, { schema, location }) };
  }
  if (found.length > 0)
    throw foreignTablesError(
      location,
      schema,
      found.map(({ name }) => name),
    );
  return { hasSchema: (await queries.run({ text: HAS_SCHEMA }, [schema])).length > 0, missing: MIGRATIONS };
}

/**
 * Upgrades the schema in one transaction. An advisory lock makes concurrent processes wait for the first.
 * @returns the SQL that ran
 */
export function migrate(database: Database, target: MigrationTarget, logger: StoreLogger): Promise<string> {
  const { schema, location } = target;
  return withProgress(schema, logger, (starting) =>
    database.withCallTimeout(MIGRATION_TIMEOUT_MS).transaction(async (queries) => {
      await queries.run({ text: `set local statement_timeout = ${MIGRATION_TIMEOUT_MS}` });
      await queries.run({ text: LOCK }, [`holdfast migrates ${schema}`]);
      const upgrade = await neededUpgrade(queries, schema, location);
      if (upgrade.missing.length > 0) await queries.run({ text: setupText(upgrade, target) });
      for (const migration of upgrade.missing) {
        starting(migration);
        await queries.run({ text: migrationText(migration, target) });
      }
      return upgradeText(upgrade, target);
    }),
  );
}
