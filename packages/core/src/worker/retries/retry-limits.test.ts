import { RateLimited, RetryAfter, Snooze, StepFailedError, UnrecoverableError } from '@holdfast/contract';
import { backgroundTasksOf, storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Queue } from '../../producer/queue.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import { pause } from '../../runtime/delays.js';
import { startWorker } from '../../start-worker.js';
import { expiredAmong } from '../../steps/retry/job-expiry.js';
import { RemoteWorkers } from '../remote-workers.js';

const MINUTE = 60_000;
const START_MS = Date.UTC(2027, 2, 1);
const BY = { actor: 'ada' };
const every = (baseMs) => ({ backoff: { kind: 'fixed', baseMs, jitter: 'none' } });

function fail() {
  throw new RangeError('Down.');
}

/** An application with the default limits, and a handler that fails unless it is given. */
function application(handler = fail, { defaults, ...options } = {}) {
  const clock = new VirtualClock({ wallMs: START_MS });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  Object.assign(backgroundTasksOf(store).logger, { warn() {}, error() {} });
  onTestFinished(() => store.close());
  const queue = new Queue('q', { store, ...(defaults && { defaults }) });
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

/** Runs the next job in a process that is killed after that time. */
async function crash(app, runMs = 1000) {
  const [lease] = await app.store.claim({ queues: ['q'], limit: 1, leaseMs: runMs, worker: 'killed' });
  expect(lease).toBeDefined();
  await app.advance(runMs + 1000);
}

/** A gateway's client that receives jobs for that time, and lets each lease expire. @returns when it received one */
async function neglect(app, forMs, onError = () => {}) {
  const workers = new RemoteWorkers({ store: app.store, clock: app.clock, scheduler: true, onError });
  onTestFinished(() => Promise.all([workers.close(), app.advance(3000)]));
  const deliveries = [];
  for (let leftMs = forMs; leftMs > 0; leftMs -= 1000) {
    const jobs = await workers.claim({ queues: ['q'], limit: 1, leaseMs: 7000, worker: 'sqs@client' });
    if (jobs.length > 0) deliveries.push(app.seconds());
    await app.advance(1000);
  }
  return deliveries;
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

  it('adds no attempts to those that were set, and is not named if those run out', async () => {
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
  it('is not started by crashes', async () => {
    const app = application(vi.fn().mockImplementationOnce(fail));
    const id = await app.enqueue({ retryForMs: MINUTE, ...every(0) });
    for (let count = 0; count < 3; count++) await crash(app, 90_000);
    app.work();
    await app.advance(1000);
    expect(await app.store.job(id)).toMatchObject({ state: 'completed', attempts: 5 });
  });

  /** The job fails once, and its retry is claimed by nobody. */
  async function failedJob(app, job = {}) {
    const retried = { queue: 'q', name: 'x', payload: '1', meta: { retryForMs: MINUTE }, ...every(1000), ...job };
    const [{ id }] = await app.store.enqueue([retried]);
    const worker = app.work();
    await app.advance(500);
    await worker.close();
    await app.advance(500);
    return id;
  }

  it.each([
    [90_000, 0, 'completed'],
    [90_000, 1, 'dead'],
    [40 * MINUTE, 1, 'completed'],
  ])('repeats a retry that crashed after %i ms, and after %i more failures the job is %s', async (ms, more, state) => {
    let calls = 0;
    const app = application(() => calls++ <= more && fail());
    const id = await failedJob(app);
    await crash(app, ms);
    app.work();
    await app.advance(5000);
    expect([await app.stateOf(id), calls]).toEqual([state, state === 'dead' ? 2 : 2 + more]);
  });

  it.each([
    ['recorded it', undefined, { recoveredAttempt: 3 }, 'completed'],
    ['is from an earlier release', 0, undefined, 'completed'],
    ['has only waited', undefined, undefined, 'dead'],
  ])('ends the row at a release after a crash if the job %s', async (_, levels, runMeta, state) => {
    const app = application(vi.fn().mockImplementationOnce(fail).mockImplementationOnce(fail));
    const id = await failedJob(app, { levels });
    await crash(app);
    const [{ token }] = await app.store.claim({ queues: ['q'], limit: 1, leaseMs: 1000, worker: 'earlier' });
    await app.store.note([{ id, token, runMeta }]);
    await app.store.release([{ id, token }]);
    await app.advance(5 * MINUTE);
    app.work();
    await app.advance(2000);
    expect(await app.stateOf(id)).toBe(state);
  });

  it('counts the lost leases of the clients of a gateway', async () => {
    const app = application();
    const onError = vi.fn();
    const id = await app.enqueue({ retryForMs: 10_000, maxAttempts: null, ...every(0) });
    expect([await neglect(app, MINUTE, onError), await app.stateOf(id)]).toEqual([[0, 7, 14], 'dead']);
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

describe.each(FORMS)('expiresInMs, for %s,', (form, handlerOf) => {
  it.each([
    [{ expiresInMs: 100_000, ...every(10_000) }, 11, 95],
    [{ expiresInMs: 100_000, ...every(10 * MINUTE) }, 2, 95],
    [{ expiresInMs: 1000, ...every(10_000) }, 1, 0],
    [{ expiresInMs: 30_000, ...every(10_000), maxAttempts: 30 }, 4, 28.5],
  ])('gives the options %j %i attempts in %d seconds', async (options, attempts, at) => {
    const app = application(handlerOf(fail));
    app.work();
    await app.enqueue(options);
    await app.advance(15 * MINUTE);
    expect([app.starts.length, app.deaths]).toMatchObject([attempts, [{ at, retryLimit: { option: 'expiresInMs' } }]]);
  });

  it('ends a job whose RetryAfter would pass it', async () => {
    const app = application(handlerOf(() => Promise.reject(new RetryAfter(20 * MINUTE))));
    app.work();
    await app.enqueue({ expiresInMs: 5 * MINUTE });
    await app.advance(30 * MINUTE);
    expect([app.starts, app.deaths]).toMatchObject([[0], [{ at: 0, errorDetails: { endedBy: 'expiry' } }]]);
  });

  it.each([
    [0, { class: 'JobExpired', origin: 'expiry' }],
    [1, { class: form === 'a job' ? 'RangeError' : 'JobExpired' }],
  ])('does not call the handler after a RateLimited that follows %i failures', async (failures, error) => {
    const call = vi.fn(() =>
      call.mock.calls.length > failures ? Promise.reject(new RateLimited(20 * MINUTE)) : fail(),
    );
    const app = application(handlerOf(call));
    app.work();
    const id = await app.enqueue({ expiresInMs: 5 * MINUTE });
    await app.advance(30 * MINUTE);
    expect(call).toHaveBeenCalledTimes(failures + 1);
    expect((await app.store.job(id)).attemptLog.at(-1).error).toMatchObject({ ...error, endedBy: 'expiry' });
  });

  it.each([
    ['before', 30_000, 'dead'],
    ['after', 10 * MINUTE, 'completed'],
  ])('decides on a run that a shutdown has interrupted %s the expiry', async (_, runMs, state) => {
    const app = application(handlerOf(vi.fn().mockImplementationOnce(() => new Promise(() => {}))));
    const worker = app.work();
    const id = await app.enqueue({ expiresInMs: 2 * MINUTE });
    await app.advance(runMs);
    await Promise.all([worker.close(), app.advance(5 * MINUTE)]);
    app.work();
    await app.advance(1000);
    expect(await app.stateOf(id)).toBe(state);
  });

  it.each([
    ['redrive', MINUTE, 20],
    ['clone', MINUTE, 20],
    ['redrive', 5000, 5],
  ])('gives a %s after %i ms %i attempts', async (action, afterMs, attempts) => {
    const app = application(handlerOf(vi.fn(fail).mockRejectedValueOnce(new UnrecoverableError('Suspended.'))));
    app.work();
    const id = await app.enqueue({ expiresInMs: 10_000, ...every(1000) });
    await app.advance(afterMs);
    await (action === 'clone' ? app.store.clone(id, BY) : app.queue.redrive([id]));
    await app.advance(MINUTE);
    expect(app.starts).toHaveLength(1 + attempts);
  });

  it.each([
    ['snoozed', (app) => app.seconds() === 0 && Promise.reject(new Snooze(0.5 * MINUTE))],
    ['waited in a step', (_, step) => step.receive('approval', { messages: ['approved'], timeoutMs: 5 * MINUTE })],
    ['finished a step', (_, step) => step.run('charge', () => {})],
  ])('spares a job that has %s', async (_, begin) => {
    const call = vi.fn().mockImplementationOnce(fail).mockImplementationOnce(fail);
    const app = application(async (job, context) => {
      await begin(app, context.step);
      await handlerOf(call)(job, context);
    });
    app.work();
    const id = await app.enqueue({ expiresInMs: 2 * MINUTE, ...every(5 * MINUTE) });
    await app.advance(30 * MINUTE);
    expect([await app.stateOf(id), call.mock.calls.length]).toEqual(['completed', 3]);
  });
});

describe('expiresInMs', () => {
  const claim = async (app) => (await app.store.claim({ queues: ['q'], limit: 1, leaseMs: 1000, worker: 'other' }))[0];

  it('spares a job that has saved a checkpoint', async () => {
    const call = vi.fn().mockImplementationOnce(fail).mockImplementationOnce(fail);
    const app = application(inStep(({ checkpoint }) => checkpoint(1).then(call)));
    app.work();
    const id = await app.enqueue({ expiresInMs: 2 * MINUTE, ...every(5 * MINUTE) });
    await app.advance(30 * MINUTE);
    expect(await app.stateOf(id)).toBe('completed');
  });

  it('limits a step with attempts of its own, and runs its catch after a pause', async () => {
    const call = vi.fn(fail);
    const app = application((_, { step }) => step.run('send', call, { maxAttempts: 20 }).catch(() => 'caught'));
    app.work();
    const id = await app.enqueue({ expiresInMs: MINUTE, ...every(1000) });
    await app.advance(500);
    await app.queue.pause();
    await app.advance(10 * MINUTE);
    await app.queue.resume();
    await app.advance(1000);
    expect([await app.queue.job(id), call.mock.calls.length]).toMatchObject([{ result: 'caught' }, 1]);
  });

  it.each([
    ['handed back', {}, (app, lease) => app.store.release([lease]), 'dead'],
    ['interrupted by a crash', {}, () => {}, 'dead'],
    ['snoozed without a record', {}, (app, lease) => app.store.release([{ ...lease, delayMs: 1000 }]), 'completed'],
    ['released by an earlier release', { levels: 0 }, (app, lease) => app.store.release([lease]), 'completed'],
  ])('decides on a late job whose first claim was %s', async (_, fields, end, state) => {
    const app = application(() => {});
    const expiry = { expiresInMs: MINUTE };
    const [{ id }] = await app.store.enqueue([
      { queue: 'q', name: 'x', payload: '1', ...expiry, meta: expiry, ...fields },
    ]);
    const { token } = await claim(app);
    await end(app, { id, token });
    await app.advance(10 * MINUTE);
    app.work();
    await app.advance(1000);
    expect(await app.stateOf(id)).toBe(state);
  });

  it('applies to the clients of a gateway', async () => {
    const app = application();
    const id = await app.enqueue({ expiresInMs: 20_000, ...every(0) });
    expect([await neglect(app, MINUTE), await app.stateOf(id)]).toEqual([[0, 7, 14], 'dead']);
  });

  it('does not count a rejected claim against a rate', async () => {
    const app = application(() => {});
    await new Limits(app.store).declare({ queues: { q: { limits: { rate: { max: 2, perMs: 60 * MINUTE } } } } });
    await app.enqueue({ expiresInMs: MINUTE, ...every(0) });
    await crash(app, 2 * MINUTE);
    await app.enqueue({});
    app.work();
    await app.advance(1000);
    expect(await app.queue.counts()).toMatchObject({ dead: 1, completed: 1 });
  });

  it('costs a job that starts in time no read, and a snooze at most one write', async () => {
    const app = application(
      ({ payload }) => payload === 'polls' && app.seconds() < 5 && Promise.reject(new Snooze(1000)),
    );
    const [job, note] = [vi.fn((id) => app.store.job(id)), vi.fn((items) => app.store.note(items))];
    app.work({ job, note });
    await app.enqueue({ expiresInMs: 2000 });
    await app.enqueue({ expiresInMs: 2000 }, 'polls');
    await app.enqueue({}, 'polls');
    await app.advance(MINUTE);
    expect(await app.queue.counts()).toMatchObject({ completed: 3 });
    expect([job.mock.calls.length, note.mock.calls.length]).toEqual([0, 1]);
  });

  it('finds the expired ones among many dead jobs with one read', async () => {
    const app = application(async ({ payload }, { step }) => {
      if (payload === 'polls' && app.seconds() === 0) throw new Snooze(1000);
      if (payload === 'charges') await step.run('charge', () => {});
      throw new UnrecoverableError('Suspended.');
    });
    app.work();
    const ids = [];
    for (const payload of ['code', 'code', 'polls', 'charges'])
      ids.push(await app.enqueue({ expiresInMs: MINUTE }, payload));
    ids.push(await app.enqueue({ expiresInMs: 60 * MINUTE }), await app.enqueue({}));
    await app.advance(10 * MINUTE);
    const entries = vi.fn((request) => app.store.entries(request));
    const jobs = await Promise.all(ids.map((id) => app.store.job(id)));
    const expired = await expiredAmong(storeView(app.store, { entries }), jobs, app.clock.now());
    expect([[...expired], entries.mock.calls.length]).toEqual([ids.slice(0, 2), 1]);
  });
});

describe.each(FORMS)('the next tick, for %s,', (_, handlerOf) => {
  it.each([
    [{}, {}, 57],
    [{}, { defaults: { maxAttempts: 20 } }, 57],
    [{ overlap: 'wait' }, {}, 114],
    [{ overlap: 'wait', missed: 'skip', lateMsMax: 20_000 }, {}, 76],
    [{ missed: 'all', missedMax: 2 }, {}, 171],
    [{ overlap: 'allow' }, {}, 190],
    [{ runsMax: 1 }, {}, 190],
    [{ maxAttempts: 20 }, {}, 190],
  ])('ends the bad tick of a minutely schedule with %j and %j after %i seconds', async (options, ofQueue, seconds) => {
    const handler = (job, context) =>
      job.schedule.tickAtMs === START_MS + MINUTE ? handlerOf(fail)(job, context) : undefined;
    const app = application(handler, ofQueue);
    app.work();
    await app.queue.schedule('x', { everyMs: MINUTE, ...every(10_000), ...options });
    await app.advance(6 * MINUTE);
    expect(app.deaths).toMatchObject([{ at: 60 + seconds }]);
    expect(app.deaths[0].retryLimit?.option).toBe(seconds === 190 ? undefined : 'overlap');
    if (seconds < 190) expect((await app.queue.getSchedule('x')).counts).toMatchObject({ skipped: 0, missed: 0 });
  });

  it.each([
    [{}, 'overlap'],
    [{ defaults: { maxAttempts: 20 } }, undefined],
  ])('ends a tick with %j that has finished a step by %s', async (ofQueue, option) => {
    const handler = async (job, context) => {
      await context.step.run('take', () => {});
      await handlerOf(fail)(job, context);
    };
    const app = application(handler, ofQueue);
    app.work();
    await app.queue.schedule('x', { everyMs: MINUTE, ...every(10_000) });
    await app.advance(5 * MINUTE);
    expect(app.deaths[0].retryLimit?.option).toBe(option);
  });
});

describe('the next tick', () => {
  it.each([
    ['hold', 'completed'],
    ['continue', 'dead'],
  ])('and an expiry do not let an outage stop an ordered group for good, with onDead: %s', async (onDead, state) => {
    const app = application(() => app.seconds() < 150 && fail());
    await new Limits(app.store).declare({ queues: { q: { groups: { ordered: true, onDead } } } });
    app.work();
    const expiring = await app.enqueue({ group: 'a', expiresInMs: 1000, ...every(10_000) });
    await app.queue.schedule('x', { everyMs: MINUTE, group: 'b', ...every(10_000) });
    await app.advance(10 * MINUTE);
    expect(await app.stateOf(expiring)).toBe(state);
    expect(await app.queue.counts()).toMatchObject({ ready: 0, scheduled: 0, dead: state === 'dead' ? 2 : 0 });
  });

  it.each([
    ['the step', { maxAttempts: 20 }, undefined, false, undefined],
    ['the worker', undefined, { maxAttempts: 20 }, false, 'overlap'],
    ['the worker, after a finished step', undefined, { maxAttempts: 20 }, true, undefined],
  ])('decides on a step whose attempts were set by %s', async (_, options, steps, isHalfDone, option) => {
    const handler = async (_, { step }) => {
      if (isHalfDone) await step.run('take', () => {});
      await step.run('pay', fail, options);
    };
    const app = application(handler, { steps });
    app.work();
    await app.queue.schedule('x', { everyMs: MINUTE, ...every(10_000) });
    await app.advance(5 * MINUTE);
    expect(app.deaths[0].retryLimit?.option).toBe(option);
  });

  it.each([
    [1000, 'overlap'],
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

  it.each([
    ['outlasts an outage', {}, { dead: 0, charged: 4 }],
    ['gives way if it has retryForMs', { retryForMs: 4 * MINUTE }, { dead: 4, charged: 3, skipped: 0 }],
  ])("does not end a tick's child, which %s", async (_, options, expected) => {
    let charged = 0;
    const app = application(({ name }, { step }) => {
      if (name === 'x')
        return step.spawn('charges', [app.queue.draft('charge', null, { ...every(2 * MINUTE), ...options })]);
      return app.seconds() >= 600 && app.seconds() < 1790 ? fail() : void charged++;
    });
    app.work();
    await app.queue.schedule('x', { everyMs: 5 * MINUTE });
    await app.advance(37 * MINUTE);
    const { skipped } = (await app.queue.getSchedule('x')).counts;
    expect({ dead: app.deaths.length, charged, skipped }).toMatchObject(expected);
  });

  it('applies to the clients of a gateway', async () => {
    const app = application();
    await app.queue.schedule('x', { everyMs: MINUTE, ...every(0) });
    await neglect(app, 5.5 * MINUTE);
    expect((await app.queue.getSchedule('x')).counts).toMatchObject({ enqueued: 5, skipped: 0 });
  });
});

describe('jobs in chunks', () => {
  /** Runs 40 jobs for an hour, two calls at a time. @returns the counts, and the size and time of each call */
  async function runChunks(options, fails, callMs = 1000) {
    const calls = [];
    const handler = async (jobs) => {
      calls.push({ size: jobs.length, at: app.seconds() });
      await pause(app.clock, callMs);
      if (
        fails(
          jobs.map(({ payload }) => payload),
          app.seconds(),
        )
      )
        fail();
    };
    const app = application(fail, { concurrency: 2, chunks: { x: { size: 40, waitMs: 50, handler } } });
    for (let payload = 0; payload < 40; payload++) await app.enqueue({ ...every(MINUTE), ...options }, payload);
    app.work();
    await app.advance(60 * MINUTE);
    return { calls, ...(await app.queue.counts()) };
  }
  const hasBadJob = (payloads) => payloads.includes(7);

  it.each([{ expiresInMs: 7 * 24 * 60 * MINUTE }, { retryForMs: 60 * MINUTE }, { maxAttempts: null }])(
    'stay together in an outage with %j',
    async (options) => {
      const { calls, completed } = await runChunks(options, (_, seconds) => seconds < 600);
      expect([completed, calls.length]).toEqual([40, 11]);
    },
  );

  it('make their first attempt together, however few they have', async () => {
    expect((await runChunks({ maxAttempts: 2 }, () => false)).calls).toHaveLength(1);
  });

  it.each([
    [{}, 17],
    [{ maxAttempts: 5 }, 2],
    [{ maxAttempts: 25 }, 19],
    [{ retryForMs: 10 * MINUTE }, 5],
    [{ expiresInMs: 15 * MINUTE }, 8],
    [{ expiresInMs: 5 * MINUTE, ...every(10 * MINUTE) }, 1],
  ])('outlive a bad job and one error of their own with %j, after %i calls together', async (options, together) => {
    const unlucky = new Set([20, 30]);
    const fails = (payloads) => hasBadJob(payloads) || unlucky.delete(payloads[0]);
    const { calls, completed, dead } = await runChunks(options, fails);
    expect([completed, dead, calls.filter(({ size }) => size > 1).length]).toEqual([39, 1, together]);
  });

  it('do not start after their expiry, although their claims were handed back', async () => {
    const { calls, completed, dead } = await runChunks({ expiresInMs: 6 * MINUTE }, hasBadJob, 20_000);
    expect(calls.at(-1).at).toBeLessThanOrEqual(360);
    expect([completed > 0, dead > 1, completed + dead]).toEqual([true, true, 40]);
  });
});
