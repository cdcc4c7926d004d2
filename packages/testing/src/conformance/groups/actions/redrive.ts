import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';

const BY = { actor: 'olga' };

export const redrivingRules: TestGroup = {
  async 'makes a dead job ready with 0 attempts and records the actor'(fixture) {
    const id = await fixture.dead({ maxAttempts: 2 });
    const outcome = await fixture.store.redrive({ ids: [id] }, { actor: 'olga', reason: 'the printer is back' });
    expect(outcome).toEqual({ matched: 1, done: 1, skipped: {} });
    const job = await fixture.job(id);
    expect(job).toMatchObject({ state: 'ready', attempts: 0, runAtMs: job.updatedAtMs });
    expect(job.acts).toEqual([{ act: 'redrive', atMs: job.updatedAtMs, actor: 'olga', reason: 'the printer is back' }]);
    expect(job).not.toHaveProperty('lastError');
  },

  async 'keeps earlier attempts in the history'(fixture) {
    const id = await fixture.dead();
    await fixture.store.redrive({ ids: [id] }, BY);
    await fixture.claimOne();
    const { attemptLog, acts } = await fixture.job(id);
    expect(attemptLog).toMatchObject([
      { attempt: 1, outcome: 'failed' },
      { attempt: 1, outcome: 'running' },
    ]);
    expect(acts).toHaveLength(1);
    expect(acts[0]).not.toHaveProperty('reason');
  },

  async 'gives the job maxAttempts new attempts'(fixture) {
    const id = await fixture.dead({ maxAttempts: 2 });
    await fixture.store.redrive({ ids: [id] }, BY);
    for (const wanted of ['ready', 'dead']) {
      await fixture.fail(await fixture.claimOne(), 0);
      await fixture.eventually(async () => expect(await fixture.state(id)).toBe(wanted));
    }
  },

  async 'skips jobs that are not dead and counts them by state'(fixture) {
    const dead = await fixture.dead();
    const completed = await fixture.leased();
    await fixture.ack(completed);
    const leased = await fixture.leased();
    const ready = await fixture.add();
    const scheduled = await fixture.add({ delayMs: 60_000 });
    const ids = [ready, dead, 'unknown', leased.id, scheduled, completed.id, dead, 'zzzzz-1'];
    // A duplicate id counts once.
    expect(await fixture.store.redrive({ ids }, BY)).toEqual({
      matched: 7,
      done: 1,
      skipped: { ready: 1, missing: 2, leased: 1, scheduled: 1, completed: 1 },
    });
    expect(await fixture.ack(leased)).toBe('ok');
    expect(await fixture.state(scheduled)).toBe('scheduled');
    expect((await fixture.job(completed.id)).acts).toEqual([]);
  },

  async 'can select all dead jobs, optionally of one queue'(fixture) {
    const mail = [await fixture.dead({ queue: 'mail' }), await fixture.dead({ queue: 'mail' })];
    const print = await fixture.dead({ queue: 'print' });
    const untouched = await fixture.add({ queue: 'mail' });
    const none = { matched: 0, done: 0, skipped: {} };
    expect(await fixture.store.redrive({ all: { state: 'dead', queue: 'nobody' } }, BY)).toEqual(none);
    expect(await fixture.store.redrive({ all: { state: 'dead', queue: 'mail' } }, BY)).toEqual({
      matched: 2,
      done: 2,
      skipped: {},
    });
    expect(await fixture.state(print)).toBe('dead');
    expect(await fixture.store.redrive({ all: { state: 'dead' } }, BY)).toEqual({ matched: 1, done: 1, skipped: {} });
    expect(await fixture.store.redrive({ all: { state: 'dead' } }, BY)).toEqual(none);
    for (const id of [...mail, print]) expect((await fixture.job(id)).acts).toHaveLength(1);
    expect((await fixture.job(untouched)).acts).toEqual([]);
  },

  async 'does nothing for an empty list of ids'(fixture) {
    const id = await fixture.dead();
    expect(await fixture.store.redrive({ ids: [] }, BY)).toEqual({ matched: 0, done: 0, skipped: {} });
    expect(await fixture.state(id)).toBe('dead');
  },
};
