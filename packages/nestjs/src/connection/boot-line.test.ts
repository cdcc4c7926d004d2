import 'reflect-metadata';
import { EventEmitter, once } from 'node:events';
import { storeView } from '@holdfast/contract/internal';
import { type INestApplication, Logger, Module, type ModuleMetadata } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { expect, it, onTestFinished, vi } from 'vitest';
import { storeIn } from '../../test/start-app.js';
import { HoldfastAdminModule } from '../admin/admin.module.js';
import { Process } from '../decorators/process.decorator.js';
import { Processor } from '../decorators/processor.decorator.js';
import { HoldfastModule } from '../holdfast.module.js';
import { type HoldfastOptions } from '../holdfast-options.js';
import { BootLine } from './boot-line.js';

const STORE = 'Created a new job store in memory.';
const PAUSED = 'Paused queues, whose jobs will not start: mail.';

@Processor('mail')
class Mail {
  @Process()
  send() {}
}

@Processor('reports', { autoStart: false })
class Reports {
  @Process()
  sum() {}
}

/** Returns the root module, and a function that lists what Holdfast has logged. */
function application(options: Partial<HoldfastOptions> = {}) {
  const log = vi.spyOn(Logger.prototype, 'log');
  onTestFinished(() => log.mockRestore());
  const metadata: ModuleMetadata = {
    imports: [
      HoldfastModule.forRoot({ store: storeIn(), ...options }),
      HoldfastModule.registerQueue({ name: 'mail' }, { name: 'reports' }),
      HoldfastAdminModule.forRoot({ path: '/admin/queues', allowLoopbackInDevelopment: true }),
    ],
    providers: [Mail, Reports],
  };
  @Module(metadata)
  class App {}
  const isOurs = (index: number) => Reflect.get(log.mock.contexts[index]!, 'context') === 'Holdfast';
  return { App, lines: () => log.mock.calls.filter((_, index) => isOurs(index)).map(([line]) => line) };
}

it.each<[string, (app: INestApplication) => unknown, string]>([
  ['Express', () => {}, '/admin/queues'],
  ['Fastify', () => {}, '/admin/queues'],
  ['Express', (app) => app.setGlobalPrefix('api'), '/api/admin/queues'],
  ['Express', (app) => app.setGlobalPrefix('api', { exclude: ['admin/queues'] }), '/admin/queues'],
])("logs the store, the workers and the dashboard's address on %s (%#)", async (framework, prepare, path) => {
  const { App, lines } = application();
  const app = await (framework === 'Fastify'
    ? NestFactory.create(App, new FastifyAdapter(), { logger: false })
    : NestFactory.create(App, { logger: false }));
  onTestFinished(() => app.close());
  prepare(app);
  await app.listen(0, '127.0.0.1');
  const { port } = app.getHttpServer().address();
  await expect.poll(lines).toHaveLength(1);
  const [start, token] = lines()[0].split('?token=');
  expect(start).toBe(`${STORE} Workers: mail. Dashboard: http://localhost:${port}${path}`);
  const { status, headers } = await fetch(`http://127.0.0.1:${port}${path}?token=${token}`, { redirect: 'manual' });
  expect([status, headers.get('location')]).toEqual([303, path]);
});

it('logs only the path of a dashboard that does not listen yet', async () => {
  const { App, lines } = application();
  const app = await NestFactory.create(App, { logger: false });
  onTestFinished(() => app.close());
  await app.init();
  await expect.poll(lines).toEqual([expect.stringMatching(/ Dashboard: \/admin\/queues\?token=[\w-]{43}$/)]);
});

it('logs no dashboard in a script, and logs before the script can exit', async () => {
  const { App, lines } = application({ workers: false });
  const app = await NestFactory.createApplicationContext(App, { logger: false });
  onTestFinished(() => app.close());
  expect(lines()).toEqual([`${STORE} Workers: none.`]);
});

/** Boots on a store whose two queues are paused. It calls `beforeRead` before it reads the worker's queue. */
async function bootPaused(beforeRead: () => unknown) {
  const store = await storeIn().open({});
  for (const queue of ['mail', 'reports']) await store.pause(queue, { actor: 'ada' });
  const queues = async (names?: readonly string[]) => {
    if (names?.includes('mail')) await beforeRead();
    return store.queues(names);
  };
  const { App, lines } = application({ store: { open: async () => storeView(store, { queues }) } });
  const app = await NestFactory.createApplicationContext(App, { logger: false });
  onTestFinished(() => app.close());
  return lines;
}

it("says which of the workers' queues are paused", async () => {
  const lines = await bootPaused(() => {});
  expect(lines()).toEqual([`${STORE} Workers: mail. ${PAUSED}`]);
});

it('does not wait for a slow store, and names the paused queues later', async () => {
  const response = new EventEmitter();
  const responded = once(response, 'sent');
  const lines = await bootPaused(() => responded);
  response.emit('sent');
  await expect.poll(lines).toEqual([`${STORE} Workers: mail.`, PAUSED]);
});

it('boots if the pauses cannot be read', async () => {
  const lines = await bootPaused(() => Promise.reject(new Error('Unavailable')));
  expect(lines()).toEqual([`${STORE} Workers: mail.`]);
});

it('shortens a long list of queues', () => {
  expect(new BootLine().text([...'aabcdefghijkl'])).toBe('Workers: a, b, c, d, e, f, g, h, i, j and 2 more.');
});
