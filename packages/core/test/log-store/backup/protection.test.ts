import {
  closeSync,
  cpSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeSync,
} from 'node:fs';
import { inspect } from 'node:util';
import { BackupError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { add, backupFixture, claim, copied, problemOf, WITHIN } from './backup-fixture.js';

it('lets no empty, stale, foreign or rewound directory change the backup', async () => {
  const { open, path } = backupFixture();
  await (await open('foreign', null)).close();
  await (await open('log')).close();
  for (const name of ['stale', 'rewound']) cpSync(path('log'), path(name), { recursive: true });
  const store = await open('log');
  await add(store, 'send').then(() => store.close());
  cpSync(path('log/backup'), path('rewound/backup'), { recursive: true });
  const head = readFileSync(path('target/head'));
  const problems = { empty: 'has no log', stale: 'another copy', foreign: 'another store', rewound: 'is newer' };
  for (const [name, problem] of Object.entries(problems)) {
    const error = await open(name).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(BackupError);
    expect(error).toMatchObject({ code: 'BACKUP_CONFLICT', message: expect.stringContaining(problem) });
  }
  expect(readFileSync(path('target/head'))).toEqual(head);
});

it('rejects a second machine while the first runs', async () => {
  const { open, restore, path } = backupFixture();
  const first = await open('first', { intervalMs: 50 });
  await expect(open('empty', { restoreIfEmpty: true })).rejects.toThrow('is still running');
  await restore('restored');
  await expect(open('restored')).rejects.toMatchObject({ code: 'BACKUP_CONFLICT' });
  cpSync(path('first'), path('copied'), { recursive: true });
  await expect(open('copied')).rejects.toMatchObject({ code: 'BACKUP_CONFLICT' });
  await copied(first);
});

it('keeps a machine that was cut off and replaced from overwriting anything', async () => {
  const { open, path, to, backedUp, warnings } = backupFixture();
  symlinkSync(to, path('mount'));
  const old = await open('old', { to: path('mount') });
  rmSync(path('mount'));
  await expect.poll(() => problemOf(old), WITHIN).toContain('cannot be reached');
  const next = await open('new', { restoreIfEmpty: true });
  await add(next, 'new').then(() => next.close());
  symlinkSync(to, path('mount'));
  await add(old, 'old');
  await expect.poll(() => problemOf(old), WITHIN).toContain('another copy');
  await expect.poll(() => warnings.join()).toContain('another copy');
  await old.close();
  expect(await backedUp()).toEqual(['new']);
});

it('works through an outage, reports it in every process, and catches up', async () => {
  const { open, path, to, backedUp, warnings } = backupFixture();
  const before = await open('log');
  renameSync(to, path('away'));
  await before.close();
  await expect(open('new')).rejects.toMatchObject({ code: 'BACKUP_UNREACHABLE' });
  const stores = [await open('log', {}, { shared: true }), await open('log', {}, { shared: true })];
  await add(stores[0], 'send');
  for (const store of stores) await expect.poll(() => problemOf(store), WITHIN).toContain('mount its disk');
  expect(warnings.join()).toMatch(/may lack the latest changes.*opens anyway.*"backup" has failed/);
  expect(existsSync(to)).toBe(false);
  renameSync(path('away'), to);
  for (const store of stores) await expect.poll(() => problemOf(store), WITHIN).toBe('');
  await copied(stores[0]);
  expect(await backedUp()).toEqual(['send']);
});

it('keeps the last good copy of a log that becomes corrupt', async () => {
  const { open, path, backedUp } = backupFixture();
  const store = await open('log');
  for (const name of ['one', 'two']) await add(store, name, 1000);
  await copied(store);
  const file = openSync(path('log/0000000001.segment'), 'r+');
  writeSync(file, 'noise', 800);
  closeSync(file);
  await expect.poll(() => problemOf(store), WITHIN).toContain('checksum');
  expect(await backedUp()).toEqual(['one', 'two']);
});

it('prunes old states from a directory, and keeps old jobs', async () => {
  const { open, path, backedUp } = backupFixture();
  const store = await open('log', { keepMs: 1000 }, { retention: { completed: { count: 0 } } });
  await add(store, 'old', 40_000).then(() => copied(store));
  const startMs = Date.now();
  for (let count = 0; count < 30; count++) await add(store, 'garbage', 70_000, 'other');
  await copied(store);
  await store.ack(await claim(store, 'other'));
  const extents = () => readdirSync(path('target/data'));
  const segments = () => readdirSync(path('log')).filter((name) => name.endsWith('.segment'));
  // Compaction bounds the log's size. The number of files depends on timing, because a rotation can leave an empty one.
  await expect.poll(async () => (await store.storage()).bytes, WITHIN).toBeLessThan(2 * 40_000 + 3 * 65_536);
  await expect.poll(() => extents().length - segments().length, WITHIN).toBeLessThanOrEqual(0);
  await expect(backedUp(startMs)).rejects.toThrow('reaches back only to');
  expect(await backedUp()).toEqual(['old']);
  expect(store.health().backup.oldestAtMs).toBeGreaterThan(startMs);
});

it('replaces a deleted extent at the next start, and warns a process that omits the option', async () => {
  const { open, path, backedUp, warnings } = backupFixture();
  const store = await open('log', { intervalMs: 500 });
  await add(store, 'old', 40_000)
    .then(() => copied(store))
    .then(() => store.close());
  rmSync(path('target/data'), { recursive: true });
  await (await open('log', null)).close();
  await open('log', { intervalMs: 500 });
  await expect.poll(() => backedUp(), WITHIN).toEqual(['old']);
  await expect
    .poll(() => warnings, WITHIN)
    .toEqual([expect.stringContaining('not backed up'), expect.stringContaining('uploaded again')]);
});

it('does not join an empty store that a process without the option has created', async () => {
  const { open } = backupFixture();
  await (await open('lost')).close();
  await open('new', null, { shared: true });
  await expect(open('new', { restoreIfEmpty: true }, { shared: true })).rejects.toThrow('another store');
});

it('changes its target in a rolling deployment', async () => {
  const { open, path, backedUp } = backupFixture();
  mkdirSync(path('next'));
  const old = await open('log', {}, { shared: true });
  const next = await open('log', { to: path('next') }, { shared: true });
  await add(old, 'one').then(() => old.close());
  await add(next, 'two').then(() => next.close());
  expect([await backedUp(), await backedUp(undefined, path('next'))]).toEqual([['one'], ['one', 'two']]);
});

it('rejects bad settings before it writes anything, and quotes no secret', async () => {
  const { open, path } = backupFixture();
  const targets = [
    undefined,
    '',
    path('log/copy'),
    's3://key:swordfish@bucket',
    's3://bucket?secret=swordfish',
    'ftp://swordfish',
    's3://bucket?endpoint=swordfish',
    's3://bucket/../swordfish',
  ];
  for (const backup of [
    ...targets.map((to) => ({ to })),
    { intervalMs: 1 },
    { keepMS: 5000 },
    { restoreIfEmpty: 'no' },
  ]) {
    const error = await open('log', backup).catch((thrown) => thrown);
    expect(error.code, inspect(backup)).toBe('INVALID_ARGUMENT');
    expect(inspect(error)).not.toContain('swordfish');
  }
  expect(existsSync(path('log'))).toBe(false);
  await (await open('log', null)).close();
  await expect(open('log', { to: path('misspelled') })).rejects.toThrow('Create the directory');
});
