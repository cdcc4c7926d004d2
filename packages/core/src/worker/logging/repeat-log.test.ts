import { AsyncLocalStorage } from 'node:async_hooks';
import { followFakeTimers } from '@holdfast/contract/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { runInFreshContext } from '../../runtime/async-context.js';
import { systemClock } from '../../runtime/system-clock.js';

// A copy of the module, because its logs share an `exit` listener, and other tests leave workers running.
const { RepeatLog } = await import('./repeat-log.js?copy');

function setUp() {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
  const repeats = new RepeatLog(systemClock, runInFreshContext);
  onTestFinished(() => {
    repeats.close();
    vi.useRealTimers();
  });
  const lines: string[] = [];
  function occur(subject: string, times = 1) {
    for (let time = 0; time < times; time++) {
      if (repeats.admits(subject, (count, ms) => lines.push(`${count} ${subject} in ${ms}`))) lines.push(subject);
    }
  }
  return { repeats, occur, take: () => lines.splice(0) };
}

it('logs five lines and then a count a minute, until the error is rare again', () => {
  const { occur, take } = setUp();
  occur('down', 100);
  occur('new');
  expect(take()).toEqual([...Array(5).fill('down'), 'new']);
  for (const count of [50, 2, 0]) {
    vi.advanceTimersByTime(60_000);
    occur('down', count);
  }
  expect(take()).toEqual(['95 down in 60000', '50 down in 60000', '2 down in 60000']);
  expect(vi.getTimerCount()).toBe(0);
  occur('down');
  expect(take()).toEqual(['down']);
});

it('logs every line of an occasional error', () => {
  const { occur, take } = setUp();
  for (let time = 0; time < 100; time++) {
    occur('flaky');
    vi.advanceTimersByTime(15_000);
  }
  expect(take()).toEqual(Array(100).fill('flaky'));
});

it('remembers a bounded number of errors, and loses neither a line nor a count beyond it', () => {
  const { occur, take } = setUp();
  occur('old', 7);
  for (let index = 0; index < 3000; index++) occur(`error ${index}`);
  expect(vi.getTimerCount()).toBe(1000);
  const lines = take();
  expect(lines).toContain('2 old in 0');
  expect(lines).toHaveLength(3006);
});

it.each(['closes', 'exits'])('logs the last count when the application %s', (how) => {
  const { repeats, occur, take } = setUp();
  const earlier = process.listeners('exit');
  occur('down', 8);
  take();
  if (how === 'closes') repeats.close();
  else for (const listener of process.listeners('exit')) if (!earlier.includes(listener)) listener(1);
  occur('down');
  expect(take()).toEqual(['3 down in 0', 'down']);
  expect([vi.getTimerCount(), process.listeners('exit')]).toEqual([0, earlier]);
});

it("logs a count outside the job's async context, with a timer that lets the process exit", async () => {
  const [repeats, storage] = [new RepeatLog(systemClock, runInFreshContext), new AsyncLocalStorage()];
  onTestFinished(() => repeats.close());
  const timers = () => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length;
  const before = timers();
  const context = new Promise((resolve) => {
    const limit = { lines: 0, periodMs: 1, calmCount: 1 };
    storage.run('job', () => repeats.admits('down', () => resolve(storage.getStore()), limit));
  });
  expect(timers()).toBe(before);
  expect(await context).toBeUndefined();
});
