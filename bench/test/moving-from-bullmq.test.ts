// Runs the equivalents in docs/guides/moving-from-bullmq.md on BullMQ and on every store.
// In every pair, BullMQ comes first.
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type JobStore, RateLimited, Snooze, UnrecoverableError } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { systemClock } from '@holdfast/core/internal';
import { memoryStore, SeededRandom } from '@holdfast/testing';
import { DelayedError, RateLimitError } from 'bullmq';
import { beforeAll, describe, expect, it } from 'vitest';
import { redisCommand, startRedis } from '../src/peers/servers/redis-server.js';
import { DATABASE_OPTIONS, database } from '../src/runner/databases.js';
import { bullmqDriver, holdfastDriver, until } from './queue-drivers.js';

const HOUR = 3_600_000;
const MIDNIGHT = Date.UTC(new Date().getUTCFullYear() + 2, 0, 1);
const START = MIDNIGHT + 7000;
const fail = () => Promise.reject(new Error('boom'));
const dedupe = (old, mapped) => [{ deduplication: { id: 'k', ...old } }, { dedupe: { key: 'k', ...mapped } }];
const delayed = ([old, mapped] = []) => [
  { ...old, delay: HOUR },
  { ...mapped, delayMs: HOUR },
];
const JOB_ID = [{ jobId: 'k' }, { dedupe: { key: 'k', until: 'deleted' } }];
const REMOVED_ID = [{ jobId: 'k', removeOnComplete: true }, { dedupe: { key: 'k' } }];
const TTL = dedupe({ ttl: HOUR }, { windowMs: HOUR });
const REPLACE = dedupe({ replace: true }, { onConflict: 'replace' });
const KEEP_LAST = dedupe({ keepLastIfActive: true }, { onConflict: 'debounce' });
const HOURLY = [{ pattern: '0 * * * *', tz: 'UTC' }, { cron: '0 * * * *' }];
const EVERY = [{ every: HOUR }, { everyMs: HOUR }];
const RATE = { rate: { max: 1, perMs: HOUR } };

const complete = (q, id) => q.finish(id);
const die = (q, id) => q.finish(id, fail);
const remove = (q, id) => q.remove(id);
const drain = (q) =>
  q.call(
    (b) => b.drain(),
    (h) => h.cancel('allReady'),
  );
const promote = (q) =>
  q.call(
    (b) => b.promoteJobs(),
    (h) => h.runNow('allScheduled'),
  );
const retry = (q) =>
  q.call(
    (b) => b.retryJobs(),
    (h) => h.redrive('allDead'),
  );
const clean = (q) =>
  q.call(
    (b) => b.clean(0, 0),
    (h) => h.clean({ state: 'completed', olderThanMs: 0 }),
  );
const pass50Ms = (_q, _id, from = Date.now()) => until(() => Date.now() > from + 50);
const state = (q, id) => q.state(id);
const read = (old, mapped) => (q, id) =>
  q.call(
    (_, job) => old(job),
    (_, job) => mapped(job),
    id,
  );
const attempts = read(
  (job) => job.attemptsMade,
  (job) => job.attempts,
);

/** Adds a job, takes the steps, and returns the result of the last. */
const job =
  (options, ...steps) =>
  async (q) => {
    const id = await q.add(...options);
    let result: unknown;
    for (const step of steps) result = await step(q, id);
    return result;
  };

/** Adds payload 1, takes the steps, adds payload 2, and returns the stored payloads. */
const twice = (options, ...steps) =>
  job(
    options,
    ...steps,
    (q) => q.add(...options, 2),
    (q) => q.payloads(),
  );

/** Adds a job, takes the step, and returns the state of the job that adding it again reports. */
const addAgain = (options, step) => job(options, step, async (q) => q.state(await q.add(...options)));

/** Returns the first two retry delays, in hours. */
const backoff = (old, mapped) => async (q) => {
  const id = await q.add({ attempts: 3, backoff: old }, { maxAttempts: 3, backoff: mapped });
  const custom = (attempt) => attempt * 3 * HOUR;
  q.work(fail, { settings: { backoffStrategy: custom } }, { backoffs: { custom } });
  const first = await q.retryDelay(id, 1);
  await promote(q);
  return [first, await q.retryDelay(id, 2)].map((ms) => Math.round(ms / HOUR));
};
const builtIn = (kind, ms, more) => backoff({ type: kind, delay: ms }, { kind, baseMs: ms, jitter: 'none', ...more });

/** Returns the first tick, relative to midnight. */
const firstTick = (timing, start, old, mapped) => async (q) => {
  const next = await q.schedule(
    { ...timing[0], startDate: start, ...old },
    { ...timing[1], startAtMs: start, ...mapped },
  );
  return next ? next - MIDNIGHT : 'never';
};

/** Fails the child, and returns the parent's state once it has ended, or after the child's retry. */
const failedChild = (old, mapped, step) => async (q) => {
  const { parent, child } = await q.flow(old, mapped);
  await q.finish(parent, async ({ name }) => name === 'child' && fail());
  await step?.(q, child, parent);
  return q.state(parent);
};

async function retryChild(q, child, parent) {
  await q.call(
    (_, job) => job.retry(),
    (h) => h.redrive([child]),
    child,
  );
  q.work(async () => {});
  await q.reach(q.pick(child, parent), 'completed');
}

async function addWhileRunning(q) {
  const id = await q.add(...KEEP_LAST);
  const release = await q.hold(id);
  for (const payload of [2, 3]) await q.add(...KEEP_LAST, payload);
  release();
  await q.reach(id, 'completed');
  return q.payloads();
}

async function priorityOrder(q) {
  const [ids, order] = [[], []];
  for (const priority of [2, 1, 0, 9]) ids.push(await q.add({ priority }, { priority }, priority));
  await q.call(
    (_, job) => job.changePriority({ priority: 1 }),
    (h) => h.reprioritise([ids[3]], 1),
    ids[3],
  );
  await q.finish(ids[0], async (job) => order.push(q.pick(job.data, job.payload)));
  return order;
}

/** Counts a ready, a prioritized and a delayed job and a flow of two, but not the running job. */
async function count(q, id) {
  await q.hold(id);
  await Promise.all([q.add(), q.add({ priority: 1 }, { priority: 1 }), q.add(...delayed()), q.flow()]);
  return q.call(
    (b) => b.count(),
    (h) => h.counts().then(({ ready, scheduled }) => ready + scheduled),
  );
}

const acceptsName = (name) => (q) =>
  accepted(
    q.call(
      (b) => b.add(name, 1),
      (h) => h.enqueue(name, 1),
    ),
  );

async function cancelRunning(q, id) {
  let started = false;
  const worker = q.work((_job, context, signal) => {
    if (started) return Promise.resolve();
    started = true;
    return once(q.pick(signal, context.signal), 'abort').then(fail);
  });
  await until(() => started);
  await q.call(
    () => worker.cancelJob(id),
    (h) => h.cancel([id]),
  );
  await q.reach(id, 'completed', 'cancelled');
}

/** Claims the job without renewing its lease, and lets another worker find it. */
async function stall(q, id) {
  await q.call(
    () => q.work(null, { lockDuration: 100 }).getNextJob('token'),
    (h) => h.store.claim({ queues: [h.name], limit: 1, leaseMs: 100, worker: 'lost' }),
  );
  await q.finish(id, undefined, { stalledInterval: 50 }, NO_RETRIES);
}

async function snooze(q, id) {
  q.work(async (job, token) => {
    await job.moveToDelayed?.(Date.now() + HOUR, token);
    throw q.pick(new DelayedError(), new Snooze(HOUR));
  });
  await q.reach(id, 'scheduled');
}

async function rateLimit(q, id) {
  let started = false;
  const handler = async () => {
    started = true;
    await q.call(
      (b) => b.rateLimit(HOUR),
      () => {},
    );
    throw q.pick(new RateLimitError(), new RateLimited(HOUR));
  };
  q.work(handler, { limiter: { max: 9, duration: HOUR } });
  await until(() => started);
  await q.reach(id, 'ready', 'scheduled');
}

/** Applies the limits in turn, and counts how many of three jobs can be claimed. */
const claimable =
  (...limits) =>
  async (q) => {
    await Promise.all([q.add(), q.add(), q.add()]);
    for (const limit of limits) await limit(q);
    const claim = () =>
      q.call(
        () => q.work(null).getNextJob('token', { block: false }),
        async (h) => (await h.store.claim({ queues: [h.name], limit: 1, leaseMs: HOUR, worker: 'w' }))[0],
      );
    return [await claim(), await claim(), await claim()].filter(Boolean).length;
  };
const setRate = (q) =>
  q.call(
    (b) => b.setGlobalRateLimit(1, HOUR),
    (h) => h.setLimits(RATE),
  );
const setConcurrency = (q) =>
  q.call(
    (b) => b.setGlobalConcurrency(2),
    (h) => h.setLimits({ concurrency: 2 }),
  );

async function report(q, id) {
  await q.finish(id, async (job, context) => {
    await q.call(
      () => job.updateProgress(50),
      () => context.progress(50),
    );
    for (let line = 0; line < 101; line++) await q.pick(job, context).log('line');
    return 'done';
  });
  return q.call(
    async (b, job) => [job.returnvalue, job.progress, (await b.getJobLogs(id)).count],
    (_, job) => [job.result, job.progress, job.attemptLog[0].lines.length],
    id,
  );
}

async function childValues(q) {
  const { parent } = await q.flow();
  await q.finish(parent, async (job, context) =>
    job.name === 'child' ? 7 : Object.values(await (job.getChildrenValues?.() ?? context.dependencies())),
  );
  return read(
    (job) => job.returnvalue,
    (job) => job.result,
  )(q, parent);
}

async function removeSchedule(q) {
  await q.schedule({ ...HOURLY[0], startDate: START }, { ...HOURLY[1], startAtMs: START });
  const stored = (await q.payloads()).length;
  await q.call(
    (b) => b.removeJobScheduler('key'),
    (h) => h.removeSchedule('key'),
  );
  return [stored, (await q.payloads()).length];
}

async function limitRuns(q) {
  let runs = 0;
  await q.schedule({ every: 1000, limit: 2 }, { everyMs: 1000, runsMax: 2 });
  q.work(async () => runs++);
  await until(() => runs >= 2);
  return q.call(
    async (b) => (await b.getJobs()).length > 2,
    async (h) => Boolean((await h.getSchedule('key')).nextAtMs),
  );
}

const DEFAULT_ATTEMPTS = [{}, { maxAttempts: 5 }];
const NO_RETRIES = { retryOnError: false };
const ATTEMPTS = [{ attempts: 2 }, { maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 0 } }];
const CUSTOM = [
  { attempts: 2, backoff: { type: 'stop' } },
  { maxAttempts: 2, backoff: { kind: 'named', name: 'stop' } },
];
const stop = () => -1;
const dieWithStop = (q, id) => q.finish(id, fail, { settings: { backoffStrategy: stop } }, { backoffs: { stop } });
const unrecoverable = (q, id) => q.finish(id, () => Promise.reject(new UnrecoverableError('boom')));
const accepted = (promise) =>
  promise.then(
    () => true,
    () => false,
  );
const WITHOUT_HISTORY = 'removeOnComplete as retention';
const retention = { queues: { [WITHOUT_HISTORY]: { completed: { count: 0 } } } };
const delay = read(
  (job) => job.delay,
  (job) => job.runAtMs - job.enqueuedAtMs,
);
const error = read(
  (job) => job.failedReason,
  (job) => job.lastError.message,
);
const byKey = async (q, id) =>
  id ===
  (await q.call(
    async (b) => (await b.getJob('k')).id,
    (h) => h.store.keyHolder(h.name, 'k'),
  ));

/** Name, scenario, BullMQ's result, and Holdfast's result if it differs. Each runs in a queue of that name. */
const SCENARIOS = [
  ['jobId, waiting', twice(JOB_ID), [1]],
  ['jobId, completed', twice(JOB_ID, complete), [1]],
  ['jobId, failed and retried', twice(JOB_ID, die, retry), [1]],
  ['jobId, removed', twice(JOB_ID, complete, remove), [2]],
  ['jobId, drained', twice(JOB_ID, drain), [2], [1, 2]],
  ['jobId with removeOnComplete, waiting', twice(REMOVED_ID), [1]],
  ['jobId with removeOnComplete, completed', addAgain(REMOVED_ID, complete), 'ready'],
  ['jobId with removeOnComplete, failed', addAgain(REMOVED_ID, die), 'dead', 'ready'],
  ['jobId with removeOnFail', addAgain([{ jobId: 'k', removeOnFail: true }, REMOVED_ID[1]], die), 'ready'],
  [WITHOUT_HISTORY, addAgain([REMOVED_ID[0], JOB_ID[1]], complete), 'ready'],
  ['getJob by jobId', job(JOB_ID, complete, byKey), true],
  ['deduplication, waiting', twice(dedupe()), [1]],
  ['deduplication, completed', twice(dedupe(), complete), [1, 2]],
  ['deduplication, failed', twice(dedupe(), die), [1, 2]],
  ['ttl, expired while waiting', twice(dedupe({ ttl: 20 }, { windowMs: 20 }), pass50Ms), [1, 2]],
  ['ttl, completed', twice(TTL, complete), [1]],
  ['ttl, failed', twice(TTL, die), [1]],
  ['ttl, removed', twice(TTL, remove), [2], []],
  ['replace, delayed', twice(delayed(REPLACE)), [2]],
  ['replace, ready', twice(REPLACE), [1], [2]],
  ['keepLastIfActive, running', addWhileRunning, [1, 3]],
  ['keepLastIfActive, waiting', twice(KEEP_LAST), [1], [2]],
  ['delay', job(delayed(), delay), HOUR],
  ['priority and changePriority', priorityOrder, [0, 1, 9, 2]],
  ['attempts', job(ATTEMPTS, die, attempts), 2],
  ['UnrecoverableError', job(ATTEMPTS, unrecoverable, attempts), 1],
  ['fixed backoff', builtIn('fixed', 2 * HOUR), [2, 2]],
  ['exponential backoff', builtIn('exponential', HOUR), [1, 2], [1, 1]],
  ['exponential backoff with maxMs', builtIn('exponential', HOUR, { maxMs: 9 * HOUR }), [1, 2]],
  ['backoffStrategy', backoff({ type: 'custom' }, { kind: 'named', name: 'custom' }), [3, 6]],
  ['backoffStrategy returns -1', job(CUSTOM, dieWithStop, attempts), 1, 2],
  ['a stall in the only attempt', job([], stall, state), 'completed', 'dead'],
  ['a stall without retryOnError', job(DEFAULT_ATTEMPTS, stall, state), 'completed'],
  ['an error without retryOnError', job(DEFAULT_ATTEMPTS, (q, id) => q.finish(id, fail, {}, NO_RETRIES), attempts), 1],
  ['an empty name', acceptsName(''), true, false],
  ['a name of 100 bytes', acceptsName('é'.repeat(50)), true],
  ['a longer name', acceptsName('é'.repeat(51)), true, false],
  ['count', job([], count), 5],
  ['drain', job([], drain, state), 'unknown', 'cancelled'],
  ['drain, delayed', job(delayed(), drain, state), 'scheduled'],
  ['clean', job([], complete, pass50Ms, clean, state), 'unknown'],
  ['retryJobs', job(ATTEMPTS, die, retry, attempts), 2, 0],
  ['promoteJobs', job(delayed(), promote, state), 'ready'],
  ['cancelJob', job(ATTEMPTS, cancelRunning, state), 'completed', 'cancelled'],
  ['moveToDelayed', job([], snooze, attempts), 0],
  ['returnvalue, progress and logs', job([], report), ['done', 50, 101], ['done', 50, 100]],
  ['failedReason', job([], die, error), 'boom'],
  ['RateLimitError', job([], rateLimit, attempts), 0],
  ['setGlobalRateLimit', claimable(setRate), 1],
  ['setGlobalConcurrency', claimable(setConcurrency), 2],
  ['one limit after the other', claimable(setRate, setConcurrency), 1, 2],
  [
    'every starts at once',
    async (q) =>
      (await q.schedule({ every: HOUR }, { everyMs: 24 * HOUR, offsetMs: (Date.now() - HOUR) % (24 * HOUR) })) <=
      Date.now(),
    true,
    false,
  ],
  ['every, under a second', (q) => accepted(q.schedule({ every: 500 }, { everyMs: 500 })), true, false],
  ['offset', async (q) => (await q.schedule({ every: HOUR, offset: 7 }, { everyMs: HOUR, offsetMs: 7 })) % HOUR, 7],
  ['every with startDate', firstTick(EVERY, START), 7000, HOUR],
  ['every with startDate as offsetMs', firstTick(EVERY, START, {}, { offsetMs: START % HOUR }), 7000],
  ['pattern and tz', firstTick(HOURLY, START, { tz: 'Asia/Kolkata' }, { zone: 'Asia/Kolkata' }), HOUR / 2],
  ['a tick at startDate', firstTick(HOURLY, MIDNIGHT), HOUR, 0],
  [
    'a tick at endDate',
    firstTick(HOURLY, START, { endDate: MIDNIGHT + HOUR }, { endAtMs: MIDNIGHT + HOUR }),
    HOUR,
    'never',
  ],
  ['a third run with a limit of two', limitRuns, false],
  ['removeJobScheduler', removeSchedule, [1, 0], [0, 0]],
  ['waiting-children', async (q) => q.state((await q.flow()).parent), 'waiting-children', 'scheduled'],
  ['getChildrenValues', childValues, [7], [expect.objectContaining({ state: 'completed', result: 7 })]],
  ['failParentOnFailure', failedChild({ failParentOnFailure: true }), 'dead'],
  ['failParentOnFailure, retried', failedChild({ failParentOnFailure: true }, {}, retryChild), 'dead', 'completed'],
  ['ignoreDependencyOnFailure', failedChild({ ignoreDependencyOnFailure: true }, { ifFailed: 'run' }), 'completed'],
  ['removeDependencyOnFailure', failedChild({ removeDependencyOnFailure: true }, { ifFailed: 'run' }), 'completed'],
];

const TIMEOUT_MS = 60_000;
let directory: string;

beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), 'holdfast-bullmq-'));
  return () => rmSync(directory, { recursive: true, force: true });
});

describe('BullMQ', () => {
  let port: number | undefined;

  beforeAll(async () => {
    if (redisCommand() === undefined) return;
    const redis = await startRedis(directory, 'everysec');
    port = redis.port;
    return () => redis.end();
  }, TIMEOUT_MS);

  it.for(SCENARIOS)('%s', { timeout: TIMEOUT_MS }, async ([name, run, expected], context) => {
    context.skip(port === undefined, 'redis-server is not installed');
    expect(await run(bullmqDriver(name, port))).toEqual(expected);
  });
});

const LOCAL_STORES = {
  memory: () => memoryStore({ clock: systemClock, random: new SeededRandom(1), retention }),
  log: () => openLogStore({ directory: join(directory, 'log'), retention, segmentBytes: 65_536, diskReserveBytes: 0 }),
};

describe.for(['memory', 'log', 'postgres', 'mysql'])('the %s store', (kind) => {
  let store: JobStore | undefined;

  beforeAll(async () => {
    const server = kind in LOCAL_STORES ? undefined : database(kind, DATABASE_OPTIONS[kind].default);
    if (server && !(await accepted(server.version()))) return;
    const schema = `holdfast_bullmq_guide_${process.pid}`;
    store = await (server?.open(schema, { retention }) ?? LOCAL_STORES[kind]());
    return () => store.close().finally(() => server?.drop(schema));
  }, TIMEOUT_MS);

  it.for(SCENARIOS)('%s', { timeout: TIMEOUT_MS }, async ([name, run, bullmq, expected = bullmq], context) => {
    context.skip(store === undefined, `no ${kind} server is available`);
    expect(await run(holdfastDriver(name, store))).toEqual(expected);
  });
});
