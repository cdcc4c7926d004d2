// A process for `killLimitedWorkers`. It starts its workers at the first line of input, and exits when the input ends.
import { writeSync } from 'node:fs';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { type JobStore, RateLimited } from '@holdfast/contract';
import { type Job, type JobContext, startWorker } from '@holdfast/core';
import { SeededRandom } from '@holdfast/testing';
import type { Task, WorkerPlan } from './killed-workers.js';
import { QUEUES } from './workload.js';

const GARBAGE = { queue: 'garbage', name: 'fill', payload: JSON.stringify('x'.repeat(20_000)) };

const { opening, compacts, seed } = JSON.parse(process.argv[2] ?? '') as WorkerPlan;
const random = new SeededRandom(seed);
const input = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
const module = (await import(opening.module)) as Record<string, (options: object) => Promise<JobStore>>;
const store = await module[opening.open]!(opening.options);
print('opened');
await input.next();

const options = { store, concurrency: 8, leaseMs: 1000, scheduler: false, handler } as const;
const workers = QUEUES.map((queue) => startWorker<Task>({ ...options, queue }));
// The failures are intended, and would flood the test's output.
for (const worker of workers) worker.on('failed', () => {});
await input.next();
await Promise.all(workers.map((worker) => worker.close()));
await store.close();

async function handler({ id, attempt, payload }: Job<Task>, context: JobContext): Promise<void> {
  print(`start ${id}`);
  if (attempt === 1 && payload.firstAttempt === 'kills') process.kill(process.pid, 'SIGKILL');
  await pause(payload.runMs);
  if (compacts) await writeGarbage();
  if (attempt === 1 && payload.firstAttempt === 'fails') throw new Error('The first attempt fails.');
  if (random.chance(0.05)) {
    // The line tells this release from that of a job which never started.
    context.log('Rate limited.');
    throw new RateLimited(30, random.pick([{}, { limiter: 'crm' }, { limiter: 'tenant' }]));
  }
  print(`done ${id}`);
}

async function writeGarbage(): Promise<void> {
  const ids = (await store.enqueue([GARBAGE])).map(({ id }) => id);
  await store.remove({ ids }, { actor: 'test' });
  if ((await store.storage()).compaction?.movedJobs) print('compacted');
}

/** Synchronous, so that a kill loses no output. */
function print(line: string): void {
  writeSync(1, `${line}\n`);
}
