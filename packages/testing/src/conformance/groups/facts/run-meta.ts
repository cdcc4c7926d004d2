import type { LeasedJob, LeaseRef, NewJob, NoteItem, RunMeta } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { FAILURE, type Fixture, present, refOf, SWEEP_MS, type TestGroup, untyped } from '../../fixture.js';
import { BY, HOUR_MS } from '../flows/flow-fixture.js';
import { jsonOfSize, UNKNOWN_KEYS } from './odd-json.js';

const RUN_META: RunMeta = { progressAttempt: 1, postponed: { attempt: 1, count: 2 }, ...UNKNOWN_KEYS };
const LATER: RunMeta = { lastChanceAttempt: 2 };
const LINE = { atMs: 1_700_000_000_000, text: 'line' };

async function note(fixture: Fixture, ref: LeaseRef, content: Omit<NoteItem, keyof LeaseRef>) {
  return (await fixture.store.note([{ ...refOf(ref), ...content }]))[0];
}

/** Enqueues and claims a job, and gives it `RUN_META`. */
async function noted(fixture: Fixture, job: Partial<NewJob> = {}, leaseMs = HOUR_MS): Promise<LeasedJob> {
  const leased = await fixture.leased(job, { leaseMs });
  expect(await note(fixture, leased, { runMeta: RUN_META })).toBe('ok');
  return leased;
}

function limit(maxAttempts: number | null, enqueued: number | null): Pick<NoteItem, 'runMeta'> {
  return { runMeta: { attemptLimit: { maxAttempts, enqueued, level: 'application' } } };
}

function runMetas(fixture: Fixture, ...jobs: readonly { readonly id: string }[]) {
  return Promise.all(jobs.map(async ({ id }) => (await fixture.job(id)).runMeta));
}

/** Claims the next job once it is ready. */
async function claimed(fixture: Fixture, id: string, withinMs?: number): Promise<LeasedJob> {
  await fixture.eventually(async () => expect(await fixture.state(id)).toBe('ready'), withinMs);
  return fixture.claimOne();
}

export const runMetaRules: TestGroup = {
  async 'is returned whole by job, jobDetails and the next claim'(fixture) {
    const job = await noted(fixture);
    expect(await runMetas(fixture, job)).toEqual([RUN_META]);
    const details = await fixture.store.jobDetails?.([job.id]);
    if (details !== undefined) expect(details[0]?.runMeta).toEqual(RUN_META);
    await fixture.release(job);
    await fixture.add();
    expect((await fixture.claim()).map(({ runMeta }) => runMeta)).toEqual([RUN_META, undefined]);
  },

  async 'is replaced as a whole, kept by a note without one, and removed by an empty one'(fixture) {
    const first = await noted(fixture);
    await note(fixture, first, { progress: '1', lines: [LINE] });
    expect(await runMetas(fixture, first)).toEqual([RUN_META]);
    await fixture.fail(first, 0);
    const second = await claimed(fixture, first.id);
    await note(fixture, second, { runMeta: LATER });
    expect(await runMetas(fixture, first)).toEqual([LATER]);
    await fixture.release(second);
    const third = await fixture.claimOne();
    await note(fixture, third, { runMeta: {} });
    expect(await fixture.job(first.id)).not.toHaveProperty('runMeta');
    await fixture.release(third);
    expect(await fixture.claimOne()).not.toHaveProperty('runMeta');
  },

  async 'is written for each item of a call, in order'(fixture) {
    await fixture.enqueue({}, {}, {});
    const [one, two, three] = (await fixture.claim()).map(refOf) as [LeaseRef, LeaseRef, LeaseRef];
    await fixture.store.note([
      { ...one, runMeta: RUN_META },
      { ...two, progress: '2' },
      { ...three, runMeta: RUN_META, progress: '3' },
      { ...one, runMeta: LATER },
      { ...three, lines: [LINE] },
    ]);
    expect(await runMetas(fixture, one, two, three)).toEqual([LATER, undefined, RUN_META]);
    expect(await fixture.job(three.id)).toMatchObject({ attemptLog: [{ progress: '3', lines: [LINE] }] });
  },

  async 'changes neither progress nor log lines nor anything else'(fixture) {
    const [quiet, logging] = [await fixture.leased(), await fixture.leased()];
    await note(fixture, logging, { progress: '0.5', lines: [LINE], droppedLines: 2 });
    for (const job of [quiet, logging]) {
      const before = await fixture.job(job.id);
      await fixture.time.advance(10);
      await note(fixture, job, { runMeta: RUN_META });
      expect({ ...(await fixture.job(job.id)), lease: {} }).toEqual({ ...before, runMeta: RUN_META, lease: {} });
    }
  },

  async 'outlasts the log lines of its attempt'(fixture) {
    let job = await fixture.leased({ maxAttempts: null });
    await note(fixture, job, { runMeta: RUN_META, lines: [LINE] });
    for (let attempt = 1; attempt <= 3; attempt++) {
      await note(fixture, job, { lines: Array(STORE_LIMITS.logLinesMax).fill(LINE) });
      await fixture.fail(job, 0);
      job = await claimed(fixture, job.id);
      expect(job.runMeta).toEqual(RUN_META);
    }
  },

  async 'is not written without the active token'(fixture) {
    const first = await noted(fixture);
    await fixture.release(first);
    expect(await note(fixture, first, { runMeta: LATER })).toBe('stale');
    const second = await fixture.claimOne();
    expect(await note(fixture, first, { runMeta: {} })).toBe('stale');
    expect(await runMetas(fixture, first)).toEqual([RUN_META]);
    await fixture.store.cancel({ ids: [first.id] }, BY);
    expect(await note(fixture, second, { runMeta: LATER })).toBe('cancelled');
    expect(await runMetas(fixture, first)).toEqual([RUN_META]);
  },

  async 'can have its full size, and an invalid one rejects the whole call'(fixture) {
    const ref = refOf(await fixture.leased());
    const runMeta = jsonOfSize(STORE_LIMITS.runMetaBytesMax);
    await note(fixture, ref, { runMeta });
    for (const bad of [jsonOfSize(STORE_LIMITS.runMetaBytesMax + 1), null, '{}', [], { progressAttempt: 1n }]) {
      const items = [LATER, untyped<RunMeta>(bad)].map((one) => ({ ...ref, runMeta: one }));
      const rejection = { code: 'INVALID_ARGUMENT', outcome: 'rejected', argument: 'note[1].runMeta' };
      await expect(fixture.store.note(items)).rejects.toMatchObject(rejection);
    }
    expect(await runMetas(fixture, ref)).toEqual([runMeta]);
  },

  async 'is kept through an expired lease and operator actions'(fixture) {
    const { store } = fixture;
    const { id } = await noted(fixture, { backoff: { kind: 'fixed', baseMs: HOUR_MS, jitter: 'none' } }, 1000);
    await fixture.time.advance(1000);
    await fixture.eventually(async () => expect(await fixture.state(id)).toBe('scheduled'));
    await store.reprioritise({ ids: [id] }, 9, BY);
    await store.transfer({ ids: [id] }, 'other', BY);
    await store.runNow({ ids: [id] }, BY);
    expect((await fixture.claimOne({ queues: ['other'] })).runMeta).toEqual(RUN_META);
  },

  async 'stays with a dead job until a redrive, and is not copied to a clone'(fixture) {
    const job = await noted(fixture);
    await fixture.fail(job, 'dead');
    const clone = present(await fixture.store.clone(job.id, BY));
    expect(await runMetas(fixture, job, clone)).toEqual([RUN_META, undefined]);
    await fixture.store.redrive({ ids: [job.id] }, BY);
    expect(await runMetas(fixture, job)).toEqual([undefined]);
    for (const again of await fixture.claim()) await fixture.fail(again, 0);
    expect(await claimed(fixture, job.id)).not.toHaveProperty('runMeta');
  },

  async 'is cleared by endJobs only if that restarts the attempts'(fixture) {
    const [dead, waiting] = [await noted(fixture), await noted(fixture)];
    await fixture.fail(dead, 'dead');
    await fixture.fail(waiting, HOUR_MS);
    const errors = { [dead.id]: FAILURE, [waiting.id]: FAILURE };
    await fixture.store.endJobs({ ids: [dead.id, waiting.id] }, { state: 'dead', errors }, BY);
    expect(await runMetas(fixture, dead, waiting)).toEqual([undefined, RUN_META]);
  },

  async 'is cleared by a replacement'(fixture) {
    for (const onConflict of ['replace', 'debounce'] as const) {
      const dedupe = { key: onConflict, onConflict };
      const job = await noted(fixture, { dedupe });
      await fixture.release(job, HOUR_MS);
      expect(await fixture.enqueue({ dedupe })).toMatchObject([{ id: job.id, outcome: 'replaced' }]);
      expect(await runMetas(fixture, job)).toEqual([undefined]);
      expect(await fixture.claimOne()).not.toHaveProperty('runMeta');
    }
  },

  async 'replaces maxAttempts with its attemptLimit, for failures and in lists'(fixture) {
    for (const [enqueued, maxAttempts, state] of [
      [1, 2, 'scheduled'],
      [1, null, 'scheduled'],
      [null, 1, 'dead'],
    ] as const) {
      const job = await fixture.leased({ maxAttempts: enqueued });
      await note(fixture, job, limit(maxAttempts, enqueued));
      expect(await fixture.store.leases(10)).toMatchObject([{ maxAttempts }]);
      await fixture.fail(job, HOUR_MS);
      expect(await fixture.job(job.id)).toMatchObject({ state, maxAttempts });
      const { rows } = await fixture.store.browse({ queue: job.queue, state }, { limit: 10 });
      expect(rows.find(({ id }) => id === job.id)).toMatchObject({ maxAttempts });
    }
  },

  async 'applies its attemptLimit after a crash, and leaves the maxAttempts of claims alone'(fixture) {
    const leaseMs = 1000;
    const lifted = await fixture.leased({ maxAttempts: 1 }, { leaseMs });
    const lowered = await fixture.leased({ maxAttempts: 5 }, { leaseMs });
    await note(fixture, lifted, limit(null, 1));
    await note(fixture, lowered, limit(1, 5));
    await fixture.reopen('killed');
    expect(await claimed(fixture, lifted.id, 2 * leaseMs + SWEEP_MS)).toMatchObject({ attempt: 2, maxAttempts: 1 });
    const death = { state: 'dead', maxAttempts: 1, attemptLog: [{ error: { endedBy: 'maxAttempts' } }] };
    await fixture.eventually(async () => expect(await fixture.job(lowered.id)).toMatchObject(death));
  },

  async 'takes its attemptLimit with it when it is removed, and does not pass it to a clone'(fixture) {
    const [redriven, reset] = [await fixture.leased({ maxAttempts: 3 }), await fixture.leased({ maxAttempts: 3 })];
    for (const job of [redriven, reset]) await note(fixture, job, limit(null, 3));
    await note(fixture, reset, { runMeta: LATER });
    await fixture.fail(redriven, 'dead');
    const clone = present(await fixture.store.clone(redriven.id, BY));
    await fixture.store.redrive({ ids: [redriven.id] }, BY);
    for (const { id } of [redriven, reset, clone]) expect(await fixture.job(id)).toMatchObject({ maxAttempts: 3 });
  },

  async 'is rejected if its attemptLimit is invalid'(fixture) {
    const job = await fixture.leased();
    const rejection = { code: 'INVALID_ARGUMENT', argument: 'note[0].runMeta.attemptLimit.maxAttempts' };
    for (const attemptLimit of [null, {}, { maxAttempts: 0 }, { maxAttempts: 1.5 }, { maxAttempts: '2' }])
      await expect(note(fixture, job, { runMeta: untyped({ attemptLimit }) })).rejects.toMatchObject(rejection);
  },

  async 'is returned by the claim after a crash'(fixture) {
    const leaseMs = 1000;
    const { id } = await noted(fixture, {}, leaseMs);
    await fixture.reopen('killed');
    const again = await claimed(fixture, id, 2 * leaseMs + SWEEP_MS);
    expect([again.crashes, again.runMeta]).toEqual([1, RUN_META]);
  },

  async 'survives restarts and compaction, and so does its removal'(fixture) {
    const dedupe = { key: 'k', onConflict: 'replace' } as const;
    const [waiting, dead, removed] = [await noted(fixture), await noted(fixture), await noted(fixture)];
    const [redriven, replaced] = [await noted(fixture), await noted(fixture, { dedupe })];
    await note(fixture, waiting, { runMeta: LATER });
    await note(fixture, removed, { runMeta: {} });
    for (const job of [dead, redriven]) await fixture.fail(job, 'dead');
    for (const job of [waiting, removed, replaced]) await fixture.release(job);
    await fixture.store.redrive({ ids: [redriven.id] }, BY);
    await fixture.enqueue({ dedupe });
    await fixture.afterEachRestart(async () => {
      expect(await runMetas(fixture, waiting, dead)).toEqual([LATER, RUN_META]);
      expect(await runMetas(fixture, removed, redriven, replaced)).toEqual([undefined, undefined, undefined]);
    });
    expect((await fixture.claim()).flatMap(({ runMeta }) => runMeta ?? [])).toEqual([LATER]);
  },
};
