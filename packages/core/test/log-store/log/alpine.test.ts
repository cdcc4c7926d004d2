import { spawnSync } from 'node:child_process';
import { closeSync, existsSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { machine, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { tryLockFile } from '../../../src/log-store/log/locking/file-lock.js';
import { loadTryLock } from '../../../src/log-store/log/native-addons.js';

const require = createRequire(import.meta.url);
const MUSL_LOADER = `/lib/ld-musl-${machine()}.so.1`;

/** The package's entry point fails as it does where /etc/alpine-release exists. */
const requireOnAlpine = Object.assign((id: string) => {
  if (id !== 'fs-native-extensions') return require(id);
  throw Object.assign(new Error("Cannot find addon '.'"), { code: 'ADDON_NOT_FOUND' });
}, require);

it('takes the same locks on Alpine as on other Linux systems', (context) => {
  context.skip(process.platform !== 'linux', 'needs the Linux binary of the lock addon');
  const directory = mkdtempSync(join(tmpdir(), 'holdfast-alpine-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const open = () => openSync(join(directory, 'lock'), 'a+');
  const [owner, reader, other] = [open(), open(), open()];
  const tryLock = loadTryLock(requireOnAlpine);

  expect(tryLock(owner, 0, 0, { shared: false })).toBe(true);
  expect(tryLockFile(other, 'shared')).toBe(false);
  expect(tryLock(reader, 0, 0, { shared: true })).toBe(false);
  closeSync(owner);

  expect(tryLock(reader, 0, 0, { shared: true })).toBe(true);
  expect(tryLockFile(other, 'exclusive')).toBe(false);
  expect(tryLockFile(other, 'shared')).toBe(true);
  closeSync(reader);
  closeSync(other);
  expect(() => tryLock(-1, 0, 0, { shared: false })).toThrow(expect.objectContaining({ code: 'EBADF' }));
});

it('finds every import of the lock addon in musl or Node', (context) => {
  context.skip(!existsSync(MUSL_LOADER), `needs ${MUSL_LOADER} (on Debian: apt-get install musl)`);
  const binary = require.resolve(`fs-native-extensions/prebuilds/linux-${process.arch}/fs-native-extensions.node`);
  const problems = spawnSync(MUSL_LOADER, ['--list', binary], { encoding: 'utf8' }).stderr.trim().split('\n');
  const providedByNode = /: (?:napi|uv)_\w+: symbol not found$/;
  expect(problems.filter((line) => !providedByNode.test(line))).toEqual([]);
});
