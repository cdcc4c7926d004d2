import { type JobStore, UnrecoverableError } from '@holdfast/contract';
import { Queue, type StartWorkerOptions, startWorker } from '@holdfast/core';
import { Operator } from '@holdfast/core/internal/operator';
import { beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { AGES, type ExpectedFacts, type ExpectedFields, FIELDS } from './expected-data.js';
import type { RestoredStore } from './restored-store.js';
import { sourcesWith } from './sources.js';

const WAIT = { timeout: 30_000 };
const ADMIN = { actor: 'test', role: 'admin' } as const;
/** The time in the plan of the recorded bulk reschedule. */
const PLANNED_AT_MS = 7_289_654_400_123;

let copy: RestoredStore;
let expected: ExpectedFacts;
let store: JobStore;
let operator: Operator;

// The tests share one store, and each changes its own queue.
describe.each(await sourcesWith('facts'))('failures, retries and rescheduling in the $name', (source) => {
  const { unavailable, restore } = source;
  beforeEach(({ skip }) => skip(unavailable !== undefined, unavailable));

  beforeAll(async () => {
    if (unavailable !== undefined) return;
    copy = await restore();
    expected = copy.expected as ExpectedFacts;
    store = await copy.open();
    operator = new Operator({ store, clock: copy.clock, warn: expect.unreachable });
    return async () => {
      await operator.bulkRunner.stop();
      await store.close().finally(copy.remove);
    };
  });

  it.each(AGES)('%s: counts the expired leases since the last failure as crashes', async (age) => {
    const jobs = await store.claim({ queues: [`${age}-crashed`], limit: 1, leaseMs: 600_000, worker: 'upgraded' });
    expect(jobs).toMatchObject([{ id: expected.facts[age].jobs.crashed, attempt: 4, crashes: 2 }]);
  });

  it.each(AGES)('%s: shows that an error was thrown for a whole chunk', async (age) => {
    const { job } = await operator.views.jobs.show(expected.facts[age].jobs.chunked!);
    expect(job.attemptLog).toMatchObject([{ error: { stack: 'TypeError: no route', chunkSize: 2 } }]);
  });

  if (source.release.has('fields')) {
    it('returns the levels, the meta and the details of errors as they were stored', async () => {
      const { ended, retrying } = (expected as ExpectedFields).fields;
      const { job, runMeta, errors } = FIELDS;
      for (const [id, error] of [
        [ended, errors.ended],
        [retrying, errors.retrying],
      ] as const) {
        const { levels, meta, headers, attemptLog, ...stored } = (await store.job(id))!;
        expect({ levels, meta, headers }).toEqual(job);
        expect([stored.runMeta, attemptLog[0]!.error]).toEqual([runMeta, error]);
      }
    });
  }

  // In the log's `old-retried`, the retry has left the job's history, so only the count beside its steps shows it.
  it.each(AGES)('%s: runs the failed step of a retried job again', async (age) => {
    const queue = new Queue(`${age}-retried`, { store });
    work(queue.name, (_, { step }) => step.run('call', () => 'repeated'));
    const signal = AbortSignal.timeout(WAIT.timeout);
    expect(await queue.waitFor(expected.facts[age].jobs.retried!, { signal })).toBe('repeated');
  });

  it.each(AGES)('%s: finishes the paused bulk retry, and resets only the rethrown failures', async (age) => {
    const { jobs, operations } = expected.facts[age];
    await finish(operations.reset, 5);
    const queue = new Queue(`${age}-reset`, { store });
    work(queue.name, (_, { step }) =>
      step.run('call', () => 'repeated').catch(() => Promise.reject(new UnrecoverableError('Replayed.'))),
    );
    await expect.poll(() => queue.counts(), WAIT).toMatchObject({ ready: 0, leased: 0, completed: 4, dead: 1 });
    expect(await store.job(jobs.quoted!)).toMatchObject({ state: 'dead', lastError: { message: 'Replayed.' } });
  });

  it.each(AGES)('%s: finishes the paused bulk reschedule', async (age) => {
    const { moved, operations } = expected.facts[age];
    await finish(operations.moved, 4);
    const jobs = await Promise.all(moved.map((id) => store.job(id)));
    expect(jobs).toMatchObject(Array(4).fill({ state: 'scheduled', runAtMs: PLANNED_AT_MS }));
  });
});

/** Resumes a paused bulk operation, and waits until it has handled this many jobs in total. */
async function finish(id: string, done: number): Promise<void> {
  const { record } = (await operator.bulkOperations.find(id))!;
  expect(record).toMatchObject({ status: 'paused', planned: done, ratePerSecond: 1 });
  // At the recorded rate, the test would wait a second for each job.
  await operator.bulkOperations.save({ ...record, ratePerSecond: 100 });
  await operator.actions.bulk.requestState(id, 'run', ADMIN);
  await expect.poll(() => operator.bulkOperations.get(id), WAIT).toMatchObject({ status: 'done', done });
}

function work(queue: string, handler: StartWorkerOptions['handler']): void {
  const worker = startWorker({ store, clock: copy.clock, queue, handler, scheduler: false });
  onTestFinished(() => worker.close());
}
