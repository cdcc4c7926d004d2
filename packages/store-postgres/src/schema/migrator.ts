import { StoreFailedError } from '@holdfast/contract';
import { realTime } from '@holdfast/contract/internal';
import { MIGRATION_TIMEOUT_MS, recordedVersion, type StoreLogger, withProgress } from '@holdfast/sql-store/internal';
import type { Database, Queries } from '../connection/database.js';
import { SYSTEM_ID } from '../connection/diagnostics.js';
import { MIGRATIONS, type Migration } from '../migrations/index.js';
import { inSchema, quoted } from '../sql/schema.js';
import { missingMigrations } from './inspection.js';
import { lockForUpgrade } from './upgrade-locks.js';

/** What it takes to bring a schema up to date. */
export interface Upgrade {
  /** An existing schema is not created again, because the role may lack that privilege. */
  readonly hasSchema: boolean;
  readonly missing: readonly Migration[];
  /** Those of the missing migrations that would block the store for long if they ran in a transaction. */
  readonly concurrent: readonly Migration[];
}

const CREATE_MIGRATION =
  'create table if not exists hf.migration (version int4 primary key, what text not null, ran_at timestamptz not null default now());';

const LOCK = 'select pg_advisory_xact_lock(hashtextextended($1, 0))';
const TRY_LOCK = 'select where pg_try_advisory_xact_lock(hashtextextended($1, 0))';
const QUERY_CANCELED = '57014';
const LOCK_POLL_MS = 500;
/** A store can open without its optional migrations, so they delay the boot less. */
const TABLE_LOCK_TIMEOUT_MS = { required: 20_000, optional: 5000 };
/** Indexing fewer jobs takes a fraction of a second. */
const IS_LARGE = 'select from hf.job offset 50000 limit 1';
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
  const concurrent = upgrade.concurrent.map((migration) =>
    [
      `-- ${migration.version}: ${migration.what} (run each statement outside a transaction)`,
      ...concurrentStatements(migration, target),
    ].join('\n'),
  );
  const texts = transactional(upgrade).map((migration) => migrationText(migration, target));
  return [setupText(upgrade, target), ...texts, ...concurrent].join('\n\n');
}

export function transactional({ missing, concurrent }: Upgrade): Migration[] {
  return missing.filter((migration) => !concurrent.includes(migration));
}

function concurrentStatements(migration: Migration, { schema }: MigrationTarget): string[] {
  const statements = Object.entries(migration.indexes ?? {}).flatMap(([name, on]) => [
    `drop index concurrently if exists hf.${name};`,
    `create index concurrently ${name} on ${on};`,
  ]);
  return [...statements, recordText(migration)].map((text) => inSchema(text, schema));
}

function recordText(migration: Migration): string {
  return `insert into hf.migration (version, what) values (${recordedVersion(migration)}, '${migration.what}');`;
}

function setupText(upgrade: Upgrade, { schema }: MigrationTarget): string {
  const text = inSchema([CREATE_MIGRATION, ...lockStatements(transactional(upgrade))].join('\n'), schema);
  return upgrade.hasSchema ? text : `create schema if not exists ${quoted(schema)};\n${text}`;
}

/**
 * Takes the locks of all migrations together. A migration that took its own could wait for a call that is itself
 * waiting for the locks of an earlier migration, which are held until the commit.
 */
function lockStatements(migrations: readonly Migration[]): string[] {
  const tables = new Set(migrations.flatMap(({ locks = [] }) => locks));
  const isNewStore = migrations[0] === MIGRATIONS[0];
  if (isNewStore || tables.size === 0) return [];
  const kind = migrations.every(({ ifSkipped }) => ifSkipped) ? 'optional' : 'required';
  return [lockForUpgrade([...tables], TABLE_LOCK_TIMEOUT_MS[kind])];
}

function migrationText(migration: Migration, { schema, systemId }: MigrationTarget): string {
  const { version, what, sql } = migration;
  const text = inSchema(`-- ${version}: ${what}\n${sql.trim()}\n${recordText(migration)}`, schema);
  // The first open replaces this placeholder, as it would the identifier of another server.
  return systemId === null ? text.replace(SYSTEM_ID, "'0'") : text;
}

/** @throws StoreOpenError as `missingMigrations` does */
export function neededUpgrade(database: Database, schema: string, location: string): Promise<Upgrade> {
  // The table of jobs stays locked for as long as another process migrates it.
  const runOnJobs = (text: string) => longTransaction(database, (queries) => queries.run({ text }));
  return readUpgrade(database, schema, location, runOnJobs);
}

async function readUpgrade(
  queries: Queries,
  schema: string,
  location: string,
  runOnJobs = (text: string) => queries.run({ text }),
): Promise<Upgrade> {
  const missing = await missingMigrations(queries, { schema, location });
  if (missing[0] === MIGRATIONS[0]) {
    return { hasSchema: (await queries.run({ text: HAS_SCHEMA }, [schema])).length > 0, missing, concurrent: [] };
  }
  const indexing = missing.filter(({ indexes }) => indexes);
  const isLarge = indexing.length > 0 && (await runOnJobs(inSchema(IS_LARGE, schema))).length > 0;
  return { hasSchema: true, missing, concurrent: isLarge ? indexing : [] };
}

/**
 * Upgrades the schema in one transaction. An advisory lock makes concurrent processes wait for the first.
 * @returns the upgrade, whose `concurrent` migrations are left to `buildIndexes`
 */
export function migrate(database: Database, target: MigrationTarget, logger: StoreLogger): Promise<Upgrade> {
  const { schema, location } = target;
  return withProgress(schema, logger, (starting) =>
    longTransaction(database, async (queries) => {
      await queries.run({ text: LOCK }, [`holdfast migrates ${schema}`]);
      const upgrade = await readUpgrade(queries, schema, location);
      if (upgrade.missing.length > 0) await queries.run({ text: setupText(upgrade, target) });
      for (const migration of transactional(upgrade)) {
        starting(migration);
        await queries.run({ text: migrationText(migration, target) });
      }
      return upgrade;
    }),
  );
}

/** Runs `work` in a transaction whose statements may take as long as a migration's. */
export function longTransaction<Result>(
  database: Database,
  work: (queries: Queries) => Promise<Result>,
): Promise<Result> {
  return database.withCallTimeout(MIGRATION_TIMEOUT_MS).transaction(async (queries) => {
    await queries.run({ text: `set local statement_timeout = ${MIGRATION_TIMEOUT_MS}` });
    return work(queries);
  });
}

/**
 * Runs the `concurrent` migrations, while a transaction on a second connection excludes other processes. A build waits
 * for every older snapshot, so that transaction must hold none, and must end at once if it does not get its lock.
 */
export function buildIndexes(database: Database, target: MigrationTarget, logger: StoreLogger): Promise<void> {
  const { schema, location } = target;
  const builder = database.withCallTimeout(MIGRATION_TIMEOUT_MS);
  const build = async (guard: Queries, starting: (migration: Migration) => void) => {
    if ((await guard.run({ text: TRY_LOCK }, [`holdfast indexes ${schema}`])).length === 0) return false;
    // A statement with parameters keeps its snapshot until the next statement.
    await guard.run({ text: 'select' });
    const { missing } = await neededUpgrade(builder, schema, location);
    for (const migration of missing.filter(({ indexes }) => indexes)) {
      starting(migration);
      for (const text of concurrentStatements(migration, target)) await builder.run({ text }).catch(explainTimeout);
    }
    return true;
  };
  return withProgress(schema, logger, async (starting) => {
    while (!(await database.transaction((guard) => build(guard, starting), { idleMsMax: 0 }))) {
      await new Promise<void>((resolve) => realTime.setTimeout(resolve, LOCK_POLL_MS));
    }
  });
}

/** The store does not change the timeout itself, because behind a pooler that would affect other clients. */
function explainTimeout(error: unknown): never {
  if (!(error instanceof StoreFailedError) || Object(error.cause).code !== QUERY_CANCELED) throw error;
  const advice = 'Migrate again with options=-c%20statement_timeout%3D0 in the connection string.';
  throw new StoreFailedError('rejected', `An index build was cancelled. ${error.detail} ${advice}`);
}
