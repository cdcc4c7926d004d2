// Reads and updates the package.json of the application that Holdfast is installed into.
import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { root } from '../command.mjs';
import { InstallError } from './install-error.mjs';
import { isVendored } from './tarballs.mjs';

const OLDEST_NEST = 10;

/**
 * @typedef {object} ApplicationManifest
 * @property {string} [packageManager]
 * @property {unknown} [workspaces]
 * @property {Record<string, string>} [dependencies]
 * @property {Record<string, string>} [devDependencies]
 */

/**
 * @typedef {object} Application
 * @property {string} folder
 * @property {Readonly<Record<string, string>>} dependencies
 * @property {Readonly<Record<string, string>>} devDependencies
 * @property {number | undefined} nestMajor
 */

/**
 * @param {string} path
 * @returns {Application}
 * @throws {InstallError} if Holdfast cannot be installed there
 */
export function readApplication(path) {
  if (!existsSync(join(path, 'package.json'))) {
    const problem = existsSync(path) ? 'is not a folder with a package.json' : 'does not exist';
    throw new InstallError(`${path} ${problem}. Pass the folder of an application, or create one with \`nest new\`.`);
  }
  const folder = realpathSync(path);
  if (`${folder}${sep}`.startsWith(`${root}${sep}`)) {
    throw new InstallError(`${path} is part of the Holdfast clone. Pass the folder of an application outside it.`);
  }
  const { dependencies = {}, devDependencies = {} } = readApplicationManifest(folder);
  const major = dependencies['@nestjs/core']?.match(/^[~^]?(\d+)\S*$/)?.[1];
  if (Number(major) < OLDEST_NEST) {
    throw new InstallError(`${path} uses NestJS ${major}. Upgrade it to NestJS ${OLDEST_NEST} or newer first.`);
  }
  return { folder, dependencies, devDependencies, nestMajor: major === undefined ? undefined : Number(major) };
}

/**
 * @param {string} folder
 * @returns {ApplicationManifest} Empty if the folder has no package.json.
 */
export function readApplicationManifest(folder) {
  const file = join(folder, 'package.json');
  if (!existsSync(file)) return {};
  try {
    // trim() removes a byte order mark, which package managers accept.
    return JSON.parse(readFileSync(file, 'utf8').trim());
  } catch (error) {
    throw new InstallError(`Cannot read ${file} (${error}). Fix the file and run the command again.`);
  }
}

/**
 * Replaces the tarballs of an earlier installation with these production dependencies. The file keeps its indentation
 * and line endings.
 *
 * @param {string} folder
 * @param {Readonly<Record<string, string>>} added
 */
export function saveDependencies(folder, added) {
  const manifest = readApplicationManifest(folder);
  for (const section of [manifest.dependencies ?? {}, manifest.devDependencies ?? {}]) {
    for (const [name, range] of Object.entries(section)) if (name in added || isVendored(range)) delete section[name];
  }
  const entries = Object.entries({ ...manifest.dependencies, ...added });
  manifest.dependencies = Object.fromEntries(entries.sort(([a], [b]) => a.localeCompare(b, 'en')));
  const file = join(folder, 'package.json');
  const [, newline = '\n', indent = '  '] = readFileSync(file, 'utf8').match(/(\r?\n)([ \t]+)"/) ?? [];
  writeFileSync(file, `${JSON.stringify(manifest, null, indent)}\n`.replaceAll('\n', newline));
}
