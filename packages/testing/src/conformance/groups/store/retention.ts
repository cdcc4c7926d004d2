import type { LeasedJob, NewJob, RetentionOptions, RunMeta } from '@holdfast/contract';
import { RETENTION_NAMESPACE, retentionKey } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, refOf, SWEEP_MS, type TestGroup } from '../../fixture.js';

const BY = { actor: 'olga' };

/** Creates a finished job and returns its id. */
type End = (fixture: Fixture, job: Partial<NewJob>) => Promise<string>;

const ENDS: Readonly<Record<'completed' | 'cancelled' | 'dead', End>> = {
  async completed(fixture, job) {
    const leased = await fixture.leased(job);
    await fixture.ack(leased);
    return leased.id;
  },
  async cancelled(fixture, job) {
    const id = await fixture.add(job);
    await fixture.store.cancel({ ids: [id] }, BY);
    return id;
  },
  dead: (fixture, job) => fixture.dead(job),
};

const ALL = Object.entries(ENDS) as [keyof typeof ENDS, End][];

async function knownOf(fixture: Fixture, ids: readonly string[]): Promise<boolean[]> {
  const jobs = await Promise.all(ids.map((id) => fixture.store.job(id)));
  return jobs.map((job) => job !== undefined);
}

async function expectKeptUntil(fixture: Fixture, deadlineMs: number, id: string, state: string): Promise<void> {
  await fixture.justBefore(deadlineMs, async () => expect(await fixture.state(id)).toBe(state));
  await fixture.eventually(async () => expect(await fixture.state(id)).toBeUndefined(), 1000 + SWEEP_MS);
}

async function storeRetention(fixture: Fixture, queue: string | undefined, options: RetentionOptions | null) {
  const value = options && JSON.stringify(options);
  await fixture.store.commit({ writes: [{ namespace: RETENTION_NAMESPACE, key: retentionKey(queue), value }] });
}

export const retentionRules: TestGroup = {
  async 'retains the newest jobs up to the count limit of each queue and state'(fixture) {
    fixture.needsRetention();
    for (const [state, end] of ALL) {
      const ids: string[] = [];
      for (let count = 0; count < 4; count++) ids.push(await end(fixture, { queue: 'keeps two' }));
      await fixture.eventually(async () =>
        expect(await knownOf(fixture, ids), state).toEqual([false, false, true, true]),
      );
    }
    const { counts } = (await fixture.store.queues())[0] ?? {};
    expect(counts).toMatchObject({ completed: 2, cancelled: 2, dead: 2 });
    const other = await fixture.dead();
    expect(await fixture.state(other)).toBe('dead');
  },

  async 'reports keptUntilMs and deletes the job then'(fixture) {
    fixture.needsRetention();
    for (const [state, end] of ALL) {
      const deadlineMs = fixture.deadlineIn(1000);
      const id = await end(fixture, { queue: 'keeps a second' });
      const { keptUntilMs = 0, updatedAtMs } = await fixture.job(id);
      expect(keptUntilMs - updatedAtMs, state).toBeGreaterThanOrEqual(1000);
      expect(keptUntilMs - updatedAtMs, state).toBeLessThanOrEqual(1010);
      await expectKeptUntil(fixture, deadlineMs, id, state);
    }
  },

  async 'applies the stored retention of a queue, across restarts and until it is deleted'(fixture) {
    fixture.needsRetention();
    const [queue, three] = ['keeps two', { count: 3 }];
    await storeRetention(fixture, queue, { completed: three, cancelled: three, dead: three });
    const ids: string[] = [];
    for (const [, end] of ALL) for (let count = 0; count < 4; count++) ids.push(await end(fixture, { queue }));
    const expectKnown = (...known: boolean[]) =>
      fixture.eventually(async () => expect(await knownOf(fixture, ids)).toEqual(ALL.flatMap(() => known)));
    await expectKnown(false, true, true, true);
    await fixture.reopen('killed');
    await expectKnown(false, true, true, true);
    await storeRetention(fixture, queue, null);
    await expectKnown(false, false, true, true);
  },

  async 'applies a newly stored retention of the store to jobs that have finished'(fixture) {
    const ids: string[] = [];
    for (const [, end] of ALL) for (const payload of ['older', 'newer']) ids.push(await end(fixture, { payload }));
    await storeRetention(fixture, undefined, { completed: { count: 0 }, cancelled: { bytes: 5 }, dead: { count: 1 } });
    await fixture.eventually(async () =>
      expect(await knownOf(fixture, ids)).toEqual([false, false, false, true, false, true]),
    );
    await expect(storeRetention(fixture, undefined, { dead: { count: -1 } })).rejects.toThrow('dead.count');
  },

  async 'does not apply to unfinished jobs'(fixture) {
    fixture.needsRetention();
    const id = await fixture.add({ queue: 'keeps a second' });
    expect(await fixture.job(id)).not.toHaveProperty('keptUntilMs');
    await fixture.time.advance(1500);
    expect(await fixture.state(id)).toBe('ready');
    await fixture.claim({ queues: ['keeps a second'] });
    expect(await fixture.job(id)).not.toHaveProperty('keptUntilMs');
  },

  async 'enforces the byte limit on payloads and results'(fixture) {
    fixture.needsRetention();
    for (const [state, end] of ALL) {
      const ids: string[] = [];
      for (const payload of ['12345678', '123', '1234567']) {
        ids.push(await end(fixture, { queue: 'keeps ten bytes', payload }));
      }
      await fixture.eventually(async () => expect(await knownOf(fixture, ids), state).toEqual([false, true, true]));
    }
    const job = await fixture.leased({ queue: 'keeps ten bytes', payload: '' });
    await fixture.ack(job, '12345678901');
    await fixture.eventually(async () => expect(await fixture.state(job.id)).toBeUndefined());
  },

  async 'counts the noted size of steps and streams toward the byte limit, across restarts'(fixture) {
    fixture.needsRetention();
    const queue = 'keeps ten bytes';
    const ends: Readonly<Record<keyof typeof ENDS, (job: LeasedJob) => Promise<unknown>>> = {
      completed: (job) => fixture.ack(job),
      dead: (job) => fixture.fail(job, 'dead'),
      async cancelled({ id, token }) {
        await fixture.store.release([{ id, token, delayMs: 60_000 }]);
        await fixture.store.cancel({ ids: [id] }, BY);
      },
    };
    const endAll = async (runMeta: RunMeta): Promise<string[]> => {
      const ids: string[] = [];
      for (const end of Object.values(ends)) {
        const job = await fixture.leased({ queue, payload: '1' });
        await fixture.store.note([{ id: job.id, token: job.token, runMeta }]);
        await end(job);
        ids.push(job.id);
      }
      return ids;
    };
    const ids = [...(await endAll({ stepBytes: 1, streamBytes: 1 })), ...(await endAll({ stepBytes: 3 }))];
    await fixture.reopen('closed');
    ids.push(...(await endAll({ streamBytes: 3 })));
    const kept = ids.map((_, index) => index >= 3);
    await fixture.eventually(async () => expect(await knownOf(fixture, ids)).toEqual(kept));
  },

  async 'keeps the newest 1,000 completed jobs of any size by default, and more while they fit in 64 MiB'(fixture) {
    const { store } = fixture;
    const complete = async (count: number, stepBytes: number): Promise<void> => {
      await store.enqueue(Array.from({ length: count }, () => ({ queue: 'mail', name: 'send', payload: '' })));
      for (let left = count; left > 0;) {
        const leases = (await fixture.claim({ limit: left })).map(refOf);
        if (stepBytes > 0) await store.note(leases.map((lease) => ({ ...lease, runMeta: { stepBytes } })));
        await store.ack(leases);
        left -= leases.length;
      }
    };
    const expectKept = (count: number) =>
      fixture.eventually(async () => expect((await store.queues(['mail']))[0]?.counts.completed).toBe(count));
    await complete(10, 2 ** 24);
    await complete(1000, 0);
    await expectKept(1004);
    await complete(1, 2 ** 27);
    await expectKept(1000);
  },

  async 'counts the dead jobs that it deletes because of their number or size, but not their age'(fixture) {
    fixture.needsRetention();
    const startMs = (await fixture.job(await fixture.dead({ queue: 'keeps a second' }))).updatedAtMs;
    for (const queue of ['keeps two', 'keeps ten bytes'])
      for (const [, end] of ALL)
        for (let count = 0; count < 4; count++) await end(fixture, { queue, payload: '123456' });
    await fixture.eventually(async () => {
      const queues = await fixture.store.queues(['keeps a second', 'keeps ten bytes', 'keeps two']);
      const deaths = queues.map(({ counts, evictedDead }) => [counts.dead, evictedDead?.count]);
      expect(deaths).toEqual([
        [0, undefined],
        [1, 3],
        [2, 2],
      ]);
      expect(queues[2]?.evictedDead?.latestAtMs).toBeGreaterThanOrEqual(startMs);
    }, 1000 + SWEEP_MS);
  },

  async 'retains a redriven job, and restarts its age if it dies again'(fixture) {
    fixture.needsRetention();
    const queue = 'keeps a second';
    const firstDeadlineMs = fixture.deadlineIn(1000);
    const id = await fixture.dead({ queue });
    await fixture.justBefore(firstDeadlineMs, async () => {
      await fixture.store.redrive({ ids: [id] }, BY);
      expect(await fixture.state(id)).toBe('ready');
    });
    await fixture.time.advance(1500);
    expect(await fixture.job(id)).not.toHaveProperty('keptUntilMs');
    const deadlineMs = fixture.deadlineIn(1000);
    await fixture.fail(await fixture.claimOne({ queues: [queue] }), 'dead');
    await expectKeptUntil(fixture, deadlineMs, id, 'dead');
  },

  async 'keeps jobs deleted across a restart, and deletes those that aged out in between'(fixture) {
    fixture.needsRetention();
    for (const how of ['closed', 'killed'] as const) {
      const gone = await fixture.dead({ queue: 'keeps a second' });
      await fixture.eventually(async () => expect(await fixture.state(gone)).toBeUndefined());
      const ids: string[] = [];
      for (const [, end] of ALL) ids.push(await end(fixture, { queue: 'keeps a second' }));
      for (let count = 0; count < 3; count++) ids.push(await fixture.dead({ queue: 'keeps two' }));
      if (how === 'closed') await fixture.store.close();
      await fixture.time.advance(1500);
      await fixture.reopen(how);
      expect(await fixture.state(gone), how).toBeUndefined();
      await fixture.eventually(async () =>
        expect(await knownOf(fixture, ids), how).toEqual([false, false, false, false, true, true]),
      );
    }
  },
};
