import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';

const PATHS = {
  'hold-leases': '../children/hold-leases.mjs',
  'idle-owner': '../children/idle-owner.mjs',
  'keep-writing': '../children/keep-writing.mjs',
  'own-store': '../children/own-store.mjs',
  'pause-at-progress': '../children/pause-at-progress.mjs',
  holdfast: '../../dist/bin.js',
};

/** Spawns a test program or the built CLI. The process is killed when the test ends. */
export function start(program: keyof typeof PATHS, words: readonly string[], env: Record<string, string> = {}) {
  const path = fileURLToPath(new URL(PATHS[program], import.meta.url));
  const child = spawn(process.execPath, [path, ...words], { stdio: 'pipe', env: { ...process.env, ...env } });
  onTestFinished(() => void child.kill('SIGKILL'));
  return child;
}

/** Runs a command in a child process until its progress line shows `progress`. Ending its input resumes it. */
export async function pausedAt(progress: string, words: readonly string[]) {
  const child = start('pause-at-progress', [progress, ...words]);
  await linesOf(child, 1);
  return child;
}

/** Resolves once the process has printed `count` lines. */
export async function linesOf(child: ChildProcess, count: number): Promise<void> {
  if (child.stdout === null || child.stderr === null) throw new Error('The output of the process is not piped.');
  let lines = 0;
  // Node discards the unread output of a process that has exited, unless the stream has a reader.
  child.stderr.on('readable', () => {});
  for await (const _ of createInterface({ input: child.stdout })) if (++lines === count) return;
  const errors = (await textOf(child.stderr)).replaceAll('\n', ' ');
  throw new Error(`The process ended (${(await codeOf(child)) ?? child.signalCode}) after ${lines} lines: ${errors}`);
}

/** Reads a stream to its end. */
export async function textOf(stream: NodeJS.ReadableStream): Promise<string> {
  let text = '';
  for await (const chunk of stream) text += String(chunk);
  return text;
}

export async function codeOf(child: ChildProcess): Promise<number | null> {
  if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
  return child.exitCode;
}
