import { type ActionOrigin, InvalidArgumentError, type Selection } from '@holdfast/contract';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { type Fixture, JOB, refOf } from '../../fixture.js';

const BY = { actor: 'olga', reason: 'mail is slow today' };

function transfer(fixture: Fixture, selection: Selection, queue: string, by: ActionOrigin = BY) {
  return fixture.store.transfer(selection, queue, by);
}

async function countsOf(fixture: Fixture, name: string) {
  return (await fixture.store.queues()).find((queue) => queue.name === name)?.counts;
}

export const transferringRules: TestGroup = {
  async 'moves waiting jobs unchanged to a new queue and records the actor'(fixture) {
    const ready = await fixture.add({ payload: 'first', priority: 3, name: 'send' });
    const later = await fixture.add({ delayMs: 60_000 });
    const before = await fixture.job(ready);
    expect(await transfer(fixture, { ids: [ready, later] }, 'bulk')).toEqual({ matched: 2, done: 2, skipped: {} });
    const job = await fixture.job(ready);
    const act = { act: 'transfer', atMs: expect.any(Number), ...BY, fromQueue: 'mail', toQueue: 'bulk' };
    const { record: _before, ahead: _aheadBefore, ...rest } = before;
    expect(job).toMatchObject({ ...rest, queue: 'bulk', acts: [act] });
    expect(await fixture.job(later)).toMatchObject({ queue: 'bulk', state: 'scheduled', acts: [act] });
    expect(await countsOf(fixture, 'mail')).toMatchObject({ ready: 0, scheduled: 0 });
    expect(await countsOf(fixture, 'bulk')).toMatchObject({ ready: 1, scheduled: 1 });
    expect(await fixture.claim()).toEqual([]);
    expect(await fixture.claim({ queues: ['bulk'] })).toMatchObject([{ id: ready, queue: 'bulk', payload: 'first' }]);
  },

  async 'skips jobs that are leased, finished or already in the target queue'(fixture) {
    const leased = await fixture.leased();
    const dead = await fixture.dead();
    const there = await fixture.add({ queue: 'bulk' });
    const outcome = await transfer(fixture, { ids: [leased.id, dead, there, 'unknown'] }, 'bulk');
    expect(outcome).toEqual({ matched: 4, done: 0, skipped: { leased: 1, dead: 1, ready: 1, missing: 1 } });
    expect((await fixture.job(there)).acts).toEqual([]);
    expect(await fixture.ack(refOf(leased))).toBe('ok');
  },

  async 'can select all jobs in a state'(fixture) {
    await fixture.enqueue({}, {}, { delayMs: 60_000 });
    const outcome = await transfer(fixture, { all: { state: 'ready', queue: 'mail' } }, 'bulk');
    expect(outcome).toEqual({ matched: 2, done: 2, skipped: {} });
    expect(await countsOf(fixture, 'bulk')).toMatchObject({ ready: 2, scheduled: 0 });
    expect(await countsOf(fixture, 'mail')).toMatchObject({ ready: 0, scheduled: 1 });
  },

  async 'orders jobs in the target queue by priority, then age'(fixture) {
    const old = await fixture.add();
    await fixture.time.advance(5);
    const there = await fixture.add({ queue: 'bulk' });
    const first = await fixture.add({ priority: 0 });
    await fixture.store.reprioritise({ ids: [old, there] }, 4, BY);
    await transfer(fixture, { ids: [first, old] }, 'bulk');
    expect((await fixture.claim({ queues: ['bulk'] })).map(({ id }) => id)).toEqual([first, old, there]);
  },

  async 'wakes a claim that is waiting on the target queue'(fixture) {
    const id = await fixture.add();
    const waiting = fixture.claim({ queues: ['bulk'], waitMs: 10_000 });
    await fixture.time.settle();
    await transfer(fixture, { ids: [id] }, 'bulk');
    expect(await waiting).toMatchObject([{ id, attempt: 1 }]);
  },

  async 'keeps the attempts of a retrying job'(fixture) {
    const job = await fixture.leased();
    await fixture.fail(job, 60_000);
    const { attemptLog } = await fixture.job(job.id);
    await transfer(fixture, { ids: [job.id] }, 'bulk');
    expect(await fixture.job(job.id)).toMatchObject({ queue: 'bulk', state: 'scheduled', attempts: 1, attemptLog });
    const summary = (await fixture.store.queues()).map(({ name, retrying }) => [name, retrying]);
    expect(summary.sort()).toEqual([
      ['bulk', 1],
      ['mail', 0],
    ]);
  },

  async 'applies the pause of the target queue, not the source'(fixture) {
    const id = await fixture.add();
    await fixture.store.pause('mail', BY);
    await transfer(fixture, { ids: [id] }, 'bulk');
    const claimed = await fixture.claimOne({ queues: ['bulk'] });
    expect(claimed.id).toBe(id);
    await fixture.release(refOf(claimed));
    await transfer(fixture, { ids: [id] }, 'mail');
    expect(await fixture.claim()).toEqual([]);
  },

  async 'releases the dedupe key without taking it in the target queue'(fixture) {
    const enqueue = async (queue: string) =>
      (await fixture.store.enqueue([{ ...JOB, queue, dedupe: { key: 'cart', forMs: 60_000 } }]))[0];
    const moved = await enqueue('mail');
    await transfer(fixture, { ids: [moved?.id ?? ''] }, 'bulk');
    expect(await fixture.job(moved?.id ?? '')).toMatchObject({ dedupeKey: 'cart' });
    const [inMail, inBulk] = [await enqueue('mail'), await enqueue('bulk')];
    expect([inMail?.outcome, inBulk?.outcome]).toEqual(['created', 'created']);
    expect(await enqueue('bulk')).toMatchObject({ id: inBulk?.id, outcome: 'duplicate' });
    await transfer(fixture, { ids: [moved?.id ?? ''] }, 'mail');
    expect(await enqueue('mail')).toMatchObject({ id: inMail?.id, outcome: 'duplicate' });
  },

  async 'survives a crash'(fixture) {
    const [moved, back] = [await fixture.add(), await fixture.add()];
    await transfer(fixture, { ids: [moved, back] }, 'bulk');
    await transfer(fixture, { ids: [back] }, 'mail');
    const before = await fixture.job(moved);
    const { record: _, ...rest } = before;
    await fixture.reopen('killed');
    expect(await fixture.job(moved)).toMatchObject(rest);
    expect(await fixture.job(back)).toMatchObject({ queue: 'mail', acts: [{ toQueue: 'bulk' }, { toQueue: 'mail' }] });
    expect(await fixture.claim({ queues: ['bulk'] })).toMatchObject([{ id: moved }]);
  },

  async 'rejects an invalid queue name'(fixture) {
    for (const queue of ['', 'q'.repeat(101)]) {
      const error = await transfer(fixture, { ids: [] }, queue).catch((thrown: unknown) => thrown);
      expect(error).toBeInstanceOf(InvalidArgumentError);
    }
  },
};
