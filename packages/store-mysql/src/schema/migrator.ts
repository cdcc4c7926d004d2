import { processEnvironment } from '@holdfast/contract/internal';
import { MIGRATION_TIMEOUT_MS, recordedVersion, type StoreLogger, withProgress } from '@holdfast/sql-store/internal';
import { type Database, SERVER_NOW } from '../connection/database.js';
import { isDenied, isDuplicateName, mysqlErrors } from '../connection/database-errors.js';
import type { Server } from '../connection/server-checks.js';
import { NAMES } from '../migrations/0007-names.js';
import type { Migration } from '../migrations/index.js';
import type { Schema } from '../sql/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';
import { damageError, hasMigrationTable, missing, wasTruncated } from './inspection.js';
import { withNamedLock } from './named-lock.js';

export interface MigrationPlan {
  readonly database: Database;
  readonly server: Server;
  readonly schema: Schema;
}

/**
 * For each kind of statement in a migration, an invalid one that needs the same privilege on the same table. The server
 * checks privileges first, so its error shows whether the real statement is allowed, and nothing changes either way.
 * `information_schema` cannot tell, because it omits the privileges of roles.
 */
const PRIVILEGE_PROBES: readonly (readonly [statement: RegExp, probe: string])[] = [
  [/^create table if not exists (hf\.\w+).*/s, 'create table $1 (privilege_check int, privilege_check int)'],
  [/^alter table (hf\.\w+).*/s, 'alter table $1 alter column privilege_check set default 0'],
  [/^insert ignore into (hf\.\w+).*/s, 'insert into $1 (privilege_check) values (0)'],
];

/** Returns the SQL of these migrations as one script. */
export function migrationText(migrations: readonly Migration[], plan: MigrationPlan): string {
  const scripts = withRecords(migrations).map(({ version, what, statements }) => {
    const texts = statements.map((text) => `${filledIn(text, plan).trim()};`);
    return [`-- ${version}: ${what}`, ...texts].join('\n');
  });
  return [...createTexts(plan).map((text) => `${text};`), ...scripts].join('\n\n');
}

export function missingMigrations(plan: MigrationPlan): Promise<Migration[]> {
  return missing((query) => plan.database.runSql(query), plan);
}

/** Those of the missing migrations that are optional and would delay the boot, because the store is large. */
export async function slowMigrations(
  { database, schema }: MigrationPlan,
  migrations: readonly Migration[],
): Promise<Migration[]> {
  const indexing = migrations[0]?.version === 1 ? [] : migrations.filter(({ statements }) => statements === NAMES);
  if (indexing.length === 0) return [];
  const beyond = await database.runSql(new SqlText(schema.qualify('select 1 from hf.job limit 1 offset 50000')));
  return beyond.length === 0 ? [] : indexing;
}

/**
 * Upgrades the schema. A named lock makes concurrent processes wait for the first. DDL commits implicitly, so every
 * statement is idempotent, and an interrupted upgrade runs again from its start.
 * @returns the migrations that ran
 */
export function migrate(
  plan: MigrationPlan,
  logger: StoreLogger,
  skipped: readonly Migration[] = [],
): Promise<readonly Migration[]> {
  const { database, schema } = plan;
  return withProgress(schema.name, logger, (starting) =>
    database.withCallTimeout(MIGRATION_TIMEOUT_MS).connected((runSql) =>
      withNamedLock(runSql, schema.lock('migrate'), database.location, async () => {
        const migrations = (await missing(runSql, plan)).filter((migration) => !skipped.includes(migration));
        if (migrations[0]?.version === 1 && (await wasTruncated(runSql, schema))) {
          if (processEnvironment().kind === 'deployed') throw damageError(plan, 'truncated');
          logger.warn(
            `The store's tables in schema ${schema.name} were truncated, so it starts afresh, without its jobs.`,
          );
        }
        if (migrations.length > 0) await withShortWaits(runSql, () => apply(runSql, migrations, plan, starting));
        return migrations;
      }),
    ),
  );
}

async function apply(
  runSql: StatementContext['rows'],
  migrations: readonly Migration[],
  plan: MigrationPlan,
  starting: (migration: Migration) => void,
): Promise<void> {
  const recorded = withRecords(migrations);
  await checkPrivileges(
    runSql,
    recorded.flatMap(({ statements }) => statements),
  );
  for (const text of createTexts(plan)) await runSql(new SqlText(text));
  for (const migration of recorded) {
    starting(migration);
    for (const text of migration.statements) await runSql(new SqlText(filledIn(text, plan))).catch(throwUnlessApplied);
  }
}

/**
 * An ALTER TABLE waits for the open transactions that use its table, and all other statements wait behind it. It
 * therefore gives up after a second, and the migration is retried like any call that timed out on a lock.
 */
async function withShortWaits(runSql: StatementContext['rows'], work: () => Promise<void>): Promise<void> {
  await runSql(sql`set @holdfast_lock_wait = @@session.lock_wait_timeout, session lock_wait_timeout = 1`);
  try {
    await work();
  } finally {
    await runSql(sql`set session lock_wait_timeout = @holdfast_lock_wait`);
  }
}

function throwUnlessApplied(error: unknown): void {
  if (!isDuplicateName(error)) throw error;
}

/** Creates the table by which other processes recognize a store. @throws StoreOpenError as a migration would */
export async function createMigrationTable(runSql: StatementContext['rows'], plan: MigrationPlan): Promise<void> {
  if (await hasMigrationTable(runSql, plan.schema)) return;
  await missing(runSql, plan);
  for (const text of createTexts(plan)) await runSql(new SqlText(text));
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

/**
 * Adds the statements that record the migrations. An upgrade records them all in its last statement, so the previous
 * release still opens the schema if the upgrade stops halfway. A new schema has no previous release.
 */
function withRecords(migrations: readonly Migration[]): Migration[] {
  if (migrations[0]?.version === 1) return migrations.map((migration) => recording(migration, [migration]));
  return migrations.map((migration) =>
    migration === migrations.at(-1) ? recording(migration, migrations) : migration,
  );
}

function recording(migration: Migration, done: readonly Migration[]): Migration {
  const rows = done.map((migration) => `(${recordedVersion(migration)}, '${migration.what}', %now)`);
  const record = `insert ignore into hf.migration (version, what, ran_at_ms) values ${rows.join(', ')}`;
  return { ...migration, statements: [...migration.statements, record] };
}

function filledIn(text: string, { schema, server }: MigrationPlan): string {
  return schema.qualify(text.replaceAll('%collation', server.collation).replaceAll('%now', SERVER_NOW.text));
}

/** @throws the server's error if the user may not run one of the statements */
async function checkPrivileges(runSql: StatementContext['rows'], statements: readonly string[]): Promise<void> {
  for (const probe of new Set(statements.map(probeFor))) {
    await runSql(new SqlText(probe)).catch((error: unknown) => {
      if (isDenied(error) || !mysqlErrors.isRefusal(error)) throw error;
    });
  }
}

function probeFor(statement: string): string {
  const found = PRIVILEGE_PROBES.find(([pattern]) => pattern.test(statement));
  if (found === undefined) throw new Error(`Add a privilege probe for this statement of a migration: ${statement}`);
  return statement.replace(...found);
}
