import { FaultInjector } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it } from 'vitest';
import { BY, DAY_MS, FlowFixture } from '../../test/flows/flow-fixture.js';
import { Flows } from '../producer/start-flows.js';

describe('flows.remove', () => {
  it('deletes a dead flow with its jobs and its request id', async () => {
    const f = new FlowFixture();
    const { id, jobs } = await f.flows.enqueue(f.diamond(), { requestId: 'once' });
    await f.complete('a', 'b');
    await f.kill('c');
    expect(await f.flows.remove(id)).toEqual({ matched: 4, done: 4, skipped: {} });
    expect(new Set(await f.store.jobStates(Object.values(jobs)))).toEqual(new Set(['missing']));
    expect(await f.keys()).toEqual([]);
    await expect(f.flows.remove(id)).rejects.toMatchObject({ code: 'FLOW_NOT_FOUND' });
  });

  it('rejects a running batch, and deletes it once it is cancelled, without a coordinator', async () => {
    const f = new FlowFixture();
    const batch = await f.flows.openBatch({ callback: f.queue.draft('report', null) });
    for (let call = 0; call < 120; call++) await batch.add([f.queue.draft('row', null)]);
    await expect(f.flows.remove(batch.id)).rejects.toMatchObject({ code: 'FLOW_RUNNING' });
    await f.flows.cancel(batch.id);
    expect(await f.flows.remove(batch.id)).toMatchObject({ done: 121 });
    expect(await f.keys()).toEqual([]);
  });

  it.each(['jobStates', 'remove', 'commit'] as const)('keeps a batch that gets a job during its %s', async (method) => {
    const f = new FlowFixture();
    const batch = await f.flows.openBatch({ callback: f.queue.draft('report', null) });
    await f.store.cancel({ ids: [batch.callbackId] }, BY);
    const faults = new FaultInjector(f.store);
    const hold = faults.hold(method);
    const removal = new Flows({ store: faults.store }).remove(batch.id);
    await settled();
    const ids = await batch.add([f.queue.draft('row', null)]);
    hold.release();
    await expect(removal).rejects.toMatchObject({ code: 'FLOW_RUNNING' });
    expect(await f.store.jobStates(ids)).toEqual(['ready']);
    expect(await f.flows.cancel(batch.id)).toMatchObject({ done: 1 });
  });

  it('does not report success if retention deletes the flow first, which leaves its jobs', async () => {
    const f = new FlowFixture();
    const { id } = await f.flows.enqueue({ a: f.queue.draft('a', null) });
    await f.complete('a');
    const faults = new FaultInjector(f.store);
    const hold = faults.hold('jobStates');
    const removal = new Flows({ store: faults.store }).remove(id);
    await f.clock.advance(DAY_MS);
    await f.coordinator.runUntilIdle();
    hold.release();
    await expect(removal).rejects.toMatchObject({ code: 'FLOW_NOT_FOUND' });
  });

  it('deletes a flow that cannot be decoded', async () => {
    const f = new FlowFixture();
    const { id } = await f.flows.enqueue(f.diamond());
    await f.kill('a');
    await f.store.commit({ writes: [{ namespace: 'holdfast.flows', key: `f/${id}`, value: '{' }] });
    expect(await f.flows.remove(id)).toMatchObject({ done: 4 });
    expect(await f.keys()).toEqual([]);
  });
});
