import { once } from 'node:events';
import { STEPS_NAMESPACE, WAKES_NAMESPACE } from '@holdfast/contract/internal';
import { eraseDeletedData, type Job, Queue, type StepContext, type StepHandler, startWorker } from '@holdfast/core';
import { expect, vi } from 'vitest';
import { countJobs } from '../flows/deployment.js';
import type { DatabaseTest, SqlStoreHarness } from '../suites/harness.js';

const QUEUE = 'orders';
const WITHIN = { timeout: 20_000, interval: 10 };
const RETRY_AT_ONCE = { maxAttempts: 3, backoff: { kind: 'fixed', baseMs: 0 } } as const;

export function exerciseStepTransactions<Transaction>(databaseTest: DatabaseTest<Transaction>): void {
  databaseTest('a message in a transaction wakes its job only after the commit', commitAndRollBack);
  databaseTest('a message in a transaction does not reach a replacement of its job', sendAndReplace);
  databaseTest('the commit of a message is reported without polling', reportCommit);
  databaseTest('a repeated message is dropped, and leaves the transaction usable', repeatRequest);
  databaseTest('a transaction step runs again after a rollback, but not after a commit that threw', recordStep);
  databaseTest('a transaction step that returns after an abort counts only if it has committed', abortStep);
  databaseTest('an erasure deletes the result of a transaction step only if its job was replaced', eraseStep);
}

async function working<Transaction>(
  harness: SqlStoreHarness<Transaction>,
  handler: StepHandler,
  test: () => Promise<void>,
): Promise<void> {
  const worker = startWorker({ store: await harness.open({ pollMs: 20 }), queue: QUEUE, handler });
  await test().finally(() => worker.close());
}

/** Waits for one message, and returns its payload with those of all other unread ones. */
async function receiveAll(_: Job, { step }: StepContext): Promise<unknown[]> {
  const payloads: unknown[] = [];
  for (let timeoutMs = 3_600_000; ; timeoutMs = 0) {
    const message = await step.receive(`review ${payloads.length}`, { messages: ['yes'], timeoutMs });
    if (message === undefined) return payloads;
    payloads.push(message.payload);
  }
}

async function commitAndRollBack<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const queue = new Queue(QUEUE, { store: await harness.open({ pollMs: 20 }) });
  const { id } = await queue.enqueue('order', null);
  const [undone, kept] = [await harness.begin(), await harness.begin()];
  await queue.send(id, 'yes', 'undone', { transaction: undone.transaction });
  await queue.send(id, 'yes', 'kept', { transaction: kept.transaction });
  await working(harness, receiveAll, async () => {
    await vi.waitFor(async () => expect(await queue.job(id)).toMatchObject({ state: 'scheduled' }), WITHIN);
    await undone.rollback();
    await kept.commit();
    expect(await queue.waitFor(id)).toEqual(['kept']);
  });
}

async function sendAndReplace<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const queue = new Queue(QUEUE, { store: await harness.open({ pollMs: 20 }) });
  const { transaction, commit } = await harness.begin();
  let id = '';
  for (const payload of ['old', 'new 😀']) {
    ({ id } = await queue.enqueue('order', payload, { dedupe: { key: 'k', onConflict: 'replace' }, transaction }));
    await queue.send(id, 'yes', payload, { transaction });
  }
  expect(await queue.send('unknown', 'yes', null, { transaction })).toBe('stored');
  await commit();
  await working(harness, receiveAll, async () => expect(await queue.waitFor(id)).toEqual(['new 😀']));
}

async function reportCommit<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const store = await harness.open({ pollMs: 60_000 });
  const listener = vi.fn();
  store.onEntriesChanged(WAKES_NAMESPACE, listener);
  const { transaction, commit } = await harness.begin();
  await new Queue(QUEUE, { store }).send({ key: 'k' }, 'yes', null, { transaction });
  listener.mockClear();
  await commit();
  await vi.waitFor(() => expect(listener).toHaveBeenCalled(), WITHIN);
}

async function repeatRequest<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const queue = new Queue(QUEUE, { store: await harness.open({ pollMs: 20 }) });
  const { id } = await queue.enqueue('order', null);
  await queue.send(id, 'yes', 'first', { requestId: 'first' });
  const { transaction, commit } = await harness.begin();
  for (const requestId of ['first', 'second', 'second']) {
    expect(await queue.send(id, 'yes', requestId, { requestId, transaction })).toBe('stored');
  }
  const racing = queue.send(id, 'yes', 'second', { requestId: 'second' });
  await commit();
  expect(await racing).toBe('duplicate');
  await working(harness, receiveAll, async () => expect(await queue.waitFor(id)).toEqual(['first', 'second']));
}

async function recordStep<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const store = await harness.open({ pollMs: 20 });
  const [queue, receipts] = [new Queue(QUEUE, { store }), new Queue('receipts', { store })];
  let calls = 0;
  const handler: StepHandler = (_, { step }) =>
    step.transaction('charge', async ({ record }) => {
      const { transaction, commit, rollback } = await harness.begin();
      await receipts.enqueue('receipt', null, { transaction });
      await record(++calls, { transaction });
      if (calls === 1) return rollback();
      await commit();
      throw new Error('The connection was lost.');
    });
  const { id } = await queue.enqueue('order', null, RETRY_AT_ONCE);
  await working(harness, handler, async () => expect(await queue.waitFor(id)).toBe(2));
  expect([(await queue.job(id))?.attempts, await countJobs(store)]).toEqual([1, { completed: 1, ready: 1 }]);
}

async function abortStep<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const store = await harness.open({ pollMs: 20 });
  const queue = new Queue(QUEUE, { store });
  let waiting = 0;
  const handler: StepHandler = ({ payload: commits }, { step }) =>
    step.transaction('charge', async ({ record, signal }) => {
      if (commits) {
        const { transaction, commit } = await harness.begin();
        await record('paid', { transaction });
        await commit();
      }
      waiting++;
      await once(signal, 'abort');
    });
  const ids = [(await queue.enqueue('order', true)).id, (await queue.enqueue('order', false)).id];
  const worker = startWorker({ store, queue: QUEUE, handler });
  await vi.waitFor(() => expect(waiting).toBe(2), WITHIN).finally(() => worker.close({ graceMs: 0 }));
  expect(await queue.job(ids[1]!)).toMatchObject({ state: 'ready', attempts: 0 });

  const replay: StepHandler = (_, { step }) =>
    step.transaction('charge', () => Promise.reject(new Error('Ran again.')));
  await working(harness, replay, async () => expect(await queue.waitFor(ids[0]!)).toBe('paid'));
}

async function eraseStep<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const store = await harness.open({ pollMs: 20 });
  const queue = new Queue(QUEUE, { store });
  const handler: StepHandler = async ({ payload }, { step }) => {
    await step.transaction('charge', async ({ record }) => {
      const { transaction, commit } = await harness.begin();
      await record(`the card of ${payload}`, { transaction });
      await commit();
    });
    await step.sleep('wait', '1h');
  };
  const dedupe = { key: 'k', onConflict: 'replace' } as const;
  await queue.enqueue('order', 'ada', { dedupe });
  await queue.enqueue('order', 'bob');
  await working(harness, handler, async () => {
    await vi.waitFor(async () => expect(await countJobs(store)).toEqual({ scheduled: 2 }), WITHIN);
  });
  await queue.enqueue('order', 'anonymous', { dedupe });
  await eraseDeletedData(store);
  const { entries } = await store.entries({ namespace: STEPS_NAMESPACE, prefix: '', limit: 100 });
  expect(entries.map(({ key, value }) => `${key[0]} ${value.match(/the card of \w+/)}`)).toEqual([
    'j the card of bob',
    't the card of bob',
  ]);
}
