import { mysqlErrors } from '../connection/database-errors.js';
import { OWN_TABLES } from '../schema/schema.js';
import { SqlText, sql } from '../sql/sql-text.js';
import type { Step } from './step.js';

export const nextProcess: Step<'nextProcess'> = {
  scope: 'transaction',
  async run(db) {
    await db.rows(sql`update hf.meta set processes = processes + 1`);
    return db.rows<{ id: number }>(sql`select processes as id from hf.meta`);
  },
};

interface StoredMetaRow {
  readonly store_id: string;
  readonly opened: number;
  readonly at_ms: number;
  readonly last_expiry: number;
}

export const meta: Step<'meta'> = {
  scope: 'transaction',
  async run(db) {
    const [row] = await db.rows<StoredMetaRow>(sql`
      select m.store_id, m.opened, ${db.now} as at_ms,
        (select coalesce(max(id), 0) from hf.lease_expiry) as last_expiry from hf.meta m for update`);
    if (row === undefined) return [];
    if (row.opened === 0) await db.rows(sql`update hf.meta set opened = 1`);
    const { store_id, last_expiry, at_ms } = row;
    return [{ store_id, last_expiry, at_ms, is_new: row.opened === 0 }];
  },
};

export const time: Step<'time'> = {
  scope: 'autocommit',
  run: (db) => db.rows<{ at_ms: number }>(sql`select ${db.now} as at_ms`),
};

/**
 * The size is the server's estimate. The hint bypasses MySQL's day-old statistics cache, and MariaDB ignores it. The
 * log position is visible only to administrators.
 */
export const storage: Step<'storage'> = {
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
