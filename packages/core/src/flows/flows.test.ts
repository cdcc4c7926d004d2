import { describe, expect, it } from 'vitest';
import { BY, DAY_MS, FlowFixture, numbered } from '../../test/flows/flow-fixture.js';

describe('a flow', () => {
  it('releases a job when its last dependency has completed', async () => {
    const f = new FlowFixture();
    const { id, jobs } = await f.flows.enqueue(f.diamond(), { name: 'diamond' });
    expect(await f.states(id)).toBe('running: ready suspended suspended suspended');
    expect(await f.flows.ofJob((await f.store.job(jobs.d))!)).toMatchObject({
      waitsFor: { jobs: ['b', 'c'].map((key) => ({ key, state: 'scheduled', suspended: true })) },
    });
    await f.complete('a', 'b');
    expect(await f.flows.ofJob((await f.store.job(jobs.d))!)).toMatchObject({
      key: 'd',
      waitsFor: { total: { value: 1 }, jobs: [{ key: 'c', jobId: jobs.c, state: 'ready' }] },
    });
    await f.complete('c', 'd');
    expect(await f.flows.get(id)).toMatchObject({
      name: 'diamond',
      state: 'completed',
      counts: { total: 4, completed: 4, dead: 0, cancelled: 0 },
      keptUntilMs: f.clock.now() + DAY_MS,
    });
    expect(await f.keys()).toHaveLength(2);
  });

  it('names the root cause of a failure, and continues from it when retried', async () => {
    const f = new FlowFixture();
    const { id, jobs } = await f.flows.enqueue(f.diamond());
    await f.kill('a');
    expect(await f.states(id)).toBe('dead: dead dead dead dead');
    const message = expect.stringContaining(`"a" (a job "${jobs.a}")`);
    expect((await f.flows.get(id))!.members[3]).toMatchObject({
      cause: 'a',
      error: { class: 'DependencyDead', message },
    });
    expect(await f.store.waitForEnd(f.queue.name, jobs.d)).toMatchObject({
      lastError: { origin: 'flow', endedBy: 'unrecoverable' },
    });
    expect(await f.flows.retry(id)).toEqual({ matched: 1, done: 1, skipped: {} });
    await f.coordinator.runUntilIdle();
    expect(await f.states(id)).toBe('running: ready suspended suspended suspended');
    await f.complete('a', 'b', 'c', 'd');
    expect((await f.flows.get(id))!.state).toBe('completed');
  });

  it('keeps a job dead while another of its dependencies is, and names that one', async () => {
    const f = new FlowFixture();
    const { id, jobs } = await f.flows.enqueue(f.diamond());
    await f.complete('a');
    await f.kill('b');
    await f.kill('c');
    await f.redrive(jobs.b);
    expect(await f.states(id)).toBe('running: completed ready dead dead');
    expect((await f.flows.ofJob((await f.store.job(jobs.d))!))!.cause).toEqual({ key: 'c', jobId: jobs.c });
  });

  it('cancels the dependants of a deleted dead job', async () => {
    const f = new FlowFixture();
    const { id, jobs } = await f.flows.enqueue(f.diamond());
    await f.kill('a');
    await f.store.remove({ ids: [jobs.b] }, BY);
    await f.redrive(jobs.a);
    await f.complete('a', 'c');
    expect(await f.states(id)).toBe('dead: completed dead completed cancelled');
  });

  it.each([
    ['stop', 'cancelled: completed cancelled completed cancelled'],
    ['run', 'running: completed cancelled completed ready'],
  ] as const)('treats a removed dependency as cancelled with ifFailed: %s', async (ifFailed, states) => {
    const f = new FlowFixture();
    const { id, jobs } = await f.flows.enqueue(f.diamond(ifFailed));
    await f.complete('a');
    await f.store.remove({ ids: [jobs.b] }, BY);
    await f.complete('c');
    expect(await f.states(id)).toBe(states);
  });

  it('cancels dependants before their dependencies, so that none is released', async () => {
    const f = new FlowFixture();
    const dependants = numbered(1000, () => f.queue.draft('next', null, { after: ['root'], ifFailed: 'run' }));
    const { id, jobs } = await f.flows.enqueue({ root: f.queue.draft('root', null), ...dependants });
    const cancel = f.store.cancel.bind(f.store);
    const rootStates: unknown[] = [];
    f.store.cancel = async (selection, by) => {
      rootStates.push(...(await f.store.jobStates([jobs.root])));
      return cancel(selection, by);
    };
    expect(await f.flows.cancel(id)).toMatchObject({ matched: 1001, done: 1001 });
    expect(rootStates).toEqual(['ready', 'ready']);
  });

  it.each([
    ['completed', DAY_MS],
    ['dead', 180 * DAY_MS],
  ])('is deleted with all of its entries when it has been %s for %d ms', async (state, keptMs) => {
    const f = new FlowFixture();
    const { id } = await f.flows.enqueue(f.diamond(), { requestId: 'once' });
    await (state === 'dead' ? f.kill('a') : f.complete('a', 'b', 'c', 'd'));
    await f.advance(keptMs - 1);
    expect(await f.flows.get(id)).toMatchObject({ state });
    await f.advance(1);
    expect(await f.keys()).toEqual([]);
    await expect(f.flows.retry(id)).rejects.toMatchObject({ code: 'FLOW_NOT_FOUND' });
  });
});

describe('a handler', () => {
  it('reads the results of a fan-in that exceeds a page, however long they are', async () => {
    const f = new FlowFixture();
    const parts = numbered(1100, (index) => f.queue.draft('part', index % 2 === 0 ? 'x'.repeat(index) : index));
    const { id } = await f.flows.enqueue({ ...parts, all: f.queue.draft('all', null, { after: Object.keys(parts) }) });
    let results: unknown[] = [];
    await f.work(id, async ({ name, payload }, { dependencies }) => {
      if (name === 'part') return payload;
      results = Object.values(await dependencies()).map((outcome) => outcome.state === 'completed' && outcome.result);
      return undefined;
    });
    expect(results).toEqual(Array.from({ length: 1100 }, (_, index) => (index % 2 === 0 ? 'x'.repeat(index) : index)));
    await f.advance(DAY_MS);
    expect(await f.keys()).toEqual([]);
  });

  it.each(['plain', 'größe und gewicht', 'k'.repeat(200), '__proto__'])('sees the key %s', async (key) => {
    const f = new FlowFixture();
    const last = f.queue.draft('last', null, { after: [key], ifFailed: 'run' });
    const { id, jobs } = await f.flows.enqueue({ [key]: f.queue.draft('first', null), last });
    const seen: unknown[] = [];
    await f.work(id, async ({ name }, context) => {
      seen.push(name === 'first' ? context.flow : Object.entries(await context.dependencies()));
      if (name === 'first') throw new RangeError('too far');
    });
    const error = { class: 'RangeError', message: 'too far' };
    expect(seen).toEqual([{ id, key }, [[key, { jobId: jobs[key], state: 'dead', error }]]]);
  });
});

it('lists flows newest first, by page and by state', async () => {
  const f = new FlowFixture();
  const ids: string[] = [];
  for (const name of ['a', 'b', 'c']) ids.unshift((await f.flows.enqueue({ only: f.queue.draft(name, null) })).id);
  await f.complete('b');
  const first = await f.flows.list({ limit: 2 });
  const second = await f.flows.list({ limit: 2, cursor: first.next! });
  expect([...first.flows, ...second.flows].map(({ id }) => id)).toEqual(ids);
  expect(second.next).toBeUndefined();
  expect(await f.flows.list({ state: 'running', limit: 1 })).toMatchObject({ flows: [{ id: ids[0] }], next: ids[0] });
  expect((await f.flows.list({ state: 'running', cursor: ids[0]! })).flows).toMatchObject([{ id: ids[2] }]);
  await expect(f.flows.list({ cursor: 'other' })).rejects.toMatchObject({ code: 'CURSOR_INVALID' });
});
