/** Nest applications of the previous release and of the current code on one store, in this process. */
import 'reflect-metadata';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import type * as core from '@holdfast/core';
import type { Job, Queue, StepContext } from '@holdfast/core';
import * as current from '@holdfast/nestjs';
import { mysqlStore } from '@holdfast/store-mysql';
import { postgresStore } from '@holdfast/store-postgres';
import { NestFactory } from '@nestjs/core';
import { onTestFinished, type TestContext } from 'vitest';
import { MARIADB, POSTGRES, skipReason, urlOf } from '../compatibility/restore-database.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, PREVIOUS_RELEASE as release, whyNotBuildable } from './build-release.js';

export type Handler = (job: Job<number>, context: StepContext) => unknown;
export type App = Awaited<ReturnType<typeof startApp>>;
type Source = typeof postgresStore | typeof mysqlStore;
type Sql = (typeof STORES)[number]['sql'];

export const STORES = [
  { name: 'the log', sql: undefined },
  { name: 'PostgreSQL', sql: { database: POSTGRES, folder: 'store-postgres', source: postgresStore } },
  { name: 'MariaDB', sql: { database: MARIADB, folder: 'store-mysql', source: mysqlStore } },
] as const;

/** Returns functions that start an application of each version on one new store. */
export async function deployment(sql: Sql, skip: TestContext['skip']) {
  const reason = whyNotBuildable(release) ?? (sql && (await skipReason(sql.database)));
  if (reason !== undefined) skip(reason);
  const released = loadRelease<typeof current>(release, 'nestjs');
  const { before, after, directory } = await sources(sql, released);
  const starter =
    (holdfast: typeof current, store: current.StoreSource) => (options: object, handler: Handler, processor?: object) =>
      startApp(holdfast, { store, ...options }, handler, processor);
  return { startReleased: starter(released, before), startCurrent: starter(current, after), directory };
}

/** Connects a script of the previous release to a log. It keeps the format as it is, but never becomes the owner. */
export async function keepingFormat(directory: string): Promise<AsyncDisposable> {
  const store = await loadRelease<typeof core>(release, 'core').connectToLogStore({ directory });
  return { [Symbol.asyncDispose]: () => store!.close() };
}

async function sources(sql: Sql, released: typeof current) {
  if (sql === undefined) {
    const { path, remove } = await temporaryDirectory();
    onTestFinished(remove);
    const directory = join(path, 'log');
    return { before: released.logStore({ directory }), after: current.logStore({ directory }), directory };
  }
  const { database, folder, source } = sql;
  const options = { connectionString: urlOf(database), schema: `holdfast_apps_${randomUUID().slice(0, 8)}` };
  onTestFinished(() => database.run(options.connectionString, database.drop(options.schema)));
  return {
    before: loadRelease<Record<string, Source>>(release, folder)[source.name]!(options),
    after: source(options),
  };
}

async function startApp(holdfast: typeof current, options: current.HoldfastOptions, handler: Handler, processor = {}) {
  class Orders extends holdfast.WorkerHost {
    process(job: Job<number>, context: StepContext): unknown {
      return handler(job, context);
    }
  }
  holdfast.Processor('orders', processor)(Orders);
  const imports = [holdfast.HoldfastModule.forRoot(options), holdfast.HoldfastModule.registerQueue({ name: 'orders' })];
  const app = await NestFactory.createApplicationContext(
    { module: class AppModule {}, imports, providers: [Orders] },
    { logger: false, abortOnError: false },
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
