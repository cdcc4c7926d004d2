import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { type Fixture, refOf } from '../../fixture.js';

const WAYS = ['closed', 'killed'] as const;

/** Reads the details of every job. */
async function allJobs(fixture: Fixture) {
  const { rows } = await fixture.store.browse({}, { limit: 200 });
  return Promise.all(rows.map(({ id }) => fixture.job(id)));
}

export const reopeningRules: TestGroup = {
  async 'restores every acknowledged job unchanged'(fixture) {
    for (const way of WAYS) {
      await fixture.dead({ queue: way, payload: 'a', priority: 3 });
      await fixture.ack(await fixture.leased({ queue: way, payload: 'b' }), 'result');
      await fixture.fail(await fixture.leased({ queue: way, payload: Uint8Array.of(0, 255) }), 60_000);
      await fixture.release(await fixture.leased({ queue: way, payload: 'd' }), 60_000);
      await fixture.enqueue({ payload: 'e' }, { delayMs: 60_000 }, { name: 'bounce', maxAttempts: null });
      const before = await allJobs(fixture);
      const queues = await fixture.store.queues();
      await fixture.reopen(way);
      expect(await allJobs(fixture), way).toMatchObject(before.map(({ record: _, ...job }) => job));
      const counts = (list: typeof queues) => list.map(({ name, counts, retrying }) => ({ name, counts, retrying }));
      expect(counts(await fixture.store.queues()), way).toEqual(counts(queues));
    }
  },

  async 'restores operator actions'(fixture) {
    const id = await fixture.dead();
    await fixture.store.redrive({ ids: [id] }, { actor: 'olga', reason: 'why not' });
    const { acts, attemptLog } = await fixture.job(id);
    await fixture.reopen('killed');
    expect(await fixture.job(id)).toMatchObject({ state: 'ready', attempts: 0, acts, attemptLog });
  },

  async 'restores cancellations, clones, priorities, pauses and removals'(fixture) {
    const by = { actor: 'olga', reason: 'why not' };
    const [cancelled, moved, removed] = await fixture.enqueue({}, {}, {});
    await fixture.store.cancel({ ids: [cancelled?.id ?? ''] }, by);
    await fixture.store.reprioritise({ ids: [moved?.id ?? ''] }, 7, by);
    await fixture.store.remove({ ids: [removed?.id ?? ''] }, by);
    await fixture.store.clone(moved?.id ?? '', by);
    const paused = await fixture.store.pause('mail', by, { forMs: 600_000 });
    const before = await allJobs(fixture);
    for (const way of WAYS) {
      await fixture.reopen(way);
      expect(await allJobs(fixture), way).toMatchObject(before.map(({ record: _, ...job }) => job));
      expect((await fixture.store.queues())[0]?.paused, way).toEqual(paused);
      expect(await fixture.claim(), way).toEqual([]);
    }
  },

  async 'keeps the order of jobs'(fixture) {
    await fixture.enqueue(
      { payload: '2' },
      { payload: '3' },
      { payload: '1', priority: 0 },
      { payload: '4', priority: 1 },
    );
    await fixture.fail(await fixture.claimOne(), 0);
    for (const way of WAYS) await fixture.reopen(way);
    await fixture.eventually(async () => expect((await fixture.store.queues())[0]?.counts.ready).toBe(4));
    expect((await fixture.claim()).map(({ payload }) => payload)).toEqual(['2', '3', '1', '4']);
  },

  async 'never reuses an id or token, and tokens keep increasing'(fixture) {
    const ids = new Set<string>();
    const tokens: string[] = [];
    for (const way of [...WAYS, ...WAYS]) {
      for (let count = 0; count < 3; count++) {
        const job = await fixture.leased();
        ids.add(job.id);
        tokens.push(job.token);
        await fixture.ack(job);
      }
      await fixture.reopen(way);
    }
    expect(ids.size).toBe(12);
    expect(new Set(tokens).size).toBe(12);
    expect(tokens.toSorted()).toEqual(tokens);
  },

  async 'makes a leased job claimable again and its old token harmless'(fixture) {
    for (const way of WAYS) {
      const ref = refOf(await fixture.leased({}, { leaseMs: 500 }));
      await fixture.reopen(way);
      const result = await fixture.ack(ref);
      // In a store whose leases outlive the process, the ack succeeds and the job does not run again.
      if (result === 'ok') {
        expect(await fixture.state(ref.id)).toBe('completed');
        continue;
      }
      expect(result).toBe('stale');
      await fixture.time.advance(1500);
      await fixture.eventually(async () => expect(await fixture.state(ref.id)).toBe('ready'));
      const again = await fixture.claimOne();
      expect(again.id).toBe(ref.id);
      expect(again.token > ref.token).toBe(true);
      expect(await fixture.ack(ref)).toBe('stale');
      expect(await fixture.ack(again)).toBe('ok');
    }
  },

  async 'counts the attempt of a job that was leased when its process was killed'(fixture) {
    const { id } = await fixture.leased({ maxAttempts: 2 }, { leaseMs: 500 });
    await fixture.reopen('killed');
    await fixture.time.advance(1500);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('ready'));
    expect((await fixture.claimOne({ leaseMs: 500 })).attempt).toBe(2);
    await fixture.reopen('killed');
    await fixture.time.advance(500);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('dead'));
    const { attemptLog } = await fixture.job(id);
    expect(attemptLog).toHaveLength(2);
    for (const { outcome } of attemptLog) expect(['processEnded', 'leaseExpired']).toContain(outcome);
  },

  async 'dates a lease that was lost in a crash by its last sign of life'(fixture) {
    const { id } = await fixture.leased({ maxAttempts: 1 }, { leaseMs: 500 });
    await fixture.reopen('killed');
    await fixture.time.advance(500);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('dead'));
    const [attempt] = (await fixture.job(id)).attemptLog;
    expect(Math.abs(attempt!.error!.lastSeenAtMs! - attempt!.startedAtMs)).toBeLessThan(100);
  },

  async 'still lists a lease that expired before its process was killed'(fixture) {
    const { id } = await fixture.leased({ maxAttempts: 1 }, { leaseMs: 500 });
    await fixture.time.advance(500);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('dead'));
    // This call is durable, and so is everything before it.
    await fixture.add();
    const { attemptLog } = await fixture.job(id);
    const expiries = await fixture.store.leaseExpiries();
    expect(expiries).toMatchObject([{ id, lastSeenAtMs: attemptLog[0]?.error?.lastSeenAtMs }]);
    await fixture.reopen('killed');
    expect(await fixture.store.leaseExpiries()).toEqual(expiries);
  },

  async 'starts scheduled jobs that became due while it was closed'(fixture) {
    const id = await fixture.add({ delayMs: 500 });
    await fixture.store.close();
    await fixture.time.advance(1000);
    await fixture.reopen('closed');
    await fixture.eventually(async () => expect(await fixture.claim()).toMatchObject([{ id }]));
  },

  async 'reports whether the shutdown was clean'(fixture) {
    await fixture.add();
    await fixture.reopen('closed');
    expect((await fixture.store.storage()).recovery.kind).toBe('clean');
    await fixture.reopen('killed');
    expect((await fixture.store.storage()).recovery.kind).toBe('unclean');
    expect(fixture.store.health().status).toBe('open');
  },
};
