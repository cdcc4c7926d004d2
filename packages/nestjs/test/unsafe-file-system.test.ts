import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connectToLogStore, type LogStoreOptions, openLogStore } from '@holdfast/core';
import { Logger } from '@nestjs/common';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { HoldfastHealth } from '../src/index.js';
import { startApp } from './start-app.js';
import { temporaryDirectory } from './temporary-directory.js';

const ON_TMPFS = expect.stringMatching(/is on tmpfs.*acceptDataLoss/);
const SYSTEM_TMPDIR = tmpdir();
let directory: string;

beforeEach((context) => {
  context.skip(process.platform !== 'linux', 'file systems are recognized only on Linux');
  vi.stubEnv('NODE_ENV', 'production');
  vi.stubEnv('VITEST', undefined);
  directory = mkdtempSync('/dev/shm/holdfast-');
  // A deployed process creates a log on tmpfs only in the temporary directory.
  vi.stubEnv('TMPDIR', directory);
  context.onTestFinished(() => rmSync(directory, { recursive: true }));
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

async function open(options: Partial<LogStoreOptions> = {}) {
  const logged: string[] = [];
  const store = await openLogStore({
    directory,
    shared: true,
    logger: { warn: (line) => logged.push(line) },
    ...options,
  });
  onTestFinished(() => store.close());
  return { store, logged, reported: (await store.storage()).fileSystemWarning };
}

it("warns once in the application's log, and reports to a connected tool", async () => {
  const warn = vi.spyOn(Logger.prototype, 'warn');
  await startApp({}, { directory });
  expect(warn.mock.calls).toEqual([[ON_TMPFS]]);
  const tool = await connectToLogStore({ directory });
  onTestFinished(() => tool?.close());
  expect(await tool?.storage()).toMatchObject({ fileSystemWarning: ON_TMPFS });
});

it('warns in every store that shares the log, and still reports after a takeover', async () => {
  const [owner, peer] = [await open(), await open()];
  expect([owner.logged, peer.logged, peer.reported]).toEqual([[ON_TMPFS], [ON_TMPFS], ON_TMPFS]);
  await owner.store.close();
  expect(await peer.store.storage()).toMatchObject({ fileSystemWarning: ON_TMPFS });
});

it('checks a new directory behind a symbolic link', async () => {
  vi.stubEnv('TMPDIR', SYSTEM_TMPDIR);
  const link = join(temporaryDirectory(), 'data');
  vi.stubEnv('TMPDIR', directory);
  symlinkSync(directory, link);
  const { logged, reported } = await open({ directory: join(link, 'new', 'queue'), shared: false });
  expect([logged, reported]).toEqual([[ON_TMPFS], ON_TMPFS]);
});

it.for([
  ['production', true],
  ['development', false],
] as const)('is silent in %s with acceptDataLoss: %s', async ([environment, acceptDataLoss]) => {
  vi.stubEnv('NODE_ENV', environment);
  const { logged, reported } = await open({ acceptDataLoss });
  expect([logged, reported]).toEqual([[], undefined]);
});

it.for(['acceptDataLoss', 'logger'])('rejects an invalid %s', async (argument) => {
  await expect(open({ [argument]: 'yes' })).rejects.toMatchObject({ code: 'INVALID_ARGUMENT', argument });
});

describe('a directory in the working directory', () => {
  const REPLACED = expect.stringMatching(/is inside the working directory.*move the directory/);
  let home: string;

  beforeEach(async (context) => {
    // The temporary directory is more often on tmpfs than the checkout.
    home = mkdtempSync(join(import.meta.dirname, '../node_modules/.holdfast-'));
    context.onTestFinished(() => rmSync(home, { recursive: true }));
    vi.stubEnv('TMPDIR', home);
    const { reported } = await open({ directory: join(home, 'shared') });
    context.skip(reported !== undefined, 'the checkout is on a file system that has a warning of its own');
    mkdirSync(join(home, 'release'));
    symlinkSync(join(home, 'shared'), join(home, 'release', 'shared'));
    symlinkSync('.', join(home, 'release', 'itself'));
    vi.spyOn(process, 'cwd').mockReturnValue(join(home, 'release'));
  });

  it('is reported at the first boot, in the log and in the health report', async () => {
    const warn = vi.spyOn(Logger.prototype, 'warn');
    const { app } = await startApp({}, { directory: 'data/queue' });
    expect(warn.mock.calls).toEqual([[REPLACED]]);
    expect(await app.get(HoldfastHealth).check()).toMatchObject({ status: 'up', warnings: [REPLACED] });
  });

  it.for(['.', '..data', '../release/queue', 'itself/queue'])('is reported as %s', async (directory) => {
    expect(await open({ directory })).toMatchObject({ logged: [REPLACED], reported: REPLACED });
  });

  it.for([
    ['an absolute path', () => ({ directory: join(home, 'release', 'queue') })],
    ['a path that leaves it', () => ({ directory: '../queue' })],
    ['a link to a shared folder', () => ({ directory: 'shared/new/queue' })],
    ['acceptDataLoss', () => ({ directory: 'queue', acceptDataLoss: true })],
  ])('is not reported with %s', async ([, options]) => {
    const { store, logged, reported } = await open(options());
    expect([logged, reported, store.health().warnings]).toEqual([[], undefined, undefined]);
  });
});
