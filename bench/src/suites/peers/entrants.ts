import type { Entrant } from './entrant.js';
import { bullmqAlways, bullmqEverySecond } from './queues/bullmq.js';
import { graphileWorker, graphileWorkerDefaults } from './queues/graphile-worker.js';
import { holdfastLog, holdfastMysql, holdfastPostgres } from './queues/holdfast.js';
import { pgBoss } from './queues/pg-boss.js';

/** In table order. The PostgreSQL queues are adjacent so that they run consecutively. */
export const ENTRANTS: readonly Entrant[] = [
  holdfastLog,
  holdfastPostgres,
  pgBoss,
  graphileWorker,
  graphileWorkerDefaults,
  holdfastMysql,
  bullmqEverySecond,
  bullmqAlways,
];

/** The queue that every other queue is compared with. */
export const REFERENCE = holdfastLog.name;
/** The second reference for queues on PostgreSQL. */
export const POSTGRES_REFERENCE = holdfastPostgres.name;
