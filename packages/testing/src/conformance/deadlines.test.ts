import type { Clock } from '@holdfast/contract';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { FaultInjector, memoryStore, SeededRandom } from '../index.js';
import { FIXTURE_RETENTION, Fixture } from './fixture.js';
import { groups } from './groups/index.js';

/** Runs a conformance test as for a store without a virtual clock. Fake timers stand in for real time. */
async function outcomeOf(title: string, { speed = 1, readMs = 0 }): Promise<string> {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const startMs = Date.now();
  const clock: Clock = {
    now: () => startMs + Math.floor(clock.monotonicMs()),
    monotonicMs: () => (Date.now() - startMs) * speed,
    setTimer: (ms, call) => setTimeout(call, Math.ceil(ms / speed)),
    clearTimer: (timer) => clearTimeout(timer as NodeJS.Timeout),
  };
  const faults = new FaultInjector(memoryStore({ clock, random: new SeededRandom(1), retention: FIXTURE_RETENTION }));
  faults.override('job', (read, id) => new Promise((resolve) => setTimeout(resolve, readMs)).then(() => read(id)));
  const { store } = faults;
  const fixture = new Fixture({ store, heedsRetention: true, close: () => store.close() }, () => {
    throw new Error('skipped');
  });
  const test = Object.values(groups).find((group) => title in group)![title]!;
  const outcome = test(fixture).then(
    () => 'passed',
    ({ message }) => (message === 'skipped' ? message : 'failed'),
  );
  await vi.advanceTimersByTimeAsync(20_000);
  return outcome;
}

describe.each([
  'does not happen before the deadline',
  'last leaseMs from the time of an extension',
  'returns a scheduled job only once it is due',
  'cannot be claimed until its backoff has elapsed',
  'schedules the job if delayMs is given',
  'returns an empty list after waitMs, not before',
  'lets a job be claimed until its deadline',
  'resumes automatically after forMs',
  'reports keptUntilMs and deletes the job then',
])('in real time, "%s"', (title) => {
  it('passes for a correct clock', async () => expect(await outcomeOf(title, {})).toBe('passed'));
  it('fails for a fast clock', async () => expect(await outcomeOf(title, { speed: 1.5 })).toBe('failed'));
});

it('skips a test whose check ends after the deadline', async () => {
  expect(await outcomeOf('does not happen before the deadline', { readMs: 1000 })).toBe('skipped');
});
