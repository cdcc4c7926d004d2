import type { JobStore } from '@holdfast/contract';
import { FaultInjector, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { EntryRecords } from './entry-records.js';
import { JobRecords } from './job-records.js';
import { newestOf, type Positions, type Records } from './records.js';

const NAME = 'holdfast.test';
const retentionMs = 3_600_000;

function openStore() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  onTestFinished(() => store.close());
  return { clock, store };
}

type Store = ReturnType<typeof openStore>['store'];

const inEntries = (store: Store) =>
  new EntryRecords<number>(store, { namespace: NAME, retentionMs, isUnfinished: (value) => value < 0 });
const inJobs = (store: JobStore) => new JobRecords<number>(store, { queue: NAME, retentionMs, nameOf: () => 'n' });

async function createAll(records: Records<number>, values: readonly number[]): Promise<void> {
  for (const value of values) await records.create(`key-${value}`, value);
}

/** Reads all pages. Each value is also the record's creation time. */
async function pages(collections: readonly Records<number>[], limit: number, after?: Positions): Promise<number[][]> {
  const { records, next } = await newestOf(collections, Number, limit, after);
  return [records.map(({ value }) => value), ...(next === undefined ? [] : await pages(collections, limit, next))];
}

describe.each([
  ['entries', inEntries],
  ['jobs', inJobs],
])('records in %s', (_, open) => {
  it('creates one record for concurrent calls with one key', async () => {
    const records = open(openStore().store);
    const created = await Promise.all([1, 2, 3].map((value) => records.create('key', value)));
    expect(created.filter(({ isNew }) => isNew)).toHaveLength(1);
    expect(new Set(created.map(({ id, value }) => `${id} ${value}`)).size).toBe(1);
  });

  it('keeps the id and the place of a replaced record', async () => {
    const records = open(openStore().store);
    const { id } = await records.create('first', 1);
    await createAll(records, [2, 3]);
    await records.put('first', 9);
    expect(await records.get(id)).toBe(9);
    expect(await pages([records], 2)).toEqual([[3, 2], [9]]);
  });

  it('expires a record after its last write, and frees its key', async () => {
    const { store, clock } = openStore();
    const records = open(store);
    const { id } = await records.create('old', 1);
    await records.create('updated', 2);
    await clock.advance(retentionMs / 2);
    await records.put('updated', 3);
    await clock.advance(retentionMs / 2 + 1);
    expect(await pages([records], 5)).toEqual([[3]]);
    const again = await records.create('old', 4);
    expect(again).toMatchObject({ isNew: true, value: 4 });
    expect(again.id).not.toBe(id);
  });

  it('trims the oldest records', async () => {
    const records = open(openStore().store);
    await createAll(records, [...Array(700).keys()]);
    expect(await records.trim(701)).toBe(700);
    expect(await records.trim(2)).toBe(2);
    expect(await pages([records], 5)).toEqual([[699, 698]]);
  });

  it('continues after a position although newer records were created', async () => {
    const records = open(openStore().store);
    await createAll(records, [1, 2, 3, 4]);
    const { next } = await newestOf([records], Number, 2);
    await createAll(records, [5, 6, 7, 8]);
    expect(await pages([records], 2, next)).toEqual([[2, 1]]);
  });

  it('rejects an invalid position, and finds no record for an invalid id', async () => {
    const records = open(openStore().store);
    await expect(pages([records], 2, ['nonsense'])).rejects.toMatchObject({ code: 'CURSOR_INVALID' });
    expect(await records.get('x'.repeat(2000))).toBeUndefined();
  });
});

it.each([1, 2, 3, 4, 9])('merges collections by time in pages of %i', async (limit) => {
  const { store } = openStore();
  const collections = [inEntries(store), inJobs(store)] as const;
  await createAll(collections[0], [3, 6, 7, 9]);
  await createAll(collections[1], [1, 2, 4, 5, 8]);
  const listed = await pages(collections, limit);
  expect(listed.flat()).toEqual([9, 8, 7, 6, 5, 4, 3, 2, 1]);
  expect(listed).toHaveLength(Math.ceil(9 / limit));
});

it('fills a page from a store that returns short pages of jobs', async () => {
  const faults = new FaultInjector<JobStore>(openStore().store);
  faults.override('browse', (proceed, filter, page) => proceed(filter, { ...page, limit: 1 }));
  const records = inJobs(faults.store);
  await createAll(records, [1, 2, 3, 4]);
  expect(await pages([records], 3)).toEqual([[4, 3, 2], [1]]);
});

it('loses no concurrent update of an entry', async () => {
  const records = inEntries(openStore().store);
  await Promise.all([1, 2, 3, 4].map(() => records.update('key', (count = 0) => count + 1)));
  expect(await pages([records], 5)).toEqual([[4]]);
});

it('lists unfinished records, and leaves no entry of an expired one', async () => {
  const { store, clock } = openStore();
  const records = inEntries(store);
  const { id } = await records.create('unfinished', -1);
  await records.create('finished', -2);
  await records.put('finished', 2);
  expect(await records.unfinishedIds()).toEqual([id]);
  await clock.advance(retentionMs);
  expect(await records.get(id)).toBeUndefined();
  const created = await records.create('new', 3);
  const { entries } = await store.entries({ namespace: NAME, prefix: '', limit: 10 });
  expect(entries.map(({ key }) => key)).toEqual(['key/new', `record/${created.id}`]);
});
