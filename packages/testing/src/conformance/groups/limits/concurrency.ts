import { expect } from 'vitest';
import { BY, groupScope, limitTests, MAIL, numbered, PRINT } from './limit-fixture.js';

export const concurrencyLimitRules = limitTests({
  async 'bounds the leases of simultaneous claims, and an ack frees one slot once'(limits) {
    await limits.limitQueue({ concurrency: 3 });
    await limits.add(numbered('j', 10));
    const claims = await Promise.all([1, 2, 3, 4].map((number) => limits.claim({ limit: 10, worker: `w${number}` })));
    expect(claims.join(' ').match(/j\d+/g)?.sort()).toEqual(['j1', 'j2', 'j3']);
    await limits.ack('j1');
    expect(await limits.claim()).toBe('j4');
    await limits.ack('j1');
    expect(await limits.claim()).toBe('');
  },

  async 'leaves a held-back job ready, without an attempt'(limits, fixture) {
    await limits.limitQueue({ concurrency: 1 });
    await limits.add('j1 j2');
    expect([await limits.claim(), await limits.claim()]).toEqual(['j1', '']);
    expect(await fixture.job(limits.id('j2'))).toMatchObject({ state: 'ready', attempts: 0, attemptLog: [] });
  },

  async 'ends no lease when it is lowered, and starts nothing until enough have ended'(limits) {
    await limits.limitQueue({ concurrency: 5 });
    await limits.add(numbered('j', 7));
    expect(await limits.claim()).toBe(numbered('j', 5));
    await limits.limitQueue({ concurrency: 2 });
    await limits.ack('j1 j2 j3');
    expect(await limits.claim()).toBe('');
    await limits.ack('j4');
    expect(await limits.claim()).toBe('j6');
  },

  async 'counts leases that began before it was set'(limits) {
    await limits.add('j1 A1');
    await limits.claim();
    await limits.limitQueue({ concurrency: 4 });
    await limits.limitGroups({ concurrency: 1 });
    await limits.add('A2 j2 j3 j4');
    expect(await limits.claim()).toBe('j2 j3');
  },

  async 'frees a slot however the lease ends'(limits, fixture) {
    await limits.limitQueue({ concurrency: 1 });
    await limits.limitGroups({ concurrency: 1 });
    await limits.add(numbered('A', 7), { maxAttempts: 2 });
    expect(await limits.claim()).toBe('A1');
    await fixture.fail(limits.lease('A1'), 60_000);
    expect(await limits.claim()).toBe('A2');
    await fixture.fail(limits.lease('A2'), 'dead');
    expect(await limits.claim()).toBe('A3');
    await fixture.fail(limits.lease('A3'), 'cancel');
    expect(await limits.claim()).toBe('A4');
    await fixture.release(limits.lease('A4'), 60_000);
    expect(await limits.claim()).toBe('A5');
    await limits.store.cancel(limits.select('A5'), BY);
    expect(await limits.claim()).toBe('A6');
    expect(await fixture.ack(limits.lease('A5'))).toBe('cancelled');
    expect(await limits.claim()).toBe('');
  },

  async 'ignores costs'(limits) {
    await limits.limitQueue({ concurrency: 2 });
    await limits.add('j1 j2 j3', { cost: 50 });
    expect(await limits.claim()).toBe('j1 j2');
  },

  async 'does not hold up the other queues of a claim, which compete by priority and age'(limits) {
    await limits.limitQueue({ concurrency: 2 });
    await limits.add('p3', { queue: 'print', priority: 1 });
    await limits.add('p1', { queue: 'print' });
    await limits.add('m1 m2 m3');
    await limits.add('p2', { queue: 'print' });
    expect(await limits.claim({ queues: ['mail', 'print'] })).toBe('p1 m1 m2 p2 p3');
  },

  async 'applies to each group separately, and not to jobs without a group'(limits) {
    await limits.limitGroups({ concurrency: 2 });
    await limits.add('A1 A2 A3 B1 B2 B3 j1 j2 j3');
    expect(await limits.claimSorted()).toBe('A1 A2 B1 B2 j1 j2 j3');
    await limits.add('A4 A5 A6', { queue: 'print' });
    expect(await limits.claim(PRINT)).toBe('A4 A5 A6');
    await limits.ack('B1');
    expect(await limits.claim()).toBe('B3');
  },

  async 'of one group takes precedence over the defaults, and needs none'(limits) {
    await limits.limitGroup('A', { concurrency: 2 });
    await limits.add('A1 A2 A3 B1 B2 B3');
    expect(await limits.claimSorted()).toBe('A1 A2 B1 B2 B3');
    await limits.limitGroups({ concurrency: 1 });
    await limits.limitGroup('C', { concurrency: null });
    await limits.add('C1 C2 D1 D2');
    await limits.ack('A1');
    expect(await limits.claimSorted()).toBe('A3 C1 C2 D1');
    await limits.set(groupScope('C'), null);
    await limits.add('C3');
    expect(await limits.claim()).toBe('');
  },

  async 'follows an override, and ends when its entry is deleted'(limits) {
    const declared = { concurrency: 1 };
    await limits.add(numbered('j', 5));
    await limits.set(MAIL, { declared, override: { limits: { concurrency: 3 }, atMs: 0, ...BY } });
    expect(await limits.claim()).toBe('j1 j2 j3');
    await limits.set(MAIL, { declared });
    await limits.ack('j1');
    expect(await limits.claim()).toBe('');
    await limits.set(MAIL, null);
    expect(await limits.claim()).toBe('j4 j5');
  },

  async 'is that of the queue to which a job was transferred'(limits) {
    await limits.limitGroups({ concurrency: 1 });
    await limits.limitGroups({ concurrency: 2 }, 'print');
    await limits.add('A1 A2 A3 A4');
    expect(await limits.claim()).toBe('A1');
    await limits.transferToPrint(limits.select('A2 A3 A4'));
    expect(await limits.claim(PRINT)).toBe('A2 A3');
  },
});
