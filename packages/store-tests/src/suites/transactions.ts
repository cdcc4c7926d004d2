import { setTimeout } from 'node:timers/promises';
import { type LeasedJob, RequestMismatchError } from '@holdfast/contract';
import { RETENTION_NAMESPACE, retentionKey } from '@holdfast/contract/internal';
import type { SqlStore } from '@holdfast/sql-store';
import { expect } from 'vitest';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';

/** The payload contains sequences that libraries may mistake for parameters. */
const JOB = { queue: 'mail', name: 'send', payload: '{"a":"it\'s ?$1 ?? :a"}' };
const KEYED = { ...JOB, dedupe: { key: 'once' } };
const UNTIL_DELETED = { key: 'lasting', until: 'deleted' } as const;
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };

class Undone extends Error {}

/** Runs `work` in a transaction, and commits unless it throws. */
export type InTransaction<Transaction> = (work: (transaction: Transaction) => Promise<void>) => Promise<void>;

/** Connects a database library. `run` executes a transaction, and `end` disconnects. */
export type Library<Transaction> = (
  url: string,
) => Promise<{ readonly run: InTransaction<Transaction>; readonly end: () => Promise<unknown> }>;

interface Processes<Transaction> {
  readonly producer: SqlStore<Transaction>;
  readonly worker: SqlStore<Transaction>;
  /** Whichever of the two is notified of the commit. */
  readonly waiter: SqlStore<Transaction>;
}

export interface TransactionSuite<Transaction> {
  readonly libraries: Readonly<Record<string, Library<Transaction>>>;
  /**
   * The name of the function that wraps a driver's transaction. The error for an invalid transaction must mention it.
   */
  readonly adapter: string;
  /** Which processes learn of a commit immediately: all of them, or only the one that enqueued. */
  readonly notified: 'everybody' | 'producer';
}

/** The harnesses must poll so rarely that only the commit can wake a waiting claim. */
export function exerciseTransactions<Transaction>(
  databaseTest: DatabaseTest<Transaction>,
  { libraries, adapter, notified }: TransactionSuite<Transaction>,
): void {
  for (const [name, library] of Object.entries(libraries)) {
    databaseTest(`${name}: a rollback leaves nothing behind, and a commit wakes waiting claims`, async (harness) => {
      const { run, end } = await library(harness.url);
      try {
        const [producer, worker] = [await harness.open(), await harness.open()];
        const processes = { producer, worker, waiter: notified === 'everybody' ? worker : producer };
        await producer.pause('mail', { actor: 'test' });
        await producer.resume('mail', { actor: 'test' });
        await expectRollback(processes, run);
        await expectCommit(processes, run);
        await expectRequest(processes, run);
        await expectAck(processes, run);
        await expectCallsAtOnce(processes, run);
        await expectRunAfterCommit(processes, run);
        await expectRetentionOfKeys(processes, run);
        await expectExactValues(await harness.open({ session: false }), run);
      } finally {
        await end();
      }
    });
  }

  databaseTest('wakes the claims of overlapping transactions as each one commits', expectSeparateWakeUps);

  databaseTest('does not serialize different transactions that share a source object', async (harness) => {
    const store = await harness.open();
    const [one, other] = [await harness.begin(), await harness.begin()];
    // Like a proxy object that resolves to the transaction of the current request.
    const source = {};
    await store.enqueue([KEYED], { transaction: { ...one.transaction, source } });
    const waiting = store.enqueue([KEYED], { transaction: { ...other.transaction, source } });
    for (const key of ['second', 'third']) {
      await store.enqueue([{ ...JOB, dedupe: { key } }], { transaction: { ...one.transaction, source } });
    }
    await one.commit();
    expect(await waiting).toMatchObject([{ outcome: 'duplicate' }]);
    await other.commit();
  });

  databaseTest('takes the keys of expired jobs that no sweep has cancelled', expectExpiredKeysFree);

  databaseTest('rejects an invalid transaction', async (harness) => {
    const store = await harness.open();
    const enqueued = store.enqueue([JOB], { transaction: {} as Transaction });
    await expect(enqueued).rejects.toThrow(new RegExp(`enqueue\\.transaction.*${adapter}`));
  });
}

async function expectSeparateWakeUps<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const store = await harness.open();
  const pending = [];
  for (const queue of ['first', 'second', 'third']) {
    const { transaction, commit } = await harness.begin();
    const [job] = await store.enqueue([{ ...JOB, queue }], { transaction });
    pending.push({ id: job?.id, commit, claim: store.claim({ ...CLAIM, queues: [queue], waitMs: 20_000 }) });
  }
  for (const { id, commit, claim } of pending) {
    await commit();
    expect(await claim).toMatchObject([{ id }]);
  }
}

async function expectExpiredKeysFree<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const store = await harness.open();
  const modes = ['keep', 'replace', 'runOnceMore', 'debounce'] as const;
  const dedupes = [...modes.map((onConflict) => ({ key: onConflict, onConflict })), UNTIL_DELETED];
  const jobs = dedupes.map((dedupe) => ({ ...JOB, dedupe }));
  const open = await harness.begin();
  const { transaction } = open;
  // A sweep cannot see these jobs before the commit.
  await store.enqueue(
    jobs.map((job) => ({ ...job, expiresInMs: 1 })),
    { transaction },
  );
  await setTimeout(5);
  const results = await store.enqueue(jobs, { transaction });
  await open.commit();
  expect(results).toMatchObject(jobs.map(() => ({ outcome: 'created', state: 'ready' })));
  await expect.poll(async () => (await store.queues())[0]?.counts.cancelled, { timeout: 20_000 }).toBe(jobs.length);
  expect(await Promise.all(dedupes.map(({ key }) => store.keyHolder('mail', key)))).toEqual(
    results.map(({ id }) => id),
  );
}

/** The producer has no retention options, and follows those that the worker has just stored. */
async function expectRetentionOfKeys<Transaction>(
  { producer, worker }: Processes<Transaction>,
  run: InTransaction<Transaction>,
): Promise<void> {
  const retentions = { unkept: { count: 0 }, aged: { ageMs: 1 }, kept: { bytes: 1000 } };
  const queues = Object.keys(retentions);
  const jobs = queues.map((queue) => ({ ...JOB, queue, dedupe: UNTIL_DELETED }));
  await producer.enqueue(jobs);
  const writes = Object.entries(retentions).map(([queue, completed]) => ({
    namespace: RETENTION_NAMESPACE,
    key: retentionKey(queue),
    value: JSON.stringify({ completed }),
  }));
  await worker.commit({ writes });
  await worker.ack(await worker.claim({ ...CLAIM, queues }));
  await setTimeout(5);
  await run(async (transaction) => {
    const results = await producer.enqueue(jobs, { transaction });
    expect(results.map(({ outcome }) => outcome)).toEqual(['created', 'created', 'duplicate']);
  });
  // For a dead job with a group, the transaction also reads the queue's limits.
  const grouped = { ...JOB, queue: 'grouped', group: 'one', dedupe: UNTIL_DELETED };
  const value = JSON.stringify({ dead: { count: 0 } });
  await producer.enqueue([grouped]);
  const [leased] = await worker.claim({ ...CLAIM, queues: [grouped.queue] });
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await worker.fail([{ ...leased!, error: { class: 'Error', message: 'no' }, then: 'dead' }]);
  await worker.commit({ writes: [{ namespace: RETENTION_NAMESPACE, key: retentionKey(grouped.queue), value }] });
  await run(async (transaction) => {
    expect(await producer.enqueue([grouped], { transaction })).toMatchObject([{ outcome: 'created' }]);
  });
}

/** A store without a session also reads the id of a new queue through the library. */
async function expectExactValues<Transaction>(
  store: SqlStore<Transaction>,
  run: InTransaction<Transaction>,
): Promise<void> {
  const job = { ...JOB, queue: 'exact', dedupe: { key: '["é\\\\"]', onConflict: 'replace' } } as const;
  const payload = Uint8Array.of(0, 39, 92, 255);
  await run(async (transaction) => {
    const [first] = await store.enqueue([job], { transaction });
    const replaced = await store.enqueue([{ ...job, payload, group: 'other' }], { transaction });
    expect(replaced).toMatchObject([{ id: first!.id, outcome: 'replaced' }]);
    expect(await store.jobInTransaction(first!.id, transaction)).toMatchObject({ payload });
  });
  const claimed = await store.claim({ ...CLAIM, queues: [job.queue] });
  await run(async (transaction) => expect(await store.ack(claimed, { transaction })).toEqual(['ok']));
  expect(await store.keyHolder(job.queue, job.dedupe.key)).toBeUndefined();
}

async function expectRollback<Transaction>(
  { producer }: Processes<Transaction>,
  run: InTransaction<Transaction>,
): Promise<void> {
  const undone = run(async (transaction) => {
    const results = await producer.enqueue([JOB, KEYED], { transaction, requestId: 'undone' });
    expect(results.map(({ outcome }) => outcome)).toEqual(['created', 'created']);
    throw new Undone();
  });
  await expect(undone).rejects.toThrow(Undone);
  expect((await producer.browse({}, { limit: 10 })).rows).toEqual([]);
  expect((await producer.queues())[0]?.counts.ready).toBe(0);
}

async function expectCommit<Transaction>(
  { producer, worker, waiter }: Processes<Transaction>,
  run: InTransaction<Transaction>,
): Promise<void> {
  let taken: LeasedJob[] | undefined;
  const waiting = waiter.claim({ ...CLAIM, waitMs: 25_000 }).then((jobs) => {
    taken = jobs;
  });
  const ids: string[] = [];
  await run(async (transaction) => {
    const results = await producer.enqueue([JOB, KEYED, KEYED, { ...JOB, delayMs: 60_000 }], { transaction });
    expect(results.map(({ outcome }) => outcome)).toEqual(['created', 'created', 'duplicate', 'created']);
    expect(results.map(({ state }) => state)).toEqual(['ready', 'ready', 'ready', 'scheduled']);
    ids.push(...results.map(({ id }) => id));
    // The jobs are invisible until the commit.
    expect(await worker.claim(CLAIM)).toEqual([]);
    expect(taken).toBeUndefined();
  });
  await waiting;
  expect(taken?.map(({ id, payload }) => [id, payload])).toEqual(ids.slice(0, 2).map((id) => [id, JOB.payload]));
}

async function expectRequest<Transaction>(
  { producer }: Processes<Transaction>,
  run: InTransaction<Transaction>,
): Promise<void> {
  const requestId = 'order-1';
  const results: unknown[] = [];
  for (let call = 0; call < 2; call++) {
    await run(async (transaction) => {
      results.push(await producer.enqueue([JOB], { transaction, requestId }));
    });
  }
  expect(results[1]).toEqual(results[0]);
  const other = run(async (transaction) => {
    await producer.enqueue([JOB, { ...JOB, queue: 'unused' }], { transaction, requestId });
  });
  await expect(other).rejects.toThrow(RequestMismatchError);
  expect(await producer.queues()).not.toContainEqual(expect.objectContaining({ name: 'unused' }));
}

async function expectAck<Transaction>(
  { producer, worker }: Processes<Transaction>,
  run: InTransaction<Transaction>,
): Promise<void> {
  await producer.enqueue([{ ...JOB, queue: 'acks' }]);
  const [job] = await worker.claim({ ...CLAIM, queues: ['acks'] });
  const ref = { id: job?.id ?? '', token: job?.token ?? '' };
  const undone = run(async (transaction) => {
    expect(await worker.ack([{ ...ref, result: 'first' }], { transaction })).toEqual(['ok']);
    expect(await worker.ack([ref, { ...ref, token: 'x' }], { transaction })).toEqual(['ok', 'stale']);
    throw new Undone();
  });
  await expect(undone).rejects.toThrow(Undone);
  expect(await producer.job(ref.id)).toMatchObject({ state: 'leased', attempts: 1 });
  await run(async (transaction) => {
    expect(await worker.ack([{ ...ref, result: 'second' }], { transaction })).toEqual(['ok']);
  });
  expect(await producer.job(ref.id)).toMatchObject({ state: 'completed', result: 'second', attempts: 1 });
  await expect(worker.ack([ref], { transaction: {} as Transaction })).rejects.toThrow(/ack\.transaction/);
}

async function expectCallsAtOnce<Transaction>(
  { producer, worker }: Processes<Transaction>,
  run: InTransaction<Transaction>,
): Promise<void> {
  const jobs = [JOB, JOB, KEYED, KEYED].map((job, priority) => ({
    ...job,
    queue: 'acks',
    priority,
    payload: `${priority}`,
  }));
  await run(async (transaction) => {
    // Each call gets its own copy, as if the application called the adapter once per job.
    await Promise.all(jobs.map((job) => producer.enqueue([job], { transaction: { ...transaction } })));
  });
  const claimed = await worker.claim({ ...CLAIM, queues: ['acks'] });
  expect(claimed.map(({ payload }) => payload)).toEqual(['0', '1', '2']);
}

async function expectRunAfterCommit<Transaction>(
  { producer, worker }: Processes<Transaction>,
  run: InTransaction<Transaction>,
): Promise<void> {
  const job = { ...JOB, queue: 'index', dedupe: { key: 'now', onConflict: 'runOnceMore' } } as const;
  const jobs = [job, { ...job, delayMs: 60_000, dedupe: { ...job.dedupe, key: 'later' } }];
  const claim = { ...CLAIM, queues: ['index'] };
  await producer.enqueue(jobs);
  await run(async (transaction) => {
    const results = await producer.enqueue(jobs, { transaction });
    expect(results.map(({ outcome }) => outcome)).toEqual(['duplicate', 'duplicate']);
    expect(await worker.claim(claim)).toEqual([]);
  });
  expect(await worker.claim(claim)).toHaveLength(1);
}
