import { RetryAfter, Snooze, StepFailedError } from '@holdfast/contract';
import { backgroundTasksOf, storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import { pause } from '../../runtime/delays.js';
import { startWorker } from '../../start-worker.js';
import { RemoteWorkers } from '../remote-workers.js';

const MINUTE = 60_000;
const START_MS = Date.UTC(2027, 2, 1);
const BY = { actor: 'ada' };
const every = (baseMs) => ({ backoff: { kind: 'fixed', baseMs, jitter: 'none' } });

function fail() {
  throw new RangeError('Down.');
}

/** An application with the default limits, and a handler that fails unless it is given. */
function application(handler = fail, options = {}) {
  const clock = new VirtualClock({ wallMs: START_MS });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  Object.assign(backgroundTasksOf(store).logger, { warn() {}, error() {} });
  onTestFinished(() => store.close());
  const queue = new Queue('q', { store });
  const seconds = () => (clock.now() - START_MS) / 1000;
  const [starts, deaths] = [[], []];
  const work = (view = {}) => {
    const common = { store: storeView(store, view), queue: 'q', clock, graceMs: 0 };
    const worker = startWorker({ ...common, handler, ...options });
    worker.on('started', () => starts.push(seconds()));
    worker.on('dead', (event) => deaths.push({ ...event, at: seconds() }));
    onTestFinished(() => Promise.all([worker.close(), clock.advance(3000)]));
    return worker;
  };
  const advance = async (ms) => {
    await settled();
    await clock.advance(ms);
  };
  const enqueue = async (jobOptions, payload = 'a payload') => (await queue.enqueue('x', payload, jobOptions)).id;
  const stateOf = async (id) => (await store.job(id)).state;
  return { clock, store, queue, starts, deaths, seconds, work, advance, enqueue, stateOf };
}

const inStep =
  (callback, options) =>
  (_, { step }) =>
    step.run('call', callback, options);
const FORMS = [
  ['a job', (callback) => callback],
  ['a step', inStep],
];

describe.each(FORMS)('retryForMs, for %s,', (_, handlerOf) => {
  it('counts from the first failure, and shortens the last backoff', async () => {
    const app = application(handlerOf(fail));
    app.work();
    const id = await app.enqueue({ delayMs: 1_000_000, retryForMs: 100_000, ...every(40_000) });
    await app.advance(30 * MINUTE);
    expect(app.starts).toEqual([1000, 1040, 1080, 1095]);
    expect(app.deaths).toMatchObject([{ at: 1095, retryLimit: { option: 'retryForMs' } }]);
    const { error } = (await app.store.job(id)).attemptLog.at(-1);
    expect(error).toMatchObject({ message: expect.stringContaining('Down.'), ...app.deaths[0].errorDetails });
    expect(error).toMatchObject({ endedBy: 'retryForMs', deadlineMs: START_MS + 1_100_000 });
  });

  it('adds no attempts, and is not named if those run out', async () => {
    const app = application(handlerOf(fail));
    app.work();
    await app.enqueue({ retryForMs: MINUTE, maxAttempts: 2, ...every(1000) });
    await app.advance(MINUTE);
    expect([app.starts, app.deaths[0].retryLimit]).toEqual([[0, 1], undefined]);
  });

  it.each([
    [59_000, [0, 59]],
    [61_000, [0]],
  ])('never shortens RetryAfter(%i)', async (delayMs, starts) => {
    const app = application(handlerOf(() => Promise.reject(new RetryAfter(delayMs))));
    app.work();
    await app.enqueue({ retryForMs: MINUTE });
    await app.advance(5 * MINUTE);
    expect([app.starts, app.deaths.length]).toEqual([starts, 1]);
  });

  it('starts again after a snooze', async () => {
    const call = vi
      .fn(fail)
      .mockImplementationOnce(fail)
      .mockRejectedValueOnce(new Snooze(10 * MINUTE));
    const app = application(handlerOf(call));
    app.work();
    await app.enqueue({ retryForMs: MINUTE, ...every(30_000) });
    await app.advance(30 * MINUTE);
    expect(app.starts).toEqual([0, 30, 630, 660, 687]);
  });

  it('starts again after a redrive', async () => {
    const app = application(handlerOf(fail));
    app.work();
    const id = await app.enqueue({ retryForMs: MINUTE, ...every(MINUTE) });
    await app.advance(10 * MINUTE);
    await app.queue.redrive([id]);
    await app.advance(10 * MINUTE);
    expect(app.starts).toEqual([0, 57, 600, 657]);
  });

  it.each([
    [{}, 'completed'],
    [{ expiresInMs: 5 * MINUTE }, 'dead'],
  ])('lets a retry that was due in time start after a pause, unless it has expired: %j', async (options, state) => {
    const app = application(handlerOf(vi.fn().mockImplementationOnce(fail)));
    app.work();
    const id = await app.enqueue({ retryForMs: MINUTE, ...every(1000), ...options });
    await app.advance(500);
    await app.queue.pause();
    await app.advance(10 * MINUTE);
    await app.queue.resume();
    await app.advance(1000);
    expect(await app.stateOf(id)).toBe(state);
    expect(app.deaths.map(({ job, retryLimit }) => [job.payload, retryLimit.reason])).toEqual(
      state === 'dead' ? [['a payload', expect.stringContaining('expiry')]] : [],
    );
  });

  it('survives restarts, and a row that outgrows the history', async () => {
    const app = application(handlerOf(fail));
    const job = async (id) => {
      const stored = await app.store.job(id);
      return { ...stored, attemptLog: stored.attemptLog.slice(-3) };
    };
    await app.enqueue({ delayMs: 10 * MINUTE, retryForMs: 5 * MINUTE, maxAttempts: null, ...every(20_000) });
    for (let restarts = 0; restarts < 20; restarts++) {
      const worker = app.work({ job });
      await app.advance(MINUTE + 1);
      await worker.close();
    }
    expect(app.deaths).toMatchObject([{ at: 885 }]);
  });
});

describe('retryForMs', () => {
  async function crash(app, runMs = 1000) {
    const [lease] = await app.store.claim({ queues: ['q'], limit: 1, leaseMs: runMs, worker: 'killed' });
    expect(lease).toBeDefined();
    await app.advance(runMs + 1000);
  }

  it.each([
    [1, 1000, 'completed'],
    [2, 90_000, 'dead'],
    [2, 11 * MINUTE, 'completed'],
  ])('counts crashes as failures: after %i of %i ms, the job is %s', async (crashes, runMs, state) => {
    const app = application(() => {});
    const id = await app.enqueue({ retryForMs: MINUTE, ...every(0) });
    for (let count = 0; count < crashes; count++) await crash(app, runMs);
    app.work();
    await app.advance(1000);
    expect(await app.store.job(id)).toMatchObject({
      state,
      ...(state === 'dead' && { lastError: { class: 'LeaseExpired' } }),
    });
  });

  it.each([
    ['recorded it', undefined, { recoveredAttempt: 2 }, 'completed'],
    ['is from an earlier release', 0, undefined, 'completed'],
    ['has only waited', undefined, undefined, 'dead'],
  ])('ends the row at a release between two crashes if the job %s', async (_, levels, runMeta, state) => {
    const app = application(() => {});
    const job = { queue: 'q', name: 'x', payload: '1', levels, meta: { retryForMs: MINUTE }, ...every(0) };
    const [{ id }] = await app.store.enqueue([job]);
    await crash(app);
    const [{ token }] = await app.store.claim({ queues: ['q'], limit: 1, leaseMs: 1000, worker: 'earlier' });
    await app.store.note([{ id, token, runMeta }]);
    await app.store.release([{ id, token }]);
    await app.advance(5 * MINUTE);
    await crash(app);
    app.work();
    await app.advance(1000);
    expect(await app.stateOf(id)).toBe(state);
  });

  it('applies to the clients of a gateway', async () => {
    const app = application();
    const onError = vi.fn();
    const workers = new RemoteWorkers({ store: app.store, clock: app.clock, scheduler: false, onError });
    onTestFinished(() => workers.close());
    const id = await app.enqueue({ retryForMs: MINUTE, maxAttempts: null, ...every(0) });
    let deliveries = 0;
    for (let round = 0; round < 6; round++) {
      deliveries += (await workers.claim({ queues: ['q'], limit: 1, leaseMs: 30_000, worker: 'client' })).length;
      await app.advance(35_000);
    }
    expect([deliveries, await app.stateOf(id)]).toEqual([3, 'dead']);
    expect(onError).toHaveBeenCalledExactlyOnceWith(
      expect.objectContaining({ message: expect.stringContaining('(retryForMs)') }),
    );
  });

  it('leaves the retry to the store if the job cannot be read', async () => {
    const app = application();
    app.work({ job: () => Promise.reject(new Error('No connection.')) });
    await app.enqueue({ retryForMs: 2000, maxAttempts: 3, ...every(10_000) });
    await app.advance(MINUTE);
    expect(app.starts).toEqual([0, 10, 20]);
  });

  it('does not end the jobs of a chunk for the error of another', async () => {
    const handler = (jobs) => (jobs.some(({ payload }) => payload === 'bad') ? fail() : undefined);
    const app = application(fail, { chunks: { x: { size: 3, waitMs: 0, handler } } });
    const ids = [];
    for (const payload of ['good', 'bad', 'good'])
      ids.push(await app.enqueue({ retryForMs: MINUTE, ...every(MINUTE) }, payload));
    app.work();
    await app.advance(MINUTE);
    expect(await Promise.all(ids.map(app.stateOf))).toEqual(['completed', 'dead', 'completed']);
  });

  it('gives each step its own time, which a checkpoint starts again', async () => {
    const app = application(async (_, { step }) => {
      await step.run('first', () => app.seconds() < 50 && fail());
      await step.run('pages', async ({ cursor = 0, checkpoint }) => {
        if (cursor < 4) await checkpoint(cursor + 1).then(fail);
      });
    });
    app.work();
    const id = await app.enqueue({ retryForMs: MINUTE, ...every(50_000) });
    await app.advance(10 * MINUTE);
    expect(await app.stateOf(id)).toBe('completed');
  });

  it('runs the catch around a step, and is still named if the handler later rethrows', async () => {
    const refund = vi.fn();
    const app = application(async (_, { step }) => {
      await step.run('ship', fail).catch(async (error) => {
        await step.sleep('wait', MINUTE);
        await step.run('refund', () => refund(error));
        throw error;
      });
    });
    app.work();
    const id = await app.enqueue({ retryForMs: MINUTE });
    await app.advance(5 * MINUTE);
    expect(refund).toHaveBeenCalledExactlyOnceWith(expect.any(StepFailedError));
    expect(app.deaths).toMatchObject([{ retryLimit: { option: 'retryForMs' } }]);
    expect(Object.keys((await app.queue.steps(id))[0])).not.toContain('retryLimit');
  });
});

describe.each(FORMS)('maxAttemptsWhenLate, for %s,', (_, handlerOf) => {
  it.each([
    [{ expiresInMs: 100_000, ...every(10_000) }, 11, 95],
    [{ expiresInMs: 1000, ...every(10_000) }, 5, 40],
    [{ expiresInMs: 1000, ...every(10_000), maxAttempts: 20 }, 20, 190],
    [{ expiresInMs: 1000, ...every(10_000), maxAttempts: 7 }, 7, 60],
    [every(10_000), 20, 190],
  ])('gives the options %j %i attempts in %i seconds', async (options, attempts, at) => {
    const app = application(handlerOf(fail));
    app.work();
    await app.enqueue(options);
    await app.advance(5 * MINUTE);
    expect([app.starts.length, app.deaths]).toMatchObject([attempts, [{ at }]]);
  });

  it.each(['redrive', 'clone'])('does not apply the expiry to a %s', async (action) => {
    const app = application(handlerOf(fail));
    app.work();
    const id = await app.enqueue({ expiresInMs: 1000, ...every(1000) });
    await app.advance(MINUTE);
    await (action === 'clone' ? app.store.clone(id, BY) : app.queue.redrive([id]));
    await app.advance(MINUTE);
    expect(app.starts).toHaveLength(5 + 20);
  });

  it.each([
    [{}, 57],
    [{ overlap: 'wait' }, 114],
    [{ overlap: 'wait', missed: 'skip', lateMsMax: 20_000 }, 76],
    [{ missed: 'all', missedMax: 2 }, 171],
    [{ overlap: 'allow' }, 190],
    [{ runsMax: 1 }, 190],
    [{ maxAttempts: 20 }, 190],
  ])('ends the bad tick of a minutely schedule with %j after %i seconds', async (options, seconds) => {
    const app = application((job, context) =>
      job.schedule.tickAtMs === START_MS + MINUTE ? handlerOf(fail)(job, context) : undefined,
    );
    app.work();
    await app.queue.schedule('x', { everyMs: MINUTE, ...every(10_000), ...options });
    await app.advance(6 * MINUTE);
    expect(app.deaths).toMatchObject([{ at: 60 + seconds }]);
    expect(app.deaths[0].retryLimit?.option).toBe(seconds === 190 ? undefined : 'maxAttemptsWhenLate');
    if (seconds < 190) expect((await app.queue.getSchedule('x')).counts).toMatchObject({ skipped: 0, missed: 0 });
  });
});

describe('maxAttemptsWhenLate', () => {
  it.each([
    ['hold', 'completed'],
    ['continue', 'dead'],
  ])('does not let an outage stop an ordered group for good, with onDead: %s', async (onDead, state) => {
    const app = application(() => app.seconds() < 150 && fail());
    await new Limits(app.store).declare({ queues: { q: { groups: { ordered: true, onDead } } } });
    app.work();
    const expiring = await app.enqueue({ group: 'a', expiresInMs: 1000, ...every(10_000) });
    await app.queue.schedule('x', { everyMs: MINUTE, group: 'b', ...every(10_000) });
    await app.advance(10 * MINUTE);
    expect(await app.stateOf(expiring)).toBe(state);
    expect(await app.queue.counts()).toMatchObject({ ready: 0, scheduled: 0, dead: state === 'dead' ? 2 : 0 });
  });

  it('does not cut short the attempts of a step', async () => {
    const app = application(inStep(fail, { maxAttempts: 20 }));
    app.work();
    await app.enqueue({ expiresInMs: 1000, ...every(1000) });
    await app.advance(MINUTE);
    expect(app.starts).toHaveLength(20);
  });

  it.each(FORMS)('does not abandon a half-done job at its expiry, if %s fails', async (_, handlerOf) => {
    const app = application(async (job, context) => {
      await context.step.run('charge', () => {});
      await handlerOf(fail)(job, context);
    });
    app.work();
    await app.enqueue({ expiresInMs: 1000, ...every(1000) });
    await app.advance(MINUTE);
    expect(app.starts).toHaveLength(20);
  });

  it.each([
    [1000, 'maxAttemptsWhenLate'],
    [90_000, undefined],
  ])('ends a scheduled workflow whose first step took %i ms by %s', async (firstMs, option) => {
    const app = application(async (_, { step }) => {
      await step.run('export', () => pause(app.clock, firstMs));
      await step.run('upload', fail);
    });
    app.work();
    await app.queue.schedule('x', { everyMs: MINUTE, ...every(10_000) });
    await app.advance(7 * MINUTE);
    expect(app.deaths[0].retryLimit?.option).toBe(option);
  });
});
