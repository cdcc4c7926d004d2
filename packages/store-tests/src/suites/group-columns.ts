import type { JobId } from '@holdfast/contract';
import { expect } from 'vitest';
import type { DatabaseTest } from './harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 100, leaseMs: 60_000, worker: 'worker' };
const BY = { actor: 'operator' };
const ERROR = { class: 'Error', message: 'failed' };
/** Keys that a collation, an escape or an array literal could confuse. */
const KEYS = ['a', 'A', 'a ', 'a\0', 'a\u00010', 'NULL', '"\\{,}', 'é', 'e\u0301', `${'😀'.repeat(63)}abc`];
const COST_MAX = 4_294_967_295;

/** Tests that each statement which writes a state row carries the job's group and cost. */
export function exerciseGroupColumns<Transaction>(databaseTest: DatabaseTest<Transaction>): void {
  databaseTest('lists the group that equals the prefix before larger ones', async (harness) => {
    const store = await harness.open();
    await store.enqueue(['a', 'a ', 'a '].map((group) => ({ ...JOB, group })));
    expect((await store.groups({ queue: 'mail', prefix: 'a', limit: 1 })).groups).toMatchObject([{ group: 'a' }]);
  });

  databaseTest('stores group keys exactly on every enqueue path', async (harness) => {
    const store = await harness.open();
    const jobs = KEYS.map((group) => ({ ...JOB, group }));
    for (const job of jobs) await store.enqueue([job, job]);
    await store.enqueue([...jobs, JOB]);
    const { transaction, commit } = await harness.begin();
    await store.enqueue(jobs, { transaction });
    await commit();
    for (const group of KEYS) {
      const { rows } = await store.browse({ group }, { limit: 10 });
      expect(rows.map((row) => row.group)).toEqual([group, group, group, group]);
    }
    const leased = await store.claim(CLAIM);
    expect(leased.map(({ group }) => group).sort()).toEqual([...KEYS, ...KEYS, ...KEYS, ...KEYS, undefined].sort());
  });

  exerciseReplacedPosition(databaseTest);

  databaseTest('keeps the group and the cost through every change of state', async (harness) => {
    const store = await harness.open();
    const grouped = { group: 'tenant\0 ', cost: COST_MAX };
    const expectKept = async (id: JobId, state: string) =>
      expect(await store.job(id)).toMatchObject({ ...grouped, state });
    const claimOne = async () => (await store.claim({ ...CLAIM, waitMs: 10_000 }))[0]!;
    const dedupe = { key: 'key', onConflict: 'replace' } as const;
    const { id } = (await store.enqueue([{ ...JOB, queue: 'other', group: 'replaced', dedupe }]))[0]!;
    const ids = { ids: [id] };
    await store.enqueue([{ ...JOB, queue: 'other', ...grouped, dedupe, delayMs: 60_000 }]);
    await store.transfer(ids, 'mail', BY);
    await store.runNow(ids, BY);
    await store.reprioritise(ids, 3, BY);
    for (const runAtMs of [2 ** 42, 0]) await store.reschedule(ids, runAtMs, BY);
    await store.release([{ ...(await claimOne()), delayMs: 1 }]);
    for (const then of [{ retryInMs: 0 }, 'dead'] as const) {
      await store.fail([{ ...(await claimOne()), error: ERROR, then }]);
    }
    await expectKept(id, 'dead');
    await store.redrive(ids, BY);
    const { token } = await claimOne();
    const { transaction, commit } = await harness.begin();
    await store.ack([{ id, token }], { transaction });
    await commit();
    await expectKept(id, 'completed');
    const copy = (await store.clone(id, BY))!;
    await store.cancel({ ids: [copy.id] }, BY);
    await expectKept(copy.id, 'cancelled');
  });
}

function exerciseReplacedPosition<Transaction>(databaseTest: DatabaseTest<Transaction>): void {
  databaseTest('moves a job that a transaction replaces to the back of its group', async (harness) => {
    const store = await harness.open();
    const plain = { ...JOB, group: 'a' };
    const keyed = { ...plain, dedupe: { key: 'key', onConflict: 'replace' } } as const;
    const [replaced] = await store.enqueue([{ ...keyed, delayMs: 60_000 }]);
    const { transaction, commit } = await harness.begin();
    const [first] = await store.enqueue([plain], { transaction });
    // The transaction's snapshot may still show the job as scheduled.
    await store.runNow({ ids: [replaced!.id] }, BY);
    const [, last] = await store.enqueue([keyed, plain], { transaction });
    await store.enqueue([JOB, { ...JOB, delayMs: 60_000 }]);
    await commit();
    for (const { id } of [first!, replaced!, last!]) {
      expect((await store.groups({ queue: 'mail', limit: 1 })).groups).toMatchObject([{ head: { id } }]);
      await store.remove({ ids: [id] }, BY);
    }
  });
}
