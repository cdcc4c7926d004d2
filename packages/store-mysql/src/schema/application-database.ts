import { StoreOpenError } from '@holdfast/contract';
import { DEFAULT_SCHEMA, isSystemSchema } from '@holdfast/sql-store';
import mysql from 'mysql2/promise';
import { type Database, SERVER_NOW } from '../connection/database.js';
import { isDenied, isUnknownDatabase, mysqlErrors } from '../connection/database-errors.js';
import { Schema } from '../sql/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';

/*
 * All connections to a server have the same default schema, whichever database they name. That schema therefore records
 * the database of the first application that uses it, so that no other application runs its jobs by accident.
 */

type RunSql = StatementContext['rows'];

const MIGRATION = new SqlText(Schema.dedicated(DEFAULT_SCHEMA).qualify('hf.migration'));

/**
 * The row of the `migration` table whose `what` names the application's database. Every release ignores this version.
 * A table or column of its own would need privileges that the user may lack, and an entry would move with the jobs.
 */
const RECORD_VERSION = 0;

/** The database that the connection names, unless it is the store's or a system database. */
export async function applicationDatabase(runSql: RunSql): Promise<string | undefined> {
  const [row] = await runSql<{ name: string | null }>(sql`select database() as name`);
  const name = row?.name ?? DEFAULT_SCHEMA;
  return name === DEFAULT_SCHEMA || isSystemSchema(name) ? undefined : name;
}

/** @throws StoreOpenError if the default schema belongs to an application with another database */
export async function checkApplicationDatabase(runSql: RunSql, location: string): Promise<void> {
  const [own, recorded] = [await applicationDatabase(runSql), await recordedDatabase(runSql)];
  if (own === undefined || recorded === undefined || recorded === own || (await isDropped(runSql, recorded))) return;
  throw new StoreOpenError(
    location,
    `this application uses the database ${own}, but the store in the database ${DEFAULT_SCHEMA} was first used by an ` +
      `application with the database ${recorded}, so they would run each other's jobs. To start with empty queues, ` +
      "set the store's schema option to a new name. If the jobs are this application's, set " +
      `schema: '${DEFAULT_SCHEMA}' to keep them, and give the other application a new name unless both are meant to ` +
      'share the jobs. In the CLI, the option is --schema.',
  );
}

/**
 * Records this application's database in the default schema, unless that has a record of one that still exists.
 * @param requested the `schema` option, with which an application chooses to share the store
 * @throws StoreOpenError if another application has made its record since this one was checked
 */
export function recordApplicationDatabase(database: Database, requested: string | undefined): Promise<void> {
  return database.connected(async (runSql) => {
    const [own, recorded] = [await applicationDatabase(runSql), await recordedDatabase(runSql)];
    if (own === undefined || recorded === own) return;
    if (recorded === undefined || (await isDropped(runSql, recorded))) {
      await runSql(sql`
        insert into ${MIGRATION} (version, what, ran_at_ms) values (${RECORD_VERSION}, ${own}, ${SERVER_NOW})
        on duplicate key update what = if(what = ${recorded ?? null}, ${own}, what)`).catch((error: unknown) => {
        if (!isDenied(error)) throw error;
      });
    }
    if (requested === undefined) await checkApplicationDatabase(runSql, database.location);
  });
}

export async function recordedDatabase(runSql: RunSql): Promise<string | undefined> {
  const [row] = await runSql<{ what: string }>(sql`select what from ${MIGRATION} where version = ${RECORD_VERSION}`);
  return row?.what;
}

/** Only the server's error can tell, because `information_schema` also omits databases that the user cannot access. */
async function isDropped(runSql: RunSql, name: string): Promise<boolean> {
  try {
    await runSql(new SqlText(`show create database ${mysql.escapeId(name, true)}`));
    return false;
  } catch (error) {
    if (!mysqlErrors.isRefusal(error)) throw error;
    return isUnknownDatabase(error);
  }
}
