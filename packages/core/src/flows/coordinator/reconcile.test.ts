import type { Commit, JobId } from '@holdfast/contract';
import { LOST_NOTICE_TAG, NOTICES_NAMESPACE, type Notice, noticeKey, noticeValue } from '@holdfast/contract/internal';
import { expect, it, vi } from 'vitest';
import { BY, DAY_MS, FlowFixture, numbered } from '../../../test/flows/flow-fixture.js';

async function addNotice(f: FlowFixture, number: number, notice: Notice): Promise<void> {
  await f.store.commit({
    writes: [{ namespace: NOTICES_NAMESPACE, key: noticeKey(number), value: noticeValue(notice) }],
  });
}

async function withoutDecisions(f: FlowFixture, run: () => Promise<unknown>): Promise<void> {
  const commit = f.store.commit.bind(f.store);
  const spy = vi.spyOn(f.store, 'commit').mockImplementation(({ writes }: Commit) => commit({ writes }));
  await run();
  spy.mockRestore();
}

async function reconcile(f: FlowFixture): Promise<void> {
  await addNotice(f, 0, { tag: LOST_NOTICE_TAG, atMs: 0, event: 'removed' });
  await f.coordinator.runUntilIdle();
}

async function loseNotices(f: FlowFixture): Promise<void> {
  const keys = await f.keys(NOTICES_NAMESPACE);
  await f.store.commit({ writes: keys.map((key) => ({ namespace: NOTICES_NAMESPACE, key, value: null })) });
}

/** Runs `change` just before the next read of these jobs' states. */
function beforeStatesOf(f: FlowFixture, id: JobId, change: () => Promise<unknown>): void {
  const jobStates = f.store.jobStates.bind(f.store);
  const spy = vi.spyOn(f.store, 'jobStates').mockImplementation(async (ids) => {
    if (ids.includes(id)) {
      spy.mockRestore();
      await change();
    }
    return jobStates(ids);
  });
}

async function dependenciesOf(f: FlowFixture, id: string, name: string): Promise<unknown> {
  let found: unknown;
  await f.work(id, async (job, context) => {
    if (job.name === name) found = await context.dependencies();
  });
  return found;
}

async function sealedBatch(f: FlowFixture, rows: number) {
  const batch = await f.flows.openBatch({ callback: f.queue.draft('report', null) });
  const ids = await batch.add(Array.from({ length: rows }, () => f.queue.draft('row', null)));
  await batch.seal();
  await f.coordinator.runUntilIdle();
  return { id: batch.id, ids };
}

it('changes nothing about intact flows and batches', async () => {
  const f = new FlowFixture();
  const dead = await f.flows.enqueue(f.diamond());
  await f.complete('a', 'c');
  await f.kill('b');
  const running = await f.flows.enqueue(f.diamond());
  await f.complete('a');
  const batch = await sealedBatch(f, 2);
  await f.complete('row');
  await f.store.remove({ all: { state: 'completed' } }, BY);
  const view = () => Promise.all([dead, running, batch].map(({ id }) => f.flows.get(id)));
  const [before, keys] = [await view(), await f.keys()];
  await f.advance(1000);
  await reconcile(f);
  expect([await view(), await f.keys()]).toEqual([before, keys]);
});

it('records a lost completion without its result', async () => {
  const f = new FlowFixture();
  const { id, jobs } = await f.flows.enqueue(f.diamond());
  await f.kill('a');
  await f.store.redrive({ ids: [jobs.a] }, BY);
  await f.store.ack([{ ...(await f.claim('a')), result: '1' }]);
  await loseNotices(f);
  await reconcile(f);
  expect(await dependenciesOf(f, id, 'b')).toEqual({ a: { jobId: jobs.a, state: 'completed', resultLost: true } });
  expect(await f.states(id)).toBe('completed: completed completed completed completed');
});

it('ends a job whose cancellation was lost before it deletes the flow', async () => {
  const f = new FlowFixture();
  const { id, jobs } = await f.flows.enqueue({ a: f.diamond().a, b: f.diamond().b });
  await f.store.cancel({ ids: [jobs.a] }, BY);
  await withoutDecisions(f, () => f.coordinator.runUntilIdle());
  await addNotice(f, 1, { tag: `${id}.1`, atMs: 0, event: 'cancelled' });
  await f.coordinator.runUntilIdle();
  await f.clock.advance(2 * DAY_MS);
  await reconcile(f);
  expect(await f.store.jobStates([jobs.b])).toEqual(['cancelled']);
});

it('names the cause of a lost death, and continues when it is retried', async () => {
  const f = new FlowFixture();
  const { id, jobs } = await f.flows.enqueue(f.diamond());
  await f.complete('a', 'c');
  // biome-ignore lint/suspicious/noThenProperty: the contract names this field
  await f.store.fail([{ ...(await f.claim('b')), error: { class: 'Error', message: 'no' }, then: 'dead' }]);
  await loseNotices(f);
  await reconcile(f);
  expect((await f.flows.get(id))?.members).toMatchObject([{}, { error: { class: 'ErrorLost' } }, {}, { cause: 'b' }]);
  expect((await f.store.job(jobs.d))?.lastError?.message).toContain(jobs.b);
  expect(await f.flows.retry(id)).toMatchObject({ done: 1 });
  await f.complete('b', 'd');
});

it('sends more lost decisions than fit into a commit', async () => {
  const f = new FlowFixture();
  const leaves = numbered(1100, () => f.queue.draft('leaf', null, { after: ['root'] }));
  await f.flows.enqueue({ root: f.queue.draft('root', null), ...leaves });
  await withoutDecisions(f, () => f.complete('root'));
  expect(await f.queue.counts()).toMatchObject({ ready: 0 });
  await reconcile(f);
  expect(await f.queue.counts()).toMatchObject({ ready: 1100, scheduled: 0 });
});

it('does not take a notice in flight for a lost one', async () => {
  const f = new FlowFixture();
  const { id, jobs } = await f.flows.enqueue(f.diamond());
  const job = await f.claim('a');
  beforeStatesOf(f, jobs.a, async () => {
    await f.store.ack([{ ...job, result: '1' }]);
    await f.store.remove({ ids: [jobs.a] }, BY);
  });
  const commit = vi.spyOn(f.store, 'commit');
  await reconcile(f);
  expect(JSON.stringify(commit.mock.calls)).not.toContain('cancelled');
  expect(await dependenciesOf(f, id, 'b')).toMatchObject({ a: { result: 1 } });
});

it('counts a job once that ends during the recount of its batch, and tries again later', async () => {
  const f = new FlowFixture();
  const { id, ids } = await sealedBatch(f, 2);
  await f.store.ack([await f.claim('row')]);
  await loseNotices(f);
  const job = await f.claim('row');
  beforeStatesOf(f, ids[0]!, () => f.store.ack([job]));
  await reconcile(f);
  await f.advance(5000);
  expect(await f.flows.get(id)).toMatchObject({ counts: { completed: 2 }, members: [{ state: 'ready' }] });
});

it('tells a deleted job that was counted from one that was not', async () => {
  const f = new FlowFixture();
  const { id, ids } = await sealedBatch(f, 2);
  await f.complete('row');
  await f.store.remove({ ids }, BY);
  await loseNotices(f);
  await reconcile(f);
  const counts = { total: 2, completed: 1, cancelled: 1 };
  expect(await f.flows.get(id)).toMatchObject({ counts, members: [{ state: 'ready' }] });
});

it('does not release a callback early because of a notice that came back', async () => {
  const f = new FlowFixture();
  const { id } = await sealedBatch(f, 2);
  await f.complete('row');
  await addNotice(f, 1, { tag: id, atMs: 0, event: 'completed' });
  await reconcile(f);
  expect(await f.flows.get(id)).toMatchObject({ counts: { completed: 1 }, members: [{ suspended: true }] });
  await f.complete('row', 'report');
});
