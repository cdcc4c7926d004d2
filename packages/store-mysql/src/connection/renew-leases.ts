// Runs in the thread that renews leases while the event loop is blocked. It imports little, to save memory there.
import type { HeldLeases, RenewLeases } from '@holdfast/contract/internal';
import mysql from 'mysql2/promise';

export interface RenewalData {
  readonly options: mysql.PoolOptions;
  readonly isTlsOptional: boolean;
  /** The quoted name of the `lease` table. */
  readonly table: string;
  /** An expression for the store's time. */
  readonly now: string;
}

type RunSql = (sql: string) => Promise<unknown>;

export const renewLeases: RenewLeases<RenewalData> = async (data, held, timeoutMs) => {
  const connection = await connect(data, timeoutMs);
  // The pending call reports a lost connection.
  connection.on('error', () => {});
  const run: RunSql = async (sql) => (await connection.query({ sql, timeout: timeoutMs, rowsAsArray: true }))[0];
  try {
    // The timeout frees the locks if this process freezes within a transaction.
    await run(`set session wait_timeout = ${Math.ceil(timeoutMs / 1000)}`);
    await run('set session transaction isolation level read committed');
    for (const leases of held) await renewWorker(run, data, leases);
    await connection.end();
  } finally {
    connection.destroy();
  }
};

async function connect({ options, isTlsOptional }: RenewalData, connectTimeout: number): Promise<mysql.Connection> {
  const { ssl, ...plain } = { ...options, connectTimeout };
  try {
    return await mysql.createConnection({ ...plain, ...(ssl && { ssl }) });
  } catch (error) {
    if (!isTlsOptional || (error as mysql.QueryError).code !== 'HANDSHAKE_NO_SSL_SUPPORT') throw error;
    return mysql.createConnection(plain);
  }
}

/** The name is inlined as bytes, so that the application's character set and placeholder syntax do not matter. */
async function renewWorker(run: RunSql, { table, now }: RenewalData, leases: HeldLeases): Promise<void> {
  const { worker, leaseMs, tokens, claimedWithinMs } = leases;
  // A locking read would briefly lock the leases of other workers too.
  const own = await run(`
    select token from ${table} where cast(worker as binary) = x'${Buffer.from(worker).toString('hex')}'
    and (token in (${listOf(tokens)}) or leased_at_ms >= ${now} - ${claimedWithinMs})`);
  await run('start transaction');
  const byToken = `${table} force index (primary)`;
  const locked = await run(`select token from ${byToken} where token in (${listOf(own)}) for update skip locked`);
  await run(`
    update ${byToken} set deadline_ms = greatest(deadline_ms, ${now} + ${leaseMs}), extensions = extensions + 1
    where token in (${listOf(locked)})`);
  await run('commit');
}

/** Takes numbers, or rows of one number. The 0 matches no token, and keeps an empty list valid. */
function listOf(tokens: unknown): string {
  return [0, ...(tokens as unknown[]).flat()].map(Number).join();
}
