// A process for `killFlowWorkers`. It prints the id of each job that it starts, and exits when its input ends.
import { once } from 'node:events';
import { writeSync } from 'node:fs';
import process from 'node:process';
import { setTimeout as pause } from 'node:timers/promises';
import { type Commit, type CommitResult, type JobStore, UnrecoverableError } from '@holdfast/contract';
import { type FlowContext, type Job, startWorker } from '@holdfast/core';
import { FaultInjector } from '@holdfast/testing';
import { sumOfDependencies } from './diamond.js';
import type { FlowWorkerPlan, Task } from './killed-workers.js';

const { opening, queue, death } = JSON.parse(process.argv[2] ?? '') as FlowWorkerPlan;
const module = (await import(opening.module)) as Record<string, (options: object) => Promise<JobStore>>;
const faults = new FaultInjector(await module[opening.open]!(opening.options));
const { store } = faults;
print('opened');

let commits = 0;
faults.override('commit', commitOrDie);
const worker = startWorker({ store, queue, concurrency: 8, leaseMs: 1000, handler });
await once(process.stdin.resume(), 'end');
await worker.close();
await store.close();

async function handler({ id, attempt, payload }: Job<Task>, context: FlowContext): Promise<number | undefined> {
  print(id);
  await pause(Math.random() * 10);
  if (payload === 'dies') throw new UnrecoverableError('This job dies.');
  if (payload === 'failsOnce' && attempt === 1) throw new Error('The first attempt fails.');
  return payload === 'countsBatch' ? (await context.batch())?.completed : 1 + (await sumOfDependencies(context));
}

/** A victim dies while the commit is in flight, or at the latest before its coordinator learns the result. */
async function commitOrDie(commit: (change: Commit) => Promise<CommitResult>, change: Commit): Promise<CommitResult> {
  if (++commits !== death?.atCommit) return commit(change);
  await Promise.race([Promise.allSettled([commit(change)]), pause(death.afterMs)]);
  process.kill(process.pid, 'SIGKILL');
  return new Promise(() => {});
}

/** Synchronous, so that a kill loses no output. */
function print(line: string): void {
  writeSync(1, `${line}\n`);
}
