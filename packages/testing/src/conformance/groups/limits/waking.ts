import { expect } from 'vitest';
import { BY, CRM, groupScope, HOUR_MS, limitTests, MAIL, ONE_AN_HOUR, PRINT } from './limit-fixture.js';

export const limitWakingRules = limitTests({
  async 'wakes when a lease of its queue ends'(limits, fixture) {
    await limits.limitQueue({ concurrency: 1 });
    await limits.add('j1 j2 j3 j4');
    await limits.claim();
    expect(await limits.next({}, () => limits.ack('j1'))).toBe('j2');
    expect(await limits.next({}, () => fixture.fail(limits.lease('j2'), HOUR_MS))).toBe('j3');
    expect(await limits.next({}, () => limits.store.cancel(limits.select('j3'), BY))).toBe('j4');
  },

  async 'wakes when a lease of a full group ends or expires'(limits) {
    await limits.limitGroups({ concurrency: 1 });
    await limits.add('A1 A2 A3', { maxAttempts: 1 });
    await limits.claim();
    expect(await limits.next({ leaseMs: 500 }, () => limits.ack('A1'))).toBe('A2');
    expect(await limits.next()).toBe('A3');
  },

  async 'wakes when a lease in another queue of its limiter ends'(limits) {
    await limits.share({ concurrency: 1 });
    await limits.add('m1');
    await limits.add('p1', { queue: 'print' });
    await limits.claim();
    expect(await limits.next(PRINT, () => limits.ack('m1'))).toBe('p1');
  },

  async 'wakes when a lease of its group in another queue ends'(limits) {
    await limits.share({ concurrency: 1, perGroup: true });
    await limits.add('A1');
    await limits.add('A2', { queue: 'print' });
    await limits.claim();
    expect(await limits.next(PRINT, () => limits.ack('A1'))).toBe('A2');
  },

  async 'wakes when the rate of a limiter with perGroup allows a start'(limits) {
    await limits.share({ rate: { max: 1, perMs: 500 }, perGroup: true });
    await limits.add('A1');
    await limits.add('A2', { queue: 'print' });
    await limits.claim();
    await limits.next(PRINT);
    await limits.expectStarts(['A1', 'A2'], [0, 500]);
  },

  async 'wakes when the queue ahead of it leaves a part of the limiter free'(limits) {
    await limits.share({ concurrency: 2 });
    await limits.add('m1 m2');
    await limits.claim();
    await limits.add('p1', { queue: 'print' });
    await limits.add('m3');
    expect(await limits.claim(PRINT)).toBe('');
    const woken = await limits.next({}, async () => {
      await limits.ack('m1 m2');
      expect(await limits.claim(PRINT)).toBe('p1');
    });
    expect(woken).toBe('m3');
  },

  async 'wakes when a limit is raised or deleted'(limits) {
    await limits.limitQueue({ concurrency: 1, limiters: ['crm'] });
    await limits.set(CRM, { declared: { rate: { max: 2, perMs: HOUR_MS } } });
    await limits.limitGroups({ concurrency: 3 });
    await limits.add('A1 A2 A3 A4');
    await limits.claim();
    expect(await limits.next({}, () => limits.limitQueue({ limiters: ['crm'] }))).toBe('A2');
    expect(await limits.next({}, () => limits.set(CRM, null))).toBe('A3');
    expect(await limits.next({}, () => limits.limitGroup('A', { concurrency: 4 }))).toBe('A4');
  },

  async 'wakes when the defaults for groups change'(limits) {
    await limits.limitGroups({ rate: ONE_AN_HOUR });
    await limits.add('A1 A2');
    await limits.claim();
    expect(await limits.next({}, () => limits.limitGroups({}))).toBe('A2');
  },

  async 'wakes when a group is resumed, or its pause ends'(limits) {
    await limits.pauseGroup('A');
    await limits.add('A1');
    expect(await limits.next({}, () => limits.set(groupScope('A'), null))).toBe('A1');
    const untilMs = (await limits.now()) + 600;
    await limits.pauseGroup('A', untilMs);
    await limits.add('A2');
    await limits.expectStarts(await limits.start(1), [0], untilMs);
  },

  async 'wakes when a hold is cleared'(limits) {
    for (const [label, scope] of [
      ['j1', MAIL],
      ['A1', groupScope('A')],
    ] as const) {
      await limits.add(label);
      await limits.claim();
      await limits.hold(limits.lease(label), { forMs: HOUR_MS });
      expect(await limits.next({}, () => limits.store.clearHold(scope))).toBe(label);
    }
  },

  async 'wakes when a hold that began during the wait ends'(limits) {
    await limits.add('j1');
    await limits.claim();
    const firstMs = await limits.startedAt('j1');
    expect(await limits.next({}, () => limits.hold(limits.lease('j1'), { forMs: 500 }))).toBe('j1');
    await limits.expectStarts(['j1'], [500], firstMs);
  },

  async 'wakes when the head of an ordered group is removed'(limits) {
    await limits.limitGroups({ ordered: true });
    await limits.add('A1', { delayMs: HOUR_MS });
    await limits.add('A2');
    expect(await limits.next({}, () => limits.store.remove(limits.select('A1'), BY))).toBe('A2');
  },

  async 'wakes for a job of another group, but takes no more than the limits allow'(limits) {
    await limits.limitGroups({ concurrency: 1 });
    await limits.add('A1 A2');
    await limits.claim();
    expect(await limits.next({ names: ['send'] }, () => limits.add('A3 B1 B2'))).toBe('B1');
  },
});
