import type { Entrant } from '../peers/entrant.js';
import { bullmqAlways } from '../peers/queues/bullmq.js';
import { graphileWorker, graphileWorkerDefaults } from '../peers/queues/graphile-worker.js';
import { holdfastMysql, holdfastPostgres } from '../peers/queues/holdfast.js';
import { POSTGRES_ENQUEUES } from '../peers/queues/holdfast-enqueues.js';
import { pgBoss } from '../peers/queues/pg-boss.js';
import type { Workload } from '../peers/workload.js';
import { drain, drainAtTen } from '../peers/workloads/drain.js';
import { enqueueInBulk, enqueueInFlight, enqueueSequentially } from '../peers/workloads/enqueue.js';
import { drain as logDrain, sequentialEnqueue } from './embedded/cases.js';
import type { Run } from './rate.js';

/** A way to use Holdfast, and the rate that it is compared with. */
export interface Path {
  readonly name: string;
  readonly title: string;
  readonly baselineTitle: string;
  readonly rate: Run;
  readonly baseline: Run;
}

function onPostgres(name: string, title: string, workload: Workload, peer: Entrant, baselineTitle = peer.title): Path {
  return {
    name: `postgres-${name}`,
    title: `PostgreSQL, ${title}`,
    baselineTitle,
    rate: { workload, entrant: holdfastPostgres },
    baseline: { workload, entrant: peer },
  };
}

export const PATHS: readonly Path[] = [
  onPostgres('bulk-graphile', '`enqueueMany` of 1,000', enqueueInBulk, graphileWorker, 'graphile-worker, `addJobs`'),
  onPostgres(
    'enqueue-graphile',
    '1,000 enqueues in flight, batched automatically',
    enqueueInFlight,
    graphileWorker,
    'graphile-worker, separate transactions',
  ),
  onPostgres('drain', 'drain', drain, graphileWorker),
  onPostgres('drain-defaults', 'drain', drain, graphileWorkerDefaults),
  onPostgres('drain-10', 'drain at concurrency 10', drainAtTen, graphileWorker),
  onPostgres('drain-10-defaults', 'drain at concurrency 10', drainAtTen, graphileWorkerDefaults),
  onPostgres('drain-boss', 'drain', drain, pgBoss),
  ...Object.entries(POSTGRES_ENQUEUES).map(([title, entrant]) => ({
    name: entrant.name,
    title: `PostgreSQL, lone enqueue ${title}`,
    baselineTitle: bullmqAlways.title,
    rate: { workload: enqueueSequentially, entrant },
    baseline: { workload: enqueueSequentially, entrant: bullmqAlways },
  })),
  {
    name: 'mysql-enqueue',
    title: 'MySQL store, 1,000 enqueues in flight',
    baselineTitle: '1,000 jobs per call',
    rate: { workload: enqueueInFlight, entrant: holdfastMysql },
    baseline: { workload: enqueueInBulk, entrant: holdfastMysql },
  },
  {
    name: 'lone-sqlite',
    title: 'Log, one enqueue at a time',
    baselineTitle: 'SQLite',
    rate: { benchCase: sequentialEnqueue, peer: 'holdfast' },
    baseline: { benchCase: sequentialEnqueue, peer: 'sqlite' },
  },
  {
    name: 'log-drain',
    title: 'Log, drain',
    baselineTitle: 'SQLite',
    rate: { benchCase: logDrain, peer: 'holdfast' },
    baseline: { benchCase: logDrain, peer: 'sqlite' },
  },
  {
    name: 'history',
    title: 'Log, drain with history',
    baselineTitle: 'no history',
    rate: { benchCase: logDrain, peer: 'holdfast-history' },
    baseline: { benchCase: logDrain, peer: 'holdfast' },
  },
  {
    name: 'watchers',
    title: 'Log, drain beside 1,000 watchers',
    baselineTitle: 'no watchers',
    rate: { benchCase: logDrain, peer: 'holdfast-watched' },
    baseline: { benchCase: logDrain, peer: 'holdfast' },
  },
];
