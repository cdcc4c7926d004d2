import { join } from 'node:path';
import { type LogStore, openLogStore } from '@holdfast/core';
import { describe, expect, it } from 'vitest';
import { flipByte, holdfast, jsonLines, scratchDirectory, segmentsOf } from './harness/cli.js';
import { createSampleEntries, entriesOf } from './harness/sample-entries.js';

async function using<Result>(directory: string, work: (store: LogStore) => Promise<Result>): Promise<Result> {
  const store = await openLogStore({ directory });
  return work(store).finally(() => store.close());
}

/** A closed log with one commit for each write. */
async function logWith(...writes: [key: string, value: string | null][]): Promise<string> {
  const directory = scratchDirectory();
  await using(directory, async (store) => {
    for (const [key, value] of writes) await store.commit({ writes: [{ namespace: 'app', key, value }] });
    await store.enqueue([{ queue: 'mail', name: 'send', payload: '1' }]);
  });
  return directory;
}

async function dumped(directory: string, ...flags: string[]) {
  return jsonLines((await holdfast(['dump', directory, ...flags])).out);
}

async function hasFeatureBit(directory: string): Promise<boolean> {
  return (await dumped(directory)).some(({ incompatibleFeatures }) => (incompatibleFeatures & 1) === 1);
}

/** Damages the last record for a key. */
async function damage(directory: string, key: string): Promise<void> {
  const { segment, offset } = (await dumped(directory)).findLast((line) => line.key === key)!;
  const file = segmentsOf(directory).find((path) => path.endsWith(`0${segment}.segment`))!;
  flipByte(file, Number(offset) + 14);
}

it('verify counts entries, and dump prints them', async () => {
  const directory = scratchDirectory();
  await using(directory, createSampleEntries);
  expect(JSON.parse((await holdfast(['verify', directory, '--json'])).out)).toMatchObject({ entries: 8 });
  expect((await holdfast(['verify', directory])).out).toContain('Entries (such as schedules): 8\n');

  const entries = (await dumped(directory)).filter(({ name }) => name === 'ENTRY');
  const first = { namespace: 'app', key: 'rewritten', value: 'first', dueAtMs: 5, items: [{ id: 1 }] };
  expect([entries.at(0), entries.at(-1)]).toMatchObject([first, { key: 'deleted', deleted: true }]);
  const ofJob = await dumped(directory, '--job', '1', '--no-payload');
  expect(ofJob).toMatchObject([{ name: 'ENQUEUE' }, { name: 'ENTRY', key: 'rewritten', valueBytes: 5 }]);
  expect(ofJob[1]).not.toHaveProperty('value');
});

describe.each([
  ['snapshot', (from: string, to: string) => ['snapshot', from, to]],
  ['repair', (from: string, to: string) => ['repair', from, '--to', to]],
])('%s', (_, words) => {
  it('keeps every entry', async () => {
    const [directory, target] = [scratchDirectory(), scratchDirectory()];
    await using(directory, createSampleEntries);
    expect(await holdfast(words(directory, target))).toMatchObject({ code: 0, err: '' });
    expect(await hasFeatureBit(target)).toBe(true);
    expect(await using(target, entriesOf)).toEqual(await using(directory, entriesOf));
  });

  it('does not set the feature bit for a log without entries', async () => {
    const target = scratchDirectory();
    expect((await holdfast(words(await logWith(), target))).code).toBe(0);
    expect(await hasFeatureBit(target)).toBe(false);
  });
});

describe('repair', () => {
  it('clears the feature bit if all entries were deleted', async () => {
    const target = scratchDirectory();
    expect((await holdfast(['repair', await logWith(['a', '1'], ['a', null]), '--to', target])).code).toBe(0);
    expect(await hasFeatureBit(target)).toBe(false);
  });

  it('keeps the last intact write of each entry, and lists those that a lost record may have changed', async () => {
    const directory = await logWith(
      ['deleted before', '1'],
      ['deleted after', '1'],
      ['rewritten after', '1'],
      ['reverts', '1'],
      ['returns', '1'],
      ['deleted before', null],
      ['reverts', '2'],
      ['returns', null],
      ['lost', '1'],
      ['deleted after', null],
      ['rewritten after', '2'],
    );
    for (const key of ['lost', 'returns', 'reverts']) await damage(directory, key);
    const target = join(scratchDirectory(), 'copy');

    const preview = await holdfast(['repair', directory, '--to', target, '--dry-run']);
    expect(preview.out).toContain('before the damage) (2):\n  "reverts" in app\n  "returns" in app\n');
    expect(preview.out).toContain('a schedule may run a tick again');
    const { code, out } = await holdfast(['repair', directory, '--to', target, '--json']);
    expect([code, JSON.parse(out)]).toMatchObject([
      1,
      { entriesKept: 3, entriesMayBeOutdated: [{ namespace: 'app', key: 'reverts' }, { key: 'returns' }] },
    ]);
    expect(await using(target, entriesOf)).toMatchObject([
      { key: 'returns', value: '1' },
      { key: 'reverts', value: '1' },
      { key: 'rewritten after', value: '2' },
    ]);
  });

  it('warns about schedules even if no entry survived', async () => {
    const directory = await logWith(['lost', '1']);
    await damage(directory, 'lost');
    const { out } = await holdfast(['repair', directory, '--to', scratchDirectory()]);
    expect(out).toContain('a schedule may run a tick again, be missing');
  });
});
