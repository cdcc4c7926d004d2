import { Queue, Worker } from 'bullmq';
import type { Order } from '../../../load/order.js';
import type { PeerWorker } from '../../../load/peer.js';
import { ATTEMPTS_MAX, type ComparedQueue, JOB_NAME, type JobCounts, QUEUE } from '../compared-queue.js';
import type { Entrant, RedisDurability, Setting } from '../entrant.js';
import { packageVersion } from './package-version.js';

/** Failed jobs are kept so that they can be counted. Without a backoff, retries are immediate. */
const JOB_OPTIONS = { attempts: ATTEMPTS_MAX, removeOnComplete: true };

const SETTINGS: readonly Setting[] = [
  {
    setting: 'one Worker with the requested concurrency',
    why: 'handlers that wait for I/O share a process',
    source: 'https://docs.bullmq.io/guide/workers/concurrency',
  },
  {
    setting: 'addBulk for many jobs',
    why: 'one round trip for all of them',
    source: 'https://docs.bullmq.io/guide/queues/adding-bulks',
  },
  {
    setting: 'removeOnComplete',
    why: 'completed jobs are not kept, so that what is stored does not grow',
    source: 'https://docs.bullmq.io/guide/queues/auto-removal-of-jobs',
  },
  {
    setting: 'maxmemory-policy noeviction',
    why: 'BullMQ requires it',
    source: 'https://docs.bullmq.io/guide/going-to-production',
  },
];

export const bullmqEverySecond = onRedis('everysec', {
  name: 'bullmq-everysec',
  title: 'BullMQ, Redis AOF everysec',
  afterPowerCut: 'all but the last second or so',
  aof: 'appendfsync everysec: what BullMQ recommends',
});
export const bullmqAlways = onRedis('always', {
  name: 'bullmq-always',
  title: 'BullMQ, Redis AOF always',
  afterPowerCut: 'every job',
  aof: 'appendfsync always: the only setting as durable as Holdfast',
});

interface Named {
  readonly name: string;
  readonly title: string;
  readonly afterPowerCut: string;
  readonly aof: string;
}

function onRedis(appendFsync: RedisDurability, { aof, ...named }: Named): Entrant {
  const [setting = '', why = ''] = aof.split(': ');
  const source = 'https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/';
  return {
    ...named,
    server: { kind: 'redis', appendFsync },
    settings: [...SETTINGS, { setting, why, source }],
    drainJobs: 20_000,
    async open({ server }) {
      const connection = { host: '127.0.0.1', port: server!.port };
      const queue = new Queue<Order>(QUEUE, { connection, defaultJobOptions: JOB_OPTIONS });
      await queue.waitUntilReady();
      const work = (concurrency: number, handler: (order: Order) => Promise<void>) =>
        closing(new Worker<Order>(QUEUE, ({ data }) => handler(data), { connection, concurrency }));
      return {
        ...overQueue(queue, work),
        version: `${packageVersion('bullmq')}, ${packageVersion('ioredis')}`,
      };
    },
  };
}

function overQueue(queue: Queue<Order>, work: ComparedQueue['work']): Omit<ComparedQueue, 'version'> {
  return {
    work,
    async enqueue(order) {
      await queue.add(JOB_NAME, order);
    },
    async enqueueMany(orders) {
      await queue.addBulk(orders.map((data) => ({ name: JOB_NAME, data })));
    },
    counts: () => bullmqCounts(queue),
    close: () => queue.close(),
  };
}

export async function bullmqCounts(queue: Pick<Queue, 'getJobCounts'>): Promise<JobCounts> {
  const { failed = 0, ...others } = await queue.getJobCounts('waiting', 'active', 'delayed', 'prioritized', 'failed');
  return { unfinished: Object.values(others).reduce((sum, count) => sum + count, 0), failed };
}

function closing(worker: Worker<Order>): PeerWorker {
  worker.on('error', (error) => process.stderr.write(`BullMQ: ${String(error)}\n`));
  return { close: () => worker.close() };
}
