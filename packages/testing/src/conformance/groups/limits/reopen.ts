import { StoreClosedError } from '@holdfast/contract';
import { expect } from 'vitest';
import { type Fixture, refOf } from '../../fixture.js';
import { DEBOUNCE, follow } from './debounce.js';
import { BY, CRM, groupScope, HOUR_MS, initials, limitTests, MAIL, numbered, ONE_AN_HOUR } from './limit-fixture.js';

const WAYS = ['closed', 'killed'] as const;

/** Claims and releases need not be durable when they resolve, so an enqueue makes them durable first. */
async function restart(fixture: Fixture, way: (typeof WAYS)[number]): Promise<void> {
  await fixture.add({ queue: 'other' });
  await fixture.reopen(way);
}

async function restartBothWays(fixture: Fixture): Promise<void> {
  for (const way of WAYS) await restart(fixture, way);
}

export const limitReopeningRules = limitTests({
  async 'cannot be read or changed while the store is closed'({ store }) {
    await store.close();
    const calls = [
      () => store.limitUsage([MAIL]),
      () => store.groups({ queue: 'mail', limit: 1 }),
      () => store.clearHold(MAIL),
    ];
    for (const call of calls) await expect(call()).rejects.toThrow(StoreClosedError);
  },

  async 'start the next job when the window from before the restart ends'(limits, fixture) {
    await limits.limitQueue({ rate: { max: 5, perMs: 1500 } });
    await limits.add(numbered('j', 6));
    await limits.ack(await limits.claim({ limit: 5 }));
    await fixture.time.advance(250);
    await restartBothWays(fixture);
    await limits.next();
    await limits.expectStarts(['j1', 'j6'], [0, 1500]);
  },

  async 'do not count a start that was taken back'(limits, fixture) {
    await limits.limitQueue({ rate: { max: 2, perMs: HOUR_MS } });
    await limits.add('j1 j2 j3');
    await limits.claim();
    await limits.ack('j1');
    await limits.store.release([{ ...refOf(limits.lease('j2')), unstarted: true }]);
    await restartBothWays(fixture);
    expect(await limits.claim()).toMatch(/^j\d$/);
  },

  async 'keep the starts of every kind of scope, also of jobs that were removed'(limits, fixture) {
    const rate = { max: 10, perMs: HOUR_MS };
    await limits.set(CRM, { declared: { rate } });
    await limits.set({ kind: 'limiter', limiter: 'erp' }, { declared: { rate, perGroup: true } });
    await limits.limitQueue({ rate, limiters: ['crm', 'erp'] });
    await limits.limitGroups({ rate });
    const scopes = [MAIL, groupScope('A'), CRM, { kind: 'limiter', limiter: 'erp', group: 'A' } as const];
    for (const way of WAYS) {
      await limits.add('A1', { cost: 4 });
      expect(await limits.drain(), way).toBe('A1');
      await limits.store.remove(limits.select('A1'), BY);
      const { usage } = await limits.store.limitUsage(scopes);
      await restart(fixture, way);
      expect((await limits.store.limitUsage(scopes)).usage, way).toEqual(usage);
    }
    await limits.add('A2 A3 A4');
    expect(await limits.claim()).toBe('A2 A3');
  },

  async 'do not count starts from before a rate was set'(limits, fixture) {
    await limits.add('A1');
    await limits.drain();
    await limits.limitGroups({ rate: ONE_AN_HOUR });
    await limits.add('A2 A3');
    await restartBothWays(fixture);
    expect(await limits.claim()).toBe('A2');
  },

  async 'keep a replaced job at the back of its ordered group'(limits, fixture) {
    await limits.limitGroups({ ordered: true });
    const dedupe = { key: 'k', onConflict: 'replace' } as const;
    await limits.add('A0', { dedupe });
    await limits.add('A1');
    await limits.add('A2 A3', { dedupe });
    for (const way of WAYS) await fixture.reopen(way);
    await limits.add('A4');
    expect(await limits.drain()).toBe('A1 A3 A4');
  },

  async 'keep a hold, and its clearing'(limits, fixture) {
    for (const way of WAYS) {
      await limits.add('A1');
      await limits.claim();
      await limits.hold(limits.lease('A1'), { forMs: HOUR_MS });
      const usage = await limits.usage(groupScope('A'));
      await restart(fixture, way);
      expect([await limits.claim(), await limits.usage(groupScope('A'))], way).toEqual(['', usage]);
      await limits.store.clearHold(groupScope('A'));
      await fixture.reopen(way);
      expect(await limits.drain(), way).toBe('A1');
    }
  },

  async 'keep the pause of a group that had no jobs, until it ends'(limits, fixture) {
    const untilMs = (await limits.now()) + 1500;
    await limits.pauseGroup('A', untilMs);
    await limits.add('A1 B1');
    await restartBothWays(fixture);
    await limits.start(2);
    await limits.expectStarts(['B1', 'A1'], [0, 1500], untilMs - 1500);
  },

  async 'free the slots of leases that were live at the restart'(limits, fixture) {
    await limits.limitQueue({ concurrency: 1 });
    await limits.limitGroups({ concurrency: 1 });
    await limits.add('A1 A2 A3', { maxAttempts: 1 });
    // The leases are short, because in a store that several processes share they outlast a restart.
    await limits.claim({ leaseMs: 500 });
    await restart(fixture, 'closed');
    expect(await limits.next({ leaseMs: 500 })).toMatch(/^A[12]$/);
    await restart(fixture, 'killed');
    expect(await limits.next()).toMatch(/^A[123]$/);
  },

  async 'keep groups, costs and weights'(limits, fixture) {
    await limits.limitGroup('A', { weight: 2 });
    await limits.add(`${numbered('A', 4)} ${numbered('B', 2)}`, { cost: 3 });
    await restartBothWays(fixture);
    expect(await fixture.job(limits.id('B1'))).toMatchObject({ group: 'B', cost: 3 });
    expect(initials(await limits.claim())).toBe('AABAAB');
  },

  async 'keep the order of groups, with redriven jobs and dead heads'(limits, fixture) {
    await limits.limitGroups({ ordered: true, onDead: 'continue' });
    await limits.add('A1 A2 B1 B2');
    await limits.claim();
    for (const label of ['A1', 'B1']) await fixture.fail(limits.lease(label), 'dead');
    await limits.store.redrive(limits.select('A1'), BY);
    await limits.limitGroups({ ordered: true });
    await restartBothWays(fixture);
    await limits.add('A3');
    expect(await limits.drain()).toBe('A2 A1 A3');
  },

  async 'keep a follower suspended until the earlier job ends'(limits, fixture) {
    const holder = await follow(limits);
    await fixture.fail(holder, HOUR_MS);
    await restartBothWays(fixture);
    expect(await fixture.job(limits.id('follower'))).toMatchObject({
      state: 'scheduled',
      suspended: true,
      follows: holder.id,
    });
    expect(await limits.next({}, () => limits.store.cancel({ ids: [holder.id] }, BY))).toBe('follower');
  },

  async 'keep the time of the first debounced call'(limits, fixture) {
    const job = { dedupe: { ...DEBOUNCE, delayMsMax: HOUR_MS }, delayMs: 2 * HOUR_MS };
    await limits.add('j1', job);
    const { runAtMs } = await fixture.job(limits.id('j1'));
    for (const way of WAYS) {
      await fixture.time.advance(20);
      await restart(fixture, way);
      await limits.add('j1', job);
      expect(await fixture.job(limits.id('j1')), way).toMatchObject({ runAtMs });
    }
  },
});
