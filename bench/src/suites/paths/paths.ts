import type { Entrant } from '../../peers/entrant.js';
import { bareMysql } from '../../peers/queues/bare-mysql.js';
import { graphileWorker, graphileWorkerDefaults } from '../../peers/queues/graphile-worker.js';
import { holdfastLog, holdfastMysql, holdfastPostgres } from '../../peers/queues/holdfast.js';
import { sqlite } from '../../peers/queues/sqlite.js';
import {
  bareInTransaction,
  graphileInTransaction,
  mysqlInTransaction,
  type OptionsOf,
  postgresInTransaction,
} from './transactions.js';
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

function transaction(name: string, title: string, optionsOf: OptionsOf): Path {
  const [own, peer] = [postgresInTransaction(optionsOf), graphileInTransaction(optionsOf)];
  return path(`postgres-${name}`, `PostgreSQL, ${title}`, oneAtATime, own, peer);
}

const drain = drainAt(100, 0.3);
const drainAtTen = drainAt(10, 0.125);
const addJob = { ...graphileWorker, title: 'graphile-worker, separate transactions' };
const addJobs = { ...graphileWorker, title: 'graphile-worker, `addJobs`' };

export const PATHS: readonly Path[] = [
  transaction('transaction', 'in a transaction', () => ({})),
  transaction('request-id', 'in a transaction, with a request id', ({ orderId }) => ({ requestId: orderId })),
  transaction('delay', 'in a transaction, with a delay', () => ({ delayMs: 3_600_000 })),
  transaction('dedupe', 'in a transaction, with a dedupe key', ({ orderId }) => ({ dedupe: { key: orderId } })),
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
  path('mysql-enqueue', 'MySQL store, one enqueue at a time', oneAtATime, holdfastMysql, bareMysql),
  path('mysql-transaction', 'MySQL store, in a transaction', oneAtATime, mysqlInTransaction, bareInTransaction),
  path('mysql-bulk', 'MySQL store, `enqueueMany` of 1,000', inBulk, holdfastMysql, bareMysql),
  path('mysql-drain', 'MySQL store, drain', drain, holdfastMysql, bareMysql),
  path('log-enqueue', 'Log, one enqueue at a time', oneAtATime, holdfastLog, sqlite),
  path('log-drain', 'Log, drain', drain, holdfastLog, sqlite),
];
