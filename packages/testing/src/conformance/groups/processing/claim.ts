import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { present } from '../../fixture.js';

export const claimRules: TestGroup = {
  async 'returns the job with its payload, options and token'(fixture) {
    const id = await fixture.add({ payload: 'hello', priority: 3, maxAttempts: 4 });
    const { enqueuedAtMs } = await fixture.job(id);
    const [job, ...more] = await fixture.claim({ leaseMs: 1500.5 });
    expect(more).toEqual([]);
    expect(job).toEqual({
      id,
      token: expect.any(String),
      queue: 'mail',
      name: 'send',
      payload: 'hello',
      priority: 3,
      attempt: 1,
      maxAttempts: 4,
      enqueuedAtMs,
      leaseMs: 1501,
      levels: expect.any(Number),
    });
  },

  async 'counts the attempt and records the worker'(fixture) {
    const id = await fixture.add();
    const { token } = await fixture.claimOne({ worker: 'worker-7' });
    const job = await fixture.job(id);
    expect(job).toMatchObject({ state: 'leased', attempts: 1 });
    expect(job.lease).toMatchObject({ worker: 'worker-7', token, leaseMs: 60_000, leasedAtMs: job.updatedAtMs });
    expect(job.attemptLog).toEqual([
      { attempt: 1, worker: 'worker-7', startedAtMs: job.updatedAtMs, outcome: 'running' },
    ]);
  },

  async 'leases a job only once'(fixture) {
    await fixture.add();
    expect(await fixture.claim()).toHaveLength(1);
    expect(await fixture.claim()).toEqual([]);
  },

  async 'returns at most limit jobs'(fixture) {
    await fixture.enqueue({}, {}, {});
    expect(await fixture.claim({ limit: 2 })).toHaveLength(2);
    expect(await fixture.claim({ limit: 2 })).toHaveLength(1);
  },

  async 'returns up to claimJobsMax jobs in one call'(fixture) {
    const { claimJobsMax } = fixture.store.capabilities;
    await fixture.enqueue(...Array.from({ length: claimJobsMax + 1 }, () => ({})));
    const jobs = await fixture.claim({ limit: claimJobsMax });
    expect(new Set(jobs.map(({ id }) => id)).size).toBe(claimJobsMax);
  },

  async 'reads only the named queues and ignores duplicate names'(fixture) {
    const [mail, , video] = await fixture.enqueue({ queue: 'mail' }, { queue: 'print' }, { queue: 'video' });
    const ids = await fixture.claimedIds({ queues: ['mail', 'nobody', 'video', 'mail'] });
    expect(ids.sort()).toEqual([present(mail).id, present(video).id].sort());
    expect(await fixture.claim({ queues: ['nobody'] })).toEqual([]);
  },

  async 'returns an empty list immediately if no job is ready'(fixture) {
    await fixture.add({ delayMs: 60_000 });
    expect(await fixture.claim()).toEqual([]);
    expect(await fixture.claim({ waitMs: 0 })).toEqual([]);
  },

  async 'returns a scheduled job only once it is due'(fixture) {
    const deadlineMs = fixture.deadlineIn(3000);
    const id = await fixture.add({ delayMs: 3000 });
    await fixture.justBefore(deadlineMs, async () => {
      expect(await fixture.claim()).toEqual([]);
      expect(await fixture.state(id)).toBe('scheduled');
    });
    await fixture.time.advance(fixture.time.graceMs);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('ready'));
    const job = await fixture.job(id);
    expect(job.updatedAtMs).toBe(job.runAtMs);
    expect((await fixture.claimOne()).id).toBe(id);
  },

  async 'returns only jobs with the requested names'(fixture) {
    const [send, bounce, prune] = await fixture.enqueue({ name: 'send' }, { name: 'bounce' }, { name: 'prune' });
    expect(await fixture.claim({ names: ['nothing'] })).toEqual([]);
    expect(await fixture.claimedIds({ names: ['prune', 'nothing', 'send', 'prune'] })).toEqual([
      present(send).id,
      present(prune).id,
    ]);
    expect(await fixture.claimedIds()).toEqual([present(bounce).id]);
  },

  async 'leaves out the excluded names, however many of their jobs are ahead'(fixture) {
    await fixture.enqueue(...Array.from({ length: 50 }, () => ({ name: 'bounce' })));
    const others = await fixture.enqueue({ name: 'send' }, { name: 'Bounce' }, { name: 'prune' });
    const exceptNames = ['bounce', 'nothing'];
    expect(await fixture.claimedIds({ exceptNames })).toEqual(others.map(({ id }) => id));
    expect(await fixture.claim({ exceptNames })).toEqual([]);
    await expect(fixture.claim({ exceptNames, names: ['send'] })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
  },
};
