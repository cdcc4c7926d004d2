import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { followFakeTimers } from '../real-time.js';
import { BackgroundTasks } from './background-tasks.js';

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(followFakeTimers());
});
afterEach(() => void vi.useRealTimers());

function setUp() {
  const health = { status: 'open', reopened: 0 };
  const tasks = new BackgroundTasks(() => health);
  const lines: string[] = [];
  tasks.logger = { log: (line) => lines.push(line), error: (line) => lines.push(line) };
  const task = tasks.create('retention');
  const failEverySecond = (times: number) => {
    for (let run = 0; run < times; run++) {
      task.failed(new Error('denied'));
      vi.advanceTimersByTime(1000);
    }
  };
  return { health, tasks, task, lines, failEverySecond };
}

it('ignores transient failures', () => {
  const { tasks, task, lines, failEverySecond } = setUp();
  failEverySecond(2);
  task.succeeded();
  failEverySecond(2);
  expect([tasks.failing, lines]).toEqual([[], []]);
});

it('logs a repeating failure every ten minutes, and its recovery', () => {
  const { tasks, task, lines, failEverySecond } = setUp();
  failEverySecond(900);
  expect(tasks.failing).toEqual([{ task: 'retention', critical: false, message: 'denied', sinceMs: 0 }]);
  task.succeeded();
  expect(tasks.failing).toEqual([]);
  expect(lines).toEqual([
    'Background task "retention" has failed 3 times in a row: denied',
    'Background task "retention" has failed 603 times in a row: denied',
    'Background task "retention" has recovered.',
  ]);
});

it('logs a second cause within a minute, and does not repeat either', () => {
  const { task, lines, failEverySecond } = setUp();
  failEverySecond(10);
  for (let run = 0; run < 150; run++) {
    task.failed(new Error(`no space for ${run} bytes`));
    vi.advanceTimersByTime(1000);
    failEverySecond(1);
  }
  expect(lines).toEqual([expect.stringContaining('denied'), expect.stringContaining('no space')]);
});

it('logs a task that keeps relapsing once a minute', () => {
  const { task, lines, failEverySecond } = setUp();
  for (let relapse = 0; relapse < 30; relapse++) {
    failEverySecond(3);
    task.succeeded();
  }
  expect(lines).toHaveLength(4);
});

it('counts each outage of the store as one failure', () => {
  const { health, tasks, failEverySecond } = setUp();
  health.status = 'failed';
  const failing = [0, 1, 2].map((reopened) => {
    health.reopened = reopened;
    failEverySecond(10);
    return tasks.failing.length;
  });
  expect(failing).toEqual([0, 0, 1]);
});
