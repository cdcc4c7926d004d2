import { followFakeTimers, realTime } from '@holdfast/contract/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { PendingCalls } from './conformance/pending-calls.js';
import { SkippingTimers } from './skipping-timers.js';

it('does not count a slow call toward the clock or a deadline, but ends a pause during it', async () => {
  vi.useFakeTimers();
  const restore = followFakeTimers();
  const calls = new PendingCalls();
  const timers = new SkippingTimers(() => calls.idleMs);
  timers.install();
  onTestFinished(() => {
    restore();
    vi.useRealTimers();
  });
  const fired: string[] = [];
  realTime.setTimeout(() => fired.push('deadline'), 10_000);
  realTime.setTimeout(() => fired.push('pause'), 100);
  const startMs = realTime.monotonicMs();
  const database = calls.watch({ run: (ms: number) => new Promise((resolve) => setTimeout(resolve, ms)) });
  const running = Promise.all([database.run(5000), database.run(12_000)]);

  await vi.advanceTimersByTimeAsync(11_000);
  expect([fired, realTime.monotonicMs() - startMs]).toEqual([['pause'], 0]);
  await vi.advanceTimersByTimeAsync(10_000);
  await running;
  expect([fired, realTime.monotonicMs() - startMs]).toEqual([['pause'], 9000]);
  await vi.advanceTimersByTimeAsync(1000);
  expect(fired).toEqual(['pause', 'deadline']);
});

it('keeps the clock exact during a call, so that a timer computed from it is not late', async () => {
  const calls = new PendingCalls();
  const timers = new SkippingTimers(() => calls.idleMs);
  timers.install();
  onTestFinished(() => timers.uninstall());
  const running = calls.watch({ run: async () => {} }).run();
  const atMs = realTime.monotonicMs() + 1500;
  const leftMs = new Set(Array.from({ length: 1000 }, () => atMs - realTime.monotonicMs()));
  await running;
  expect([...leftMs]).toEqual([1500]);
});
