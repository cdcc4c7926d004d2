import { StoreOpenError } from '@holdfast/contract';
import { processEnvironment } from '@holdfast/contract/internal';
import { DEFAULT_SCHEMA } from '@holdfast/sql-store';
import type { StoreLogger } from '@holdfast/sql-store/internal';
import type { Database } from '../connection/database.js';
import { isDenied, mysqlErrors } from '../connection/database-errors.js';
import type { Server } from '../connection/server-checks.js';
import { Schema, TABLE_PREFIX } from '../sql/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';
import { applicationDatabase, checkApplicationDatabase } from './application-database.js';
import { hasMigrationTable } from './inspection.js';
import { createMigrationTable } from './migrator.js';
import { withNamedLock } from './named-lock.js';

type RunSql = StatementContext['rows'];

const DEDICATED = Schema.dedicated(DEFAULT_SCHEMA);
/**
 * An empty table in the application's database, which records that its jobs are in the dedicated database. A user
 * without privileges on that database cannot see whether it exists, and would otherwise create a second store. The table
 * also shows that a store has existed, after all of its own tables were dropped.
 */
const MARKER = 'uses_own_database';
const READ = 'select 1 from hf.migration where false';

/**
 * Finds the store's tables, or chooses where to create them. An existing store always wins. A new one gets the database
 * `holdfast` if the user may read and write there, and otherwise shares the connection's database.
 * @throws StoreOpenError if there are two stores, or one that this user cannot access, belongs to another application
 *   or was dropped
 */
export function findSchema(database: Database, requested: string | undefined): Promise<Schema> {
  return database.connected(async (runSql) => {
    const { location } = database;
    const schema = await (requested === undefined ? defaultSchema(runSql, location) : namedSchema(runSql, requested));
    if (schema.name !== DEDICATED.name || !(await mayRun(runSql, READ))) return schema;
    await checkNotDropped(runSql, location);
    if (requested === undefined && (await hasMigrationTable(runSql, schema)))
      await checkApplicationDatabase(runSql, location);
    return schema;
  });
}

/**
 * Chooses as `findSchema` does, and records the choice under a lock, so that no other process makes a different one.
 */
export function claimDefaultSchema(database: Database, server: Server, logger: StoreLogger): Promise<Schema> {
  return database.connected(async (runSql) => {
    const shared = await sharedSchema(runSql);
    if (shared === undefined) return DEDICATED;
    return withNamedLock(runSql, shared.lock('choose'), database.location, async () => {
      const schema = await choose(runSql, shared, database.location);
      if (await wasDropped(runSql, shared)) {
        logger.warn(`The store's tables in schema ${schema.name} were dropped, so it starts afresh, without its jobs.`);
      }
      await createMigrationTable(runSql, { database, server, schema });
      if (schema === DEDICATED) await createMarker(runSql, shared);
      return schema;
    });
  });
}

async function defaultSchema(runSql: RunSql, location: string): Promise<Schema> {
  const shared = await sharedSchema(runSql);
  return shared === undefined ? DEDICATED : choose(runSql, shared, location);
}

/** Naming the application's database finds a store that already shares it. */
async function namedSchema(runSql: RunSql, name: string): Promise<Schema> {
  const [dedicated, shared] = [Schema.dedicated(name), Schema.shared(name)];
  return (await hasMigrationTable(runSql, shared)) && !(await hasMigrationTable(runSql, dedicated))
    ? shared
    : dedicated;
}

async function sharedSchema(runSql: RunSql): Promise<Schema | undefined> {
  const name = await applicationDatabase(runSql);
  // Drivers would take a question mark in the name for a placeholder.
  return name === undefined || name.includes('?') ? undefined : Schema.shared(name);
}

async function choose(runSql: RunSql, shared: Schema, location: string): Promise<Schema> {
  const isMarked = await hasMarker(runSql, shared);
  // A global grant, such as the one that Prisma recommends, can make a database visible but not usable.
  const mayRead = await mayRun(runSql, READ);
  const hasDedicated = mayRead && (await hasMigrationTable(runSql, DEDICATED));
  if (await hasMigrationTable(runSql, shared)) {
    if (!isMarked && !hasDedicated) return shared;
    throw new StoreOpenError(
      location,
      `there are two stores, in the database ${DEDICATED.name} and in the tables ${shared.name}. ` +
        `Choose one with the option schema: '${DEDICATED.database}' or '${shared.database}'.`,
    );
  }
  if (hasDedicated || (mayRead && (await mayRun(runSql, 'insert into hf.migration (privilege_check) values (0)'))))
    return DEDICATED;
  if (!isMarked) return shared;
  throw new StoreOpenError(
    location,
    `this application's jobs are in the database ${DEDICATED.name}, on which this user lacks privileges. ` +
      `As an administrator, run: GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER ON ${DEDICATED.quotedDatabase}.* TO …. ` +
      `If that store is no longer used, drop the table ${markerOf(shared)}.`,
  );
}

/** Developers drop the store to start afresh, so only a deployed process is stopped. */
async function checkNotDropped(runSql: RunSql, location: string): Promise<void> {
  const { kind, fact } = processEnvironment();
  const shared = kind === 'deployed' ? await sharedSchema(runSql) : undefined;
  if (shared === undefined || !(await wasDropped(runSql, shared))) return;
  throw new StoreOpenError(
    location,
    `the store's tables in schema ${DEDICATED.name} were dropped, and this process is deployed (${fact}). To get the ` +
      `jobs back, restore a backup. To start afresh, drop the table ${markerOf(shared)}. Nothing was changed.`,
  );
}

/** The marker is created after the store's first table, so it must be read before that. */
async function wasDropped(runSql: RunSql, shared: Schema): Promise<boolean> {
  return (await hasMarker(runSql, shared)) && !(await hasMigrationTable(runSql, DEDICATED));
}

function markerOf({ database }: Schema): string {
  return `${database}.${TABLE_PREFIX}${MARKER}`;
}

async function createMarker(runSql: RunSql, shared: Schema): Promise<void> {
  if (await hasMarker(runSql, shared)) return;
  const comment = `Holdfast keeps the jobs of this application in the database ${DEDICATED.name}.`;
  const text = `create table if not exists hf.${MARKER} (one tinyint primary key) comment '${comment}'`;
  await runSql(new SqlText(shared.qualify(text))).catch((error: unknown) => {
    // A store in the dedicated database must open without any privilege on the application's database.
    if (!isDenied(error)) throw error;
  });
}

async function hasMarker(runSql: RunSql, { database }: Schema): Promise<boolean> {
  const rows = await runSql(sql`
    select 1 from information_schema.tables where table_schema = ${database} and table_name = ${TABLE_PREFIX + MARKER}`);
  return rows.length > 0;
}

/**
 * Tries a statement that changes nothing. Both servers check privileges first, including those of roles, so any other
 * error shows that the user has them.
 */
async function mayRun(runSql: RunSql, statement: string): Promise<boolean> {
  try {
    await runSql(new SqlText(DEDICATED.qualify(statement)));
    return true;
  } catch (error) {
    if (!mysqlErrors.isRefusal(error)) throw error;
    return !isDenied(error);
  }
}
