import { InvalidArgumentError, InvalidJobError } from '@holdfast/contract';
import { STORE_LIMITS as LIMITS } from '@holdfast/contract/internal';
import { expect } from 'vitest';
import { JOB, present, untyped } from '../../fixture.js';
import { BY, completed, entryTests, keysOf, NAMESPACE, numberedKeys, withKeys } from './entry-fixture.js';

const TOO_MANY_KEYS = numberedKeys(LIMITS.entriesMax + 1);
const VALID = completed({ key: 'valid', jobs: [JOB] });
const namespace = NAMESPACE;

const badQueries: readonly unknown[] = [
  undefined,
  { namespace },
  { namespace: '', keys: [] },
  { namespace: 'ä'.repeat(51), keys: [] },
  { namespace, keys: 'a' },
  { namespace, keys: [''] },
  { namespace, keys: TOO_MANY_KEYS },
  { namespace, keys: [], prefix: '' },
  { namespace, prefix: '' },
  { namespace, prefix: '', limit: 0 },
  { namespace, prefix: '', limit: LIMITS.entriesMax + 1 },
  { namespace, prefix: '\ud83d', limit: 1 },
  { namespace, prefix: '', limit: 1, after: 7 },
  { namespace, prefix: '', limit: 1, descending: 'yes' },
  { namespace, due: false, limit: 1 },
  { namespace, due: true, limit: 1.5 },
  { namespace, due: true, limit: 1, after: 'a' },
];

const badWrites: readonly object[] = [
  { namespace: '' },
  { namespace: 'n'.repeat(LIMITS.entryNamespaceBytesMax + 1) },
  { key: '' },
  { key: `${'ä'.repeat(LIMITS.entryKeyBytesMax / 2)}a` },
  { key: 'a\ud800' },
  { key: VALID.key },
  { value: undefined },
  { value: Uint8Array.of(1) },
  { value: '\udfff' },
  { value: 'v'.repeat(LIMITS.entryValueBytesMax + 1) },
  { value: null, dueAtMs: 1 },
  { value: null, jobs: [JOB] },
  { dueAtMs: -1 },
  { dueAtMs: 1.5 },
  { dueAtMs: LIMITS.runAtMsMax + 1 },
  { ifVersion: 1 },
  { jobs: JOB },
  { version: 'misspelled' },
];

const badCommits: readonly unknown[] = [
  undefined,
  { writes: [] },
  { writes: withKeys(TOO_MANY_KEYS).map(completed) },
  { writes: [VALID], cancel: { ids: ['x'], by: { actor: '' } } },
  { writes: [VALID], cancel: { ids: [1], by: BY } },
  { writes: [VALID], cancel: { ids: TOO_MANY_KEYS, by: BY } },
  { writes: [VALID], jobs: [JOB] },
  ...badWrites.map((bad) => ({ writes: [VALID, { ...completed({ key: 'a' }), ...bad }] })),
];

export const entryLimitRules = entryTests({
  async 'reject an invalid query'({ store }) {
    for (const [index, query] of badQueries.entries()) {
      await expect(store.entries(untyped(query)), `query ${index}`).rejects.toThrow(InvalidArgumentError);
    }
    for (const ids of [undefined, 'x', [1], TOO_MANY_KEYS]) {
      await expect(store.jobStates(untyped(ids))).rejects.toThrow(InvalidArgumentError);
    }
  },

  async 'reject an invalid commit, and store nothing of it'(entries, fixture) {
    const { store } = entries;
    for (const [index, commit] of badCommits.entries()) {
      await expect(store.commit(untyped(commit)), `commit ${index}`).rejects.toThrow(InvalidArgumentError);
    }
    expect(await entries.keys()).toEqual([]);
    expect(await fixture.store.queues()).toEqual([]);
  },

  async 'reject an invalid or deduplicated job, by its index in the commit'(entries, fixture) {
    for (const [field, bad] of Object.entries({ priority: -1, dedupe: { key: 'k' } })) {
      const writes = [VALID, { key: 'a', jobs: [JOB, { ...JOB, [field]: bad }] }];
      const error = await entries.commit(writes).catch((reason: unknown) => reason);
      expect(error).toBeInstanceOf(InvalidJobError);
      expect(error).toMatchObject({ index: 2, field, outcome: 'rejected' });
    }
    expect(await entries.keys()).toEqual([]);
    expect(await fixture.store.queues()).toEqual([]);
  },

  async 'allow the longest names and the latest due time'(entries) {
    const longNamespace = '😀'.repeat(LIMITS.entryNamespaceBytesMax / 4);
    // The characters vary, because a database may compress its index entries.
    const stem = Array.from({ length: 333 }, (_, index) => String.fromCodePoint(0x800 + ((index * 7919) % 0xc000)));
    const keys = ['a', 'b'].map((last) => stem.join('') + last);
    await entries.write(keys.map((key) => ({ namespace: longNamespace, key, dueAtMs: LIMITS.runAtMsMax })));
    expect(await entries.keys({ namespace: longNamespace })).toEqual(keys);
    expect(await entries.keys({ namespace: longNamespace, prefix: present(keys[0]) })).toEqual([keys[0]]);
    expect(await entries.keys({ namespace: longNamespace, after: present(keys[0]) })).toEqual([keys[1]]);
    const page = await entries.store.entries({ namespace: longNamespace, due: true, limit: 1 });
    expect(page.nextDueAtMs).toBe(LIMITS.runAtMsMax);
  },

  async 'allow 1,000 writes, keys, jobs and cancellations in a call'(entries) {
    const keys = numberedKeys(LIMITS.entriesMax);
    const written = await entries.write(keys.map((key) => ({ key, dueAtMs: 1, ifVersion: null, jobs: [JOB] })));
    const byKey = await entries.store.entries({ namespace, keys });
    for (const page of [byKey, await entries.list(), await entries.due()]) {
      expect([keysOf(page), page.more]).toEqual([keys, false]);
    }
    expect(byKey.entries.map(({ version, jobIds }) => ({ version, jobIds }))).toEqual(written);
    const ids = written.flatMap(({ jobIds }) => jobIds);
    expect(await entries.store.jobStates(ids)).toEqual(keys.map(() => 'ready'));
    const deletions = byKey.entries.map(({ key, version }) => ({ key, value: null, ifVersion: version }));
    await entries.write(deletions, { cancel: { ids, by: BY } });
    expect(await entries.keys()).toEqual([]);
    expect(await entries.store.jobStates(ids)).toEqual(keys.map(() => 'cancelled'));
  },

  async 'allow 1,000 jobs in one write'(entries) {
    const [written] = await entries.write([{ key: 'a', jobs: numberedKeys(LIMITS.entriesMax).map(() => JOB) }]);
    expect(new Set(written?.jobIds).size).toBe(LIMITS.entriesMax);
    expect((await entries.get('a'))?.jobIds).toEqual(written?.jobIds);
  },

  async 'allow 16 MiB in a commit, and end a page at 8 MiB'(entries) {
    // Two bytes for each character, so that a store that counts characters returns too much.
    const value = 'ä'.repeat(LIMITS.entryValueBytesMax / 2);
    const keys = numberedKeys(LIMITS.commitBytesMax / LIMITS.entryValueBytesMax);
    const writes = keys.map((key) => ({ key, value, dueAtMs: 1 }));
    await expect(entries.commit([...writes, { key: 'more', value: 'x' }])).rejects.toThrow(InvalidArgumentError);
    await entries.write(writes);
    const fitting = LIMITS.entryPageBytesMax / LIMITS.entryValueBytesMax;
    const first = await entries.due();
    expect([keysOf(first), first.more]).toEqual([keys.slice(0, fitting), true]);
    expect(first.entries.every((entry) => entry.value === value)).toBe(true);
    const byKey = await entries.store.entries({ namespace, keys: keys.toReversed() });
    expect([keysOf(byKey), byKey.more]).toEqual([keys.toReversed().slice(0, fitting), true]);
    const rest = await entries.list({ after: present(keys.at(-fitting - 2)) });
    expect([keysOf(rest), rest.more]).toEqual([keys.slice(-fitting - 1, -1), true]);
  },
});
