import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readManifest } from '../../scripts/published-packages.mjs';
import { setVersion } from '../../scripts/set-version.mjs';

const MANIFESTS = {
  '.': { name: '@holdfast/nestjs', version: '1.2.3-git', private: true },
  'packages/core': { name: '@holdfast/core', version: '1.2.3' },
  'apps/demo': { name: '@holdfast/demo', version: '0.1.0', private: true },
  'examples/mail': { name: 'mail', dependencies: { '@holdfast/core': '^1.2.3', pg: '^8.0.0' } },
};

function workspaceWith(changelog: string): string {
  const workspace = mkdtempSync(join(tmpdir(), 'holdfast-version-'));
  onTestFinished(() => rmSync(workspace, { recursive: true }));
  for (const [folder, manifest] of Object.entries(MANIFESTS)) {
    mkdirSync(join(workspace, folder), { recursive: true });
    writeFileSync(join(workspace, folder, 'package.json'), JSON.stringify(manifest));
  }
  writeFileSync(join(workspace, 'CHANGELOG.md'), changelog);
  return workspace;
}

it('sets the version in the root, the published packages, the examples and the changelog', () => {
  const workspace = workspaceWith('## Unreleased\n\n- Faster.\n\n## 1.2.3\n');
  setVersion(workspace, '1.3.0');
  expect(Object.keys(MANIFESTS).map((folder) => readManifest(join(workspace, folder)))).toMatchObject([
    { version: '1.3.0-git' },
    { version: '1.3.0' },
    { version: '0.1.0' },
    { dependencies: { '@holdfast/core': '^1.3.0', pg: '^8.0.0' } },
  ]);
  expect(readFileSync(join(workspace, 'CHANGELOG.md'), 'utf8')).toBe('## 1.3.0\n\n- Faster.\n\n## 1.2.3\n');
});

it.each([
  ['v1.3.0', '## Unreleased\n', 'The version must be like 1.2.3, but is "v1.3.0".'],
  ['1.3.0', '## 1.2.3\n', 'CHANGELOG.md has no section "Unreleased".'],
])('rejects %s with the changelog %j, and changes nothing', (version, changelog, message) => {
  const workspace = workspaceWith(changelog);
  expect(() => setVersion(workspace, version)).toThrow(message);
  expect(readManifest(join(workspace, 'packages/core')).version).toBe('1.2.3');
  expect(readFileSync(join(workspace, 'CHANGELOG.md'), 'utf8')).toBe(changelog);
});
