import { type ActionOutcome, InvalidArgumentError, type Selection } from '@holdfast/contract';
import { expect } from 'vitest';
import type { Fixture, TestGroup } from '../../fixture.js';
import { BY, HOUR_MS, limitTests } from '../limits/limit-fixture.js';

/** Later than the clock of any store. */
const LATER_MS = Date.UTC(2200, 0);

function reschedule(fixture: Fixture, selection: Selection, runAtMs: number): Promise<ActionOutcome> {
  return fixture.store.reschedule(selection, runAtMs, BY);
}

export const reschedulingRules: TestGroup = {
  async 'changes only the time of ready, delayed and retrying jobs'(fixture) {
    const retrying = await fixture.leased();
    await fixture.fail(retrying, HOUR_MS);
    const keyed = { delayMs: HOUR_MS, dedupe: { key: 'k' } };
    const ids = [retrying.id, await fixture.add({ priority: 3, expiresInMs: HOUR_MS }), await fixture.add(keyed)];
    const before = await Promise.all(ids.map((id) => fixture.job(id)));
    expect(await reschedule(fixture, { ids }, LATER_MS)).toEqual({ matched: 3, done: 3, skipped: {} });
    for (const { record: _record, ahead: _ahead, updatedAtMs: _updatedAtMs, ...unchanged } of before) {
      const job = await fixture.job(unchanged.id);
      const acts = [{ act: 'reschedule', atMs: job.updatedAtMs, ...BY }];
      expect(job).toMatchObject({ ...unchanged, state: 'scheduled', runAtMs: LATER_MS, acts });
    }
    expect(await fixture.store.queues(['mail'])).toMatchObject([{ counts: { ready: 0, scheduled: 3 }, retrying: 1 }]);
    expect(await fixture.enqueue(keyed)).toMatchObject([{ outcome: 'duplicate' }]);
    expect(await fixture.claim()).toEqual([]);
  },

  async 'orders jobs by their new times'(fixture) {
    const [second, first] = [await fixture.add(), await fixture.add({ delayMs: HOUR_MS })];
    const { enqueuedAtMs } = await fixture.job(first);
    await reschedule(fixture, { ids: [first] }, enqueuedAtMs + 300);
    await reschedule(fixture, { ids: [second] }, enqueuedAtMs + 1000);
    const wasInTime = (await fixture.job(second)).runAtMs === enqueuedAtMs + 1000;
    await fixture.time.advance(1000);
    await fixture.eventually(async () => expect(await fixture.state(second)).toBe('ready'));
    expect(await fixture.claimedIds()).toEqual(wasInTime ? [first, second] : [second, first]);
  },

  async 'treats a past time as now, and overtakes no ready job'(fixture) {
    const [delayed, first, second] = [
      await fixture.add({ delayMs: HOUR_MS }),
      await fixture.add(),
      await fixture.add(),
    ];
    await fixture.time.advance(5);
    await reschedule(fixture, { ids: [delayed, first] }, 0);
    const job = await fixture.job(delayed);
    expect(job).toMatchObject({ state: 'ready', runAtMs: job.updatedAtMs });
    expect(await fixture.claimedIds()).toEqual([first, second, delayed]);
  },

  async 'skips running and finished jobs'(fixture) {
    const ids = [(await fixture.leased()).id, await fixture.dead(), 'unknown'];
    const skipped = { leased: 1, dead: 1, missing: 1 };
    expect(await reschedule(fixture, { ids }, LATER_MS)).toEqual({ matched: 3, done: 0, skipped });
  },

  async 'takes a job out of earlier plans'(fixture) {
    const ids = [await fixture.add({ delayMs: HOUR_MS })];
    const { asOf } = await fixture.store.plan({ ids });
    expect((await reschedule(fixture, { ids, asOf }, LATER_MS)).done).toBe(1);
    expect((await reschedule(fixture, { ids, asOf }, 0)).done).toBe(0);
  },

  async 'applies every one of many concurrent calls'(fixture) {
    const ids = [await fixture.add()];
    const outcomes = await Promise.all(Array.from({ length: 30 }, () => reschedule(fixture, { ids }, LATER_MS)));
    expect(outcomes.filter(({ done }) => done !== 1)).toEqual([]);
  },

  async 'survives a crash'(fixture) {
    const id = await fixture.add();
    await reschedule(fixture, { ids: [id] }, LATER_MS);
    await fixture.reopen('killed');
    expect(await fixture.job(id)).toMatchObject({ state: 'scheduled', runAtMs: LATER_MS, acts: [BY] });
  },

  async 'rejects an invalid time'(fixture) {
    const ids = [await fixture.add()];
    for (const runAtMs of [-1, Number.NaN, Number.POSITIVE_INFINITY])
      await expect(reschedule(fixture, { ids }, runAtMs)).rejects.toThrow(InvalidArgumentError);
  },

  ...limitTests({
    async 'keeps the position of a job in an ordered group'(limits, fixture) {
      await limits.limitGroups({ ordered: true });
      await limits.add('A1 A2 B1');
      await reschedule(fixture, limits.select('A1'), LATER_MS);
      expect(await limits.claim()).toBe('B1');
      await reschedule(fixture, limits.select('A1'), 0);
      expect(await limits.claim()).toBe('A1');
    },

    async 'skips a suspended job'(_limits, fixture) {
      const debounced = { dedupe: { key: 'k', onConflict: 'debounce' } } as const;
      await fixture.leased(debounced);
      const ids = [await fixture.add(debounced)];
      for (const runAtMs of [0, LATER_MS])
        expect(await reschedule(fixture, { ids }, runAtMs)).toEqual({ matched: 1, done: 0, skipped: { scheduled: 1 } });
    },
  }),
};
