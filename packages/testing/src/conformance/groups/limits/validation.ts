import { InvalidArgumentError, InvalidJobError } from '@holdfast/contract';
import { compareKeys, LIMITS_NAMESPACE, STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { refOf, untyped } from '../../fixture.js';
import { NAMES } from '../store/hostile-values.js';
import { DEBOUNCE } from './debounce.js';
import { groupScope, HOUR_MS, limitTests, MAIL, ONE_AN_HOUR } from './limit-fixture.js';

const GROUPS = [...NAMES, 'group/4/mail/a', 'g'.repeat(STORE_LIMITS.groupBytesMax), '\uffff', '\u{10000}'].filter(
  (group, index, all) => all.indexOf(group) === index,
);

/** Invalid jobs, each with the field that the error must name. */
const BAD_JOBS: readonly (readonly [string, unknown])[] = [
  ...['', 7, null, 'ä'.repeat(128), 'a\ud800'].map((group) => ['group', { group }] as const),
  ...[0, -1, 1.5, '1', null, 2 ** 32].map((cost) => ['cost', { cost }] as const),
  ['dedupe.delayMsMax', { dedupe: { ...DEBOUNCE, delayMsMax: -1 } }],
  ['dedupe.delayMsMax', { dedupe: { key: 'k', delayMsMax: 1000 } }],
  ['dedupe.forMs', { dedupe: { ...DEBOUNCE, forMs: 1000 } }],
];

export const limitValidationRules = limitTests({
  async 'rejects an invalid group, cost or debounce, and stores no job of the call'(limits, fixture) {
    for (const [field, job] of BAD_JOBS) {
      const error = await fixture.enqueue({}, untyped(job)).catch((thrown: unknown) => thrown);
      expect(error, field).toBeInstanceOf(InvalidJobError);
      expect(error).toMatchObject({ index: 1, field });
    }
    expect(await limits.claim()).toBe('');
  },

  async 'rejects invalid settings, and applies no write of the commit'(limits) {
    const valid = { namespace: LIMITS_NAMESPACE, key: 'groups/mail', value: '{"declared":{"concurrency":1}}' };
    const values = [
      '{',
      '{"declared":{"concurrency":0}}',
      '{"declared":{"concurency":1}}',
      '{"declared":{"rate":{"max":1,"perMs":0}}}',
    ];
    for (const write of [{ key: 'nonsense' }, ...values.map((value) => ({ key: 'queue/mail', value }))]) {
      await expect(limits.store.commit({ writes: [valid, { ...valid, ...write }] })).rejects.toThrow(
        InvalidArgumentError,
      );
    }
    await limits.add('A1 A2');
    expect(await limits.claim()).toBe('A1 A2');
  },

  async 'ignores the settings of a commit that conflicts, and those in other namespaces'(limits) {
    const write = { namespace: LIMITS_NAMESPACE, key: 'queue/mail', value: '{"declared":{"concurrency":1}}' };
    const other = { ...write, namespace: 'notes' };
    await limits.store.commit({ writes: [other] });
    expect(await limits.store.commit({ writes: [write, { ...other, ifVersion: null }] })).toEqual({
      outcome: 'conflict',
    });
    await limits.add('j1 j2');
    expect(await limits.claim()).toBe('j1 j2');
  },

  async 'rejects an invalid hold, and releases no job of the call'(limits, fixture) {
    await limits.add('j1 j2');
    await limits.claim();
    for (const hold of [
      null,
      5,
      {},
      { forMs: -1 },
      { forMs: '1' },
      { forMs: 1, limiter: '' },
      { forMs: 1, group: 'A' },
    ]) {
      const items = [refOf(limits.lease('j1')), { ...refOf(limits.lease('j2')), hold }];
      await expect(limits.store.release(untyped(items)), JSON.stringify(hold)).rejects.toThrow(InvalidArgumentError);
    }
    expect(await fixture.state(limits.id('j1'))).toBe('leased');
  },

  async 'rejects invalid scopes, requests and filters'({ store }) {
    const scopes = [
      undefined,
      { kind: 'groups', queue: 'mail' },
      { kind: 'group', queue: 'mail' },
      { kind: 'queue', queue: '' },
    ];
    const requests = [{ queue: '' }, { limit: 0 }, { limit: 201 }, { prefix: 7 }, { heldByDeadJob: 'yes' }];
    const calls = [
      ...scopes.flatMap((scope) => [() => store.limitUsage([untyped(scope)]), () => store.clearHold(untyped(scope))]),
      ...requests.map((request) => () => store.groups(untyped({ queue: 'mail', limit: 1, ...request }))),
      () => store.limitUsage(untyped(MAIL)),
      () => store.limitUsage(Array(STORE_LIMITS.usageScopesMax + 1).fill(MAIL)),
      () => store.browse({ group: untyped(7) }, { limit: 1 }),
    ];
    for (const [index, call] of calls.entries())
      await expect(call(), `call ${index}`).rejects.toThrow(InvalidArgumentError);
  },

  async 'accepts the largest amounts'(limits, fixture) {
    const max = STORE_LIMITS.limitAmountMax;
    await limits.limitQueue({ concurrency: max, rate: { max, perMs: STORE_LIMITS.delayMsMax } });
    await limits.add('A1 A2', { cost: max });
    expect(await limits.claim()).toBe('A1');
    expect(await fixture.job(limits.id('A1'))).toMatchObject({ cost: max });
    expect((await limits.usage(MAIL)).starts[1]).toBe(max);
    const scopes = Array.from({ length: STORE_LIMITS.usageScopesMax }, (_, index) => groupScope(String(index)));
    expect((await limits.store.limitUsage(scopes)).usage).toHaveLength(scopes.length);
  },

  async 'keeps groups apart whose keys differ in anything'(limits, fixture) {
    await limits.limitGroups({ concurrency: 1, rate: ONE_AN_HOUR });
    await fixture.enqueue(...[...GROUPS, ...GROUPS].map((group) => ({ group })));
    const leased = await fixture.claim({ limit: 200, leaseMs: HOUR_MS });
    expect(leased.map(({ group }) => group).sort()).toEqual(GROUPS.toSorted());
    const { groups } = await limits.store.groups({ queue: 'mail', limit: 200 });
    expect(groups).toMatchObject(GROUPS.toSorted(compareKeys).map((group) => ({ group, waiting: 1, leased: 1 })));
    const { usage } = await limits.store.limitUsage(GROUPS.map((group) => groupScope(group)));
    expect(usage.map(({ leased, starts }) => [leased, starts[1]])).toEqual(GROUPS.map(() => [1, 1]));
    for (const group of GROUPS)
      expect((await limits.store.browse({ group }, { limit: 5 })).rows, group).toMatchObject([{ group }, { group }]);
  },

  async 'applies settings and holds to exactly the group that they name'(limits, fixture) {
    await fixture.enqueue(...GROUPS.map((group) => ({ group })));
    const isStopped = (group: string | undefined) => GROUPS.indexOf(group ?? '') % 2 === 0;
    const claimGroups = async () =>
      (await fixture.claim({ limit: 200, leaseMs: HOUR_MS })).map(({ group }) => group).sort();
    const leased = await fixture.claim({ limit: 200, leaseMs: HOUR_MS });
    await limits.store.release(
      leased.map((job) => ({ ...refOf(job), ...(isStopped(job.group) && { hold: { forMs: HOUR_MS } }) })),
    );
    expect(await claimGroups()).toEqual(GROUPS.filter((group) => !isStopped(group)).sort());
    for (const group of GROUPS.filter(isStopped)) {
      expect(await limits.store.clearHold(groupScope(group)), group).toBe(true);
      await limits.pauseGroup(group);
    }
    await fixture.enqueue(...GROUPS.map((group) => ({ group })));
    expect(await claimGroups()).toEqual(GROUPS.filter((group) => !isStopped(group)).sort());
  },

  async 'does not confuse queues, groups and limiters whose names run together'(limits) {
    const limiter = 'a/b\u0000é😀';
    await limits.set(groupScope('b/c', 'a'), { override: { limits: { concurrency: 1 }, atMs: 0, actor: 'olga' } });
    await limits.set({ kind: 'limiter', limiter }, { declared: { concurrency: 1, perGroup: true } });
    await limits.limitQueue({ limiters: [limiter] }, limiter);
    await limits.add('j1 j2', { queue: 'a', group: 'b/c' });
    await limits.add('k1 k2', { queue: 'a/b', group: 'c' });
    await limits.add('l1 l2', { queue: limiter, group: limiter });
    expect(await limits.claimSorted({ queues: ['a', 'a/b', limiter] })).toBe('j1 k1 k2 l1');
  },
});
