import type { Entrant } from '../peers/entrant.js';
import { graphileWorker, graphileWorkerDefaults } from '../peers/queues/graphile-worker.js';
import { holdfastLog, holdfastPostgres } from '../peers/queues/holdfast.js';
import { sqlite } from '../peers/queues/sqlite.js';
import { drainAt, inBulk, inFlight, oneAtATime, type Workload } from './workloads.js';

export type Side = 'own' | 'peer';

/** A way to use Holdfast, and the queue that it is compared with. */
export interface Path extends Readonly<Record<Side, Entrant>> {
  readonly name: string;
  readonly title: string;
  readonly workload: Workload;
}

function path(name: string, title: string, workload: Workload, own: Entrant, peer: Entrant): Path {
  return { name, title, workload, own, peer };
}

const drain = drainAt(100, 0.5);
const drainAtTen = drainAt(10, 0.25);
const addJob = { ...graphileWorker, title: 'graphile-worker, separate transactions' };
const addJobs = { ...graphileWorker, title: 'graphile-worker, `addJobs`' };

export const PATHS: readonly Path[] = [
  path('postgres-bulk', 'PostgreSQL, `enqueueMany` of 1,000', inBulk, holdfastPostgres, addJobs),
  path(
    'postgres-in-flight',
    'PostgreSQL, 1,000 enqueues in flight, batched automatically',
    inFlight,
    holdfastPostgres,
    addJob,
  ),
  path('postgres-drain-10', 'PostgreSQL, drain at concurrency 10', drainAtTen, holdfastPostgres, graphileWorker),
  path(
    'postgres-drain-10-defaults',
    'PostgreSQL, drain at concurrency 10',
    drainAtTen,
    holdfastPostgres,
    graphileWorkerDefaults,
  ),
  path('log-enqueue', 'Log, one enqueue at a time', oneAtATime, holdfastLog, sqlite),
  path('log-drain', 'Log, drain', drain, holdfastLog, sqlite),
];
