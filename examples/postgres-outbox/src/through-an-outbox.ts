// When jobs are in the log store and orders in a database, write the job to an outbox table in the order's transaction.
// A relay then moves it to the queue.
import { setTimeout } from 'node:timers/promises';
import {
  type Outbox,
  openLogStore,
  pgOutbox,
  pgOutboxTable,
  Queue,
  startOutboxRelay,
  startWorker,
} from '@holdfast/core';
import pg from 'pg';

interface ReceiptJobs {
  send: { orderId: string };
}

export async function throughAnOutbox(connectionString: string, directory: string) {
  const pool = new pg.Pool({ connectionString });
  // Without this listener, losing an idle connection crashes the process.
  pool.on('error', (error) => console.error(error.message));
  await pool.query(
    `CREATE TABLE IF NOT EXISTS example_orders (id text PRIMARY KEY); ${pgOutboxTable('example_outbox')}`,
  );
  const outbox = pgOutbox<ReceiptJobs>(pool, { table: 'example_outbox' });
  const store = await openLogStore({ directory });
  const receipts = new Queue<ReceiptJobs>('receipts', { store });
  const sent: string[] = [];
  const worker = startWorker<ReceiptJobs>({
    store,
    queue: 'receipts',
    handlers: {
      send: ({ payload }) => void sent.push(payload.orderId),
    },
  });
  const errors: string[] = [];
  const relay = startOutboxRelay({
    queue: receipts,
    outbox: failOnce(outbox),
    onError: ({ code }) => void errors.push(code),
  });

  const orderId = `order-${Date.now()}`;
  await placeOrder(orderId);
  relay.wake();
  while ((await pool.query('SELECT FROM example_outbox')).rows.length > 0) await setTimeout(20);
  while ((await waiting()) > 0) await setTimeout(20);

  // Close the pool last, because the relay uses it to finish its current batch.
  await relay.close();
  await worker.close();
  await store.close();
  await pool.end();
  return { placed: orderId, errors, sent };

  async function waiting(): Promise<number> {
    const { ready, leased } = await receipts.counts();
    return ready + leased;
  }

  async function placeOrder(orderId: string): Promise<void> {
    const client = await pool.connect();
    try {
      await client.query('BEGIN');
      await client.query('INSERT INTO example_orders (id) VALUES ($1)', [orderId]);
      await outbox.add(client, 'send', { orderId });
      await client.query('COMMIT');
    } catch (error) {
      // Ignore a failed rollback, so that it does not hide the original error.
      await client.query('ROLLBACK').catch(() => {});
      throw error;
    } finally {
      client.release();
    }
  }
}

/**
 * Simulates one lost connection after the jobs are enqueued but before their rows are deleted. The relay sends the rows
 * again without creating duplicates, because the store remembers the last 100,000 request ids for 24 hours.
 */
function failOnce(outbox: Outbox): Outbox {
  let lost = false;
  return {
    codec: outbox.codec,
    retryRefused: () => outbox.retryRefused(),
    carry: (rowsMax, store) =>
      outbox.carry(rowsMax, async (rows) => {
        const rejections = await store(rows);
        if (lost) return rejections;
        lost = true;
        throw new Error('The connection was lost.');
      }),
  };
}
