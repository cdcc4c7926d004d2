import type { ActionOutcome, JobFilter, JobState, PlanRequest, SelectionPlan } from '@holdfast/contract';
import { CursorInvalidError, InvalidArgumentError } from '@holdfast/contract';
import { expect } from 'vitest';
import type { Fixture, TestGroup } from '../../fixture.js';

const BY = { actor: 'olga', reason: 'the printer is back' };

async function planned(fixture: Fixture, jobs: PlanRequest, scanMax?: number): Promise<SelectionPlan> {
  return fixture.store.plan(jobs, scanMax === undefined ? {} : { scanMax });
}

/** Runs a planned redrive in batches. Calls `between` after each batch. */
async function redriven(
  fixture: Fixture,
  all: JobFilter & { readonly state: JobState },
  asOf: string,
  limit: number,
  between: () => Promise<unknown> = async () => {},
): Promise<ActionOutcome> {
  let done = 0;
  let matched = 0;
  let cursor: string | undefined;
  do {
    const batch = { all, asOf, limit, ...(cursor === undefined ? {} : { cursor }) };
    const outcome = await fixture.store.redrive(batch, BY);
    expect(outcome.matched).toBeLessThanOrEqual(limit);
    done += outcome.done;
    matched += outcome.matched;
    cursor = outcome.next;
    await between();
  } while (cursor !== undefined);
  return { matched, done, skipped: {} };
}

async function deadJobs(fixture: Fixture, count: number, queue = 'mail'): Promise<string[]> {
  const ids: string[] = [];
  for (let n = 0; n < count; n++) ids.push(await fixture.dead({ queue }));
  return ids;
}

export const planningRules: TestGroup = {
  async 'counts the matching jobs by state and queue'(fixture) {
    const dead = await deadJobs(fixture, 2);
    await fixture.dead({ queue: 'print' });
    const leased = await fixture.leased({ queue: 'print' });
    expect(await planned(fixture, { all: { state: 'dead' } })).toMatchObject({
      matched: { value: 3, relation: 'exact' },
      states: { dead: 3 },
      queues: [
        { queue: 'mail', count: 2 },
        { queue: 'print', count: 1 },
      ],
    });
    expect(await planned(fixture, { all: { queue: 'print' } })).toMatchObject({
      matched: { value: 2, relation: 'exact' },
      states: { dead: 1, leased: 1 },
    });
    expect(await planned(fixture, { all: { queue: 'mail', attemptsMin: 1 } })).toMatchObject({
      matched: { value: 2, relation: 'exact' },
      samples: dead.toReversed(),
    });
    const ids = [dead[0]!, leased.id, dead[0]!, 'unknown'];
    expect(await planned(fixture, { ids })).toMatchObject({
      matched: { value: 3, relation: 'exact' },
      states: { dead: 1, leased: 1, missing: 1 },
    });
    expect(await planned(fixture, { all: { queue: 'nobody' } })).toMatchObject({
      matched: { value: 0, relation: 'exact' },
      states: {},
      queues: [],
      samples: [],
    });
  },

  async 'reports a lower bound if scanMax stops the scan'(fixture) {
    await fixture.enqueue(...Array.from({ length: 9 }, () => ({})));
    const { matched } = await planned(fixture, { all: { enqueuedFromMs: 0 } }, 4);
    expect(matched.relation).toBe('atLeast');
    expect(matched.value).toBeLessThanOrEqual(4);
  },

  async 'affects exactly the planned jobs for any batch size'(fixture) {
    for (const limit of [1, 4, 1000]) {
      const ids = await deadJobs(fixture, 9);
      const { asOf, matched } = await planned(fixture, { all: { state: 'dead' } });
      expect(matched).toEqual({ value: 9, relation: 'exact' });
      expect(await redriven(fixture, { state: 'dead' }, asOf, limit)).toMatchObject({ matched: 9, done: 9 });
      for (const id of ids) expect(await fixture.state(id)).toBe('ready');
      expect((await fixture.job(ids[0]!)).acts).toMatchObject([{ act: 'redrive', ...BY }]);
      await fixture.store.remove({ ids }, BY);
    }
  },

  async 'excludes jobs that entered the state later'(fixture) {
    const ids = await deadJobs(fixture, 6);
    const { asOf } = await planned(fixture, { all: { state: 'dead' } });
    const late = await fixture.dead();
    // A planned job that leaves the state and returns to it is no longer part of the plan.
    const back = ids[2]!;
    await fixture.store.redrive({ ids: [back] }, BY);
    await fixture.fail(await fixture.claimOne(), 'dead');
    const later: string[] = [];
    const outcome = await redriven(fixture, { state: 'dead' }, asOf, 2, async () => {
      later.push(await fixture.dead({ queue: 'print' }));
    });
    expect(later.length).toBeGreaterThan(1);
    for (const id of later) expect(await fixture.state(id)).toBe('dead');
    expect(outcome).toMatchObject({ matched: 5, done: 5 });
    expect(await fixture.state(late)).toBe('dead');
    expect(await fixture.state(back)).toBe('dead');
  },

  async 'excludes jobs that were enqueued, became due or were replaced later'(fixture) {
    const before = await fixture.add();
    const due = await fixture.add({ delayMs: 3000 });
    const replaced = await fixture.add({ dedupe: { key: 'k' } });
    const { asOf } = await planned(fixture, { all: { state: 'ready' } });
    const after = await fixture.add();
    await fixture.enqueue({ dedupe: { key: 'k', onConflict: 'replace' } });
    await fixture.time.advance(3000);
    await fixture.eventually(async () => expect(await fixture.state(due)).toBe('ready'));
    const outcome = await fixture.store.cancel({ all: { state: 'ready' }, asOf, limit: 100 }, BY);
    expect(outcome).toEqual({ matched: 1, done: 1, skipped: {} });
    expect(await fixture.state(before)).toBe('cancelled');
    for (const id of [due, replaced, after]) expect(await fixture.state(id)).toBe('ready');
  },

  async 'skips listed jobs that have changed, even back to the same state'(fixture) {
    const [same, again] = [await fixture.dead(), await fixture.dead()];
    const { asOf } = await planned(fixture, { ids: [same, again] });
    await fixture.store.redrive({ ids: [again] }, BY);
    const leased = await fixture.store.claim({ queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'w' });
    for (const job of leased) await fixture.fail(job, 'dead');
    const ids = [same, again, await fixture.add()];
    await expect(fixture.store.remove({ ids, asOf: 'x' }, BY)).rejects.toThrow(InvalidArgumentError);
    expect(await fixture.store.remove({ ids, asOf }, BY)).toEqual({
      matched: 3,
      done: 1,
      skipped: { dead: 1, ready: 1 },
    });
    expect(await fixture.state(again)).toBe('dead');
  },

  async 'does not treat a progress update as a change'(fixture) {
    const { id, token } = await fixture.leased();
    const due = await fixture.add({ delayMs: 20 });
    await fixture.eventually(async () => expect(await fixture.state(due)).toBe('ready'));
    const { asOf } = await planned(fixture, { all: { state: 'leased' } });
    await fixture.store.note([{ id, token, progress: '0.5' }]);
    expect(await fixture.store.cancel({ all: { state: 'leased' }, asOf, limit: 1 }, BY)).toMatchObject({ done: 1 });
  },

  async 'does not treat a new priority as a change'(fixture) {
    const ids = [await fixture.add(), await fixture.add()];
    const all = { state: 'ready' } as const;
    const { asOf } = await planned(fixture, { all });
    for (const priority of [3, 4]) await fixture.store.reprioritise({ ids }, priority, BY);
    expect(await fixture.store.cancel({ all, asOf, limit: 1 }, BY)).toMatchObject({ done: 1 });
    await fixture.reopen('killed');
    expect(await fixture.store.cancel({ all, asOf, limit: 1 }, BY)).toMatchObject({ done: 1 });
  },

  async 'remains valid across a restart'(fixture) {
    const ids = await deadJobs(fixture, 3);
    const { asOf } = await planned(fixture, { all: { state: 'dead' } });
    await fixture.reopen('killed');
    const late = await fixture.dead();
    expect(await redriven(fixture, { state: 'dead' }, asOf, 2)).toMatchObject({ matched: 3, done: 3 });
    expect(await fixture.state(late)).toBe('dead');
    for (const id of ids) expect(await fixture.state(id)).toBe('ready');
  },

  async 'accepts a search filter for a batch'(fixture) {
    const leased = await fixture.leased();
    await fixture.fail(leased, 'dead', { class: 'RangeError', message: 'far' });
    const other = await fixture.dead();
    const { asOf, matched } = await planned(fixture, { all: { state: 'dead', errorClass: 'RangeError' } });
    expect(matched).toEqual({ value: 1, relation: 'exact' });
    const all = { state: 'dead', errorClass: 'RangeError' } as const;
    expect(await redriven(fixture, all, asOf, 10)).toMatchObject({ done: 1 });
    expect(await fixture.state(other)).toBe('dead');
  },

  async 'rejects an invalid asOf, cursor or limit'(fixture) {
    await fixture.dead();
    const { asOf } = await planned(fixture, { all: { state: 'dead' } });
    const all = { state: 'dead' } as const;
    for (const wrong of ['x', '-1', `${asOf}!`]) {
      await expect(fixture.store.redrive({ all, asOf: wrong, limit: 1 }, BY)).rejects.toThrow(InvalidArgumentError);
    }
    await expect(fixture.store.redrive({ all, asOf, limit: 1, cursor: 'x' }, BY)).rejects.toThrow(CursorInvalidError);
    await expect(fixture.store.redrive({ all, asOf, limit: 0 }, BY)).rejects.toThrow(/selection\.limit .*\b0/);
    expect((await fixture.store.browse({ state: 'dead' }, { limit: 5 })).total.value).toBe(1);
  },
};
