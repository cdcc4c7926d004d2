import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { levelsOf } from '@holdfast/contract/internal';
import { defaultCodec, openLogStore, Queue } from '@holdfast/core';
import { beforeEach, expect, it } from 'vitest';
import { getQueueToken, HoldfastModule, logStore, Process, Processor, richCodec, Scheduled } from '../src/index.js';
import { startApp } from './start-app.js';

@Processor('q')
class Payouts {
  @Scheduled({ cron: '0 0 1 1 *' })
  @Process('pay')
  pay() {}
}

const ONCE = { defaults: { maxAttempts: 1 } };
const ROOT = { defaults: { maxAttempts: 7 } };
const hex = {
  encode: (value) => `hex:${Buffer.from(JSON.stringify(value)).toString('hex')}`,
  decode: (text) => JSON.parse(Buffer.from(text.slice(4), 'hex').toString()),
};

let directory: string;
beforeEach(async ({ onTestFinished }) => {
  directory = await mkdtemp(join(tmpdir(), 'holdfast-rules-'));
  onTestFinished(() => rm(directory, { recursive: true }));
});

async function boot(settings, root = {}, providers = []) {
  const imports = [HoldfastModule.registerQueue({ name: 'q', ...settings })];
  const { app } = await startApp({ imports, providers }, { ...root, store: logStore({ directory }) });
  return { add: () => add(app.get(getQueueToken('q'))), close: () => app.close() };
}

const add = async (queue) => queue.store.job((await queue.enqueue('x', 1)).id);

async function addFromScript() {
  const store = await openLogStore({ directory, shared: true });
  return add(new Queue('q', { store })).finally(() => store.close());
}

it.each([
  ['a running producer', () => boot(ONCE)],
  ['a running worker', () => boot(ONCE, ROOT, [Payouts])],
  ['a stopped worker', async () => (await boot(ONCE, ROOT, [Payouts])).close()],
])('an application that only names a queue follows the defaults of %s', async (_, start) => {
  await start();
  const dashboard = await boot({}, ROOT);
  expect([await dashboard.add(), await addFromScript()]).toMatchObject([ONCE.defaults, ONCE.defaults]);
});

it('publishes which defaults the queue itself declares', async () => {
  const root = { defaults: { maxAttempts: 7, timeoutMs: 500 }, steps: { maxAttempts: 2 } };
  await (await boot({ defaults: { timeoutMs: 500 } }, root, [Payouts])).close();
  for (const job of [await addFromScript(), await (await boot({}, ROOT)).add()]) {
    expect(job).toMatchObject({ maxAttempts: 7, timeoutMs: 500 });
    expect(levelsOf(job)).toMatchObject({ maxAttempts: 'application', timeoutMs: 'queue' });
  }
});

it.each([{}, { defaults: { priority: 2 } }])(
  "a producer with %j takes each option from the worker's queue and forRoot before its own forRoot",
  async (settings) => {
    const [ofQueue, root] = [{ timeoutMs: 500 }, { defaults: { maxAttempts: 1, timeoutMs: 9, retryForMs: 5000 } }];
    await boot({ defaults: ofQueue }, ROOT, [Payouts]);
    const producer = await boot(settings, root);
    await producer.add();
    expect(await producer.add()).toMatchObject({ ...ROOT.defaults, ...ofQueue, meta: { retryForMs: 5000 } });
  },
);

it("a worker without defaults keeps a running producer's", async () => {
  await boot(ONCE);
  await boot({}, ROOT, [Payouts]);
  expect(await addFromScript()).toMatchObject(ONCE.defaults);
});

it.each([
  ['producer', ONCE, {}, []],
  ['worker', { ...ONCE, codec: richCodec }, {}, [Payouts]],
  ['worker with defaultCodec', { codec: hex }, { codec: defaultCodec }, [Payouts]],
])('a deployment of a %s removes its rules', async (_, settings, next, providers) => {
  const { maxAttempts, payload } = await addFromScript();
  await (await boot(settings, {}, providers)).close();
  const app = await boot(next, {}, providers);
  for (const job of [await app.add(), await addFromScript()]) expect(job).toMatchObject({ maxAttempts, payload });
});

it('a processor that is given no codec does not remove a custom one', async () => {
  await (await boot({ codec: hex }, {}, [Payouts])).close();
  await boot({}, {}, [Payouts]);
  await expect(addFromScript()).rejects.toThrow('custom codec');
});

it("no producer replaces a worker's codec", async () => {
  await boot({ codec: hex }, {}, [Payouts]);
  await boot({ codec: richCodec });
  await expect((await boot({})).add()).rejects.toThrow('custom codec');
});

it('publishes a codec that gets its key in a bootstrap hook', async () => {
  let loaded: typeof hex | undefined;
  class Keys {
    onApplicationBootstrap() {
      loaded = hex;
    }
  }
  await boot({ codec: { encode: (value) => loaded.encode(value), decode: (text) => loaded.decode(text) } }, {}, [Keys]);
  await expect(addFromScript()).rejects.toThrow('custom codec');
});
