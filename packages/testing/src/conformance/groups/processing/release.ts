import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';

export const releasingRules: TestGroup = {
  async 'makes the job ready without counting the attempt'(fixture) {
    const job = await fixture.leased();
    expect(await fixture.release(job)).toBe('ok');
    expect(await fixture.job(job.id)).toMatchObject({ state: 'ready', attempts: 0 });
    const again = await fixture.claimOne();
    expect(again).toMatchObject({ id: job.id, attempt: 1 });
    expect(again.token).not.toBe(job.token);
  },

  async 'never makes a job dead, even on its last attempt'(fixture) {
    const job = await fixture.leased({ maxAttempts: 1 });
    for (let round = 0; round < 3; round++) {
      const { id, token } = round === 0 ? job : await fixture.claimOne();
      expect(await fixture.release({ id, token })).toBe('ok');
    }
    expect(await fixture.state(job.id)).toBe('ready');
  },

  async 'schedules the job if delayMs is given'(fixture) {
    const deadlineMs = fixture.deadlineIn(3001);
    const job = await fixture.leased();
    await fixture.release(job, 3000.5);
    const { state, runAtMs, updatedAtMs } = await fixture.job(job.id);
    expect([state, runAtMs - updatedAtMs]).toEqual(['scheduled', 3001]);
    expect((await fixture.store.queues())[0]).toMatchObject({ retrying: 0, counts: { scheduled: 1 } });
    await fixture.justBefore(deadlineMs, async () => expect(await fixture.claim()).toEqual([]));
    await fixture.time.advance(fixture.time.graceMs);
    await fixture.eventually(async () => expect(await fixture.claim()).toMatchObject([{ id: job.id, attempt: 1 }]));
  },

  async 'keeps earlier attempts counted'(fixture) {
    const first = await fixture.leased();
    await fixture.fail(first, 0);
    await fixture.eventually(async () => expect(await fixture.state(first.id)).toBe('ready'));
    await fixture.release(await fixture.claimOne());
    expect(await fixture.job(first.id)).toMatchObject({ state: 'ready', attempts: 1 });
  },

  async 'appears in the history'(fixture) {
    const job = await fixture.leased({}, { worker: 'one' });
    await fixture.release(job);
    await fixture.claimOne({ worker: 'two' });
    expect((await fixture.job(job.id)).attemptLog).toMatchObject([
      { attempt: 1, worker: 'one', outcome: 'released' },
      { attempt: 1, worker: 'two', outcome: 'running' },
    ]);
    expect((await fixture.store.metrics()).totals).toMatchObject({ failed: 0, claimed: 2 });
  },
};
