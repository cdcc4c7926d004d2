/** Nest applications of the previous release and of the current code work on one store, in this process. */
import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import type { Job, Queue, StepContext } from '@holdfast/core';
import * as operators from '@holdfast/core/internal/operator';
import * as current from '@holdfast/nestjs';
import { mysqlStore } from '@holdfast/store-mysql';
import { postgresStore } from '@holdfast/store-postgres';
import { NestFactory } from '@nestjs/core';
import { describe, expect, it, onTestFinished, type TestContext, vi } from 'vitest';
import { MARIADB, POSTGRES, skipReason, urlOf } from '../compatibility/restore-database.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, PREVIOUS_RELEASE as release, whyNotBuildable } from './build-release.js';

type Handler = (job: Job<number>, context: StepContext) => unknown;
type Source = typeof postgresStore | typeof mysqlStore;

const STORES = [
  { name: 'the log', sql: undefined },
  { name: 'PostgreSQL', sql: { database: POSTGRES, folder: 'store-postgres', source: postgresStore } },
  { name: 'MariaDB', sql: { database: MARIADB, folder: 'store-mysql', source: mysqlStore } },
] as const;
const RELEASED_APPLICATIONS = [
  { options: {}, maxAttempts: 5 },
  { options: { edition: 2027 }, maxAttempts: 20 },
];
const PATIENTLY = { timeout: 30_000 };

async function startApp(holdfast: typeof current, options: current.HoldfastOptions, handler: Handler) {
  class Orders extends holdfast.WorkerHost {
    process(job: Job<number>, context: StepContext): unknown {
      return handler(job, context);
    }
  }
  holdfast.Processor('orders')(Orders);
  const imports = [holdfast.HoldfastModule.forRoot(options), holdfast.HoldfastModule.registerQueue({ name: 'orders' })];
  const app = await NestFactory.createApplicationContext(
    { module: class AppModule {}, imports, providers: [Orders] },
    { logger: ['error'], abortOnError: false },
  );
  let closing: Promise<void> | undefined;
  const close = () => (closing ??= app.close());
  onTestFinished(close);
  return {
    queue: app.get<Queue>(holdfast.getQueueToken('orders')),
    store: app.get<JobStore>(holdfast.HOLDFAST_STORE),
    close,
  };
}

describe.each(STORES)('on $name', ({ sql }) => {
  /** Returns functions that start an application of each version on one new store. */
  async function deployment(skip: TestContext['skip']) {
    const reason = whyNotBuildable(release) ?? (sql && (await skipReason(sql.database)));
    if (reason !== undefined) skip(reason);
    const released = loadRelease<typeof current>(release, 'nestjs');
    const [before, after] = await sources(released);
    return {
      startReleased: (options: object, handler: Handler) => startApp(released, { store: before, ...options }, handler),
      startCurrent: (handler: Handler) => startApp(current, { store: after }, handler),
    };
  }

  async function sources(released: typeof current): Promise<current.StoreSource[]> {
    if (sql === undefined) {
      const { path, remove } = await temporaryDirectory();
      onTestFinished(remove);
      return [released, current].map(({ logStore }) => logStore({ directory: join(path, 'log') }));
    }
    const { database, folder, source } = sql;
    const options = { connectionString: urlOf(database), schema: `holdfast_apps_${randomUUID().slice(0, 8)}` };
    onTestFinished(() => database.run(options.connectionString, database.drop(options.schema)));
    return [loadRelease<Record<string, Source>>(release, folder)[source.name]!(options), source(options)];
  }

  it.for(RELEASED_APPLICATIONS)(
    'an application with the options $options is replaced under load, and each step runs once',
    async ({ options, maxAttempts }, { skip }) => {
      const { startReleased, startCurrent } = await deployment(skip);
      const calls: string[] = [];
      const handler: Handler = async ({ payload }, { step }) => {
        await step.run('charge', () => void calls.push(`charge ${payload}`));
        await step.receive('pack', { messages: ['packed'], timeoutMs: 600_000 });
        await step.run('ship', () => void calls.push(`ship ${payload}`));
      };
      const orders: { readonly id: string; readonly maxAttempts: number }[] = [];
      const place = (queue: Queue, order: number) => queue.enqueue('fulfil', order, { requestId: `order ${order}` });
      /** Places orders until the other work has ended. Every second one waits for the upgrade to finish. */
      async function ordering<Result>(queue: Queue, maxAttempts: number, work: Promise<Result>): Promise<Result> {
        let hasEnded = false;
        const ending = work.finally(() => (hasEnded = true));
        for (let count = 0; count < 10 || !hasEnded; count++) {
          const { id } = await place(queue, orders.length);
          if (orders.push({ id, maxAttempts }) % 2 === 0) await queue.send(id, 'packed');
        }
        return ending;
      }

      const old = await startReleased(options, handler);
      await ordering(
        old.queue,
        maxAttempts,
        vi.waitUntil(() => calls.includes('ship 1'), PATIENTLY),
      );
      const upgraded = await ordering(old.queue, maxAttempts, startCurrent(handler));
      await ordering(upgraded.queue, 20, Promise.resolve());
      expect(await place(old.queue, orders.length - 1)).toMatchObject({ id: orders.at(-1)!.id });
      await ordering(upgraded.queue, 20, old.close());
      expect(await place(upgraded.queue, 0)).toMatchObject({ id: orders[0]!.id });

      for (const { id } of orders.filter((_, order) => order % 2 === 0)) await upgraded.queue.send(id, 'packed');
      await expect.poll(() => upgraded.queue.counts(), PATIENTLY).toMatchObject({ completed: orders.length });
      expect(calls.toSorted()).toEqual(orders.flatMap((_, order) => [`charge ${order}`, `ship ${order}`]).sort());
      expect(await Promise.all(orders.map(({ id }) => upgraded.queue.job(id)))).toMatchObject(orders);
    },
  );

  it('each version runs the bulk operations that the other has started', async ({ skip }) => {
    const { startReleased, startCurrent } = await deployment(skip);
    const old = await startReleased({}, () => {});
    const upgraded = await startCurrent(() => {});
    const released = loadRelease<typeof operators>(release, 'core', 'operator/index.js');
    const versions = [
      () => new released.Operator({ store: old.store, warn: expect.fail }),
      () => new operators.Operator({ store: upgraded.store, warn: expect.fail }),
    ];
    for (const order of [versions, versions.toReversed()]) {
      const [starter, runner] = order.map((create) => create()) as [operators.Operator, operators.Operator];
      await starter.bulkRunner.stop();
      await upgraded.queue.enqueue('fulfil', 0, { delayMs: 3_600_000 });
      // This filter has a namespace of its own, on which both versions must agree.
      const selection = { filter: { upcoming: true } };
      const { plan } = await starter.actions.bulk.plan({ act: { kind: 'remove' }, selection });
      const { id } = await starter.actions.bulk.start(
        plan,
        { actor: 'ada', role: 'admin', reason: 'test' },
        { undoWindowMs: 0 },
      );
      runner.bulkRunner.wake();
      await expect.poll(() => starter.bulkOperations.get(id), PATIENTLY).toMatchObject({ status: 'done', done: 1 });
      await runner.bulkRunner.stop();
    }
    for (const create of versions) expect(await create().bulkOperations.list()).toHaveLength(2);
  });
});
