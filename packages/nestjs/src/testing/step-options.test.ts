import 'reflect-metadata';
import { Test } from '@nestjs/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { getQueueToken, HoldfastModule, Process, Processor } from '../index.js';
import { createJobContext, HoldfastTesting, HoldfastTestingModule } from './index.js';

const fixed = (baseMs) => ({ kind: 'fixed', baseMs, jitter: 'none' });
const untilAborted = ({ signal }) =>
  new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));

async function start(handler, { root = {}, processor = {}, queue = {}, job = {}, testing = {} }) {
  @Processor('orders', processor)
  class Orders {
    @Process('order')
    order(_job, context) {
      return handler(context);
    }
  }
  const imports = [
    HoldfastTestingModule.forRoot({ ...testing, now: 0, connections: { default: root } }),
    HoldfastModule.registerQueue({ name: 'orders', ...queue }),
  ];
  const app = await Test.createTestingModule({ imports, providers: [Orders] }).compile();
  app.useLogger(false);
  onTestFinished(() => app.close());
  await app.init();
  const orders = app.get(getQueueToken('orders'));
  const { id } = await orders.enqueue('order', null, job);
  return { jobs: app.get(HoldfastTesting), steps: () => orders.steps(id), job: () => orders.job(id) };
}

/** Returns the times at which a step that always fails is called. */
async function timesOfAttempts(nearer) {
  const root = { defaults: { maxAttempts: 4, backoff: fixed(50) }, steps: { maxAttempts: 3, backoff: fixed(100) } };
  const times = [];
  const pay = () => times.push(jobs.now) && Promise.reject(new Error('Declined.'));
  const { jobs } = await start(({ step }) => step.run('pay', pay), { root, ...nearer });
  await jobs.advance(1000);
  return times;
}

it.each([
  [{}, [0, 100, 200]],
  [{ processor: { steps: true } }, [0, 100, 200]],
  [{ processor: { steps: { maxAttempts: 2 } } }, [0, 100]],
  [{ processor: { retryOnError: false } }, [0]],
  [{ queue: { defaults: { backoff: fixed(30) } } }, [0, 30, 60]],
  [{ job: { maxAttempts: 1 } }, [0]],
  [{ job: { maxAttempts: 4 } }, [0, 100, 200, 300]],
  [{ job: { backoff: fixed(50) } }, [0, 50, 100]],
  [{ queue: { defaults: { maxAttempts: 4 } } }, [0, 100, 200, 300]],
])('retries a step by the nearest setting: %j', async (nearer, expected) => {
  expect(await timesOfAttempts(nearer)).toEqual(expected);
});

it.each([
  [{}, 100],
  [{ processor: { timeoutMs: 900 } }, 900],
  [{ processor: { timeoutMs: 900 }, job: { timeoutMs: 300 } }, 300],
  [{ processor: { timeoutMs: 900 }, job: { timeoutMs: 100 } }, 100],
  [{ processor: { timeoutMs: 900 }, queue: { defaults: { timeoutMs: 100 } } }, 100],
  [{ processor: { timeoutMs: 900 }, queue: { defaults: { maxAttempts: 1 } } }, 900],
])('limits a job by the nearest timeout: %j', async (nearer, expectedMs) => {
  const root = { defaults: { timeoutMs: 100, maxAttempts: 1 } };
  const { jobs, job } = await start(untilAborted, { root, ...nearer });
  await jobs.advance(1000, { patienceMs: 20 });
  expect(await job()).toMatchObject({ state: 'dead', updatedAtMs: expectedMs });
});

it("adds the root's step timeout to the options of a processor", async () => {
  const options = { root: { steps: { timeoutMs: 100 } }, processor: { steps: { maxAttempts: 1 } } };
  const { jobs, steps } = await start(({ step }) => step.run('ship', untilAborted), options);
  await jobs.advance(1000, { patienceMs: 20 });
  expect(await steps()).toMatchObject([{ state: 'failed', endedAtMs: 100 }]);
});

it('rejects an invalid steps option at boot', async () => {
  await expect(start(() => {}, { root: { steps: 'yes' } })).rejects.toThrow('steps must be an object');
});

it.each(['root', 'processor'])('rejects steps: false in the %s, and says what to do', async (place) => {
  await expect(start(() => {}, { [place]: { steps: false } })).rejects.toThrow(
    /steps cannot be false.*Remove the option/,
  );
});

it('replayAfterEachStep reveals side effects and skipped finally blocks, and repeats no step', async () => {
  const [outside, inside, deferred, final] = [vi.fn(), vi.fn(), vi.fn(), vi.fn()];
  const handler = async ({ step, defer }) => {
    outside();
    defer(deferred);
    try {
      for (let page = 0; page < 20; page++) await step.run(`page ${page}`, inside);
      await Promise.all([step.run('a', inside), step.run('b', () => step.run('c', inside))]);
    } finally {
      final();
    }
  };
  const { jobs, job } = await start(handler, { testing: { replayAfterEachStep: true } });
  await jobs.drain();
  expect(await job()).toMatchObject({ state: 'completed', attempts: 1 });
  expect([outside, inside, deferred, final].map(({ mock }) => mock.calls.length)).toEqual([22, 22, 22, 1]);
});

it('createJobContext keeps cleanups for runDeferred', async () => {
  const [context, did] = [createJobContext(), []];
  for (const name of 'ab') context.defer(() => did.push(name));
  await context.runDeferred();
  expect(did).toEqual(['b', 'a']);
});
