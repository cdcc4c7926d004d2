// Runs the shop until its jobs have ended, with a second for each minute. The first run only enqueues them.
import 'reflect-metadata';
import { setTimeout } from 'node:timers/promises';
import { getQueueToken, HoldfastModule, logStore, pgOutbox, type Queue, startOutboxRelay } from '@holdfast/nestjs';
import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import pg from 'pg';
import { Shop, World } from './outage-shop.js';

const { QUEUE_DIRECTORY, POSTGRES_OPTIONS = '', POSTGRES_PACKAGE = '', OUTAGE_ENDS_AT_MS } = process.env;
const isFirst = OUTAGE_ENDS_AT_MS === undefined;
const database: { connectionString: string; schema: string } = JSON.parse(POSTGRES_OPTIONS);
const store = QUEUE_DIRECTORY
  ? logStore({ directory: QUEUE_DIRECTORY })
  : (await import(POSTGRES_PACKAGE)).postgresStore(database);

const world: World = {
  call(effect) {
    if (Date.now() < Number(OUTAGE_ENDS_AT_MS)) throw new Error('Status 503');
    console.log(effect);
  },
  work: (ms) => setTimeout(ms),
  kill: async () => void process.kill(process.pid, 'SIGKILL'),
};

@Module({
  imports: [
    HoldfastModule.forRoot({
      store,
      defaults: { backoff: { kind: 'exponential', baseMs: 50, maxMs: 1000, jitter: 'none' } },
      workers: !isFirst,
    }),
    HoldfastModule.registerQueue({ name: 'shop', groups: { ordered: true } }),
  ],
  providers: [Shop, { provide: World, useValue: world }],
})
class AppModule {}

const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error'] });
const queue = app.get<Queue>(getQueueToken('shop'));

// A code that expires before it starts is cancelled, which would free a key. Later runs repeat the request for its id.
const stale = await queue.enqueue('code', 'stale', { expiresInMs: 3000, requestId: 'stale' });

async function states(): Promise<Record<string, string | undefined>> {
  const keys = ['poison', 'innocent', 'import', 'c-1', 'last entry'];
  const byKey = await Promise.all(keys.map(async (key) => [key, (await queue.jobByKey(key))?.state]));
  return { ...Object.fromEntries(byKey), stale: (await queue.job(stale.id))?.state };
}

if (isFirst) {
  const keyed = (key: string) => ({ payload: key, dedupe: { key, until: 'deleted' } }) as const;
  await queue.enqueueMany([
    { name: 'render', ...keyed('poison'), maxAttempts: 100 },
    { name: 'render', ...keyed('innocent'), retryForMs: 2000 },
    { name: 'import', ...keyed('import') },
    { name: 'return', ...keyed('c-1') },
  ]);
} else {
  const pool = new pg.Pool({ connectionString: database.connectionString });
  const outbox = pgOutbox(pool, { table: `${database.schema}.outbox` });
  const relays = [1, 2].map(() =>
    startOutboxRelay({ queue, outbox, rowsMax: 5, pollIntervalMs: 100, onError: console.error }),
  );
  await queue.send({ key: 'c-1' }, 'approved', null, { requestId: 'approval' });
  const hasEnded = (state = '') => ['completed', 'dead', 'cancelled'].includes(state);
  while (!Object.values(await states()).every(hasEnded)) await setTimeout(50);

  await queue.waitFor((await queue.enqueue('code', 'fresh', { expiresInMs: 60_000 })).id);
  const ticks = async () => (await queue.getSchedule('minutely'))!.counts.enqueued;
  for (const before = await ticks(); (await ticks()) < before + 2;) await setTimeout(50);
  console.log(JSON.stringify(await states()));
  await Promise.all(relays.map((relay) => relay.close()));
  await pool.end();
}
await app.close();
