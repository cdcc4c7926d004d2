import type { Enqueued, LeasedJob, NewJob } from '@holdfast/contract';
import { expect } from 'vitest';
import { type Fixture, present } from '../../fixture.js';
import { BY, HOUR_MS, type LimitFixture, limitTests, PRINT } from './limit-fixture.js';

export const DEBOUNCE = { key: 'k', onConflict: 'debounce' } as const;

async function call(fixture: Fixture, job: Partial<NewJob> = {}, delayMsMax?: number): Promise<Enqueued> {
  const dedupe = { ...DEBOUNCE, ...(delayMsMax === undefined ? {} : { delayMsMax }) };
  return present((await fixture.enqueue({ dedupe, ...job }))[0]);
}

/** Leases the job `holder`, and enqueues the job `follower`. */
export async function follow(limits: LimitFixture, follower: Partial<NewJob> = {}): Promise<LeasedJob> {
  await limits.add('holder', { dedupe: DEBOUNCE });
  expect(await limits.claim()).toBe('holder');
  await limits.add('follower', { dedupe: DEBOUNCE, ...follower });
  return limits.lease('holder');
}

export const debounceRules = limitTests({
  async 'runs constant calls delayMsMax after the first, and the rest delayMs after the last'(limits, fixture) {
    const startMs = fixture.clock.now();
    const runs: [string, number][] = [];
    for (let atMs = 0; atMs <= 6000; atMs += 200) {
      const label = await limits.drain();
      if (label !== '') runs.push([label, fixture.clock.now() - startMs]);
      if (atMs % 400 === 0 && atMs < 4000) await call(fixture, { payload: String(atMs / 400), delayMs: 1000 }, 3000);
      await fixture.time.advance(200);
    }
    expect(runs).toEqual([
      ['7', 3000],
      ['9', 4600],
    ]);
  },

  async 'replaces a waiting job, with its group and cost, and puts it off'(_, fixture) {
    const first = await call(fixture, { payload: 'old', group: 'A', cost: 2, delayMs: HOUR_MS });
    expect(first).toMatchObject({ state: 'scheduled', outcome: 'created' });
    const second = await call(fixture, { payload: 'new', group: 'B', delayMs: 2 * HOUR_MS });
    expect(second).toEqual({ id: first.id, state: 'scheduled', outcome: 'replaced' });
    const job = await fixture.job(first.id);
    expect(job).toMatchObject({ payload: 'new', group: 'B', runAtMs: job.enqueuedAtMs + 2 * HOUR_MS });
    expect(job).not.toHaveProperty('cost');
  },

  async 'puts a job off no further than delayMsMax after the first call'(_, fixture) {
    const { id } = await call(fixture, { delayMs: 2 * HOUR_MS }, HOUR_MS);
    const { enqueuedAtMs, runAtMs } = await fixture.job(id);
    expect(runAtMs).toBe(enqueuedAtMs + HOUR_MS);
    await fixture.time.advance(20);
    await call(fixture, { delayMs: HOUR_MS }, HOUR_MS);
    await call(fixture, { runAtMs: runAtMs + 1 }, HOUR_MS);
    expect(await fixture.job(id)).toMatchObject({ runAtMs });
  },

  async 'keeps the place of a job that is past delayMsMax'(limits, fixture) {
    const { id } = await call(fixture, { payload: 'old', delayMs: 100 }, 100);
    const { runAtMs } = await fixture.job(id);
    await fixture.time.advance(150);
    await limits.add('j1');
    await fixture.time.advance(20);
    expect(await call(fixture, { payload: 'new', delayMs: 100 }, 100)).toEqual({
      id,
      state: 'ready',
      outcome: 'replaced',
    });
    expect(await fixture.job(id)).toMatchObject({ runAtMs });
    expect(await limits.claim()).toBe('new j1');
  },

  async 'starts delayMsMax anew after a lease, and after a call with replace'(limits, fixture) {
    const expectNewBound = async () => {
      await fixture.time.advance(20);
      const job = await fixture.job((await call(fixture, { delayMs: 2 * HOUR_MS }, HOUR_MS)).id);
      expect(job.runAtMs).toBe(job.enqueuedAtMs + HOUR_MS);
    };
    await call(fixture, { payload: 'first' }, HOUR_MS);
    await limits.claim();
    await fixture.fail(limits.lease('first'), HOUR_MS);
    await expectNewBound();
    await fixture.enqueue({ dedupe: { key: 'k', onConflict: 'replace' }, delayMs: HOUR_MS });
    await expectNewBound();
  },

  async 'is a duplicate within the window of a completed job'(limits, fixture) {
    await limits.add('j1', { dedupe: { key: 'k', forMs: HOUR_MS } });
    await limits.drain();
    expect(await call(fixture)).toEqual({ id: limits.id('j1'), state: 'completed', outcome: 'duplicate' });
  },

  async 'stores one suspended follower during a run, also for several calls at once'(limits, fixture) {
    const holder = await fixture.leased({ dedupe: DEBOUNCE }, { leaseMs: HOUR_MS });
    const results = await fixture.enqueue({ dedupe: DEBOUNCE }, { dedupe: DEBOUNCE, payload: 'last' });
    const { id } = present(results[0]);
    expect(results).toEqual([
      { id, state: 'scheduled', outcome: 'created' },
      { id, state: 'scheduled', outcome: 'replaced' },
    ]);
    expect(await fixture.job(id)).toMatchObject({
      state: 'scheduled',
      suspended: true,
      follows: holder.id,
      payload: 'last',
    });
    expect((await limits.store.browse({ state: 'scheduled' }, { limit: 5 })).rows).toMatchObject([
      { id, suspended: true },
    ]);
    expect(await limits.store.queues()).toMatchObject([
      { counts: { scheduled: 1, ready: 0 }, suspended: 1, retrying: 0 },
    ]);
    expect(await limits.claim()).toBe('');
  },
});

export const followerRules = limitTests({
  async 'wakes a waiting claim when the earlier job completes'(limits, fixture) {
    const holder = await follow(limits);
    expect(await limits.next({}, () => fixture.ack(holder))).toBe('follower');
    const job = await fixture.job(limits.id('follower'));
    for (const field of ['suspended', 'follows']) expect(job).not.toHaveProperty(field);
    expect((await limits.store.queues())[0]).not.toHaveProperty('suspended');
  },

  async 'is resumed when the earlier job dies, or is cancelled, removed or transferred'(limits, fixture) {
    const retried = async (holder: LeasedJob) => {
      await fixture.fail(holder, HOUR_MS);
      return { ids: [holder.id] };
    };
    const ends: ((holder: LeasedJob) => Promise<unknown>)[] = [
      (holder) => fixture.fail(holder, 'dead'),
      (holder) => fixture.fail(holder, 'cancel'),
      ({ id }) => limits.store.cancel({ ids: [id] }, BY),
      async (holder) => limits.store.remove(await retried(holder), BY),
      async (holder) => limits.transferToPrint(await retried(holder)),
    ];
    for (const end of ends) {
      await end(await follow(limits));
      expect(await limits.next()).toBe('follower');
      await limits.ack('follower');
    }
  },

  async 'stays suspended past its start time, through a retry of the earlier job, and when replaced'(limits, fixture) {
    const holder = await follow(limits, { delayMs: 50 });
    await fixture.fail(holder, 500);
    expect(await limits.next()).toBe('holder');
    await fixture.release(limits.lease('holder'), HOUR_MS);
    const id = limits.id('follower');
    for (const onConflict of ['debounce', 'replace'] as const) {
      const results = await fixture.enqueue({ dedupe: { key: 'k', onConflict } });
      expect(results, onConflict).toEqual([{ id, state: 'scheduled', outcome: 'replaced' }]);
      expect(await fixture.job(id), onConflict).toMatchObject({ suspended: true, follows: holder.id });
    }
  },

  async 'is skipped by runNow, and can be reprioritised and cancelled'(limits, fixture) {
    await follow(limits);
    const follower = limits.select('follower');
    expect(await limits.store.runNow(follower, BY)).toEqual({ matched: 1, done: 0, skipped: { scheduled: 1 } });
    expect(await limits.store.runNow({ all: { state: 'scheduled' } }, BY)).toMatchObject({ done: 0 });
    await limits.store.reprioritise(follower, 7, BY);
    expect(await fixture.job(limits.id('follower'))).toMatchObject({ priority: 7, suspended: true });
    await limits.store.cancel(follower, BY);
    await limits.ack('holder');
    const job = await fixture.job(limits.id('follower'));
    expect([job.state, job.suspended, (await limits.store.queues())[0]?.suspended]).toEqual([
      'cancelled',
      undefined,
      undefined,
    ]);
  },

  async 'can be removed, after which the next call stores another'(limits, fixture) {
    await follow(limits);
    expect(await limits.store.remove(limits.select('follower'), BY)).toMatchObject({ done: 1 });
    expect(await call(fixture)).toMatchObject({ state: 'scheduled', outcome: 'created' });
    expect(await limits.store.queues()).toMatchObject([{ suspended: 1 }]);
  },

  async 'is resumed when it is transferred'(limits) {
    await follow(limits);
    await limits.transferToPrint(limits.select('follower'));
    expect(await limits.next(PRINT)).toBe('follower');
  },

  async expires(limits, fixture) {
    await follow(limits, { expiresInMs: 200 });
    await fixture.eventually(async () =>
      expect(await fixture.job(limits.id('follower'))).toMatchObject({ state: 'cancelled', cancelCause: 'expired' }),
    );
  },

  async 'keeps its start time when it is resumed'(limits, fixture) {
    await follow(limits, { delayMs: HOUR_MS });
    const id = limits.id('follower');
    const { runAtMs } = await fixture.job(id);
    await limits.ack('holder');
    await fixture.eventually(async () => expect(await fixture.job(id)).not.toHaveProperty('suspended'));
    expect(await fixture.job(id)).toMatchObject({ state: 'scheduled', runAtMs });
  },

  async 'keeps its rank when it is resumed'(limits, fixture) {
    await follow(limits);
    await fixture.time.advance(20);
    await limits.add('j1');
    await limits.ack('holder');
    await fixture.eventually(async () => expect(await fixture.state(limits.id('follower'))).toBe('ready'));
    expect(await limits.claim()).toBe('follower j1');
  },

  async 'keeps its place in an ordered group'(limits) {
    await limits.limitGroups({ ordered: true });
    await follow(limits, { group: 'A' });
    await limits.add('A2');
    expect(await limits.next({}, () => limits.ack('holder'))).toBe('follower');
  },

  async 'is not redriven together with an earlier job that holds its group'(limits, fixture) {
    await limits.limitGroups({ ordered: true });
    await limits.add('holder', { dedupe: DEBOUNCE, group: 'A' });
    await limits.add('other');
    expect(await limits.claim()).toBe('holder other');
    await limits.add('follower', { dedupe: DEBOUNCE });
    for (const label of ['holder', 'other']) await fixture.fail(limits.lease(label), 'dead');
    expect(await limits.next()).toBe('follower');
    await fixture.fail(limits.lease('follower'), 'dead');

    const outcome = await limits.store.redrive(limits.select('holder follower other'), BY);
    expect(outcome).toEqual({ matched: 3, done: 2, skipped: { dead: 1 } });
    expect(await fixture.state(limits.id('follower'))).toBe('dead');
    expect(await limits.drain()).toBe('holder other');
    expect(await limits.store.redrive(limits.select('follower'), BY)).toMatchObject({ done: 1 });
  },
});
