import { JobTimeoutError, RetryAfter, StepTimeoutError, UnrecoverableError } from '@holdfast/contract';
import { describe, expect, it, vi } from 'vitest';
import { stepFixture } from '../../../test/steps/step-fixture.js';
import { IsolateEndedError } from '../../isolation/isolate-ended-error.js';

const RETRIES = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 100, jitter: 'none' } };
const failing = (status) => Object.assign(new Error('Failed'), { response: { status } });
const onServerErrors = (error) => error.response.status >= 500;

describe.each([
  ['a job', (_, work) => work(), (timeoutMs) => ({ timeoutMs }), JobTimeoutError],
  ['a step', ({ run }, work) => run('call', work), (timeoutMs) => ({ steps: { timeoutMs } }), StepTimeoutError],
  [
    'a step with its own attempts',
    ({ run }, work) => run('call', work, RETRIES),
    (timeoutMs) => ({ steps: { timeoutMs } }),
    StepTimeoutError,
  ],
])('for %s, a retryOnError function', (_, script, withTimeout, Timeout) => {
  async function attempt(first, decide, options = {}) {
    const [work, retryOnError] = [vi.fn().mockImplementationOnce(first), vi.fn(decide)];
    const f = stepFixture((step) => script(step, work), { retryOnError, ...options });
    const id = await f.start(RETRIES);
    await f.advance(5000);
    const { state, attemptLog } = await f.queue.job(id);
    return { id, state, endedBy: attemptLog.at(-1).error?.endedBy, asked: retryOnError.mock.calls, errors: f.errors };
  }

  it.each([
    [422, { state: 'dead', endedBy: 'retryOnError' }],
    [503, { state: 'completed' }],
  ])('decides about the status %i, from the error itself', async (status, expected) => {
    const error = failing(status);
    const { id, asked, ...end } = await attempt(() => Promise.reject(error), onServerErrors);
    expect(end).toMatchObject({ ...expected, errors: [] });
    expect(asked).toMatchObject([[error, { id, name: 'main' }]]);
    expect(asked[0][0]).toBe(error);
  });

  it('decides about a timeout', async () => {
    const hang = () => new Promise(() => {});
    const end = await attempt(hang, (error) => !(error instanceof Timeout), withTimeout(100));
    expect(end).toMatchObject({ state: 'dead', endedBy: 'retryOnError' });
  });

  it.each([
    ['throws', () => JSON.parse('')],
    ['returns nothing', () => {}],
    ['returns a promise', async () => false],
    ['rejects', () => Promise.reject(new Error('Down'))],
  ])('is reported if it %s, and causes a retry', async (_, decide) => {
    const end = await attempt(() => Promise.reject(failing(422)), decide);
    expect(end).toMatchObject({ state: 'completed', errors: ['retryOnError'] });
  });

  it.each([
    [new RetryAfter(10), false, 'completed'],
    [new UnrecoverableError('Rejected'), true, 'dead'],
  ])('is not asked about $name', async (thrown, verdict, state) => {
    const reject = () => Promise.reject(thrown);
    expect(await attempt(reject, () => verdict)).toMatchObject({ state, asked: [] });
  });
});

it('does not ask the function about the exit of an isolate', async () => {
  const work = vi.fn().mockRejectedValueOnce(new IsolateEndedError('process', { signal: 'SIGKILL' }));
  const f = stepFixture(work, { retryOnError: () => false });
  const id = await f.start(RETRIES);
  await f.advance(1000);
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed' });
});

it.each([
  ['returns for it', (jobs) => jobs.map(({ payload }) => (payload === 'bad' ? failing(422) : 1)), 1],
  [
    'throws for all',
    (jobs) => (jobs.some(({ payload }) => payload === 'bad') ? Promise.reject(failing(422)) : null),
    2,
  ],
])('ends only the bad job of a chunk, for an error that the handler %s', async (_, handler, attemptsMin) => {
  const f = stepFixture(expect.fail, { retryOnError: onServerErrors, chunks: { row: { size: 3, handler } } });
  const jobs = await f.queue.enqueueMany(
    ['good', 'bad', 'good'].map((payload) => ({ name: 'row', payload, ...RETRIES })),
  );
  await f.advance(5000);
  const ended = await Promise.all(jobs.map(({ id }) => f.queue.job(id)));
  expect(ended.map(({ state }) => state)).toEqual(['completed', 'dead', 'completed']);
  expect(ended[1].attemptLog.at(-1).error).toMatchObject({ endedBy: 'retryOnError' });
  expect(Math.min(ended[1].attempts, 2)).toBe(attemptsMin);
});
