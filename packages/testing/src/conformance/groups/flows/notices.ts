import { NOTICES_NAMESPACE, noticeKey } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { FAILURE, JOB, present, refOf } from '../../fixture.js';
import { CONFLICT } from '../entries/entry-fixture.js';
import { TEXTS } from '../store/hostile-values.js';
import { BY, DEPENDENCY_DEAD, flowTests, HOUR_MS } from './flow-fixture.js';

export const noticeRules = flowTests({
  async 'is an entry with the tag and time of the end'(flows, fixture) {
    const tag = `!"'\\%_${'x'.repeat(93)}~`;
    const job = await flows.leased(tag);
    expect([job.noticeTag, (await fixture.job(job.id)).noticeTag, await flows.notices()]).toEqual([tag, tag, []]);
    await fixture.ack(job);
    const { updatedAtMs, noticeTag } = await fixture.job(job.id);
    expect([noticeTag, await flows.notices()]).toEqual([tag, [{ tag, atMs: updatedAtMs, event: 'completed' }]]);
    const { key, version, value: _, ...rest } = present((await flows.noticeEntries())[0]);
    expect([key, rest]).toEqual([noticeKey(Number(key)), { jobIds: [] }]);
    const deletion = { namespace: NOTICES_NAMESPACE, key, value: null, ifVersion: version };
    await flows.entries.write([deletion]);
    expect([await flows.entries.commit([deletion]), await flows.notices()]).toEqual([CONFLICT, []]);
  },

  async 'carries the result unchanged'(flows, fixture) {
    const results = [...TEXTS, '', 'a\nb', new Uint8Array(), Uint8Array.from({ length: 256 }, (_, byte) => byte)];
    const ends = [...results.map((result) => ({ result })), { resultLost: true as const }, {}];
    await flows.entries.write([{ key: 'a', jobs: ends.map((_, index) => ({ ...JOB, noticeTag: String(index) })) }]);
    const jobs = await fixture.claim({ limit: 100, leaseMs: HOUR_MS });
    await fixture.store.ack(jobs.map((job) => ({ ...refOf(job), ...ends[Number(job.noticeTag)] })));
    const notices = (await flows.notices()).sort((one, other) => Number(one.tag) - Number(other.tag));
    expect(notices.map(({ tag: _, atMs: __, ...end }) => end)).toEqual(
      ends.map((end) => ({ event: 'completed', ...end })),
    );
  },

  async 'carries the error of a dead job'(flows, fixture) {
    const error = { class: 'Type Error', message: 'one\ntwo 😀' };
    await fixture.fail(await flows.leased('a'), 'dead', error);
    await fixture.fail(await flows.leased('b', { maxAttempts: 1 }));
    await flows.failed({ noticeTag: 'c' });
    expect((await flows.notices()).sort((one, other) => one.tag.localeCompare(other.tag))).toMatchObject(
      [error, FAILURE, DEPENDENCY_DEAD].map((expected) => ({ event: 'dead', error: expected })),
    );
  },

  async 'is written for every kind of cancellation'(flows, fixture) {
    await fixture.fail(await flows.leased('handler'), 'cancel');
    const leased = await flows.leased('leased');
    const ids = [leased.id, await flows.add({ noticeTag: 'ready' }), await flows.suspended({ noticeTag: 'suspended' })];
    await fixture.store.cancel({ ids }, BY);
    expect(await fixture.ack(leased)).toBe('cancelled');
    await flows.add({ noticeTag: 'filtered', delayMs: HOUR_MS });
    await fixture.store.cancel({ all: { state: 'scheduled' } }, BY);
    await flows.entries.write([{ key: 'a' }], { cancel: { ids: [await flows.add({ noticeTag: 'commit' })], by: BY } });
    await flows.decide('cancel', await flows.suspended({ noticeTag: 'decision' }));
    const tags = ['handler', 'leased', 'ready', 'suspended', 'filtered', 'commit', 'decision'];
    expect(await flows.noticed()).toEqual(Object.fromEntries(tags.map((tag) => [tag, 'cancelled'])));
  },

  async 'is written when a job or its last lease expires'(flows, fixture) {
    await flows.leased('last', { maxAttempts: 1 }, 100);
    const backoff = { kind: 'fixed', baseMs: HOUR_MS, maxMs: HOUR_MS, jitter: 'none' } as const;
    const retried = await flows.leased('retried', { backoff }, 100);
    await flows.add({ noticeTag: 'ready', expiresInMs: 100 });
    await flows.suspended({ noticeTag: 'suspended', expiresInMs: 100 });
    await fixture.eventually(async () => {
      expect(await fixture.state(retried.id)).toBe('scheduled');
      expect(await flows.noticed()).toEqual({ last: 'dead', ready: 'cancelled', suspended: 'cancelled' });
    });
    expect((await flows.notices()).find(({ tag }) => tag === 'last')).toMatchObject({
      error: { class: 'LeaseExpired' },
    });
  },

  async 'is written for the removal of an unfinished job only'(flows, fixture) {
    const [completed, dead] = [await flows.leased('completed'), await flows.leased('dead')];
    await fixture.ack(completed);
    await fixture.fail(dead, 'dead');
    const ids = [completed.id, dead.id, await flows.failed({ noticeTag: 'failed' })];
    ids.push(await flows.add({ noticeTag: 'ready' }), await flows.suspended({ noticeTag: 'suspended' }));
    expect((await fixture.store.remove({ ids }, BY)).done).toBe(5);
    await flows.add({ noticeTag: 'filtered', delayMs: HOUR_MS });
    await fixture.store.remove({ all: { state: 'scheduled' } }, BY);
    const removed = { ready: 'removed', suspended: 'removed', filtered: 'removed' };
    expect(await flows.noticed()).toEqual({ completed: 'completed', dead: 'dead', failed: 'dead', ...removed });
  },

  async 'is written for each end and revival of a job, in order'(flows, fixture) {
    const id = await flows.failed({ noticeTag: 'a' });
    for (const to of ['suspend', 'suspend', 'fail', 'resume'] as const) await flows.decide(to, id);
    for (const selection of [{ ids: [id] }, { all: { state: 'dead' } }] as const) {
      await fixture.fail(await fixture.claimOne(), 'dead');
      await fixture.store.redrive(selection, BY);
    }
    await fixture.ack(await fixture.claimOne());
    expect(await flows.noticed()).toEqual({ a: `${'dead revived '.repeat(4)}completed` });
  },

  async 'is not written for a resumption, release, retry, repeated ack or job without a tag'(flows, fixture) {
    await fixture.ack(await fixture.leased());
    await fixture.store.remove({ ids: [await flows.failed(), await flows.suspended()] }, BY);
    const id = await flows.suspended({ noticeTag: 'a' });
    await flows.decide('resume', id);
    await fixture.release(await fixture.claimOne());
    const stale = await fixture.claimOne();
    await fixture.fail(stale, HOUR_MS);
    await fixture.store.runNow({ ids: [id] }, BY);
    const job = await fixture.claimOne();
    expect([await fixture.ack(stale), await flows.notices()]).toEqual(['stale', []]);
    await fixture.store.ack([refOf(job), refOf(job)]);
    await fixture.ack(job);
    expect(await flows.noticed()).toEqual({ a: 'completed' });
  },

  async 'outlives a job that retention deletes'(flows, fixture) {
    fixture.needsRetention();
    const job = await flows.leased('a', { queue: 'keeps ten bytes' });
    await fixture.ack(job, 'more than ten bytes');
    await fixture.eventually(async () => expect(await fixture.state(job.id)).toBeUndefined());
    expect(await flows.notices()).toMatchObject([{ tag: 'a', event: 'completed', result: 'more than ten bytes' }]);
  },

  async 'is written once for each of many jobs that end concurrently'(flows, fixture) {
    const tags = Array.from({ length: 40 }, (_, index) => `t${index}`);
    await flows.entries.write([{ key: 'a', jobs: tags.map((noticeTag) => ({ ...JOB, noticeTag })) }]);
    const jobs = await fixture.claim({ limit: 100, leaseMs: HOUR_MS });
    await Promise.all(jobs.flatMap((job) => [fixture.ack(job), fixture.store.cancel({ ids: [job.id] }, BY)]));
    const states = await flows.states(...jobs.map(({ id }) => id));
    expect(await flows.noticed()).toEqual(Object.fromEntries(tags.map((tag, index) => [tag, states[index]])));
  },

  async 'is reported by onEntriesChanged'(flows, fixture) {
    let calls = 0;
    const stop = flows.entries.store.onEntriesChanged(NOTICES_NAMESPACE, () => calls++);
    const ends = [
      async () => fixture.ack(await flows.leased('a')),
      async () => fixture.fail(await flows.leased('b'), 'dead'),
      () => fixture.store.redrive({ all: { state: 'dead' } }, BY),
      () => fixture.store.remove({ all: { state: 'ready' } }, BY),
      () => flows.failed({ noticeTag: 'c' }),
      () => flows.add({ noticeTag: 'd', expiresInMs: 50 }),
    ];
    for (const [index, end] of ends.entries()) {
      const before = calls;
      await end();
      await fixture.eventually(async () => expect(calls, `change ${index}`).toBeGreaterThan(before));
    }
    stop();
  },
});
