import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { UsageError } from '../../runner/options.js';
import { progress, type SuiteContext } from '../../runner/suite.js';

export const WORKING_TREE = fileURLToPath(new URL('../../../..', import.meta.url));

export function coreIn(checkout: string): string {
  return resolve(checkout, 'packages/core/dist/index.js');
}

/**
 * Returns the directory of a built checkout for each name, which is either such a directory or a commit.
 * @throws UsageError if a name is neither, before anything is built
 */
export function builtCheckouts(names: readonly string[], context: Pick<SuiteContext, 'temporaryDirectory'>): string[] {
  const commits = names.map((name) => (name !== '' && existsSync(coreIn(name)) ? undefined : commitOf(name)));
  return commits.map((commit, index) => (commit ? build(commit, context.temporaryDirectory()) : names[index]!));
}

function commitOf(name: string): string {
  const args = ['rev-parse', '--verify', '--end-of-options', `${name}^{commit}`];
  const { status, stdout } = spawnSync('git', args, { cwd: WORKING_TREE, encoding: 'utf8' });
  if (status === 0) return stdout.trim();
  const advice = existsSync(name)
    ? 'If that directory is a checkout, run npm run build in it.'
    : 'If this is a shallow clone, run git fetch --unshallow.';
  throw new UsageError(`--against must name commits or built checkouts, but "${name}" is neither. ${advice}`);
}

/** Uses the commit's own lockfile and build scripts, because dependencies and bundling affect the speed too. */
function build(commit: string, directory: string): string {
  progress(`Building ${commit}`);
  const archive = join(directory, 'source.tar');
  execFileSync('git', ['archive', '--output', archive, commit], { cwd: WORKING_TREE });
  execFileSync('tar', ['-xf', archive], { cwd: directory });
  const pnpm = (...args: string[]) =>
    execFileSync(process.execPath, ['scripts/pnpm.mjs', ...args], {
      cwd: directory,
      stdio: ['ignore', process.stderr, 'inherit'],
    });
  pnpm('install', '--frozen-lockfile');
  pnpm('--filter', '@holdfast/core...', 'run', 'build');
  return directory;
}
