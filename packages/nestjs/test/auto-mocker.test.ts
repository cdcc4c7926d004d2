import 'reflect-metadata';
import { createMock } from '@golevelup/ts-vitest';
import { type ModuleMetadata, Scope } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import supertest from 'supertest';
import { expect, it, onTestFinished, vi } from 'vitest';
import {
  getQueueToken,
  HOLDFAST_STORE,
  HoldfastAdminModule,
  HoldfastModule,
  Process,
  Processor,
} from '../src/index.js';
import { HoldfastTesting, HoldfastTestingModule } from '../src/testing/index.js';
import { storeIn } from './start-app.js';

abstract class Mailbox {
  abstract deliver(): void;
}

@Processor('mail', { scope: Scope.REQUEST })
class Mailer {
  constructor(private readonly mailbox: Mailbox) {}

  @Process('send')
  send() {
    this.mailbox.deliver();
  }
}

const root = () => HoldfastModule.forRoot({ store: storeIn() });
const mail = () => HoldfastModule.registerQueue({ name: 'mail' });
const admin = () =>
  HoldfastAdminModule.forRoot({
    path: '/queues',
    guards: [{ canActivate: () => true }],
    authorize: () => ({ role: 'viewer', actor: 'ada' }),
  });

async function start(metadata: ModuleMetadata) {
  const module = await Test.createTestingModule(metadata)
    .useMocker(() => createMock())
    .compile();
  const app = module.createNestApplication({ logger: false });
  onTestFinished(() => app.close());
  return app.init();
}

it.each([
  ['alone', () => [HoldfastTestingModule]],
  ['with options', () => [HoldfastTestingModule.forRoot({ now: 0 })]],
  ['with the real one', () => [root(), HoldfastTestingModule]],
])('the testing module runs a processor with mocked dependencies, %s', async (_, roots) => {
  const app = await start({ imports: [...roots(), mail()], providers: [Mailer] });
  await app.get(getQueueToken('mail')).enqueue('send', null);
  expect(await app.get(HoldfastTesting).drain()).toMatchObject({ completed: 1 });
  expect(app.get(Mailbox).deliver).toHaveBeenCalledOnce();
});

it('the real module runs it too, and the dashboard shows its queue', async () => {
  const app = await start({ imports: [root(), mail(), admin()], providers: [Mailer] });
  await app.get(getQueueToken('mail')).enqueue('send', null);
  await vi.waitFor(() => expect(app.get(Mailbox).deliver).toHaveBeenCalledOnce());
  await supertest(app.getHttpServer())
    .get('/queues/api/v1/overview')
    .expect(200, /"mail"/);
});

it('the dashboard serves a store that is provided without HoldfastModule', async () => {
  const store = await storeIn().open({ timeoutMs: 1000 });
  onTestFinished(() => store.close());
  const providers = [{ provide: HOLDFAST_STORE, useValue: store }];
  const app = await start({
    imports: [{ module: class Store {}, global: true, providers, exports: providers }, admin()],
  });
  for (const route of ['meta', 'overview'])
    await supertest(app.getHttpServer()).get(`/queues/api/v1/${route}`).expect(200);
});

it('a feature module starts without any root module', async () => {
  const app = await start({ imports: [mail()], providers: [Mailer] });
  await app.get(getQueueToken('mail')).enqueue('send', null);
  expect(app.get(getQueueToken('mail')).enqueue).toHaveBeenCalledWith('send', null);
});
