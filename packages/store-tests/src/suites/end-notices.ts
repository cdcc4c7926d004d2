import type { Commit, CommitJob, CommitResult, Decision, JobId, JobStore } from '@holdfast/contract';
import { NOTICES_NAMESPACE, parseNotice } from '@holdfast/contract/internal';
import { expect, vi } from 'vitest';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';

const namespace = 'flows';
const JOB = { queue: 'mail', name: 'send', payload: '{}', noticeTag: 'tag' };
const SUSPENDED = { ...JOB, suspended: true } as const;
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };
const BY = { actor: 'olga' };
const ERROR = { class: 'DependencyDead', message: 'A dependency is dead.' };
const WITHIN = { timeout: 15_000, interval: 20 };
const NEVER_MS = 60_000;

type Test = (harness: SqlStoreHarness<unknown>) => Promise<void>;

function create(key: string, ...jobs: CommitJob[]): Commit {
  return { writes: [{ namespace, key, value: key, ifVersion: null, jobs }] };
}

function deciding(key: string, decide: readonly Decision[]): Commit {
  return { writes: [{ namespace: key, key, value: '' }], decide };
}

function idsOf(result: CommitResult): readonly JobId[] {
  if (result.outcome === 'conflict') throw new Error('Expected the commit to succeed.');
  return result.written.flatMap(({ jobIds }) => jobIds);
}

async function keysOf(store: JobStore): Promise<string[]> {
  return (await store.entries({ namespace, prefix: '', limit: 100 })).entries.map(({ key }) => key);
}

async function noticesOf(store: JobStore) {
  const { entries } = await store.entries({ namespace: NOTICES_NAMESPACE, prefix: '', limit: 1000 });
  return entries.map(({ value }) => parseNotice(value));
}

/** Gives a call that was just started time to reach the lock that it must wait for. */
function pause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, 150));
}

const TESTS: Readonly<Record<string, Test>> = {
  async 'a conflict in a transaction stores nothing, and leaves the transaction usable'(harness) {
    const store = await harness.open();
    await store.commit(create('taken'));
    const { transaction, commit } = await harness.begin();
    const writes = [...create('taken', JOB).writes, ...create('lost', JOB).writes];
    expect(await store.commit({ writes }, { transaction })).toEqual({ outcome: 'conflict' });
    const ids = idsOf(await store.commit(create('free', JOB), { transaction }));
    expect(await store.commit(create('free', JOB), { transaction })).toEqual({ outcome: 'conflict' });
    await commit();
    expect(await keysOf(store)).toEqual(['free', 'taken']);
    expect((await store.claim(CLAIM)).map(({ id }) => id)).toEqual(ids);
  },

  async 'an open transaction blocks no other commit, settlement or sweep'(harness) {
    const store = await harness.open();
    await store.commit(create('first', JOB, JOB));
    const [acked, other] = await store.claim(CLAIM);
    const [one, two] = [await harness.begin(), await harness.begin()];
    await store.commit(create('one', JOB), { transaction: one.transaction });
    await store.ack([acked!], { transaction: one.transaction });
    await store.commit(create('two', JOB), { transaction: two.transaction });
    await two.commit();
    // This many keys cover every stripe.
    const writes = Array.from({ length: 200 }, (_, index) => `${index}`).flatMap((key) => [
      ...create(key).writes,
      { namespace: NOTICES_NAMESPACE, key, value: null },
    ]);
    expect(await store.commit({ writes })).toMatchObject({ outcome: 'committed' });
    expect(await store.ack([other!])).toEqual(['ok']);
    await store.sweepNow();
    expect(await noticesOf(store)).toHaveLength(1);
    await one.commit();
    expect(await noticesOf(store)).toHaveLength(2);
  },

  async 'a commit that races with a transaction for a key conflicts only if the transaction commits'(harness) {
    const store = await harness.open();
    const [id] = idsOf(await store.commit(create('first', SUSPENDED)));
    for (const end of ['commit', 'rollback'] as const) {
      const open = await harness.begin();
      await store.commit(create(end), { transaction: open.transaction });
      const racing = store.commit({ ...create(end, JOB), decide: [{ id: id!, to: 'resume' }] });
      await pause();
      await open[end]();
      expect((await racing).outcome).toBe(end === 'commit' ? 'conflict' : 'committed');
      expect(await store.claim(CLAIM)).toHaveLength(end === 'commit' ? 0 : 2);
    }
  },

  async 'of two transactions that create the same entry, the second conflicts'(harness) {
    const store = await harness.open();
    await store.commit(create('first', SUSPENDED));
    const [one, two] = [await harness.begin(), await harness.begin()];
    await store.commit(create('same', JOB), { transaction: one.transaction });
    const second = store.commit(create('same', JOB), { transaction: two.transaction });
    await pause();
    await one.commit();
    expect(await second).toEqual({ outcome: 'conflict' });
    await two.commit();
    expect(await store.claim(CLAIM)).toHaveLength(1);
  },

  async 'an ack in a transaction writes and reports its notice only if the transaction commits'(harness) {
    const store = await harness.open({ pollMs: NEVER_MS });
    await store.commit(create('first', JOB));
    const [job] = await store.claim(CLAIM);
    const listener = vi.fn();
    store.onEntriesChanged(NOTICES_NAMESPACE, listener);
    const undone = await harness.begin();
    await store.ack([{ ...job!, result: 'first' }], { transaction: undone.transaction });
    await undone.rollback();
    expect(await noticesOf(store)).toEqual([]);
    const kept = await harness.begin();
    await store.ack([{ ...job!, result: 'second' }], { transaction: kept.transaction });
    await pause();
    listener.mockClear();
    await kept.commit();
    await vi.waitFor(() => expect(listener).toHaveBeenCalled(), WITHIN);
    expect(await noticesOf(store)).toMatchObject([{ tag: 'tag', event: 'completed', result: 'second' }]);
  },

  async 'another process learns by polling of notices and of commits in a transaction'(harness) {
    const [store, other] = [await harness.open({ session: false }), await harness.open({ session: false, pollMs: 50 })];
    const [onEntry, onNotice] = [vi.fn(), vi.fn()];
    other.onEntriesChanged(namespace, onEntry);
    other.onEntriesChanged(NOTICES_NAMESPACE, onNotice);
    // The second round follows a sweep, which folds the counts of the first.
    for (const round of [1, 2]) {
      const { transaction, commit } = await harness.begin();
      await store.commit(create(`round ${round}`, JOB), { transaction });
      await commit();
      await vi.waitFor(() => expect(onEntry).toHaveBeenCalledTimes(round), WITHIN);
      await store.ack(await store.claim(CLAIM));
      await vi.waitFor(() => expect(onNotice).toHaveBeenCalledTimes(round), WITHIN);
      await store.sweepNow();
    }
  },

  async 'no resume is lost to concurrent decisions and operator actions'(harness) {
    const [store, other] = [await harness.open(), await harness.open()];
    for (let round = 0; round < 5; round++) {
      const ids = idsOf(await store.commit(create(`round ${round}`, ...Array.from({ length: 50 }, () => SUSPENDED))));
      await Promise.all([
        other.commit(
          deciding(
            'fail',
            ids.map((id) => ({ id, to: 'fail', error: ERROR })),
          ),
        ),
        other.reprioritise({ ids }, round, BY),
        other.transfer({ ids }, 'other', BY),
        store.commit(
          deciding(
            'resume',
            ids.toReversed().map((id) => ({ id, to: 'resume' })),
          ),
        ),
      ]);
      expect(new Set(await store.jobStates(ids))).toEqual(new Set(['ready']));
    }
    const counts = (await store.queues()).map((queue) => queue.counts);
    expect(counts.reduce((sum, { ready }) => sum + ready, 0)).toBe(250);
    for (const queue of counts) expect(queue).toMatchObject({ scheduled: 0, dead: 0 });
    expect((await store.deadGroups({}, { limit: 10 })).groups).toEqual([]);
  },

  async 'rejects a commit in a transaction that could lock shared rows'(harness) {
    const store = await harness.open();
    const { transaction, rollback } = await harness.begin();
    const overwriting = { writes: [{ namespace, key: 'key', value: '' }] };
    await expect(store.commit(overwriting, { transaction })).rejects.toThrow('only create entries');
    await expect(store.commit(create('key'), { transaction: {} })).rejects.toThrow('commit.transaction');
    await rollback();
  },
};

/** Decisions, end notices and commits in combination with other processes and the application's transactions. */
export function exerciseEndNotices<Transaction>(databaseTest: DatabaseTest<Transaction>): void {
  for (const [name, test] of Object.entries(TESTS)) {
    databaseTest(name, (harness) => test(harness as SqlStoreHarness<unknown>));
  }
}
