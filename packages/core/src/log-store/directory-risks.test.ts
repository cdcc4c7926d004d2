import { spawnSync } from 'node:child_process';
import fs, { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { openLogStore } from '@holdfast/core';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { scratchDirectory } from '../../test/log-store/thread/scratch-directory.js';
import { reasonNotToCreateLog } from './directory-risks.js';
import { NodeFileSystem } from './log/node-file-system.js';

const TYPES = {
  overlayfs: 0x794c7630n,
  aufs: 0x61756673n,
  tmpfs: 0x01021994n,
  ramfs: 0x858458f6n,
  NFS: 0x6969n,
  ext4: 0xef53n,
};
let root: string;

beforeEach((context) => {
  context.skip(process.platform !== 'linux', 'file systems are recognized only on Linux');
  root = scratchDirectory();
  mkdirSync(join(root, 'tmp'));
  vi.stubEnv('TMPDIR', join(root, 'tmp'));
  for (const name of ['VITEST', 'CI']) vi.stubEnv(name, undefined);
  vi.stubEnv('NODE_ENV', 'production');
});

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

/** Affects this thread only, so the engine still sees the real disk. */
function pretend(name: keyof typeof TYPES): void {
  vi.spyOn(fs, 'statfsSync').mockReturnValue({ type: TYPES[name] } as never);
  syncBuiltinESMExports();
}

/** The tests may have been started from a shell, which would make this process local. */
function hideShell(): void {
  const { readFileSync } = fs;
  vi.spyOn(fs, 'readFileSync').mockImplementation((path, options) =>
    path === '/proc/self/stat' ? '1 (node) S 0 1 1 0' : readFileSync(path, options),
  );
}

it.each([
  ['development', []],
  [undefined, ['overlayfs', 'aufs']],
  ['staging', ['overlayfs', 'aufs', 'tmpfs', 'ramfs']],
])('with NODE_ENV=%s, creates no log on %j', (environment, expected) => {
  vi.stubEnv('NODE_ENV', environment);
  hideShell();
  const rejected = Object.keys(TYPES).filter((name) => {
    pretend(name);
    return reasonNotToCreateLog(new NodeFileSystem(), join(root, 'queue')) !== undefined;
  });
  expect(rejected).toEqual(expected);
});

it('names the facts, the fixes and the override, and neither writes nor restores a file', async () => {
  const backup = { to: scratchDirectory(), restoreIfEmpty: true };
  await (await openLogStore({ directory: join(root, 'old'), backup: { to: backup.to }, acceptDataLoss: true })).close();
  pretend('overlayfs');
  await expect(openLogStore({ directory: join(root, 'data/queue'), shared: true, backup })).rejects.toMatchObject({
    code: 'STORE_OPEN_FAILED',
    message: expect.stringMatching(/overlayfs.*"production".*QUEUE_DIRECTORY.*NODE_ENV=development.*acceptDataLoss/),
  });
  expect(existsSync(join(root, 'data'))).toBe(false);
});

it('creates a log with acceptDataLoss or in the temporary directory, and opens an existing one with a warning', async () => {
  pretend('overlayfs');
  const logger = { warn: vi.fn() };
  for (const [path, acceptDataLoss] of [
    ['queue', true],
    ['queue', false],
    ['tmp/queue', false],
  ] as const) {
    await (await openLogStore({ directory: join(root, path), acceptDataLoss, logger })).close();
  }
  expect(logger.warn.mock.calls).toEqual(
    ['queue', 'tmp/queue'].map((path) => [expect.stringContaining(`${path} is on overlayfs`)]),
  );
});

it('tells a real container layer from a volume that is mounted in it', (context) => {
  for (const name of ['image/volume', 'layer', 'work', 'app', 'disk']) mkdirSync(join(root, name), { recursive: true });
  const mounts =
    'mount -t overlay overlay -o lowerdir=image,upperdir=layer,workdir=work app && mount --bind disk app/volume';
  const inContainer = (...command: string[]) =>
    spawnSync('unshare', ['--mount', 'sh', '-c', `${mounts} && cd app && exec "$@"`, 'sh', ...command], {
      cwd: root,
      encoding: 'utf8',
    });
  const isOrdinaryDisk = reasonNotToCreateLog(new NodeFileSystem(), root) === undefined;
  context.skip(!isOrdinaryDisk || inContainer('true').status !== 0, 'it needs root, unshare and an ordinary disk');
  const program = `
    const { openLogStore } = await import('${new URL('../../dist/index.js', import.meta.url)}');
    for (const directory of ['queue', 'volume/new/queue'])
      console.log(await openLogStore({ directory }).then((store) => store.close().then(() => 'created'), (error) => error.code));`;
  expect(inContainer(process.execPath, '--input-type=module', '--eval', program).stdout).toBe(
    'STORE_OPEN_FAILED\ncreated\n',
  );
  expect(readdirSync(join(root, 'layer'))).toEqual([]);
});
