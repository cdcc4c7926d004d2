import { describe, expect, it, onTestFinished } from 'vitest';
import { fail, stepFixture } from '../../../test/steps/step-fixture.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { readRecentWork } from '../../history/recent-work.js';
import { startHistory } from '../../history/start-history.js';
import { Queue } from '../../producer/queue.js';
import { startWorker } from '../../start-worker.js';
import { Operator } from '../start-operator.js';

const MINUTE_MS = 60_000;

function setUp(...args: Parameters<typeof stepFixture>) {
  const fixture = stepFixture(...args);
  const { store, faults, clock } = fixture;
  const operatorOn = (store) => new Operator({ store, clock, warn: expect.fail });
  // State within a process is kept by store, so an object with the same methods stands for another process.
  const remote = new Proxy(store, { get: (_, name) => store[name]?.bind?.(store) ?? store[name] });
  const local = operatorOn(faults.store);
  return { ...fixture, local, remote: operatorOn(remote), jobs: local.views.jobs };
}

describe.each(['local', 'remote'] as const)('with a %s worker', (where) => {
  function start(...args: Parameters<typeof stepFixture>) {
    const f = setUp(...args);
    const history = where === 'remote' ? startHistory({ store: f.faults.store, clock: f.clock }) : undefined;
    onTestFinished(() => history?.close());
    return { ...f, ...f[where].views };
  }

  it("says that a job waits for its name's limit", async () => {
    const f = start(() => f.slowly(10 * MINUTE_MS)(), { concurrency: 20, concurrencyByName: { main: 2 } });
    const [, , third] = [await f.start(), await f.start(), await f.start()];
    await f.advance(5 * MINUTE_MS);
    const { queue } = await f.faults.store.job(third);
    // A worker that has just stopped is still listed, as idle.
    const stopped = { name: 'stopped', queues: [queue], busy: 0, free: 1, waiting: false, lastSeenAtMs: f.clock.now() };
    const workers = [...(await f.store.workers()), stopped];
    f.store.workers = async () => workers;
    expect((await f.jobs.show(third)).why).toEqual([{ kind: 'nameConcurrencyFull', workers: 1, concurrency: 2 }]);
  });

  it.each(['resumes', 'closes'])('says that the worker is paused until it %s', async (end) => {
    const f = start(() => {});
    const lagMs = where === 'remote' ? 20_000 : 0;
    await f.advance();
    f.worker.concurrency = 0;
    const id = await f.start();
    const paused = [{ status: 'running', free: 0, pausedWorkers: 1, workers: [{ queues: ['work'], isPaused: true }] }];
    await f.advance(lagMs);
    expect((await f.jobs.show(id)).why).toEqual([{ kind: 'workersPaused', workers: 1 }]);
    expect(await f.processes.list()).toMatchObject(paused);
    await f.advance(15 * MINUTE_MS);
    expect((await f.jobs.show(id)).why).toEqual([{ kind: 'noHandler', queueWorkers: 0, pausedWorkers: 1 }]);
    expect(await f.processes.list('work')).toMatchObject(paused);
    // Alerts judge a queue differently once it has recent work.
    expect((await readRecentWork(f.store, ['work'])).size).toBe(0);
    if (end === 'resumes') f.worker.concurrency = 1;
    else await f.worker.close();
    await f.advance(lagMs);
    expect(JSON.stringify([(await f.jobs.show(id)).why, await f.processes.list()])).not.toMatch(/paused/i);
  });

  it.each(['one', 'other'])('does not blame the paused worker "one" while "%s" is busy', async (name) => {
    const f = start(() => {}, { name: 'one' });
    f.worker.concurrency = 0;
    const handler = f.slowly(MINUTE_MS);
    startWorker({ store: f.faults.store, clock: f.clock, queue: 'work', name, concurrency: 1, handler });
    const [, second] = [await f.start(), await f.start()];
    await f.advance(20_000);
    expect((await f.jobs.show(second)).why).toEqual([{ kind: 'workersBusy', workers: 1, busy: 1 }]);
  });

  it('shows the running step until it is recorded', async () => {
    const f = start(async (step) => {
      await step.run('charge', f.slowly(2 * MINUTE_MS));
      await step.run('ship', f.slowly(2 * MINUTE_MS));
    });
    const startedAtMs = f.clock.now();
    const id = await f.start();
    await f.advance(MINUTE_MS);
    expect((await f.jobs.show(id)).stepTimes).toEqual([{ name: 'charge', kind: 'run', state: 'started', startedAtMs }]);
    await f.advance(2 * MINUTE_MS);
    expect((await f.jobs.show(id)).stepTimes).toMatchObject([{ state: 'completed' }, { name: 'ship' }]);
  });

  it.each([100, MINUTE_MS])("times a step's attempts without its backoffs of %d ms", async (baseMs) => {
    let calls = 0;
    const charge = () => (++calls <= 11 ? f.slowly(20)().then(fail) : f.slowly(20 * MINUTE_MS)());
    const options = { maxAttempts: 12, timeoutMs: 30 * MINUTE_MS, backoff: { kind: 'fixed', baseMs, jitter: 'none' } };
    const f = start((step) => step.run('charge', charge, options));
    const startedAtMs = f.clock.now() + 11 * (20 + baseMs);
    const id = await f.start();
    const shown = async () => (await f.jobs.show(id)).stepTimes![0]!;
    await f.advance(15 * MINUTE_MS);
    expect(await shown()).toMatchObject({ index: 0, runMs: 220, runningSinceMs: startedAtMs });
    await f.advance(20 * MINUTE_MS);
    const { runs, runMs, runningSinceMs } = await shown();
    expect([runs.length, runMs, runningSinceMs]).toEqual([10, 220 + 20 * MINUTE_MS, undefined]);
    expect(runs.slice(-2)).toEqual([
      { startedAtMs: startedAtMs - baseMs - 20, endedAtMs: startedAtMs - baseMs, failed: true },
      { startedAtMs, endedAtMs: startedAtMs + 20 * MINUTE_MS, failed: false },
    ]);
  });
});

it('forgets a paused worker whose process no longer reports it', async () => {
  const f = setUp(() => {});
  f.worker.concurrency = 0;
  const id = await f.start();
  await startHistory({ store: f.faults.store, clock: f.clock }).close();
  expect((await f.remote.views.jobs.show(id)).why).toMatchObject([{ kind: 'workersPaused' }]);
  await f.advance(2 * MINUTE_MS);
  expect((await f.remote.views.jobs.show(id)).why).toEqual([{ kind: 'noHandler', queueWorkers: 0 }]);
});

it('keeps the longest of many steps, however long the sleeps are', async () => {
  const f = setUp(async (step) => {
    for (let page = 0; page < 35; page++) {
      await step.run(`page-${page}`, f.slowly(page === 27 ? 90 : 10));
      await step.sleep(`pause-${page}`, 1000);
    }
  });
  const id = await f.start();
  await f.advance(MINUTE_MS);
  const names = (await f.jobs.show(id)).stepTimes!.map(({ name }) => name);
  expect(names).toHaveLength(30);
  expect(names).toContain('page-27');
});

it.each([
  ['a whole chunk', fail, 2],
  ['one job of a chunk', (jobs) => jobs.map(() => new Error('declined')), undefined],
])('recognizes the failure of %s', async (_, handler, chunkSize) => {
  const f = setUp(() => {}, { chunks: { main: { size: 2, waitMs: 50, handler } } });
  const [id] = [await f.start({ maxAttempts: 2 }), await f.start({ maxAttempts: 2 })];
  await f.advance(MINUTE_MS);
  expect((await f.jobs.show(id)).job.attemptLog.map((attempt) => attempt.chunkSize)).toEqual([chunkSize, undefined]);
});

it('lists the redacted values of a payload, with the match first', async () => {
  const f = setUp(() => {});
  await f.start({}, { token: 'ada-secret', customer: { name: 'Ada' } });
  expect((await f.jobs.list({ text: 'ada', preview: true })).rows[0]!.payloadValues).toEqual([
    { path: 'customer.name', text: 'Ada', isMatch: true },
    { path: 'token', text: '[redacted]' },
  ]);
});

it("reads a row's values by the published codec of its queue, because JSON can look like richCodec output", async () => {
  const { store, remote } = setUp(() => {});
  await new Queue('plain', { store }).enqueue('add', [{ qty: 1 }, 'nine']);
  await new Queue('rich', { store, codec: richCodec }).enqueue('add', { qty: 'nine' });
  const { rows } = await remote.views.jobs.list({ preview: true, limit: 2 });
  expect(rows.map(({ payloadValues }) => payloadValues.map(({ path, text }) => `${path}=${text}`))).toEqual([
    ['qty=nine'],
    ['0.qty=1', '1=nine'],
  ]);
});
