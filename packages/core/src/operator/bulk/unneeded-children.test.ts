import { expect, it, onTestFinished } from 'vitest';
import { fail, stepFixture } from '../../../test/steps/step-fixture.js';
import { Operator } from '../start-operator.js';

const BY = { actor: 'ada', role: 'admin' } as const;
const DEBOUNCED = { dedupe: { key: 'k', onConflict: 'debounce' } } as const;
const ALL = { filter: { queue: 'work' } };

/** Each parent has a dead child and a dead grandchild, and its payload says what it did about that. */
async function afterOutage(...reactions: string[]) {
  let isDown = true;
  const shipped = [];
  const f = stepFixture(async ({ run, spawn }, { name, payload }) => {
    if (name === 'parcel') return isDown ? fail() : shipped.push(payload);
    const [{ state }] = await spawn('ship', [f.queue.draft(name === 'main' ? 'delivery' : 'parcel', payload)]);
    if (state === 'completed' || (name === 'main' && payload === 'completed')) return;
    if (name === 'main' && payload === 'refunded') await run('refund', () => {});
    fail();
  });
  const ids = [];
  for (const reaction of reactions) {
    ids.push(await f.start(reaction.startsWith('debounced') ? DEBOUNCED : {}, reaction));
    await f.advance(5000);
  }
  isDown = false;
  const operator = new Operator({ store: f.store, clock: f.clock, warn: expect.fail });
  onTestFinished(() => operator.bulkRunner.stop());
  const { bulk, selection } = operator.actions;
  async function retryAll(options = {}, ratePerSecond = 1000) {
    const { plan, summary } = await bulk.plan({ act: { kind: 'redrive', ...options }, selection: ALL });
    const { id } = await bulk.start(plan, BY, { ratePerSecond, undoWindowMs: 0 });
    await expect
      .poll(() => f.advance(100).then(() => operator.bulkOperations.get(id)))
      .toHaveProperty('status', 'done');
    await f.advance(5000);
    return { ...summary, done: (await operator.bulkOperations.get(id)).done };
  }
  return { f, ids, shipped, bulk, selection, retryAll };
}

it('completes whole families in a slow bulk retry, and counts every job', async () => {
  const { f, retryAll } = await afterOutage('died', 'died');
  const result = await retryAll({}, 9);
  expect([result.done, result.stale]).toEqual([6, undefined]);
  expect(await f.queue.counts()).toMatchObject({ completed: 6 });
});

it.each([
  [{ includeStale: true }, 10, ['completed', 'died', 'refunded', 'removed']],
  [{}, 4, ['died']],
])('counts the descendants of parents that have moved on (%j)', async (options, eligible, expected) => {
  const { f, ids, shipped, retryAll } = await afterOutage('removed', 'died', 'refunded', 'completed');
  // Like retention, the store leaves the children.
  await f.store.remove({ ids: [ids[0]] }, { actor: 'ada' });
  expect(await retryAll(options)).toMatchObject({ stale: { unneeded: 6 }, eligible, done: eligible });
  expect(shipped.sort()).toEqual(expected);
});

it('skips the descendants of a debounced parent that a newer job has superseded', async () => {
  const { shipped, retryAll } = await afterOutage('debounced, old', 'debounced, new');
  expect(await retryAll()).toMatchObject({ stale: { superseded: 1, unneeded: 2 }, done: 3 });
  expect(shipped).toEqual(['debounced, new']);
});

it('leaves the skipped children out of the examples and counts of a preview', async () => {
  const { f, bulk } = await afterOutage('died', 'refunded');
  const act = { kind: 'redrive' } as const;
  const { summary } = await bulk.plan({ act, selection: { filter: { name: 'parcel' } } });
  expect(summary.queues).toEqual([{ queue: 'work', count: 1 }]);
  expect(await Promise.all(summary.samples.map((id) => f.store.job(id)))).toMatchObject([{ payload: '"died"' }]);
});

it('deletes the descendants of the dead parents in a bulk deletion', async () => {
  const { f, bulk } = await afterOutage('died', 'refunded', 'completed');
  const { plan } = await bulk.plan({ act: { kind: 'remove' }, selection: { filter: { name: 'main', state: 'dead' } } });
  await bulk.start(plan, { ...BY, reason: 'obsolete' }, { ratePerSecond: 1, undoWindowMs: 0 });
  await expect.poll(() => f.advance(1000).then(() => f.queue.counts())).toMatchObject({ dead: 2 });
});

it('counts only selected jobs, and skips them while the caller waits', async () => {
  const { f, ids, shipped, selection } = await afterOutage('died', 'refunded');
  expect(await selection.plan('redrive', { ids })).not.toHaveProperty('stale');
  const plan = await selection.plan('redrive', { filter: { name: 'parcel' } });
  expect([plan.stale?.unneeded, plan.eligible, await selection.apply(plan, BY)]).toEqual([1, 1, 1]);
  await f.advance();
  expect(shipped).toEqual(['died']);
});

it('skips them in queue.redrive', async () => {
  const { f, shipped } = await afterOutage('died', 'refunded');
  expect(await f.queue.redrive('allDead')).toMatchObject({
    done: 4,
    skipped: { unneeded: 2 },
  });
  await f.advance(5000);
  expect(shipped).toEqual(['died']);
});

it('skips them when it resets failed steps', async () => {
  const { f } = await afterOutage('refunded');
  expect(await f.queue.redrive('allDead', { resetFailedStep: true })).toMatchObject({
    done: 1,
    skipped: { unneeded: 2 },
  });
});

it('skips them in a short list of ids, but retries one id', async () => {
  const { f, shipped } = await afterOutage('refunded');
  const dead = (await f.store.browse({ state: 'dead' }, { limit: 3 })).rows.map(({ id }) => id);
  const [parcel, delivery] = dead;
  expect(await f.queue.redrive([parcel, delivery])).toEqual({ matched: 2, done: 0, skipped: { unneeded: 2 } });
  await f.queue.redrive([parcel]);
  await f.advance();
  expect(shipped).toEqual(['refunded']);
});
