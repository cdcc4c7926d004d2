import { inspect } from 'node:util';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { Queue } from '../producer/queue.js';
import { Worker } from './worker.js';

const EVENTS = ['started', 'progress', 'completed', 'failed', 'dead', 'cancelled', 'released', 'runaway'] as const;
const schemas = { send: z.object({ to: z.string(), copies: z.number().default(1) }) };
const VALIDATED = { to: 'ada', copies: 1 };

function setUp(handler, retention = { completed: { count: 0 }, dead: { count: 0 } }) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1), retention });
  const worker = new Worker({ store, clock, queue: 'mail', name: 'tester', schemas, handler });
  const events = [];
  for (const name of EVENTS) worker.on(name, (event) => events.push({ name, ...event }));
  // Listeners log whole events, which must not reveal a payload.
  onTestFinished(() => expect(JSON.stringify(events) + inspect(events, { depth: 3 })).not.toMatch(/\bada\b/));
  return { clock, store, worker, events, queue: new Queue('mail', { store }) };
}

it('gives each event the payload that the handler received, although the job is not kept', async () => {
  const { clock, worker, queue, events } = setUp(({ attempt }, { progress }) =>
    attempt === 1 ? new Promise(() => {}) : progress(1),
  );
  await queue.enqueue('send', { to: 'ada' }, { timeoutMs: 10, backoff: { kind: 'fixed', baseMs: 10 } });
  worker.start();
  await clock.advance(2000);
  expect(events.map(({ name, job }) => [name, job.payload])).toEqual(
    ['started', 'runaway', 'failed', 'started', 'progress', 'completed'].map((name) => [name, VALIDATED]),
  );
});

it.each(['{"to":1}', 'not JSON'])('reports the death of the invalid payload %s without it', async (payload) => {
  const { store, worker, events } = setUp(() => {});
  await store.enqueue([{ queue: 'mail', name: 'send', payload }]);
  worker.start();
  await settled();
  expect(events).toMatchObject([{ name: 'dead', job: { payload: undefined } }]);
});

it('has the payload of a job that died outside a handler', async () => {
  const { clock, store, worker, queue, events } = setUp(() => {}, {});
  await queue.enqueue('send', { to: 'ada' }, { maxAttempts: 1 });
  await store.claim({ queues: ['mail'], limit: 1, leaseMs: 100, worker: 'crashed' });
  worker.start();
  await clock.advance(1000);
  expect(events).toMatchObject([{ outsideHandler: true, job: { payload: VALIDATED }, failure: expect.any(Error) }]);
});

it('has the payload of a job that was claimed while the worker closed', async () => {
  const { store, worker, queue, events } = setUp(() => {});
  const claim = store.claim.bind(store);
  store.claim = (...args) => claim(...args).finally(() => void worker.close());
  await queue.enqueue('send', { to: 'ada' });
  worker.start();
  await settled();
  expect(events).toMatchObject([{ name: 'released', job: { payload: VALIDATED } }]);
});

it.each([new RangeError('busy'), 'busy', { message: 'busy' }])(
  'has an Error for the thrown value %o',
  async (thrown) => {
    const { worker, queue, events } = setUp(() => Promise.reject(thrown));
    await queue.enqueue('send', { to: 'ada' });
    worker.start();
    await settled();
    const { error, failure } = events.at(-1);
    expect(error).toBe(thrown);
    expect(failure.message).toContain('busy');
    expect(thrown instanceof Error ? failure : failure.cause).toBe(thrown);
  },
);

it("has the code and status of a step's error", async () => {
  const thrown = Object.assign(new Error('Declined'), { code: 11_000, statusCode: 402 });
  const { worker, queue, events } = setUp((_, { step }) => step.run('pay', () => Promise.reject(thrown)));
  worker.on('stepFailed', (event) => events.push(event));
  await queue.enqueue('send', { to: 'ada' });
  worker.start();
  await settled();
  expect(events[1]).toMatchObject({ step: 'pay', failure: { message: 'Declined', code: 11_000, statusCode: 402 } });
});
