import { expect, it } from 'vitest';
import { BY, DAY_MS, FlowFixture, HOUR_MS } from '../../../test/flows/flow-fixture.js';
import { withCommit } from '../../../test/schedules/schedule-fixture.js';
import { createCoordinator } from '../../coordinator/start-coordinator.js';
import { Queue } from '../../producer/queue.js';
import { Flows } from '../../producer/start-flows.js';

async function setUp(callbackOptions = {}) {
  const f = new FlowFixture();
  const batch = await f.flows.openBatch({ callback: f.queue.draft('report', null, callbackOptions) });
  const rows = (count: number) => Array.from({ length: count }, (_, index) => f.queue.draft('row', index));
  async function seal(): Promise<void> {
    await batch.seal();
    await f.coordinator.runUntilIdle();
  }
  return { f, batch, rows, seal };
}

it('runs the callback once the batch is sealed and its jobs have ended', async () => {
  const { f, batch, rows, seal } = await setUp();
  await batch.add(rows(3));
  await f.complete('row', 'row', 'row');
  expect(await f.states(batch.id)).toBe('running: suspended');
  await batch.add(rows(2));
  await seal();
  await f.kill('row');
  expect(await f.states(batch.id)).toBe('running: suspended');
  const counts: unknown[] = [];
  await f.work(batch.id, async ({ name }, context) => void (name === 'report' && counts.push(await context.batch())));
  expect(counts).toEqual([{ total: 5, completed: 4, dead: 1, cancelled: 0 }]);
  expect(await f.flows.get(batch.id)).toMatchObject({ state: 'dead', queues: ['work'] });
});

it('releases the callback of an empty batch, and deletes the batch later', async () => {
  const { f, batch, rows, seal } = await setUp();
  await batch.add([]);
  await seal();
  await f.complete('report');
  await f.advance(DAY_MS);
  expect(await f.keys()).toEqual([]);
  await expect(batch.add(rows(1))).rejects.toMatchObject({ code: 'FLOW_NOT_FOUND' });
});

it('waits again for a job that is retried before the release', async () => {
  const { f, batch, rows, seal } = await setUp();
  await batch.add(rows(2));
  await seal();
  await f.kill('row');
  expect(await f.flows.retry(batch.id)).toMatchObject({ done: 1 });
  await f.complete('row');
  expect(await f.states(batch.id)).toBe('running: suspended');
  await f.complete('row', 'report');
  expect(await f.flows.get(batch.id)).toMatchObject({ state: 'completed', counts: { completed: 2, dead: 0 } });
});

it('ends the callback an hour after the last addition, and seals the batch on retry', async () => {
  const { f, batch, rows } = await setUp();
  await f.advance(HOUR_MS - 1);
  await batch.add(rows(1));
  await f.complete('row');
  await f.advance(HOUR_MS - 1);
  expect(await f.states(batch.id)).toBe('running: suspended');
  await f.advance(1);
  expect(await f.flows.get(batch.id)).toMatchObject({
    state: 'dead',
    members: [{ error: { class: 'BatchNotSealed' } }],
  });
  expect(await f.flows.retry(batch.id)).toMatchObject({ done: 1 });
  await f.coordinator.runUntilIdle();
  expect(await f.states(batch.id)).toBe('running: ready');
});

it('revives the callback when a producer returns after the deadline', async () => {
  const { f, batch, rows } = await setUp();
  await f.advance(HOUR_MS);
  await batch.add(rows(1));
  await batch.add(rows(1));
  await f.coordinator.runUntilIdle();
  expect(await f.states(batch.id)).toBe('running: suspended');
  await f.advance(HOUR_MS);
  expect(await f.states(batch.id)).toBe('running: dead');
});

it('neither accepts jobs nor revives the callback after it was cancelled', async () => {
  const { f, batch, rows, seal } = await setUp();
  await batch.add(rows(1));
  await f.advance(HOUR_MS);
  expect(await f.flows.cancel(batch.id)).toMatchObject({ done: 1 });
  await expect(batch.add(rows(1))).rejects.toMatchObject({ code: 'BATCH_CANCELLED' });
  await seal();
  expect(await f.states(batch.id)).toBe('cancelled: cancelled');
});

it.each([
  ['a job', (add) => add()],
  ['a step', (add, step) => step.run('add', add)],
])('does not retry %s that adds to it after it was cancelled', async (_, through) => {
  const { f, batch, rows } = await setUp();
  await f.flows.cancel(batch.id);
  const flow = await f.flows.enqueue({ split: f.queue.draft('split', null) });
  await f.work(flow.id, (_, { step }) => through(() => batch.add(rows(1)), step));
  const [job] = (await f.store.browse({ name: 'split' }, { limit: 1 })).rows;
  expect(job).toMatchObject({
    state: 'dead',
    attempts: 1,
    lastError: { message: expect.stringContaining('was cancelled') },
  });
});

it('accepts jobs after sealing only from a running job of the batch', async () => {
  const { f, batch, rows, seal } = await setUp();
  await batch.add(rows(1));
  await seal();
  await f.queue.enqueue('stranger', null);
  const [member, stranger] = [await f.claim('row'), await f.claim('stranger')];
  const sealed = { code: 'BATCH_SEALED' };
  await expect(batch.add(rows(1))).rejects.toMatchObject(sealed);
  for (const from of [stranger, { ...member, token: stranger.token }, { id: member.id, attempt: 2 }]) {
    await expect(batch.add(rows(1), { from })).rejects.toMatchObject(sealed);
  }
  await f.flows.batch(batch.id).add(rows(1), { from: { id: member.id, attempt: 1 } });
  await f.store.ack([member]);
  await expect(batch.add(rows(1), { from: member })).rejects.toMatchObject(sealed);
  await f.complete('row', 'report');
});

it('rejects an addition that the release overtakes', async () => {
  const { f, batch, rows, seal } = await setUp();
  await batch.add(rows(1));
  await seal();
  const member = await f.claim('row');
  const store = withCommit(f.store, async (change: Parameters<typeof f.store.commit>[0]) => {
    await f.store.ack([member]);
    await createCoordinator({ store: f.store }).runUntilIdle();
    return f.store.commit(change);
  });
  const drafts = rows(1).map((draft) => ({ ...draft, store }));
  await expect(new Flows({ store }).batch(batch.id).add(drafts, { from: member })).rejects.toThrow('is sealed');
  expect(await f.flows.get(batch.id)).toMatchObject({ counts: { total: 1 }, members: [{ state: 'ready' }] });
});

it('applies concurrent calls in order, and a repeated request once', async () => {
  const { f, batch, rows } = await setUp();
  const add = (count: number) => batch.add(rows(count), { requestId: 'page-1' });
  const [first, second] = await Promise.all([add(1001), add(1001), batch.seal()]);
  expect(second).toEqual(first);
  expect(await add(1001)).toEqual(first);
  await expect(add(2)).rejects.toMatchObject({ code: 'REQUEST_MISMATCH' });
  expect(await f.flows.cancel(batch.id)).toMatchObject({ done: 1002 });
  await f.coordinator.runUntilIdle();
  expect(await f.flows.get(batch.id)).toMatchObject({ state: 'cancelled', counts: { total: 1001, cancelled: 1001 } });
});

it('rejects a job that would wait for another job', async () => {
  const { f, batch } = await setUp();
  await expect(batch.add([f.queue.draft('row', null, { after: ['x'] })])).rejects.toThrow('cannot be used in a batch');
});

it('says that there is no such batch when it is given the id of a flow', async () => {
  const { f, rows } = await setUp();
  const { id } = await f.flows.enqueue(f.diamond());
  await expect(f.flows.batch(id).add(rows(1))).rejects.toThrow('There is no batch with the id');
});

it('lets a second attempt finish after one of several concurrent additions failed', async () => {
  const f = new FlowFixture();
  let commits = 0;
  const store = withCommit(f.store, (commit) =>
    ++commits === 3 ? Promise.reject(new Error('Lost')) : f.store.commit(commit),
  );
  const queue = new Queue('rows', { store });
  async function attempt() {
    const batch = await new Flows({ store }).openBatch({ callback: queue.draft('report', null), requestId: 'import' });
    const added = await Promise.allSettled([1, 2, 3].map((row) => batch.add([queue.draft('row', row)])));
    return added.map(({ status }) => status);
  }
  expect(await attempt()).toEqual(['fulfilled', 'rejected', 'rejected']);
  expect(await attempt()).toEqual(['fulfilled', 'fulfilled', 'fulfilled']);
});

it('cancels the jobs that were added after a missed deadline, before a coordinator has seen them', async () => {
  const f = new FlowFixture();
  const batch = await f.flows.openBatch({ callback: f.queue.draft('done', null), sealWithinMs: 1000 });
  await f.advance(2000);
  await batch.add([f.queue.draft('row', null)]);
  await batch.seal();
  await f.flows.cancel(batch.id, BY);
  expect((await f.store.browse({ name: 'row' }, { limit: 10 })).rows).toMatchObject([{ state: 'cancelled' }]);
});
