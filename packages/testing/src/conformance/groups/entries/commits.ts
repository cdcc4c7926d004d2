import type { CommitResult } from '@holdfast/contract';
import { expect } from 'vitest';
import { JOB, present } from '../../fixture.js';
import { CONFLICT, completed, type EntryFixture, entryTests, numberedKeys, withKeys } from './entry-fixture.js';

const RACERS = 8;

function race<Result>(call: (index: number) => Promise<Result>): Promise<Result[]> {
  return Promise.all(Array.from({ length: RACERS }, (_, index) => call(index)));
}

/** The indexes of the commits that succeeded. */
function winners(results: readonly CommitResult[]): number[] {
  return results.flatMap(({ outcome }, index) => (outcome === 'committed' ? [index] : []));
}

/** Retries until it succeeds, and checks that each conflict is explained by the read that follows it. */
async function increment(entries: EntryFixture, key: string): Promise<void> {
  for (let entry = await entries.get(key); ;) {
    const value = String(Number(entry?.value ?? 0) + 1);
    const { outcome } = await entries.commit([{ key, value, ifVersion: entry?.version ?? null }]);
    if (outcome === 'committed') return;
    const current = await entries.get(key);
    expect(current?.version).not.toBe(entry?.version);
    entry = current;
  }
}

export const commitRules = entryTests({
  async 'creates, replaces and deletes entries, and reports each write in input order'(entries) {
    await entries.write(withKeys(['replaced', 'deleted']));
    const written = await entries.write([
      { key: 'replaced', value: 'two' },
      { key: 'deleted', value: null },
      { key: 'created', value: '' },
      { key: 'unknown', value: null },
    ]);
    const { entries: stored } = await entries.list();
    expect(stored).toMatchObject([
      { key: 'created', value: '' },
      { key: 'replaced', value: 'two' },
    ]);
    const [created, replaced] = stored.map(({ version }) => ({ version, jobIds: [] }));
    expect(written).toEqual([replaced, { jobIds: [] }, created, { jobIds: [] }]);
  },

  async 'never repeats a version, even for the same value or after a deletion'(entries) {
    const versions: string[] = [];
    for (let round = 0; round < 3; round++) {
      versions.push(await entries.put({ key: 'a' }), await entries.put({ key: 'a' }));
      await entries.write([{ key: 'a', value: null }]);
    }
    expect(new Set(versions).size).toBe(6);
  },

  async 'leaves the versions of other entries unchanged'(entries) {
    const version = await entries.put({ key: 'a' });
    await entries.write([{ key: 'b' }, { namespace: 'other', key: 'a' }]);
    await entries.write([{ namespace: 'other', key: 'a', value: null }]);
    expect((await entries.get('a'))?.version).toBe(version);
  },

  async 'writes only if the entry has the expected version'(entries) {
    const first = await entries.put({ key: 'a', ifVersion: null });
    const second = await entries.put({ key: 'a', value: 'two', ifVersion: first });
    for (const value of ['three', null]) {
      for (const ifVersion of [first, null])
        expect(await entries.commit([{ key: 'a', value, ifVersion }])).toEqual(CONFLICT);
    }
    expect(await entries.get('a')).toMatchObject({ value: 'two', version: second });
    await entries.write([{ key: 'a', value: null, ifVersion: second }]);
    for (const value of ['three', null]) {
      expect(await entries.commit([{ key: 'a', value, ifVersion: second }])).toEqual(CONFLICT);
    }
    await entries.write([{ key: 'a', value: null, ifVersion: null }]);
    expect(await entries.get('a')).toBeUndefined();
    await entries.put({ key: 'a', ifVersion: null });
  },

  async 'reports a conflict for a version that it did not issue'(entries) {
    const version = await entries.put({ key: 'a' });
    const similar = [`0${version}`, `+${version}`, `${version} `, `${version}.0`, `${version}x`];
    for (const ifVersion of [...similar, 'null', 'NaN', '-1', '9'.repeat(100), "'", '\u0000', '😀']) {
      expect(await entries.commit([{ key: 'a', ifVersion }]), ifVersion).toEqual(CONFLICT);
      expect(await entries.commit([{ key: 'unknown', ifVersion }]), ifVersion).toEqual(CONFLICT);
    }
  },

  async 'changes nothing if any write conflicts'(entries) {
    await entries.write(withKeys(['a', 'm', 'z']));
    const before = (await entries.list()).entries;
    const others = [{ key: 'a', value: 'two', dueAtMs: 1 }, { key: 'new' }, { key: 'z', value: null }];
    for (let position = 0; position <= others.length; position++) {
      const writes = [...others.slice(0, position), { key: 'm', ifVersion: null }, ...others.slice(position)];
      expect(await entries.commit([...writes, { namespace: 'other', key: 'a' }])).toEqual(CONFLICT);
    }
    expect((await entries.list()).entries).toEqual(before);
    expect((await entries.due()).entries).toEqual([]);
    expect(await entries.keys({ namespace: 'other' })).toEqual([]);
  },

  async 'accepts an essential commit'(entries) {
    await entries.write([{ key: 'a' }], { essential: true });
    expect(await entries.keys()).toEqual(['a']);
  },

  async 'lets one of several concurrent commits create, replace or delete an entry'(entries, fixture) {
    const created = await race((index) =>
      entries.commit([{ key: 'a', value: `${index}`, ifVersion: null, jobs: [JOB] }]),
    );
    const first = present(await entries.get('a'));
    expect(winners(created)).toEqual([Number(first.value)]);
    const write = { key: 'a', ifVersion: first.version, jobs: [JOB] };
    const replaced = await race((index) => entries.commit([{ ...write, value: `${index}` }]));
    const second = present(await entries.get('a'));
    expect(winners(replaced)).toEqual([Number(second.value)]);
    const deleted = await race(() => entries.commit([{ key: 'a', value: null, ifVersion: second.version }]));
    expect(winners(deleted)).toHaveLength(1);
    expect(await fixture.claimedIds()).toEqual([...first.jobIds, ...second.jobIds]);
  },

  async 'loses no update, and shows the cause of a conflict to the next read'(entries) {
    await race(async () => {
      for (let round = 0; round < 3; round++) await increment(entries, 'counter');
    });
    expect((await entries.get('counter'))?.value).toBe(String(3 * RACERS));
  },

  async 'applies concurrent commits that write the same entries in opposite orders'(entries) {
    const keys = numberedKeys(10);
    // The first round creates the entries, and the second replaces them.
    for (let round = 0; round < 2; round++) {
      const written = await race((index) =>
        entries.write((index % 2 === 0 ? keys : keys.toReversed()).map((key) => ({ key, value: `${index}` }))),
      );
      const { entries: stored } = await entries.list();
      expect(stored.map(({ value }) => value)).toEqual(keys.map(() => stored[0]?.value));
      expect(new Set(written.map((items, index) => items.at(index % 2 === 0 ? 0 : -1)?.version)).size).toBe(RACERS);
    }
  },

  async 'lets only one of two commits succeed if each requires the absence of what the other creates'(entries) {
    const claim = (own: string, other: string) =>
      entries.commit([
        { key: own, ifVersion: null },
        { key: other, value: null, ifVersion: null },
      ]);
    const pairs = await race((index) =>
      Promise.all([claim(`${index}a`, `${index}b`), claim(`${index}b`, `${index}a`)]),
    );
    expect(pairs.map((results) => winners(results).length)).toEqual(pairs.map(() => 1));
    expect(await entries.keys()).toHaveLength(RACERS);
  },

  async 'never shows part of a commit'(entries) {
    const keys = numberedKeys(20);
    for (let round = 0; round < 10; round++) {
      const writes = keys.map((key) => ({ key, value: round % 3 === 2 ? null : `${round}` }));
      const [, ...pages] = await Promise.all([
        entries.write(writes),
        entries.list({ count: true }),
        entries.list({ count: true }).then(() => entries.list({ count: true })),
      ]);
      for (const { entries: found, total } of pages) {
        expect(found.map(({ value }) => value)).toEqual(total === 0 ? [] : keys.map(() => found[0]?.value));
      }
    }
  },

  async 'ignores changes to its arguments after the call'(entries, fixture) {
    const job = { ...JOB, payload: 'before' };
    const write = { ...completed({ key: 'a' }), jobs: [job] };
    const writes = [write];
    const committed = entries.store.commit({ writes });
    writes.push({ ...write, key: 'b' });
    write.jobs.push(job);
    Object.assign(write, { key: 'c', value: 'two' });
    job.payload = 'after';
    await committed;
    expect((await entries.list()).entries).toMatchObject([{ key: 'a', value: 'one' }]);
    expect(await fixture.claim()).toMatchObject([{ payload: 'before' }]);
  },
});
