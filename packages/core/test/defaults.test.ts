/** What a plain `Queue` and worker do without options. The Nest module has the same defaults. */
import { once } from 'node:events';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { Flows } from '../src/index.js';
import type { JobDefaults, JobOptions } from '../src/job-options/job-options.js';
import { Operator } from '../src/operator/start-operator.js';
import { Queue } from '../src/producer/queue.js';
import { type StartWorkerOptions, startWorker } from '../src/start-worker.js';
import { planWorker, ROOT_DEFAULTS } from '../src/worker/worker-options.js';

const START_MS = Date.parse('2027-01-01T00:00:00Z');
const BACKOFF = { kind: 'fixed', baseMs: 10_000, jitter: 'none' } as const;
const EXPIRING: JobOptions = { expiresInMs: 1000, backoff: BACKOFF };
const BY = { actor: 'ada' };

function fail(): never {
  throw new Error('Down.');
}

function setUp(defaults?: JobDefaults) {
  const clock = new VirtualClock({ wallMs: START_MS });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  Object.assign(backgroundTasksOf(store).logger, { warn() {}, error() {} });
  onTestFinished(() => store.close());
  const queue = new Queue('q', { store, ...(defaults && { defaults }) });
  /** Runs a worker for ten minutes, and returns the queue's first job. */
  async function run(handler: NonNullable<StartWorkerOptions['handler']>) {
    const worker = startWorker({ store, clock, queue: 'q', handler, scheduler: false });
    worker.on('dead', () => {});
    await settled();
    await clock.advance(600_000);
    await Promise.all([worker.close(), clock.advance(3000)]);
    return store.job((await store.browse({ queue: 'q' }, { limit: 1 })).rows[0]!.id);
  }
  /** Removes what release 0.5.0 did not store in a schedule by default. */
  async function ageSchedule(kept = {}): Promise<void> {
    const namespace = 'holdfast.schedules';
    const [{ key, value, dueAtMs }] = (await store.entries({ namespace, prefix: '', limit: 1 })).entries;
    const { jobFacts: _, ...record } = JSON.parse(value);
    const job = { ...record.job, maxAttempts: undefined, headers: undefined, ...kept };
    await store.commit({ writes: [{ namespace, key, value: JSON.stringify({ ...record, job }), dueAtMs }] });
  }
  return { clock, store, queue, run, ageSchedule };
}

type Fixture = ReturnType<typeof setUp>;

const PRODUCERS: Record<string, (fixture: Fixture, options: JobOptions) => Promise<unknown>> = {
  enqueue: ({ queue }, options) => queue.enqueue('x', null, options),
  enqueueMany: ({ queue }, options) => queue.enqueueMany([{ name: 'x', payload: null, ...options }]),
  'a flow': ({ store, queue }, options) => new Flows({ store }).enqueue({ x: queue.draft('x', null, options) }),
  'a schedule': ({ queue }, options) =>
    queue.schedule('x', { everyMs: 86_400_000, ...options }).then(() => queue.runScheduleNow('x')),
  'the CLI': ({ store }, options) =>
    new Operator({ store, warn() {} }).actions.enqueue.encoded(
      { queue: 'q', name: 'x', payload: 'null', allowNewQueue: true, ...options },
      { ...BY, role: 'admin' },
    ),
};

describe.each(Object.entries(PRODUCERS))('a job from %s', (_, produce) => {
  it.each([
    ['has 20 attempts', { backoff: BACKOFF }, 20],
    ['is not retried after its expiry', EXPIRING, 1],
    ['is not retried after its expiry, whatever its attempts', { ...EXPIRING, maxAttempts: 20 }, 1],
  ])('%s', async (_, options, attempts) => {
    const fixture = setUp();
    await produce(fixture, options);
    expect(await fixture.run(fail)).toMatchObject({ state: 'dead', attempts, maxAttempts: 20 });
  });

  it('has neither levels nor headers to store if it has no options', async () => {
    const fixture = setUp();
    await produce(fixture, {});
    const { levels, headers } = (await fixture.run(() => {}))!;
    expect([levels, headers]).toEqual([undefined, undefined]);
  });
});

it.each([
  [{}, {}, 5],
  [{}, { defaults: { maxAttempts: 8 } }, 5],
  [{}, { maxCrashes: 2 }, 2],
  [{}, { maxCrashes: null }, Number.POSITIVE_INFINITY],
  [{ maxCrashes: 3 }, { maxCrashes: 2 }, 3],
  [{ maxCrashes: null }, { maxCrashes: 2 }, Number.POSITIVE_INFINITY],
])('lets the jobs of a worker with %j, in an application with %j, crash %d times', (ofWorker, root, crashes) => {
  const { store, clock } = setUp();
  const plan = planWorker({ store, clock, queue: 'q', name: 'w', handler() {}, ...ofWorker, [ROOT_DEFAULTS]: root });
  expect(plan.maxCrashes).toBe(crashes);
});

it('retries a step on its own, so that a catch sees only the final failure', async () => {
  const { queue, run } = setUp();
  const charge = vi.fn().mockImplementationOnce(fail).mockReturnValue(1);
  await queue.enqueue('x', null);
  expect(await run((_, { step }) => step.run('charge', charge).catch(() => 2))).toMatchObject({ result: '1' });
});

it('does not complete a job with the result that a timeout has cut short', async () => {
  const { queue, run } = setUp();
  await queue.enqueue('x', null, { timeoutMs: 300, maxAttempts: 1 });
  expect(await run((_, { signal }) => once(signal, 'abort').then(() => 'a part'))).toMatchObject({ state: 'dead' });
});

it('ignores steps: true, and rejects steps: false', () => {
  const { store, clock } = setUp();
  const stepsWith = (steps: unknown) =>
    planWorker({ store, clock, queue: 'q', name: 'w', handler() {}, steps: steps as never }).steps;
  expect(stepsWith(true)).toEqual(stepsWith(undefined));
  expect(() => stepsWith(false)).toThrow(/steps cannot be false.*Remove the option/);
});

describe('a schedule that release 0.5.0 stored', () => {
  it('keeps its expiry', async () => {
    const { queue, run, ageSchedule } = setUp();
    await queue.schedule('x', { everyMs: 86_400_000, ...EXPIRING });
    await ageSchedule();
    await queue.runScheduleNow('x');
    expect(await run(fail)).toMatchObject({ state: 'dead', attempts: 1 });
  });

  it.each([
    [undefined, 'nextTick'],
    [20, 'maxAttempts'],
    [30, 'maxAttempts'],
  ])('ends a failing job whose application chose %j attempts by %s', async (maxAttempts, endedBy) => {
    const { queue, run, ageSchedule } = setUp();
    await queue.schedule('x', { everyMs: 60_000, expiresInMs: 86_400_000, backoff: BACKOFF });
    await ageSchedule({ maxAttempts });
    await queue.runScheduleNow('x');
    expect((await run(fail))?.attemptLog.at(-1)?.error).toMatchObject({ endedBy });
  });

  it('recognizes a repeated backfill after it has been defined again', async () => {
    const { queue, ageSchedule } = setUp();
    const backfill = () => queue.backfill('x', START_MS - 3000, START_MS, { ...BY, requestId: 'r' });
    await queue.schedule('x', { cron: '* * * * * *' });
    await ageSchedule();
    const first = await backfill();
    expect(await queue.schedule('x', { cron: '* * * * * *' })).toMatchObject({ outcome: 'updated' });
    expect(first).toHaveLength(3);
    expect(await backfill()).toEqual(first);
  });
});
