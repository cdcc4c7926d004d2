/** Other ways to enqueue on PostgreSQL, which only the `paths` suite measures. */
import { randomUUID } from 'node:crypto';
import { Queue } from '@holdfast/core';
import { openPostgresStore, type PostgresStore, pgTransaction } from '@holdfast/store-postgres';
import pg from 'pg';
import { JOB_NAME, QUEUE } from '../compared-queue.js';
import type { Entrant } from '../entrant.js';
import { holdfastPostgres, overStore } from './holdfast.js';
import { packageVersion } from './package-version.js';

type Options = NonNullable<Parameters<PostgresStore['enqueue']>[1]>;
type Around = (enqueue: (options: Options) => Promise<unknown>, client: pg.Client) => Promise<unknown>;

function variant(name: string, around: Around, session = true): Entrant {
  return {
    ...holdfastPostgres,
    name,
    async open({ server }) {
      const connectionString = server!.url!;
      const store = await openPostgresStore({ connectionString, session, prepare: session });
      const client = new pg.Client({ connectionString });
      await client.connect();
      const queue = new Queue(QUEUE, { store });
      return {
        ...overStore(store),
        version: packageVersion('@holdfast/store-postgres'),
        async enqueue(order) {
          await around((options) => queue.enqueue(JOB_NAME, order, options), client);
        },
        close: () => client.end().then(() => store.close()),
      };
    },
  };
}

const withRequestId: Around = (enqueue) => enqueue({ requestId: randomUUID() });

const inTransaction: Around = async (enqueue, client) => {
  await client.query('begin');
  await enqueue({ transaction: pgTransaction(client) });
  await client.query('commit');
};

/** By the end of their titles. */
export const POSTGRES_ENQUEUES: Readonly<Record<string, Entrant>> = {
  'with a request id': variant('postgres-request', withRequestId),
  'with a request id, not prepared': variant('postgres-unprepared', withRequestId, false),
  "in the application's transaction": variant('postgres-transaction', inTransaction),
};
