import { join } from 'node:path';
import type { JobDetail } from '@holdfast/contract';
import { levelsOf } from '@holdfast/contract/internal';
import { openLogStore, Queue } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { NodeProcess } from '../examples/node-process.js';

const PROGRAM = join(import.meta.dirname, 'logging-import.mjs');
/** Twice the program's `maxCrashes`. */
const PAGES = 4;

/** Enqueues an import, and starts the program again after each kill. */
async function runImport(name: string): Promise<{ job: JobDetail; kills: number }> {
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const open = () => openLogStore({ directory: join(path, 'queue') });
  let store = await open();
  const queue = new Queue('imports', { store, defaults: { backoff: { kind: 'fixed', baseMs: 0 } } });
  const { id } = await queue.enqueue(name, null, { retryForMs: 600_000 }).finally(() => store.close());

  for (let kills = 0; ; kills++) {
    const program = new NodeProcess(PROGRAM, path, { JOB_ID: id, PAGES: String(PAGES) });
    onTestFinished(() => program.kill());
    if ((await program.ended) === 'SIGKILL' && kills < PAGES) continue;
    expect(await program.ended, program.output).toBe(0);
    store = await open();
    return { job: (await store.job(id).finally(() => store.close()))!, kills };
  }
}

it('an import that saves a checkpoint between all kills completes, however much it logs', async () => {
  const { job, kills } = await runImport('saving');
  expect([job.state, kills]).toEqual(['completed', PAGES]);
  expect(levelsOf(job)).toMatchObject({ backoff: 'queue', retryForMs: 'call', maxAttempts: 'builtIn' });
  expect([job.meta, job.headers]).toEqual([{ retryForMs: 600_000 }, undefined]);
  expect(job.attemptLog.flatMap(({ error }) => error ?? [])).toMatchObject([
    { origin: 'handler', status: 503, failingSinceMs: expect.any(Number) },
    ...Array(PAGES).fill({ origin: 'processEnded' }),
  ]);
});

it('an import that saves none is dead by maxCrashes', async () => {
  const { job, kills } = await runImport('stuck');
  expect([job.state, kills]).toEqual(['dead', 2]);
  expect(job.attemptLog.at(-1)!.error).toMatchObject({ origin: 'processEnded', endedBy: 'maxCrashes', crashes: 2 });
});
