import { SEAL_VERSION, type SealRow } from '@holdfast/sql-store/internal';
import { mysqlErrors } from '../connection/database-errors.js';
import {
  INCARNATION_STRIPE,
  readIncarnation,
  restoreCounters,
  SKIP_TIME_STRIPE,
  skipUsedValues,
  smallIdAfter,
} from '../sql/counters.js';
import { insertRows, updating } from '../sql/inserts.js';
import { OWN_TABLES } from '../sql/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { Statement } from '../sql/statement.js';
import { momentOf, type StatementContext } from '../sql/statement-context.js';

export const nextProcess: Statement<'nextProcess'> = {
  scope: 'transaction',
  async run(db) {
    await db.rows(sql`update hf.meta set processes = processes + 1`);
    return db.rows<{ id: number }>(sql`select processes as id from hf.meta`);
  },
};

/** Reports the time of the last skip as the incarnation, because that does not change within one run of the server. */
export const protectIds: Statement<'protectIds'> = {
  scope: 'transaction',
  async prepare(db, [isForced]) {
    const { incarnation, recorded, skipped_at_ms } = await readIncarnation(db);
    if (!isForced && incarnation === recorded) return [{ incarnation: skipped_at_ms }];
    return (transaction) => protectIds.run(transaction, [isForced]);
  },
  async run(db, [isForced]) {
    const record = (stripe: typeof INCARNATION_STRIPE, commits: number): Promise<void> =>
      insertRows(db, 'hf.entry_stripe', [{ ...stripe, commits }], updating(['commits']));
    await db.rows(sql`select 1 from hf.meta for update`);
    const row = await readIncarnation(db);
    await record(INCARNATION_STRIPE, row.incarnation);
    if (!isForced && !row.is_new_incarnation) return [{ incarnation: row.skipped_at_ms }];
    for (const table of ['job', 'lease', 'queue'] as const) await skipUsedValues(db, table);
    await restoreCounters(db);
    await db.rows(sql`update hf.meta set processes = ${smallIdAfter(sql`processes`)}`);
    const { atMs } = await momentOf(db);
    await record(SKIP_TIME_STRIPE, atMs);
    return [{ incarnation: atMs }];
  },
};

export const sinceSkip: Statement<'sinceSkip'> = {
  scope: 'autocommit',
  run: (db) =>
    db.rows<{ elapsed_ms: number }>(sql`
      select ${db.now} - commits as elapsed_ms from hf.entry_stripe
      where namespace = ${SKIP_TIME_STRIPE.namespace} and stripe = ${SKIP_TIME_STRIPE.stripe}`),
};

interface StoredMetaRow {
  readonly store_id: string;
  readonly opened: number;
  readonly at_ms: number;
}

function selectMeta({ now }: StatementContext): SqlText {
  return sql`select m.store_id, m.opened, ${now} as at_ms from hf.meta m`;
}

export const readMeta: Statement<'readMeta'> = {
  scope: 'autocommit',
  run: async (db) => (await db.rows<StoredMetaRow>(selectMeta(db))).map((row) => ({ ...row, is_new: false })),
};

export const READ_SEAL = sql`select what as target, ran_at_ms as at_ms from hf.migration where version = ${SEAL_VERSION}`;

export const readSeal: Statement<'readSeal'> = {
  scope: 'autocommit',
  run: (db) => db.rows<SealRow>(READ_SEAL),
};

export const meta: Statement<'meta'> = {
  scope: 'transaction',
  async run(db) {
    const [row] = await db.rows<StoredMetaRow>(sql`${selectMeta(db)} for update`);
    if (row === undefined) return [];
    if (row.opened === 0) await db.rows(sql`update hf.meta set opened = 1`);
    await recordFirstIncarnation(db);
    const { store_id, at_ms } = row;
    return [{ store_id, at_ms, is_new: row.opened === 0 }];
  },
};

/** A store that has never recorded an incarnation keeps its counters. */
async function recordFirstIncarnation(db: StatementContext): Promise<void> {
  const { incarnation, is_new_incarnation } = await readIncarnation(db);
  if (!is_new_incarnation) return;
  const stripe = { ...INCARNATION_STRIPE, commits: incarnation };
  await insertRows(db, 'hf.entry_stripe', [stripe], ' on duplicate key update commits = commits');
}

/**
 * Table names include their database, so only the server matters. Containers can agree in all of these settings, and
 * the upper bits of `uuid_short()` add the time at which the server started. MariaDB's sessions can override `server_id`.
 */
export const SERVER_IDENTITY = sql`
  sha2(concat_ws(' ', @@global.server_id, @@global.hostname, @@global.port, @@global.datadir, uuid_short() >> 24), 256)`;

export const identity: Statement<'identity'> = {
  scope: 'autocommit',
  run: (db) => db.rows<{ identity: string }>(sql`select ${SERVER_IDENTITY} as identity`),
};

export const time: Statement<'time'> = {
  scope: 'autocommit',
  run: (db) => db.rows<{ at_ms: number }>(sql`select ${db.now} as at_ms`),
};

/**
 * The size is the server's estimate. The hint bypasses MySQL's day-old statistics cache, and MariaDB ignores it. The
 * log position is visible only to administrators.
 */
export const storage: Statement<'storage'> = {
  scope: 'autocommit',
  async run(db) {
    try {
      return await db.rows<{ bytes: number | null; log_place: null }>(sql`
        select ${FRESH} cast(sum(data_length + index_length) as signed) as bytes, null as log_place
        from information_schema.tables where ${new SqlText(OWN_TABLES)}`);
    } catch (error) {
      if (!mysqlErrors.isRefusal(error)) throw error;
      return [{ bytes: null, log_place: null }];
    }
  },
};

const FRESH = new SqlText('/*+ set_var(information_schema_stats_expiry = 0) */');
