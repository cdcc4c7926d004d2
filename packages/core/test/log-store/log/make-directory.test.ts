import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const BUILT = new URL('../../../dist/log-store/internal.js', import.meta.url);

/** Runs in a child process, so that an infinite loop can be killed. */
function createInChildProcess(directory: string): string {
  if (!existsSync(fileURLToPath(BUILT)))
    throw new Error('This test spawns a process that imports dist. Build the package first.');
  const program = `import { NodeFileSystem } from ${JSON.stringify(BUILT.href)};
    try { new NodeFileSystem().createDirectory(process.argv[1]); } catch (error) { console.log(error.code); }`;
  const { stdout, signal } = spawnSync(process.execPath, ['--input-type=module', '--eval', program, directory], {
    encoding: 'utf8',
    timeout: 30_000,
    killSignal: 'SIGKILL',
  });
  return signal === null ? stdout.trim() : `ended by ${signal}`;
}

it('fails instead of looping when mkdir reports ENOENT in an existing directory', (context) => {
  context.skip(process.platform !== 'linux', 'needs /proc');
  expect(createInChildProcess('/proc/holdfast/queue')).toBe('ENOENT');
});
