import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { root } from '../../scripts/command.mjs';
import { saveDependencies } from '../../scripts/install-into/application.mjs';
import { packageManagerOf } from '../../scripts/install-into/package-manager.mjs';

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
    ['missing does not exist', ['missing'], {}],
    ['is not a folder with a package.json', ['.'], {}],
    ['is not a folder with a package.json', ['package.json'], { 'package.json': '{}' }],
    ['is part of the Holdfast clone', [root], {}],
    ['is part of the Holdfast clone', [join(root, 'examples', 'quick-start')], {}],
    ['package.json (SyntaxError', ['.'], { 'package.json': '{' }],
    ['uses NestJS 10', ['.'], { 'package.json': '{ "dependencies": { "@nestjs/core": "^10.4.0" } }' }],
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

  it('replaces earlier dependencies, and keeps the rest of package.json and its format', () => {
    const format = (manifest: object) => `${JSON.stringify(manifest, null, '\t')}\n`.replaceAll('\n', '\r\n');
    const before = { dependencies: { b: 'old', c: '1' }, devDependencies: { a: 'old', d: '1' }, jest: {} };
    const folder = folderWith({ 'package.json': format(before) });
    saveDependencies(folder, { a: 'new', b: 'new' });
    expect(readFileSync(join(folder, 'package.json'), 'utf8')).toBe(
      format({ dependencies: { a: 'new', b: 'new', c: '1' }, devDependencies: { d: '1' }, jest: {} }),
    );
  });
});
