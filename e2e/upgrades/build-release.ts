import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { parseTar } from 'nanotar';
import { RELEASES, type Release } from '../compatibility/release.js';

const ROOT = join(import.meta.dirname, '..', '..');
const COMPILER = join(ROOT, 'e2e', 'node_modules', 'typescript', 'bin', 'tsc');
const CACHE = join(ROOT, 'node_modules', '.cache', 'holdfast-releases');
/** The only release that can run beside the current code. */
export const PREVIOUS_RELEASE = RELEASES.at(-1)!;
/** In dependency order. */
const FOLDERS = ['contract', 'core', 'sql-store', 'store-postgres', 'store-mysql', 'nestjs'] as const;
/** A change to this file invalidates the cached builds. */
const BUILD_ID = createHash('sha256')
  .update(readFileSync(import.meta.filename))
  .digest('hex')
  .slice(0, 8);

/**
 * Why the release cannot be built, or `undefined` if it can. A release is named after its commit.
 * @throws Error on GitHub Actions, whose default shallow checkout would otherwise skip these tests unnoticed
 */
export function whyNotBuildable({ name }: Release): string | undefined {
  const { status } = spawnSync('git', ['cat-file', '-e', `${name}^{commit}`], { cwd: ROOT });
  if (status === 0) return undefined;
  const problem = `The commit ${name} is not in this checkout.`;
  if (process.env.GITHUB_ACTIONS === 'true') throw new Error(`${problem} Set fetch-depth: 0 for actions/checkout.`);
  return `${problem} Run git fetch --unshallow.`;
}

/** Loads one of the release's packages. @param file A path in its `dist` folder. */
export function loadRelease<Exports>(release: Release, folder: (typeof FOLDERS)[number], file = 'index.js'): Exports {
  return createRequire(import.meta.url)(join(buildRelease(release), 'packages', folder, 'dist', file));
}

/**
 * Compiles the release's packages from the repository's history, once per checkout. Third-party dependencies are those
 * of the workspace. A build appears by an atomic rename, so concurrent or interrupted runs never see a partial one.
 * @returns a directory whose `node_modules` has the packages. Tests share it, and must not write to it.
 */
export function buildRelease(release: Release): string {
  const directory = join(CACHE, `${release.name}-${BUILD_ID}`);
  if (existsSync(directory)) return directory;
  mkdirSync(CACHE, { recursive: true });
  const partial = mkdtempSync(`${directory}-`);
  try {
    compile(release, partial);
    renameSync(partial, directory);
  } catch (error) {
    // Another process may have finished the same build first.
    if (!existsSync(directory)) throw error;
  } finally {
    rmSync(partial, { recursive: true, force: true });
  }
  return directory;
}

function compile({ name }: Release, directory: string): void {
  const paths = ['tsconfig.base.json', ...FOLDERS.map((folder) => `packages/${folder}`)];
  const archive = execFileSync('git', ['archive', name, ...paths], { cwd: ROOT, maxBuffer: 2 ** 28 });
  for (const { name: path, type, data = '' } of parseTar(archive)) {
    if (type === 'directory') mkdirSync(join(directory, path), { recursive: true });
    else if (type === 'file') writeFileSync(join(directory, path), data);
  }
  for (const folder of FOLDERS) link(directory, `@holdfast/${folder}`, join(directory, 'packages', folder));
  for (const folder of FOLDERS) {
    const source = join(directory, 'packages', folder);
    const manifest = JSON.parse(readFileSync(join(source, 'package.json'), 'utf8'));
    for (const dependency of Object.keys({ ...manifest.dependencies, ...manifest.devDependencies })) {
      // This package keeps the dependencies that only earlier releases have.
      for (const owner of [`packages/${folder}`, 'e2e'])
        link(directory, dependency, join(ROOT, owner, 'node_modules', dependency));
    }
    execFileSync(process.execPath, [COMPILER, '-p', join(source, 'tsconfig.build.json'), '--noCheck']);
  }
}

function link(directory: string, name: string, target: string): void {
  const path = join(directory, 'node_modules', name);
  if (existsSync(path) || !existsSync(target)) return;
  mkdirSync(dirname(path), { recursive: true });
  // A relative link stays valid when the build is renamed.
  symlinkSync(relative(dirname(path), target), path, 'dir');
}
