import { expect } from 'vitest';
import { present } from '../../fixture.js';
import { NAMES, TEXTS } from '../store/hostile-values.js';
import { entryTests, keysOf, NAMESPACE, withKeys } from './entry-fixture.js';

const HOUR_MS = 3_600_000;

/** Adds keys at the edges of the encodings, where a range or an order that is not based on UTF-8 goes wrong. */
const KEYS = [
  ...NAMES,
  ...['\u0000', '\u0000\u0000', '\u007f', '\u0080', '\u00ff', '\ud7ff', '\ue000', '\uffff', '\u{10000}', '\u{10ffff}'],
  ...['mail\uffff', 'mail\uffffz', 'mail\u{10ffff}', 'mail\u{10ffff}z', 'maim', '\u{10ffff}\u{10ffff}', 'm_', 'm\\'],
];

function inByteOrder(keys: readonly string[]): string[] {
  return keys.toSorted((one, other) => Buffer.compare(Buffer.from(one), Buffer.from(other)));
}

export const entryReadingRules = entryTests({
  async 'returns empty pages for an unknown namespace'(entries) {
    const empty = { entries: [], more: false, nowMs: expect.any(Number) };
    expect(await entries.store.entries({ namespace: NAMESPACE, keys: ['a'] })).toEqual(empty);
    expect(await entries.store.entries({ namespace: NAMESPACE, keys: [] })).toEqual(empty);
    expect(await entries.list()).toEqual(empty);
    expect(await entries.list({ count: true })).toEqual({ ...empty, total: 0 });
    expect(await entries.due()).toEqual(empty);
  },

  async 'returns the same entry by key, by prefix and by due time'(entries) {
    const version = await entries.put({ key: 'a', value: 'text', dueAtMs: 5 });
    const entry = { key: 'a', value: 'text', version, dueAtMs: 5, jobIds: [] };
    expect(await entries.get('a')).toEqual(entry);
    expect((await entries.list()).entries).toEqual([entry]);
    expect((await entries.due()).entries).toEqual([entry]);
  },

  async 'returns entries by key in input order, without unknown and repeated keys'(entries) {
    await entries.write(withKeys(['a', 'b', 'c', 'd']));
    const page = await entries.store.entries({ namespace: NAMESPACE, keys: ['c', 'x', 'a', 'c', 'b'] });
    expect([keysOf(page), page.more]).toEqual([['c', 'a', 'b'], false]);
  },

  async 'pages through a prefix in both directions'(entries) {
    await entries.write(withKeys(['b3', 'a', 'b1', 'c', 'b', 'b2']));
    const page = async (after: string | undefined, descending: boolean) => {
      const found = await entries.list({ prefix: 'b', limit: 2, descending, ...(after && { after }) });
      return [keysOf(found), found.more];
    };
    expect(await page(undefined, false)).toEqual([['b', 'b1'], true]);
    expect(await page('b1', false)).toEqual([['b2', 'b3'], false]);
    expect(await page('b3', false)).toEqual([[], false]);
    expect(await page(undefined, true)).toEqual([['b3', 'b2'], true]);
    expect(await page('b2', true)).toEqual([['b1', 'b'], false]);
    expect(await page('b', true)).toEqual([[], false]);
  },

  async 'accepts an `after` that does not exist or lacks the prefix'(entries) {
    await entries.write(withKeys(['a', 'a5', 'b1', 'b3', 'c', 'c5']));
    const after = (key: string, descending: boolean) => entries.keys({ prefix: 'b', after: key, descending });
    expect([await after('b2', false), await after('b2', true)]).toEqual([['b3'], ['b1']]);
    expect([await after('a', false), await after('a', true)]).toEqual([['b1', 'b3'], []]);
    expect([await after('d', false), await after('d', true)]).toEqual([[], ['b3', 'b1']]);
  },

  async 'counts the entries with the prefix, regardless of `after` and `limit`'(entries) {
    await entries.write([...withKeys(['a', 'b1', 'b2', 'b3', 'b4', 'c']), { namespace: 'other', key: 'b5' }]);
    await entries.write([{ key: 'b4', value: null }, { key: 'b1' }]);
    expect((await entries.list({ prefix: 'b', after: 'b1', limit: 1, count: true })).total).toBe(3);
    expect((await entries.list({ prefix: 'b', after: 'z', count: true })).total).toBe(3);
    expect((await entries.list({ descending: true, count: true })).total).toBe(5);
    expect((await entries.list({ count: false })).total).toBeUndefined();
  },

  async 'orders keys by their UTF-8 bytes'(entries) {
    await entries.write(KEYS.map((key) => ({ key, dueAtMs: 1 })));
    const ordered = inByteOrder(KEYS);
    expect(await entries.keys()).toEqual(ordered);
    expect(await entries.keys({ descending: true })).toEqual(ordered.toReversed());
    expect(keysOf(await entries.due())).toEqual(ordered);
    for (const [index, after] of ordered.entries()) {
      expect(await entries.keys({ after, limit: 1 }), after).toEqual(ordered.slice(index + 1, index + 2));
    }
  },

  async 'matches keys and prefixes literally'(entries) {
    await entries.write(KEYS.map((key) => ({ key, value: key })));
    const { entries: found } = await entries.store.entries({ namespace: NAMESPACE, keys: KEYS });
    expect(found.map(({ key, value }) => [key, value])).toEqual(KEYS.map((key) => [key, key]));
    for (const prefix of KEYS) {
      const expected = inByteOrder(KEYS.filter((key) => key.startsWith(prefix)));
      const page = await entries.list({ prefix, count: true });
      expect([keysOf(page), page.total], prefix).toEqual([expected, expected.length]);
      expect(await entries.keys({ prefix, descending: true }), prefix).toEqual(expected.toReversed());
    }
  },

  async 'keeps namespaces apart whose names differ in anything'(entries) {
    await entries.write(NAMES.map((namespace) => ({ namespace, key: 'a', value: namespace, dueAtMs: 1 })));
    for (const namespace of NAMES) {
      expect((await entries.list({ namespace })).entries, namespace).toMatchObject([{ value: namespace }]);
    }
    const due = await entries.store.entries({ namespace: 'mail', due: true, limit: 10 });
    expect(due.entries).toMatchObject([{ value: 'mail' }]);
  },

  async 'does not confuse the end of a namespace with the start of a key'(entries) {
    const pairs = ['', '\u0000', '/', ':', ' '].flatMap((separator) => [
      { namespace: `a${separator}b`, key: 'c' },
      { namespace: 'a', key: `b${separator}c` },
    ]);
    await entries.write(pairs.map((pair, index) => ({ ...pair, value: String(index), ifVersion: null })));
    for (const [index, { namespace, key }] of pairs.entries()) {
      expect((await entries.get(key, namespace))?.value).toBe(String(index));
    }
  },

  async 'stores any value unchanged'(entries) {
    const keys = TEXTS.map((_, index) => String(index));
    await entries.write(TEXTS.map((value, index) => ({ key: String(index), value })));
    const page = await entries.store.entries({ namespace: NAMESPACE, keys });
    expect(page.entries.map(({ value }) => value)).toEqual(TEXTS);
  },

  async 'reports the time by the clock that it uses for jobs'(entries, fixture) {
    const before = await fixture.job(await fixture.add());
    const pages = [
      await entries.list(),
      await entries.due(),
      await entries.store.entries({ namespace: 'a', keys: [] }),
    ];
    const after = await fixture.job(await fixture.add());
    for (const { nowMs } of pages) {
      expect(Number.isInteger(nowMs)).toBe(true);
      expect(nowMs).toBeGreaterThanOrEqual(before.enqueuedAtMs);
      expect(nowMs).toBeLessThanOrEqual(after.enqueuedAtMs);
    }
  },

  async 'lists due entries by time and key, and reports the next due time'(entries) {
    const { nowMs } = await entries.due();
    await entries.write([
      { key: 'd', dueAtMs: nowMs },
      { key: 'c', dueAtMs: 10 },
      { key: 'b', dueAtMs: 10 },
      { key: 'e', dueAtMs: 9 },
      { key: 'f', dueAtMs: 0 },
      { key: 'never' },
      { key: 'last', dueAtMs: nowMs + 3 * HOUR_MS },
      { key: 'next', dueAtMs: nowMs + 2 * HOUR_MS },
      { namespace: 'other', key: 'sooner', dueAtMs: nowMs + HOUR_MS },
    ]);
    const nextDueAtMs = nowMs + 2 * HOUR_MS;
    const [all, some] = [await entries.due(5), await entries.due(3)];
    expect([keysOf(all), all.more, all.nextDueAtMs]).toEqual([['f', 'e', 'b', 'c', 'd'], false, nextDueAtMs]);
    expect([keysOf(some), some.more, some.nextDueAtMs]).toEqual([['f', 'e', 'b'], true, nextDueAtMs]);
  },

  async 'forgets the due time of a replaced or deleted entry'(entries) {
    const laterMs = (await entries.due()).nowMs + HOUR_MS;
    await entries.write([
      ...['kept', 'moved', 'cleared', 'deleted'].map((key) => ({ key, dueAtMs: 1 })),
      { key: 'early', dueAtMs: laterMs },
      { key: 'gone', dueAtMs: laterMs },
    ]);
    await entries.write([
      { key: 'kept', dueAtMs: 1 },
      { key: 'moved', dueAtMs: laterMs + 1 },
      { key: 'cleared' },
      { key: 'deleted', value: null },
      { key: 'early', dueAtMs: 0 },
      { key: 'gone', value: null },
    ]);
    const page = await entries.due();
    expect([keysOf(page), page.nextDueAtMs]).toEqual([['early', 'kept'], laterMs + 1]);
    expect(present(await entries.get('cleared')).dueAtMs).toBeUndefined();
  },

  async 'lists an entry once its time has come, and leaves it unchanged'(entries, fixture) {
    const dueAtMs = (await entries.due()).nowMs + 300;
    const version = await entries.put({ key: 'a', dueAtMs });
    const early = await entries.due();
    expect(keysOf(early)).toEqual(early.nowMs < dueAtMs ? [] : ['a']);
    await fixture.time.advance(300 + fixture.time.graceMs);
    const page = await entries.due();
    expect([page.entries, page.nextDueAtMs]).toEqual([
      [{ key: 'a', value: 'one', version, dueAtMs, jobIds: [] }],
      undefined,
    ]);
  },

  async 'follows the wall clock when it is set back'(entries, fixture) {
    const dueAtMs = fixture.clock.now();
    await entries.put({ key: 'a', dueAtMs });
    expect(keysOf(await entries.due())).toEqual(['a']);
    await fixture.setWall(-1);
    expect(await entries.due()).toEqual({ entries: [], more: false, nowMs: dueAtMs - 1, nextDueAtMs: dueAtMs });
  },
});
