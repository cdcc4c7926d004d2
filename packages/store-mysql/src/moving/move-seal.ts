/**
 * Makes the server reject the writes to a sealed store. A trigger would need the SUPER privilege, so a few small tables
 * get a column whose default violates a constraint. Their existing rows keep the default that the column had at first.
 */
import type { MoveSeal } from '@holdfast/contract/moving';
import { SEAL_VERSION, SEALED_WORDS } from '@holdfast/sql-store/internal';
import type { Schema } from '../sql/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { StatementContext } from '../sql/statement-context.js';
import { READ_SEAL } from '../statements/session.js';

type RunSql = StatementContext['rows'];

/** Whatever adds, starts, ends or deletes a job, or changes an entry, inserts into one of these. */
export const GUARDED_TABLES = ['job_change', 'ledger', 'entry_stripe'];

export interface SealParts {
  readonly schema: Schema;
  /** The connection that has locked `GUARDED_TABLES` for writing. It cannot use tables that it has not locked. */
  readonly holder: RunSql;
  readonly runSql: RunSql;
}

/** DDL is not transactional, so each step can be repeated, and writes are rejected only while the seal is recorded. */
export async function writeSeal(parts: SealParts, { target, atMs }: MoveSeal): Promise<void> {
  const { schema, holder, runSql } = parts;
  for (const table of GUARDED_TABLES) {
    if (await hasColumn(parts, table)) continue;
    const check = `constraint \`${schema.prefix}${table}: ${SEALED_WORDS}\` check (sealed = 0)`;
    await holder(new SqlText(`alter table hf.${table} add column sealed tinyint not null default 0, add ${check}`));
  }
  await runSql(sql`
    insert into hf.migration (version, what, ran_at_ms) values (${SEAL_VERSION}, ${target}, ${atMs})
    on duplicate key update version = version`);
  for (const table of GUARDED_TABLES) await holder(new SqlText(`alter table hf.${table} alter sealed set default 1`));
}

/** @returns whether the store was sealed */
export async function removeSeal(parts: SealParts): Promise<boolean> {
  const { holder, runSql } = parts;
  const isSealed = (await runSql(READ_SEAL)).length > 0;
  for (const table of GUARDED_TABLES) {
    // This drops the constraint too.
    if (await hasColumn(parts, table)) await holder(new SqlText(`alter table hf.${table} drop column sealed`));
  }
  await runSql(sql`delete from hf.migration where version = ${SEAL_VERSION}`);
  return isSealed;
}

async function hasColumn({ holder }: SealParts, table: string): Promise<boolean> {
  return (await holder(new SqlText(`show columns from hf.${table} like 'sealed'`))).length > 0;
}
