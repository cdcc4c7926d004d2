import { type Commit, StoreFailedError } from '@holdfast/contract';
import { NOTICES_NAMESPACE } from '@holdfast/contract/internal';
import { FaultInjector } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { expectWarnings } from '../../test/expect-warnings.js';
import { DAY_MS, FlowFixture, HOUR_MS, numbered } from '../../test/flows/flow-fixture.js';
import { withCommit } from '../../test/schedules/schedule-fixture.js';
import { startWorker } from '../start-worker.js';
import { createCoordinator, startCoordinator } from './start-coordinator.js';

it('does not backdate the end of a flow if it was frozen between its reads', async () => {
  const f = new FlowFixture();
  const { id } = await f.flows.enqueue({ a: f.queue.draft('a', null) });
  const faults = new FaultInjector(f.store);
  const notices = faults.hold('entries', { times: 1 });
  const idle = createCoordinator({ store: faults.store, clock: f.clock }).runUntilIdle();
  await f.clock.advance(HOUR_MS);
  await f.store.ack([await f.claim('a')]);
  notices.release();
  await idle;
  expect(await f.flows.get(id)).toMatchObject({ endedAtMs: f.clock.now() });
});

it('continues a large fan-out that another coordinator began', async () => {
  const f = new FlowFixture();
  const leaves = numbered(2100, () => f.queue.draft('leaf', null, { after: ['root'] }));
  await f.flows.enqueue({ root: f.queue.draft('root', null), ...leaves });
  await f.store.ack([await f.claim('root')]);
  const first = createCoordinator({
    store: withCommit(f.store, (change: Commit) => {
      first.stop();
      return f.store.commit(change);
    }),
  });
  await first.runUntilIdle();
  expect(await f.queue.counts()).toMatchObject({ ready: 1000, scheduled: 1100 });
  await f.coordinator.runUntilIdle();
  expect(await f.queue.counts()).toMatchObject({ ready: 2100, scheduled: 0 });
});

it('fails the dependants of a dead job without reading the rest of a large flow', async () => {
  const f = new FlowFixture();
  const others = numbered(500, () => f.queue.draft('other', null));
  const last = f.queue.draft('last', null, { after: ['d', ...Object.keys(others)] });
  const { id, jobs } = await f.flows.enqueue({ ...f.diamond(), ...others, last });
  const reads = vi.spyOn(f.store, 'entries');
  await f.kill('a');
  const chunks = JSON.stringify(reads.mock.calls).match(new RegExp(`(?<=p/${id}/m)\\d+`, 'g'));
  expect(new Set(chunks)).toEqual(new Set(['0', '5']));
  expect(await f.queue.counts()).toMatchObject({ dead: 5, ready: 500 });
  await f.redrive(jobs.a);
  expect(await f.queue.counts()).toMatchObject({ dead: 0, ready: 501 });
});

it('counts each notice once when coordinators collide, with few commits for many flows', async () => {
  const f = new FlowFixture();
  for (let count = 0; count < 100; count++) await f.flows.enqueue(f.diamond());
  const commit = vi.fn((change: Commit) => f.store.commit(change));
  const coordinators = [1, 2].map(() => createCoordinator({ store: withCommit(f.store, commit) }));
  for (const ready of [100, 200, 100]) {
    const jobs = await f.store.claim({ queues: ['work'], limit: 1000, leaseMs: 1000, worker: 'test' });
    expect(jobs).toHaveLength(ready);
    await f.store.ack(jobs);
    await Promise.all(coordinators.map((coordinator) => coordinator.runUntilIdle()));
  }
  expect((await f.flows.list({ state: 'completed', limit: 200 })).flows).toHaveLength(100);
  expect(commit).toHaveBeenCalledTimes(6);
});

it('reports a damaged flow and an unknown notice once, and advances the other flows', async () => {
  const f = new FlowFixture();
  const damaged = await f.flows.enqueue({ only: f.queue.draft('only', null) });
  const intact = await f.flows.enqueue(f.diamond());
  await f.store.commit({
    writes: [
      { namespace: 'holdfast.flows', key: `f/${damaged.id}`, value: '{"kind', dueAtMs: 0 },
      { namespace: NOTICES_NAMESPACE, key: '0', value: 'nonsense' },
    ],
  });
  const reported: unknown[] = [];
  f.coordinator.on('error', ({ flow }) => reported.push(flow));
  await f.complete('only', 'a', 'b', 'c', 'd');
  expect(reported).toEqual([damaged.id, undefined]);
  expect((await f.flows.list()).flows).toMatchObject([{ id: intact.id, state: 'completed' }]);
  expect(await f.keys('holdfast.notices.unreadable')).toHaveLength(2);
});

it('reports a failing store once, and counts a commit whose response was lost once', async () => {
  expectWarnings(
    '"flow coordinator" has failed 3 times in a row: The connection was lost.',
    '"flow coordinator" has recovered',
  );
  const f = new FlowFixture();
  const { id } = await f.flows.enqueue(f.diamond());
  let calls = 0;
  const store = withCommit(f.store, async (change: Commit) => {
    if (++calls === 3) await f.store.commit(change);
    throw new StoreFailedError('unknown', 'The connection was lost.');
  });
  const coordinator = startCoordinator({ store, clock: f.clock });
  onTestFinished(() => coordinator.stop());
  const onError = vi.fn();
  coordinator.on('error', onError);
  await f.store.ack([await f.claim('a')]);
  await settled();
  for (let step = 0; step < 10; step++) await f.clock.advance(100);
  expect(onError).toHaveBeenCalledOnce();
  expect(await f.flows.get(id)).toMatchObject({ counts: { completed: 1 } });
});

it('drops the notices of a flow that was deleted', async () => {
  const f = new FlowFixture();
  const { jobs } = await f.flows.enqueue({ only: f.queue.draft('only', null) });
  await f.kill('only');
  f.store.forgetEntries();
  await f.redrive(jobs.only);
  await f.complete('only');
  expect([...(await f.keys()), ...(await f.keys(NOTICES_NAMESPACE))]).toEqual([]);
});

it('wakes for a deadline, and writes nothing while there are no flows', async () => {
  const f = new FlowFixture();
  const commit = vi.fn((change: Commit) => f.store.commit(change));
  const coordinator = startCoordinator({ store: withCommit(f.store, commit), clock: f.clock, maintenanceMs: DAY_MS });
  await f.clock.advance(DAY_MS);
  expect(commit).not.toHaveBeenCalled();
  const batch = await f.flows.openBatch({ callback: f.queue.draft('report', null) });
  await settled();
  await f.clock.advance(HOUR_MS);
  await settled();
  expect(await f.states(batch.id)).toBe('dead: dead');
  await coordinator.close();
});

it.each([
  ['responds', 'running: completed ready ready suspended'],
  ['hangs', 'running: completed suspended suspended suspended'],
])('lets a closing worker handle its last notices, or give up, when the store %s', async (mode, states) => {
  const f = new FlowFixture();
  const { id } = await f.flows.enqueue(f.diamond());
  const store = mode === 'hangs' ? withCommit(f.store, () => new Promise(() => {})) : f.store;
  let closed: Promise<void> | undefined;
  const handler = (): void => {
    closed = worker.close();
  };
  const worker = startWorker({ store, clock: f.clock, queue: 'work', handler });
  await settled();
  await f.clock.advance(500);
  await closed;
  expect(await f.states(id)).toBe(states);
});
