import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';

export const jobExpiryRules: TestGroup = {
  async 'automatically cancels a job that has not started in time'(fixture) {
    const id = await fixture.add({ expiresInMs: 2500.5 });
    const before = await fixture.job(id);
    expect(before.expiresAtMs).toBe(before.enqueuedAtMs + 2501);
    await fixture.time.advance(2501);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('cancelled'));
    const job = await fixture.job(id);
    expect(job).toMatchObject({ cancelCause: 'expired', attempts: 0, acts: [] });
    expect(job).not.toHaveProperty('expiresAtMs');
    expect(await fixture.claim()).toEqual([]);
  },

  async 'lets a job be claimed until its deadline'(fixture) {
    const deadlineMs = fixture.deadlineIn(3000);
    const id = await fixture.add({ expiresInMs: 3000 });
    await fixture.justBefore(deadlineMs, async () => expect((await fixture.claimOne()).id).toBe(id));
  },

  async 'applies only to the first attempt'(fixture) {
    const job = await fixture.leased({ expiresInMs: 2500 });
    expect(await fixture.job(job.id)).not.toHaveProperty('expiresAtMs');
    await fixture.release(job, 2600);
    await fixture.time.advance(3000);
    await fixture.eventually(async () => expect(await fixture.state(job.id)).toBe('ready'));
    expect((await fixture.claimOne()).id).toBe(job.id);
  },

  async 'can cancel a scheduled job before it is due'(fixture) {
    const { enqueuedAtMs } = await fixture.job(await fixture.add());
    const id = await fixture.add({ runAtMs: enqueuedAtMs + 60_000, expiresInMs: 500 });
    await fixture.time.advance(500);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('cancelled'));
  },

  async 'is not copied to a clone'(fixture) {
    const id = await fixture.add({ expiresInMs: 60_000 });
    const cloned = await fixture.store.clone(id, { actor: 'olga' });
    expect(await fixture.job(cloned?.id ?? '')).not.toHaveProperty('expiresAtMs');
  },
};
