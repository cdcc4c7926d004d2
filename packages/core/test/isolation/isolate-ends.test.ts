import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { fileURLToPath } from 'node:url';
import { openLogStore, Queue, startWorker } from '@holdfast/core';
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

describe('a program that a handler process has started', { timeout: 60_000 }, () => {
  /** The program's connection closes when it ends, which a process id does not show while nobody has reaped it. */
  async function listen(how) {
    const server = createServer().listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const started = once(server, 'connection').then(async ([socket]) => {
      onTestFinished(() => void socket.destroy());
      const [parent] = await once(socket, 'data');
      return { handlerPid: Number(parent), hasEnded: () => socket.destroyed };
    });
    return { payload: { port: server.address().port, how }, started };
  }

  it.each([
    ['blocking', 'is cancelled'],
    ['obeying', 'is cancelled'],
    ['awaiting', 'crashes'],
  ])('ends when the %s handler %s', async (how, what) => {
    const { payload, started } = await listen(how);
    const store = await openLogStore({ directory: scratchDirectory() });
    const queue = new Queue('work', { store });
    const file = new URL('handlers/all.mjs', import.meta.url);
    const worker = startWorker({ store, queue: 'work', isolation: 'process', file });
    onTestFinished(() => worker.close().then(() => store.close()));
    const { id } = await queue.enqueue('convert', payload, { maxAttempts: 1 });
    const { handlerPid, hasEnded } = await started;
    if (what === 'crashes') process.kill(handlerPid, 'SIGKILL');
    else await queue.cancel([id]);
    await expect.poll(hasEnded).toBe(true);
  });

  it.each(['blocking', 'awaiting'])('ends when the application of the %s handler is killed', async (how) => {
    const { payload, started } = await listen(how);
    const child = new Child('isolated-work.mjs', scratchDirectory(), 'process', 'convert', JSON.stringify(payload));
    const { hasEnded } = await started;
    child.kill();
    await expect.poll(hasEnded).toBe(true);
  });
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
