import { StoreOpenError } from '@holdfast/contract';
import { foreignTablesError } from '@holdfast/sql-store';
import { type Database, SERVER_NOW } from '../connection/database.js';
import { isDuplicateName } from '../connection/database-errors.js';
import type { Server } from '../connection/server-checks.js';
import { MIGRATIONS, type Migration, OBJECT_NAMES } from '../migrations/index.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StepContext } from '../sql/step-context.js';
import { withNamedLock } from './named-lock.js';
import type { Schema } from './schema.js';

export interface MigrationPlan {
  readonly database: Database;
  readonly server: Server;
  readonly schema: Schema;
}

/** Returns the SQL of these migrations as one script. */
export function migrationText(migrations: readonly Migration[], plan: MigrationPlan): string {
  const steps = migrations.map(({ version, what, statements }) => {
    const texts = [...statements, noted({ version, what })].map((text) => `${filledIn(text, plan).trim()};`);
    return [`-- ${version}: ${what}`, ...texts].join('\n');
  });
  return [...createTexts(plan).map((text) => `${text};`), ...steps].join('\n\n');
}

export function missingMigrations(plan: MigrationPlan): Promise<Migration[]> {
  return missing((query) => plan.database.runSql(query), plan);
}

/**
 * Upgrades the schema. A named lock makes concurrent processes wait for the first. DDL commits implicitly, so every
 * statement is idempotent, and an interrupted migration runs again from its start.
 * @returns the migrations that ran
 */
export function migrate(plan: MigrationPlan): Promise<readonly Migration[]> {
  const { database, schema } = plan;
  return database.connected((runSql) =>
    withNamedLock(runSql, schema.lock('migrate'), database.location, async () => {
      const migrations = await missing(runSql, plan);
      await runWithShortWaits(runSql, textsOf(migrations, plan));
      return migrations;
    }),
  );
}

/**
 * An ALTER TABLE waits for the open transactions that use its table, and all other statements wait behind it. It
 * therefore gives up after a second, and the migration is retried like any call that timed out on a lock.
 */
async function runWithShortWaits(runSql: StepContext['rows'], texts: readonly string[]): Promise<void> {
  await runSql(sql`set @holdfast_lock_wait = @@session.lock_wait_timeout, session lock_wait_timeout = 1`);
  try {
    for (const text of texts) await runSql(new SqlText(text)).catch(throwUnlessApplied);
  } finally {
    await runSql(sql`set session lock_wait_timeout = @holdfast_lock_wait`);
  }
}

function throwUnlessApplied(error: unknown): void {
  if (!isDuplicateName(error)) throw error;
}

/** Creates the table by which other processes recognize a store. @throws StoreOpenError as a migration would */
export async function createMigrationTable(runSql: StepContext['rows'], plan: MigrationPlan): Promise<void> {
  if (await hasMigrationTable(runSql, plan.schema)) return;
  await missing(runSql, plan);
  for (const text of createTexts(plan)) await runSql(new SqlText(text));
}

function textsOf(migrations: readonly Migration[], plan: MigrationPlan): string[] {
  if (migrations.length === 0) return [];
  const texts = migrations.flatMap((migration) => [...migration.statements, noted(migration)]);
  return [...createTexts(plan), ...texts.map((text) => filledIn(text, plan))];
}

function createTexts(plan: MigrationPlan): string[] {
  const { schema, server } = plan;
  const database = `create database if not exists ${schema.quotedDatabase} default character set utf8mb4 collate ${server.collation}`;
  return [
    ...(schema.prefix === '' ? [database] : []),
    filledIn(
      `create table if not exists hf.migration (version int primary key, what varchar(255) not null, ran_at_ms bigint not null)
engine = InnoDB default character set utf8mb4 collate %collation`,
      plan,
    ),
  ];
}

function noted({ version, what }: Pick<Migration, 'version' | 'what'>): string {
  return `insert ignore into hf.migration (version, what, ran_at_ms) values (${version}, '${what}', %now)`;
}

function filledIn(text: string, { schema, server }: MigrationPlan): string {
  return schema.qualify(text.replaceAll('%collation', server.collation).replaceAll('%now', SERVER_NOW.text));
}

/** @throws StoreOpenError if the schema is from a newer version, or has foreign tables with the store's names */
async function missing(runSql: StepContext['rows'], { schema, database }: MigrationPlan): Promise<Migration[]> {
  const tables = OBJECT_NAMES.map((name) => schema.prefix + name);
  const found = await runSql<{ name: string }>(sql`
    select table_name as name from information_schema.tables
    where table_schema = ${schema.database} and table_name in (${tables}) order by table_name`);
  if (found.length === 0) return [...MIGRATIONS];
  const names = found.map(({ name }) => name);
  if (!(await hasMigrationTable(runSql, schema))) throw foreignTablesError(database.location, schema.database, names);
  const rows = await runSql<{ version: number }>(new SqlText(schema.qualify('select version from hf.migration')));
  const newest = Math.max(0, ...rows.map(({ version }) => version));
  const known = MIGRATIONS.at(-1)?.version ?? 0;
  if (newest > known) {
    const problem = `schema ${schema.name} is at version ${newest}, but this package only supports up to ${known}. Upgrade the package`;
    throw new StoreOpenError(database.location, `${problem}, or use a different schema. Nothing was changed.`);
  }
  return MIGRATIONS.filter(({ version }) => !rows.some((row) => row.version === version));
}

/** The query names both the database and the table, because otherwise the server opens every table. */
export async function hasMigrationTable(runSql: StepContext['rows'], { database, prefix }: Schema): Promise<boolean> {
  const columns = await runSql(sql`
    select 1 from information_schema.columns where table_schema = ${database} and table_name = ${`${prefix}migration`}
      and column_name in ('version', 'what', 'ran_at_ms')`);
  return columns.length === 3;
}
