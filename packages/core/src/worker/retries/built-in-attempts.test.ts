import { RateLimited, Snooze } from '@holdfast/contract';
import { BUILT_IN_LEVELS } from '@holdfast/contract/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { every, fail, HOUR, MINUTE, retryApplication } from '../../../test/worker/retry-application.js';
import { pause } from '../../runtime/delays.js';
import { RemoteWorkers } from '../remote-workers.js';

const DAY = 24 * HOUR;
const DEATH = { name: 'dead', errorDetails: { endedBy: 'maxAttempts' } };

it('a job without options outlasts an outage of ten minutes, and has 20 attempts', async () => {
  const app = retryApplication();
  const [healthy, hopeless] = [await app.enqueue(), await app.enqueue()];
  app.work(({ id }) => (id === hopeless || app.seconds() < 600) && fail());
  await app.advance(10 * HOUR);
  expect(await app.store.job(healthy)).toMatchObject({ state: 'completed' });
  expect(await app.store.job(hopeless)).toMatchObject({ state: 'dead', attempts: 20 });
});

describe('with retryForMs', () => {
  it('a row of failures lasts for that time, also beyond the history and across workers', async () => {
    const app = retryApplication();
    const id = await app.enqueue({ retryForMs: DAY, ...every(10 * MINUTE) });
    const handler = vi.fn(fail);
    const first = app.work(handler);
    await app.advance(DAY / 2 + MINUTE);
    await first.close();
    expect(await app.store.job(id)).toMatchObject({ state: 'scheduled', maxAttempts: null });
    app.work(handler);
    await app.advance(DAY);
    expect(app.starts.at(-1)).toBe((0.95 * DAY) / 1000);
    expect(app.events.at(-1)).toMatchObject({ name: 'dead', errorDetails: { endedBy: 'retryForMs' } });
    expect(new Set(handler.mock.calls.map(([job]) => job.maxAttempts))).toEqual(new Set([null]));
  });

  it.each([Snooze, RateLimited])('20 rows of failures end a job if a %o ends each', async (Release) => {
    const app = retryApplication();
    await app.enqueue({ retryForMs: 10 * MINUTE, ...every(MINUTE) });
    app.work(() => (app.starts.length % 4 === 0 ? Promise.reject(new Release(1000)) : fail()));
    await app.advance(2 * HOUR);
    expect([app.starts.length, app.events.at(-1)]).toMatchObject([19 * 4 + 1, DEATH]);
  });

  it('each crash uses an attempt, and the failures between crashes use one together', async () => {
    const app = retryApplication();
    await app.enqueue({ retryForMs: DAY, ...every(1000) });
    app.work(() => (app.starts.length % 3 === 0 ? app.crash() : fail()));
    await app.advance(HOUR);
    expect([app.starts.length, app.events.at(-1)]).toMatchObject([19 * 3, DEATH]);
  });

  it('20 crashes end a job that maxCrashes does not', async () => {
    const app = retryApplication();
    await app.enqueue({ retryForMs: DAY, ...every(1000) });
    app.work(app.crash, { maxCrashes: null });
    await app.advance(HOUR);
    expect([app.starts.length, app.events]).toMatchObject([20, [DEATH]]);
  });

  it.each([Snooze, RateLimited])('waiting for hours with a %o uses up nothing', async (Release) => {
    const app = retryApplication();
    const id = await app.enqueue({ retryForMs: 10 * MINUTE });
    app.work(({ attempt }) =>
      app.seconds() < 3 * 3600 ? Promise.reject(new Release(MINUTE)) : attempt === 1 && fail(),
    );
    await app.advance(4 * HOUR);
    expect(await app.store.job(id)).toMatchObject({ state: 'completed', attempts: 2 });
  });

  const TWENTY = { maxAttempts: 20 };
  it.each([
    ['the call', [TWENTY], undefined],
    ['the queue', [{}, { ofQueue: TWENTY }], undefined],
    ["the producer's application", [{}, { root: TWENTY }], undefined],
    ["the worker's application", [{}], { defaults: TWENTY }],
  ])('every failure counts if %s has set 20 attempts', async (_, [options, defaults], root) => {
    const app = retryApplication();
    await app.enqueue({ retryForMs: DAY, ...every(1000), ...options }, defaults);
    app.work(fail, { root });
    await app.advance(MINUTE);
    expect([app.starts.length, app.events.at(-1)]).toMatchObject([20, DEATH]);
  });
});

describe("an attempt that the job's timeout ends", () => {
  const EXPONENTIAL = { timeoutMs: 10_000, backoff: { kind: 'exponential', baseMs: 1000, jitter: 'none' } };

  async function run(work, options) {
    const app = retryApplication();
    const id = await app.enqueue({ ...EXPONENTIAL, ...options });
    const hang = ({ signal }) => pause(app.clock, HOUR, signal).then(() => signal.throwIfAborted());
    app.work((job, context) => work(job, context, () => hang(context)));
    await app.advance(12 * HOUR);
    return { ...app, job: await app.store.job(id) };
  }
  const importing =
    (next) =>
    (_, { step }, hang) =>
      step.run('import', async ({ cursor = 0, checkpoint }) => {
        if (cursor === 30) return;
        await checkpoint(next(cursor));
        await hang();
      });
  async function stepping({ attempt }, { step }, hang) {
    await step.run(`page ${Math.min(attempt, 30)}`, () => {});
    if (attempt <= 30) await hang();
  }

  it.each([
    ['a new cursor', importing((cursor) => cursor + 1), {}],
    ['a new cursor, with retryForMs', importing((cursor) => cursor + 1), { retryForMs: MINUTE }],
    ['a completed step', stepping, {}],
  ])('restores the attempts and the first backoff after %s', async (_, work, options) => {
    const { job, starts, events } = await run(work, options);
    expect(job).toMatchObject({ state: 'completed', attempts: 31 });
    expect(starts).toEqual(Array.from({ length: 31 }, (_, index) => 11 * index));
    expect(events.filter(({ job }) => job.attempt === job.maxAttempts)).toEqual([]);
  });

  it('restores nothing if the cursor is the same', async () => {
    const { job } = await run(importing(() => 7));
    expect([job.state, job.attempts <= 21]).toEqual(['dead', true]);
  });

  it('restores no maxAttempts that someone has set', async () => {
    expect((await run(stepping, { maxAttempts: 20 })).job).toMatchObject({ state: 'dead', attempts: 20 });
  });

  it('restores them at most 100 times', async () => {
    const endless = ({ attempt }, { step }, hang) => step.run(`page ${attempt}`, () => {}).then(hang);
    const { job, events } = await run(endless);
    expect([job, events.at(-1)]).toMatchObject([{ attempts: 120, maxAttempts: 120 }, DEATH]);
  });
});

describe.each([
  ['a registered queue', {}],
  ['an unregistered queue', { maxAttempts: null }],
])("for a gateway's job in %s", (_, stored) => {
  async function start() {
    const app = retryApplication();
    const clients = new RemoteWorkers({ store: app.store, clock: app.clock, scheduler: false, onError: vi.fn() });
    onTestFinished(() => clients.close());
    const job = { queue: 'q', name: 'x', payload: '1', levels: BUILT_IN_LEVELS, ...every(0), ...stored };
    const [{ id }] = await app.store.enqueue([job]);
    const receive = async () => (await clients.claim({ queues: ['q'], limit: 1, leaseMs: 100, worker: 'sqs@1' }))[0];
    return { ...app, id, clients, receive };
  }

  it.each(['releases', 'lost leases'])('the %s of clients use no attempts', async (ending) => {
    const app = await start();
    for (let attempt = 1; attempt <= 30; attempt++) {
      const lease = await app.receive();
      expect(lease).toMatchObject({ attempt });
      if (ending === 'releases') await app.clients.fail(lease, { class: 'Released', message: '' }, { retryInMs: 0 });
      await app.advance(2000);
    }
    app.work(fail);
    await app.advance(2 * HOUR);
    expect([app.starts.length, app.events.at(-1)]).toMatchObject([20, DEATH]);
  });

  it('a handler has 20 attempts', async () => {
    const app = await start();
    app.work(fail);
    await app.advance(MINUTE);
    expect(await app.store.job(app.id)).toMatchObject({ state: 'dead', attempts: 20, maxAttempts: 20 });
  });
});
