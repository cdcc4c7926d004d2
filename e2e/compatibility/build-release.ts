import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseTar } from 'nanotar';
import type { Release } from './release.js';

const ROOT = join(import.meta.dirname, '..', '..');
const COMPILER = join(ROOT, 'e2e', 'node_modules', 'typescript', 'bin', 'tsc');

/** Why the release cannot be built, or `undefined` if it can. A release is named after its commit. */
export function whyNotBuildable({ name }: Release): string | undefined {
  const { status } = spawnSync('git', ['cat-file', '-e', `${name}^{commit}`], { cwd: ROOT });
  return status === 0 ? undefined : `The commit ${name} is not in this checkout. Run git fetch --unshallow.`;
}

/**
 * Compiles the release's packages from the repository's history. Programs in `directory` then import them by name.
 * Third-party dependencies are those of the workspace.
 * @param folders in dependency order
 */
export function buildRelease({ name }: Release, directory: string, folders = ['contract', 'core', 'nestjs']): void {
  const paths = ['tsconfig.base.json', ...folders.map((folder) => `packages/${folder}`)];
  const archive = execFileSync('git', ['archive', name, ...paths], { cwd: ROOT, maxBuffer: 2 ** 28 });
  for (const { name: path, type, data = '' } of parseTar(archive)) {
    if (type === 'directory') mkdirSync(join(directory, path), { recursive: true });
    else if (type === 'file') writeFileSync(join(directory, path), data);
  }
  for (const folder of folders) link(directory, `@holdfast/${folder}`, join(directory, 'packages', folder));
  for (const folder of folders) {
    const source = join(directory, 'packages', folder);
    const manifest = JSON.parse(readFileSync(join(source, 'package.json'), 'utf8'));
    for (const dependency of Object.keys({ ...manifest.dependencies, ...manifest.devDependencies })) {
      link(directory, dependency, join(ROOT, 'packages', folder, 'node_modules', dependency));
    }
    execFileSync(process.execPath, [COMPILER, '-p', join(source, 'tsconfig.build.json'), '--noCheck']);
  }
}

function link(directory: string, name: string, target: string): void {
  const path = join(directory, 'node_modules', name);
  if (existsSync(path) || !existsSync(target)) return;
  mkdirSync(dirname(path), { recursive: true });
  symlinkSync(target, path, 'junction');
}
