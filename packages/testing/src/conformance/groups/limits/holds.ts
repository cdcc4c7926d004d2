import { expect } from 'vitest';
import { present, refOf } from '../../fixture.js';
import { CRM, groupScope, HOUR_MS, limitTests, MAIL, PRINT } from './limit-fixture.js';

export const holdRules = limitTests({
  async 'stops the group until its longest hold ends, uses no attempt, and delays no other group'(limits, fixture) {
    await limits.add('A1 A2');
    await limits.claim();
    await limits.hold(limits.lease('A1'), { forMs: 1500 });
    const heldMs = present((await fixture.job(limits.id('A1'))).attemptLog[0]?.endedAtMs);
    await fixture.time.advance(100);
    await limits.hold(limits.lease('A2'), { forMs: 250 });
    await limits.add('B1 j1');
    const started = await limits.start(4);
    expect(started.filter((label) => label.startsWith('A'))).toEqual(['A1', 'A2']);
    await limits.expectStarts(['A1', 'A2', 'B1', 'j1'], [1500, 1500, 100, 100], heldMs);
    expect([limits.lease('A1').attempt, limits.lease('A2').attempt]).toEqual([1, 1]);
  },

  async 'stops the whole queue if the job has no group, and the job keeps its place'(limits, fixture) {
    await limits.add('j1');
    await limits.claim();
    await limits.add('j2');
    await limits.add('A1', { priority: 1 });
    await limits.add('p1', { queue: 'print' });
    expect(await limits.hold(limits.lease('j1'), { forMs: HOUR_MS })).toBe('ok');
    expect(await fixture.job(limits.id('j1'))).toMatchObject({ state: 'ready', attempts: 0 });
    expect(await limits.claim({ queues: ['mail', 'print'] })).toBe('p1');
    expect([await limits.store.clearHold(MAIL), await limits.store.clearHold(MAIL)]).toEqual([true, false]);
    expect(await limits.claim()).toBe('j1 j2 A1');
  },

  async 'moves back with the clock, across restarts'(limits, fixture) {
    for (const [label, scope] of [
      ['A1', groupScope('A')],
      ['j1', MAIL],
    ] as const) {
      await limits.add(label);
      await limits.claim();
      await limits.hold(limits.lease(label), { forMs: 1500 });
      await fixture.reopen('closed');
      await fixture.setWall(-HOUR_MS);
      const setBackMs = fixture.clock.now();
      expect(await limits.usage(scope)).toMatchObject({ heldUntilMs: setBackMs + 1500 });
      expect(await limits.claim()).toBe('');
      await fixture.time.advance(1000);
      await fixture.reopen('closed');
      await limits.expectStarts(await limits.start(1), [1500], setBackMs);
      await limits.store.ack([refOf(limits.lease(label))]);
    }
  },

  async 'can only grow'(limits, fixture) {
    await limits.add('A1 A2 A3');
    await limits.claim();
    const heldUntil = async (label: string, forMs: number) => {
      await limits.hold(limits.lease(label), { forMs });
      return (await limits.usage(groupScope('A'))).heldUntilMs;
    };
    const [first, shorter, longer] = [
      await heldUntil('A1', HOUR_MS),
      await heldUntil('A2', 1),
      await heldUntil('A3', 2 * HOUR_MS),
    ];
    const releasedAt = async (label: string) => present((await fixture.job(limits.id(label))).attemptLog[0]?.endedAtMs);
    expect([first, shorter]).toEqual([(await releasedAt('A1')) + HOUR_MS, first]);
    expect(longer).toBe((await releasedAt('A3')) + 2 * HOUR_MS);
  },

  async 'takes the longest of those in one call'(limits) {
    await limits.add('A1 A2 A3');
    await limits.claim();
    const holds = { A1: 1, A2: HOUR_MS, A3: 1 };
    await limits.store.release(
      Object.entries(holds).map(([label, forMs]) => ({ ...refOf(limits.lease(label)), hold: { forMs } })),
    );
    expect((await limits.usage(groupScope('A'))).heldUntilMs).toBeGreaterThan((await limits.now()) + HOUR_MS / 2);
  },

  async 'stops all queues of the limiter that it names, even if that has no entry'(limits) {
    for (const queue of ['mail', 'print']) await limits.limitQueue({ limiters: ['crm'] }, queue);
    await limits.add('A1');
    await limits.claim();
    await limits.add('p1', { queue: 'print' });
    await limits.hold(limits.lease('A1'), { forMs: HOUR_MS, limiter: 'crm' });
    expect([await limits.claim(PRINT), await limits.claim()]).toEqual(['', '']);
    expect([await limits.store.clearHold(groupScope('A')), await limits.store.clearHold(CRM)]).toEqual([false, true]);
    expect(await limits.claim(PRINT)).toBe('p1');
  },

  async 'stops one group in all queues of a limiter with perGroup'(limits) {
    await limits.share({ perGroup: true });
    await limits.add('A1');
    await limits.claim();
    await limits.add('A2 B1', { queue: 'print' });
    await limits.hold(limits.lease('A1'), { forMs: HOUR_MS, limiter: 'crm' });
    expect([await limits.claim(PRINT), await limits.claim()]).toEqual(['B1', '']);
    expect([await limits.store.clearHold(CRM), await limits.store.clearHold({ ...CRM, group: 'A' })]).toEqual([
      false,
      true,
    ]);
    expect(await limits.claim(PRINT)).toBe('A2');
  },

  async 'falls back to the group or queue if the job does not count against the limiter'(limits) {
    await limits.share({ perGroup: true });
    await limits.add('A1 j1');
    await limits.claim();
    await limits.hold(limits.lease('A1'), { forMs: HOUR_MS, limiter: 'erp' });
    await limits.hold(limits.lease('j1'), { forMs: HOUR_MS, limiter: 'crm' });
    const { usage } = await limits.store.limitUsage([groupScope('A'), MAIL, CRM, { kind: 'limiter', limiter: 'erp' }]);
    expect(usage.map(({ heldUntilMs }) => heldUntilMs !== undefined)).toEqual([true, true, false, false]);
  },

  async 'is not applied unless the release succeeds'(limits, fixture) {
    await limits.add('A1');
    await limits.claim();
    await fixture.release(limits.lease('A1'));
    expect(await limits.hold(limits.lease('A1'), { forMs: HOUR_MS })).toBe('stale');
    expect(await limits.claim()).toBe('A1');
  },

  async 'of zero length holds nothing'(limits) {
    await limits.add('A1');
    await limits.claim();
    await limits.hold(limits.lease('A1'), { forMs: 0 });
    expect(await limits.usage(groupScope('A'))).not.toHaveProperty('heldUntilMs');
    expect(await limits.store.clearHold(groupScope('A'))).toBe(false);
    expect(await limits.claim()).toBe('A1');
  },

  async 'combines with a delay, and applies to jobs that are enqueued later'(limits, fixture) {
    await limits.add('A1');
    await limits.claim();
    await limits.store.release([{ ...refOf(limits.lease('A1')), delayMs: HOUR_MS, hold: { forMs: HOUR_MS } }]);
    await limits.add('A2');
    expect([await limits.claim(), await fixture.state(limits.id('A1'))]).toEqual(['', 'scheduled']);
    await limits.store.clearHold(groupScope('A'));
    expect(await limits.claim()).toBe('A2');
  },
});
