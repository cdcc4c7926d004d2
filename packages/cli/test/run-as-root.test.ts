import { chmodSync, chownSync, lstatSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { openLogStore } from '@holdfast/core';
import { beforeEach, expect, it, vi } from 'vitest';
import { holdfast, scratchDirectory } from './harness/cli.js';

const USER = 65_534;
const JOB = { queue: 'mail', name: 'send', payload: 'x'.repeat(40_000) };

beforeEach((context) => context.skip(process.geteuid?.() !== 0, 'not running as root'));

function userDirectory(): string {
  const directory = scratchDirectory();
  chownSync(directory, USER, USER);
  return directory;
}

function withUserLock(directory: string): string {
  writeFileSync(join(directory, 'lock'), '');
  chownSync(join(directory, 'lock'), USER, USER);
  return directory;
}

function ownedByRoot(directory: string): string[] {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  const paths = [directory, ...entries.map(({ parentPath, name }) => join(parentPath, name))];
  return paths.filter((path) => lstatSync(path, { bigint: true }).uid === 0n);
}

it.each([
  ["the user's directory", userDirectory],
  ["a new directory inside the user's", () => join(userDirectory(), 'data', 'x'.repeat(100))],
  ["a volume of root's that the user has opened", () => withUserLock(scratchDirectory())],
])('gives the user all that a script creates in %s', async (_, make) => {
  const directory = make();
  const inside = () => ownedByRoot(directory).filter((path) => path !== directory);
  const store = await openLogStore({ directory, shared: true, segmentBytes: 64 * 1024 });
  try {
    for (let count = 0; count < 4; count++) await store.enqueue([JOB]);
    expect(readdirSync(join(directory, 'processes'))).toContain('socket');
    await vi.waitFor(() => expect(inside()).toEqual([]));
  } finally {
    await store.close();
  }
  expect(inside()).toEqual([]);
});

it('gives the user all that commands create, including copies of the log', async () => {
  const directory = userDirectory();
  await (await openLogStore({ directory })).close();
  const [backup, repaired] = [join(scratchDirectory(), 'backup'), join(scratchDirectory(), 'repaired')];
  for (const words of [
    ['enqueue', directory, 'mail', 'send', '{}'],
    ['snapshot', directory, backup],
    ['repair', directory, '--to', repaired],
    ['skip-ids', directory],
  ]) {
    expect(await holdfast(words)).toMatchObject({ code: 0 });
  }
  expect([directory, backup, repaired].flatMap(ownedByRoot)).toEqual([]);
});

it.each([0, USER - 1])("gives a snapshot to the log's user, in a directory of user %i", async (uid) => {
  const [directory, parent] = [userDirectory(), scratchDirectory()];
  chownSync(parent, uid, uid);
  const store = await openLogStore({ directory });
  try {
    await store.enqueue([JOB]);
    await store.snapshot(join(parent, 'by-store'));
    await expect(store.snapshot(parent)).rejects.toThrow('not empty');
  } finally {
    await store.close();
  }
  expect(await holdfast(['snapshot', directory, join(parent, 'by-command')])).toMatchObject({ code: 0 });
  const names = readdirSync(parent, { recursive: true, encoding: 'utf8' });
  expect(new Set(names.map((name) => lstatSync(join(parent, name)).uid))).toEqual(new Set([USER]));
  expect(lstatSync(parent).uid).toBe(uid);
});

it("ignores another user's lock file in a public directory", async () => {
  const parent = withUserLock(scratchDirectory());
  chmodSync(parent, 0o1777);
  await (await openLogStore({ directory: join(parent, 'log') })).close();
  expect(lstatSync(join(parent, 'log')).uid).toBe(0);
});
