import { join } from 'node:path';
import { openLogStore, Queue, startWorker } from '@holdfast/core';
import { openPostgresStore } from '@holdfast/store-postgres';
import type { Order } from '../../load/order.js';
import { database } from '../../runner/databases.js';
import { ATTEMPTS_MAX, type ComparedQueue, JOB_NAME, type JobCounts, QUEUE } from '../compared-queue.js';
import type { Entrant } from '../entrant.js';
import { packageVersion } from './package-version.js';
import { PostgresDatabase } from './postgres-database.js';

/** The same as the default pools of the other PostgreSQL queues. */
const CONNECTIONS = 10;

type Store = ConstructorParameters<typeof Queue>[1]['store'] &
  Parameters<typeof startWorker>[0]['store'] & { close(): Promise<void> };

export const holdfastLog: Entrant = {
  name: 'holdfast-log',
  title: 'Holdfast, log store',
  afterPowerCut: 'every job',
  drainJobs: 200_000,
  async open({ directory }) {
    const log = join(directory, 'log');
    const store = await openLogStore({ directory: log });
    return {
      ...overStore(store),
      version: packageVersion('@holdfast/core'),
      close: () => store.close(),
    };
  },
};

export const holdfastPostgres: Entrant = {
  name: 'holdfast-postgres',
  title: 'Holdfast, PostgreSQL store',
  server: { kind: 'postgres' },
  afterPowerCut: 'every job',
  drainJobs: 40_000,
  async open({ server }) {
    const url = server!.url!;
    const store = await openPostgresStore({ connectionString: url, connectionsMax: CONNECTIONS });
    const inspector = await PostgresDatabase.connect(url);
    return {
      ...overStore(store),
      version: `${packageVersion('@holdfast/store-postgres')}, ${await inspector.serverVersion()}`,
      async close() {
        await inspector.close();
        await store.close();
      },
    };
  },
};

export const holdfastMysql: Entrant = {
  name: 'holdfast-mysql',
  title: 'Holdfast, MySQL store',
  server: { kind: 'mysql' },
  afterPowerCut: 'every job',
  drainJobs: 10_000,
  async open({ server }) {
    const mysql = database('mysql', server!.url!);
    const store = await mysql.open(server!.schema!);
    const version = `${packageVersion('@holdfast/store-mysql')}, ${await mysql.version()}`;
    return { ...overStore(store), version, close: () => store.close() };
  },
};

/** Adapts a store through `Queue` and `Worker`, as an application would use it. */
export function overStore(store: Store): Omit<ComparedQueue, 'version' | 'close'> {
  const defaults = { maxAttempts: ATTEMPTS_MAX, backoff: { kind: 'fixed', baseMs: 0, jitter: 'none' } } as const;
  const queue = new Queue<Record<string, Order>>(QUEUE, { store, defaults });
  return {
    async enqueue(order) {
      await queue.enqueue(JOB_NAME, order);
    },
    async enqueueMany(orders) {
      await queue.enqueueMany(orders.map((payload) => ({ name: JOB_NAME, payload })));
    },
    work: (concurrency, handler) =>
      startWorker<Record<string, Order>>({
        store,
        queue: QUEUE,
        concurrency,
        handler: ({ payload }) => handler(payload as Order),
      }),
    counts: () => holdfastCounts(queue),
  };
}

export async function holdfastCounts(queue: Pick<Queue, 'counts'>): Promise<JobCounts> {
  const { ready, scheduled, leased, dead } = await queue.counts();
  return { unfinished: ready + scheduled + leased, failed: dead };
}
