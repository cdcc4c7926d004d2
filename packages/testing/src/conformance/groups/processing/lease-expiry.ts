import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { type Fixture, refOf } from '../../fixture.js';

const LEASE_MS = 500;

/** Waits for the job's lease to expire, without making a claim. */
async function runOut(fixture: Fixture, id: string, leaseMs: number = LEASE_MS): Promise<void> {
  await fixture.time.advance(leaseMs);
  await fixture.eventually(async () => expect(await fixture.state(id)).not.toBe('leased'));
}

export const expiryRules: TestGroup = {
  async 'does not happen before the deadline'(fixture) {
    const deadlineMs = fixture.deadlineIn(3000);
    const job = await fixture.leased({}, { leaseMs: 3000 });
    await fixture.justBefore(deadlineMs, async () => {
      expect(await fixture.state(job.id)).toBe('leased');
      expect(await fixture.store.leaseExpiries()).toEqual([]);
    });
  },

  async 'happens automatically and counts the attempt'(fixture) {
    const backoff = { kind: 'fixed', baseMs: 3000, jitter: 'none' } as const;
    const { id } = await fixture.leased({ backoff }, { leaseMs: LEASE_MS, worker: 'worker-7' });
    await runOut(fixture, id);
    const job = await fixture.job(id);
    expect(job).toMatchObject({ state: 'scheduled', attempts: 1, lastError: { class: 'LeaseExpired' } });
    expect(job.attemptLog).toMatchObject([
      { attempt: 1, worker: 'worker-7', outcome: 'leaseExpired', error: { class: 'LeaseExpired' } },
    ]);
    expect(job.lastError?.message).toContain('worker-7');
    expect(job).not.toHaveProperty('lease');
    // The job's backoff applies, as for any failure.
    expect(job.runAtMs - job.updatedAtMs).toBe(3000);
    await fixture.time.advance(3000);
    await fixture.eventually(async () => expect(await fixture.claim()).toMatchObject([{ id, attempt: 2 }]));
  },

  async 'makes the token stale'(fixture) {
    const ref = refOf(
      await fixture.leased({ backoff: { kind: 'fixed', baseMs: 60_000, jitter: 'none' } }, { leaseMs: LEASE_MS }),
    );
    await runOut(fixture, ref.id);
    expect(await fixture.ack(ref)).toBe('stale');
    expect(await fixture.fail(ref)).toBe('stale');
    expect(await fixture.release(ref)).toBe('stale');
    expect(await fixture.extend(ref, 1000)).toBe('stale');
    expect(await fixture.job(ref.id)).toMatchObject({ attempts: 1, lastError: { class: 'LeaseExpired' } });
  },

  async 'makes a job dead after its last attempt'(fixture) {
    const { id } = await fixture.leased({ maxAttempts: 1 }, { leaseMs: LEASE_MS });
    await runOut(fixture, id);
    expect(await fixture.job(id)).toMatchObject({ state: 'dead', attempts: 1 });
    const [expiry] = await fixture.store.leaseExpiries();
    expect([expiry?.id, expiry?.then]).toEqual([id, 'dead']);
  },

  async 'is listed by leaseExpiries, most recent first'(fixture) {
    const first = await fixture.leased({ queue: 'a', name: 'x' }, { leaseMs: LEASE_MS, worker: 'one' });
    await runOut(fixture, first.id);
    const second = await fixture.leased({ queue: 'b', name: 'y' }, { leaseMs: LEASE_MS, worker: 'two' });
    await runOut(fixture, second.id);
    const expiries = await fixture.store.leaseExpiries();
    expect(expiries).toMatchObject([
      { id: second.id, queue: 'b', name: 'y', worker: 'two', attempt: 1 },
      { id: first.id, queue: 'a', name: 'x', worker: 'one', attempt: 1 },
    ]);
    for (const expiry of expiries) {
      expect(expiry.then).toBe('scheduled');
      expect(expiry.lateMs).toBeGreaterThanOrEqual(0);
    }
    expect((await fixture.store.metrics()).totals).toMatchObject({ leaseExpiries: 2, failed: 2, dead: 0 });
  },

  async 'follows the deadline of each lease'(fixture) {
    const [long, short] = [await fixture.leased({}, { leaseMs: 60_000 }), await fixture.leased({}, { leaseMs: 500 })];
    await runOut(fixture, short.id);
    expect(await fixture.state(long.id)).toBe('leased');
    expect(await fixture.ack(long)).toBe('ok');
  },

  async 'does not happen if the lease is extended in time'(fixture) {
    const job = await fixture.leased({}, { leaseMs: 2000 });
    for (let third = 0; third < 6; third++) {
      await fixture.time.advance(600);
      expect(await fixture.extend(job, 2000)).toBe('ok');
    }
    expect(await fixture.store.leaseExpiries()).toEqual([]);
    expect(await fixture.ack(job)).toBe('ok');
  },

  async 'is unaffected by changes to the wall clock'(fixture) {
    const job = await fixture.leased({}, { leaseMs: 10_000 });
    await fixture.setWall(86_400_000);
    await fixture.time.advance(5000);
    await fixture.setWall(-2 * 86_400_000);
    await fixture.time.advance(4999);
    expect(await fixture.state(job.id)).toBe('leased');
    await fixture.time.advance(1);
    expect(await fixture.state(job.id)).not.toBe('leased');
  },
};
