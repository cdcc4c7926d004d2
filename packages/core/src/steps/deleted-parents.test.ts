import { StoreFullError } from '@holdfast/contract';
import { expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';
import { Queue } from '../producer/queue.js';
import { Limits } from '../queue-settings/limits/limits.js';
import { startWorker } from '../start-worker.js';

/** The parent's dead child holds an ordered group of another queue, in which one more job waits. */
async function deadParent(retention = {}) {
  const f = stepFixture(({ spawn }) => spawn('post', [ledger.draft('child', null, { group: 'a' })]).then(fail), {
    retention: { queues: { work: retention } },
  });
  const { store, clock } = f;
  const ledger = new Queue('ledger', { store, defaults: { maxAttempts: 1 } });
  const child = vi.fn(fail);
  await new Limits(store).declare({ queues: { ledger: { groups: { ordered: true, onDead: 'hold' } } } });
  startWorker({ store, clock, queue: 'ledger', scheduler: false, handler: ({ name }) => name === 'child' && child() });
  const id = await f.start();
  await ledger.enqueue('next', null, { group: 'a' });
  await f.advance(1000);
  expect(await f.queue.job(id)).toMatchObject({ state: 'dead' });
  return { f, id, ledger, child };
}

it.each([
  ['its id', (queue, id) => queue.remove([id])],
  ['clean', (queue) => queue.clean({ state: 'dead' })],
  ['allDead', (queue) => queue.remove('allDead')],
])('deletes the dead children of a dead parent that is deleted by %s', async (_, remove) => {
  const { f, id, ledger } = await deadParent();
  await remove(f.queue, id);
  await f.advance(6000);
  expect(await ledger.counts()).toMatchObject({ dead: 0, completed: 1 });
  await f.advance(60_000);
  expect(await f.keys()).toEqual([]);
});

it('deletes the parent although the store is full', async () => {
  const { f, id } = await deadParent();
  const commit = vi.spyOn(f.store, 'commit').mockRejectedValueOnce(new StoreFullError('data/queue', 0));
  expect(await f.queue.remove([id])).toMatchObject({ done: 1 });
  expect(commit).toHaveBeenCalled();
});

it('starts no child that is retried just after the deletion of its parent', async () => {
  const { f, id, ledger, child } = await deadParent();
  await f.queue.remove([id]);
  await ledger.redrive('allDead');
  await f.advance(6000);
  expect(child).toHaveBeenCalledOnce();
});

it('keeps the group held when retention deletes the parent, or an operator deletes other jobs', async () => {
  const { f, id, ledger } = await deadParent({ dead: { ageMs: 60_000 } });
  await new Queue('other', { store: f.store }).remove('allDead');
  await f.advance(300_000);
  expect(await f.queue.job(id)).toBeUndefined();
  expect(await ledger.counts()).toMatchObject({ dead: 1, completed: 0 });
});

it.each([{}, { completed: { count: 0 } }])('keeps the child if a retry completes the parent (%j)', async (kept) => {
  const { f, id, ledger } = await deadParent(kept);
  f.script = () => {};
  await f.redrive(id);
  await f.queue.remove([id]);
  await f.advance(60_000);
  expect(await ledger.counts()).toMatchObject({ dead: 1, completed: 0 });
});
