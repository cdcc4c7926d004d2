import type { Dedupe, NewJob } from '@holdfast/contract';
import { expect } from 'vitest';
import { type Fixture, JOB, refOf, SWEEP_MS, type TestGroup } from '../../fixture.js';

const BY = { actor: 'olga' };
const HOUR_MS = 3_600_000;
const KEYED = { dedupe: { key: 'k' } };
const EXPIRING = { expiresInMs: HOUR_MS, meta: { expiresInMs: HOUR_MS } };

async function superseded(fixture: Fixture, ...ids: string[]): Promise<readonly string[]> {
  return (await fixture.store.plan({ ids })).superseded ?? [];
}

async function completed(fixture: Fixture, job: Partial<NewJob>): Promise<string> {
  const leased = await fixture.leased(job);
  await fixture.ack(leased);
  return leased.id;
}

export const staleJobRules: TestGroup = {
  async 'a newer job with its key supersedes a dead job, unless it is cancelled'(fixture) {
    const kinds: Omit<Dedupe, 'key'>[] = [
      ...(['keep', 'replace', 'runOnceMore', 'debounce'] as const).map((onConflict) => ({ onConflict })),
      { until: 'deleted' },
      { windowMs: HOUR_MS },
    ];
    const ids: string[] = [];
    for (const [index, kind] of kinds.entries()) {
      const key = `${index}`;
      const dead = await fixture.dead({ dedupe: { key } });
      const cancelled = await fixture.add({ dedupe: { key } });
      expect(await superseded(fixture, dead)).toEqual([dead]);
      await fixture.store.cancel({ ids: [cancelled] }, BY);
      expect(await superseded(fixture, dead)).toEqual([]);
      await completed(fixture, { dedupe: { key, ...kind } });
      ids.push(dead);
    }
    await fixture.afterEachRestart(async () => expect(await superseded(fixture, ...ids)).toEqual(ids));
  },

  async 'only a newer job of the same queue and key supersedes'(fixture) {
    const older = await completed(fixture, KEYED);
    const [first, last, plain] = [await fixture.dead(KEYED), await fixture.dead(KEYED), await fixture.dead()];
    const others = [
      await completed(fixture, { ...KEYED, queue: 'other' }),
      await completed(fixture, { dedupe: { key: 'K' } }),
    ];
    expect(await superseded(fixture, older, first, last, plain)).toEqual([first]);
    await fixture.store.remove({ ids: [older, ...others] }, BY);
    expect(await superseded(fixture, first, last, plain)).toEqual([first]);
    // A job that never did its work is forgotten.
    await fixture.store.remove({ ids: [last] }, BY);
    expect(await superseded(fixture, first)).toEqual([]);
  },

  async 'a job stays superseded after the newer one is removed, until it is retried'(fixture) {
    const leased = await fixture.leased(KEYED);
    const dead = leased.id;
    await fixture.store.note([{ ...refOf(leased), runMeta: { progressAttempt: 1 } }]);
    await fixture.fail(leased, 'dead');
    await fixture.store.remove({ ids: [await completed(fixture, KEYED)] }, BY);
    await fixture.afterEachRestart(async () => {
      expect(await superseded(fixture, dead)).toEqual([dead]);
      expect((await fixture.job(dead)).runMeta).toEqual({ progressAttempt: 1, superseded: true });
    });
    await fixture.store.redrive({ ids: [dead] }, BY);
    await fixture.fail(await fixture.claimOne(), 'dead');
    await fixture.afterEachRestart(async () => expect(await superseded(fixture, dead)).toEqual([]));
  },

  async 'a job stays superseded after retention has deleted the newer one'(fixture) {
    fixture.needsRetention();
    const queue = 'keeps two';
    const dead = await fixture.dead({ ...KEYED, queue });
    const newer = await completed(fixture, { ...KEYED, queue });
    for (let more = 0; more < 2; more++) await completed(fixture, { queue });
    await fixture.eventually(async () => expect(await fixture.state(newer)).toBeUndefined(), 2 * SWEEP_MS);
    expect(await superseded(fixture, dead)).toEqual([dead]);
    await fixture.afterEachRestart(async () => expect(await superseded(fixture, dead)).toEqual([dead]));
  },

  async 'includeSuperseded retries the newest dead one of the debounced jobs with a key'(fixture) {
    const debounced = { dedupe: { key: 'k', onConflict: 'debounce' } } as const;
    const ids = [await fixture.dead(debounced), await fixture.dead(debounced)];
    await completed(fixture, debounced);
    expect(await fixture.store.redrive({ ids }, BY)).toMatchObject({ done: 0 });
    expect(await fixture.store.redrive({ ids, includeSuperseded: true }, BY)).toMatchObject({ skipped: { dead: 1 } });
    expect(await fixture.claimedIds()).toEqual([ids[1]]);
  },

  async 'a plan reports the dead jobs that had an expiry, and whether any dead job may be stale'(fixture) {
    const { queue } = JOB;
    const mayBeStale = async (filter = {}) =>
      (await fixture.store.plan({ all: { state: 'dead', ...filter } })).mayBeStale;
    const plain = [await fixture.dead(), await completed(fixture, { ...KEYED, ...EXPIRING })];
    expect(await mayBeStale()).toBeUndefined();
    await fixture.dead({ ...KEYED, queue: 'other' });
    expect([await mayBeStale(), await mayBeStale({ queue })]).toEqual([true, undefined]);
    const expiring = await fixture.dead(EXPIRING);
    await fixture.afterEachRestart(async () => {
      expect((await fixture.store.plan({ ids: [...plain, expiring] })).expiring).toEqual([expiring]);
      expect(await mayBeStale({ queue })).toBe(true);
    });
    await fixture.store.remove({ ids: [expiring] }, BY);
    await fixture.dead();
    expect(await mayBeStale({ queue })).toBeUndefined();
  },
};
