import { expect, it, vi } from 'vitest';
import { FlowFixture, HOUR_MS } from '../../test/flows/flow-fixture.js';
import { Queue } from '../producer/queue.js';
import { Limits } from '../queue-settings/limits/limits.js';

const group = 'g';

class OrderFixture extends FlowFixture {
  job(name: string, ...after: string[]) {
    return this.queue.draft(name, null, { group, after });
  }

  order(onDead: 'hold' | 'continue' = 'hold') {
    return new Limits(this.store).declare({ queues: { work: { groups: { ordered: true, onDead } } } });
  }

  /** Completes every job that can start, and returns the names of those in `group`. */
  async drain(): Promise<string> {
    const names: string[] = [];
    for (;;) {
      await this.coordinator.runUntilIdle();
      const jobs = await this.store.claim({ queues: ['work', 'other'], limit: 10, leaseMs: HOUR_MS, worker: 'test' });
      if (jobs.length === 0) return names.join(' ');
      names.push(...jobs.filter((job) => job.group === group).map(({ name }) => name));
      await this.store.ack(jobs);
    }
  }

  /** Opens a batch, and adds a job behind a flow that is behind the callback. */
  async crossBatchWithFlow() {
    await this.order();
    const batch = await this.flows.openBatch({ callback: this.job('total') });
    const push = this.queue.draft('push', null, { group: 'h', after: ['book'] });
    const flow = await this.flows.enqueue({ book: this.job('book'), push });
    await batch.add([this.queue.draft('row', null, { group: 'h' })]);
    await batch.seal();
    return { batch, flow };
  }
}

it.each(['hold', 'continue'] as const)('keeps the order of a flow that is retried twice, with %s', async (onDead) => {
  const f = new OrderFixture();
  await f.order(onDead);
  const charge = f.queue.draft('charge', null, { group: 'h' });
  const mail = f.queue.draft('mail', null, { group: 'h', after: ['charge'] });
  const { id } = await f.flows.enqueue({ charge, mail, ship: f.job('ship', 'mail') });
  await f.kill('charge');
  await f.queue.enqueue('later', null, { group });
  await f.flows.retry(id);
  await f.coordinator.runUntilIdle();
  expect(await f.flows.retry(id)).toMatchObject({ done: 0 });
  expect(await f.drain()).toBe('ship later');
});

it('enqueues dependencies first, but reports the jobs as they were listed', async () => {
  const f = new OrderFixture();
  const drafts = { c: f.job('c', 'b'), a: f.job('a'), b: f.job('b', 'a') };
  const flow = await f.flows.enqueue(drafts, { requestId: 'r' });
  expect(await f.flows.enqueue(drafts, { requestId: 'r' })).toEqual(flow);
  for (const [name, id] of Object.entries(flow.jobs)) expect(await f.store.job(id)).toMatchObject({ name });
  const members = [{ key: 'c', after: ['b'] }, { key: 'a' }, { key: 'b', after: ['a'] }];
  expect(await f.flows.get(flow.id)).toMatchObject({ members });
  await f.order();
  await f.flows.enqueue(drafts);
  expect(await f.drain()).toBe('a b c a b c');
  await expect(f.flows.enqueue({ ...drafts, a: f.job('') })).rejects.toMatchObject({ index: 1 });
});

it('keeps the order of the keys in an ordered group, also if another group cannot', async () => {
  const f = new OrderFixture();
  await f.order();
  const other = new Queue('other', { store: f.store });
  await f.flows.enqueue({
    last: other.draft('last', null, { group: 'h', after: ['b', 'first'] }),
    first: other.draft('first', null, { group: 'h' }),
    a: f.job('a'),
    b: f.job('b'),
  });
  expect(await f.drain()).toBe('a b');
});

it('runs a callback after the jobs of its own group, including one that a running job adds', async () => {
  const f = new OrderFixture();
  await f.order();
  const batch = await f.flows.openBatch({ callback: f.job('total') });
  await batch.add([f.job('page'), f.job('row')]);
  await batch.seal();
  const from = await f.claim('page');
  await batch.add([f.job('more')], { from });
  await f.queue.enqueue('later', null, { group });
  await f.store.ack([from]);
  expect(await f.drain()).toBe('row more total later');
});

it('finishes a batch and a flow that share two groups', async () => {
  const f = new OrderFixture();
  await f.crossBatchWithFlow();
  expect(await f.drain()).toBe('book total');
});

it.each([
  ['batch', 'book total'],
  ['flow', 'total book'],
] as const)('resolves a deadlock from an earlier release when the %s is retried', async (retried, order) => {
  const f = new OrderFixture();
  const commit = f.store.commit.bind(f.store);
  const earlierRelease = vi
    .spyOn(f.store, 'commit')
    .mockImplementation(({ moveToBack: _, ...change }) => commit(change));
  const stuck = await f.crossBatchWithFlow();
  earlierRelease.mockRestore();
  expect(await f.drain()).toBe('');
  expect(await f.flows.retry(stuck[retried].id)).toMatchObject({ done: 1 });
  expect(await f.drain()).toBe(order);
});
