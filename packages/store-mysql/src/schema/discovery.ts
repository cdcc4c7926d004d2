import { StoreOpenError } from '@holdfast/contract';
import { DEFAULT_SCHEMA, isSystemSchema } from '@holdfast/sql-store';
import type { Database } from '../connection/database.js';
import { isDenied, isUnknownDatabase } from '../connection/database-errors.js';
import type { Server } from '../connection/server-checks.js';
import { Schema, TABLE_PREFIX } from '../sql/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';
import { createMigrationTable, hasMigrationTable } from './migrator.js';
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
 * `holdfast` if the user has privileges on it, and otherwise shares the connection's database.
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
export function claimDefaultSchema(database: Database, server: Server): Promise<Schema> {
  return database.connected(async (runSql) => {
    const shared = await sharedSchema(runSql);
    if (shared === undefined) return DEDICATED;
    return withNamedLock(runSql, shared.lock('choose'), database.location, async () => {
      const schema = await choose(runSql, shared, database.location);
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

async function sharedSchema(runSql: RunSql): Promise<Schema | undefined> {
  const [row] = await runSql<{ name: string | null }>(sql`select database() as name`);
  const name = row?.name ?? DEFAULT_SCHEMA;
  // Drivers would take a question mark in the name for a placeholder.
  return name === DEFAULT_SCHEMA || isSystemSchema(name) || name.includes('?') ? undefined : Schema.shared(name);
}

async function choose(runSql: RunSql, shared: Schema, location: string): Promise<Schema> {
  const isMarked = await hasMarker(runSql, shared);
  if (await hasMigrationTable(runSql, shared)) {
    if (!isMarked && !(await hasMigrationTable(runSql, DEDICATED))) return shared;
    throw new StoreOpenError(
      location,
      `there are two stores, in the database ${DEDICATED.name} and in the tables ${shared.name}. ` +
        `Choose one with the option schema: '${DEDICATED.database}' or '${shared.database}'.`,
    );
  }
  if (await hasPrivilegesOn(runSql, DEDICATED)) return DEDICATED;
  if (!isMarked) return shared;
  throw new StoreOpenError(
    location,
    `this application's jobs are in the database ${DEDICATED.name}, on which this user has no privileges. ` +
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

/** For this statement, unlike SHOW TABLES on MySQL, both servers check privileges first, including those of roles. */
async function hasPrivilegesOn(runSql: RunSql, { quotedDatabase }: Schema): Promise<boolean> {
  try {
    await runSql(new SqlText(`show create database ${quotedDatabase}`));
    return true;
  } catch (error) {
    if (isDenied(error)) return false;
    if (isUnknownDatabase(error)) return true;
    throw error;
  }
}
