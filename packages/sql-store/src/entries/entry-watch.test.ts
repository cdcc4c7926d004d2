import { BackgroundTasks, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { Queries } from '../statements.js';
import { EntryWatch } from './entry-watch.js';

const POLL_MS = 1000;

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

function watchOf(isNotified = false) {
  const counts = new Map<string, number>();
  const run = vi.fn(async () => [...counts].map(([namespace, commits]) => ({ namespace, commits })));
  const watch = new EntryWatch({
    database: { run } as Queries,
    pollMs: POLL_MS,
    task: new BackgroundTasks().create('entry watch'),
    isNotified: () => isNotified,
  });
  return { watch, counts, run };
}

it('checks after the commit of another process only if its namespace has a listener', async () => {
  const { watch, run } = watchOf(true);
  watch.listen('one', () => {});
  await vi.advanceTimersByTimeAsync(0);
  run.mockClear();
  watch.check(['two']);
  expect(run).not.toHaveBeenCalled();
  watch.check(['two', 'one']);
  expect(run).toHaveBeenCalledOnce();
  watch.stop();
});

it.each([
  ['without', false, 60],
  ['with', true, 12],
])('polls all namespaces in one query %s notifications, until no listener is left', async (_, isNotified, polls) => {
  const { watch, run } = watchOf(isNotified);
  const listener = vi.fn();
  const removers = ['one', 'one', 'two'].map((namespace) => watch.listen(namespace, listener));
  await vi.advanceTimersByTimeAsync(0);
  run.mockClear();
  await vi.advanceTimersByTimeAsync(60 * POLL_MS);
  for (const remove of removers) remove();
  await vi.advanceTimersByTimeAsync(60 * POLL_MS);
  expect(run).toHaveBeenCalledTimes(polls);
  expect(listener).not.toHaveBeenCalled();
  expect(vi.getTimerCount()).toBe(0);
});

it('calls only the listeners of the namespace that changed, once', async () => {
  const { watch, counts } = watchOf();
  const [one, two] = [vi.fn(), vi.fn()];
  watch.listen('one', one);
  watch.listen('two', two);
  await vi.advanceTimersByTimeAsync(0);
  counts.set('one', 3);
  await vi.advanceTimersByTimeAsync(5 * POLL_MS);
  expect([one.mock.calls.length, two.mock.calls.length]).toEqual([1, 0]);
});

it('checks once more for all notifications that arrive during a check', async () => {
  const { watch, counts, run } = watchOf(true);
  const listener = vi.fn();
  watch.listen('one', listener);
  counts.set('one', 1);
  for (let count = 0; count < 10; count++) watch.check();
  await vi.advanceTimersByTimeAsync(0);
  expect(run).toHaveBeenCalledTimes(2);
  expect(listener).toHaveBeenCalledOnce();
});

it('keeps polling after a failure, and then calls the listener even if the count is the same', async () => {
  const { watch, run } = watchOf();
  const listener = vi.fn();
  run.mockRejectedValueOnce(new Error('connection lost'));
  watch.listen('one', listener);
  watch.forget();
  await vi.advanceTimersByTimeAsync(0);
  expect(listener).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(3 * POLL_MS);
  expect(listener).toHaveBeenCalledOnce();
});
