import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { outputOf, runProgram } from './command.js';
import { ROOT } from './tarballs.js';

/** Commits the working tree to a new repository, so that uncommitted changes are tested too. */
export async function commitCheckout(repository: string): Promise<void> {
  const git = async (cwd: string, ...args: string[]) => outputOf(await runProgram('git', args, { cwd }));
  const listed = await git(ROOT, 'ls-files', '-z', '--cached', '--others', '--exclude-standard');
  for (const path of listed.split('\0')) {
    if (path !== '' && existsSync(join(ROOT, path))) cpSync(join(ROOT, path), join(repository, path));
  }
  await git(repository, 'init');
  await git(repository, 'add', '--all');
  const settings = ['-c', 'user.name=test', '-c', 'user.email=test@example.org', '-c', 'commit.gpgSign=false'];
  await git(repository, ...settings, 'commit', '--quiet', '--message', 'Working tree');
}
