import { startedCost } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { refOf, untyped } from '../../fixture.js';
import { CRM, groupScope, HOUR_MS, limitTests, MAIL, numbered, ONE_AN_HOUR, PRINT } from './limit-fixture.js';

const times = (count: number, atMs: number) => Array<number>(count).fill(atMs);

export const rateLimitRules = limitTests({
  async 'allows max starts in any window, and stops counting each exactly perMs later'(limits, fixture) {
    await limits.limitQueue({ rate: { max: 10, perMs: 1000 } });
    await limits.add('first');
    await limits.claim();
    const firstMs = await limits.startedAt('first');
    await fixture.time.advance(900);
    await fixture.eventually(async () => expect(await limits.now()).toBeGreaterThanOrEqual(firstMs + 900));
    await limits.add(numbered('j', 29));
    const expected = [...times(9, 900), 1000, ...times(9, 1900), 2000, ...times(9, 2900)];
    await limits.expectStarts(await limits.start(29), expected, firstMs);
  },

  async 'keeps starts apart with spread'(limits) {
    await limits.limitQueue({ rate: { max: 4, perMs: 1000, spread: true } });
    await limits.add(numbered('j', 5));
    await limits.expectStarts(await limits.start(5), [0, 250, 500, 750, 1000]);
  },

  async 'counts costs, and starts a job that costs more than max alone'(limits) {
    await limits.limitQueue({ rate: { max: 10, perMs: 1000 } });
    for (const [index, cost] of [6, 6, 1, 25].entries()) await limits.add(`j${index + 1}`, { cost });
    expect(await limits.start(4)).toEqual(['j1', 'j2', 'j3', 'j4']);
    await limits.expectStarts(['j1', 'j2', 'j3', 'j4'], [0, 1000, 1000, 2000]);
  },

  async 'counts every attempt that has started, however it ends'(limits, fixture) {
    await limits.limitQueue({ rate: { max: 3, perMs: HOUR_MS } });
    await limits.add('j1');
    await limits.claim();
    await fixture.release(limits.lease('j1'));
    expect(await limits.claim()).toBe('j1');
    await fixture.fail(limits.lease('j1'), 0);
    expect(await limits.next()).toBe('j1');
    await limits.ack('j1');
    await limits.add('j2');
    expect(await limits.claim()).toBe('');
  },

  async 'takes back the start of an unstarted job in all its scopes, once'(limits, fixture) {
    const rate = { max: 10, perMs: HOUR_MS };
    const perGroup = { kind: 'limiter', limiter: 'erp' } as const;
    await limits.set(CRM, { declared: { rate } });
    await limits.set(perGroup, { declared: { rate, perGroup: true } });
    await limits.limitQueue({ rate, limiters: ['crm', 'erp'] });
    await limits.limitGroup('A', { rate });
    await limits.add('A1');
    await limits.add('A2 A3 A4', { cost: 3 });
    expect(await limits.claim()).toBe('A1 A2 A3 A4');
    await fixture.time.advance(5);
    const unstarted = (label: string) => ({ ...refOf(limits.lease(label)), unstarted: true }) as const;
    const released = [{ ...unstarted('A2'), delayMs: HOUR_MS }, refOf(limits.lease('A1')), unstarted('A2')];
    expect(await limits.store.release(released)).toEqual(['ok', 'ok', 'stale']);
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    const failed = { ...unstarted('A3'), error: { class: 'Error', message: 'Expired.' }, then: 'dead' } as const;
    expect([await limits.store.fail([failed]), await limits.store.fail([failed])]).toEqual([['ok'], ['stale']]);
    const { usage } = await limits.store.limitUsage([MAIL, groupScope('A'), CRM, { ...perGroup, group: 'A' }]);
    expect(usage.map(({ starts }) => startedCost(starts))).toEqual([4, 4, 4, 4]);
  },

  async 'gives a start that was taken back to a waiting claim of another queue'(limits) {
    await limits.share({ rate: ONE_AN_HOUR });
    await limits.add('j1');
    await limits.add('p1', { queue: 'print' });
    await limits.claim();
    const handBack = () => limits.store.release([{ ...refOf(limits.lease('j1')), delayMs: HOUR_MS, unstarted: true }]);
    expect(await limits.next(PRINT, handBack)).toBe('p1');
  },

  async 'gives a start that was taken back to the next job of its group'(limits) {
    await limits.limitGroups({ rate: ONE_AN_HOUR });
    await limits.add('A1 A2');
    await limits.claim();
    const handBack = () => limits.store.release([{ ...refOf(limits.lease('A1')), delayMs: HOUR_MS, unstarted: true }]);
    expect(await limits.next({}, handBack)).toBe('A2');
  },

  async 'takes back no other start for an unstarted job that it has not counted'(limits, fixture) {
    await limits.add('j1 j2 j3');
    await limits.claim({ limit: 1 });
    const claimedAtMs = await limits.startedAt('j1');
    await fixture.time.advance(5);
    await fixture.eventually(async () => expect(await limits.now()).toBeGreaterThan(claimedAtMs));
    await limits.limitQueue({ rate: ONE_AN_HOUR });
    expect(await limits.claim()).toBe('j2');
    await limits.store.release([{ ...refOf(limits.lease('j1')), unstarted: true }]);
    expect(await limits.claim()).toBe('');
  },

  async 'rejects an unstarted that is not true'(limits) {
    await limits.add('j1');
    await limits.claim();
    const item = { ...refOf(limits.lease('j1')), unstarted: untyped<true>('yes') };
    await expect(limits.store.release([item])).rejects.toMatchObject({ argument: 'release[0].unstarted' });
  },

  async 'is not exceeded by simultaneous claims'(limits) {
    await limits.limitQueue({ rate: { max: 5, perMs: HOUR_MS } });
    await limits.add(numbered('j', 20));
    const claims = await Promise.all([1, 2, 3, 4].map((number) => limits.claim({ limit: 10, worker: `w${number}` })));
    expect(claims.join(' ').match(/j\d+/g)).toHaveLength(5);
  },

  async 'ignores starts from before it was set, and applies to later ones when it changes'(limits) {
    await limits.limitQueue({ concurrency: 100 });
    await limits.add(numbered('j', 9));
    await limits.claim({ limit: 2 });
    await limits.limitQueue({ rate: { max: 2, perMs: HOUR_MS } });
    expect(await limits.claim()).toBe('j3 j4');
    await limits.limitQueue({ rate: { max: 3, perMs: HOUR_MS } });
    expect(await limits.claim()).toBe('j5');
    await limits.limitQueue({ rate: { max: 3, perMs: 100 } });
    expect(await limits.next({ limit: 1 })).toBe('j6');
  },

  async 'of a group skips that group, whose cheaper jobs do not overtake'(limits) {
    await limits.limitGroups({ rate: { max: 10, perMs: HOUR_MS } });
    await limits.add('A1 A2', { cost: 6 });
    await limits.add('A3 B1');
    await limits.add('j1 j2', { cost: 10 });
    expect(await limits.claimSorted()).toBe('A1 B1 j1 j2');
    expect(await limits.claim()).toBe('');
  },

  async 'of a queue stops all groups at a job that does not fit, whose group keeps its turn'(limits) {
    await limits.limitQueue({ rate: { max: 5, perMs: HOUR_MS } });
    await limits.add('A1 A2');
    await limits.add('B1', { cost: 5 });
    await limits.add('C1');
    expect([await limits.claim(), await limits.claim()]).toEqual(['A1', '']);
    await limits.limitQueue({ rate: { max: 7, perMs: HOUR_MS } });
    expect(await limits.claim()).toBe('B1 C1');
  },

  async 'is used in all scopes of a job or in none'(limits) {
    await limits.limitQueue({ rate: { max: 2, perMs: HOUR_MS } });
    await limits.limitGroups({ rate: ONE_AN_HOUR });
    await limits.add('A1 A2 B1 C1');
    expect([await limits.claim(), await limits.claim()]).toEqual(['A1 B1', '']);
    const { usage } = await limits.store.limitUsage([MAIL, groupScope('A'), groupScope('B'), groupScope('C')]);
    expect(usage.map(({ starts }) => startedCost(starts))).toEqual([2, 1, 1, 0]);
  },

  async 'remembers the starts of a group that has no jobs left'(limits) {
    await limits.limitGroups({ rate: { max: 1, perMs: 1000 } });
    await limits.add('A1');
    await limits.drain();
    await limits.add('A2');
    await limits.next();
    await limits.expectStarts(['A1', 'A2'], [0, 1000]);
  },

  async 'treats starts in the future as made now after the clock is set back'(limits, fixture) {
    await limits.limitQueue({ rate: { max: 1, perMs: 1000 } });
    await limits.add('j1 j2');
    expect(await limits.claim()).toBe('j1');
    await fixture.setWall(-HOUR_MS);
    const setBackMs = fixture.clock.now();
    expect(await limits.claim()).toBe('');
    await limits.expectStarts(await limits.start(1), [1000], setBackMs);
  },
});
