import { followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { systemClock } from '../../runtime/system-clock.js';
import { BulkRunner } from './bulk-runner.js';

const POLL_MS = 30_000;

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});
afterEach(() => void vi.useRealTimers());

/** A runner that has not started its worker. `wake` is replaced with a spy. */
function idleRunner(hasRuns: () => Promise<boolean>, capabilities: object = {}) {
  type Parts = ConstructorParameters<typeof BulkRunner>;
  const parts: unknown = [{ capabilities }, { hasRuns }, { clock: systemClock }];
  const runner = new BulkRunner(...(parts as Parts));
  return { runner, wake: vi.spyOn(runner, 'wake').mockImplementation(() => {}) };
}

it('picks up an operation that another process abandoned', async () => {
  let left = false;
  const { runner, wake } = idleRunner(async () => left);
  await runner.start();
  await vi.advanceTimersByTimeAsync(10 * POLL_MS);
  expect(wake).not.toHaveBeenCalled();
  left = true;
  await vi.advanceTimersByTimeAsync(POLL_MS);
  expect(wake).toHaveBeenCalled();
  await runner.stop();
  expect(vi.getTimerCount()).toBe(0);
});

it('polls again after a store error', async () => {
  const results = [() => Promise.reject(new Error('down')), () => Promise.reject(new Error('down'))];
  const { runner, wake } = idleRunner(async () => results.shift()?.() ?? true);
  await runner.start();
  await vi.advanceTimersByTimeAsync(2 * POLL_MS);
  expect(wake).toHaveBeenCalled();
  await runner.stop();
});

it('does not poll a read-only store', async () => {
  const hasRuns = vi.fn(async () => true);
  const { runner } = idleRunner(hasRuns, { readOnly: { because: 'another process has the log open' } });
  await runner.start();
  expect(vi.getTimerCount()).toBe(0);
});
