import type { JobMap } from '../job-options/job-options.js';
import { LOCK_SILENCE_MS } from './outbox.js';
import { quotedTable } from './table-name.js';
import { type ColumnValue, type OutboxSession, TableOutbox, type TableOutboxOptions } from './table-outbox.js';

/** Local to the transaction, as PgBouncer requires. The second one ends a relay that freezes while it reads rows. */
const SET_TIMEOUTS =
  `SELECT set_config('idle_in_transaction_session_timeout', '${LOCK_SILENCE_MS}', true), ` +
  `set_config('tcp_user_timeout', '${LOCK_SILENCE_MS}', true)`;

/** A `pg` client on which `BEGIN` was run. */
export interface PgOutboxClient {
  query(text: string, values: ColumnValue[]): Promise<{ readonly rows: readonly unknown[] }>;
}

/** A client borrowed from a `pg` pool. */
interface PgPoolClient extends PgOutboxClient {
  on(event: 'error', listener: (error: Error) => void): unknown;
  removeListener(event: 'error', listener: (error: Error) => void): unknown;
  release(destroy?: boolean): void;
}

/** A `pg` `Pool`. */
export interface PgOutboxPool {
  connect(): Promise<PgPoolClient>;
}

/**
 * Creates an outbox on a table in PostgreSQL 13+. See docs/recipes/outbox.md.
 * @param pool The application's pool. The outbox never closes it.
 * @throws InvalidArgumentError if the table name is invalid
 * @example
 * const outbox = pgOutbox<{ send: { to: string } }>(pool, { table: 'outbox' });
 */
export function pgOutbox<Jobs extends object = JobMap>(
  pool: PgOutboxPool,
  options: TableOutboxOptions,
): TableOutbox<PgOutboxClient, Jobs> {
  const table = quotedTable(options.table, '"');
  return new TableOutbox<PgOutboxClient, Jobs>(
    {
      table,
      byId: table,
      removal(ids) {
        const placeholders = ids.map((_, index) => `$${index + 1}`).join(', ');
        return { text: `DELETE FROM ${table} WHERE id IN (${placeholders})`, values: [...ids] };
      },
      // Explicit, because under a stricter default level concurrent relays would cause each other's transactions to
      // fail.
      begin: ['BEGIN ISOLATION LEVEL READ COMMITTED', SET_TIMEOUTS],
      placeholder: (number) => `$${number}`,
      connect: async () => sessionOf(await pool.connect()),
      run: (client, { text, values }) => client.query(text, values),
      isPool: (client: object) => client === pool,
    },
    options,
  );
}

/** Returns the `CREATE TABLE IF NOT EXISTS` statement for an outbox table. */
export function pgOutboxTable(table: string): string {
  return `CREATE TABLE IF NOT EXISTS ${quotedTable(table, '"')} (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  request_id uuid NOT NULL DEFAULT gen_random_uuid(),
  name text NOT NULL,
  payload text NOT NULL,
  options text,
  refused text
);`;
}

function sessionOf(client: PgPoolClient): OutboxSession {
  let lost = false;
  // The pool listens for errors only on idle clients. Without this listener, a lost connection would crash the process.
  const onLost = () => {
    lost = true;
  };
  client.on('error', onLost);
  return {
    rows: async (text, values) => (await client.query(text, values)).rows,
    release(broken) {
      client.removeListener('error', onLost);
      client.release(broken || lost);
    },
  };
}
