import { RetryAfter, UnrecoverableError } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { mergedDefaults } from '../../queue-settings/rules/job-defaults.js';
import { pause } from '../../runtime/delays.js';
import { Worker } from '../worker.js';
import { ROOT_DEFAULTS } from '../worker-options.js';

const HOUR = 3_600_000;
const backoff = { kind: 'fixed', baseMs: 1000, jitter: 'none' };
const down = () => Object.assign(new Error('Down.'), { code: 'ECONNRESET', response: { status: 503 } });
const throwing = (make) => () => Promise.reject(make());
const inStep =
  (callback, options) =>
  (_, { step }) =>
    step.run('call', callback, options);

function application(handler, options = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  Object.assign(backgroundTasksOf(store).logger, { warn() {}, error() {} });
  const events = [];
  const worker = new Worker({ store, queue: 'q', name: 'w', clock, graceMs: 0, handler, ...options });
  for (const name of ['failed', 'dead']) worker.on(name, (event) => events.push({ name, ...event }));
  onTestFinished(() => Promise.all([worker.close(), clock.advance(3000)]));
  const run = async (id, ms = HOUR) => {
    worker.start();
    await settled();
    await clock.advance(ms);
    return store.job(id);
  };
  return { clock, store, events, run, queue: new Queue('q', { store }) };
}

describe('the error that ends a job', () => {
  const codes = { code: 'ECONNRESET', status: 503 };
  const steps = ['call'];
  const hangs = () => new Promise(() => {});
  const nested = (_, { step }) => step.run('outer', () => step.run('call', throwing(down)));
  const schemas = {
    x: { '~standard': { version: 1, vendor: 'test', validate: () => ({ issues: [{ message: 'no' }] }) } },
  };

  it.each([
    ['its last attempt', throwing(down), {}, { origin: 'handler', ...codes, endedBy: 'maxAttempts' }],
    ['RetryAfter', throwing(() => new RetryAfter(5)), {}, { origin: 'handler', endedBy: 'maxAttempts' }],
    [
      'an UnrecoverableError',
      throwing(() => new UnrecoverableError('No.')),
      {},
      { origin: 'handler', endedBy: 'unrecoverable' },
    ],
    ['retryOnError', throwing(down), { retryOnError: false }, { origin: 'handler', ...codes, endedBy: 'retryOnError' }],
    ['a timeout', hangs, { timeoutMs: 100 }, { origin: 'timeout', endedBy: 'maxAttempts' }],
    ['an invalid payload', () => {}, { schemas }, { origin: 'payload', endedBy: 'unrecoverable' }],
    [
      'the last attempt of a step',
      inStep(throwing(down)),
      {},
      { origin: 'handler', ...codes, steps, endedBy: 'maxAttempts' },
    ],
    [
      'an unrecoverable step',
      inStep(throwing(() => new UnrecoverableError('No.'))),
      {},
      { origin: 'handler', steps, endedBy: 'unrecoverable' },
    ],
    [
      'retryOnError in a step',
      inStep(throwing(down)),
      { retryOnError: false },
      { origin: 'handler', ...codes, steps, endedBy: 'retryOnError' },
    ],
    [
      'the timeout of a step',
      inStep(hangs, { timeoutMs: 100 }),
      {},
      { origin: 'timeout', steps, endedBy: 'maxAttempts' },
    ],
    ['a nested step', nested, {}, { origin: 'handler', ...codes, steps: ['outer', 'call'], endedBy: 'maxAttempts' }],
  ])('records its origin and the reason after %s', async (_, handler, options, details) => {
    const app = application(handler, options);
    const { id } = await app.queue.enqueue('x', 1, { maxAttempts: 2, backoff });
    const { state, attemptLog } = await app.run(id);
    const { class: _class, message: _message, stack: _stack, ...stored } = attemptLog.at(-1).error;
    expect([state, stored]).toEqual(['dead', details]);
    expect(app.events.filter(({ errorDetails }) => errorDetails.endedBy)).toMatchObject([{ name: 'dead' }]);
    expect(app.events.at(-1).errorDetails).toEqual(details);
    expect(app.events.at(-1).retryLimit).toBeUndefined();
  });

  it('says that a crash has used the last attempt', async () => {
    const app = application(() => {});
    const { id } = await app.queue.enqueue('x', 1, { maxAttempts: 1 });
    await app.store.claim({ queues: ['q'], limit: 1, leaseMs: 100, worker: 'killed' });
    await app.run(id);
    expect(app.events).toMatchObject([{ errorDetails: { origin: 'leaseExpired', endedBy: 'maxAttempts' } }]);
  });

  it('has the stack as it was thrown', async () => {
    const thrown = down();
    const app = application(() => Promise.reject(thrown));
    const { id } = await app.queue.enqueue('x', 1, { retryForMs: 5000, backoff });
    const { attemptLog } = await app.run(id);
    expect(new Set(attemptLog.map(({ error }) => error.stack))).toEqual(new Set([thrown.stack]));
    expect(attemptLog[1].error.failingSinceMs).toBe(attemptLog[0].endedAtMs);
  });
});

describe('text that an application writes', () => {
  it('is not read from a stack', async () => {
    const lines =
      'not retried, because its time for retries would have been exceeded (retryForMs)\nerror codes: code X1';
    const cause = Object.assign(new Error('503'), { stack: `Error: 503\n${lines}` });
    const app = application(throwing(() => new UnrecoverableError('No.', { cause })));
    await app.run((await app.queue.enqueue('x', 1)).id);
    expect(app.events[0].errorDetails).toEqual({ origin: 'handler', endedBy: 'unrecoverable' });
    expect(app.events[0].retryLimit).toBeUndefined();
  });

  it('is not read from a log line', async () => {
    const app = application((_, { log }) => {
      log('The handler was not called, because the tenant is suspended.');
      throw new RetryAfter(HOUR);
    });
    const { id } = await app.queue.enqueue('x', 1);
    await app.run(id, 1000);
    expect(await app.queue.reschedule([id], { delayMs: 2 * HOUR })).toMatchObject({ done: 1 });
  });

  it.each(['sqs@host-1', 'beanstalk@host-1'])('cannot pass a worker off as the client %s of a gateway', (name) => {
    expect(() => application(() => {}, { name })).toThrow(/name .*'sqs@' or 'beanstalk@'.*gateways/);
  });
});

describe("a worker's timeout of 5 s, beside a default of 20 s,", () => {
  const root = { defaults: { timeoutMs: 20_000 } };
  const timeoutOf = async (enqueue) => {
    const handler = (_, { signal }) => pause(app.clock, HOUR, signal);
    const app = application(handler, { timeoutMs: 5000, [ROOT_DEFAULTS]: root });
    await app.run((await enqueue(app.store)).id, 100_000);
    return app.events[0].durationMs;
  };

  it.each([
    ['yields to a call that sets the same', root.defaults, undefined, { timeoutMs: 20_000 }, 20_000],
    ['yields to a queue that sets the same', root.defaults, { timeoutMs: 20_000 }, {}, 20_000],
    ['overrides that default', root.defaults, undefined, {}, 5000],
    ["overrides another application's default", { timeoutMs: 60_000 }, undefined, {}, 5000],
  ])('%s', async (_, ofRoot, ofQueue, options, ms) => {
    const defaults = mergedDefaults(ofRoot, ofQueue);
    expect(await timeoutOf((store) => new Queue('q', { store, defaults }).enqueue('x', 1, options))).toBe(ms);
  });

  it.each([
    [20_000, undefined, 5000],
    [20_000, { levels: { timeoutMs: 'call' } }, 20_000],
    [30_000, undefined, 30_000],
  ])('treats the %i ms of an earlier release, with the meta %j, as that release did', async (timeoutMs, meta, ms) => {
    const job = { queue: 'q', name: 'x', payload: '1', levels: 0, timeoutMs, meta };
    expect(await timeoutOf(async (store) => (await store.enqueue([job]))[0])).toBe(ms);
  });
});
