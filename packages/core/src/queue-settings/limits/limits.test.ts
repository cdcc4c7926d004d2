import { InvalidArgumentError } from '@holdfast/contract';
import { LIMITS_NAMESPACE } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { BY, setUp } from '../../../test/limits/limit-fixture.js';
import { Queue } from '../../producer/queue.js';
import { Limits } from './limits.js';

const RATE = { max: 2, perMs: 1000 };
const CRM = { kind: 'limiter', limiter: 'crm' } as const;

async function storedKeys({ store }: ReturnType<typeof setUp>): Promise<string[]> {
  const { entries } = await store.entries!({ namespace: LIMITS_NAMESPACE, prefix: '', limit: 1000 });
  return entries.map(({ key }) => key);
}

describe('declare', () => {
  it('writes only what differs', async () => {
    const { limits, faults } = setUp();
    await limits.declare({ limiters: { crm: {} }, queues: { sync: { limits: {} }, mail: {} } });
    expect(faults.callsTo('commit')).toEqual([]);
    await limits.declare({ queues: { sync: { limits: { concurrency: 1, rate: RATE }, groups: { weight: 2 } } } });
    await limits.declare({ queues: { sync: { limits: { rate: RATE, concurrency: 1 }, groups: { weight: 3 } } } });
    expect(faults.callsTo('commit').map(([{ writes }]) => writes.length)).toEqual([2, 1]);
  });

  it('keeps omitted parts and overrides, and clears empty parts', async () => {
    const fixture = setUp();
    const { limits, queue } = fixture;
    await limits.declare({ queues: { sync: { limits: { concurrency: 5, rate: RATE }, groups: { ordered: true } } } });
    await queue.setLimits({ concurrency: 1 }, BY);
    await limits.declare({ queues: { sync: { limits: {} } } });
    expect(await limits.declared('sync')).toEqual({ groups: { ordered: true } });
    expect((await queue.limits()).queue.limits).toEqual({ concurrency: 1 });
    await queue.setLimits(null);
    expect(await storedKeys(fixture)).toEqual(['groups/sync']);
  });

  it.each([
    [
      { queues: { sync: { limits: { limiters: ['crn'] } } } },
      /limiters\[0\] must be .* received 'crn'.* The limiters are crm\./,
    ],
    [
      { queues: { sync: { limits: { rate: { max: 1, perMs: 0 } } } } },
      /queues\.sync\.limits\.rate\.perMs must be .* received 0/,
    ],
    [{ queues: { sync: { groups: { concurency: 1 } } } }, /queues\.sync\.groups\.concurency is unknown/],
    [{ queues: { sync: { concurrency: 1 } } }, /queues\.sync\.concurrency is unknown/],
    [{ limiters: { crm: { rate: { max: 0, perMs: 1 } } } }, /limiters\.crm\.rate\.max must be .* received 0/],
  ])('rejects %j before it writes', async (declaration, message) => {
    const fixture = setUp();
    await expect(fixture.limits.declare({ limiters: { crm: { rate: RATE } }, ...declaration })).rejects.toThrow(
      message,
    );
    expect(await storedKeys(fixture)).toEqual([]);
  });

  it('stores more queues than one commit can hold', async () => {
    const { limits } = setUp();
    const queues = Array.from({ length: 1001 }, (_, index) => [`q${index}`, { limits: { concurrency: index + 1 } }]);
    await limits.declare({ queues: Object.fromEntries(queues) });
    expect(await limits.declared('q1000')).toEqual({ limits: { concurrency: 1001 } });
  });
});

describe('an override', () => {
  it('replaces single fields, holds from the next claim, and records who set it', async () => {
    const { limits, queue, claim } = setUp();
    await limits.declare({ queues: { sync: { limits: { concurrency: 1, rate: RATE } } } });
    await queue.enqueueMany(Array.from({ length: 9 }, () => ({ name: 'push', payload: null })));
    expect(await queue.setLimits({ concurrency: null }, BY)).toBe(true);
    expect(await queue.setLimits({ concurrency: null })).toBe(false);
    expect(await claim()).toHaveLength(2);
    expect((await queue.limits()).queue).toEqual({
      declared: { concurrency: 1, rate: RATE },
      override: { limits: { concurrency: null }, ...BY, atMs: 0 },
      limits: { concurrency: null, rate: RATE },
      use: { leased: 2, started: 2, nextStartAtMs: 1000 },
    });
    expect([await queue.setLimits(null), await queue.setLimits(null)]).toEqual([true, false]);
  });

  it('is not lost to a concurrent change of the same group', async () => {
    const { queue } = setUp();
    await Promise.all([queue.setGroupLimits('a', { weight: 3 }), queue.pauseGroup('a')]);
    expect((await queue.groups()).groups).toMatchObject([{ limits: { weight: 3 }, paused: { actor: 'application' } }]);
  });

  it('needs a limiter that is declared or listed', async () => {
    const { limits, queue } = setUp();
    await expect(limits.set(CRM, { rate: RATE }, BY)).rejects.toThrow(
      /target\.limiter must be .* received 'crm'.*There are none/,
    );
    await limits.declare({ limiters: { crm: {} }, queues: { sync: { limits: { limiters: ['crm'] } } } });
    await limits.set(CRM, { rate: RATE }, BY);
    expect((await queue.limits()).limiters).toMatchObject([
      { name: 'crm', limits: { rate: RATE }, use: { leased: 0 } },
    ]);
  });

  it('is rejected if it could have no effect', async () => {
    const { limits, queue } = setUp();
    await limits.declare({ queues: { sync: { groups: { ordered: true } } } });
    await expect(queue.setGroupLimits('a', { concurrency: 2 })).rejects.toThrow('for ordered groups');
    await expect(queue.setLimits({ weight: 2 })).rejects.toThrow('weight is unknown');
    await expect(queue.setGroupLimits('a')).rejects.toThrow(InvalidArgumentError);
  });
});

describe('the pause of a group', () => {
  it('stops only that group, and keeps its start when it is repeated', async () => {
    const { queue, clock, claim } = setUp();
    await queue.pauseGroup('a', BY);
    await queue.enqueueMany(['a', 'b'].map((group) => ({ name: 'push', payload: null, group })));
    await clock.advance(10);
    expect(await queue.pauseGroup('a', { forMs: 50 })).toEqual({ sinceMs: 0, untilMs: 60, actor: 'application' });
    expect(await claim()).toMatchObject([{ group: 'b' }]);
    expect([await queue.resumeGroup('a'), await queue.resumeGroup('a')]).toEqual([true, false]);
    expect(await claim()).toMatchObject([{ group: 'a' }]);
  });

  it('is rejected with a misspelt duration, instead of lasting forever', async () => {
    const { queue, store } = setUp();
    const misspelt: object = { durationMs: 50 };
    const message = /durationMs is unknown.*forMs/;
    await expect(queue.pauseGroup('a', misspelt)).rejects.toThrow(message);
    await expect(queue.pauseGroup('a', BY, misspelt)).rejects.toThrow(message);
    await expect(new Limits(store).pauseGroup(queue.name, 'a', BY, misspelt)).rejects.toThrow(message);
    expect((await queue.groups()).groups).toEqual([]);
  });

  it('leaves nothing behind after it has ended', async () => {
    const fixture = setUp();
    const { queue, clock } = fixture;
    await queue.setGroupLimits('b', { weight: 2 });
    for (const group of ['a', 'b']) await queue.pauseGroup(group, BY, { forMs: 50 });
    await clock.advance(50);
    expect(await queue.resumeGroup('a')).toBe(false);
    expect((await queue.groups()).groups.map(({ group, paused }) => [group, paused])).toEqual([['b', undefined]]);
    await queue.setLimits({ concurrency: 1 });
    expect(await storedKeys(fixture)).toEqual(['group/4/sync/b', 'queue/sync']);
  });
});

it('lists groups by backlog, and then those that have only settings', async () => {
  const { limits, queue, claim } = setUp();
  await limits.declare({ queues: { sync: { groups: { concurrency: 1 } } } });
  await queue.enqueueMany([...'abbbcc'].map((group) => ({ name: 'push', payload: null, group })));
  for (const group of ['a', 'idle']) await queue.setGroupLimits(group, { weight: 2 });
  await claim();
  expect((await queue.groups()).groups).toMatchObject([
    { group: 'b', waiting: 2, limits: { concurrency: 1 }, use: { leased: 1 } },
    { group: 'c', waiting: 1 },
    { group: 'a', waiting: 0, leased: 1, limits: { concurrency: 1, weight: 2 } },
    { group: 'idle', waiting: 0, leased: 0 },
  ]);
  expect(await queue.groups({ limit: 1 })).toMatchObject({ groups: [{ group: 'b' }], total: { value: 4 } });
  expect(await queue.groups({ prefix: 'i' })).toMatchObject({ groups: [{ group: 'idle' }], total: { value: 1 } });
  expect(await queue.groups({ heldByDeadJob: true })).toMatchObject({ groups: [], total: { value: 0 } });
});

it('can list held and paused groups before any number of larger or configured ones', async () => {
  const { store, limits, queue, claim } = setUp();
  await limits.declare({ queues: { sync: { groups: { ordered: true } } } });
  await queue.enqueue('push', null, { group: 'held', maxAttempts: 1 });
  const error = { class: 'Error', message: 'no' };
  const then = 'backoff';
  await store.fail((await claim()).map(({ id, token }) => ({ id, token, error, then })));
  const larger = Array.from({ length: 210 }, (_, index) => `t${index}`);
  await queue.enqueueMany(
    ['t', 't', ...larger, ...larger, ...larger].map((group) => ({ name: 'push', payload: null, group })),
  );
  for (const group of larger) await queue.setGroupLimits(group, { weight: 2 });
  for (const group of ['held', 't', 'vacant']) await queue.pauseGroup(group);
  expect(await limits.groups({ queue: 'sync', limit: 4 }, { stoppedFirst: true })).toMatchObject({
    groups: [
      { group: 'held', head: { state: 'dead' } },
      { group: 't', waiting: 2, paused: { actor: 'application' } },
      { group: 'vacant', waiting: 0, paused: { actor: 'application' } },
      { group: 't0', waiting: 3 },
    ],
    total: { value: 213 },
  });
});

describe('explain', () => {
  const scope = { kind: 'group', queue: 'sync', group: 'a' };

  it('names every limit that a ready job waits for, and counts its cost', async () => {
    const { limits, queue, store, claim } = setUp();
    const queues = { sync: { limits: { concurrency: 1, limiters: ['crm'] }, groups: { ordered: true } } };
    await limits.declare({ limiters: { crm: { rate: RATE, perGroup: true } }, queues });
    const [first, second] = await queue.enqueueMany(
      [1, 2].map((cost) => ({ name: 'n', payload: 0, group: 'a', cost })),
    );
    await claim();
    await queue.pauseGroup('a', BY);
    expect(await limits.explain((await store.job(second!.id))!)).toEqual([
      { kind: 'groupPaused', scope, sinceMs: 0, ...BY },
      { kind: 'behindInGroup', scope, jobId: first!.id, jobState: 'leased' },
      { kind: 'concurrencyFull', scope: { kind: 'queue', queue: 'sync' }, concurrency: 1, leased: 1, jobId: first!.id },
      { kind: 'rateLimited', scope: { ...CRM, group: 'a' }, untilMs: 1000, rate: RATE },
    ]);
    expect(await limits.explain((await store.job(first!.id))!)).toEqual([]);
  });

  it('names a hold only for the jobs that are due before it ends', async () => {
    const { limits, queue, store, claim } = setUp();
    const jobs = await queue.enqueueMany(
      [0, 499, 500].map((delayMs) => ({ name: 'n', payload: 0, group: 'a', delayMs })),
    );
    const [{ id, token }] = await claim();
    await store.release([{ id, token, hold: { forMs: 500 } }]);
    const reasons = await Promise.all(jobs.map(async (job) => limits.explain((await store.job(job.id))!)));
    const held = [{ kind: 'rateLimited', scope, untilMs: 500 }];
    expect(reasons).toEqual([held, held, []]);
    expect(await limits.clearHold(scope)).toBe(true);
    expect(await claim()).toHaveLength(1);
  });
});

it('new Queue() rejects limits instead of ignoring them', () => {
  expect(() => new Queue('sync', { store: setUp().store, limits: { concurrency: 1 } })).toThrow('new Limits(store)');
});

it('the jobs of a schedule have its group and cost', async () => {
  const { queue } = setUp();
  await queue.schedule('push', { everyMs: 1000, group: 'a', cost: 3 });
  expect(await queue.job((await queue.runScheduleNow('push')).id)).toMatchObject({ group: 'a', cost: 3 });
  await expect(queue.schedule('push', { everyMs: 1000, group: '' })).rejects.toThrow(/^group /);
});
