import type { RetentionOptions } from '@holdfast/contract';
import { NOTICES_NAMESPACE, RETENTION_NAMESPACE, retentionKey } from '@holdfast/contract/internal';
import { describe, expect, it } from 'vitest';
import { BY, DAY_MS, FlowFixture, HOUR_MS, numbered } from '../../../test/flows/flow-fixture.js';
import { Queue } from '../../producer/queue.js';
import { Limits } from '../../queue-settings/limits/limits.js';

async function retaining(retention: RetentionOptions, f = new FlowFixture()): Promise<FlowFixture> {
  const write = { namespace: RETENTION_NAMESPACE, key: retentionKey(), value: JSON.stringify(retention) };
  await f.store.commit({ writes: [write] });
  await f.coordinator.runUntilIdle();
  return f;
}

function pair(f: FlowFixture, payload: unknown = null) {
  return { a: f.queue.draft('a', payload), b: f.queue.draft('b', null, { after: ['a'] }) };
}

async function deadPair(f: FlowFixture, payload?: unknown) {
  const flow = await f.flows.enqueue(pair(f, payload));
  await f.kill('a');
  return { ...flow, states: () => f.store.jobStates(Object.values(flow.jobs)) };
}

async function listed(f: FlowFixture): Promise<string[]> {
  return (await f.flows.list()).flows.map(({ id }) => id);
}

describe('the dead jobs of a flow', () => {
  it('displace neither their cause nor another flow', async () => {
    const f = await retaining({ dead: { count: 2 } });
    const other = await deadPair(f);
    const sends = numbered(5, () => f.queue.draft('send', null, { after: ['render'] }));
    const { id } = await f.flows.enqueue({ render: f.queue.draft('render', null), ...sends });
    await f.kill('render');
    await f.flows.retry(id);
    await f.complete('render', ...Array(5).fill('send'));
    expect(await f.flows.get(id)).toMatchObject({ state: 'completed' });
    expect(await other.states()).toEqual(['dead', 'dead']);
  });

  it.each([{ count: 2 }, { bytes: 200 }, { ageMs: 2.5 * HOUR_MS }])('are deleted together beyond %o', async (dead) => {
    const f = await retaining({ dead });
    const flows = [];
    for (let count = 0; count < 3; count++) {
      flows.push(await deadPair(f, 'x'.repeat(100)));
      await f.advance(HOUR_MS);
    }
    const states = await Promise.all(flows.map((flow) => flow.states()));
    expect(states.join(' ')).toBe('missing,missing dead,dead dead,dead');
    expect(await listed(f)).toHaveLength(3);
  });

  it.each([{ count: 3 }, { bytes: 300 }])('stop counting towards %o once they are deleted', async (dead) => {
    const f = await retaining({ dead });
    const addDeadFlow = async () => {
      const flow = await deadPair(f, 'x'.repeat(100));
      await f.advance(HOUR_MS);
      return flow;
    };
    const oldest = await addDeadFlow();
    for (let count = 0; count < 2; count++) {
      const { jobs } = await addDeadFlow();
      await f.store.remove({ ids: Object.values(jobs) }, BY);
    }
    for (const expected of ['dead', 'dead', 'missing']) {
      await addDeadFlow();
      expect(await oldest.states()).toEqual([expected, expected]);
    }
  });

  it('keep their cause and their flow for as long as any of their queues retains them', async () => {
    const queues = { mail: { dead: { ageMs: 200 * DAY_MS, count: 1 } } };
    const f = await retaining({ dead: { count: 0 }, queues, flows: { dead: { count: 0 } } });
    const b = new Queue('mail', { store: f.store }).draft('b', null, { after: ['a'] });
    const { id, jobs } = await f.flows.enqueue({ ...pair(f), b });
    await f.kill('a');
    await f.advance(199 * DAY_MS);
    expect(await f.flows.get(id)).toMatchObject({ keptUntilMs: f.clock.now() + DAY_MS });
    expect(await f.store.jobStates([jobs.a, jobs.b])).toEqual(['dead', 'dead']);
    await f.advance(DAY_MS);
    expect(await f.store.jobStates([jobs.a, jobs.b])).toEqual(['missing', 'missing']);
    expect(await f.keys()).toEqual([]);
  });

  it('can be retried while one of them holds its group', async () => {
    const f = new FlowFixture();
    await new Limits(f.store).declare({ queues: { work: { groups: { ordered: true } } } });
    const { id } = await f.flows.enqueue({ ...pair(f), b: f.queue.draft('b', null, { after: ['a'], group: 'g' }) });
    await f.kill('a');
    await f.advance(200 * DAY_MS);
    await f.flows.retry(id);
    await f.complete('a', 'b');
    expect(await f.states(id)).toBe('completed: completed completed');
  });

  it.each(['plan', 'remove'] as const)('survive a retry just before retention calls %s', async (method) => {
    const f = new FlowFixture();
    const { id, jobs } = await deadPair(f);
    const original = f.store[method];
    f.store[method] = async (...args: unknown[]) => {
      await f.store.redrive({ ids: [jobs.a] }, BY);
      return Reflect.apply(original, f.store, args);
    };
    await f.advance(180 * DAY_MS);
    expect(await f.states(id)).toBe('running: ready suspended');
  });

  it('are deleted by age if the flow is lost', async () => {
    const f = new FlowFixture();
    const { states } = await deadPair(f);
    f.store.forgetEntries();
    await f.advance(179 * DAY_MS);
    expect(await states()).toEqual(['dead', 'dead']);
    await f.advance(2 * DAY_MS);
    expect(await states()).toEqual(['missing', 'missing']);
  });
});

describe('retention.flows', () => {
  it.each([{ count: 2 }, { bytes: 25_000 }, { ageMs: 2.5 * HOUR_MS }])(
    'keeps the latest within %o',
    async (completed) => {
      const f = await retaining({ flows: { completed } });
      const ids: string[] = [];
      for (let count = 0; count < 4; count++) {
        ids.unshift((await f.flows.enqueue(pair(f))).id);
        await f.work(ids[0]!, () => 'x'.repeat(10_000));
        await f.advance(HOUR_MS);
      }
      await f.advance(completed.ageMs === undefined ? DAY_MS / 2 : 0);
      expect(await listed(f)).toEqual(ids.slice(0, 2));
    },
  );

  it('applies changed limits to flows that an earlier release finished', async () => {
    const f = new FlowFixture();
    const { id, states } = await deadPair(f);
    const [namespace, key] = ['holdfast.flows', `f/${id}`];
    const head = JSON.parse((await f.store.entries({ namespace, keys: [key] })).entries[0]!.value);
    const value = JSON.stringify({ ...head, end: { state: 'dead', atMs: f.clock.now() } });
    await f.store.commit({ writes: [{ namespace, key, value, dueAtMs: f.clock.now() + 14 * DAY_MS }] });
    await retaining({ dead: { ageMs: null }, flows: { dead: { ageMs: null } } }, f);
    await f.advance(200 * DAY_MS);
    expect(await f.flows.get(id)).not.toHaveProperty('keptUntilMs');
    await retaining({}, f);
    expect([...(await f.keys()), ...(await states())]).toEqual(['missing', 'missing']);
  });

  it('remembers the requestId of a deleted flow for 24 hours', async () => {
    const f = await retaining({ flows: { completed: { count: 0 } } });
    const first = await f.flows.enqueue(pair(f), { requestId: 'once' });
    await f.complete('a', 'b');
    await f.advance(DAY_MS - 1);
    expect(await f.flows.enqueue(pair(f), { requestId: 'once' })).toEqual(first);
    expect(await f.keys()).toEqual(['r/once']);
    await f.advance(1);
    expect(await f.keys()).toEqual([]);
  });

  it('keeps a batch for as long as its producer can repeat its calls', async () => {
    const f = await retaining({ flows: { completed: { count: 0 } } });
    const produce = async () => {
      const batch = await f.flows.openBatch({ callback: f.queue.draft('report', null), requestId: 'once' });
      const ids = await batch.add([f.queue.draft('row', null)], { requestId: 'page' });
      await batch.seal();
      return ids;
    };
    const ids = await produce();
    await f.complete('row', 'report');
    expect(await produce()).toEqual(ids);
    await f.advance(DAY_MS);
    expect(await f.keys()).toEqual([]);
  });

  it('keeps a batch until its last dead job is deleted', async () => {
    const f = await retaining({ flows: { dead: { ageMs: 1 } } });
    const batch = await f.flows.openBatch({ callback: f.queue.draft('report', null) });
    const ids = await batch.add([f.queue.draft('row', null)]);
    await batch.seal();
    await f.kill('row');
    await f.complete('report');
    await f.advance(HOUR_MS);
    expect(await listed(f)).toEqual([batch.id]);
    await f.store.remove({ ids }, BY);
    await f.advance(HOUR_MS);
    expect(await f.keys()).toEqual([]);
  });

  it('deletes a batch that was never sealed, and unreadable notices', async () => {
    const f = new FlowFixture();
    f.coordinator.on('error', () => {});
    const { callbackId } = await f.flows.openBatch({ callback: f.queue.draft('report', null) });
    await f.store.commit({ writes: [{ namespace: NOTICES_NAMESPACE, key: '0', value: 'nonsense' }] });
    await f.advance(HOUR_MS);
    expect(await f.keys('holdfast.notices.unreadable')).toEqual(['0']);
    await f.advance(180 * DAY_MS);
    expect([...(await f.keys()), ...(await f.keys('holdfast.notices.unreadable'))]).toEqual([]);
    expect(await f.store.job(callbackId)).toBeUndefined();
  });
});
