import { CursorInvalidError, type JobFilter } from '@holdfast/contract';
import { expect } from 'vitest';
import type { TestGroup } from '../../fixture.js';
import { type Fixture, present } from '../../fixture.js';

/** Collects the ids from all pages. Calls `between` after each page. */
async function allIds(
  fixture: Fixture,
  filter: JobFilter,
  limit: number,
  between: () => Promise<unknown> = async () => {},
): Promise<string[]> {
  const ids: string[] = [];
  let cursor: string | undefined;
  do {
    const page = await fixture.store.browse(filter, cursor === undefined ? { limit } : { limit, cursor });
    expect(page.rows.length).toBeLessThanOrEqual(limit);
    ids.push(...page.rows.map(({ id }) => id));
    cursor = page.next;
    await between();
  } while (cursor !== undefined);
  return ids;
}

export const browsingRules: TestGroup = {
  async 'lists the names of the jobs in a queue, or in all but the internal ones'(fixture) {
    const { store } = fixture;
    const namesIn = async (filter: { queue?: string }) => (await store.jobNames(filter)).toSorted();
    await fixture.ack(await fixture.leased({ name: 'close' }));
    await fixture.enqueue({ name: 'send' }, { name: 'Send' }, { name: 'send' }, { queue: 'images', name: 'größe' });
    await fixture.enqueue({ queue: 'images', name: 'send' }, { queue: 'holdfast.notes', name: 'note' });
    expect(await namesIn({})).toEqual(['Send', 'close', 'größe', 'send']);
    expect(await namesIn({ queue: 'images' })).toEqual(['größe', 'send']);
    expect(await namesIn({ queue: 'unknown' })).toEqual([]);
  },

  async 'lists the newest jobs first'(fixture) {
    const ids = (await fixture.enqueue({}, { priority: 5 }, {})).map(({ id }) => id);
    const { rows, total, ...rest } = await fixture.store.browse({}, { limit: 10 });
    expect(rows.map(({ id }) => id)).toEqual(ids.toReversed());
    expect(total).toEqual({ value: 3, relation: 'exact' });
    expect(rest).toEqual({});
  },

  async 'returns an empty page if nothing matches'(fixture) {
    const nothing = { rows: [], total: { value: 0, relation: 'exact' } };
    expect(await fixture.store.browse({}, { limit: 10 })).toEqual(nothing);
    await fixture.add();
    expect(await fixture.store.browse({ queue: 'nobody' }, { limit: 10 })).toEqual(nothing);
    expect(await fixture.store.browse({ state: 'dead' }, { limit: 10 })).toEqual(nothing);
  },

  async 'returns rows without payloads'(fixture) {
    const id = await fixture.add({ payload: 'née', priority: 2, maxAttempts: 7, name: 'bounce' });
    const [row] = (await fixture.store.browse({}, { limit: 1 })).rows;
    const { enqueuedAtMs } = await fixture.job(id);
    expect(row).toEqual({
      id,
      queue: 'mail',
      name: 'bounce',
      state: 'ready',
      priority: 2,
      attempts: 0,
      maxAttempts: 7,
      enqueuedAtMs,
      runAtMs: enqueuedAtMs,
      updatedAtMs: enqueuedAtMs,
      payloadBytes: 4,
    });
  },

  async 'filters by state, queue and name, alone and combined'(fixture) {
    const dead = await fixture.dead({ queue: 'mail', name: 'send' });
    const done = await fixture.leased({ queue: 'mail', name: 'bounce' });
    await fixture.ack(done);
    const scheduled = await fixture.add({ queue: 'print', name: 'send', delayMs: 60_000 });
    const ready = await fixture.add({ queue: 'print', name: 'bounce' });
    const leased = await fixture.leased({ queue: 'video' });
    const found = async (filter: JobFilter) => (await allIds(fixture, filter, 50)).toReversed();
    expect(await found({ state: 'dead' })).toEqual([dead]);
    expect(await found({ state: 'completed' })).toEqual([done.id]);
    expect(await found({ state: 'scheduled' })).toEqual([scheduled]);
    expect(await found({ state: 'ready' })).toEqual([ready]);
    expect(await found({ state: 'leased' })).toEqual([leased.id]);
    expect(await found({ state: 'cancelled' })).toEqual([]);
    expect(await found({ queue: 'mail' })).toEqual([dead, done.id]);
    expect(await found({ name: 'send' })).toEqual([dead, scheduled, leased.id]);
    expect(await found({ queue: 'mail', name: 'send' })).toEqual([dead]);
    expect(await found({ queue: 'print', state: 'ready', name: 'bounce' })).toEqual([ready]);
    expect(await found({ queue: 'print', state: 'dead' })).toEqual([]);
  },

  async 'returns each job exactly once for any page size'(fixture) {
    const ids = (await fixture.enqueue(...Array.from({ length: 23 }, () => ({})))).map(({ id }) => id).toReversed();
    for (const limit of [1, 5, 22, 23, 24, 200]) expect(await allIds(fixture, {}, limit)).toEqual(ids);
  },

  async 'reports the total on every page'(fixture) {
    await fixture.enqueue(...Array.from({ length: 7 }, () => ({})));
    await fixture.enqueue(...Array.from({ length: 4 }, () => ({ queue: 'print' })));
    const first = await fixture.store.browse({ queue: 'mail' }, { limit: 3 });
    const second = await fixture.store.browse({ queue: 'mail' }, { limit: 3, cursor: present(first.next) });
    for (const { total } of [first, second]) {
      if (total.relation === 'exact') expect(total.value).toBe(7);
      else expect(total.value).toBeLessThanOrEqual(7);
    }
  },

  async 'neither skips nor repeats unchanged jobs during concurrent changes'(fixture) {
    const ids = (await fixture.enqueue(...Array.from({ length: 30 }, () => ({})))).map(({ id }) => id).toReversed();
    const moving = new Set((await fixture.claim({ limit: 10 })).map(({ id }) => id));
    const leases = await fixture.store.leases(10);
    const seen = await allIds(fixture, {}, 4, async () => {
      await fixture.enqueue({}, {});
      const lease = leases.pop();
      if (lease !== undefined) await (leases.length % 2 === 0 ? fixture.ack(lease) : fixture.fail(lease));
    });
    expect(new Set(seen).size).toBe(seen.length);
    const still = (list: readonly string[]) => list.filter((id) => ids.includes(id) && !moving.has(id));
    expect(still(seen)).toEqual(still(ids));
  },

  async 'neither skips nor repeats dead jobs while they are redriven'(fixture) {
    const ids: string[] = [];
    for (let count = 0; count < 12; count++) ids.unshift(await fixture.dead());
    const seen: string[] = [];
    let cursor: string | undefined;
    do {
      const page = await fixture.store.browse(
        { state: 'dead' },
        cursor === undefined ? { limit: 5 } : { limit: 5, cursor },
      );
      seen.push(...page.rows.map(({ id }) => id));
      await fixture.store.redrive({ ids: page.rows.map(({ id }) => id) }, { actor: 'olga' });
      cursor = page.next;
    } while (cursor !== undefined);
    expect(seen).toEqual(ids);
  },

  async 'rejects an invalid cursor'(fixture) {
    await fixture.enqueue({}, {}, {});
    for (const cursor of ['', 'x', '-1', '0', '%', "' or 1=1 --", '\u0000', 'x'.repeat(10_000)]) {
      await expect(fixture.store.browse({}, { limit: 1, cursor }), cursor.slice(0, 9)).rejects.toThrow(
        CursorInvalidError,
      );
    }
  },
};
