import { expect } from 'vitest';
import { CONFLICT } from '../entries/entry-fixture.js';
import { BY, DEPENDENCY_DEAD, flowTests, HOUR_MS } from './flow-fixture.js';

const DECISIONS = ['resume', 'suspend', 'cancel', 'fail'] as const;

export const decisionRules = flowTests({
  async 'resumes a job, which is ranked as of then'(flows, fixture) {
    const id = await flows.suspended();
    const earlier = await fixture.add();
    await fixture.time.advance(5);
    await flows.decide('resume', id);
    const job = await fixture.job(id);
    expect(job).toMatchObject({ state: 'ready', runAtMs: job.updatedAtMs, acts: [] });
    expect(job).not.toHaveProperty('suspended');
    expect(job.runAtMs).toBeGreaterThan(job.enqueuedAtMs);
    expect((await fixture.store.queues())[0]).not.toHaveProperty('suspended');
    expect(await fixture.claimedIds()).toEqual([earlier, id]);
  },

  async 'resumes a job that is not due yet as a scheduled job'(flows, fixture) {
    const [later, soon] = [await flows.suspended({ delayMs: HOUR_MS }), await flows.suspended({ delayMs: 300 })];
    const { runAtMs } = await fixture.job(later);
    await flows.decide('resume', later, soon);
    expect([await flows.states(later), (await fixture.job(later)).runAtMs]).toEqual([['scheduled'], runAtMs]);
    await fixture.eventually(async () => expect(await fixture.claimedIds()).toEqual([soon]));
    expect((await fixture.store.runNow({ ids: [later] }, BY)).done).toBe(1);
  },

  async 'wakes a waiting claim'(flows, fixture) {
    const id = await flows.suspended();
    const claim = fixture.claimedIds({ waitMs: 50_000 });
    await fixture.time.settle();
    await flows.decide('resume', id);
    expect(await claim).toEqual([id]);
  },

  async 'cancels a job with the cause dependency'(flows, fixture) {
    const id = await flows.suspended();
    await flows.decide('cancel', id);
    const job = await fixture.job(id);
    expect(job).toMatchObject({ state: 'cancelled', cancelCause: 'dependency', attempts: 0, acts: [] });
    expect(job).not.toHaveProperty('suspended');
  },

  async 'is skipped for a job that was not stored suspended, has been resumed or does not exist'(flows, fixture) {
    const [dead, leased, ready] = [await flows.suspended(), await flows.suspended(), await flows.suspended()];
    const [scheduled, cancelled] = [await flows.suspended({ delayMs: HOUR_MS }), await flows.suspended()];
    await flows.decide('resume', dead);
    await fixture.fail(await fixture.claimOne(), 'dead');
    await flows.decide('resume', leased);
    await fixture.claimOne({ leaseMs: HOUR_MS });
    await flows.decide('resume', ready, scheduled);
    await flows.decide('cancel', cancelled);
    const ids = [dead, leased, ready, scheduled, cancelled, await flows.add({ delayMs: HOUR_MS }), 'unknown'];
    const expected = ['dead', 'leased', 'ready', 'scheduled', 'cancelled', 'scheduled', 'missing'];
    for (const to of DECISIONS) {
      await flows.decide(to, ...ids);
      expect(await flows.states(...ids), to).toEqual(expected);
    }
  },

  async 'is skipped for a follower'(flows, fixture) {
    const dedupe = { key: 'k', onConflict: 'debounce' } as const;
    await fixture.leased({ dedupe }, { leaseMs: HOUR_MS });
    const follower = await fixture.add({ dedupe });
    for (const to of DECISIONS) {
      await flows.decide(to, follower);
      expect(await flows.states(follower), to).toEqual(['suspended']);
    }
  },

  async 'is applied after the cancellations of its commit, and not at all on a conflict'(flows, fixture) {
    const [cancelled, resumed] = [await flows.suspended({ noticeTag: 'a' }), await flows.suspended()];
    const decide = [cancelled, resumed].map((id) => ({ id, to: 'resume' as const }));
    const rest = { decide, cancel: { ids: [cancelled], by: BY } };
    expect(await flows.entries.commit([{ key: 'jobs', ifVersion: null }], rest)).toEqual(CONFLICT);
    expect([await flows.states(cancelled, resumed), await flows.notices()]).toEqual([['suspended', 'suspended'], []]);
    await flows.entries.write([{ key: 'jobs' }], rest);
    expect(await flows.states(cancelled, resumed)).toEqual(['cancelled', 'ready']);
    expect([(await fixture.job(cancelled)).cancelCause, await flows.noticed()]).toEqual([
      'operator',
      { a: 'cancelled' },
    ]);
  },

  async 'takes effect once if several commits race'(flows) {
    const id = await flows.suspended({ noticeTag: 'a' });
    const commit = (to: 'resume' | 'cancel', key: number) =>
      flows.entries.write([{ key: String(key) }], { decide: [{ id, to }] });
    await Promise.all((['cancel', 'resume', 'cancel', 'resume'] as const).map(commit));
    const outcome = [await flows.states(id), await flows.noticed()];
    expect([
      [['ready'], {}],
      [['cancelled'], { a: 'cancelled' }],
    ]).toContainEqual(outcome);
  },

  async 'emits the event of each end and revival'(flows, fixture) {
    const { seen, stop, ended } = fixture.listen({ kinds: ['dead', 'redriven', 'cancelled'] });
    const id = await flows.suspended();
    for (const to of ['fail', 'suspend', 'cancel'] as const) await flows.decide(to, id);
    const other = await flows.failed();
    await flows.decide('resume', other);
    const dead = { kind: 'dead', queue: 'mail', name: 'send', attempt: 0, error: DEPENDENCY_DEAD };
    await fixture.eventually(async () =>
      expect(seen).toMatchObject([
        { ...dead, id },
        { kind: 'redriven', id },
        { kind: 'cancelled', id },
        { ...dead, id: other },
        { kind: 'redriven', id: other },
      ]),
    );
    stop.abort();
    await ended;
  },
});

export const failedJobRules = flowTests({
  async 'is dead with the error of the decision and no attempts'(flows, fixture) {
    const id = await flows.failed();
    const job = await fixture.job(id);
    expect(job).toMatchObject({ state: 'dead', attempts: 0, attemptLog: [], acts: [], lastError: DEPENDENCY_DEAD });
    expect(job).not.toHaveProperty('suspended');
    for (const filter of [{ errorClass: 'DependencyDead' }, { errorText: 'fetch' }]) {
      const { rows } = await fixture.store.browse({ state: 'dead', ...filter }, { limit: 10 });
      expect(rows).toMatchObject([{ id, lastError: DEPENDENCY_DEAD }]);
    }
    expect(await fixture.store.queues()).toMatchObject([{ counts: { scheduled: 0, dead: 1 } }]);
    expect((await fixture.store.metrics()).totals).toMatchObject({ dead: 1, failed: 0 });
  },

  async 'ends waitForEnd with its error'(flows, fixture) {
    const [failed, cancelled] = [await flows.suspended(), await flows.suspended()];
    const ends = Promise.all([fixture.store.waitForEnd('mail', failed), fixture.store.waitForEnd('mail', cancelled)]);
    await fixture.time.settle();
    await flows.decide('fail', failed);
    await flows.decide('cancel', cancelled);
    const dead = { state: 'dead', lastError: DEPENDENCY_DEAD };
    expect([...(await ends), await fixture.store.waitForEnd('mail', failed)]).toEqual([
      dead,
      { state: 'cancelled' },
      dead,
    ]);
  },

  async 'is in a dead group until it is revived'(flows, fixture) {
    const ids = [await flows.failed(), await flows.failed()];
    expect((await fixture.store.deadGroups({}, { limit: 10 })).groups.map(({ samples }) => samples.toSorted())).toEqual(
      [ids.toSorted()],
    );
    await flows.decide('suspend', ...ids);
    expect((await fixture.store.deadGroups({}, { limit: 10 })).groups).toEqual([]);
  },

  async 'is skipped by redrive, and by decisions to end it'(flows, fixture) {
    const id = await flows.failed({ noticeTag: 'a' });
    await fixture.dead();
    expect((await fixture.store.plan({ ids: [id], redrive: {} })).blocked).toEqual({ [id]: 'neverStarted' });
    expect(await fixture.store.redrive({ ids: [id] }, BY)).toEqual({ matched: 1, done: 0, skipped: { dead: 1 } });
    expect(await fixture.store.redrive({ all: { state: 'dead' } }, BY)).toMatchObject({
      done: 1,
      skipped: { dead: 1 },
    });
    await flows.decide('cancel', id);
    await flows.entries.write([{ key: 'a' }], { decide: [{ id, to: 'fail', error: { class: 'Other', message: '' } }] });
    expect(await fixture.job(id)).toMatchObject({ state: 'dead', lastError: DEPENDENCY_DEAD });
    expect(await flows.noticed()).toEqual({ a: 'dead' });
  },

  async 'can be suspended or resumed, which clears its error'(flows, fixture) {
    const ids = [await flows.failed(), await flows.failed(), await flows.failed({ delayMs: HOUR_MS })] as const;
    await flows.decide('suspend', ids[0]);
    await flows.decide('resume', ids[1], ids[2]);
    expect(await flows.states(...ids)).toEqual(['suspended', 'ready', 'scheduled']);
    for (const job of await Promise.all(ids.map((id) => fixture.job(id)))) {
      expect([job.lastError, job.keptUntilMs, job.acts, job.attemptLog]).toEqual([undefined, undefined, [], []]);
    }
    expect(await fixture.store.queues()).toMatchObject([{ counts: { scheduled: 2, ready: 1, dead: 0 }, suspended: 1 }]);
    expect(await fixture.claimOne({ limit: 10 })).toMatchObject({ id: ids[1], attempt: 1 });
  },

  async 'holds an ordered group as any dead job does'(flows, fixture) {
    await flows.orderGroups();
    const id = await flows.failed({ group: 'A' });
    const next = await fixture.add({ group: 'A' });
    expect(await fixture.claim()).toEqual([]);
    await flows.decide('suspend', id);
    await flows.decide('cancel', id);
    expect(await fixture.claimedIds()).toEqual([next]);
  },

  async 'keeps its position in a group that continues past dead jobs'(flows, fixture) {
    await flows.orderGroups({ onDead: 'continue' });
    const id = await flows.suspended({ group: 'A' });
    const next = await fixture.add({ group: 'A' });
    await flows.decide('fail', id);
    const passed = await fixture.claimOne();
    expect(passed.id).toBe(next);
    await fixture.release(passed);
    await flows.decide('suspend', id);
    expect(await fixture.claim()).toEqual([]);
    await flows.decide('resume', id);
    expect(await fixture.claimedIds()).toEqual([id]);
  },

  async 'is neither counted nor deleted by retention if it is a member of a flow'(flows, fixture) {
    fixture.needsRetention();
    const retention = await fixture.store.retentionInForce();
    const [queue, flow] = ['keeps two', 'f'.repeat(24)];
    expect(retention.queues[queue]?.dead.count).toBe(2);
    const ids: string[] = [];
    for (const noticeTag of [`${flow}.0`, flow, flow, flow, `${flow}.1.key`]) {
      ids.push(await flows.failed({ queue, noticeTag }));
    }
    const states = ['dead', 'missing', 'dead', 'dead', 'dead'];
    await fixture.eventually(async () => expect(await flows.states(...ids)).toEqual(states));
    expect((await fixture.store.browse({ queue }, { limit: 1 })).rows[0]).not.toHaveProperty('keptUntilMs');
  },

  async 'is deleted by retention'(flows, fixture) {
    fixture.needsRetention();
    const job = { queue: 'keeps two' };
    const ids = [await flows.failed(job), await flows.failed(job), await flows.failed(job)];
    await fixture.eventually(async () => expect(await flows.states(...ids)).toEqual(['missing', 'dead', 'dead']));
  },
});
