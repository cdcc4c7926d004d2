import { compareKeys } from '@holdfast/contract/internal';
import { SeededRandom } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { DELETED, type EntryHead } from '../records/entry-record.js';
import { SegmentBytes } from '../retention/segment-bytes.js';
import { EntryTable } from './entry-table.js';

const seed = chooseSeed();
/** The last two sort differently in UTF-8 and UTF-16. */
const LETTERS = ['a', 'b', 'c', '\uffff', '😀'];
const RECORD_BYTES = 10;

function randomKey(random: SeededRandom, length: number): string {
  return Array.from({ length }, () => random.pick(LETTERS)).join('');
}

/** @param model in the order of the entries' records */
function compareWithModel(table: EntryTable, model: readonly EntryHead[], random: SeededRandom): void {
  const index = table.namespace('app')!;
  const keysOf = (slots: Iterable<number>) =>
    Array.from(slots, (slot) => Buffer.from(table.rows.key[slot]!, 'latin1').toString());
  const sorted = model.toSorted((one, other) => compareKeys(one.key, other.key));
  for (let round = 0; round < 10; round++) {
    const prefix = randomKey(random, random.below(3));
    const after = random.pick([prefix, '']) + randomKey(random, 1 + random.below(4));
    const matching = sorted.map(({ key }) => key).filter((key) => key.startsWith(prefix));
    const query = { namespace: 'app', prefix, limit: 1 };
    expect(index.countWithPrefix(prefix)).toBe(matching.length);
    expect(keysOf(index.withPrefix(query))).toEqual(matching);
    expect(keysOf(index.withPrefix({ ...query, after }))).toEqual(
      matching.filter((key) => compareKeys(key, after) > 0),
    );
    const earlier = matching.filter((key) => compareKeys(key, after) < 0).reverse();
    expect(keysOf(index.withPrefix({ ...query, after, descending: true }))).toEqual(earlier);
  }
  const nowMs = random.below(20);
  const timed = sorted.filter(({ dueAtMs }) => dueAtMs !== undefined).sort((a, b) => a.dueAtMs! - b.dueAtMs!);
  expect(keysOf(index.dueAt(nowMs))).toEqual(timed.filter(({ dueAtMs }) => dueAtMs! <= nowMs).map(({ key }) => key));
  expect(index.nextDueAtMs(nowMs)).toBe(timed.find(({ dueAtMs }) => dueAtMs! > nowMs)?.dueAtMs);
  expect(model.map(({ key }) => table.versionOf('app', key))).toEqual(model.map(({ version }) => version));
  expect(keysOf([table.rows.oldestBefore(Number.POSITIVE_INFINITY)!])).toEqual([model[0]!.key]);
}

it(`matches a sorted array while it grows and shrinks (seed ${seed})`, () => {
  const random = new SeededRandom(seed);
  const liveBytes = new SegmentBytes();
  const table = new EntryTable(liveBytes);
  const model = new Map<string, EntryHead>();
  let location = 0;
  const apply = (key: string, isDeletion: boolean) => {
    const dueAtMs = isDeletion || random.chance(0.3) ? undefined : random.below(20);
    const entry = { namespace: 'app', key, version: isDeletion ? DELETED : location + 1, dueAtMs };
    table.apply(entry, { location: location++, recordBytes: RECORD_BYTES });
    model.delete(key);
    if (!isDeletion) model.set(key, entry);
  };
  for (const deletions of [0, 0.2, 0.5, 0.97, 0.97, 0.97, 0.97, 0.1]) {
    for (let step = 0; step < 4000; step++)
      apply(randomKey(random, random.pick([2, 5, 5, 5])), random.chance(deletions));
    compareWithModel(table, [...model.values()], random);
    expect(liveBytes.total).toBe(model.size * RECORD_BYTES);
  }
  for (const key of [...model.keys()]) apply(key, true);
  expect(table.namespace('app')).toBeUndefined();
  expect(table.rows.oldestBefore(Number.POSITIVE_INFINITY)).toBeUndefined();
});
