// Lists the workspace packages that users install.
import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './command.mjs';
import { MANUAL_PACKAGE, writeManual } from './pack-manual.mjs';

/**
 * @typedef {object} Manifest
 * @property {string} name
 * @property {string} version
 * @property {boolean} [private]
 * @property {{ url: string }} [repository]
 * @property {Record<string, string | object>} exports
 * @property {Record<string, string>} [scripts]
 * @property {Record<string, string>} [dependencies]
 * @property {Record<string, string>} [devDependencies]
 * @property {Record<string, string>} [peerDependencies]
 * @property {Record<string, { optional: boolean }>} [peerDependenciesMeta]
 */

/** @typedef {{ readonly folder: string, readonly manifest: Manifest }} Package */

/** @returns {Package[]} */
export function publishedPackages(workspace = root) {
  return ['packages', 'apps']
    .flatMap((parent) => readdirSync(join(workspace, parent)).map((name) => join(workspace, parent, name)))
    .filter((folder) => existsSync(join(folder, 'package.json')))
    .map((folder) => ({ folder, manifest: readManifest(folder) }))
    .filter(({ manifest }) => manifest.private !== true);
}

/**
 * @param {string} folder
 * @returns {Manifest}
 */
export function readManifest(folder) {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}

/**
 * Copies the files of a built package that `pnpm pack` would publish.
 *
 * @param {string} folder
 * @param {string} target
 */
export function copyPackage(folder, target) {
  for (const part of ['package.json', 'README.md', 'dist']) {
    cpSync(join(folder, part), join(target, part), { recursive: true, filter: (file) => !file.endsWith('.map') });
  }
  cpSync(join(root, 'LICENSE'), join(target, 'LICENSE'));
  if (folder === MANUAL_PACKAGE) writeManual(target);
}
