/** Queues whose `enqueue` begins a transaction on the application's connection, adds one job and commits. */
import { Queue } from '@holdfast/core';
import { mysqlTransaction, openMysqlStore } from '@holdfast/store-mysql';
import { openPostgresStore, pgTransaction } from '@holdfast/store-postgres';
import mysql from 'mysql2/promise';
import pg from 'pg';
import type { Order } from '../../load/order.js';
import { type ComparedQueue, JOB_NAME, QUEUE, type QueueStorage } from '../../peers/compared-queue.js';
import type { Entrant } from '../../peers/entrant.js';
import { bareMysql, insertJobs } from '../../peers/queues/bare-mysql.js';
import { graphileWorker } from '../../peers/queues/graphile-worker.js';
import { holdfastMysql, holdfastPostgres, overStore } from '../../peers/queues/holdfast.js';
import { packageVersion } from '../../peers/queues/package-version.js';

const ADD_JOB = 'select id from graphile_worker.add_job($1, $2, run_at => $3, job_key => $4)';

export type OptionsOf = (order: Order) => { requestId?: string; delayMs?: number; dedupe?: { key: string } };

export function postgresInTransaction(optionsOf: OptionsOf): Entrant {
  return {
    ...holdfastPostgres,
    async open(storage) {
      const store = await openPostgresStore({ connectionString: storage.server!.url! });
      const queue = new Queue(QUEUE, { store });
      const client = await connectPostgres(storage);
      const plain = {
        ...overStore(store),
        version: packageVersion('@holdfast/store-postgres'),
        close: () => store.close(),
      };
      return inTransaction(plain, client, (order) =>
        queue.enqueue(JOB_NAME, order, { ...optionsOf(order), transaction: pgTransaction(client) }),
      );
    },
  };
}

/** graphile-worker's `job_key` is its closest equivalent of both a request id and a dedupe key. */
export function graphileInTransaction(optionsOf: OptionsOf): Entrant {
  return {
    ...graphileWorker,
    title: 'graphile-worker, `add_job`',
    async open(storage) {
      const client = await connectPostgres(storage);
      return inTransaction(await graphileWorker.open(storage), client, (order) => {
        const { requestId, delayMs, dedupe } = optionsOf(order);
        const runAt = delayMs === undefined ? null : new Date(Date.now() + delayMs);
        return client.query(ADD_JOB, [JOB_NAME, JSON.stringify(order), runAt, requestId ?? dedupe?.key]);
      });
    },
  };
}

export const mysqlInTransaction: Entrant = {
  ...holdfastMysql,
  async open(storage) {
    const store = await openMysqlStore({ connectionString: storage.server!.url!, schema: storage.server!.schema! });
    const queue = new Queue(QUEUE, { store });
    const connection = await connectMysql(storage);
    const plain = { ...overStore(store), version: packageVersion('@holdfast/store-mysql'), close: () => store.close() };
    return inTransaction(plain, connection, (order) =>
      queue.enqueue(JOB_NAME, order, { transaction: mysqlTransaction(connection) }),
    );
  },
};

export const bareInTransaction: Entrant = {
  ...bareMysql,
  async open(storage) {
    const plain = await bareMysql.open(storage);
    const connection = await connectMysql(storage);
    return inTransaction(plain, connection, (order) => insertJobs(connection, [order]));
  },
};

function inTransaction(
  plain: ComparedQueue,
  connection: { query(sql: string): Promise<unknown>; end(): Promise<void> },
  enqueue: ComparedQueue['enqueue'],
): ComparedQueue {
  return {
    ...plain,
    async enqueue(order) {
      await connection.query('begin');
      await enqueue(order);
      await connection.query('commit');
    },
    close: () => connection.end().then(() => plain.close()),
  };
}

async function connectPostgres({ server }: QueueStorage): Promise<pg.Client> {
  const client = new pg.Client({ connectionString: server!.url! });
  await client.connect();
  return client;
}

function connectMysql({ server }: QueueStorage): Promise<mysql.Connection> {
  return mysql.createConnection({ uri: server!.url!, database: server!.schema! });
}
