import type { JobId, JobStore, LeasedJob, NewJob } from '@holdfast/contract';
import { expect } from 'vitest';
import { findInconsistencies } from '../table-checks.js';
import type { ReadableHarness } from './concurrent-calls.js';

type Test = <Transaction>(harness: ReadableHarness<Transaction>) => Promise<void>;

const BY = { actor: 'operator' };
/** Only `sweepNow()` sweeps. */
const MANUAL = { sweepMs: 60_000 };
const RACING_KEYS = 60;

function debounced(key: string, more: Partial<NewJob> = {}): NewJob {
  return { queue: 'mail', name: 'send', payload: '{}', dedupe: { key, onConflict: 'debounce' }, ...more };
}

function claim(store: JobStore<never>, limit: number, waitMs = 0): Promise<LeasedJob[]> {
  return store.claim({ queues: ['mail'], limit, waitMs, leaseMs: 60_000, worker: 'worker' });
}

async function startJobs(store: JobStore<never>, keys: readonly string[]): Promise<LeasedJob[]> {
  await store.enqueue(keys.map((key) => debounced(key)));
  return claim(store, keys.length);
}

async function stateOf(store: JobStore<never>, id: JobId): Promise<string | undefined> {
  const job = await store.job(id);
  return job?.suspended ? 'suspended' : job?.state;
}

/** Both transactions are open at once, so neither can see the other's change, and a sweep runs after each commit. */
const commitsInEitherOrder: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  for (const first of ['enqueue', 'ack']) {
    const leases = await startJobs(store, [first]);
    const [enqueue, ack] = [await harness.begin(), await harness.begin()];
    const [follower] = await store.enqueue([debounced(first)], { transaction: enqueue.transaction });
    expect(follower).toMatchObject({ state: 'scheduled', outcome: 'created' });
    expect(await store.ack(leases, { transaction: ack.transaction })).toEqual(['ok']);
    const states = [];
    for (const transaction of first === 'ack' ? [ack, enqueue] : [enqueue, ack]) {
      await transaction.commit();
      await store.sweepNow();
      states.push(await stateOf(store, follower!.id));
    }
    expect(states).toEqual([first === 'ack' ? undefined : 'suspended', 'ready']);
    await store.ack(await claim(store, 1));
  }
};

/** The open transaction blocks neither the job's mark nor the end of its lease. */
const correctsAfterCommit: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  const outcomes = { failed: 'right', 'rolled back': 'wrong', completed: 'wrong', worked: 'wrong', replaced: 'latest' };
  for (const [key, expected] of Object.entries(outcomes)) {
    const job = (payload: string): NewJob => ({
      queue: 'mail',
      name: 'send',
      payload,
      dedupe: { key, onConflict: 'replace' },
    });
    await store.enqueue([job('wrong')]);
    const { id, token } = (await claim(store, 1))[0]!;
    const { transaction, commit, rollback } = await harness.begin();
    await store.enqueue([job('right')], { transaction });
    const writes = [{ namespace: 'steps', key, value: '' }];
    if (key === 'worked') await store.commit({ writes, mark: { id, token, state: 'working' } });
    await (key === 'completed' ? store.ack([{ id, token }]) : store.release([{ id, token }]));
    await (key === 'rolled back' ? rollback() : commit());
    if (key === 'replaced') await store.enqueue([job('latest')]);
    await store.sweepNow();
    expect(await store.job(id), key).toMatchObject({ payload: expected });
    expect(await store.ack(await claim(store, 2)), key).toHaveLength(key === 'completed' ? 0 : 1);
  }
  await store.sweepNow();
  expect(await harness.query(`select * from ${harness.schema}.key_check`)).toEqual([]);
};

const ignoresRolledBackAck: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  const leases = await startJobs(store, ['key']);
  const [follower] = await store.enqueue([debounced('key')]);
  const { transaction, rollback } = await harness.begin();
  await store.ack(leases, { transaction });
  await store.sweepNow();
  await rollback();
  await store.sweepNow();
  expect(await store.job(follower!.id)).toMatchObject({ suspended: true, follows: leases[0]!.id });
};

const resumesLockedFollower: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  for (const end of ['commit', 'rollback'] as const) {
    const leases = await startJobs(store, [end]);
    const [follower] = await store.enqueue([debounced(end, { payload: 'old' })]);
    const replacing = await harness.begin();
    const results = await store.enqueue([debounced(end, { payload: 'new' })], { transaction: replacing.transaction });
    expect(results).toEqual([{ id: follower!.id, state: 'scheduled', outcome: 'replaced' }]);
    await store.ack(leases);
    await store.sweepNow();
    await replacing[end]();
    await store.sweepNow();
    const resumed = await claim(store, 10);
    expect(resumed).toMatchObject([{ id: follower!.id, payload: end === 'commit' ? 'new' : 'old' }]);
    await store.ack(resumed);
  }
};

const resumesWithoutSweep: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  await store.sweepNow();
  const error = { class: 'Error', message: 'failed' };
  const then = 'dead';
  const ends: ((lease: LeasedJob) => Promise<unknown>)[] = [
    (lease) => store.ack([lease]),
    (lease) => store.fail([{ ...lease, error, then }]),
    ({ id }) => store.cancel({ ids: [id] }, BY),
  ];
  let [lease] = await startJobs(store, ['key']);
  for (const end of ends) {
    const [follower] = await store.enqueue([debounced('key')]);
    const waiting = claim(store, 1, 10_000);
    await end(lease!);
    [lease] = await waiting;
    expect(lease?.id).toBe(follower!.id);
  }
};

const survivesRaces: Test = async (harness) => {
  const [producer, worker] = [await harness.open({ sweepMs: 10 }), await harness.open({ sweepMs: 10 })];
  const keys = Array.from({ length: RACING_KEYS }, (_, index) => `key ${index}`);
  const leases = await startJobs(worker, keys);
  for (const [index, lease] of leases.entries()) {
    const job = debounced(keys[index]!);
    await Promise.all([producer.enqueue([job]), worker.ack([lease]), producer.enqueue([job])]);
  }
  await producer.sweepNow();
  await worker.sweepNow();
  const [summary] = await worker.queues();
  expect(summary?.counts).toMatchObject({ scheduled: 0, ready: RACING_KEYS, completed: RACING_KEYS });
  expect(summary).not.toHaveProperty('suspended');
  expect(await findInconsistencies(harness)).toEqual([]);
};

const isNeverDue: Test = async (harness) => {
  const store = await harness.open(MANUAL);
  const leases = await startJobs(store, ['key']);
  await store.enqueue([debounced('key')]);
  await harness.query(`update ${harness.schema}.lease set deadline_ms = deadline_ms + 3600000`);
  expect(await store.sweepNow()).toBeGreaterThan(3_600_000);
  expect(await store.queues()).toMatchObject([{ counts: { scheduled: 1, ready: 0 }, suspended: 1, retrying: 0 }]);
  await store.ack(leases);
  expect(await harness.query(`select * from ${harness.schema}.key_check`)).toEqual([]);
};

/** Tests that no order of concurrent transactions leaves a debounced job's follower suspended. */
export function exerciseFollowers<Transaction>(
  databaseTest: (name: string, test: (harness: ReadableHarness<Transaction>) => Promise<void>) => void,
): void {
  databaseTest('resumes a follower whether it or the end of the earlier job commits first', commitsInEitherOrder);
  databaseTest(
    'applies a correction that commits after its lease has ended, unless it is outdated',
    correctsAfterCommit,
  );
  databaseTest('keeps a follower suspended if the ack of the earlier job is rolled back', ignoresRolledBackAck);
  databaseTest('resumes a follower that an open transaction had locked when its turn came', resumesLockedFollower);
  databaseTest('gives a follower to a waiting claim without a sweep', resumesWithoutSweep);
  databaseTest('resumes every follower when enqueues race with acks and sweeps', survivesRaces);
  databaseTest('counts a suspended job as scheduled, but never as due', isNeverDue);
}
