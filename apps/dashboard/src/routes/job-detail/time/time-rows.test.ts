import { expect, it } from 'vitest';
import { timeAxis } from './time-axis.js';
import { timeRows } from './time-rows.js';

const DAY_MS = 86_400_000;
const run = (attempt, outcome, startedAtMs, endedAtMs?) => ({ attempt, outcome, startedAtMs, endedAtMs });

function rowsOf(job, stepTimes?): string {
  const response = {
    job: { enqueuedAtMs: 0, runAtMs: 0, acts: [], attemptLog: [], ...job },
    stepTimes,
    serverTimeMs: 0,
  };
  return timeRows(response, 100)
    .rows.map(({ label, note = label, fromMs, toMs }) => `${label === 'Waiting' ? note : label} ${fromMs}-${toMs}`)
    .join(', ');
}

it.each([
  ['until due 0-100', { state: 'scheduled', runAtMs: 500 }],
  ['until due 0-30, in the queue 30-100', { state: 'ready', runAtMs: 30 }],
  ['Waiting 0-100', { state: 'scheduled', suspended: true }],
  ['in the queue 0-40', { state: 'cancelled', updatedAtMs: 40 }],
  [
    'Waiting 0-5, Attempt 1 5-10, in backoff 10-100',
    { state: 'scheduled', runAtMs: 500, attemptLog: [run(1, 'failed', 5, 10)] },
  ],
  [
    'Attempt 1 0-10, until noticed 10-80, in backoff 80-100',
    {
      state: 'scheduled',
      runAtMs: 500,
      attemptLog: [{ ...run(1, 'processEnded', 0, 80), error: { lastSeenAtMs: 10 } }],
    },
  ],
  [
    'Attempt 1 0-10, as a dead letter 10-50, in the queue 50-60, Attempt 1 60-100',
    {
      state: 'leased',
      runAtMs: 50,
      acts: [{ act: 'redrive', atMs: 50 }],
      attemptLog: [run(1, 'failed', 0, 10), run(1, 'running', 60)],
    },
  ],
  ['Attempt 70 80-90', { state: 'dead', updatedAtMs: 90, attemptLog: [run(70, 'failed', 80, 90)] }],
])('draws %s', (expected, job) => {
  expect(rowsOf(job)).toBe(expected);
});

it('draws an attempt that has slept as one row', () => {
  const attemptLog = [run(1, 'released', 0, 10), run(1, 'completed', 50, 60)];
  const nap = { name: 'nap', kind: 'sleep', state: 'completed', startedAtMs: 9, endedAtMs: 51 };
  expect(rowsOf({ state: 'completed', updatedAtMs: 60, attemptLog }, [nap])).toBe('Attempt 1 0-60, nap 9-51');
});

it('compresses a long sleep, and keeps the runs in proportion', () => {
  const runs = [
    { fromMs: 0, toMs: 100 },
    { fromMs: DAY_MS, toMs: DAY_MS + 300 },
  ];
  const { compressed, shareOf } = timeAxis({ fromMs: 0, toMs: DAY_MS + 300 }, runs);
  expect(compressed).toEqual([{ fromMs: 100, toMs: DAY_MS }]);
  expect(shareOf(DAY_MS) - shareOf(100)).toBeLessThan(0.2);
  expect(1 - shareOf(DAY_MS)).toBeCloseTo(3 * shareOf(100));
});

const failed = { startedAtMs: 0, endedAtMs: 5, failed: true };
const completed = { startedAtMs: 80, endedAtMs: 90, failed: false };

it.each([
  ['failed 0-5, completed 80-90', 15, { state: 'completed', endedAtMs: 90, runs: [failed, completed], runMs: 15 }],
  ['failed 0-5', 5, { state: 'waiting', runs: [failed], runMs: 5 }],
  ['failed 0-5, running 80-100', 25, { state: 'waiting', runs: [failed], runMs: 5, runningSinceMs: 80 }],
  ['stopped 0-90', undefined, { state: 'completed', endedAtMs: 90 }],
])('draws a retried step as %s', (expected, durationMs, times) => {
  const job = { state: 'leased', enqueuedAtMs: 0, runAtMs: 0, acts: [], attemptLog: [run(1, 'running', 0)] };
  const stepTimes = [{ name: 'charge', kind: 'run', startedAtMs: 0, failures: 1, ...times }];
  const row = timeRows({ job, stepTimes }, 100).rows.at(-1)!;
  expect(row.runs.map(({ tone = row.tone, fromMs, toMs }) => `${tone} ${fromMs}-${toMs}`).join(', ')).toBe(expected);
  expect(row.step?.durationMs).toBe(durationMs);
});
