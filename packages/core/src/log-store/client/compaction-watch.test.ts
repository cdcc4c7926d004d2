import { backgroundTasksOf, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { systemClock } from '../../runtime/system-clock.js';
import { watchCompaction } from './compaction-watch.js';

afterEach(() => void vi.useRealTimers());

it('reports compaction while it is stopped, and leaves no timer once the store is closed', async () => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  let compaction: object = { stoppedBy: { file: '1.log', problem: 'wrong checksum' } };
  const store = { health: () => ({ status: 'open' }), onHealthChange: vi.fn(), storage: async () => ({ compaction }) };
  const tasks = backgroundTasksOf(store);
  tasks.logger = { log: vi.fn(), error: vi.fn() };
  watchCompaction(store, systemClock);
  await vi.advanceTimersByTimeAsync(30_000);
  expect(tasks.failing).toMatchObject([{ task: 'compaction', message: expect.stringContaining('wrong checksum') }]);
  compaction = {};
  await vi.advanceTimersByTimeAsync(10_000);
  expect(tasks.failing).toEqual([]);
  store.onHealthChange.mock.calls[0][0]({ status: 'closed' });
  expect(vi.getTimerCount()).toBe(0);
});
