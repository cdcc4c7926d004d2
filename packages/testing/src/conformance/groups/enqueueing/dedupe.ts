import type { Dedupe, Enqueued, NewJob } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { expect } from 'vitest';
import { type Fixture, JOB, present } from '../../fixture.js';
import type { TestGroup } from '../../rules.js';

type Conflict = NonNullable<Dedupe['onConflict']>;

async function add(bench: Fixture, dedupe: Dedupe, job: Partial<NewJob> = {}): Promise<Enqueued> {
  return present((await bench.enqueue({ ...job, dedupe }))[0]);
}

async function jobCount({ store }: Fixture): Promise<number> {
  return (await store.browse({}, { limit: 100 })).rows.length;
}

export const dedupeRules: TestGroup = {
  async 'returns the id and state of the job that holds the key'(bench) {
    const first = await add(bench, { key: 'a' });
    expect(first).toEqual({ id: first.id, state: 'ready', outcome: 'created' });
    const duplicate = (state: string) => ({ id: first.id, state, outcome: 'duplicate' });
    expect(await add(bench, { key: 'a' }, { payload: 'other' })).toEqual(duplicate('ready'));
    const leased = await bench.claimOne();
    expect(leased.payload).toBe(JOB.payload);
    expect(await add(bench, { key: 'a' })).toEqual(duplicate('leased'));
    await bench.fail(leased);
    expect(await add(bench, { key: 'a' })).toEqual(duplicate('scheduled'));
    expect(await jobCount(bench)).toBe(1);
  },

  async 'a scheduled job holds its key'(bench) {
    const first = await add(bench, { key: 'a' }, { delayMs: 60_000 });
    expect(first).toMatchObject({ state: 'scheduled', outcome: 'created' });
    expect(await add(bench, { key: 'a' })).toEqual({ ...first, outcome: 'duplicate' });
  },

  async 'reports the dedupeKey of a job even after it has released the key'(bench) {
    const { id } = await add(bench, { key: 'a' });
    expect(await bench.job(id)).toMatchObject({ dedupeKey: 'a' });
    await bench.ack(await bench.claimOne());
    expect(await bench.job(id)).toMatchObject({ dedupeKey: 'a' });
    expect(await bench.job(await bench.add())).not.toHaveProperty('dedupeKey');
  },

  async 'a completed job releases its key'(bench) {
    const first = await add(bench, { key: 'a' });
    await bench.ack(await bench.claimOne());
    const second = await add(bench, { key: 'a' });
    expect(second.outcome).toBe('created');
    expect(second.id).not.toBe(first.id);
    expect((await add(bench, { key: 'a' })).id).toBe(second.id);
  },

  async 'a dead, cancelled, expired or removed job releases its key'(bench) {
    const by = { actor: 'olga' };
    await add(bench, { key: 'dead', forMs: 60_000 });
    await bench.fail(await bench.claimOne(), 'dead');
    const { id: cancelled } = await add(bench, { key: 'cancelled', forMs: 60_000 });
    await bench.store.cancel({ ids: [cancelled] }, by);
    const { id: removed } = await add(bench, { key: 'removed', forMs: 60_000 });
    await bench.store.remove({ ids: [removed] }, by);
    const { id: expired } = await add(bench, { key: 'expired', forMs: 60_000 }, { expiresInMs: 500 });
    await bench.eventually(async () => expect(await bench.state(expired)).toBe('cancelled'));
    for (const key of ['dead', 'cancelled', 'removed', 'expired']) {
      expect(await add(bench, { key })).toMatchObject({ outcome: 'created' });
    }
  },

  async 'a job that is cancelled while leased releases its key'(bench) {
    const { id } = await add(bench, { key: 'a' });
    const leased = await bench.claimOne();
    await bench.store.cancel({ ids: [id] }, { actor: 'olga' });
    const second = await add(bench, { key: 'a' });
    expect(second.outcome).toBe('created');
    expect(await bench.ack(leased)).not.toBe('ok');
    expect(await add(bench, { key: 'a' })).toMatchObject({ id: second.id, outcome: 'duplicate' });
  },

  async 'neither a redriven job nor a clone holds the key'(bench) {
    const { id } = await add(bench, { key: 'a' });
    await bench.fail(await bench.claimOne(), 'dead');
    await bench.store.redrive({ ids: [id] }, { actor: 'olga' });
    const second = await add(bench, { key: 'a' });
    expect(second.outcome).toBe('created');
    const cloned = present(await bench.store.clone(second.id, { actor: 'olga' }));
    expect(cloned).toMatchObject({ state: 'ready', outcome: 'created' });
    await bench.store.cancel({ ids: [second.id] }, { actor: 'olga' });
    expect(await add(bench, { key: 'a' })).toMatchObject({ outcome: 'created' });
  },

  async 'keys are compared exactly and scoped to their queue'(bench) {
    for (const key of ['a', 'A', 'a ', 'a\0', 'ä', 'a\u0308', 'k'.repeat(STORE_LIMITS.dedupeKeyBytesMax)]) {
      expect(await add(bench, { key })).toMatchObject({ outcome: 'created' });
      expect(await add(bench, { key }, { queue: 'files' })).toMatchObject({ outcome: 'created' });
    }
    expect(await add(bench, { key: 'a' }, { name: 'other' })).toMatchObject({ outcome: 'duplicate' });
  },

  async 'detects duplicates within one call'(bench) {
    const answers = await bench.enqueue(
      { dedupe: { key: 'a' } },
      {},
      { dedupe: { key: 'b' } },
      { dedupe: { key: 'a' } },
    );
    expect(answers.map(({ outcome }) => outcome)).toEqual(['created', 'created', 'created', 'duplicate']);
    expect(present(answers[3]).id).toBe(present(answers[0]).id);
    expect(await bench.claimedIds()).toEqual(answers.slice(0, 3).map(({ id }) => id));
  },

  async 'only one of several concurrent calls creates the job'(bench) {
    const answers = await Promise.all(Array.from({ length: 20 }, () => add(bench, { key: 'a' })));
    expect(answers.filter(({ outcome }) => outcome === 'created')).toHaveLength(1);
    expect(new Set(answers.map(({ id }) => id)).size).toBe(1);
    expect(await jobCount(bench)).toBe(1);
  },

  async 'replace overwrites the payload, time and options of a waiting job and keeps its id'(bench) {
    const first = await add(bench, { key: 'a' }, { payload: 'old', delayMs: 60_000, priority: 3, headers: { a: '1' } });
    const other = await bench.add({ payload: 'between' });
    await bench.time.advance(5);
    const dedupe = { key: 'a', onConflict: 'replace' as const };
    const second = await add(bench, dedupe, { payload: 'new', name: 'other', maxAttempts: 2 });
    expect(second).toEqual({ id: first.id, state: 'ready', outcome: 'replaced' });
    const job = await bench.job(first.id);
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
    const claimed = await bench.claim();
    expect(claimed.map(({ id, payload }) => [id, payload])).toEqual([
      [other, 'between'],
      [first.id, 'new'],
    ]);
  },

  async 'replace can delay a ready job'(bench) {
    const first = await add(bench, { key: 'a' });
    const second = await add(bench, { key: 'a', onConflict: 'replace' }, { delayMs: 60_000 });
    expect(second).toEqual({ id: first.id, state: 'scheduled', outcome: 'replaced' });
    expect(await bench.claim()).toEqual([]);
    const [summary] = await bench.store.queues();
    expect(summary?.counts).toMatchObject({ ready: 0, scheduled: 1 });
  },

  async 'replace resets the attempts and history of a retrying job'(bench) {
    const { id } = await add(bench, { key: 'a' }, { maxAttempts: 2 });
    await bench.fail(await bench.claimOne());
    const second = await add(bench, { key: 'a', onConflict: 'replace' }, { maxAttempts: 2, payload: 'new' });
    expect(second).toEqual({ id, state: 'ready', outcome: 'replaced' });
    expect(await bench.job(id)).toMatchObject({ attempts: 0, attemptLog: [], acts: [] });
    const [summary] = await bench.store.queues();
    expect(summary).toMatchObject({ retrying: 0, counts: { ready: 1, scheduled: 0 } });
    expect(await bench.claimOne()).toMatchObject({ id, attempt: 1, payload: 'new' });
  },

  async 'replace within one call keeps the last version'(bench) {
    const dedupe = { key: 'a', onConflict: 'replace' as const };
    const [first, second] = await bench.enqueue(
      { dedupe, payload: 'old' },
      { dedupe, payload: 'new', delayMs: 60_000 },
    );
    expect(first?.outcome).toBe('created');
    expect(second).toEqual({ id: first?.id, state: 'scheduled', outcome: 'replaced' });
    expect(await bench.job(present(first).id)).toMatchObject({ payload: 'new', state: 'scheduled' });
    expect(await bench.claim()).toEqual([]);
  },

  async 'replace does not change a running job'(bench) {
    const first = await add(bench, { key: 'a' });
    const leased = await bench.claimOne();
    const second = await add(bench, { key: 'a', onConflict: 'replace' }, { payload: 'new' });
    expect(second).toEqual({ id: first.id, state: 'leased', outcome: 'duplicate' });
    await bench.release(leased);
    expect(await bench.claimOne()).toMatchObject({ id: first.id, payload: JOB.payload });
  },

  async 'runOnceMore stores exactly one more job while the first is running'(bench) {
    const dedupe = { key: 'a', onConflict: 'runOnceMore' as const };
    const first = await add(bench, dedupe);
    expect(await add(bench, dedupe)).toEqual({ ...first, outcome: 'duplicate' });
    const leased = await bench.claimOne();
    const second = await add(bench, dedupe);
    expect(second).toMatchObject({ state: 'ready', outcome: 'created' });
    expect(second.id).not.toBe(first.id);
    expect(await add(bench, dedupe)).toEqual({ ...second, outcome: 'duplicate' });
    expect(await add(bench, { key: 'a' })).toEqual({ ...second, outcome: 'duplicate' });
    await bench.ack(leased);
    expect(await add(bench, dedupe)).toEqual({ ...second, outcome: 'duplicate' });
    expect((await bench.claimOne()).id).toBe(second.id);
  },

  async 'a running job keeps the key after its runOnceMore successor completes'(bench) {
    const dedupe = { key: 'a', onConflict: 'runOnceMore' as const };
    const first = await add(bench, dedupe);
    await bench.claimOne();
    await add(bench, dedupe);
    await bench.ack(await bench.claimOne());
    expect(await add(bench, { key: 'a' })).toEqual({ id: first.id, state: 'leased', outcome: 'duplicate' });
  },

  async 'a completed job holds its key until its window ends'(bench) {
    const { id } = await add(bench, { key: 'a', forMs: 5000 });
    await bench.ack(await bench.claimOne());
    for (const onConflict of ['keep', 'replace', 'runOnceMore'] satisfies Conflict[]) {
      expect(await add(bench, { key: 'a', onConflict })).toEqual({ id, state: 'completed', outcome: 'duplicate' });
    }
    await bench.time.advance(5000);
    expect(await add(bench, { key: 'a' })).toMatchObject({ outcome: 'created' });
  },

  async 'the later of two windows for a key applies, whichever job completes first'(bench) {
    const taken = new Map<string, string>();
    for (const longer of [0, 1]) {
      for (const calls of [[[0], [1]], [[1], [0]], [[0, 1]], [[1, 0]]]) {
        const key = JSON.stringify([longer, calls]);
        const start = async (place: number) => {
          await add(bench, { key, onConflict: 'runOnceMore', forMs: place === longer ? 600_000 : 1000 });
          return bench.claimOne();
        };
        const leases = [await start(0), await start(1)];
        for (const places of calls) await bench.store.ack(places.map((place) => present(leases[place])));
        taken.set(key, present(leases[longer]).id);
      }
    }
    await bench.time.advance(1000);
    for (const isReopened of [false, true]) {
      if (isReopened) await bench.reopen('killed');
      for (const [key, id] of taken) {
        expect(await add(bench, { key }), key).toEqual({ id, state: 'completed', outcome: 'duplicate' });
      }
    }
  },

  async 'an unfinished job holds its key beyond the window'(bench) {
    const { id } = await add(bench, { key: 'a', forMs: 100 });
    await bench.time.advance(200);
    expect(await add(bench, { key: 'a' })).toMatchObject({ id, outcome: 'duplicate' });
    await bench.ack(await bench.claimOne());
    expect(await add(bench, { key: 'a' })).toMatchObject({ outcome: 'created' });
  },

  async 'removing a completed job ends its window'(bench) {
    const { id } = await add(bench, { key: 'a', forMs: 60_000 });
    await bench.ack(await bench.claimOne());
    await bench.store.remove({ ids: [id] }, { actor: 'olga' });
    expect(await add(bench, { key: 'a' })).toMatchObject({ outcome: 'created' });
  },

  async 'a repeated request returns the original dedupe outcomes'(bench) {
    const jobs = [{ ...JOB, dedupe: { key: 'a' } }, JOB, { ...JOB, dedupe: { key: 'a' }, payload: 'other' }];
    const first = await bench.store.enqueue(jobs, { requestId: 'one' });
    expect(first.map(({ outcome }) => outcome)).toEqual(['created', 'created', 'duplicate']);
    await bench.claim();
    expect(await bench.store.enqueue(jobs, { requestId: 'one' })).toEqual(first);
    await bench.reopen('killed');
    expect(await bench.store.enqueue(jobs, { requestId: 'one' })).toEqual(first);
  },

  async 'keys and windows survive a crash'(bench) {
    const by = { actor: 'olga' };
    const live = await add(bench, { key: 'live' });
    await bench.store.reprioritise({ ids: [live.id] }, 9, by);
    const waits = await add(bench, { key: 'replaced' }, { payload: 'old', delayMs: 60_000 });
    await add(bench, { key: 'replaced', onConflict: 'replace' }, { payload: 'new', delayMs: 60_000 });
    const done = await add(bench, { key: 'done', forMs: 60_000 });
    await bench.ack(await bench.claimOne());
    await bench.reopen('killed');
    expect(await add(bench, { key: 'live' })).toEqual({ ...live, outcome: 'duplicate' });
    expect(await add(bench, { key: 'replaced' })).toEqual({ ...waits, outcome: 'duplicate' });
    expect(await bench.job(waits.id)).toMatchObject({ payload: 'new' });
    const state = await bench.state(done.id);
    expect(await add(bench, { key: 'done' })).toEqual({ id: done.id, state, outcome: 'duplicate' });
  },
};
