import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { root } from '../../scripts/command.mjs';
import { saveDependencies } from '../../scripts/install-into/application.mjs';
import { lockfileFolderOf, packageManagerOf } from '../../scripts/install-into/package-manager.mjs';
import { omittedParts, packagesWithout } from '../../scripts/install-into/selection.mjs';
import { copyInstruction } from '../../scripts/install-into/tarballs.mjs';

const TARBALL = 'file:vendor/holdfast/holdfast-0.0.0-0123abcd.tgz';

type Files = Record<string, string>;

function folderWith(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-install-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

describe('install-into', () => {
  it.each<[string, string[], Files]>([
    ['Usage:', [], {}],
    ['Usage:', ['my', 'app'], {}],
    ['Usage:', ['.', '--omit'], {}],
    ["Cannot omit 'core'", ['.', '--omit', 'cli,core'], { 'package.json': '{}' }],
    ['missing does not exist', ['missing'], {}],
    ['is not a folder with a package.json', ['.'], {}],
    ['is not a folder with a package.json', ['package.json'], { 'package.json': '{}' }],
    ['is part of the Holdfast clone', [root], {}],
    ['is part of the Holdfast clone', [join(root, 'examples', 'quick-start')], {}],
    ['package.json (SyntaxError', ['.'], { 'package.json': '{' }],
    ['uses NestJS 9', ['.'], { 'package.json': '{ "dependencies": { "@nestjs/core": "^9.4.0" } }' }],
    ['has files of npm and yarn', ['.'], { 'package.json': '{}', 'package-lock.json': '', 'yarn.lock': '' }],
    ['uses bun, which is not supported', ['.'], { 'package.json': '{}', 'bun.lock': '' }],
    ['`yarn --version` failed', ['.'], { 'package.json': '{}', 'yarn.lock': '' }],
  ])('fails with "%s" before it builds or writes anything', (message, args, files) => {
    const folder = folderWith(files);
    const script = join(root, 'scripts', 'install-into', 'main.mjs');
    const result = spawnSync(process.execPath, [script, ...args], { env: { INIT_CWD: folder }, encoding: 'utf8' });
    expect(result).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining(message) });
    expect(result.stderr).not.toContain('    at ');
    expect(readdirSync(folder).sort()).toEqual(Object.keys(files).sort());
  });

  it.each<[string, Files]>([
    ['npm', {}],
    ['pnpm', { 'apps/api/pnpm-lock.yaml': '' }],
    ['yarn', { 'apps/api/package.json': '{ "packageManager": "yarn@4.9.0" }', 'apps/api/package-lock.json': '' }],
    ['pnpm', { 'pnpm-workspace.yaml': '' }],
    ['yarn', { 'package.json': '{ "workspaces": ["apps/*"] }', 'yarn.lock': '' }],
    ['npm', { 'package.json': '{}', 'yarn.lock': '' }],
  ])('chooses %s for apps/api given %j', (name, files) => {
    expect(packageManagerOf(join(folderWith({ 'apps/api/package.json': '{}', ...files }), 'apps', 'api'))).toBe(name);
  });

  it.each<[string, string, Files]>([
    ['api', 'COPY vendor/holdfast vendor/holdfast', {}],
    ['api', 'COPY vendor/holdfast vendor/holdfast', { 'pnpm-workspace.yaml': '', 'api/package-lock.json': '' }],
    ['apps/api', 'COPY apps/api/vendor/holdfast apps/api/vendor/holdfast', { 'pnpm-workspace.yaml': '' }],
    ['my api', 'COPY ["my api/vendor/holdfast","my api/vendor/holdfast"]', { 'package.json': '{"workspaces":["*"]}' }],
  ])('gives %s the Dockerfile line %s given %j', (path, line, files) => {
    const folder = join(folderWith(files), path);
    expect(copyInstruction(lockfileFolderOf(folder), folder)).toBe(line);
  });

  it.each<[string[] | undefined, Record<string, string>, string[]]>([
    [undefined, {}, []],
    [undefined, { '@holdfast/nestjs': 'git+file:///holdfast' }, []],
    [undefined, { '@holdfast/nestjs': TARBALL, holdfast: TARBALL }, ['postgres', 'mysql', 'gateway']],
    [undefined, { '@holdfast/client': TARBALL, vite: '^8.0.0' }, ['server']],
    [['none'], { '@holdfast/nestjs': TARBALL }, []],
    [['mysql,cli', 'gateway'], {}, ['mysql', 'cli', 'gateway']],
  ])('with --omit %j and the dependencies %j, omits %j', (omit, installed, parts) => {
    expect(omittedParts(omit, installed)).toEqual(parts);
  });

  it('omits a shared package only with the last part that needs it', () => {
    const stores = (...omitted: string[]) =>
      packagesWithout(omitted)
        .map(({ manifest }) => manifest.name)
        .filter((name) => name.includes('store'));
    expect(stores('mysql')).toEqual(['@holdfast/sql-store', '@holdfast/store-postgres']);
    expect(stores('mysql', 'postgres')).toEqual([]);
  });

  it('always installs the browser client, and nothing else without the server', () => {
    const names = (...omitted: string[]) => packagesWithout(omitted).map(({ manifest }) => manifest.name);
    expect(names('postgres', 'mysql', 'gateway', 'cli')).toContain('@holdfast/client');
    expect(names('server')).toEqual(['@holdfast/client']);
  });

  it('replaces earlier dependencies, and keeps the rest of package.json and its format', () => {
    const format = (manifest: object) => `${JSON.stringify(manifest, null, '\t')}\n`.replaceAll('\n', '\r\n');
    const before = {
      dependencies: { b: 'old', c: '1', omitted: TARBALL },
      devDependencies: { a: 'old', d: '1' },
      jest: {},
    };
    const folder = folderWith({ 'package.json': format(before) });
    saveDependencies(folder, { a: 'new', b: 'new' });
    expect(readFileSync(join(folder, 'package.json'), 'utf8')).toBe(
      format({ dependencies: { a: 'new', b: 'new', c: '1' }, devDependencies: { d: '1' }, jest: {} }),
    );
  });
});
