import type { JobError, JobMeta, RunMeta } from '@holdfast/contract';
import type { EngineLeaseRef } from '../../../src/log-store/engine/engine-calls.js';
import { type EngineHarness, SHAPE } from './engine-harness.js';
import { commit, put } from './entry-harness.js';
import { commitOf } from './flow-harness.js';

/** The call set `maxAttempts`, and the queue `backoff`. */
export const LEVELS = 0b11_10_01_00;
export const META: JobMeta = { retryForMs: 5000, schedule: { key: 'größe', tickAtMs: 1_700_000_000_000 } };
export const RUN_META: RunMeta = { progressAttempt: 1, postponed: { attempt: 1, count: 2 } };
export const ERROR: JobError = {
  class: 'TypeError',
  message: 'no such thing',
  stack: 'TypeError: no such thing\n    at send (/app/mail.js:3:1)',
  origin: 'handler',
  code: 'ECONNRESET',
  steps: ['charge'],
  endedBy: 'retryForMs',
};

export function noteRunMeta(harness: EngineHarness, { id, token }: EngineLeaseRef, runMeta: RunMeta): void {
  harness.note({ id, token, note: { progress: undefined, lines: [], droppedLines: 0, runMeta } });
}

/** Adds four jobs with facts, which are then retrying, dead, cancelled by their handler, and dead by a decision. */
export function addJobsWithFacts(harness: EngineHarness, queue = SHAPE.queue): number[] {
  const job = { shape: { ...SHAPE, queue, levels: LEVELS }, extras: { headers: { tenant: 'a' }, meta: META } };
  const ids = harness.enqueue(job, job, job);
  const leases = harness.claim({ queues: [queue] });
  for (const [index, then] of ([{ retryInMs: 3_600_000 }, 'dead', 'cancel'] as const).entries()) {
    noteRunMeta(harness, leases[index]!, RUN_META);
    harness.fail(leases[index]!, then, ERROR);
  }
  const { firstId } = commit(harness, commitOf([{ ...job, suspended: true }]));
  commit(harness, { writes: [put('flow', '')], decide: [{ id: harness.text(firstId), to: 'fail', error: ERROR }] });
  return [...ids, firstId];
}

/** What the store returns about the facts and the last error of each job. */
export function factsOf(harness: EngineHarness, ids: readonly number[]) {
  return ids.map((id) => {
    const { queue, levels, headers, meta, runMeta, attemptLog } = harness.job(id)!;
    let error = attemptLog.at(-1)?.error;
    if (error === undefined) {
      harness.engine.waitForEnd({ queue, id: harness.text(id) }, (_, end) => {
        error = end?.lastError;
      });
      harness.settle();
    }
    return { levels, headers, meta, runMeta, error };
  });
}

/** The result of `factsOf` for the jobs of `addJobsWithFacts`. */
export function expectedFacts(error = ERROR) {
  const facts = { levels: LEVELS, headers: { tenant: 'a' }, meta: META, runMeta: RUN_META, error };
  return [facts, facts, facts, { ...facts, runMeta: undefined }];
}
