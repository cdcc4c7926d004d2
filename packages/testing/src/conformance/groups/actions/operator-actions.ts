import type { ActionOutcome, JobState, LeaseRef, Selection } from '@holdfast/contract';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { type Fixture, present, refOf } from '../../fixture.js';

const BY = { actor: 'olga', reason: 'asked for' };

type Action = (fixture: Fixture, selection: Selection) => Promise<ActionOutcome>;

/** Each action other than redrive, with the states that it skips. */
const actions: Readonly<Record<string, { readonly act: Action; readonly skipped: readonly JobState[] }>> = {
  cancel: { act: ({ store }, jobs) => store.cancel(jobs, BY), skipped: ['completed', 'dead', 'cancelled'] },
  remove: { act: ({ store }, jobs) => store.remove(jobs, BY), skipped: ['leased'] },
  runNow: {
    act: ({ store }, jobs) => store.runNow(jobs, BY),
    skipped: ['ready', 'leased', 'completed', 'dead', 'cancelled'],
  },
  reprioritise: {
    act: ({ store }, jobs) => store.reprioritise(jobs, 7, BY),
    skipped: ['leased', 'completed', 'dead', 'cancelled'],
  },
};

const STATES = ['scheduled', 'ready', 'leased', 'completed', 'dead', 'cancelled'] as const;

/** Creates one job in each state in `queue`. */
async function oneOfEach(fixture: Fixture, queue: string): Promise<Record<JobState, string>> {
  const dead = await fixture.dead({ queue });
  const done = await fixture.leased({ queue });
  await fixture.ack(done);
  const leased = await fixture.leased({ queue }, { leaseMs: 60_000 });
  const cancelled = await fixture.add({ queue });
  await fixture.store.cancel({ ids: [cancelled] }, BY);
  const scheduled = await fixture.add({ queue, delayMs: 60_000 });
  const ready = await fixture.add({ queue });
  return { dead, completed: done.id, leased: leased.id, cancelled, scheduled, ready };
}

export const operatorActionRules: TestGroup = {
  async 'apply to jobs in an allowed state and count the others as skipped'(fixture) {
    for (const [name, { act, skipped: skippedStates }] of Object.entries(actions)) {
      const jobs = await oneOfEach(fixture, name);
      const before = new Map<string, string | undefined>();
      for (const state of skippedStates) before.set(state, JSON.stringify((await fixture.job(jobs[state])).acts));
      const outcome = await act(fixture, { ids: [...STATES.map((state) => jobs[state]), 'unknown', jobs[STATES[0]]] });
      const skipped = Object.fromEntries(skippedStates.map((state) => [state, 1]));
      const done = STATES.length - skippedStates.length;
      expect(outcome, name).toEqual({ matched: 7, done, skipped: { ...skipped, missing: 1 } });
      for (const state of skippedStates) {
        const { state: now, acts } = await fixture.job(jobs[state]);
        expect([now, JSON.stringify(acts)], `${name} of a ${state} job`).toEqual([state, before.get(state)]);
      }
    }
  },

  async 'can select all jobs in a state, optionally by queue or name'(fixture) {
    const mail = await fixture.add({ queue: 'mail', name: 'send' });
    const bounce = await fixture.add({ queue: 'mail', name: 'bounce' });
    const print = await fixture.add({ queue: 'print', name: 'send' });
    const later = await fixture.add({ queue: 'mail', name: 'send', delayMs: 60_000 });
    const none = { matched: 0, done: 0, skipped: {} };
    expect(await fixture.store.cancel({ all: { state: 'ready', queue: 'nobody' } }, BY)).toEqual(none);
    const one = { matched: 1, done: 1, skipped: {} };
    expect(await fixture.store.cancel({ all: { state: 'ready', queue: 'mail', name: 'send' } }, BY)).toEqual(one);
    expect(await fixture.store.cancel({ all: { state: 'ready', queue: 'mail' } }, BY)).toEqual(one);
    expect(await fixture.store.cancel({ all: { state: 'ready' } }, BY)).toEqual(one);
    for (const id of [mail, bounce, print]) expect(await fixture.state(id)).toBe('cancelled');
    expect(await fixture.state(later)).toBe('scheduled');
    const allSkipped = { matched: 3, done: 0, skipped: { cancelled: 3 } };
    expect(await fixture.store.cancel({ all: { state: 'cancelled' } }, BY)).toEqual(allSkipped);
  },

  async 'cancel prevents the job from running and records the actor'(fixture) {
    const id = await fixture.add();
    await fixture.store.cancel({ ids: [id] }, BY);
    const job = await fixture.job(id);
    expect(job).toMatchObject({ state: 'cancelled', cancelCause: 'operator' });
    expect(job.acts).toEqual([{ act: 'cancel', atMs: job.updatedAtMs, ...BY }]);
    expect(await fixture.claim()).toEqual([]);
    expect((await fixture.store.queues())[0]?.counts).toMatchObject({ cancelled: 1, ready: 0 });
  },

  async 'cancel ends the lease of a running job and invalidates its token'(fixture) {
    const ref = refOf(await fixture.leased());
    await fixture.store.cancel({ ids: [ref.id] }, BY);
    expect(await fixture.store.leases(10)).toEqual([]);
    expect(await fixture.extend(ref, 1000)).toBe('cancelled');
    expect(await fixture.ack(ref)).toBe('cancelled');
    expect(await fixture.fail(ref)).toBe('cancelled');
    expect(await fixture.release(ref)).toBe('cancelled');
    const job = await fixture.job(ref.id);
    expect(job).toMatchObject({ state: 'cancelled', attempts: 1, attemptLog: [{ attempt: 1, outcome: 'cancelled' }] });
    expect(job.attemptLog[0]?.endedAtMs).toBe(job.updatedAtMs);
  },

  async 'remove deletes the job'(fixture) {
    const id = await fixture.dead();
    await fixture.store.remove({ ids: [id] }, BY);
    expect(await fixture.store.job(id)).toBeUndefined();
    expect((await fixture.store.browse({}, { limit: 10 })).total.value).toBe(0);
    expect((await fixture.store.queues())[0]?.counts.dead).toBe(0);
    expect(await fixture.store.remove({ ids: [id] }, BY)).toEqual({ matched: 1, done: 0, skipped: { missing: 1 } });
  },

  async 'remove makes a repeated ack return missing'(fixture) {
    const job = await fixture.leased();
    await fixture.ack(job);
    await fixture.store.remove({ ids: [job.id] }, BY);
    expect(await fixture.ack(job)).toBe('missing');
  },

  async 'runNow makes scheduled and retrying jobs ready'(fixture) {
    const later = await fixture.add({ delayMs: 60_000 });
    const retrying = await fixture.leased({ queue: 'print' });
    await fixture.fail(retrying, 60_000);
    await fixture.store.runNow({ ids: [later, retrying.id] }, BY);
    const job = await fixture.job(later);
    expect(job).toMatchObject({ state: 'ready', runAtMs: job.updatedAtMs });
    expect(job.acts).toEqual([{ act: 'runNow', atMs: job.updatedAtMs, ...BY }]);
    expect(await fixture.claimOne({ queues: ['print'] })).toMatchObject({ id: retrying.id, attempt: 2 });
    expect((await fixture.claimOne()).id).toBe(later);
  },

  async 'runNow wakes a waiting claim'(fixture) {
    const id = await fixture.add({ delayMs: 60_000 });
    const waiting = fixture.claim({ waitMs: 10_000 });
    await fixture.time.settle();
    await fixture.store.runNow({ ids: [id] }, BY);
    expect(await waiting).toMatchObject([{ id }]);
  },

  async 'reprioritise changes the claim order'(fixture) {
    const [first, second, third] = await fixture.enqueue({ priority: 5 }, { priority: 5 }, { priority: 5 });
    const { updatedAtMs } = await fixture.job(present(third).id);
    await fixture.store.reprioritise({ ids: [present(third).id] }, 1, BY);
    await fixture.store.reprioritise({ ids: [present(first).id] }, 9, BY);
    const job = await fixture.job(present(third).id);
    expect(job).toMatchObject({ state: 'ready', priority: 1, updatedAtMs });
    expect(job.acts).toEqual([{ act: 'reprioritise', atMs: expect.any(Number), ...BY, priority: 1 }]);
    const order = [third, second, first].map((result) => present(result).id);
    expect(await fixture.claimedIds()).toEqual(order);
  },

  async 'clone creates a copy with 0 attempts that refers to the original'(fixture) {
    const id = await fixture.dead({ payload: 'first', name: 'bounce', priority: 3, maxAttempts: 2 });
    const before = await fixture.job(id);
    const cloned = present(await fixture.store.clone(id, BY));
    expect(cloned.state).toBe('ready');
    const job = await fixture.job(cloned.id);
    expect(job).toMatchObject({ name: 'bounce', priority: 3, maxAttempts: 2, attempts: 0, payload: 'first' });
    expect(job.clonedFrom).toBe(id);
    expect(job.acts).toEqual([{ act: 'clone', atMs: job.enqueuedAtMs, ...BY }]);
    expect(await fixture.job(id)).toEqual(before);
    const other = present(await fixture.store.clone(id, { actor: 'olga' }, { payload: Uint8Array.of(1) }));
    expect([...((await fixture.job(other.id)).payload as Uint8Array)]).toEqual([1]);
    expect((await fixture.claim()).map((one) => one.id)).toEqual([cloned.id, other.id]);
  },

  async 'clone returns undefined for an unknown job'(fixture) {
    expect(await fixture.store.clone('unknown', BY)).toBeUndefined();
    expect(await fixture.store.queues()).toEqual([]);
  },

  async 'cancel notifies listeners once of each lease that it ends'(fixture) {
    const reported: LeaseRef[] = [];
    const stop = fixture.store.onLeasesCancelled((leases) => reported.push(...leases));
    await fixture.enqueue({}, {}, {});
    const [one, two] = await fixture.claim({ limit: 2 });
    await fixture.store.cancel({ all: { state: 'ready' } }, BY);
    await fixture.store.cancel({ ids: [present(one).id, present(two).id] }, BY);
    await fixture.eventually(async () => expect(reported).toHaveLength(2));
    expect(reported).toEqual([one, two].map((job) => refOf(present(job))));
    const cancelling = await fixture.leased();
    await fixture.fail(cancelling, 'cancel');
    stop();
    const later = await fixture.leased();
    await fixture.store.cancel({ ids: [later.id] }, BY);
    expect(reported).toHaveLength(2);
  },

  async 'a cancel listener that is added twice is called and removed independently'(fixture) {
    const reported: LeaseRef[] = [];
    const listener = (leases: readonly LeaseRef[]) => void reported.push(...leases);
    const stops = [fixture.store.onLeasesCancelled(listener), fixture.store.onLeasesCancelled(listener)];
    for (const [index, stop] of stops.entries()) {
      reported.length = 0;
      const job = await fixture.leased();
      await fixture.store.cancel({ ids: [job.id] }, BY);
      await fixture.eventually(async () => expect(reported).toHaveLength(stops.length - index));
      stop();
    }
  },
};
