import type { NewJob, RetentionOptions } from '@holdfast/contract';
import { RETENTION_NAMESPACE, retentionKey } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, SWEEP_MS, type TestGroup } from '../../fixture.js';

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
