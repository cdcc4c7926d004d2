import { expect, it } from 'vitest';
import type { Manifest } from '../manifest.js';
import { gitPackageFindings } from './git-package.js';

const core = { name: '@holdfast/core', dependencies: { '@holdfast/contract': 'workspace:^', zod: 'catalog:' } };
const catalog = new Map([['zod', '4.0.0']]);

function messages(root: Omit<Manifest, 'name'>): string[] {
  const members = [{ folder: 'packages/core', manifest: core }];
  return gitPackageFindings({ name: 'root', ...root }, members, catalog).map(({ message }) => message);
}

it('accepts a root with the dependencies of the published packages', () => {
  expect(messages({ dependencies: { zod: '4.0.0' } })).toEqual([]);
});

it("requires the CLI's dependencies, except those that the application provides", () => {
  const dependencies = { '@nestjs/core': '^12', commander: '14.0.0', rxjs: '^7' };
  const cli = { folder: 'packages/cli', manifest: { name: 'holdfast', bin: { holdfast: 'bin.js' }, dependencies } };
  expect(gitPackageFindings({ name: 'root', peerDependencies: { rxjs: '^7' } }, [cli], catalog)).toMatchObject([
    { message: expect.stringContaining('"commander": "14.0.0"') },
  ]);
});

it('requires the version of the published packages', () => {
  const members = [{ folder: 'packages/core', manifest: { name: '@holdfast/core', version: '1.1.0' } }];
  const check = (version: string) => gitPackageFindings({ name: 'root', version }, members, catalog);
  expect(check('1.1.0-git')).toEqual([]);
  expect(check('1.0.0-git')).toMatchObject([{ message: 'must have the version 1.1.0-git' }]);
});

it('requires the public entry points of the package with the same name', () => {
  const exports = { '.': './index.js', './ai': './ai.js', './internal': './internal.js' };
  const members = [{ folder: 'packages/nestjs', manifest: { name: 'root', exports } }];
  expect(gitPackageFindings({ name: 'root', exports: { '.': './index.js' } }, members, catalog)).toMatchObject([
    { message: expect.stringContaining('must export ./ai') },
  ]);
});

it.each([
  [{}, '"zod": "4.0.0" in dependencies'],
  [{ dependencies: { zod: '3.0.0' } }, '"zod": "4.0.0" in dependencies'],
  [{ dependencies: { zod: '4.0.0', pg: '8.0.0' } }, 'pg, which no published package needs'],
  [{ dependencies: { zod: '4.0.0' }, devDependencies: { zod: 'catalog:' } }, '"zod": "4.0.0" in devDependencies'],
  [{ dependencies: { zod: '4.0.0' }, exports: { './log': { types: './log.d.ts' } } }, '{"*":{"log":["./log.d.ts"]}}'],
  [{ dependencies: { zod: '4.0.0' }, typesVersions: { '*': { log: ['./log.d.ts'] } } }, '"typesVersions": {"*":{}}'],
])('rejects %j', (root, message) => {
  expect(messages(root)).toEqual([expect.stringContaining(message)]);
});
