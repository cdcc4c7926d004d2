import { RateLimited, RetryAfter, Snooze } from '@holdfast/contract';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { setUp } from '../../../test/limits/limit-fixture.js';
import { fromThrown, toThrown } from '../../isolation/thrown-errors.js';
import { startWorker } from '../../start-worker.js';

const UNLIMITED = { maxAttempts: null };
const NAMED = { ...UNLIMITED, backoff: { kind: 'named', name: 'none', jitter: 'none' } };
const fixed = (baseMs: number) => ({ ...UNLIMITED, backoff: { kind: 'fixed', baseMs, jitter: 'none' } });

it.each([
  ['RateLimited(0)', 3, 1, () => new RateLimited(0), {}],
  ['RateLimited(-5)', 3, 1, () => new RateLimited(-5), {}],
  ['RateLimited(0) from an isolate', 3, 1, () => fromThrown(toThrown(new RateLimited(0))), {}],
  ['RateLimited(1)', 12, 0, () => new RateLimited(1), {}],
  ['RateLimited(500)', 6, 0, () => new RateLimited(500), {}],
  ['RateLimited(NaN), which fails the attempt,', 1, 0, () => new RateLimited(Number.NaN), { maxAttempts: 1 }],
  ['Snooze(0)', 30, 1, () => new Snooze(0), {}],
  ['Snooze(1)', 30, 1, () => new Snooze(1), {}],
  ['Snooze(50)', 60, 0, () => new Snooze(50), {}],
  ['RetryAfter(0) with unlimited attempts', 30, 1, () => new RetryAfter(0), UNLIMITED],
  ['RetryAfter(0) with limited attempts', 40, 0, () => new RetryAfter(0), { maxAttempts: 40 }],
  ['a backoff function that returns 0', 30, 1, () => new Error('busy'), NAMED],
  ['a fixed backoff of 0', 81, 1, () => new Error('busy'), fixed(0)],
  ['a fixed backoff of 0 with limited attempts', 90, 0, () => new Error('busy'), { ...fixed(0), maxAttempts: 90 }],
  ['a fixed backoff of 10', 300, 0, () => new Error('busy'), fixed(10)],
])('%s gives %i runs in three seconds, and %i warnings', async (_, expectedRuns, warnings, thrown, options) => {
  const { clock, store, queue } = setUp();
  const warn = vi.fn();
  backgroundTasksOf(store).logger = { ...console, warn };
  await queue.enqueue('call', null, options);
  let runs = 0;
  const handler = () => {
    if (++runs < 400) throw thrown();
  };
  const worker = startWorker({ store, clock, queue: 'sync', handler, backoffs: { none: () => 0 } });
  onTestFinished(() => worker.close());
  await clock.advance(2999);
  expect([runs, warn.mock.calls.length]).toEqual([expectedRuns, warnings]);
});
