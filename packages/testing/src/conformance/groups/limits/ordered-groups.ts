import { expect } from 'vitest';
import type { Fixture } from '../../fixture.js';
import { BY, groupScope, HOUR_MS, type LimitFixture, limitTests, PRINT } from './limit-fixture.js';

const ORDERED = { ordered: true };
const DEBOUNCED = { dedupe: { key: 'd', onConflict: 'debounce' } } as const;
const CAPPED = { dedupe: { ...DEBOUNCED.dedupe, delayMsMax: 50 } };
const CONTINUING = { ordered: true, onDead: 'continue' } as const;

/** Claims the job, which must be the only one that can start, and makes it dead. */
async function kill(limits: LimitFixture, fixture: Fixture, label: string, queue = 'mail'): Promise<void> {
  expect(await limits.claim({ queues: [queue] })).toBe(label);
  await fixture.fail(limits.lease(label), 'dead');
}

export const orderedGroupRules = limitTests({
  async 'runs one job at a time, unlike jobs without a group'(limits) {
    await limits.limitGroups(ORDERED);
    await limits.limitGroup('A', { concurrency: 5, weight: 5 });
    await limits.add('A1 A2 A3 B1 B2 j1 j2');
    expect([await limits.claimSorted(), await limits.claim()]).toEqual(['A1 B1 j1 j2', '']);
    await limits.ack('A1');
    expect(await limits.claim()).toBe('A2');
  },

  async 'keeps its order through priorities and a retry'(limits, fixture) {
    await limits.limitGroups(ORDERED);
    await limits.add('A1', { priority: 5 });
    await limits.add('A2', { priority: 0 });
    await limits.add('B1', { priority: 3 });
    expect(await limits.claim()).toBe('B1 A1');
    const firstMs = await limits.startedAt('A1');
    await fixture.fail(limits.lease('A1'), 1000);
    expect(await limits.next()).toBe('A1');
    await limits.ack('A1');
    expect(await limits.claim()).toBe('A2');
    await limits.expectStarts(['A1', 'A2'], [1000, 1000], firstMs);
  },

  async 'waits for a head that is delayed, released with a delay, or loses its lease'(limits, fixture) {
    await limits.limitGroups(ORDERED);
    await limits.add('A1', { delayMs: HOUR_MS, backoff: { kind: 'fixed', baseMs: 200, maxMs: 200, jitter: 'none' } });
    await limits.add('A2');
    expect(await limits.claim()).toBe('');
    await limits.store.runNow(limits.select('A1'), BY);
    expect(await limits.claim()).toBe('A1');
    await fixture.release(limits.lease('A1'), 200);
    expect(await limits.next({ leaseMs: 500 })).toBe('A1');
    expect(await limits.next()).toBe('A1');
  },

  async 'waits if a claim does not handle the name of its head'(limits) {
    await limits.limitGroups(ORDERED);
    await limits.add('A1', { name: 'bounce' });
    await limits.add('A2 B1');
    expect(await limits.claim({ names: ['send'] })).toBe('B1');
    expect(await limits.drain({ names: ['bounce'] })).toBe('A1');
    expect(await limits.claim({ names: ['send'] })).toBe('A2');
  },

  async 'waits if a claim excludes the name of its head'(limits) {
    await limits.limitGroups(ORDERED);
    await limits.add('A1', { name: 'bounce' });
    await limits.add('A2 B1');
    expect(await limits.claim({ exceptNames: ['bounce'] })).toBe('B1');
    expect(await limits.drain({ exceptNames: ['send'] })).toBe('A1');
    expect(await limits.claim({ exceptNames: ['bounce'] })).toBe('A2');
  },

  async 'continues when its head is cancelled, removed, transferred or expires'(limits) {
    await limits.limitGroups(ORDERED);
    await limits.add('A1 B1 C1', { delayMs: HOUR_MS });
    await limits.add('A2 B2 C2');
    expect(await limits.claim()).toBe('');
    await limits.store.cancel(limits.select('A1'), BY);
    expect(await limits.claim()).toBe('A2');
    await limits.store.remove(limits.select('B1'), BY);
    expect(await limits.claim()).toBe('B2');
    await limits.transferToPrint(limits.select('C1'));
    expect(await limits.claim()).toBe('C2');
    await limits.add('D1', { name: 'bounce', expiresInMs: 300 });
    await limits.add('D2');
    expect(await limits.next({ names: ['send'] })).toBe('D2');
  },

  async 'is held by a dead head, which runs first after a redrive'(limits, fixture) {
    await limits.limitGroups(ORDERED);
    await limits.add('A1 A2');
    await kill(limits, fixture, 'A1');
    expect(await limits.claim()).toBe('');
    expect((await limits.usage(groupScope('A'))).head).toMatchObject({ id: limits.id('A1'), state: 'dead' });
    await limits.store.redrive(limits.select('A1'), BY);
    expect(await limits.drain()).toBe('A1 A2');
  },

  async 'is held by a dead job from before its other jobs, until that is removed'(limits, fixture) {
    await limits.limitGroups(ORDERED);
    await limits.add('A1');
    await kill(limits, fixture, 'A1');
    await limits.add('A2');
    expect(await limits.claim()).toBe('');
    await limits.store.remove(limits.select('A1'), BY);
    expect(await limits.claim()).toBe('A2');
  },

  async 'with onDead continue passes a dead job, which a redrive sends to the back'(limits, fixture) {
    await limits.limitGroups(CONTINUING);
    await limits.add('A1 A2 A3');
    await kill(limits, fixture, 'A1');
    expect(await limits.claim()).toBe('A2');
    await limits.store.redrive(limits.select('A1'), BY);
    await limits.add('A4');
    await limits.ack('A2');
    expect(await limits.drain()).toBe('A3 A1 A4');
  },

  async 'treats dead jobs by the current settings'(limits, fixture) {
    await limits.add('A1');
    await kill(limits, fixture, 'A1');
    await limits.add('A2');
    await limits.limitGroups(ORDERED);
    expect(await limits.claim()).toBe('');
    await limits.limitGroups(CONTINUING);
    expect(await limits.claim()).toBe('A2');
  },

  async 'can be switched on and off while it has jobs'(limits) {
    await limits.add('A1 A2', { priority: 5 });
    await limits.add('A3 A4 A5', { priority: 1 });
    expect(await limits.claim({ limit: 1 })).toBe('A3');
    await limits.limitGroups(ORDERED);
    expect(await limits.claim()).toBe('');
    await limits.ack('A3');
    expect(await limits.claim()).toBe('A1');
    await limits.limitGroups({});
    expect(await limits.claim()).toBe('A4 A5 A2');
  },

  async 'keeps the position of a job that is transferred to it'(limits) {
    await limits.limitGroups(ORDERED, 'print');
    await limits.add('A1');
    await limits.add('A2', { queue: 'print' });
    await limits.transferToPrint(limits.select('A1'));
    expect(await limits.drain(PRINT)).toBe('A1 A2');
  },

  async 'takes a replaced or debounced job at the back, also from another group'(limits) {
    const replace = { dedupe: { key: 'r', onConflict: 'replace' } } as const;
    await limits.add('A0', DEBOUNCED);
    await limits.add('B0', replace);
    await limits.add('A1');
    await limits.add('A2', replace);
    await limits.add('A3', DEBOUNCED);
    await limits.add('A4');
    await limits.limitGroups(ORDERED);
    expect(await limits.drain()).toBe('A1 A2 A3 A4');
  },

  async 'orders the replacements and new jobs of one call as they are listed'(limits, fixture) {
    await limits.limitGroups(ORDERED);
    const jobs = [DEBOUNCED, {}, DEBOUNCED, {}].map((job, index) => ({ ...job, group: 'A', payload: `A${index}` }));
    for (const stored of [0, 1]) {
      if (stored > 0) await limits.add('A0', DEBOUNCED);
      await fixture.enqueue(...jobs.slice(stored));
      expect(await limits.drain()).toBe('A1 A2 A3');
    }
  },

  async 'neither reorders nor starves a debounced job that has reached delayMsMax'(limits, fixture) {
    await limits.limitGroups(ORDERED);
    for (const label of ['A1', 'A3', 'A5']) {
      await limits.add(label, CAPPED);
      await limits.add(`${label}1`);
      await fixture.time.advance(60);
    }
    await fixture.reopen('closed');
    // A5 has replaced the follower A3, so a backlog holds at most two jobs with the key.
    for (const label of ['A1', 'A11', 'A31', 'A5', 'A51']) {
      expect(await limits.next()).toBe(label);
      await limits.ack(label);
    }
  },

  async 'takes a job past delayMsMax at the back if it had no place in the order'(limits, fixture) {
    await limits.add('B0', CAPPED);
    await limits.add('A1');
    await fixture.time.advance(60);
    await limits.add('B1', CAPPED);
    await limits.limitGroups(ORDERED);
    await limits.add('A2', CAPPED);
    expect(await limits.drain()).toBe('A1 A2');
  },

  async 'wakes a claim when its delayed head is replaced'(limits) {
    await limits.limitGroups(ORDERED);
    const save = () => limits.add('A2', { ...DEBOUNCED, delayMs: HOUR_MS });
    await save();
    await limits.add('A1');
    expect(await limits.next({}, save)).toBe('A1');
  },

  async 'keeps its dead jobs from the count limit of retention'(limits, fixture) {
    fixture.needsRetention();
    const queue = 'keeps two';
    await limits.limitGroups(ORDERED, queue);
    const labels = ['A1', 'j1', 'j2', 'j3', 'B1'];
    for (const label of labels) {
      await limits.add(label, { queue });
      await kill(limits, fixture, label, queue);
    }
    const states = () => limits.store.jobStates(labels.map((label) => limits.id(label)));
    await fixture.eventually(async () => expect(await states()).toEqual(['dead', 'missing', 'dead', 'dead', 'dead']));
    await limits.limitGroups(CONTINUING, queue);
    await fixture.eventually(async () =>
      expect(await states()).toEqual(['missing', 'missing', 'missing', 'dead', 'dead']),
    );
  },

  async 'keeps its dead jobs from the age limit of retention'(limits, fixture) {
    fixture.needsRetention();
    const queue = 'keeps a second';
    await limits.limitGroups(ORDERED, queue);
    for (const label of ['A1', 'j1']) {
      await limits.add(label, { queue });
      await kill(limits, fixture, label, queue);
    }
    await fixture.time.advance(1000);
    await fixture.eventually(async () => expect(await fixture.state(limits.id('j1'))).toBeUndefined());
    expect(await fixture.job(limits.id('A1'))).not.toHaveProperty('keptUntilMs');
    expect((await limits.store.browse({ queue }, { limit: 1 })).rows[0]).not.toHaveProperty('keptUntilMs');
    await limits.set({ kind: 'groups', queue }, null);
    await fixture.eventually(async () => expect(await fixture.state(limits.id('A1'))).toBeUndefined());
  },
});
