import { describe, expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';
import { Flows } from '../flows/start-flows.js';
import { Limits } from '../limits/limits.js';
import { Queue } from '../producer/queue.js';

const CHILD = { queue: 'work', name: 'child', payload: null, maxAttempts: 1 };

it('removes the dead children of a cancelled parent', async () => {
  const f = stepFixture(({ spawn }, { name }) =>
    name === 'child' ? fail() : spawn('pack', [CHILD, { ...CHILD, delayMs: 60_000 }]),
  );
  await f.queue.cancel([await f.start()]);
  await f.advance(10_000);
  expect(await f.queue.counts()).toMatchObject({ dead: 0, cancelled: 2 });
});

it('seldom checks many idle parents, but notices a cancellation as soon', async () => {
  const f = stepFixture(({ spawn }) => spawn('pack', [{ ...CHILD, queue: 'unserved' }]), { concurrency: 100 });
  const [{ id }] = await f.store.enqueue(Array(600).fill({ queue: 'work', name: 'main', payload: 'null' }));
  await f.advance(30_000);
  f.faults.calls.length = 0;
  await f.advance(60_000);
  const checks = f.faults.callsTo('entries').filter(([{ namespace, after }]) => /spawns/.test(namespace) && !after);
  expect([1, 2]).toContain(checks.length);
  await f.queue.cancel([id]);
  await f.advance(5000);
  expect(await f.store.queues(['unserved'])).toMatchObject([{ counts: { cancelled: 1 } }]);
});

it.each([
  ['b', 'a', 1],
  ['b', 'c', 0],
])('when groups a and b spawn into %s and %s, %i parents die', async (first, second, dead) => {
  const f = stepFixture(async ({ spawn, sleep }, { name, payload: group }) => {
    await sleep('pause', 20_000);
    if (name === 'main') await spawn('tell', [{ ...CHILD, group }]);
  });
  await new Limits(f.store).declare({ queues: { work: { groups: { ordered: true } } } });
  await f.start({ group: 'a' }, first);
  await f.start({ group: 'b' }, second);
  await f.advance(100_000);
  const { rows } = await f.store.browse({ state: 'dead' }, { limit: 9 });
  expect(rows).toMatchObject(Array(dead).fill({ lastError: { message: expect.stringContaining('deadlock') } }));
});

it("reports a job of a batch that spawns behind the batch's callback", async () => {
  const f = stepFixture(({ spawn }) => spawn('tell', [{ ...CHILD, queue: 'ordered', group: 'a' }]));
  await new Limits(f.store).declare({ queues: { ordered: { groups: { ordered: true } } } });
  const callback = new Queue('ordered', { store: f.store }).draft('report', null, { group: 'a' });
  const batch = await new Flows({ store: f.store }).openBatch({ callback });
  await batch.add([f.queue.draft('main', null)]);
  await batch.seal();
  await f.advance(100_000);
  const { rows } = await f.store.browse({ queue: 'work' }, { limit: 9 });
  expect(rows).toMatchObject([{ state: 'dead', lastError: { message: expect.stringContaining('deadlock') } }]);
});

it('confirms a deadlock although another step has run since the spawn', async () => {
  let runs = 0;
  const f = stepFixture(async ({ run, spawn }) => {
    await run(`added in deployment ${runs++}`, () => {});
    await spawn('tell', [{ ...CHILD, queue: 'ordered', group: 'a' }]);
  });
  await new Limits(f.store).declare({ queues: { ordered: { groups: { ordered: true } } } });
  const report = new Queue('ordered', { store: f.store }).draft('report', null, { group: 'a', after: ['main'] });
  const { jobs } = await new Flows({ store: f.store }).enqueue({ main: f.queue.draft('main', null), report });
  await f.advance(100_000);
  expect((await f.queue.job(jobs.main)).lastError?.message).toContain('deadlock');
  expect(runs).toBe(2);
});

describe('a retried parent', () => {
  async function deadParent(afterFailure = (_step) => {}, retention = {}) {
    const [child, seen] = [vi.fn(() => f.slowly(1000, 'x'.repeat(5000))()).mockImplementationOnce(fail), []];
    const f = stepFixture(
      async (step, { name }) => {
        if (name === 'child') return child();
        const [outcome] = await step.spawn('pack', [CHILD, CHILD]);
        seen.push(outcome.state);
        if (outcome.state !== 'completed') fail(await afterFailure(step));
      },
      { retention },
    );
    const id = await f.start();
    await f.advance(2000);
    const [{ outcomes }] = await f.queue.steps(id);
    return { f, id, childId: outcomes[0].jobId, seen };
  }

  it.each([
    [0, {}],
    [5000, {}],
    [0, { completed: { count: 0 } }],
    [0, { flows: { dead: { count: 0 } } }],
  ])('gets the result of a child that was retried %i ms earlier (retention %j)', async (ms, retention) => {
    const { f, id, childId, seen } = await deadParent(undefined, retention);
    await f.redrive(childId);
    await f.advance(ms);
    await f.redrive(id);
    await f.advance(10_000);
    expect(seen).toEqual(['dead', 'completed']);
  });

  it('keeps the outcome of a child that was removed', async () => {
    const { f, id, childId, seen } = await deadParent();
    await f.queue.remove([childId]);
    await f.redrive(id);
    expect(seen).toEqual(['dead', 'dead']);
  });

  it('keeps the outcomes once a later step has started', async () => {
    const refunds = [];
    const { f, id, childId, seen } = await deadParent(({ run }) => run('refund', () => refunds.push('refund')));
    await f.redrive(childId);
    await f.advance(5000);
    await f.redrive(id);
    expect([seen, refunds]).toEqual([['dead', 'dead'], ['refund']]);
  });
});
