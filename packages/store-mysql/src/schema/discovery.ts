import { StoreOpenError } from '@holdfast/contract';
import { DEFAULT_SCHEMA, isSystemSchema } from '@holdfast/sql-store';
import type { StoreLogger } from '@holdfast/sql-store/internal';
import type { Database } from '../connection/database.js';
import { isDenied, mysqlErrors } from '../connection/database-errors.js';
import type { Server } from '../connection/server-checks.js';
import { Schema, TABLE_PREFIX } from '../sql/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';
import { hasMigrationTable } from './inspection.js';
import { createMigrationTable } from './migrator.js';
import { withNamedLock } from './named-lock.js';

type RunSql = StatementContext['rows'];

const DEDICATED = Schema.dedicated(DEFAULT_SCHEMA);
/**
 * An empty table in the application's database, which records that its jobs are in the dedicated database. A user
 * without privileges on that database cannot see whether it exists, and would otherwise create a second store.
 */
const MARKER = 'uses_own_database';

/**
 * Finds the store's tables, or chooses where to create them. An existing store always wins. A new one gets the database
 * `holdfast` if the user may read and write there, and otherwise shares the connection's database.
 * @throws StoreOpenError if there are two stores, or one that this user cannot access
 */
export function findSchema(database: Database, requested: string | undefined): Promise<Schema> {
  return database.connected(async (runSql) => {
    if (requested !== undefined) return namedSchema(runSql, requested);
    const shared = await sharedSchema(runSql);
    return shared === undefined ? DEDICATED : choose(runSql, shared, database.location);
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
      if ((await hasMarker(runSql, shared)) && !(await hasMigrationTable(runSql, schema))) {
        logger.warn(`The store's tables in schema ${schema.name} were dropped, so it starts afresh, without its jobs.`);
      }
      await createMigrationTable(runSql, { database, server, schema });
      if (schema === DEDICATED) await createMarker(runSql, shared);
      return schema;
    });
  });
}

/** Naming the application's database finds a store that already shares it. */
async function namedSchema(runSql: RunSql, name: string): Promise<Schema> {
  const [dedicated, shared] = [Schema.dedicated(name), Schema.shared(name)];
  return (await hasMigrationTable(runSql, shared)) && !(await hasMigrationTable(runSql, dedicated))
    ? shared
    : dedicated;
}

/** The database that the connection names, unless it is the store's or a system database. */
export async function applicationDatabase(runSql: RunSql): Promise<string | undefined> {
  const [row] = await runSql<{ name: string | null }>(sql`select database() as name`);
  const name = row?.name ?? DEFAULT_SCHEMA;
  return name === DEFAULT_SCHEMA || isSystemSchema(name) ? undefined : name;
}

async function sharedSchema(runSql: RunSql): Promise<Schema | undefined> {
  const name = await applicationDatabase(runSql);
  // Drivers would take a question mark in the name for a placeholder.
  return name === undefined || name.includes('?') ? undefined : Schema.shared(name);
}

async function choose(runSql: RunSql, shared: Schema, location: string): Promise<Schema> {
  const isMarked = await hasMarker(runSql, shared);
  // A global grant, such as the one that Prisma recommends, can make a database visible but not usable.
  const mayRead = await mayRun(runSql, 'select 1 from hf.migration where false');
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
      `If that store is no longer used, drop the table ${shared.database}.${TABLE_PREFIX}${MARKER}.`,
  );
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
