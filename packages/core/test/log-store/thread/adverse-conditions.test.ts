import { copyFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type JobStore, LogCorruptError } from '@holdfast/contract';
import { openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished } from 'vitest';
import { findProgram } from '../../torture/machine/command.js';
import { Child } from './child-process.js';
import { scratchDirectory } from './scratch-directory.js';

const SLOW = { timeout: 120_000 };
const MEBIBYTE = 1024 * 1024;

async function open(directory: string): Promise<JobStore> {
  const store = await openLogStore({ directory, segmentBytes: 64 * 1024, retention: { completed: { count: 0 } } });
  onTestFinished(() => store.close());
  return store;
}

async function reportOf(program: string, ...programArguments: readonly string[]): Promise<unknown> {
  const child = new Child(program, ...programArguments);
  expect(await child.ended).toBe(0);
  return JSON.parse(child.lines[0]!);
}

it('retries a job that kills its process up to maxAttempts, then dead-letters it', SLOW, async () => {
  const directory = scratchDirectory();
  const first = await open(directory);
  const backoff = { kind: 'fixed', baseMs: 0 } as const;
  const [job] = await first.enqueue([{ queue: 'poison', name: 'eat', payload: '1', maxAttempts: 3, backoff }]);
  await first.close();
  const runs: unknown[] = [];
  for (let run = 0; run < 4; run++) {
    const child = new Child('run-poison.mjs', directory);
    runs.push([await child.ended, ...child.lines]);
  }
  expect(runs).toEqual([['SIGKILL', 'attempt 1'], ['SIGKILL', 'attempt 2'], ['SIGKILL', 'attempt 3'], [0]]);
  expect(await (await open(directory)).job(job!.id)).toMatchObject({ state: 'dead', attempts: 3 });
});

it.for(['EMFILE', 'EACCES'])('reports %s, loses nothing and recovers', SLOW, async (code, test) => {
  test.skip(code === 'EMFILE' && findProgram('prlimit') === undefined, 'prlimit is not installed');
  expect(await reportOf('provoke-system-error.mjs', scratchDirectory(), code)).toEqual({
    code: 'STORE_FAILED',
    message: expect.stringContaining(code),
    missing: 0,
    health: 'open',
  });
});

it('opens a log using less memory than the size of its payloads', SLOW, async () => {
  const directory = scratchDirectory();
  const store = await openLogStore({ directory });
  const jobs = Array.from({ length: 8 }, () => ({ queue: 'mail', name: 'send', payload: new Uint8Array(MEBIBYTE) }));
  for (let call = 0; call < 32; call++) await store.enqueue(jobs);
  await store.close();
  expect(await reportOf('measure-open-memory.mjs', directory)).toEqual({
    ready: 256,
    residentMiB: expect.toSatisfy((mebibytes: number) => mebibytes < 200),
  });
});

it('rejects a file-by-file copy of a running store unless it has every earlier job', SLOW, async () => {
  const directory = scratchDirectory();
  const store = await open(directory);
  const waiting: string[] = [];
  const verdicts = new Set<string>();
  for (let round = 0; round < 12; round++) {
    const [job] = await store.enqueue([{ queue: 'waits', name: 'send', payload: `${round}` }]);
    waiting.push(job!.id);
    const copy = scratchDirectory();
    const names = readdirSync(directory).filter((name) => name.endsWith('.segment'));
    for (const name of round % 2 === 0 ? names.toSorted() : names.toSorted().reverse()) {
      await churn(store, round % 3);
      copyUnlessGone(join(directory, name), join(copy, name));
    }
    // The copy is empty if compaction removed every file before it could be copied.
    if (readdirSync(copy).length > 0) verdicts.add(await verdictOn(copy, waiting));
  }
  expect([...verdicts].sort()).toEqual(['complete', 'rejected']);
});

/** Each job fills a segment. */
async function churn(store: JobStore, jobs: number): Promise<void> {
  for (let job = 0; job < jobs; job++) {
    await store.enqueue([{ queue: 'passes', name: 'send', payload: 'x'.repeat(70_000) }]);
    await store.ack(await store.claim({ queues: ['passes'], limit: 1, leaseMs: 60_000, worker: 'w' }));
  }
}

function copyUnlessGone(from: string, to: string): void {
  try {
    copyFileSync(from, to);
  } catch (error) {
    expect(error).toMatchObject({ code: 'ENOENT' });
  }
}

async function verdictOn(copy: string, ids: readonly string[]): Promise<string> {
  try {
    const store = await open(copy);
    const jobs = await Promise.all(ids.map((id) => store.job(id)));
    return jobs.includes(undefined) ? 'lacks jobs' : 'complete';
  } catch (error) {
    if (error instanceof LogCorruptError) return 'rejected';
    throw error;
  }
}
