import type { JobId } from '@holdfast/contract';
import { expect } from 'vitest';
import { type Fixture, JOB, present } from '../../fixture.js';
import { BY, flowTests } from './flow-fixture.js';

const GROUP = { group: 'A' };

async function expectOrder(fixture: Fixture, ids: readonly JobId[]): Promise<void> {
  for (const id of ids) {
    const job = await fixture.claimOne({ limit: 10 });
    expect(job.id).toBe(id);
    await fixture.ack(job);
  }
}

export const groupPositionRules = flowTests({
  async 'is kept by a redriven job with a tag, even if its group went on'(flows, fixture) {
    await flows.orderGroups({ onDead: 'continue' });
    const cause = await flows.leased('cause', GROUP);
    await flows.suspended(GROUP);
    await fixture.fail(cause, 'dead');
    await fixture.store.redrive({ ids: [cause.id] }, BY);
    await expectOrder(fixture, [cause.id]);
  },

  async 'follows the jobs of the commit that moves it to the back'(flows, fixture) {
    await flows.orderGroups();
    const [suspended, failed] = [await flows.suspended(GROUP), await flows.failed(GROUP)];
    const ready = await fixture.add(GROUP);
    const moveToBack = [failed, ready, suspended];
    const [written] = await flows.entries.write([{ key: 'rows', jobs: [{ ...JOB, ...GROUP }] }], { moveToBack });
    const later = await fixture.add(GROUP);
    await expectOrder(fixture, [present(written?.jobIds[0])]);
    expect(await fixture.claim()).toEqual([]);
    await flows.decide('resume', suspended, failed);
    await expectOrder(fixture, [...moveToBack, later]);
  },

  async 'passes to the next job when the head moves to the back'(flows, fixture) {
    await flows.orderGroups();
    const [head, next] = [await flows.suspended(GROUP), await fixture.add(GROUP)];
    expect(await fixture.claim()).toEqual([]);
    await flows.entries.write([{ key: 'moved' }], { moveToBack: [head] });
    await expectOrder(fixture, [next]);
  },

  async 'moves while its job is running, and is skipped for a job that is unknown or has no group'(flows, fixture) {
    await flows.orderGroups();
    const running = await flows.leased('running', GROUP);
    const next = await fixture.add(GROUP);
    await flows.entries.write([{ key: 'moved' }], { moveToBack: [running.id, 'unknown', await flows.suspended()] });
    expect(await fixture.claim()).toEqual([]);
    await fixture.release(running);
    await expectOrder(fixture, [next, running.id]);
  },
});
