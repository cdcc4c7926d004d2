import type { LeasedJob } from '@holdfast/contract';
import { BackgroundTasks, type CheckedClaim, followFakeTimers } from '@holdfast/contract/internal';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { WaitingClaims } from './waiting-claims.js';

const CLAIM: CheckedClaim = {
  queues: ['mail'],
  names: undefined,
  limit: 1,
  leaseMs: 1000,
  waitMs: 3_600_000,
  worker: 'one',
};
const JOB = { id: 'a' } as LeasedJob;

const later = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

beforeEach(() => {
  vi.useFakeTimers();
  onTestFinished(followFakeTimers());
});

afterEach(() => {
  vi.useRealTimers();
});

/** Waiting claims over a fake queue that records when it is polled. */
function waitingClaims(pollMsMin: number) {
  const pollsAtMs: number[] = [];
  const jobs: LeasedJob[] = [];
  const activeQueues = vi.fn(async (): Promise<string[]> => []);
  const claims = new WaitingClaims({
    tasks: new BackgroundTasks(),
    pollMs: 1000,
    pollMsMin,
    activeQueues,
    take: async () => {
      pollsAtMs.push(performance.now());
      return jobs.splice(0, 1);
    },
    handBack: async (given) => {
      jobs.push(...given);
    },
  });
  /** Advances time by `ms`, and returns the intervals between polls. */
  const pauses = async (ms: number) => {
    pollsAtMs.length = 0;
    await vi.advanceTimersByTimeAsync(ms);
    return pollsAtMs.slice(1).map((atMs, index) => Math.round(atMs - (pollsAtMs[index] ?? 0)));
  };
  return { claims, jobs, pauses, pollsAtMs, activeQueues };
}

it('polls quickly after finding jobs, and backs off when idle', async () => {
  const { claims, jobs, pauses } = waitingClaims(50);
  const first = claims.wait(CLAIM, undefined);
  const fresh = await pauses(400);
  expect(Math.min(...fresh)).toBe(50);
  expect(Math.max(...fresh)).toBeLessThanOrEqual(51);
  const idle = await pauses(20_000);
  expect(idle).toEqual(idle.toSorted((one, other) => one - other));
  expect(idle.at(-1)).toBe(1000);
  jobs.push(JOB);
  while (jobs.length > 0) await vi.advanceTimersByTimeAsync(10);
  expect(await first).toEqual([JOB]);
  void claims.wait(CLAIM, undefined);
  expect(Math.max(...(await pauses(300)))).toBeLessThanOrEqual(51);
  void claims.endAll();
});

it('keeps its backoff from one claim to the next', async () => {
  const { claims, pauses } = waitingClaims(50);
  void claims.wait({ ...CLAIM, waitMs: 20_000 }, undefined);
  await pauses(20_000);
  void claims.wait(CLAIM, undefined);
  expect(new Set(await pauses(5000))).toEqual(new Set([1000]));
  void claims.endAll();
});

it('polls at a fixed interval if the database has notifications', async () => {
  const { claims, pauses } = waitingClaims(1000);
  void claims.wait(CLAIM, undefined);
  expect(new Set(await pauses(5000))).toEqual(new Set([1000]));
  claims.wake(['mail']);
  claims.wake(['other']);
  expect(await pauses(500)).toEqual([]);
  void claims.endAll();
});

it('polls on joining only if a wake-up may have been missed', async () => {
  const { claims, pollsAtMs } = waitingClaims(1000);
  const { wakeUps } = claims;
  claims.wake(['mail']);
  void claims.wait(CLAIM, undefined, claims.wakeUps);
  expect(pollsAtMs).toHaveLength(0);
  void claims.wait(CLAIM, undefined, wakeUps);
  expect(pollsAtMs).toHaveLength(1);
  await claims.endAll();
});

it('shares one query among idle claims, which do not poll separately if it fails or hangs', async () => {
  const { claims, pauses, pollsAtMs, activeQueues } = waitingClaims(1000);
  const pollsIn = (ms: number) => pauses(ms).then(() => pollsAtMs.length);
  for (const queue of ['a', 'b', 'c']) {
    void claims.wait({ ...CLAIM, queues: [queue] }, undefined);
    await pauses(100);
  }
  expect(await pollsIn(5000)).toBe(0);
  expect(activeQueues).toHaveBeenCalledTimes(5);
  activeQueues.mockResolvedValueOnce(['b']);
  expect(await pollsIn(1000)).toBe(1);
  activeQueues.mockRejectedValueOnce(new Error('unreachable'));
  expect(await pollsIn(1000)).toBe(0);
  activeQueues.mockClear().mockReturnValueOnce(new Promise(() => {}));
  activeQueues.mockResolvedValueOnce(['c']);
  expect(await pollsIn(5000)).toBe(0);
  expect(activeQueues).toHaveBeenCalledOnce();
  expect(await pollsIn(1000)).toBe(1);
  await claims.endAll();
  expect(vi.getTimerCount()).toBe(0);
});

it('follows notifications less often while they yield no jobs, but the first after a quiet time at once', async () => {
  const { claims, jobs, pollsAtMs } = waitingClaims(1000);
  const waiting = claims.wait(CLAIM, undefined);
  const pollsInSecond = async () => {
    pollsAtMs.length = 0;
    for (let sent = 0; sent < 200; sent++) {
      claims.wakeSoon(['mail']);
      await vi.advanceTimersByTimeAsync(5);
    }
    return pollsAtMs.length;
  };
  expect(await pollsInSecond()).toBeGreaterThan(40);
  for (let second = 0; second < 5; second++) await pollsInSecond();
  expect(await pollsInSecond()).toBeLessThanOrEqual(11);
  await vi.advanceTimersByTimeAsync(200);
  jobs.push(JOB);
  claims.wakeSoon(['mail']);
  expect(await waiting).toEqual([JOB]);
  await claims.endAll();
});

it('resolves endAll() only after late jobs have been released', async () => {
  const given: LeasedJob[] = [];
  const claims = new WaitingClaims({
    tasks: new BackgroundTasks(),
    pollMs: 1000,
    pollMsMin: 1000,
    activeQueues: async () => [],
    take: async () => {
      await later(20);
      return [JOB];
    },
    handBack: async (jobs) => {
      await later(20);
      given.push(...jobs);
    },
  });
  const waiting = claims.wait(CLAIM, undefined);
  let isOver = false;
  void claims.endAll().then(() => {
    isOver = true;
  });
  expect(await waiting).toEqual([]);
  await vi.advanceTimersByTimeAsync(30);
  expect(isOver).toBe(false);
  await vi.advanceTimersByTimeAsync(20);
  expect(isOver).toBe(true);
  expect(given).toEqual([JOB]);
});

it.each([
  ['replaced', [JOB], 0],
  ['closing', [], 1],
])('a claim that is aborted as %s during a poll returns %j', async (reason, jobs, releases) => {
  const handBack = vi.fn(async () => {});
  const take = () => later(10).then(() => [JOB]);
  const options = { pollMs: 1000, pollMsMin: 1000, activeQueues: async () => [], take, handBack };
  const claims = new WaitingClaims({ ...options, tasks: new BackgroundTasks() });
  const controller = new AbortController();
  const result = claims.wait(CLAIM, controller.signal);
  controller.abort(reason);
  await vi.advanceTimersByTimeAsync(10);
  expect(await result).toEqual(jobs);
  expect(handBack).toHaveBeenCalledTimes(releases);
});
