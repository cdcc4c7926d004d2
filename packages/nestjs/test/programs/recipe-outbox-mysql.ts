// Runs docs/recipes/outbox.md on MySQL or MariaDB. STEP selects where the process crashes.
import 'reflect-metadata';
import {
  getQueueToken,
  getStoreToken,
  HoldfastModule,
  type JobStore,
  logStore,
  type Queue,
  startOutboxRelay,
} from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import mysql, { type RowDataPacket } from 'mysql2/promise';
import { createOutbox } from './outbox/mysql-outbox.js';

@Module({
  imports: [
    HoldfastModule.forRoot({ store: logStore({ directory: process.env.QUEUE_DIRECTORY ?? '' }) }),
    HoldfastModule.registerQueue({ name: 'receipts' }),
  ],
})
class AppModule {}

const ORDERS = 120;
const { STEP, DATABASE_URL = '' } = process.env;
const pool = mysql.createPool(DATABASE_URL);
const getConnection = pool.getConnection.bind(pool);
if (STEP === 'killed before delete') {
  pool.getConnection = async () => {
    const connection = await getConnection();
    const query = connection.query.bind(connection) as (...values: unknown[]) => unknown;
    return Object.assign(connection, {
      query(...values: unknown[]) {
        if (String(values[0]).startsWith('DELETE ')) process.kill(process.pid, 'SIGKILL');
        return query(...values);
      },
    });
  };
}

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error', 'warn'] });
const queue = app.get<Queue>(getQueueToken('receipts'));
const outbox = createOutbox(pool);
const relay = startOutboxRelay({ queue, outbox, onError: (error) => console.error(error.message) });

if (STEP === 'place') {
  // Simulates a crash between commit and enqueue: no relay runs.
  await relay.close();
  for (let number = 1; number <= ORDERS; number++) await place(`o-${number}`, 'ada@example.org');
  // A duplicate order, so the transaction is rolled back together with its job.
  await place('o-1', 'bob@example.org').catch((error: unknown) => console.log(`rejected: ${error}`));
}
if (STEP !== 'place') {
  if (STEP === 'relay') await place('o-live', 'ada@example.org');
  while ((await pool.query<RowDataPacket[]>('SELECT 1 FROM outbox LIMIT 1'))[0].length !== 0) {
    await new Promise((done) => setTimeout(done, 20));
  }
  const store = app.get<JobStore>(getStoreToken());
  const { rows } = await store.browse({ queue: 'receipts' }, { limit: 200 });
  const jobs = await Promise.all(rows.map(({ id }) => store.job(id)));
  const ids = jobs.map((job) => JSON.parse(String(job?.payload)).orderId);
  console.log(`relayed ${JSON.stringify({ jobs: ids.length, orders: new Set(ids).size })}`);
}
await relay.close();
await pool.end();
await app.close();
console.log('ended');

async function place(orderId: string, to: string): Promise<void> {
  const connection = await pool.getConnection();
  try {
    await connection.beginTransaction();
    await outbox.add(connection, 'send', { orderId, to });
    await connection.query('INSERT INTO orders (id) VALUES (?)', [orderId]);
    await connection.commit();
  } catch (error) {
    await connection.rollback();
    throw error;
  } finally {
    connection.release();
  }
  relay.wake();
}
