import 'reflect-metadata';
import { systemClock } from '@holdfast/core/internal';
import { memoryStore, SeededRandom } from '@holdfast/testing';
import { type INestApplication, type ModuleMetadata } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { onTestFinished } from 'vitest';
import { logStore } from '../src/connection/log-store.js';
import { type StoreSource } from '../src/connection/store-source.js';
import { HoldfastModule } from '../src/holdfast.module.js';
import { type HoldfastOptions } from '../src/holdfast-options.js';
import { EventLog } from './event-log.js';

export interface TestApp {
  readonly app: INestApplication;
  readonly log: EventLog;
}

/** The log store in `directory`. Without one, a memory store on the real clock, which is much faster to open. */
export function storeIn(directory?: string): StoreSource {
  if (directory !== undefined) return logStore({ directory });
  return { open: async () => memoryStore({ clock: systemClock, random: new SeededRandom(1) }) };
}

/** Starts an application on `storeIn(directory)` and closes it when the test ends. `EventLog` is injectable. */
export async function startApp(
  metadata: ModuleMetadata,
  { directory, ...options }: { directory?: string } & Partial<HoldfastOptions> = {},
): Promise<TestApp> {
  return startAppWith(HoldfastModule.forRoot({ store: storeIn(directory), ...options }), metadata);
}

export async function startAppWith(
  root: NonNullable<ModuleMetadata['imports']>[number],
  { imports = [], providers = [] }: ModuleMetadata,
): Promise<TestApp> {
  const log = new EventLog();
  let isClosed = false;
  const noteClosed = () => {
    isClosed = true;
  };
  const logModule = {
    module: class LogModule {},
    global: true,
    providers: [
      { provide: EventLog, useValue: log },
      { provide: 'end', useValue: { onApplicationShutdown: noteClosed } },
    ],
    exports: [EventLog],
  };
  const builder = Test.createTestingModule({ imports: [root, logModule, ...imports], providers });
  const app = (await builder.compile()).createNestApplication({ logger: false });
  // A second `close` calls all hooks again, and one that enqueues then throws. Nest 12 logs that; Nest 11 rejects.
  onTestFinished(() => (isClosed ? undefined : app.close()));
  await app.init();
  return { app, log };
}
