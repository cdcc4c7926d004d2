import type { ChildProcess } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { codeOf, linesOf, start } from './child.js';
import { until } from './cli.js';

/** Starts a process that shares the directory. It enqueues three jobs in `mail` and leases one job for an hour. */
export async function startSharing(directory: string): Promise<ChildProcess> {
  const child = start('own-store', [directory, 'shared']);
  await linesOf(child, 1);
  return child;
}

/** Makes the process close its store and exit. */
export async function shutDown(child: ChildProcess): Promise<void> {
  child.stdin?.end();
  await codeOf(child);
}

export async function kill(child: ChildProcess): Promise<void> {
  child.kill('SIGKILL');
  await codeOf(child);
}

/** Suspends the process, so that it neither writes nor responds. */
export async function freeze(child: ChildProcess): Promise<void> {
  child.kill('SIGSTOP');
  const status = `/proc/${child.pid}/status`;
  // Without /proc, the startup time of the next process is enough for the signal to take effect.
  if (existsSync(status)) await until(async () => /^State:\s+T/m.test(readFileSync(status, 'utf8')));
}
