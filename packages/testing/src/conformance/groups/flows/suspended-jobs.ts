import { InvalidArgumentError, InvalidJobError } from '@holdfast/contract';
import { expect } from 'vitest';
import { JOB, untyped } from '../../fixture.js';
import { BY, flowTests, HOUR_MS } from './flow-fixture.js';

export const suspendedJobRules = flowTests({
  async 'is scheduled, counted separately, and never claimed'(flows, fixture) {
    const jobs = [{ ...JOB, suspended: true as const }, JOB, { ...JOB, delayMs: 50, suspended: true as const }];
    const [due = '', ready, delayed = ''] = (await flows.entries.write([{ key: 'a', jobs }]))[0]?.jobIds ?? [];
    const job = await fixture.job(delayed);
    expect(job).toMatchObject({ state: 'scheduled', suspended: true, attempts: 0, runAtMs: job.enqueuedAtMs + 50 });
    expect(job).not.toHaveProperty('follows');
    await fixture.time.advance(300);
    expect(await fixture.claimedIds()).toEqual([ready]);
    expect(await flows.entries.store.jobStates([due, delayed])).toEqual(['scheduled', 'scheduled']);
    expect(await fixture.store.queues()).toMatchObject([{ counts: { scheduled: 2, ready: 0 }, suspended: 2 }]);
    const { rows } = await fixture.store.browse({ state: 'scheduled' }, { limit: 10 });
    expect(rows.map(({ suspended }) => suspended)).toEqual([true, true]);
  },

  async 'can be cancelled and removed, but not run now'(flows, fixture) {
    const ids = [await flows.suspended(), await flows.suspended(), await flows.suspended({ delayMs: HOUR_MS })];
    expect(await fixture.store.runNow({ ids }, BY)).toEqual({ matched: 3, done: 0, skipped: { scheduled: 3 } });
    expect((await fixture.store.runNow({ all: { state: 'scheduled' } }, BY)).done).toBe(0);
    await fixture.store.cancel({ ids: ids.slice(0, 1) }, BY);
    await fixture.store.remove({ ids: ids.slice(1, 2) }, BY);
    expect(await flows.states(...ids)).toEqual(['cancelled', 'missing', 'suspended']);
    expect(await fixture.store.queues()).toMatchObject([{ counts: { scheduled: 1, cancelled: 1 }, suspended: 1 }]);
  },

  async 'stays suspended when it is reprioritised or transferred'(flows, fixture) {
    const id = await flows.suspended({ noticeTag: 'a' });
    expect((await fixture.store.reprioritise({ ids: [id] }, 7, BY)).done).toBe(1);
    expect((await fixture.store.transfer({ ids: [id] }, 'print', BY)).done).toBe(1);
    expect(await fixture.claim({ queues: ['mail', 'print'] })).toEqual([]);
    expect(await fixture.job(id)).toMatchObject({ queue: 'print', priority: 7, suspended: true });
    const queues = await fixture.store.queues(['mail', 'print']);
    expect(queues.filter(({ suspended }) => suspended)).toMatchObject([{ name: 'print', suspended: 1 }]);
    await flows.decide('resume', id);
    expect(await fixture.claimOne({ queues: ['print'] })).toMatchObject({ id, priority: 7, noticeTag: 'a' });
  },

  async 'expires, also after it is resumed, unless it has failed'(flows, fixture) {
    const job = { expiresInMs: 4 * fixture.time.graceMs };
    const jobs = [0, 1, 2, 3].map(() => ({ ...JOB, ...job, suspended: true as const }));
    const ids = (await flows.entries.write([{ key: 'a', jobs }]))[0]?.jobIds ?? [];
    const [failed = '', revived = '', resumed = '', waiting = ''] = ids;
    await flows.decide('fail', failed, revived);
    await flows.decide('suspend', revived);
    await flows.decide('resume', resumed);
    await fixture.time.advance(job.expiresInMs);
    await fixture.eventually(async () =>
      expect(await flows.states(...ids)).toEqual(['dead', 'suspended', 'cancelled', 'cancelled']),
    );
    expect((await fixture.job(waiting)).cancelCause).toBe('expired');
    for (const id of [failed, revived]) expect(await fixture.job(id)).not.toHaveProperty('expiresAtMs');
  },

  async 'keeps its place in an ordered group'(flows, fixture) {
    await flows.orderGroups();
    const [first, second] = [await flows.suspended({ group: 'A' }), await flows.suspended({ group: 'A' })];
    const third = await fixture.add({ group: 'A' });
    await flows.decide('resume', second);
    expect(await fixture.claim()).toEqual([]);
    await flows.decide('resume', first);
    for (const id of [first, second, third]) {
      const job = await fixture.claimOne({ limit: 10 });
      expect(job.id).toBe(id);
      await fixture.ack(job);
    }
  },

  async 'is cloned as a ready job without a tag'(flows, fixture) {
    const cloned = await fixture.store.clone(await flows.suspended({ noticeTag: 'a' }), BY);
    expect(await fixture.job(cloned?.id ?? '')).not.toHaveProperty('noticeTag');
    const job = await fixture.claimOne();
    expect(job).not.toHaveProperty('noticeTag');
    await fixture.ack(job);
    expect(await flows.notices()).toEqual([]);
  },

  async 'is rejected with invalid fields, as is an invalid decision'(flows, fixture) {
    await expect(flows.add({ noticeTag: 'two words' })).rejects.toThrow(InvalidJobError);
    await expect(flows.add({ suspended: untyped('yes') })).rejects.toThrow(InvalidJobError);
    await expect(flows.suspended({ dedupe: { key: 'k' } })).rejects.toThrow(InvalidJobError);
    await expect(flows.decide(untyped('run'), 'a')).rejects.toThrow(InvalidArgumentError);
    await expect(flows.decide('resume', 'a', 'a')).rejects.toThrow(InvalidArgumentError);
    expect([await flows.entries.keys(), await fixture.store.queues()]).toEqual([[], []]);
  },
});
