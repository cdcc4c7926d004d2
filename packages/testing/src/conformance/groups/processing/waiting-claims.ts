import type { LeasedJob } from '@holdfast/contract';
import { expect } from 'vitest';
import type { Fixture } from '../../fixture.js';
import type { TestGroup } from '../../rules.js';

const WAIT_MS = 10_000;

/** Starts a claim that has to wait, and tracks whether it has resolved. */
async function waitingClaim(bench: Fixture, request: Parameters<Fixture['claim']>[0] = {}) {
  const waiting: { resolved: boolean; answer: Promise<LeasedJob[]> } = {
    resolved: false,
    answer: bench.claim({ waitMs: WAIT_MS, ...request }).finally(() => {
      waiting.resolved = true;
    }),
  };
  await bench.time.settle();
  expect(waiting.resolved).toBe(false);
  return waiting;
}

/** Starts a waiting claim, calls `makeReady`, and returns the job that the claim receives. */
async function wokenBy(bench: Fixture, makeReady: () => Promise<unknown>, advanceMs = 0): Promise<LeasedJob> {
  const waiting = await waitingClaim(bench);
  await makeReady();
  await bench.time.advance(advanceMs);
  await bench.eventually(async () => expect(waiting.resolved).toBe(true));
  const jobs = await waiting.answer;
  expect(jobs).toHaveLength(1);
  return jobs[0]!;
}

export const waitingRules: TestGroup = {
  async 'returns immediately if a job is ready'(bench) {
    const id = await bench.add();
    expect(await bench.claim({ waitMs: WAIT_MS })).toMatchObject([{ id }]);
  },

  async 'returns an empty list after waitMs, not before'(bench) {
    const waiting = await waitingClaim(bench, { waitMs: 1000 });
    await bench.time.advance(1000 - bench.time.graceMs);
    expect(waiting.resolved).toBe(false);
    await bench.time.advance(bench.time.graceMs);
    await bench.eventually(async () => expect(waiting.resolved).toBe(true), 500);
    expect(await waiting.answer).toEqual([]);
  },

  async 'receives a newly enqueued job'(bench) {
    const job = await wokenBy(bench, () => bench.enqueue({ payload: 'late' }));
    expect(job).toMatchObject({ payload: 'late', attempt: 1 });
  },

  async 'receives a job that becomes due'(bench) {
    await bench.add({ delayMs: 800 });
    await wokenBy(bench, async () => {}, 800);
  },

  async 'receives a released job'(bench) {
    const leased = await bench.leased();
    expect(await wokenBy(bench, () => bench.release(leased))).toMatchObject({ id: leased.id, attempt: 1 });
  },

  async 'receives a retried job'(bench) {
    const leased = await bench.leased();
    expect(await wokenBy(bench, () => bench.fail(leased, 400), 400)).toMatchObject({ id: leased.id, attempt: 2 });
  },

  async 'receives a job whose lease expired'(bench) {
    const backoff = { kind: 'fixed', baseMs: 0, maxMs: 0, jitter: 'none' } as const;
    const leased = await bench.leased({ backoff }, { leaseMs: 500 });
    expect(await wokenBy(bench, async () => {}, 500)).toMatchObject({ id: leased.id, attempt: 2 });
  },

  async 'receives a redriven job'(bench) {
    const id = await bench.dead();
    expect(await wokenBy(bench, () => bench.store.redrive({ ids: [id] }, { actor: 'olga' }))).toMatchObject({ id });
  },

  async 'ignores jobs of other queues and names'(bench) {
    const waiting = await waitingClaim(bench, { names: ['send'] });
    await bench.enqueue({ queue: 'print' }, { name: 'bounce' });
    await bench.time.settle();
    expect(waiting.resolved).toBe(false);
    const id = await bench.add();
    expect(await waiting.answer).toMatchObject([{ id }]);
  },

  async 'never receives the same job as another waiting claim'(bench) {
    const waiting = await Promise.all(Array.from({ length: 5 }, () => waitingClaim(bench, { limit: 1 })));
    await bench.enqueue({}, {}, {}, {}, {});
    const jobs = (await Promise.all(waiting.map(({ answer }) => answer))).flat();
    expect(new Set(jobs.map(({ id }) => id)).size).toBe(5);
    expect(await bench.claim()).toEqual([]);
  },

  async 'takes at most limit jobs'(bench) {
    const waiting = await waitingClaim(bench, { limit: 2 });
    await bench.enqueue({}, {}, {});
    const got = (await waiting.answer).length;
    expect(got).toBeGreaterThan(0);
    expect(got).toBeLessThanOrEqual(2);
    expect(await bench.claim()).toHaveLength(3 - got);
  },

  async 'returns an empty list when it is aborted'(bench) {
    const controller = new AbortController();
    const waiting = await waitingClaim(bench, { signal: controller.signal });
    controller.abort();
    expect(await waiting.answer).toEqual([]);
    const id = await bench.add();
    await bench.time.settle();
    expect(await bench.job(id)).toMatchObject({ state: 'ready', attempts: 0 });
  },

  async 'leases nothing if its signal is already aborted'(bench) {
    const id = await bench.add();
    expect(await bench.claim({ waitMs: WAIT_MS, signal: AbortSignal.abort() })).toEqual([]);
    expect(await bench.job(id)).toMatchObject({ state: 'ready', attempts: 0 });
  },

  async 'loses no job if an enqueue races with the abort'(bench) {
    const controller = new AbortController();
    const waiting = await waitingClaim(bench, { signal: controller.signal });
    const enqueued = bench.add();
    controller.abort();
    const id = await enqueued;
    const got = await waiting.answer;
    if (got.length === 0) {
      await bench.eventually(async () => expect(await bench.job(id)).toMatchObject({ state: 'ready', attempts: 0 }));
    } else {
      expect(got).toMatchObject([{ id }]);
    }
  },

  async 'releases the jobs that it had leased when aborted, without counting an attempt'(bench) {
    const id = await bench.add();
    const controller = new AbortController();
    const claiming = bench.claim({ signal: controller.signal });
    controller.abort();
    expect(await claiming).toEqual([]);
    await bench.eventually(async () => expect(await bench.job(id)).toMatchObject({ state: 'ready', attempts: 0 }));
  },

  async 'returns an empty list when the store is closed'(bench) {
    const waiting = await waitingClaim(bench);
    await bench.store.close();
    expect(await waiting.answer).toEqual([]);
  },
};
