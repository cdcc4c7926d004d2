// A process for killed-workers.ts. It prints a `Report` on each line, and exits when its input ends.
import { once } from 'node:events';
import { writeSync } from 'node:fs';
import process from 'node:process';
import { setTimeout as pause } from 'node:timers/promises';
import { type Commit, type CommitResult, type JobStore, UnrecoverableError } from '@holdfast/contract';
import { type Job, Queue, type StepContext, type StreamContext, startWorker } from '@holdfast/core';
import { FaultInjector } from '@holdfast/testing';
import type { Application, Report, StepWorkerPlan } from './killed-workers.js';

const { opening, queues, concurrency, death } = JSON.parse(process.argv[2] ?? '') as StepWorkerPlan;
const module = (await import(opening.module)) as Record<string, (options: object) => Promise<JobStore>>;
const faults = new FaultInjector(await module[opening.open]!(opening.options));
const { store } = faults;
print({});

let commits = 0;
faults.override('commit', commitOrDie);
const handlers = { receive, spawn, loop, insert, answer, echo: ({ payload }: Job) => payload };
const worker = startWorker<Record<keyof typeof handlers, never>>({
  store,
  queue: queues,
  concurrency,
  leaseMs: 1000,
  handlers,
});
await once(process.stdin.resume(), 'end');
await worker.close();
await store.close();

async function receive({ id, queue, payload }: Job<{ rounds: number; key?: string }>, { step }: StepContext) {
  const { rounds, ...mailbox } = payload;
  const recorded = (await new Queue(queue, { store }).steps(id))!.filter(({ state }) => state === 'completed');
  const received: unknown[] = [];
  for (let round = 0; round < rounds; round++) {
    const value = await step.run(`run ${round}`, () => {
      if (recorded.some(({ name }) => name === `run ${round}`)) throw new UnrecoverableError('A step ran again.');
      return Math.random();
    });
    print({ [`${id} run ${round}`]: value });
    const message = await step.receive(`receive ${round}`, { ...mailbox, messages: ['yes'], timeoutMs: 3_600_000 });
    print({ [`${id} receive ${round}`]: message?.payload });
    received.push(message?.payload);
  }
  return received;
}

function spawn({ queue, payload: items }: Job<unknown[]>, { step }: StepContext) {
  const drafts = items.map((payload) => ({ queue, name: 'echo', payload }));
  return step.spawn('pack', drafts);
}

function loop({ payload: rows }: Job<number>, { step }: StepContext) {
  return step.run<unknown, number>('import', async ({ cursor = 0, checkpoint }) => {
    print({ cursor });
    for (let row = cursor + 1; row <= rows; row++) {
      dieAt(`row ${row}`);
      if (row % 100 === 0) await checkpoint(row);
    }
  });
}

async function insert({ payload: { module, url, table } }: Job<Application>, { step, stream, defer }: StreamContext) {
  const { connection, transaction } = await (await import(module)).default(url);
  defer(() => connection.end());
  const pid = await step.transaction('insert', async ({ record }) => {
    await connection.query('begin');
    await connection.query(`insert into ${table} values (${process.pid})`);
    stream(process.pid);
    await record(process.pid, { transaction });
    dieAt('before commit');
    await connection.query('commit');
    dieAt('after commit');
  });
  stream('done');
  return pid;
}

/** A victim dies when it receives the signal to proceed. */
async function answer({ payload: words }: Job<string[]>, { step, stream }: StreamContext) {
  const say = (subject: string) => {
    const values = words.map((word) => `${subject} of ${process.pid}: ${word}`);
    for (const value of values) stream(value);
    return values;
  };
  await step.run('plan', () => say('plan'));
  return step.run('answer', async () => {
    const values = say('answer');
    if (death === 'in answer') await once(process.stdin, 'data');
    dieAt('in answer');
    return values;
  });
}

/** A victim dies while the commit is in flight, or at the latest before its caller learns the result. */
async function commitOrDie(
  commit: (change: Commit, options?: object) => Promise<CommitResult>,
  change: Commit,
  options?: object,
): Promise<CommitResult> {
  const committing = commit(change, options);
  if (death === `commit ${++commits}`) {
    await Promise.race([Promise.allSettled([committing]), pause(commits % 4)]);
    dieAt(death);
  }
  const result = await committing;
  if (change.writes.some(({ jobs }) => jobs?.length)) dieAt('after spawn');
  return result;
}

function dieAt(point: StepWorkerPlan['death']): void {
  if (point !== death) return;
  print({ death });
  process.kill(process.pid, 'SIGKILL');
}

/** Synchronous, so that a kill loses no output. */
function print(report: Report): void {
  writeSync(1, `${JSON.stringify(report)}\n`);
}
