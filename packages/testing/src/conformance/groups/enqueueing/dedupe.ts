import type { Dedupe, Enqueued, NewJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { type Fixture, JOB, present, type TestGroup } from '../../fixture.js';

type Conflict = NonNullable<Dedupe['onConflict']>;

async function add(fixture: Fixture, dedupe: Dedupe, job: Partial<NewJob> = {}): Promise<Enqueued> {
  return present((await fixture.enqueue({ ...job, dedupe }))[0]);
}

async function jobCount({ store }: Fixture): Promise<number> {
  return (await store.browse({}, { limit: 100 })).rows.length;
}

export const dedupeRules: TestGroup = {
  async 'returns the id and state of the job that holds the key'(fixture) {
    const first = await add(fixture, { key: 'a' });
    expect(first).toEqual({ id: first.id, state: 'ready', outcome: 'created' });
    const duplicate = (state: string) => ({ id: first.id, state, outcome: 'duplicate' });
    expect(await add(fixture, { key: 'a' }, { payload: 'other' })).toEqual(duplicate('ready'));
    const leased = await fixture.claimOne();
    expect(leased.payload).toBe(JOB.payload);
    expect(await add(fixture, { key: 'a' })).toEqual(duplicate('leased'));
    await fixture.fail(leased);
    expect(await add(fixture, { key: 'a' })).toEqual(duplicate('scheduled'));
    expect(await jobCount(fixture)).toBe(1);
  },

  async 'a scheduled job holds its key'(fixture) {
    const first = await add(fixture, { key: 'a' }, { delayMs: 60_000 });
    expect(first).toMatchObject({ state: 'scheduled', outcome: 'created' });
    expect(await add(fixture, { key: 'a' })).toEqual({ ...first, outcome: 'duplicate' });
  },

  async 'reports the dedupeKey of a job even after it has released the key'(fixture) {
    const { id } = await add(fixture, { key: 'a' });
    expect(await fixture.job(id)).toMatchObject({ dedupeKey: 'a' });
    await fixture.ack(await fixture.claimOne());
    expect(await fixture.job(id)).toMatchObject({ dedupeKey: 'a' });
    expect(await fixture.job(await fixture.add())).not.toHaveProperty('dedupeKey');
  },

  async 'a completed job releases its key'(fixture) {
    const first = await add(fixture, { key: 'a' });
    await fixture.ack(await fixture.claimOne());
    const second = await add(fixture, { key: 'a' });
    expect(second.outcome).toBe('created');
    expect(second.id).not.toBe(first.id);
    expect((await add(fixture, { key: 'a' })).id).toBe(second.id);
  },

  async 'a dead, cancelled, expired or removed job releases its key'(fixture) {
    const by = { actor: 'olga' };
    await add(fixture, { key: 'dead', forMs: 60_000 });
    await fixture.fail(await fixture.claimOne(), 'dead');
    const { id: cancelled } = await add(fixture, { key: 'cancelled', forMs: 60_000 });
    await fixture.store.cancel({ ids: [cancelled] }, by);
    const { id: removed } = await add(fixture, { key: 'removed', forMs: 60_000 });
    await fixture.store.remove({ ids: [removed] }, by);
    const { id: expired } = await add(fixture, { key: 'expired', forMs: 60_000 }, { expiresInMs: 500 });
    await fixture.eventually(async () => expect(await fixture.state(expired)).toBe('cancelled'));
    for (const key of ['dead', 'cancelled', 'removed', 'expired']) {
      expect(await add(fixture, { key })).toMatchObject({ outcome: 'created' });
    }
  },

  async 'a job that is cancelled while leased releases its key'(fixture) {
    const { id } = await add(fixture, { key: 'a' });
    const leased = await fixture.claimOne();
    await fixture.store.cancel({ ids: [id] }, { actor: 'olga' });
    const second = await add(fixture, { key: 'a' });
    expect(second.outcome).toBe('created');
    expect(await fixture.ack(leased)).not.toBe('ok');
    expect(await add(fixture, { key: 'a' })).toMatchObject({ id: second.id, outcome: 'duplicate' });
  },

  async 'neither a redriven job nor a clone holds the key'(fixture) {
    const { id } = await add(fixture, { key: 'a' });
    await fixture.fail(await fixture.claimOne(), 'dead');
    await fixture.store.redrive({ ids: [id] }, { actor: 'olga' });
    const second = await add(fixture, { key: 'a' });
    expect(second.outcome).toBe('created');
    const cloned = present(await fixture.store.clone(second.id, { actor: 'olga' }));
    expect(cloned).toMatchObject({ state: 'ready', outcome: 'created' });
    await fixture.store.cancel({ ids: [second.id] }, { actor: 'olga' });
    expect(await add(fixture, { key: 'a' })).toMatchObject({ outcome: 'created' });
  },

  async 'keys are compared exactly and scoped to their queue'(fixture) {
    for (const key of ['a', 'A', 'a ', 'a\0', 'ä', 'a\u0308', 'k'.repeat(STORE_LIMITS.dedupeKeyBytesMax)]) {
      expect(await add(fixture, { key })).toMatchObject({ outcome: 'created' });
      expect(await add(fixture, { key }, { queue: 'files' })).toMatchObject({ outcome: 'created' });
    }
    expect(await add(fixture, { key: 'a' }, { name: 'other' })).toMatchObject({ outcome: 'duplicate' });
  },

  async 'detects duplicates within one call'(fixture) {
    const results = await fixture.enqueue(
      { dedupe: { key: 'a' } },
      {},
      { dedupe: { key: 'b' } },
      { dedupe: { key: 'a' } },
    );
    expect(results.map(({ outcome }) => outcome)).toEqual(['created', 'created', 'created', 'duplicate']);
    expect(present(results[3]).id).toBe(present(results[0]).id);
    expect(await fixture.claimedIds()).toEqual(results.slice(0, 3).map(({ id }) => id));
  },

  async 'only one of several concurrent calls creates the job'(fixture) {
    const results = await Promise.all(Array.from({ length: 20 }, () => add(fixture, { key: 'a' })));
    expect(results.filter(({ outcome }) => outcome === 'created')).toHaveLength(1);
    expect(new Set(results.map(({ id }) => id)).size).toBe(1);
    expect(await jobCount(fixture)).toBe(1);
  },

  async 'replace overwrites the payload, time and options of a waiting job and keeps its id'(fixture) {
    const first = await add(
      fixture,
      { key: 'a' },
      { payload: 'old', delayMs: 60_000, priority: 3, headers: { a: '1' } },
    );
    const other = await fixture.add({ payload: 'between' });
    await fixture.time.advance(5);
    const dedupe = { key: 'a', onConflict: 'replace' as const };
    const second = await add(fixture, dedupe, { payload: 'new', name: 'other', maxAttempts: 2 });
    expect(second).toEqual({ id: first.id, state: 'ready', outcome: 'replaced' });
    const job = await fixture.job(first.id);
    expect(job).toMatchObject({
      payload: 'new',
      name: 'other',
      priority: 0,
      maxAttempts: 2,
      state: 'ready',
      attempts: 0,
    });
    expect(job).not.toHaveProperty('headers');
    expect(job.runAtMs).toBe(job.enqueuedAtMs);
    const claimed = await fixture.claim();
    expect(claimed.map(({ id, payload }) => [id, payload])).toEqual([
      [other, 'between'],
      [first.id, 'new'],
    ]);
  },

  async 'replace can delay a ready job'(fixture) {
    const first = await add(fixture, { key: 'a' });
    const second = await add(fixture, { key: 'a', onConflict: 'replace' }, { delayMs: 60_000 });
    expect(second).toEqual({ id: first.id, state: 'scheduled', outcome: 'replaced' });
    expect(await fixture.claim()).toEqual([]);
    const [summary] = await fixture.store.queues();
    expect(summary?.counts).toMatchObject({ ready: 0, scheduled: 1 });
  },

  async 'replace resets the attempts and history of a retrying job'(fixture) {
    const { id } = await add(fixture, { key: 'a' }, { maxAttempts: 2 });
    await fixture.fail(await fixture.claimOne());
    const second = await add(fixture, { key: 'a', onConflict: 'replace' }, { maxAttempts: 2, payload: 'new' });
    expect(second).toEqual({ id, state: 'ready', outcome: 'replaced' });
    expect(await fixture.job(id)).toMatchObject({ attempts: 0, attemptLog: [], acts: [] });
    const [summary] = await fixture.store.queues();
    expect(summary).toMatchObject({ retrying: 0, counts: { ready: 1, scheduled: 0 } });
    expect(await fixture.claimOne()).toMatchObject({ id, attempt: 1, payload: 'new' });
  },

  async 'replace within one call keeps the last version'(fixture) {
    const dedupe = { key: 'a', onConflict: 'replace' as const };
    const [first, second] = await fixture.enqueue(
      { dedupe, payload: 'old' },
      { dedupe, payload: 'new', delayMs: 60_000 },
    );
    expect(first?.outcome).toBe('created');
    expect(second).toEqual({ id: first?.id, state: 'scheduled', outcome: 'replaced' });
    expect(await fixture.job(present(first).id)).toMatchObject({ payload: 'new', state: 'scheduled' });
    expect(await fixture.claim()).toEqual([]);
  },

  async 'runOnceMore stores exactly one more job while the first is running'(fixture) {
    const dedupe = { key: 'a', onConflict: 'runOnceMore' as const };
    const first = await add(fixture, dedupe);
    expect(await add(fixture, dedupe)).toEqual({ ...first, outcome: 'duplicate' });
    const leased = await fixture.claimOne();
    const second = await add(fixture, dedupe);
    expect(second).toMatchObject({ state: 'ready', outcome: 'created' });
    expect(second.id).not.toBe(first.id);
    expect(await add(fixture, dedupe)).toEqual({ ...second, outcome: 'duplicate' });
    expect(await add(fixture, { key: 'a' })).toEqual({ ...second, outcome: 'duplicate' });
    await fixture.ack(leased);
    expect(await add(fixture, dedupe)).toEqual({ ...second, outcome: 'duplicate' });
    expect((await fixture.claimOne()).id).toBe(second.id);
  },

  async 'a running job keeps the key after its runOnceMore successor completes'(fixture) {
    const dedupe = { key: 'a', onConflict: 'runOnceMore' as const };
    const first = await add(fixture, dedupe);
    await fixture.claimOne();
    await add(fixture, dedupe);
    await fixture.ack(await fixture.claimOne());
    expect(await add(fixture, { key: 'a' })).toEqual({ id: first.id, state: 'leased', outcome: 'duplicate' });
  },

  async 'a completed job holds its key until its window ends'(fixture) {
    const { id } = await add(fixture, { key: 'a', forMs: 5000 });
    await fixture.ack(await fixture.claimOne());
    for (const onConflict of ['keep', 'replace', 'runOnceMore'] satisfies Conflict[]) {
      expect(await add(fixture, { key: 'a', onConflict })).toEqual({ id, state: 'completed', outcome: 'duplicate' });
    }
    await fixture.time.advance(5000);
    expect(await add(fixture, { key: 'a' })).toMatchObject({ outcome: 'created' });
  },

  async 'the later of two windows for a key applies, whichever job completes first'(fixture) {
    const taken = new Map<string, string>();
    for (const longer of [0, 1]) {
      for (const calls of [[[0], [1]], [[1], [0]], [[0, 1]], [[1, 0]]]) {
        const key = JSON.stringify([longer, calls]);
        const start = async (place: number) => {
          await add(fixture, { key, onConflict: 'runOnceMore', forMs: place === longer ? 600_000 : 1000 });
          return fixture.claimOne();
        };
        const leases = [await start(0), await start(1)];
        for (const places of calls) await fixture.store.ack(places.map((place) => present(leases[place])));
        taken.set(key, present(leases[longer]).id);
      }
    }
    await fixture.time.advance(1000);
    for (const isReopened of [false, true]) {
      if (isReopened) await fixture.reopen('killed');
      for (const [key, id] of taken) {
        expect(await add(fixture, { key }), key).toEqual({ id, state: 'completed', outcome: 'duplicate' });
      }
    }
  },

  async 'an unfinished job holds its key beyond the window'(fixture) {
    const { id } = await add(fixture, { key: 'a', forMs: 100 });
    await fixture.time.advance(200);
    expect(await add(fixture, { key: 'a' })).toMatchObject({ id, outcome: 'duplicate' });
    await fixture.ack(await fixture.claimOne());
    expect(await add(fixture, { key: 'a' })).toMatchObject({ outcome: 'created' });
  },

  async 'removing a completed job ends its window'(fixture) {
    const { id } = await add(fixture, { key: 'a', forMs: 60_000 });
    await fixture.ack(await fixture.claimOne());
    await fixture.store.remove({ ids: [id] }, { actor: 'olga' });
    expect(await add(fixture, { key: 'a' })).toMatchObject({ outcome: 'created' });
  },

  async 'a repeated request returns the original dedupe outcomes'(fixture) {
    const jobs = [{ ...JOB, dedupe: { key: 'a' } }, JOB, { ...JOB, dedupe: { key: 'a' }, payload: 'other' }];
    const first = await fixture.store.enqueue(jobs, { requestId: 'one' });
    expect(first.map(({ outcome }) => outcome)).toEqual(['created', 'created', 'duplicate']);
    await fixture.claim();
    expect(await fixture.store.enqueue(jobs, { requestId: 'one' })).toEqual(first);
    await fixture.reopen('killed');
    expect(await fixture.store.enqueue(jobs, { requestId: 'one' })).toEqual(first);
  },

  async 'keys and windows survive a crash'(fixture) {
    const by = { actor: 'olga' };
    const live = await add(fixture, { key: 'live' });
    await fixture.store.reprioritise({ ids: [live.id] }, 9, by);
    const waits = await add(fixture, { key: 'replaced' }, { payload: 'old', delayMs: 60_000 });
    await add(fixture, { key: 'replaced', onConflict: 'replace' }, { payload: 'new', delayMs: 60_000 });
    const done = await add(fixture, { key: 'done', forMs: 60_000 });
    await fixture.ack(await fixture.claimOne());
    await fixture.reopen('killed');
    expect(await add(fixture, { key: 'live' })).toEqual({ ...live, outcome: 'duplicate' });
    expect(await add(fixture, { key: 'replaced' })).toEqual({ ...waits, outcome: 'duplicate' });
    expect(await fixture.job(waits.id)).toMatchObject({ payload: 'new' });
    const state = await fixture.state(done.id);
    expect(await add(fixture, { key: 'done' })).toEqual({ id: done.id, state, outcome: 'duplicate' });
  },
};
