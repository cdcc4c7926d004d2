import type { GroupsRequest } from '@holdfast/contract';
import { startedCost } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { BY, CRM, groupScope, HOUR_MS, type LimitFixture, limitTests, MAIL } from './limit-fixture.js';

const UNUSED = { leased: 0, starts: [] };

async function groupKeys(limits: LimitFixture, request: Partial<GroupsRequest> = {}): Promise<string[]> {
  return (await limits.store.groups({ queue: 'mail', limit: 200, ...request })).groups.map(({ group }) => group);
}

export const groupFieldRules = limitTests({
  async 'appear on leases, rows and details, unless they are the defaults'(limits, fixture) {
    await limits.add('A1', { cost: 3 });
    await limits.add('j1', { cost: 1 });
    await limits.claim();
    expect(limits.lease('A1').group).toBe('A');
    expect(await fixture.job(limits.id('A1'))).toMatchObject({ group: 'A', cost: 3 });
    const { rows } = await limits.store.browse({}, { limit: 5 });
    expect(rows[1]).toMatchObject({ group: 'A' });
    const plain = await fixture.job(limits.id('j1'));
    for (const job of [limits.lease('j1'), rows[0], plain]) expect(job).not.toHaveProperty('group');
    expect(plain).not.toHaveProperty('cost');
  },

  async 'are kept by a redrive, a transfer and a clone'(limits, fixture) {
    const id = await fixture.dead({ group: 'A', cost: 3 });
    await limits.store.redrive({ ids: [id] }, BY);
    await limits.transferToPrint({ ids: [id] });
    const clone = await limits.store.clone(id, BY);
    for (const job of [id, clone?.id ?? ''])
      expect(await fixture.job(job)).toMatchObject({ queue: 'print', group: 'A', cost: 3 });
  },

  async 'are those of the new job after a replacement'(limits, fixture) {
    const dedupe = { key: 'k', onConflict: 'replace' } as const;
    await limits.pauseGroup('A');
    await limits.add('A1', { dedupe, cost: 3 });
    await limits.add('j1', { dedupe, cost: 2 });
    expect([await limits.claim(), await groupKeys(limits)]).toEqual(['j1', []]);
    expect(await fixture.job(limits.id('A1'))).toMatchObject({ cost: 2 });
  },

  async 'select jobs by their exact group in browse, plan and planned actions'(limits, fixture) {
    await limits.add('A1 B1 A2 j1');
    await limits.add('other', { group: 'AA' });
    const all = { queue: 'mail', group: 'A', state: 'ready' } as const;
    const { rows, scan } = await limits.store.browse(all, { limit: 10 });
    expect([rows.map(({ id }) => id), scan?.exhausted]).toEqual([limits.select('A2 A1').ids, true]);
    const { asOf, matched } = await limits.store.plan({ all });
    expect(matched).toEqual({ value: 2, relation: 'exact' });
    expect(await limits.store.cancel({ all, asOf, limit: 10 }, BY)).toMatchObject({ done: 2 });
    expect(await fixture.claimedIds()).toHaveLength(3);
    expect((await limits.store.browse({ group: 'A', state: 'cancelled' }, { limit: 10 })).rows).toHaveLength(2);
    expect((await limits.store.browse({ group: 'unknown' }, { limit: 10 })).rows).toEqual([]);
  },
});

export const limitUsageRules = limitTests({
  async 'reports nothing for unknown scopes'(limits) {
    const { usage } = await limits.store.limitUsage([MAIL, groupScope('A'), CRM, { ...CRM, group: 'A' }]);
    expect(usage).toEqual([UNUSED, UNUSED, UNUSED, UNUSED]);
    expect((await limits.store.limitUsage([])).usage).toEqual([]);
  },

  async 'counts leases and names the oldest, in input order'(limits, fixture) {
    await limits.share({ concurrency: 10 });
    for (const [label, queue] of [
      ['B1', 'print'],
      ['j1', 'mail'],
      ['A1', 'mail'],
      ['A2', 'print'],
      ['A3', 'other'],
    ] as const) {
      await limits.add(label, { queue });
      await limits.claim({ queues: [queue] });
      await fixture.time.advance(5);
    }
    const { usage } = await limits.store.limitUsage([CRM, groupScope('A'), MAIL, groupScope('A', 'other'), MAIL]);
    const expected = [
      [4, 'B1'],
      [1, 'A1'],
      [2, 'j1'],
      [1, 'A3'],
      [2, 'j1'],
    ] as const;
    expect(usage).toMatchObject(
      expected.map(([leased, label]) => ({ leased, oldestLease: limits.id(label), starts: [] })),
    );
    await limits.set(CRM, { declared: { perGroup: true } });
    expect(await limits.usage({ ...CRM, group: 'A' })).toEqual({ leased: 2, oldestLease: limits.id('A1'), starts: [] });
  },

  async 'lists the starts that count, and none once the rate is removed'(limits) {
    await limits.limitQueue({ rate: { max: 10, perMs: HOUR_MS } });
    await limits.add('j1 j2', { cost: 3 });
    await limits.claim();
    expect((await limits.usage(MAIL)).starts).toEqual([await limits.startedAt('j1'), 6]);
    await limits.limitQueue({});
    expect((await limits.usage(MAIL)).starts).toEqual([]);
  },

  async 'omits starts and holds that have ended'(limits, fixture) {
    await limits.limitGroups({ rate: { max: 10, perMs: 200 } });
    await limits.add('A1');
    await limits.claim();
    await limits.hold(limits.lease('A1'), { forMs: 200 });
    await fixture.time.advance(200 + fixture.time.graceMs);
    const usage = await limits.usage(groupScope('A'));
    expect([startedCost(usage.starts), usage.heldUntilMs]).toEqual([0, undefined]);
    expect(await limits.store.clearHold(groupScope('A'))).toBe(false);
  },

  async 'names the first unfinished job of a group, also if it is not ordered'(limits, fixture) {
    await limits.add('A1 A2', { priority: 5 });
    await limits.add('A3', { delayMs: HOUR_MS });
    await limits.add('A4', { priority: 0 });
    const head = async () => (await limits.usage(groupScope('A'))).head;
    const { id, enqueuedAtMs } = await fixture.job(limits.id('A1'));
    expect(await head()).toEqual({ id, state: 'ready', enqueuedAtMs });
    await limits.claim();
    await fixture.fail(limits.lease('A1'), 'dead');
    expect(await head()).toMatchObject({ id: limits.id('A2'), state: 'leased' });
    await limits.ack('A2');
    expect(await head()).toMatchObject({ id: limits.id('A3'), state: 'scheduled' });
  },
});

export const groupListRules = limitTests({
  async 'lists groups with unfinished jobs by backlog, then by key'(limits, fixture) {
    await limits.add('D1 E1');
    await limits.claim();
    await limits.ack('E1');
    await limits.add('C1 B1 A1 j1');
    await limits.add('C2', { delayMs: HOUR_MS });
    await limits.add('F1', { queue: 'print' });
    const head = async (label: string) => {
      const { id, state, enqueuedAtMs } = await fixture.job(limits.id(label));
      return { id, state, enqueuedAtMs };
    };
    expect(await limits.store.groups({ queue: 'mail', limit: 10 })).toEqual({
      groups: [
        { group: 'C', waiting: 2, leased: 0, head: await head('C1') },
        { group: 'A', waiting: 1, leased: 0, head: await head('A1') },
        { group: 'B', waiting: 1, leased: 0, head: await head('B1') },
        { group: 'D', waiting: 0, leased: 1, head: await head('D1') },
      ],
      total: { value: 4, relation: 'exact' },
    });
    expect(await limits.store.groups({ queue: 'mail', limit: 1 })).toMatchObject({
      groups: [{ group: 'C' }],
      total: { value: 4 },
    });
    expect(await limits.store.groups({ queue: 'unknown', limit: 1 })).toEqual({
      groups: [],
      total: { value: 0, relation: 'exact' },
    });
  },

  async 'takes a prefix literally'(limits, fixture) {
    await fixture.enqueue(...['a%', 'a%b', 'a_', 'ab', 'A%', 'a\\', 'é', 'éa'].map((group) => ({ group })));
    const expected = { 'a%': ['a%', 'a%b'], a_: ['a_'], 'a\\': ['a\\'], é: ['é', 'éa'], e: [] };
    for (const [prefix, keys] of Object.entries(expected))
      expect(await groupKeys(limits, { prefix }), prefix).toEqual(keys);
  },

  async 'finds the groups that a dead job holds'(limits, fixture) {
    await limits.limitGroups({ ordered: true });
    await limits.add('A1 B1 B2 C1');
    await limits.claim();
    for (const label of ['A1', 'B1']) await fixture.fail(limits.lease(label), 'dead');
    expect(await limits.store.groups({ queue: 'mail', limit: 10, heldByDeadJob: true })).toMatchObject({
      groups: [
        { group: 'B', waiting: 1, leased: 0, head: { id: limits.id('B1'), state: 'dead' } },
        { group: 'A', waiting: 0, leased: 0, head: { id: limits.id('A1'), state: 'dead' } },
      ],
      total: { value: 2 },
    });
    await limits.limitGroups({ ordered: true, onDead: 'continue' });
    expect([await groupKeys(limits, { heldByDeadJob: true }), await groupKeys(limits)]).toEqual([[], ['B', 'C']]);
  },
});
