import { describe, expect, it, vi } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';
import { Queue } from '../producer/queue.js';
import { Flows } from '../producer/start-flows.js';
import { Limits } from '../queue-settings/limits/limits.js';

const CHILD = { queue: 'work', name: 'child', payload: null, maxAttempts: 1 };

it('removes the dead children of a cancelled parent', async () => {
  const f = stepFixture(({ spawn }, { name }) =>
    name === 'child' ? fail() : spawn('pack', [CHILD, { ...CHILD, delayMs: 60_000 }]),
  );
  await f.queue.cancel([await f.start()]);
  await f.advance(10_000);
  expect(await f.queue.counts()).toMatchObject({ dead: 0, cancelled: 2 });
});

describe('the end of a parent', () => {
  /** Each job above the last level spawns one child. The root then sleeps, and all others die. */
  async function family(levels: number, retention = {}) {
    const charge = vi.fn(fail);
    const f = stepFixture(
      async ({ spawn, sleep }, { name, payload }) => {
        if (payload === 0) return charge();
        await spawn('bill', [{ ...CHILD, payload: payload - 1 }]);
        return name === 'main' ? sleep('grace', 60_000) : fail();
      },
      { retention },
    );
    const id = await f.start({}, levels);
    await f.advance(2000);
    expect(await f.queue.counts()).toMatchObject({ dead: levels, scheduled: 1 });
    return { f, id, charge };
  }

  it.each([
    ['cancel', {}],
    ['cancel', { cancelled: { count: 0 } }],
    ['remove', {}],
  ])('by %s removes the dead descendants of an earlier step (retention %j)', async (action, retention) => {
    const { f, id } = await family(3, retention);
    await f.queue[action]([id]);
    await f.advance(6000);
    expect(await f.queue.counts()).toMatchObject({ dead: 0 });
  });

  it.each([1, 3])('by cancellation starts no descendant that is retried at once (%i levels)', async (levels) => {
    const { f, id, charge } = await family(levels);
    await f.queue.cancel([id]);
    await f.queue.redrive('allDead', { includeStale: true });
    await f.advance(6000);
    expect(charge).toHaveBeenCalledOnce();
  });

  it.each([{}, { completed: { count: 0 } }])('by completion keeps its dead children (retention %j)', async (kept) => {
    const { f, charge } = await family(1, kept);
    await f.advance(100_000);
    await f.queue.redrive('allDead', { includeStale: true });
    await f.advance();
    expect(charge).toHaveBeenCalledTimes(2);
  });

  it.each(['cancel', 'remove'])('by %s starts no child that becomes due, or is behind a dead one', async (action) => {
    const child = vi.fn(fail);
    const drafts = [{ group: 'a' }, { group: 'a' }, { delayMs: 1500 }].map((options) => ({ ...CHILD, ...options }));
    const f = stepFixture(({ spawn }, { name }) => (name === 'child' ? child() : spawn('pack', drafts)));
    await new Limits(f.store).declare({ queues: { work: { groups: { ordered: true, onDead: 'hold' } } } });
    const id = await f.start();
    await f.advance(1000);
    await f.queue[action]([id]);
    await f.advance(10_000);
    expect(child).toHaveBeenCalledOnce();
    expect(await f.queue.counts()).toMatchObject({ dead: 0, ready: 0, scheduled: 0 });
  });
});

it('seldom checks many idle parents, but notices a cancellation as soon', async () => {
  const f = stepFixture(({ spawn }) => spawn('pack', [{ ...CHILD, queue: 'unserved' }]), { concurrency: 100 });
  const [{ id }] = await f.store.enqueue(Array(600).fill({ queue: 'work', name: 'main', payload: 'null' }));
  await f.advance(30_000);
  f.faults.calls.length = 0;
  await f.advance(60_000);
  const checks = f.faults.callsTo('entries').filter(([{ namespace, after }]) => /\.spawns/.test(namespace) && !after);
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

it('reports a deadlock after a child is moved behind its parent', async () => {
  const f = stepFixture(({ spawn }) => spawn('tell', [{ ...CHILD, queue: 'unordered', group: 'a' }]));
  await new Limits(f.store).declare({ queues: { work: { groups: { ordered: true } } } });
  const id = await f.start({ group: 'a' });
  await new Queue('unordered', { store: f.store }).transfer('allReady', 'work');
  await f.advance(200_000);
  expect(await f.queue.job(id)).toMatchObject({ lastError: { message: expect.stringContaining('deadlock') } });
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
    [300_000, { completed: { count: 0 }, flows: { completed: { count: 0 } } }],
    [0, { flows: { dead: { count: 0 } } }],
  ])('gets the result of a child that was retried %i ms earlier (retention %j)', async (ms, retention) => {
    const { f, id, childId, seen } = await deadParent(undefined, retention);
    await f.redrive(childId);
    await f.advance(ms);
    await f.redrive(id);
    await f.advance(10_000);
    expect(seen).toEqual(['dead', 'completed']);
  });

  it.each([{}, { completed: { count: 0 } }])('retries its dead children (retention %j)', async (retention) => {
    const { f, id, seen } = await deadParent(undefined, retention);
    await f.redrive(id);
    await f.advance(2000);
    expect(seen).toEqual(['dead', 'completed']);
  });

  it('retries its dead descendants once, whatever its own attempts, and sees their new errors', async () => {
    let runs = 0;
    const f = stepFixture(async ({ spawn }, { payload }) => {
      if (payload === 0) throw new Error(`run ${++runs}`);
      const [{ error }] = await spawn('pack', [{ ...CHILD, payload: payload - 1 }]);
      throw new Error(error.message);
    });
    const id = await f.start({ maxAttempts: 3 }, 2);
    for (const message of ['run 1', 'run 2', 'run 3']) {
      await f.advance(300_000);
      expect(await f.queue.job(id)).toMatchObject({ state: 'dead', lastError: { message } });
      await f.redrive(id);
    }
  });

  it('does not retry the children that it spawns afterwards', async () => {
    const f = stepFixture(fail);
    const [id, child] = [await f.start(), vi.fn(fail)];
    f.script = ({ spawn }, { name }) => (name === 'child' ? child() : spawn('pack', [CHILD]));
    await f.redrive(id);
    await f.advance(10_000);
    expect(child).toHaveBeenCalledOnce();
  });

  it('retries the dead children of a spawn that it was still waiting for', async () => {
    const [child, connect] = [vi.fn().mockImplementationOnce(fail), vi.fn()];
    connect.mockReturnValueOnce(undefined).mockImplementationOnce(fail);
    const f = stepFixture(({ spawn }, { name }) =>
      name === 'child' ? child() : (connect() ?? spawn('pack', [CHILD])),
    );
    const id = await f.start();
    await f.advance(1000);
    await f.redrive(id);
    await f.advance(1000);
    expect((await f.queue.job(id)).result).toMatchObject([{ state: 'completed' }]);
  });

  it('retries a child whose siblings have returned more than a megabyte', async () => {
    const child = vi.fn(() => 'x'.repeat(200_000)).mockImplementationOnce(fail);
    const f = stepFixture(async ({ spawn }, { name }) =>
      name === 'child' ? child() : (await spawn('pack', Array(7).fill(CHILD)))[0].state === 'dead' && fail(),
    );
    const id = await f.start();
    await f.advance(1000);
    await f.redrive(id);
    await f.advance(1000);
    expect((await f.queue.job(id)).state).toBe('completed');
  });

  it('leaves its children dead once a later step has started', async () => {
    const { f, id, childId } = await deadParent(({ run }) => run('refund', () => {}));
    await f.redrive(id);
    expect(await f.queue.job(childId)).toMatchObject({ state: 'dead', acts: [] });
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

it.each([1, 2])('starts no descendant of a job that was replaced (%i levels)', async (levels) => {
  const written = [];
  const f = stepFixture(({ spawn }, { payload: [version, level] }) =>
    level === 0 ? written.push(version) : spawn('save', [{ ...CHILD, payload: [version, level - 1], delayMs: 100 }]),
  );
  const options = { dedupe: { key: 'page', onConflict: 'replace' } };
  await f.start(options, ['old', levels]);
  await f.advance(100 * levels - 50);
  await f.start(options, ['new', levels]);
  await f.advance(10_000);
  expect(written).toEqual(['new']);
});
