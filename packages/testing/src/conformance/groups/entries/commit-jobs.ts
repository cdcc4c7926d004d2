import type { LeaseRef, NewJob } from '@holdfast/contract';
import { expect } from 'vitest';
import { JOB, present, refOf } from '../../fixture.js';
import { BY, CONFLICT, entryTests } from './entry-fixture.js';

function jobsWith(...payloads: string[]): NewJob[] {
  return payloads.map((payload) => ({ ...JOB, payload }));
}

export const commitJobRules = entryTests({
  async 'are enqueued in the order of the writes, and recorded in their entries'(entries, fixture) {
    const written = await entries.write([
      { key: 'z', jobs: jobsWith('1', '2') },
      { key: 'm', jobs: [] },
      { key: 'a', jobs: jobsWith('3') },
    ]);
    const claimed = await fixture.claim();
    expect(claimed.map(({ payload }) => payload)).toEqual(['1', '2', '3']);
    const ids = claimed.map(({ id }) => id);
    const expected = [ids.slice(0, 2), [], ids.slice(2)];
    expect(written.map(({ jobIds }) => jobIds)).toEqual(expected);
    expect((await entries.list({ descending: true })).entries.map(({ jobIds }) => jobIds)).toEqual(expected);
  },

  async 'are the same as those of an enqueue'(entries, fixture) {
    const job: NewJob = {
      ...JOB,
      queue: 'print',
      payload: Uint8Array.of(0, 255),
      priority: 7,
      maxAttempts: 2,
      timeoutMs: 5000,
      headers: { trace: 'abc' },
    };
    const [written] = await entries.write([{ key: 'a', jobs: [job, { ...job, delayMs: 60_000 }] }]);
    await fixture.store.enqueue([job]);
    const claimed = await fixture.claim({ queues: ['print'] });
    const [committed, enqueued] = claimed.map(({ id: _id, token: _token, enqueuedAtMs: _atMs, ...rest }) => rest);
    expect(committed).toEqual(present(enqueued));
    const delayed = await fixture.job(present(written?.jobIds[1]));
    expect([delayed.state, delayed.runAtMs - delayed.enqueuedAtMs]).toEqual(['scheduled', 60_000]);
    await fixture.eventually(async () => {
      expect(await fixture.store.queues()).toMatchObject([{ name: 'print', counts: { leased: 2, scheduled: 1 } }]);
      expect((await fixture.store.metrics()).totals.enqueued).toBe(3);
    });
  },

  async 'wake a waiting claim'(entries, fixture) {
    await entries.put({ key: 'a' });
    const waiting = fixture.claim({ waitMs: 60_000 });
    await fixture.time.settle();
    const [written] = await entries.write([{ key: 'a', jobs: [JOB] }]);
    expect((await waiting).map(({ id }) => id)).toEqual(written?.jobIds);
  },

  async 'cause events'(entries, fixture) {
    const id = await fixture.add({ queue: 'print' });
    const { seen, stop } = fixture.listen();
    await fixture.time.settle();
    await entries.write([{ key: 'a', jobs: [JOB] }], { cancel: { ids: [id], by: BY } });
    await fixture.eventually(async () => {
      expect(seen).toContainEqual(expect.objectContaining({ kind: 'enqueued', queue: JOB.queue, count: 1 }));
      expect(seen).toContainEqual(expect.objectContaining({ kind: 'cancelled', id }));
    });
    stop.abort();
  },

  async 'stay in the entry until its next write, and outlive the entry'(entries, fixture) {
    const [first] = await entries.write([{ key: 'a', jobs: [JOB] }]);
    await fixture.store.remove({ ids: present(first).jobIds }, BY);
    expect((await entries.get('a'))?.jobIds).toEqual(first?.jobIds);
    const [second] = await entries.write([{ key: 'a', jobs: [JOB] }]);
    expect((await entries.get('a'))?.jobIds).toEqual(second?.jobIds);
    await entries.put({ key: 'a' });
    expect((await entries.get('a'))?.jobIds).toEqual([]);
    await entries.write([{ key: 'a', value: null }]);
    expect(await fixture.claimedIds()).toEqual(second?.jobIds);
  },

  async 'are neither enqueued nor cancelled after a conflict'(entries, fixture) {
    await entries.put({ key: 'taken' });
    const id = await fixture.add();
    const writes = [
      { key: 'a', jobs: [JOB, { ...JOB, queue: 'print' }] },
      { key: 'taken', ifVersion: null },
    ];
    expect(await entries.commit(writes, { cancel: { ids: [id], by: BY } })).toEqual(CONFLICT);
    expect((await fixture.store.browse({}, { limit: 10 })).rows).toMatchObject([{ id, state: 'ready' }]);
    expect((await fixture.store.queues()).map(({ name }) => name)).toEqual([JOB.queue]);
  },

  async 'can replace live jobs, which are cancelled'(entries, fixture) {
    const leased = await fixture.leased();
    const ids = [leased.id, await fixture.add(), await fixture.add({ delayMs: 60_000 })];
    const [written] = await entries.write([{ key: 'a', jobs: [JOB] }], { cancel: { ids: [...ids, ...ids], by: BY } });
    for (const id of ids) {
      const job = await fixture.job(id);
      expect(job).toMatchObject({ state: 'cancelled', cancelCause: 'operator', acts: [{ act: 'cancel', ...BY }] });
    }
    expect(await fixture.ack(leased)).toBe('cancelled');
    expect(await fixture.claimedIds()).toEqual(written?.jobIds);
  },

  async 'are not cancelled if they have ended or do not exist'(entries, fixture) {
    const completed = await fixture.leased();
    await fixture.ack(completed);
    const cancelled = await fixture.leased();
    await fixture.fail(cancelled, 'cancel');
    const ended = [completed.id, cancelled.id, await fixture.dead()];
    await entries.write([{ key: 'a' }], { cancel: { ids: [...ended, 'unknown', ''], by: BY } });
    await entries.write([{ key: 'b' }], { cancel: { ids: [], by: BY } });
    const jobs = await Promise.all(ended.map((id) => fixture.job(id)));
    expect(jobs).toMatchObject(['completed', 'cancelled', 'dead'].map((state) => ({ state, acts: [] })));
    expect(await entries.keys()).toEqual(['a', 'b']);
  },

  async 'report a cancelled lease to its worker'(entries, fixture) {
    const reported: LeaseRef[] = [];
    const stop = fixture.store.onLeasesCancelled((leases) => reported.push(...leases));
    const leased = await fixture.leased();
    await entries.write([{ key: 'a' }], { cancel: { ids: [leased.id], by: BY } });
    await fixture.eventually(async () => expect(reported).toEqual([refOf(leased)]));
    stop();
  },

  async 'release their dedupe key and end a wait when they are cancelled'(entries, fixture) {
    await entries.put({ key: 'a' });
    const id = await fixture.add({ dedupe: { key: 'k' } });
    const ended: unknown[] = [];
    const waiting = fixture.store.waitForEnd(JOB.queue, id).then((end) => ended.push(end));
    await fixture.time.settle();
    await entries.write([{ key: 'a' }], { cancel: { ids: [id], by: BY } });
    await fixture.eventually(async () => expect(ended).toMatchObject([{ state: 'cancelled' }]));
    await waiting;
    expect(await fixture.enqueue({ dedupe: { key: 'k' } })).toMatchObject([{ outcome: 'created' }]);
  },

  async 'have their states listed in input order'(entries, fixture) {
    const completed = await fixture.leased();
    await fixture.ack(completed);
    const cancelled = await fixture.leased();
    await fixture.fail(cancelled, 'cancel');
    const ids = {
      dead: await fixture.dead(),
      leased: (await fixture.leased({}, { leaseMs: 60_000 })).id,
      scheduled: await fixture.add({ delayMs: 60_000 }),
      ready: await fixture.add({ queue: 'print' }),
      missing: await fixture.add(),
      completed: completed.id,
      cancelled: cancelled.id,
    };
    await fixture.store.remove({ ids: [ids.missing] }, BY);
    const unknown = ['', 'x', '\u0000', "'", `${ids.ready} `, `${ids.ready}${'9'.repeat(30)}`];
    expect(await entries.store.jobStates([...Object.values(ids), ids.dead, ...unknown])).toEqual([
      ...Object.keys(ids),
      'dead',
      ...unknown.map(() => 'missing'),
    ]);
    expect(await entries.store.jobStates([])).toEqual([]);
  },

  async 'have the listed state that `job` reports, as time passes'(entries, fixture) {
    const ids = [await fixture.add({ delayMs: 100 }), await fixture.add({ expiresInMs: 100 })];
    await fixture.time.advance(100);
    await fixture.eventually(async () => expect(await entries.store.jobStates(ids)).toEqual(['ready', 'cancelled']));
    expect(await Promise.all(ids.map((id) => fixture.state(id)))).toEqual(['ready', 'cancelled']);
  },
});
