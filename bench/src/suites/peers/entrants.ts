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
