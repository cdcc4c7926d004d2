// When jobs and orders share a database, enqueue the job in the order's transaction.
import { Queue, startWorker } from '@holdfast/core';
import { openPostgresStore, type PostgresTransaction, pgTransaction } from '@holdfast/store-postgres';
import pg from 'pg';

interface ReceiptJobs {
  send: { orderId: string };
}

export async function inOneTransaction(connectionString: string) {
  const pool = new pg.Pool({ connectionString });
  const store = await openPostgresStore({ connectionString, schema: 'example_queue' });
  const receipts = new Queue<ReceiptJobs, PostgresTransaction>('receipts', { store });
  await pool.query('CREATE TABLE IF NOT EXISTS example_orders (id text PRIMARY KEY)');
  const sent: string[] = [];
  const worker = startWorker<ReceiptJobs>({
    store,
    queue: 'receipts',
    handlers: {
      send: ({ payload }) => void sent.push(payload.orderId),
    },
  });

  const committed = await place(true);
  const rolledBack = await place(false);
  await receipts.waitFor(committed.jobId);
  const outcome = { committed: committed.orderId, sent, rolledBackJob: await receipts.job(rolledBack.jobId) };

  await worker.close();
  await store.close();
  await pool.end();
  return outcome;

  /** The order and its job are committed together or not at all. */
  async function place(paid: boolean): Promise<{ orderId: string; jobId: string }> {
    const client = await pool.connect();
    try {
      await client.query('BEGIN');
      const orderId = `order-${Date.now()}-${paid ? 'paid' : 'unpaid'}`;
      await client.query('INSERT INTO example_orders (id) VALUES ($1)', [orderId]);
      const { id } = await receipts.enqueue('send', { orderId }, { transaction: pgTransaction(client) });
      await client.query(paid ? 'COMMIT' : 'ROLLBACK');
      return { orderId, jobId: id };
    } catch (error) {
      // Ignore a failed rollback, so that it does not hide the original error.
      await client.query('ROLLBACK').catch(() => {});
      throw error;
    } finally {
      client.release();
    }
  }
}
