// The other processes that the smoke test starts.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';

export const HOLDFAST = join(
  dirname(createRequire(import.meta.url).resolve('holdfast/package.json')),
  'dist',
  'bin.js',
);

/**
 * Runs Node to completion.
 *
 * @param {string[]} args
 */
export function node(...args) {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  return { status, stdout, output: stdout + stderr };
}

/**
 * Starts a server and resolves with the address on its first line of output. The server is killed after the test.
 *
 * @param {import('node:test').TestContext} test
 * @param {string[]} args
 */
export async function serve(test, ...args) {
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  const kill = async () => {
    child.kill('SIGKILL');
    await exited;
  };
  test.after(kill);
  for await (const address of createInterface({ input: child.stdout })) return { address, pid: child.pid, kill };
  throw new Error(`${args.join(' ')} exited before it printed an address.`);
}
