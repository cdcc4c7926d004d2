import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { present } from '../../fixture.js';

export const leaseRules: TestGroup = {
  async 'have tokens that increase as strings'(fixture) {
    const tokens: string[] = [];
    for (let round = 0; round < 12; round++) {
      await fixture.enqueue({}, {});
      for (const job of await fixture.claim()) {
        tokens.push(job.token);
        await (round % 3 === 0 ? fixture.release(job, 60_000) : fixture.ack(job));
      }
    }
    expect(tokens).toHaveLength(24);
    expect(new Set(tokens).size).toBe(24);
    expect(tokens.toSorted()).toEqual(tokens);
  },

  async 'are listed with their worker, earliest deadline first'(fixture) {
    await fixture.enqueue({ payload: 'a' }, { payload: 'b' }, { payload: 'c' });
    const [first] = await fixture.claim({ limit: 1, leaseMs: 60_000, worker: 'slow' });
    const [second] = await fixture.claim({ limit: 1, leaseMs: 10_000, worker: 'quick' });
    const [third] = await fixture.claim({ limit: 1, leaseMs: 30_000, worker: 'usual' });
    const rows = await fixture.store.leases(10);
    expect(rows.map(({ id }) => id)).toEqual([second, third, first].map((job) => present(job).id));
    expect(rows[0]).toMatchObject({ queue: 'mail', name: 'send', worker: 'quick', attempt: 1, maxAttempts: 20 });
    expect(rows[0]).toMatchObject({ token: second?.token, leaseMs: 10_000, extensions: 0 });
    expect(rows[0]?.leasedAtMs).toBe((await fixture.job(present(second).id)).updatedAtMs);
    expect((await fixture.store.leases(2)).map(({ worker }) => worker)).toEqual(['quick', 'usual']);
  },

  async 'report their remaining time'(fixture) {
    const { id } = await fixture.leased({}, { leaseMs: 10_000 });
    await fixture.time.advance(1000);
    const [row] = await fixture.store.leases(1);
    expect(row?.remainingMs).toBeGreaterThan(9000 - 10 * fixture.time.graceMs);
    expect(row?.remainingMs).toBeLessThanOrEqual(9000 + fixture.time.graceMs);
    expect(Math.abs(((await fixture.job(id)).lease?.remainingMs ?? 0) - 9000)).toBeLessThan(10 * fixture.time.graceMs);
  },

  async 'are no longer listed once settled'(fixture) {
    await fixture.enqueue({}, {}, {}, {});
    const [one, two, three, four] = await fixture.claim();
    await fixture.ack(present(one));
    await fixture.fail(present(two));
    await fixture.release(present(three));
    expect((await fixture.store.leases(10)).map(({ id }) => id)).toEqual([present(four).id]);
  },

  async 'last leaseMs from the time of an extension'(fixture) {
    let deadlineMs = fixture.deadlineIn(3000);
    const job = await fixture.leased({}, { leaseMs: 3000 });
    await fixture.justBefore(deadlineMs, async () => {
      deadlineMs = fixture.deadlineIn(6000);
      expect(await fixture.extend(job, 6000)).toBe('ok');
    });
    await fixture.justBefore(deadlineMs, async () => expect(await fixture.ack(job)).toBe('ok'));
  },

  async 'can be shortened by an extension'(fixture) {
    const job = await fixture.leased({}, { leaseMs: 60_000 });
    expect(await fixture.extend(job, 500)).toBe('ok');
    await fixture.time.advance(500);
    await fixture.eventually(async () => expect(await fixture.state(job.id)).not.toBe('leased'));
    expect(await fixture.ack(job)).toBe('stale');
  },

  async 'count their extensions'(fixture) {
    const job = await fixture.leased();
    await fixture.extend(job, 5000);
    await fixture.extend(job, 7000.5);
    expect(await fixture.store.leases(1)).toMatchObject([{ id: job.id, extensions: 2, leaseMs: 7001 }]);
    const again = await fixture.job(job.id);
    expect(again.lease).toMatchObject({ leaseMs: 7001, token: job.token });
    expect(again.attempts).toBe(1);
  },
};
