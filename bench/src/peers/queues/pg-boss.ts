import { setTimeout as pause } from 'node:timers/promises';
import PgBoss10 from 'pg-boss';
import type { Order } from '../../load/order.js';
import { ATTEMPTS_MAX, type ComparedQueue, QUEUE } from '../compared-queue.js';
import type { Entrant } from '../entrant.js';
import { isNodeAtLeast } from './node-version.js';
import { packageVersion } from './package-version.js';
import { PostgresDatabase } from './postgres-database.js';

const CONNECTIONS = 10;
const COUNTS = `
  select count(*) filter (where state in ('created', 'retry', 'active')) as unfinished,
         count(*) filter (where state = 'failed') as failed
  from pgboss.job
`;
const ACTIVE = `select count(*) as unfinished, 0 as failed from pgboss.job where state = 'active'`;
const ACTIVE_POLL_MS = 20;
/** Retries send no notification, so they would wait up to 30 s by default. This is pg-boss's plain polling interval. */
const RETRY_POLL_SECONDS = 2;
const RETRIES = { retryLimit: ATTEMPTS_MAX - 1, retryDelay: 0 };

/**
 * By default, a pg-boss worker fetches one job every two seconds. Here it fetches as many as the requested concurrency,
 * and runs their handlers concurrently. See https://pgboss.io/api/workers.
 */
export const pgBoss: Entrant = {
  name: 'pg-boss',
  title: 'pg-boss',
  server: { kind: 'postgres' },
  afterPowerCut: 'every job',
  drainJobs: 15_000,
  open: ({ server }) => (isNodeAtLeast(22, 12) ? openVersion12(server!.url!) : openVersion10(server!.url!)),
};

/** Workers wake on notifications, keep fetching while batches are full, and settle jobs individually. */
async function openVersion12(url: string): Promise<ComparedQueue> {
  const { PgBoss } = await import('pg-boss-12');
  const boss = new PgBoss({ connectionString: url, max: CONNECTIONS, useListenNotify: true });
  boss.on('error', report);
  await boss.start();
  await boss.createQueue(QUEUE, { ...RETRIES, notify: true });
  const shared = await overDatabase(url, 'pg-boss-12', () => boss.stop({ graceful: false }));
  return {
    ...shared,
    async enqueue(order) {
      await boss.send(QUEUE, order);
    },
    async enqueueMany(orders) {
      await boss.insert(
        QUEUE,
        orders.map((data) => ({ data })),
      );
    },
    work(concurrency, handler) {
      const options = {
        batchSize: concurrency,
        burstWhenBatchFull: true,
        perJobResults: true,
        localConcurrency: 2,
        notifyPollingIntervalSeconds: RETRY_POLL_SECONDS,
      } as const;
      const started = boss.work<Order, unknown, typeof options>(QUEUE, options, (jobs) =>
        Promise.all(
          jobs.map(async ({ id, data }) => {
            const failure = await failureOf(handler, data);
            return failure === undefined ? { id, status: 'completed' } : { id, status: 'failed', output: failure };
          }),
        ),
      );
      return {
        async close() {
          await started;
          await boss.offWork(QUEUE, { wait: true });
        },
      };
    },
  };
}

/** The worker polls at the shortest allowed interval, and `notifyWorker` skips that wait after a full batch. */
async function openVersion10(url: string): Promise<ComparedQueue> {
  const boss = new PgBoss10({ connectionString: url, max: CONNECTIONS });
  boss.on('error', report);
  await boss.start();
  await boss.createQueue(QUEUE, { name: QUEUE, ...RETRIES });
  const shared = await overDatabase(url, 'pg-boss', () => boss.stop({ graceful: false, wait: true }));
  return {
    ...shared,
    async enqueue(order) {
      await boss.send(QUEUE, order, RETRIES);
    },
    async enqueueMany(orders) {
      await boss.insert(orders.map((data) => ({ name: QUEUE, data, ...RETRIES })));
    },
    work(concurrency, handler) {
      const options = { batchSize: concurrency, pollingIntervalSeconds: 0.5 };
      const started: Promise<string> = boss.work<Order>(QUEUE, options, async (jobs) => {
        await Promise.all(
          jobs.map(async ({ id, data }) => {
            const failure = await failureOf(handler, data);
            if (failure !== undefined) await boss.fail(QUEUE, id, failure);
          }),
        );
        if (jobs.length === concurrency) boss.notifyWorker(await started);
      });
      return {
        async close() {
          await started;
          await boss.offWork(QUEUE);
          // offWork does not wait for the running batch.
          while ((await shared.database.counts(ACTIVE)).unfinished > 0) await pause(ACTIVE_POLL_MS);
        },
      };
    },
  };
}

async function overDatabase(
  url: string,
  packageName: string,
  stop: () => Promise<void>,
): Promise<Pick<ComparedQueue, 'version' | 'counts' | 'close'> & { readonly database: PostgresDatabase }> {
  const database = await PostgresDatabase.connect(url);
  return {
    database,
    version: `${packageVersion(packageName)}, ${await database.serverVersion()}`,
    counts: () => database.counts(COUNTS),
    async close() {
      await stop();
      await database.close();
    },
  };
}

async function failureOf(handler: (order: Order) => Promise<void>, order: Order): Promise<object | undefined> {
  try {
    await handler(order);
    return undefined;
  } catch (error) {
    return { message: String(error) };
  }
}

function report(error: unknown): void {
  process.stderr.write(`pg-boss: ${String(error)}\n`);
}
