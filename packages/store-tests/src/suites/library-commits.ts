import { NOTICES_NAMESPACE, parseNotice } from '@holdfast/contract/internal';
import type { SqlStore } from '@holdfast/sql-store';
import { expect } from 'vitest';
import type { DatabaseTest } from './harness.js';
import type { InTransaction, TransactionSuite } from './transactions.js';

/** The payload contains sequences that libraries may mistake for parameters. */
const JOB = { queue: 'mail', name: 'send', payload: '{"a":"it\'s ?$1 ?? :a"}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one', waitMs: 25_000 };

class Undone extends Error {}

/** The harnesses must poll so rarely that only the commit can wake a waiting claim. */
export function exerciseLibraryCommits<Transaction>(
  databaseTest: DatabaseTest<Transaction>,
  { libraries }: TransactionSuite<Transaction>,
): void {
  for (const [name, library] of Object.entries(libraries)) {
    databaseTest(`${name}: entries, their jobs and end notices are stored with the transaction`, async (harness) => {
      const { run, end } = await library(harness.url);
      try {
        await expectEntries(await harness.open(), run);
      } finally {
        await end();
      }
    });
  }
}

async function expectEntries<Transaction>(
  store: SqlStore<Transaction>,
  run: InTransaction<Transaction>,
): Promise<void> {
  const job = { ...JOB, noticeTag: "?$1'" };
  const entry = { namespace: 'flows', value: `${JOB.payload}\0`, ifVersion: null };
  const writes = [
    { ...entry, key: 'first', jobs: [job] },
    { ...entry, key: 'second', dueAtMs: 1_700_000_000_000, jobs: [{ ...job, suspended: true as const }] },
  ];
  const read = async () => (await store.entries({ namespace: 'flows', keys: ['first', 'second'] })).entries;
  const undone = run(async (transaction) => {
    await store.commit({ writes }, { transaction });
    throw new Undone();
  });
  await expect(undone).rejects.toThrow(Undone);
  expect(await read()).toEqual([]);
  const waiting = store.claim(CLAIM);
  let written: readonly object[] = [];
  await run(async (transaction) => {
    const result = await store.commit({ writes }, { transaction });
    if (result.outcome === 'committed') written = result.written;
    expect(await store.commit({ writes }, { transaction })).toEqual({ outcome: 'conflict' });
    expect(await read()).toEqual([]);
  });
  expect(await read()).toMatchObject(written);
  expect(await read()).toMatchObject([{ value: entry.value }, { dueAtMs: 1_700_000_000_000 }]);
  const claimed = await waiting;
  expect(claimed).toMatchObject([{ noticeTag: job.noticeTag }]);
  await run(async (transaction) => {
    const { id, enqueuedAtMs, name, payload } = claimed[0]!;
    expect(await store.jobInTransaction(id, transaction)).toEqual({ enqueuedAtMs, name, payload });
    await store.ack([{ ...claimed[0]!, result: JOB.payload }], { transaction });
  });
  const { entries } = await store.entries({ namespace: NOTICES_NAMESPACE, prefix: '', limit: 10 });
  expect(entries.map(({ value }) => parseNotice(value))).toMatchObject([{ tag: job.noticeTag, result: JOB.payload }]);
}
