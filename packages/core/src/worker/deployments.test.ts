import { CancelJob, RetryAfter, Snooze, UnrecoverableError } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it, vi } from 'vitest';
import { IsolateEndedError } from '../isolation/isolate-ended-error.js';
import { Queue } from '../producer/queue.js';
import { Worker } from './worker.js';

const untilAborted = (signal) => new Promise((resolve) => signal.addEventListener('abort', resolve));

async function setUp(handler, options = {}, jobOptions = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const warnings = [];
  backgroundTasksOf(store).logger = { log() {}, error() {}, warn: (line) => warnings.push(line) };
  const worker = new Worker({ store, clock, queue: 'mail', name: 'tester', graceMs: 100, handler, ...options });
  const failures = [];
  for (const name of ['failed', 'dead', 'stepFailed']) worker.on(name, () => failures.push(name));
  const queue = new Queue('mail', { store });
  const { id } = await queue.enqueue('send', null, jobOptions);
  async function runAndClose(ms = 0) {
    worker.start();
    await settled();
    await clock.advance(ms);
    await Promise.all([worker.close(), clock.advance(1000)]);
    return queue.job(id);
  }
  return { store, id, warnings, failures, runAndClose };
}

describe.each([
  ['a handler', (work) => (_, context) => work(context), {}],
  ['a step', (work) => (_, context) => context.step.run('send', work)],
  [
    'a step with its own attempts',
    (work) => (_, context) => context.step.run('send', work),
    { steps: { maxAttempts: 1 } },
  ],
])('after the shutdown signal, %s', (_, handlerOf, options) => {
  const throwing = (thrown) => handlerOf(({ signal }) => untilAborted(signal).then(() => Promise.reject(thrown)));

  it.each([new Error('Cannot send'), 'stopped', undefined, new RetryAfter(5000)])(
    'that throws %s releases the job',
    async (thrown) => {
      const { runAndClose, failures } = await setUp(throwing(thrown), { ...options, retryOnError: false });
      expect(await runAndClose()).toMatchObject({ state: 'ready', attempts: 0 });
      expect(failures).toEqual([]);
    },
  );

  it.each([
    ['dead', new UnrecoverableError('Half sent')],
    ['cancelled', new CancelJob()],
    ['scheduled', new Snooze(5000)],
  ])('can still make the job %s', async (state, thrown) => {
    const { runAndClose } = await setUp(throwing(thrown), options);
    expect(await runAndClose()).toMatchObject({ state });
  });

  it('that returns completes the job only with discardAbortedResults: false, and causes no warning', async () => {
    const returning = handlerOf(({ signal }) => untilAborted(signal).then(() => 'sent'));
    expect(await (await setUp(returning, options)).runAndClose()).toMatchObject({ state: 'ready', attempts: 0 });
    const { runAndClose, warnings, id } = await setUp(returning, { ...options, discardAbortedResults: false });
    expect(await runAndClose()).toMatchObject({ state: 'completed', result: 'sent' });
    expect(warnings.filter((line) => line.includes(id))).toEqual([]);
  });
});

it('does not compensate a step that the shutdown interrupted', async () => {
  const refund = vi.fn();
  const ship = ({ signal }) => untilAborted(signal).then(() => Promise.reject(new Error('Socket closed')));
  const handler = (_, { step }) => step.run('ship', ship).catch(() => step.run('refund', refund));
  const { runAndClose } = await setUp(handler, { steps: { maxAttempts: 1 } });
  expect(await runAndClose()).toMatchObject({ state: 'ready', attempts: 0 });
  expect(refund).not.toHaveBeenCalled();
});

describe('retryOnError: false', () => {
  const options = { retryOnError: false, timeoutMs: 100 };

  it.each([
    ['an error', () => Promise.reject(new Error('No route'))],
    ['a timeout', () => new Promise(() => {})],
  ])('makes a job dead after %s', async (_, handler) => {
    const { runAndClose, failures } = await setUp(handler, options);
    expect(await runAndClose(5000)).toMatchObject({ state: 'dead', attempts: 1 });
    expect(failures).toEqual(['dead']);
  });

  it('runs a job again after its worker has crashed', async () => {
    const { store, runAndClose } = await setUp(() => {}, options);
    await store.claim({ queues: ['mail'], limit: 1, leaseMs: 100, worker: 'crashed' });
    expect(await runAndClose(5000)).toMatchObject({ state: 'completed', attempts: 2 });
  });

  it.each([new RetryAfter(10), new IsolateEndedError('process', { signal: 'SIGKILL' })])(
    'retries after $name',
    async (thrown) => {
      const { runAndClose } = await setUp(vi.fn().mockRejectedValueOnce(thrown), options);
      expect(await runAndClose(5000)).toMatchObject({ state: 'completed', attempts: 2 });
    },
  );

  it.each([
    [1, { timeoutMs: 50 }],
    [2, { maxAttempts: 2 }],
  ])('calls a failing step %i times with steps: %o', async (calls, steps) => {
    const pay = vi.fn().mockRejectedValue(new Error('Declined'));
    const { runAndClose } = await setUp((_, { step }) => step.run('pay', pay), { ...options, steps });
    expect(await runAndClose(5000)).toMatchObject({ state: 'dead' });
    expect(pay).toHaveBeenCalledTimes(calls);
  });

  it('must be a boolean', async () => {
    await expect(setUp(() => {}, { retryOnError: 'false' })).rejects.toThrow(/retryOnError.* must be a boolean/);
  });
});
