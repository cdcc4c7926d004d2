import { InvalidArgumentError, StoreOpenError } from '@holdfast/contract';
import type { CheckedOptions } from '../options.js';
import type { PostgresPool, PostgresPoolClient } from './pool.js';
import { sendQuery } from './send-query.js';

/** How many times to test for a shared connection. */
const PROBES = 7;

/**
 * Checks the pool and detects a transaction-mode pooler, using two connections without the store's settings.
 * @throws InvalidArgumentError if the provided pool is unsuitable
 * @throws StoreOpenError if `session` is true behind a transaction-mode pooler
 */
export async function checkConnections(options: CheckedOptions): Promise<void> {
  if (options.isOwnPool && !options.session) return;
  const { pool, end } = options.pool(2, false);
  const clients: PostgresPoolClient[] = [];
  try {
    const first = await taken(pool, clients);
    if ('native' in first) {
      throw new InvalidArgumentError(
        'pool',
        'pool is a pg.native pool, which does not support binary parameters. Use new pg.Pool().',
      );
    }
    if (!options.session) return;
    checkPoolSize(pool);
    if (await areShared(first, await taken(pool, clients), options.connectTimeoutMs))
      throw sharedError(options.location);
  } finally {
    // Close the connections rather than returning them, because one may be unresponsive.
    for (const client of clients) client.release(true);
    await end();
  }
}

async function taken(pool: PostgresPool, clients: PostgresPoolClient[]): Promise<PostgresPoolClient> {
  const client = await pool.connect();
  client.on('error', () => {});
  clients.push(client);
  return client;
}

function checkPoolSize({ options }: PostgresPool): void {
  if (options?.max !== 1) return;
  const hint = 'The store reserves one connection, unless you set session: false.';
  throw new InvalidArgumentError('pool.max', options.max, 'at least 2', hint);
}

/**
 * Behind a transaction-mode pooler, two clients can get the same backend, or one client a different backend each time.
 * Other traffic can hide both effects, so the test is repeated. `kept` is queried twice in a row, because clients that
 * strictly alternate would each keep their backend behind a pooler that uses two backends in turn.
 */
async function areShared(kept: PostgresPoolClient, other: PostgresPoolClient, timeoutMs: number): Promise<boolean> {
  const pidOf = async (client: PostgresPoolClient) => {
    const [row] = await sendQuery<{ pid: number }>(client, { text: 'select pg_backend_pid() as pid' }, timeoutMs);
    return row?.pid;
  };
  const pid = await pidOf(kept);
  for (let probe = 0; probe < PROBES; probe++) {
    if ((await pidOf(kept)) !== pid || (await pidOf(other)) === pid || (await pidOf(kept)) !== pid) return true;
  }
  return false;
}

function sharedError(location: string): StoreOpenError {
  const problem =
    'its connections are shared between transactions, as with PgBouncer in transaction mode, so the store would lose its notifications and its leader lock.';
  return new StoreOpenError(
    location,
    `${problem} Set session: false, or connect directly or through a pooler in session mode.`,
    { reason: 'transactionPooler' },
  );
}
