import { STORE_LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { BY, FlowFixture } from '../flows/flow-fixture.js';
import { found } from './search.js';

function tickOf(key: string) {
  return { meta: { schedule: { key, tickAtMs: 1000 } } };
}

export const relationRules: TestGroup = {
  async 'finds the members of a flow and the jobs added to it'(fixture) {
    const flows = new FlowFixture(fixture);
    const added = await flows.leased('f1');
    await fixture.fail(added, 'dead');
    const failed = await flows.failed({ noticeTag: 'f1.0' });
    const member = await flows.add({ noticeTag: 'f1.1.resize' });
    await flows.failed({ noticeTag: 'f10.0.f1' });
    await fixture.add();
    expect(await found(fixture, { flow: 'f1' })).toEqual([added.id, failed, member]);
    expect(await found(fixture, { flow: 'f1', state: 'dead' })).toEqual([added.id, failed]);
    expect(await found(fixture, { flow: 'f1', state: 'ready', queue: 'mail' })).toEqual([member]);
    expect(await found(fixture, { flow: 'f%', state: 'dead' })).toEqual([]);
  },

  async 'finds the jobs of a schedule by its whole key'(fixture) {
    const report = await fixture.add(tickOf('report'));
    const quoted = await fixture.add(tickOf('"née" report'));
    await fixture.enqueue(tickOf('Report'), { headers: { other: '1000 report' } }, {});
    await fixture.enqueue(tickOf('report 2'), { meta: { sqsTypes: 'report', ...{ later: tickOf('report').meta } } });
    expect(await found(fixture, { schedule: 'report' })).toEqual([report]);
    expect(await found(fixture, { schedule: '"née" report', state: 'ready' })).toEqual([quoted]);
  },

  async 'finds a tick with the largest headers and its clone, but not a job that replaced one'(fixture) {
    const dedupe = { key: 'k', onConflict: 'replace' } as const;
    await fixture.add({ ...tickOf('report'), dedupe });
    await fixture.add({ dedupe });
    const id = await fixture.add({ ...tickOf('report'), headers: { h: 'v'.repeat(STORE_LIMITS.headersBytesMax - 1) } });
    const clone = await fixture.store.clone(id, BY);
    expect(await found(fixture, { schedule: 'report' })).toEqual([id, clone?.id]);
  },

  async 'finds jobs by the worker of their latest attempt'(fixture) {
    const worker = 'web:1';
    const running = await fixture.leased({}, { worker });
    const completed = await fixture.leased({}, { worker });
    await fixture.ack(completed);
    const dead = await fixture.leased({}, { worker });
    await fixture.fail(dead, 'dead');
    await fixture.fail(await fixture.leased({}, { worker }), 0);
    const retried = await fixture.claimOne({ worker: 'web:10' });
    await fixture.add();
    expect(await found(fixture, { worker })).toEqual([running.id, completed.id, dead.id]);
    expect(await found(fixture, { worker, state: 'leased' })).toEqual([running.id]);
    await fixture.fail(retried, 60_000);
    expect(await found(fixture, { worker: 'web:10', state: 'scheduled' })).toEqual([retried.id]);
  },

  async 'plans and acts on exactly the jobs of a schedule'(fixture) {
    const wanted = await fixture.add(tickOf('report'));
    const other = await fixture.add();
    const all = { state: 'ready', schedule: 'report' } as const;
    const { asOf, samples } = await fixture.store.plan({ all });
    expect(samples).toEqual([wanted]);
    await fixture.store.cancel({ all, asOf, limit: 10 }, BY);
    expect([await fixture.state(wanted), await fixture.state(other)]).toEqual(['cancelled', 'ready']);
  },
};
