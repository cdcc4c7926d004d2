import type { JobFilter } from '@holdfast/contract';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { type Fixture, present } from '../../fixture.js';

/** Runs a search to its end. Returns the matching ids, oldest first, and the number of jobs scanned. */
async function search(fixture: Fixture, filter: JobFilter, scanMax = 1000, limit = 3) {
  const ids: string[] = [];
  let scanned = 0;
  let cursor: string | undefined;
  do {
    const page = await fixture.store.browse(filter, { limit, scanMax, ...(cursor === undefined ? {} : { cursor }) });
    expect(page.rows.length).toBeLessThanOrEqual(limit);
    expect(page.scan?.scanned).toBeLessThanOrEqual(scanMax);
    expect(page.scan?.exhausted).toBe(page.next === undefined);
    ids.unshift(...page.rows.map(({ id }) => id).toReversed());
    scanned += page.scan?.scanned ?? 0;
    cursor = page.next;
  } while (cursor !== undefined);
  return { ids, scanned };
}

export async function found(fixture: Fixture, filter: JobFilter): Promise<string[]> {
  return (await search(fixture, filter)).ids;
}

async function deadOf(fixture: Fixture, error: { class: string; message: string }, queue = 'mail'): Promise<string> {
  const leased = await fixture.leased({ queue });
  await fixture.fail(leased, 'dead', error);
  return leased.id;
}

export const searchingRules: TestGroup = {
  async 'finds jobs by id or id prefix'(fixture) {
    const ids = (await fixture.enqueue({}, {}, {})).map(({ id }) => id);
    const [first] = ids;
    expect(await found(fixture, { id: present(first) })).toEqual([first]);
    expect(await found(fixture, { id: present(first).slice(0, 3) })).toEqual(ids);
    expect(await found(fixture, { id: 'nothing like it' })).toEqual([]);
  },

  async 'finds dead and retrying jobs by the class and text of their last error'(fixture) {
    const typed = await deadOf(fixture, { class: 'TypeError', message: 'Mailbox 7 is full' });
    const ranged = await deadOf(fixture, { class: 'RangeError', message: 'too far' });
    const retrying = await fixture.leased();
    await fixture.fail(retrying, 60_000, { class: 'TypeError', message: 'MAILBOX is gone' });
    await fixture.add();
    expect(await found(fixture, { errorClass: 'TypeError' })).toEqual([typed, retrying.id]);
    expect(await found(fixture, { errorClass: 'TypeError', state: 'dead' })).toEqual([typed]);
    expect(await found(fixture, { errorText: 'mailbox' })).toEqual([typed, retrying.id]);
    expect(await found(fixture, { errorText: 'FAR' })).toEqual([ranged]);
    expect(await found(fixture, { errorClass: 'RangeError', errorText: 'mailbox' })).toEqual([]);
  },

  async 'finds by attempts and by times'(fixture) {
    const early = await fixture.leased();
    await fixture.fail(early, 60_000);
    await fixture.time.advance(20);
    const late = await fixture.add();
    const { enqueuedAtMs } = await fixture.job(late);
    expect(await found(fixture, { attemptsMin: 1 })).toEqual([early.id]);
    expect(await found(fixture, { attemptsMin: 2 })).toEqual([]);
    expect(await found(fixture, { enqueuedFromMs: enqueuedAtMs })).toEqual([late]);
    expect(await found(fixture, { enqueuedBeforeMs: enqueuedAtMs })).toEqual([early.id]);
    expect(await found(fixture, { updatedFromMs: enqueuedAtMs })).toEqual([late]);
    expect(await found(fixture, { updatedBeforeMs: enqueuedAtMs })).toEqual([early.id]);
  },

  async 'finds by a field of the payload'(fixture) {
    const add = (value: unknown) => fixture.add({ payload: JSON.stringify(value) });
    const text = await add({ user: { id: '42', name: 'née "x"' }, lines: [{ sku: 'a' }, { sku: 'b' }] });
    const number = await add({ user: { id: 42, ok: true, gone: null } });
    await add({ user: [42] });
    await fixture.add({ payload: 'no JSON: 42' });
    await fixture.add({ payload: Uint8Array.of(52, 50) });
    const by = (path: string, value: string) => found(fixture, { payload: { path, value } });
    expect(await by('user.id', '42')).toEqual([text, number]);
    expect(await by('user.name', 'née "x"')).toEqual([text]);
    expect(await by('lines.1.sku', 'b')).toEqual([text]);
    expect(await by('user.ok', 'true')).toEqual([number]);
    expect(await by('user.gone', 'null')).toEqual([number]);
    expect(await by('user', '42')).toEqual([]);
    expect(await by('user.constructor', '42')).toEqual([]);
  },

  async 'scans at most scanMax jobs per page and finds each match once'(fixture) {
    const ids: string[] = [];
    for (let n = 0; n < 24; n++) ids.push(await fixture.add({ payload: JSON.stringify({ odd: n % 3 === 0 }) }));
    const wanted = ids.filter((_, n) => n % 3 === 0);
    for (const scanMax of [1, 5, 24, 100]) {
      const filter: JobFilter = { payload: { path: 'odd', value: 'true' } };
      expect((await search(fixture, filter, scanMax)).ids).toEqual(wanted);
    }
    const first = await fixture.store.browse({ attemptsMin: 1 }, { limit: 5, scanMax: 10 });
    expect(first.rows).toEqual([]);
    expect(first.scan).toMatchObject({ scanned: 10, exhausted: false });
    expect(first.total).toEqual({ value: 0, relation: 'atLeast' });
    const complete = await fixture.store.browse({ attemptsMin: 0 }, { limit: 50 });
    expect(complete.total).toEqual({ value: 24, relation: 'exact' });
    expect(complete.scan).toEqual({ scanned: 24, exhausted: true });
  },

  async 'neither skips nor repeats unchanged jobs during concurrent changes'(fixture) {
    const ids = (await fixture.enqueue(...Array.from({ length: 20 }, () => ({})))).map(({ id }) => id);
    const moving = new Set((await fixture.claim({ limit: 6 })).map(({ id }) => id));
    const seen: string[] = [];
    let cursor: string | undefined;
    do {
      const page = await fixture.store.browse(
        { state: 'ready', enqueuedFromMs: 0 },
        { limit: 3, ...(cursor === undefined ? {} : { cursor }) },
      );
      seen.unshift(...page.rows.map(({ id }) => id).toReversed());
      await fixture.enqueue({});
      for (const lease of await fixture.store.leases(1)) await fixture.release(lease);
      cursor = page.next;
    } while (cursor !== undefined && seen.length < 40);
    expect(new Set(seen).size).toBe(seen.length);
    const still = (list: readonly string[]) => list.filter((id) => ids.includes(id) && !moving.has(id));
    expect(still(seen)).toEqual(still(ids));
  },

  async 'includes internal queues only if the filter names them'(fixture) {
    const own = await fixture.add({ queue: 'holdfast.notes' });
    const other = await fixture.add();
    const rows = (await fixture.store.browse({}, { limit: 10 })).rows.map(({ id }) => id);
    expect(rows).toEqual([other]);
    expect((await fixture.store.browse({}, { limit: 10 })).total.value).toBe(1);
    expect(await found(fixture, { id: own })).toEqual([]);
    expect(await found(fixture, { id: own, queue: 'holdfast.notes' })).toEqual([own]);
    const by = { actor: 'olga' };
    expect(await fixture.store.cancel({ all: { state: 'ready' } }, by)).toEqual({ matched: 1, done: 1, skipped: {} });
    expect(await fixture.state(own)).toBe('ready');
  },

  async 'reports how many jobs are ahead of a ready job'(fixture) {
    const last = await fixture.add({ priority: 9 });
    await fixture.add({ queue: 'print' });
    await fixture.enqueue({ priority: 1, name: 'bounce' }, { priority: 9 }, { priority: 0 });
    const { ahead, state } = await fixture.job(last);
    if (ahead === undefined) expect(state).toBe('ready');
    else expect(ahead).toEqual({ value: 2, relation: 'exact' });
    expect(await fixture.job((await fixture.leased({ queue: 'video' })).id)).not.toHaveProperty('ahead');
  },

  async 'lists the workers that have claimed'(fixture) {
    await fixture.leased({}, { worker: 'w2', limit: 1 });
    await fixture.claim({ queues: ['print'], worker: 'w1', limit: 7, names: ['a', 'b'] });
    const seen = await fixture.store.workers();
    expect(seen).toMatchObject([
      { name: 'w1', queues: ['print'], names: ['a', 'b'], busy: 0, free: 7, waiting: false },
      { name: 'w2', queues: ['mail'], busy: 1 },
    ]);
    expect(seen[1]).not.toHaveProperty('names');
  },

  async 'counts a worker as seen when its waiting claim receives a job'(fixture) {
    const claim = fixture.claim({ limit: 1, waitMs: 60_000 });
    await fixture.time.advance(1000);
    await fixture.add();
    const { enqueuedAtMs } = present((await claim)[0]);
    // A SQL store converts between two clocks, which is off by the duration of a query.
    expect((await fixture.store.workers())[0]?.lastSeenAtMs).toBeGreaterThan(enqueuedAtMs - 700);
  },

  async 'reports the free slots of a worker as its concurrency minus its running jobs'(fixture) {
    await fixture.enqueue({}, {}, {});
    const worker = { worker: 'w1', concurrency: 3 };
    const first = await fixture.claim({ ...worker, limit: 2 });
    expect(await fixture.store.workers()).toMatchObject([{ busy: 2, free: 1 }]);
    await fixture.claim({ ...worker, limit: 1 });
    expect(await fixture.store.workers()).toMatchObject([{ busy: 3, free: 0 }]);
    await fixture.store.ack(first.map(({ id, token }) => ({ id, token })));
    expect(await fixture.store.workers()).toMatchObject([{ busy: 1, free: 2 }]);
  },
};
