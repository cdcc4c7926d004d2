import { expect } from 'vitest';
import { present } from '../../fixture.js';
import { flowTests, HOUR_MS } from './flow-fixture.js';

const WAYS = ['closed', 'killed'] as const;

export const flowReopeningRules = flowTests({
  async 'restore suspended jobs, every decision and the notices'(flows, fixture) {
    for (const way of WAYS) {
      const job = { queue: way, noticeTag: way };
      const waiting = [await flows.suspended(job), await flows.failed(job), await flows.failed(job)] as const;
      const resumed = [await flows.suspended(job), await flows.failed({ ...job, delayMs: HOUR_MS })] as const;
      const cancelled = await flows.suspended(job);
      await flows.decide('suspend', waiting[2]);
      await flows.decide('resume', ...resumed);
      await flows.decide('cancel', cancelled);
      const read = async () => {
        const jobs = await Promise.all([...waiting, ...resumed, cancelled].map((id) => fixture.job(id)));
        return [jobs.map(({ record: _, ...fields }) => fields), await flows.noticeEntries()];
      };
      const before = await read();
      await fixture.reopen(way);
      expect(await read(), way).toEqual(before);
      await flows.decide('cancel', ...resumed);
      await flows.decide('resume', ...waiting);
      expect(await flows.states(...waiting, ...resumed), way).toEqual([
        'ready',
        'ready',
        'ready',
        'ready',
        'scheduled',
      ]);
    }
  },

  async 'keep the time at which a delayed job with an expiry was resumed'(flows, fixture) {
    const id = await flows.suspended({ delayMs: HOUR_MS, expiresInMs: 2 * HOUR_MS });
    await fixture.time.advance(20);
    await flows.decide('resume', id);
    const { enqueuedAtMs, updatedAtMs } = await fixture.job(id);
    expect(updatedAtMs).toBeGreaterThan(enqueuedAtMs);
    await fixture.reopen('closed');
    expect(await fixture.job(id)).toMatchObject({ state: 'scheduled', updatedAtMs });
  },

  async 'do not repeat or restore a deleted notice'(flows, fixture) {
    const id = await flows.failed({ noticeTag: 'a' });
    const keys = [present((await flows.noticeEntries())[0]).key];
    for (const [index, way] of WAYS.entries()) {
      await flows.deleteNotices();
      await fixture.reopen(way);
      await flows.decide(index === 0 ? 'suspend' : 'fail', id);
      keys.push(...(await flows.noticeEntries()).map(({ key }) => key));
    }
    expect(keys).toHaveLength(3);
    expect(keys).toEqual([...new Set(keys)].sort());
  },

  async 'write a notice if a crash ends the last attempt of a job'(flows, fixture) {
    await flows.leased('a', { maxAttempts: 1 }, 2 * fixture.time.graceMs + 100);
    await fixture.reopen('killed');
    await fixture.eventually(async () => expect(await flows.noticed()).toEqual({ a: 'dead' }));
    await fixture.reopen('killed');
    expect(await flows.noticed()).toEqual({ a: 'dead' });
  },
});
