// Packs the built packages into the application's vendor folder.
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, sep } from 'node:path';
import { readCommand, userCommand } from '../command.mjs';
import { copyPackage, readManifest } from '../published-packages.mjs';
import { InstallError } from './install-error.mjs';

/** @import { Manifest, Package } from '../published-packages.mjs' */
/** @import { Application } from './application.mjs' */

export const VENDOR = 'vendor/holdfast';
const TARBALL_NAME = /^holdfast-.*-[0-9a-f]{8}\.tgz$/;

/** @param {string} range The version range of a dependency. */
export function isVendored(range) {
  return range.startsWith(`file:${VENDOR}/`);
}

/**
 * The Dockerfile instruction that copies the tarballs to where the lockfile expects them.
 *
 * @param {string} context The folder from which the image is built.
 * @param {string} folder The application's folder.
 */
export function copyInstruction(context, folder) {
  const path = relative(context, join(folder, VENDOR)).replaceAll(sep, '/');
  return /\s/.test(path) ? `COPY ${JSON.stringify([path, path])}` : `COPY ${path} ${path}`;
}

/**
 * Each file name includes a hash of the contents. Two builds can have the same version, and under the same name a
 * package manager would reuse the cached one. The name must also include the version: otherwise Nx takes the package
 * for a workspace module, and generates a package.json that npm cannot install.
 *
 * @param {Application} application
 * @param {readonly Package[]} packages
 * @returns {Promise<Record<string, string>>} The dependencies that refer to the tarballs.
 */
export async function writeTarballs(application, packages) {
  const staging = mkdtempSync(join(tmpdir(), 'holdfast-pack-'));
  try {
    const copies = packages.map((published) => {
      const copy = join(staging, published.manifest.name);
      copyPackage(published.folder, copy);
      const manifest = vendoredManifest(published, application, packages);
      writeFileSync(join(copy, 'package.json'), JSON.stringify(manifest, null, 2));
      return copy;
    });
    const { code, output } = await readCommand(userCommand('npm', ['pack', '--loglevel=error', ...copies], staging));
    if (code !== 0) throw new InstallError(`Cannot pack Holdfast:\n${output}`);

    mkdirSync(join(application.folder, VENDOR), { recursive: true });
    const dependencies = packages.map(({ manifest: { name, version } }) => {
      const stem = `${name.replace('@', '').replace('/', '-')}-${version}`;
      const bytes = readFileSync(join(staging, `${stem}.tgz`));
      const path = `${VENDOR}/${stem}-${createHash('sha256').update(bytes).digest('hex').slice(0, 8)}.tgz`;
      writeFileSync(join(application.folder, path), bytes);
      return [name, `file:${path}`];
    });
    return Object.fromEntries(dependencies);
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

/**
 * @param {string} folder The application's folder.
 * @param {Readonly<Record<string, string>>} dependencies The result of `writeTarballs`.
 */
export function removeOldTarballs(folder, dependencies) {
  const current = Object.values(dependencies);
  for (const file of readdirSync(join(folder, VENDOR))) {
    if (TARBALL_NAME.test(file) && !current.includes(`file:${VENDOR}/${file}`)) rmSync(join(folder, VENDOR, file));
  }
}

/**
 * Holdfast's packages become optional peers of each other. Every package manager takes those from the application's
 * dependencies, whereas it may download an ordinary dependency from the registry, where the names are not ours.
 *
 * @param {Package} published
 * @param {Application} application
 * @param {readonly Package[]} packages All that the application gets.
 * @returns {Manifest}
 */
function vendoredManifest({ folder, manifest }, application, packages) {
  const { scripts, devDependencies, ...rest } = structuredClone(manifest);
  // The CLI's peers are Nest packages. For one that the application lacks, pnpm would install the newest version and
  // Yarn none, so they are treated as dependencies here.
  const isCli = manifest.name === 'holdfast';
  const dependencies = { ...rest.dependencies, ...(isCli ? rest.peerDependencies : {}) };
  const peerDependencies = isCli ? {} : { ...rest.peerDependencies };
  const { peerDependenciesMeta = {} } = rest;
  for (const [name, range] of Object.entries(dependencies)) {
    // The CLI loads @holdfast/nestjs, so it needs the application's version of Nest and not the newest one.
    const isNest = name.startsWith('@nestjs/');
    const isHoldfast = range.startsWith('workspace:');
    if (isHoldfast && !packages.some((other) => other.manifest.name === name)) {
      // As an optional peer, an omitted package could stay in the lockfile after its tarball is deleted.
      delete dependencies[name];
    } else if (isHoldfast || (isNest && name in application.dependencies)) {
      delete dependencies[name];
      peerDependencies[name] = '*';
      peerDependenciesMeta[name] = { optional: true };
    } else if (isNest && application.nestMajor !== undefined) {
      dependencies[name] = `^${application.nestMajor}.0.0`;
    } else if (range === 'catalog:') {
      dependencies[name] = readManifest(join(folder, 'node_modules', name)).version;
    }
  }
  return { ...rest, dependencies, peerDependencies, peerDependenciesMeta };
}
