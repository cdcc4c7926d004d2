import type { LeasedJob } from '@holdfast/contract';
import { expect } from 'vitest';
import type { Fixture, TestGroup } from '../../fixture.js';

const WAIT_MS = 10_000;

/** Starts a claim that has to wait, and tracks whether it has resolved. */
async function waitingClaim(fixture: Fixture, request: Parameters<Fixture['claim']>[0] = {}) {
  const waiting: { resolved: boolean; result: Promise<LeasedJob[]> } = {
    resolved: false,
    result: fixture.claim({ waitMs: WAIT_MS, ...request }).finally(() => {
      waiting.resolved = true;
    }),
  };
  await fixture.time.settle();
  expect(waiting.resolved).toBe(false);
  return waiting;
}

/** Starts a waiting claim, calls `makeReady`, and returns the job that the claim receives. */
async function wokenBy(fixture: Fixture, makeReady: () => Promise<unknown>, advanceMs = 0): Promise<LeasedJob> {
  const waiting = await waitingClaim(fixture);
  await makeReady();
  await fixture.time.advance(advanceMs);
  await fixture.eventually(async () => expect(waiting.resolved).toBe(true));
  const jobs = await waiting.result;
  expect(jobs).toHaveLength(1);
  return jobs[0]!;
}

export const waitingRules: TestGroup = {
  async 'returns immediately if a job is ready'(fixture) {
    const id = await fixture.add();
    expect(await fixture.claim({ waitMs: WAIT_MS })).toMatchObject([{ id }]);
  },

  async 'returns an empty list after waitMs, not before'(fixture) {
    const deadlineMs = fixture.deadlineIn(3000);
    const waiting = await waitingClaim(fixture, { waitMs: 3000 });
    await fixture.justBefore(deadlineMs, async () => expect(waiting.resolved).toBe(false));
    await fixture.time.advance(fixture.time.graceMs);
    await fixture.eventually(async () => expect(waiting.resolved).toBe(true), 500 + 10 * fixture.time.graceMs);
    expect(await waiting.result).toEqual([]);
  },

  async 'receives a newly enqueued job'(fixture) {
    const job = await wokenBy(fixture, () => fixture.enqueue({ payload: 'late' }));
    expect(job).toMatchObject({ payload: 'late', attempt: 1 });
  },

  async 'receives a job that becomes due'(fixture) {
    await fixture.add({ delayMs: 2500 });
    await wokenBy(fixture, async () => {}, 2500);
  },

  async 'receives a released job'(fixture) {
    const leased = await fixture.leased();
    expect(await wokenBy(fixture, () => fixture.release(leased))).toMatchObject({ id: leased.id, attempt: 1 });
  },

  async 'receives a retried job'(fixture) {
    const leased = await fixture.leased();
    expect(await wokenBy(fixture, () => fixture.fail(leased, 400), 400)).toMatchObject({ id: leased.id, attempt: 2 });
  },

  async 'receives a job whose lease expired'(fixture) {
    const backoff = { kind: 'fixed', baseMs: 0, maxMs: 0, jitter: 'none' } as const;
    const leased = await fixture.leased({ backoff }, { leaseMs: 2500 });
    expect(await wokenBy(fixture, async () => {}, 2500)).toMatchObject({ id: leased.id, attempt: 2 });
  },

  async 'receives a redriven job'(fixture) {
    const id = await fixture.dead();
    expect(await wokenBy(fixture, () => fixture.store.redrive({ ids: [id] }, { actor: 'olga' }))).toMatchObject({ id });
  },

  async 'ignores jobs of other queues and names'(fixture) {
    const waiting = await waitingClaim(fixture, { names: ['send'] });
    await fixture.enqueue({ queue: 'print' }, { name: 'bounce' });
    await fixture.time.settle();
    expect(waiting.resolved).toBe(false);
    const id = await fixture.add();
    expect(await waiting.result).toMatchObject([{ id }]);
  },

  async 'ignores the excluded names, and receives a name that is new'(fixture) {
    const waiting = await waitingClaim(fixture, { exceptNames: ['bounce'] });
    await fixture.add({ name: 'bounce' });
    await fixture.time.settle();
    expect(waiting.resolved).toBe(false);
    const id = await fixture.add({ name: 'new' });
    expect(await waiting.result).toMatchObject([{ id }]);
  },

  async 'never receives the same job as another waiting claim'(fixture) {
    const waiting = await Promise.all(Array.from({ length: 5 }, () => waitingClaim(fixture, { limit: 1 })));
    await fixture.enqueue({}, {}, {}, {}, {});
    const jobs = (await Promise.all(waiting.map(({ result }) => result))).flat();
    expect(new Set(jobs.map(({ id }) => id)).size).toBe(5);
    expect(await fixture.claim()).toEqual([]);
  },

  async 'takes at most limit jobs'(fixture) {
    const waiting = await waitingClaim(fixture, { limit: 2 });
    await fixture.enqueue({}, {}, {});
    const got = (await waiting.result).length;
    expect(got).toBeGreaterThan(0);
    expect(got).toBeLessThanOrEqual(2);
    expect(await fixture.claim()).toHaveLength(3 - got);
  },

  async 'returns an empty list when it is aborted'(fixture) {
    const controller = new AbortController();
    const waiting = await waitingClaim(fixture, { signal: controller.signal });
    controller.abort();
    expect(await waiting.result).toEqual([]);
    const id = await fixture.add();
    await fixture.time.settle();
    expect(await fixture.job(id)).toMatchObject({ state: 'ready', attempts: 0 });
  },

  async 'leases nothing if its signal is already aborted'(fixture) {
    const id = await fixture.add();
    expect(await fixture.claim({ waitMs: WAIT_MS, signal: AbortSignal.abort() })).toEqual([]);
    expect(await fixture.job(id)).toMatchObject({ state: 'ready', attempts: 0 });
  },

  async 'loses no job if an enqueue races with the abort'(fixture) {
    const controller = new AbortController();
    const waiting = await waitingClaim(fixture, { signal: controller.signal });
    const enqueued = fixture.add();
    controller.abort();
    const id = await enqueued;
    const got = await waiting.result;
    if (got.length === 0) {
      await fixture.eventually(async () =>
        expect(await fixture.job(id)).toMatchObject({ state: 'ready', attempts: 0 }),
      );
    } else {
      expect(got).toMatchObject([{ id }]);
    }
  },

  async 'releases the jobs that it had leased when aborted, without counting an attempt'(fixture) {
    const id = await fixture.add();
    const controller = new AbortController();
    const claiming = fixture.claim({ signal: controller.signal });
    controller.abort();
    expect(await claiming).toEqual([]);
    await fixture.eventually(async () => expect(await fixture.job(id)).toMatchObject({ state: 'ready', attempts: 0 }));
  },

  async 'returns an empty list when the store is closed'(fixture) {
    const waiting = await waitingClaim(fixture);
    await fixture.store.close();
    expect(await waiting.result).toEqual([]);
  },
};
