import 'reflect-metadata';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { type ModuleMetadata } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  Flows,
  getFlowsToken,
  getQueueToken,
  getStoreToken,
  HOLDFAST_OPTIONS,
  HoldfastModule,
  InjectFlows,
  logStore,
  Process,
  Processor,
  Scheduled,
} from '../index.js';
import { HoldfastTesting, HoldfastTestingModule } from './index.js';
import { TestOverrides } from './test-overrides.js';

@Processor('mail')
class Mailer {
  constructor(@InjectFlows() readonly flows: Flows) {}

  @Process('send')
  send() {}

  @Scheduled({ cron: '0 * * * *', zone: 'UTC' })
  @Process('digest')
  digest() {}
}

const mail = HoldfastModule.registerQueue({ name: 'mail', limits: { limiters: ['smtp'] } });
const feature = { module: class MailModule {}, imports: [mail], providers: [Mailer] };
const store = logStore({ directory: 'never-opened' });
const limiters = { smtp: { concurrency: 1 } };

async function start(...imports: NonNullable<ModuleMetadata['imports']>) {
  const app = await Test.createTestingModule({ imports }).compile();
  onTestFinished(() => app.close());
  return app.init();
}

it('runs the flows and schedules of a feature module without forRoot', async () => {
  const app = await start(feature, HoldfastTestingModule);
  await app.get(Mailer).flows.enqueue({ a: app.get(getQueueToken('mail')).draft('send', null) });
  expect(await app.get(HoldfastTesting).drain()).toMatchObject({ completed: 1 });
  expect(await app.get(HoldfastTesting).advance(3_600_000)).toMatchObject({ completed: 1 });
});

it('creates the listed connections with their options', async () => {
  const reports = HoldfastModule.registerQueue({ name: 'pdf', connection: 'reports' });
  const app = await start(
    feature,
    reports,
    HoldfastTestingModule.forRoot({ connections: { default: { limiters }, reports: {} } }),
  );
  expect(app.get(HOLDFAST_OPTIONS)).toMatchObject({ limiters });
  expect(app.get(getStoreToken('reports'))).not.toBe(app.get(getStoreToken()));
});

it.each([[['reports']], [{ reports: true }], [{ reports: { limiter: {} } }]])(
  'rejects connections: %j',
  (connections) => {
    expect(() => HoldfastTestingModule.forRoot({ connections } as never)).toThrow(/connections/);
  },
);

it.each(['first', 'last'])('uses a forRoot that is imported %s', async (position) => {
  const options = { store, limiters };
  const imports = [HoldfastModule.forRootAsync({ useFactory: async () => options }), feature, HoldfastTestingModule];
  const app = await start(...(position === 'first' ? imports : imports.toReversed()));
  expect(app.get(HOLDFAST_OPTIONS)).toBe(options);
  expect(app.get(Mailer).flows).toBe(app.get(getFlowsToken()));
  expect(app.get(TestOverrides).stores).toHaveLength(1);
  await app.get(getQueueToken('mail')).enqueue('send', null);
  expect(await app.get(HoldfastTesting).drain()).toMatchObject({ completed: 1 });
});

it('adds no default connection to an application that has only named ones', async () => {
  const root = HoldfastModule.forRoot({ store, connection: 'reports' });
  expect((await start(root, HoldfastTestingModule)).get(TestOverrides).stores).toHaveLength(1);
  await expect(start(root, feature, HoldfastTestingModule)).rejects.toThrow('"mail" uses the default connection');
});

describe.each([
  ['forRoot first', () => [HoldfastModule.forRoot({ store }), HoldfastTestingModule]],
  ['forRoot last', () => [HoldfastTestingModule.forRoot({}), HoldfastModule.forRoot({ store })]],
  ['no forRoot', () => [HoldfastTestingModule]],
])('with %s', (_, imports) => {
  it.each([
    ['flows', 'useClass', getFlowsToken(), () => ({})],
    ['flows', 'useFactory', getFlowsToken(), () => ({})],
    ['options', 'useFactory', HOLDFAST_OPTIONS, () => ({ store })],
    [
      'store',
      'useFactory',
      getStoreToken(),
      () => memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) }),
    ],
  ])('overriding the %s through %s creates one instance', async (_name, way, token, create) => {
    const factory = vi.fn(create);
    class Stub {
      readonly created = factory();
    }
    const providers = [{ provide: 'service', inject: [token], useFactory: (injected) => ({ injected }) }];
    const override = Test.createTestingModule({ imports: imports(), providers }).overrideProvider(token);
    const app = await override[way](way === 'useClass' ? Stub : { factory }).compile();
    onTestFinished(() => app.close());
    await app.init();
    expect(app.get('service').injected).toBe(app.get(token));
    expect(factory).toHaveBeenCalledOnce();
  });
});
