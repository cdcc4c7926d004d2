import { InvalidArgumentError, type JobMark, type LeasedJob, type LeaseRef, type NewJob } from '@holdfast/contract';
import { expect } from 'vitest';
import { type Fixture, present, refOf, type TestGroup, untyped } from '../../fixture.js';
import { BY, groupScope, HOUR_MS, type LimitFixture, limitTests, PRINT } from './limit-fixture.js';

type Policy = NonNullable<NonNullable<NewJob['dedupe']>['onConflict']>;

const ORDERED = { ordered: true };
const KEYED = { dedupe: { key: 'k' } };
const DEBOUNCED = { dedupe: { key: 'k', onConflict: 'debounce' } } as const;
const WRITE = { namespace: 'steps', key: 'job', value: 'done' };

/** Like `limitTests`, and skips the tests if the store has no marks. */
function markTests(tests: Parameters<typeof limitTests>[0]): TestGroup {
  return Object.fromEntries(
    Object.entries(limitTests(tests)).map(([title, test]) => [
      title,
      (fixture) => {
        return test(fixture);
      },
    ]),
  );
}

async function mark(limits: LimitFixture, lease: LeaseRef, state: JobMark['state'] = 'working'): Promise<void> {
  const result = await limits.store.commit({ writes: [WRITE], mark: { ...refOf(lease), state } });
  expect(result.outcome).toBe('committed');
}

/** Marks a leased job, and releases it for longer than the test. */
async function interrupt(limits: LimitFixture, lease: LeaseRef, state?: JobMark['state']): Promise<void> {
  await mark(limits, lease, state);
  expect(await limits.store.release([{ ...refOf(lease), delayMs: HOUR_MS }])).toEqual(['ok']);
}

/** Leases an interrupted job again. It must be the only one that can start. */
async function resume(fixture: Fixture, { id }: LeaseRef, leaseMs = HOUR_MS): Promise<LeasedJob> {
  await fixture.store.runNow({ ids: [id] }, BY);
  const jobs = await fixture.claim({ leaseMs });
  expect(jobs).toMatchObject([{ id }]);
  return present(jobs[0]);
}

/** Enqueues the job `next` with a key. Returns the outcome, or `follower` if a suspended job was created. */
async function call(fixture: Fixture, onConflict: Policy, key = 'k'): Promise<string> {
  const { id, outcome } = present((await fixture.enqueue({ payload: 'next', dedupe: { key, onConflict } }))[0]);
  return outcome === 'created' && (await fixture.job(id)).suspended ? 'follower' : outcome;
}

/** Leaves A2 marked and interrupted in an ordered group, between A1 and A3, which are ready. */
async function overtake(limits: LimitFixture, job: Partial<NewJob> = {}): Promise<LeasedJob> {
  await limits.add('A1', { delayMs: HOUR_MS });
  await limits.add('A2', job);
  expect(await limits.claim()).toBe('A2');
  await interrupt(limits, limits.lease('A2'));
  await limits.limitGroups(ORDERED);
  await limits.add('A3');
  await limits.store.runNow(limits.select('A1'), BY);
  expect(await limits.claim()).toBe('');
  return limits.lease('A2');
}

/** Leaves a debounced job that died with a mark, and returns its selection. */
async function dieMarked(limits: LimitFixture, fixture: Fixture, job: Partial<NewJob> = {}, state?: JobMark['state']) {
  const lease = await fixture.leased({ ...DEBOUNCED, payload: 'first', ...job });
  await mark(limits, lease, state);
  await fixture.fail(lease, 'dead');
  return { ids: [lease.id] };
}

export const markRules = markTests({
  async 'is validated before anything is written'({ store }, fixture) {
    const valid = { ...refOf(await fixture.leased(KEYED)), state: 'working' };
    const changes = [{ id: 1 }, { token: undefined }, { state: 'done' }, { state: undefined }, { since: 1 }];
    for (const invalid of [null, 'working', ...changes.map((change) => ({ ...valid, ...change }))]) {
      await expect(store.commit({ writes: [WRITE], mark: untyped(invalid) })).rejects.toThrow(InvalidArgumentError);
    }
    expect((await store.entries({ namespace: WRITE.namespace, keys: [WRITE.key] })).entries).toEqual([]);
  },

  async 'is skipped without the current lease, while the rest of its commit applies'(limits, fixture) {
    const stale = await fixture.leased(KEYED);
    await fixture.release(stale);
    await mark(limits, stale);
    const current = await fixture.claimOne();
    for (const lease of [stale, { ...current, token: 'x' }, { ...current, id: 'x' }]) await mark(limits, lease);
    await fixture.release(current);
    expect(await call(fixture, 'runOnceMore')).toBe('duplicate');
    expect((await limits.store.entries({ namespace: WRITE.namespace, keys: [WRITE.key] })).entries).toHaveLength(1);
  },

  async 'is not applied by a commit that conflicts'({ store }, fixture) {
    const lease = refOf(await fixture.leased(KEYED));
    await store.commit({ writes: [WRITE] });
    const result = await store.commit({
      writes: [{ ...WRITE, ifVersion: null }],
      mark: { ...lease, state: 'working' },
    });
    expect(result.outcome).toBe('conflict');
    await fixture.release(lease);
    expect(await call(fixture, 'runOnceMore')).toBe('duplicate');
  },

  async 'is applied by a commit that changes no entry'({ store }, fixture) {
    const lease = refOf(await fixture.leased(KEYED));
    await store.commit({ writes: [{ ...WRITE, value: null }], mark: { ...lease, state: 'working' } });
    await fixture.release(lease);
    expect(await call(fixture, 'runOnceMore')).toBe('follower');
  },

  async 'does not affect a job without a key or an ordered group'(limits) {
    await limits.limitGroups({ concurrency: 1 });
    await limits.add('A1 A2 j1');
    expect(await limits.claimSorted()).toBe('A1 j1');
    await interrupt(limits, limits.lease('A1'));
    await mark(limits, limits.lease('j1'));
    await limits.ack('j1');
    expect(await limits.claim()).toBe('A2');
  },

  async 'survives restarts, as does its follower'(limits, fixture) {
    const lease = await overtake(limits, KEYED);
    await interrupt(limits, await fixture.leased({ dedupe: { key: 'w' } }), 'waiting');
    await fixture.reopen('closed');
    expect([await call(fixture, 'runOnceMore'), await call(fixture, 'debounce', 'w')]).toEqual([
      'follower',
      'replaced',
    ]);
    await fixture.reopen('killed');
    expect(await call(fixture, 'runOnceMore', 'w')).toBe('duplicate');
    expect(await limits.drain()).toBe('next');
    await fixture.ack(await resume(fixture, lease));
    expect((await limits.start(2)).sort()).toEqual(['A1', 'next']);
  },
});

export const markedGroupRules = markTests({
  async 'finishes a marked job before an earlier one, through a retry and a lost lease'(limits, fixture) {
    const lease = await overtake(limits, { maxAttempts: 5 });
    expect((await limits.store.groups({ queue: 'mail', limit: 1 })).groups).toMatchObject([{ head: { id: lease.id } }]);
    expect(await limits.usage(groupScope('A'))).toMatchObject({ head: { id: lease.id } });
    await fixture.fail(await resume(fixture, lease), HOUR_MS);
    expect(await limits.claim()).toBe('');
    await resume(fixture, lease, 100);
    expect(await limits.next()).toBe('A2');
    expect(await limits.next({}, () => limits.ack('A2'))).toBe('A1');
  },

  async 'finishes a waiting job before an earlier one that is redriven'(limits, fixture) {
    await limits.limitGroups({ ordered: true, onDead: 'continue' });
    const dead = await fixture.dead({ group: 'A', payload: 'A1' });
    const lease = await fixture.leased({ group: 'A' });
    await interrupt(limits, lease, 'waiting');
    // The dead job now holds the group and keeps its position, but the marked job still comes first.
    await limits.limitGroups(ORDERED);
    await fixture.release(await resume(fixture, lease), HOUR_MS);
    await limits.store.redrive({ ids: [dead] }, BY);
    expect(await limits.claim()).toBe('');
    await fixture.ack(await resume(fixture, lease));
    expect(await limits.claim()).toBe('A1');
  },

  async 'does not put a job without a key first when the lease of a gateway client expires'(limits, fixture) {
    await limits.limitGroups({ ordered: true, onDead: 'continue' });
    const dead = await fixture.dead({ group: 'A', payload: 'A1' });
    const leaseMs = 1000;
    const { id } = await fixture.leased({ group: 'A' }, { worker: 'sqs@client', leaseMs });
    await fixture.time.advance(leaseMs);
    await fixture.eventually(async () => expect(await fixture.state(id)).not.toBe('leased'));
    await limits.limitGroups(ORDERED);
    await limits.store.redrive({ ids: [dead] }, BY);
    expect(await limits.claim()).toBe('A1');
  },

  async 'finishes a marked job before an earlier one that lost its mark in a transfer'(limits, fixture) {
    await limits.limitGroups(ORDERED, 'print');
    const earlier = await fixture.leased({ group: 'A', payload: 'A1' });
    const later = await fixture.leased({ group: 'A', payload: 'A2', queue: 'print' });
    for (const lease of [earlier, later]) await interrupt(limits, lease);
    await limits.transferToPrint({ ids: [earlier.id] });
    await limits.store.runNow({ ids: [earlier.id] }, BY);
    expect(await limits.claim(PRINT)).toBe('');
    await limits.store.runNow({ ids: [later.id] }, BY);
    expect(await limits.drain(PRINT)).toBe('A2 A1');
  },

  async 'runs the jobs that were marked before it became ordered first, in their order'(limits, fixture) {
    await limits.add('A1 A2 A3 A4');
    await limits.claim();
    for (const label of ['A4', 'A2']) await mark(limits, limits.lease(label));
    for (const label of ['A1', 'A2', 'A3', 'A4']) await fixture.release(limits.lease(label));
    await limits.limitGroups(ORDERED);
    expect(await limits.drain()).toBe('A2 A4 A1 A3');
  },

  async 'keeps a marked job first when it is moved to the back'(limits) {
    const { id } = await overtake(limits);
    await limits.store.commit({ writes: [WRITE], moveToBack: [id] });
    await limits.store.runNow({ ids: [id] }, BY);
    expect(await limits.drain()).toBe('A2 A1 A3');
  },

  async 'returns a marked job to its position when it dies'(limits, fixture) {
    await fixture.fail(await resume(fixture, await overtake(limits)), 'dead');
    await limits.store.redrive(limits.select('A2'), BY);
    expect(await limits.drain()).toBe('A1 A2 A3');
  },

  async 'wakes a claim when the marked job is cancelled, removed, replaced or transferred'(limits) {
    const ends: [end: () => Promise<unknown>, rest: string][] = [
      [() => limits.store.cancel(limits.select('A2'), BY), 'A3'],
      [() => limits.store.remove(limits.select('A2'), BY), 'A3'],
      [() => limits.add('A4', { dedupe: { key: 'k', onConflict: 'replace' } }), 'A3 A4'],
      [() => limits.transferToPrint(limits.select('A2')), 'A3'],
    ];
    for (const [end, rest] of ends) {
      await limits.limitGroups({});
      await overtake(limits, KEYED);
      expect(await limits.next({}, end)).toBe('A1');
      await limits.ack('A1');
      expect(await limits.drain()).toBe(rest);
    }
  },
});

export const markedKeyRules = markTests({
  async 'resolves a conflict by the latest mark of a job that is not leased'(limits, fixture) {
    const expected = {
      working: { keep: 'duplicate', replace: 'replaced', runOnceMore: 'follower', debounce: 'follower' },
      waiting: { keep: 'duplicate', replace: 'replaced', runOnceMore: 'follower', debounce: 'replaced' },
    };
    for (const state of ['working', 'waiting'] as const) {
      for (const [policy, outcome] of Object.entries(expected[state])) {
        const key = `${policy} while ${state}`;
        const lease = await fixture.leased({ dedupe: { key } });
        await mark(limits, lease, state === 'working' ? 'waiting' : 'working');
        await interrupt(limits, lease, state);
        expect(await call(fixture, policy as Policy, key), key).toBe(outcome);
        expect(await limits.drain(), key).toBe(outcome === 'replaced' ? 'next' : '');
      }
    }
  },

  async 'ignores the mark of a leased job'(limits, fixture) {
    const expected = { keep: 'duplicate', replace: 'duplicate', debounce: 'follower', runOnceMore: 'created' };
    for (const [policy, outcome] of Object.entries(expected)) {
      await mark(limits, await fixture.leased({ dedupe: { key: policy } }), 'waiting');
      expect(await call(fixture, policy as Policy, policy), policy).toBe(outcome);
    }
  },

  async 'adds one follower, to which later calls apply'(limits, fixture) {
    const lease = await fixture.leased(KEYED);
    await interrupt(limits, lease, 'waiting');
    const policies = ['runOnceMore', 'runOnceMore', 'keep', 'debounce', 'replace'] as const;
    const results = await fixture.enqueue(...policies.map((onConflict) => ({ dedupe: { key: 'k', onConflict } })));
    const { id } = present(results[0]);
    const outcomes = ['created', 'duplicate', 'duplicate', 'replaced', 'replaced'];
    expect(results).toEqual(outcomes.map((outcome) => ({ id, state: 'scheduled', outcome })));
    expect(await fixture.job(id)).toMatchObject({ suspended: true, follows: lease.id });
  },

  async 'finds a marked job before its follower, whether it waits or runs'(limits, fixture) {
    const holder = () => fixture.store.keyHolder('mail', 'k');
    const lease = await fixture.leased(KEYED);
    const follower = await fixture.add(DEBOUNCED);
    expect(await holder()).toBe(follower);
    await interrupt(limits, lease, 'waiting');
    expect(await holder()).toBe(lease.id);
    const resumed = await resume(fixture, lease);
    expect(await holder()).toBe(lease.id);
    await fixture.ack(resumed);
    expect(await holder()).toBe(follower);
  },

  async 'treats a replacement as a job that has not started'(limits, fixture) {
    await interrupt(limits, await fixture.leased(KEYED));
    const policies = ['replace', 'runOnceMore'] as const;
    const results = await fixture.enqueue(...policies.map((onConflict) => ({ dedupe: { key: 'k', onConflict } })));
    expect(results).toMatchObject([{ outcome: 'replaced' }, { outcome: 'duplicate' }]);
    expect(await call(fixture, 'debounce')).toBe('replaced');
  },

  async 'keeps the mark and the follower through a release, a retry and a lost lease'(limits, fixture) {
    const lease = await fixture.leased({ ...KEYED, payload: 'first', maxAttempts: 5 });
    await interrupt(limits, lease);
    expect(await call(fixture, 'runOnceMore')).toBe('follower');
    await fixture.release(await resume(fixture, lease), HOUR_MS);
    await fixture.fail(await resume(fixture, lease), HOUR_MS);
    await resume(fixture, lease, 100);
    expect(await limits.next()).toBe('first');
    await fixture.release(limits.lease('first'));
    expect(await limits.store.remove({ all: { state: 'scheduled' } }, BY)).toMatchObject({ done: 1 });
    expect(await call(fixture, 'debounce')).toBe('follower');
  },

  async 'starts the follower when the marked job ends in any way'(limits, fixture) {
    const ends: ((lease: LeasedJob) => Promise<unknown>)[] = [
      async (lease) => fixture.ack(await resume(fixture, lease)),
      async (lease) => fixture.fail(await resume(fixture, lease), 'dead'),
      async (lease) => fixture.fail(await resume(fixture, lease), 'cancel'),
      (lease) => resume(fixture, lease, 100),
      ({ id }) => limits.store.cancel({ ids: [id] }, BY),
      ({ id }) => limits.store.remove({ ids: [id] }, BY),
      ({ id }) => limits.transferToPrint({ ids: [id] }),
    ];
    for (const end of ends) {
      const lease = await fixture.leased({ ...KEYED, maxAttempts: 1 });
      await interrupt(limits, lease);
      expect(await call(fixture, 'runOnceMore')).toBe('follower');
      await end(lease);
      expect(await limits.next()).toBe('next');
      await limits.ack('next');
    }
  },
});

export const markedRetryRules = markTests({
  async 'is still half done, through restarts and a second death'(limits, fixture) {
    const first = await dieMarked(limits, fixture, { maxAttempts: 1 });
    await fixture.reopen('closed');
    await limits.store.redrive(first, BY);
    const { id } = await fixture.claimOne({ leaseMs: 100 });
    await fixture.time.advance(100);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('dead'));
    await limits.store.redrive({ all: { state: 'dead' } }, BY);
    await fixture.reopen('killed');
    expect(await call(fixture, 'debounce')).toBe('follower');
    expect(await limits.claim()).toBe('first');
    expect(await limits.next({}, () => limits.ack('first'))).toBe('next');
  },

  async 'is replaced or superseded if it died as waiting'(limits, fixture) {
    await limits.store.redrive(await dieMarked(limits, fixture, {}, 'waiting'), BY);
    expect([await call(fixture, 'debounce'), await limits.drain()]).toEqual(['replaced', 'next']);
    const first = await dieMarked(limits, fixture, {}, 'waiting');
    await fixture.ack(await fixture.leased(DEBOUNCED));
    expect(await limits.store.redrive(first, BY)).toMatchObject({ done: 0 });
  },

  async 'is superseded if it died with the lease of a gateway client'(limits, fixture) {
    const leaseMs = 1000;
    const lease = await fixture.leased({ ...DEBOUNCED, maxAttempts: 1 }, { worker: 'sqs@client', leaseMs });
    await mark(limits, lease);
    await fixture.time.advance(leaseMs);
    await fixture.eventually(async () => expect(await fixture.state(lease.id)).toBe('dead'));
    await fixture.ack(await fixture.leased(DEBOUNCED));
    expect(await limits.store.redrive({ ids: [lease.id] }, BY)).toMatchObject({ done: 0 });
  },

  async 'finishes after a newer job only if it is retried on its own'(limits, fixture) {
    const first = await dieMarked(limits, fixture);
    const newer = await fixture.leased(DEBOUNCED);
    await fixture.ack(newer);
    const plan = await fixture.store.plan(first);
    const planned = [{ ...first, asOf: plan.asOf }];
    for (const bulk of [{ all: { state: 'dead' } } as const, { ids: [...first.ids, newer.id] }, ...planned]) {
      expect(await limits.store.redrive(bulk, BY)).toMatchObject({ done: 0, skipped: { dead: 1 } });
    }
    await limits.store.redrive(first, BY);
    expect(await limits.drain()).toBe('first');
  },

  async 'is listed as superseded in a plan, until the newer job is cancelled'(limits, fixture) {
    const { store } = fixture;
    const first = await dieMarked(limits, fixture);
    const ids = [...first.ids, await fixture.dead({ dedupe: { key: 'other' } })];
    expect(await store.plan({ ids })).not.toHaveProperty('superseded');
    const newer = await fixture.add(DEBOUNCED);
    expect((await store.plan({ ids })).superseded).toEqual(first.ids);
    await store.cancel({ ids: [newer] }, BY);
    expect(await store.plan({ ids })).not.toHaveProperty('superseded');
    await fixture.ack(await fixture.leased(DEBOUNCED));
    expect((await store.plan({ ids })).superseded).toEqual(first.ids);
  },

  async 'is skipped while another job holds its key, so that the two never overlap'(limits, fixture) {
    const retry = async (ids: string[]) => (await limits.store.redrive({ ids }, BY)).done;
    const { ids } = await dieMarked(limits, fixture);
    const newer = await fixture.add(DEBOUNCED);
    expect(await retry(ids)).toBe(0);
    const lease = await fixture.claimOne();
    expect(await retry(ids)).toBe(0);
    await fixture.fail(lease, 'dead');
    expect([await retry(ids), await retry([newer])]).toEqual([1, 0]);
    expect([await limits.drain(), await retry([newer])]).toEqual(['first', 1]);
  },

  async 'holds its ordered group while it is dead, and runs before a newer job'(limits, fixture) {
    await limits.limitGroups(ORDERED);
    await dieMarked(limits, fixture, { group: 'A' });
    await limits.add('A2', DEBOUNCED);
    expect(await limits.claim()).toBe('');
    await limits.store.redrive({ all: { state: 'dead' } }, BY);
    expect(await limits.drain()).toBe('first A2');
  },

  async 'rejoins a group that went on without it behind the job that has started'(limits, fixture) {
    await limits.limitGroups({ ordered: true, onDead: 'continue' });
    const first = await dieMarked(limits, fixture, { group: 'A' });
    const started = await fixture.leased({ group: 'A' });
    await interrupt(limits, started);
    await limits.add('A3');
    await limits.store.redrive(first, BY);
    expect([await call(fixture, 'debounce'), await limits.claim()]).toEqual(['follower', '']);
    await fixture.ack(await resume(fixture, started));
    expect(await limits.claim()).toBe('first');
  },
});
