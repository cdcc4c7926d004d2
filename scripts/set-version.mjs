// Gives the published packages the version of the next release, and names the changelog's section after it.
//   node scripts/set-version.mjs 1.2.3
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from './command.mjs';
import { publishedPackages, readManifest } from './published-packages.mjs';

const VERSION = /^\d+\.\d+\.\d+(-[\w.]+)?$/;
const UNRELEASED = /^## Unreleased$/m;

/**
 * @param {string} workspace
 * @param {string} version
 */
export function setVersion(workspace, version) {
  if (!VERSION.test(version)) throw new Error(`The version must be like 1.2.3, but is "${version}".`);
  const path = join(workspace, 'CHANGELOG.md');
  const changelog = readFileSync(path, 'utf8');
  if (!UNRELEASED.test(changelog)) throw new Error('CHANGELOG.md has no section "Unreleased". Add the changes there.');
  writeFileSync(path, changelog.replace(UNRELEASED, `## ${version}`));

  const published = publishedPackages(workspace);
  for (const { folder, manifest } of published) writeManifest(folder, { ...manifest, version });
  writeManifest(workspace, { ...readManifest(workspace), version: `${version}-git` });
  for (const file of globSync('examples/*/package.json', { cwd: workspace })) {
    const folder = join(workspace, dirname(file));
    const example = readManifest(folder);
    for (const { manifest } of published) {
      if (example.dependencies?.[manifest.name] !== undefined) example.dependencies[manifest.name] = `^${version}`;
    }
    writeManifest(folder, example);
  }
}

/**
 * @param {string} folder
 * @param {import('./published-packages.mjs').Manifest} manifest
 */
function writeManifest(folder, manifest) {
  writeFileSync(join(folder, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`);
}

if (import.meta.main) setVersion(root, process.argv[2] ?? '');
