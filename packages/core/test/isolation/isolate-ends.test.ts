import { spawn } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Child } from '../log-store/thread/child-process.js';
import { scratchDirectory } from '../log-store/thread/scratch-directory.js';

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

describe.each(['thread', 'process'])('a worker with handlers in a %s', { timeout: 60_000 }, (isolation) => {
  it('lets the process exit after close', async () => {
    const child = new Child('isolated-work.mjs', scratchDirectory(), isolation, 'double');
    expect(await child.ended).toBe(0);
    expect(child.lines).toEqual(['result 42', 'closed']);
  });

  it('keeps the process alive while a job runs, but not with idle isolates', { timeout: 20_000 }, async () => {
    const child = new Child('forget-isolated-worker.mjs', scratchDirectory(), isolation);
    expect(await child.ended).toBe(0);
    expect(child.lines).toEqual(['completed']);
  });
});

it('a handler process exits with its parent, even while it is blocked', {
  timeout: 60_000,
}, async () => {
  const child = new Child('isolated-work.mjs', scratchDirectory(), 'process', 'logAndSpin');
  await child.until(1);
  const pid = Number(child.lines[0]?.replace('spins in ', ''));
  expect(isAlive(pid)).toBe(true);
  child.kill();
  await child.ended;
  while (isAlive(pid)) await new Promise((resolve) => setTimeout(resolve, 50));
});

const PROGRAM = `
import { openLogStore, Queue, startWorker } from '@holdfast/core';

const [, directory, file] = process.argv;
const store = await openLogStore({ directory });
const queue = new Queue('work', { store });
const worker = startWorker({ store, queue: 'work', isolation: 'process', file });
const { id } = await queue.enqueue('double', 21, { maxAttempts: 1 });
console.log('result', await queue.waitFor(id));
await worker.close();
await store.close();
`;

it("a handler process does not rerun the parent's --eval script", {
  timeout: 60_000,
}, async () => {
  const handlers = fileURLToPath(new URL('handlers/all.mjs', import.meta.url));
  const words = ['--input-type=module', '--eval', PROGRAM, scratchDirectory(), handlers];
  // The script's imports are resolved from this directory.
  const cwd = fileURLToPath(new URL('../..', import.meta.url));
  const child = spawn(process.execPath, words, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  for await (const chunk of child.stdout) output += String(chunk);
  expect(output).toBe('result 42\n');
});
