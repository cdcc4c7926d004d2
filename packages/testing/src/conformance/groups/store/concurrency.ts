import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { type Fixture, refOf } from '../../fixture.js';

/** Claims and acks jobs until none is left. */
async function drainQueue(fixture: Fixture, worker: string, taken: string[]): Promise<void> {
  for (;;) {
    const jobs = await fixture.claim({ worker, limit: 7, leaseMs: 60_000 });
    if (jobs.length === 0) return;
    taken.push(...jobs.map(({ id }) => id));
    const results = await fixture.store.ack(jobs.map(refOf));
    expect(results).toEqual(jobs.map(() => 'ok'));
  }
}

export const concurrencyRules: TestGroup = {
  async 'gives each job to exactly one of sixteen workers'(fixture) {
    const ids = (await fixture.enqueue(...Array.from({ length: 500 }, () => ({})))).map(({ id }) => id);
    const taken: string[] = [];
    await Promise.all(Array.from({ length: 16 }, (_, worker) => drainQueue(fixture, `worker-${worker}`, taken)));
    expect(taken.toSorted()).toEqual(ids.toSorted());
    expect((await fixture.store.metrics()).totals).toMatchObject({ claimed: 500, completed: 500, failed: 0 });
  },

  async 'gives each job to exactly one waiting claim during concurrent enqueues'(fixture) {
    const claims = Array.from({ length: 8 }, (_, worker) =>
      fixture.claim({ limit: 5, waitMs: 2000, leaseMs: 60_000, worker: `worker-${worker}` }),
    );
    const enqueued = await Promise.all(Array.from({ length: 20 }, () => fixture.enqueue({}, {})));
    const rest = await fixture.claim({ limit: 100, leaseMs: 60_000 });
    await fixture.time.advance(2000);
    const taken = [...(await Promise.all(claims)).flat(), ...rest, ...(await fixture.claim({ limit: 100 }))];
    const ids = taken.map(({ id }) => id).toSorted();
    expect(ids).toEqual(
      enqueued
        .flat()
        .map(({ id }) => id)
        .toSorted(),
    );
  },

  async 'lets exactly one concurrent call settle a lease'(fixture) {
    for (let round = 0; round < 10; round++) {
      const job = await fixture.leased();
      const results = await Promise.all([
        fixture.fail(job, 'dead'),
        fixture.release(job, 60_000),
        fixture.fail(job, 'dead'),
      ]);
      expect(results.filter((result) => result === 'ok')).toHaveLength(1);
      expect(results.filter((result) => result === 'stale')).toHaveLength(2);
      const { state, attemptLog } = await fixture.job(job.id);
      expect(state).toBe(results[1] === 'ok' ? 'scheduled' : 'dead');
      expect(attemptLog).toHaveLength(1);
    }
  },

  async 'applies either an ack or a concurrent fail, never both'(fixture) {
    const job = await fixture.leased();
    const [acked, failed, ackedAgain] = await Promise.all([
      fixture.ack(job, 'a'),
      fixture.fail(job),
      fixture.ack(job, 'b'),
    ]);
    expect(acked).toBe(ackedAgain);
    expect([acked, failed].toSorted()).toEqual(['ok', 'stale']);
    const { attemptLog } = await fixture.job(job.id);
    expect(attemptLog).toMatchObject([{ outcome: acked === 'ok' ? 'completed' : 'failed' }]);
  },

  async 'redrives a job once despite concurrent requests'(fixture) {
    const ids: string[] = [];
    for (let count = 0; count < 5; count++) ids.push(await fixture.dead());
    const outcomes = await Promise.all([
      fixture.store.redrive({ ids }, { actor: 'olga' }),
      fixture.store.redrive({ all: { state: 'dead' } }, { actor: 'piet' }),
      fixture.store.redrive({ ids }, { actor: 'quentin' }),
    ]);
    expect(outcomes.reduce((sum, { done }) => sum + done, 0)).toBe(5);
    for (const id of ids) expect((await fixture.job(id)).acts).toHaveLength(1);
  },

  async 'keeps the queue counts correct'(fixture) {
    await Promise.all(
      Array.from({ length: 20 }, async (_, index) => {
        await fixture.enqueue({}, { maxAttempts: 1 });
        const jobs = await fixture.claim({ limit: 2, leaseMs: 60_000 });
        await Promise.all(jobs.map((job) => (index % 2 === 0 ? fixture.ack(job) : fixture.fail(job, 60_000))));
      }),
    );
    const { rows } = await fixture.store.browse({}, { limit: 200 });
    const [queue] = await fixture.store.queues();
    expect(rows).toHaveLength(40);
    for (const [state, count] of Object.entries(queue?.counts ?? {})) {
      expect([state, count]).toEqual([state, rows.filter((row) => row.state === state).length]);
    }
  },
};
