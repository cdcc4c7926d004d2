import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { Worker } from '../../start-worker.js';
import type { Handler } from '../handlers/handler.js';

const tenant = new AsyncLocalStorage<string>();

function start(handler: Handler<never>, more = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const options = { store, clock, handler, queue: 'mail', name: 'tester', concurrency: 3, ...more };
  const worker = tenant.run('starter', () => new Worker(options).start());
  onTestFinished(() => worker.close());
  return { clock, store, worker, queue: new Queue('mail', { store }) };
}

it('no handler or listener inherits the context of another, or of the code that started the worker', async () => {
  const inherited: unknown[] = [];
  const enter = (name: string) => {
    inherited.push(tenant.getStore());
    tenant.enterWith(name);
  };
  const { queue, worker } = start(({ id }) => enter(id));
  for (const name of ['first', 'second']) worker.on('completed', () => enter(name));
  await tenant.run('request', () => queue.enqueueMany(Array(5).fill({ name: 'send', payload: null })));
  await settled();
  expect(inherited).toEqual(Array(15).fill(undefined));
});

it('an abort listener does not run in the context of the code that cancelled the job', async () => {
  const inherited: unknown[] = [];
  const { queue, store } = start(async (_, { signal }) => {
    signal.addEventListener('abort', () => inherited.push(tenant.getStore()));
    await once(signal, 'abort');
  });
  const { id } = await queue.enqueue('send', null);
  await settled();
  await tenant.run('request', () => store.cancel({ ids: [id] }, { actor: 'ada' }));
  await settled();
  expect(inherited).toEqual([undefined]);
});

const ENDINGS = {
  returns: async () => 'sent',
  rejects: () => Promise.reject(new Error('Bounced')),
  'throws at once': () => JSON.parse('{'),
  'sleeps in a step': ({ step }) => step.sleep('rest', '1d'),
  'stops at its timeout': ({ signal }) => once(signal, 'abort').then(() => signal.throwIfAborted()),
  'ignores its timeout': () => new Promise(() => {}),
};

it.each(Object.entries(ENDINGS))('the store is not called in the context of a handler that %s', async (_, end) => {
  const inherited: unknown[] = [];
  const handler = (_job, context) => {
    tenant.enterWith('handler');
    return end(context);
  };
  const { clock, queue, store } = start(handler, { timeoutMs: 1000 });
  for (const method of ['ack', 'fail', 'release']) {
    const original = store[method].bind(store);
    vi.spyOn(store, method).mockImplementation((items) => {
      inherited.push(tenant.getStore());
      return original(items);
    });
  }
  await queue.enqueue('send', null, { maxAttempts: 1 });
  await settled();
  await tenant.run('test', () => clock.advance(5000));
  await settled();
  expect(inherited).toEqual([undefined]);
});

it("a value that a schema enters reaches neither the next job's schema nor a handler", async () => {
  const inherited: unknown[] = [];
  const validate = (value: unknown) => {
    inherited.push(tenant.getStore());
    tenant.enterWith('schema');
    return { value };
  };
  const schemas = { send: { '~standard': { version: 1, vendor: 'test', validate } } };
  const { queue } = start(() => inherited.push(tenant.getStore()), { schemas });
  await queue.enqueueMany(Array(5).fill({ name: 'send', payload: null }));
  await settled();
  expect(inherited).toEqual(Array(10).fill(undefined));
});

it('a value that a codec enters reaches no other job', async () => {
  const inherited: unknown[] = [];
  const enter = <Value>(value: Value): Value => {
    inherited.push(tenant.getStore());
    tenant.enterWith('codec');
    return value;
  };
  const codec = { encode: (value) => enter(JSON.stringify(value)), decode: (text) => enter(JSON.parse(text)) };
  const { queue } = start(() => inherited.push(tenant.getStore()), { codec });
  await queue.store.enqueue(Array(5).fill({ queue: 'mail', name: 'send', payload: '1' }));
  await settled();
  expect(inherited).toEqual(Array(15).fill(undefined));
});
