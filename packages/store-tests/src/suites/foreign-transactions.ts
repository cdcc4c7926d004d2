import type { SqlStore } from '@holdfast/sql-store';
import { expect } from 'vitest';
import type { Library } from './transactions.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const REJECTION = { code: 'INVALID_ARGUMENT', message: expect.stringContaining('another server or database') };

/**
 * Makes every call of `store` in a transaction at `otherUrl` with each library, and commits it.
 * @param store must have one ready job in the queue `mail`
 * @param other a store with the same schema name at `otherUrl`
 */
export async function checkForeignTransactions<Transaction>(
  store: SqlStore<Transaction>,
  other: SqlStore<Transaction>,
  otherUrl: string,
  libraries: Readonly<Record<string, Library<Transaction>>>,
): Promise<void> {
  const claim = { queues: ['mail'], limit: 1, leaseMs: 600_000, worker: 'one' };
  const [leases] = [await store.claim(claim), await other.claim(claim)];
  const entry = { namespace: 'orders', key: 'one', value: '', ifVersion: null, jobs: [JOB] };
  for (const [name, library] of Object.entries(libraries)) {
    const { run, end } = await library(otherUrl);
    await run(async (transaction) => {
      for (const call of [
        () => store.enqueue([JOB], { transaction }),
        () => store.enqueue([{ ...JOB, queue: 'new', dedupe: { key: 'once' } }], { transaction, requestId: 'one' }),
        () => store.ack(leases, { transaction }),
        () => store.commit({ writes: [entry] }, { transaction }),
        () => store.jobInTransaction(leases[0]!.id, transaction),
      ]) {
        await expect(call(), name).rejects.toMatchObject(REJECTION);
      }
    }).finally(end);
  }
  for (const side of [store, other]) {
    expect(await side.queues()).toMatchObject([{ name: 'mail', counts: { ready: 0, leased: 1 } }]);
    expect((await side.entries({ namespace: 'orders', keys: ['one'] })).entries).toEqual([]);
  }
}
