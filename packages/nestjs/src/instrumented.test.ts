import 'reflect-metadata';
import { underlyingStore } from '@holdfast/contract/internal';
import { Queue } from '@holdfast/core';
import { Logger, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { storeIn } from '../test/start-app.js';
import { HoldfastAdminModule } from './admin/admin.module.js';
import { defaultDirectoryOf } from './connection/default-directory.js';
import { Process } from './decorators/process.decorator.js';
import { Processor } from './decorators/processor.decorator.js';
import { HoldfastModule } from './holdfast.module.js';
import { getStoreToken } from './holdfast.tokens.js';
import { WorkerRegistry } from './worker/worker-registry.js';

/** Wraps every provider in a proxy, as `@nestjs/observe` does in an application from `nest new`. */
function instanceDecorator(instance: unknown): unknown {
  if (typeof instance !== 'object' || instance === null || instance instanceof Map) return instance;
  return new Proxy(instance, {
    get(target, key) {
      const member = Reflect.get(target, key);
      if (typeof member !== 'function' || key === 'constructor') return member;
      return new Proxy(member, { apply: (method, _, args) => Reflect.apply(method, target, args) });
    },
  });
}

@Processor('mail')
class Mail {
  @Process()
  send() {
    return 'sent';
  }
}

async function start() {
  const store = await storeIn().open({});
  defaultDirectoryOf(store).notice = { text: 'A notice.', isWarning: false };
  const log = vi.spyOn(Logger.prototype, 'log');
  onTestFinished(() => log.mockRestore());
  @Module({
    imports: [
      HoldfastModule.forRoot({ store: { open: async () => store } }),
      HoldfastModule.registerQueue({ name: 'mail' }),
      HoldfastAdminModule.forRoot({ path: '/admin', allowLoopbackInDevelopment: true }),
    ],
    providers: [Mail],
  })
  class App {}
  const app = await NestFactory.create(App, { logger: false, instrument: { instanceDecorator } });
  onTestFinished(() => app.close());
  await app.init();
  return { app, store, bootLines: () => log.mock.calls.flat().filter((line) => `${line}`.includes('Workers:')) };
}

it('has one connection, and logs one complete boot line, if the providers are instrumented', async () => {
  const { app, bootLines } = await start();
  expect(app.get(WorkerRegistry).connections).toHaveLength(1);
  await expect.poll(bootLines).toEqual([expect.stringContaining('A notice. Workers: mail.')]);
});

it('recognizes an instrumented store, and runs its jobs', async () => {
  const { app, store } = await start();
  const injected = app.get(getStoreToken());
  expect(injected === store).toBe(false);
  expect(underlyingStore(injected) === underlyingStore(store)).toBe(true);
  const queue = new Queue('mail', { store: injected });
  expect(await queue.waitFor((await queue.enqueue('send', null)).id)).toBe('sent');
});
