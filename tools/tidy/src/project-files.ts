import { execFileSync } from 'node:child_process';
import { lstatSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface TextFile {
  readonly path: string;
  readonly text: string;
}

export const root = join(import.meta.dirname, '..', '..', '..');

/** Returns the project's files with these extensions, sorted by path. */
export function projectFiles(extensions: readonly string[]): TextFile[] {
  return filePaths()
    .filter((path) => extensions.some((extension) => path.endsWith(extension)))
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
}

/** Returns the paths of all files and folders, relative to the root. */
export function projectPaths(): ReadonlySet<string> {
  const files = filePaths();
  const folders = files.flatMap((path) => path.split('/').map((_, depth, parts) => parts.slice(0, depth).join('/')));
  return new Set([...files, ...folders]);
}

/** Includes uncommitted files, but not ignored ones, which a build may be writing at this moment. */
function filePaths(): string[] {
  const options = { cwd: root, encoding: 'utf8' } as const;
  return execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], options)
    .split('\0')
    .filter((path) => lstatSync(join(root, path), { throwIfNoEntry: false })?.isFile())
    .sort();
}

export function isTest(path: string): boolean {
  return /\.(test|spec)\.tsx?$/.test(path) || /^[^/]+\/[^/]+\/(test|src\/test)\//.test(path) || path.startsWith('e2e/');
}
