import assert from 'node:assert/strict';
import type { DependencyOutcome, FailItem } from '@holdfast/contract';
import { describe, type ModelJob } from '../model.js';
import { resultOf } from '../process.js';

/** Whether the outcome has the job's result, or reports that it is lost. */
export function hasResultOf(job: ModelJob, outcome: DependencyOutcome | undefined): boolean {
  if (outcome?.state !== 'completed') return false;
  return outcome.resultLost ? job.losesResult === true : !job.losesResult && outcome.result === resultOf(job);
}

/** @throws ResultLostError if a result is lost, unless the reader checks for that */
export function useResults(reader: ModelJob, outcomes: readonly DependencyOutcome[]): void {
  for (const outcome of reader.ignoresResultLost ? outcomes : []) {
    if (outcome.state === 'completed' && outcome.resultLost)
      assert.fail(`${reader.label} has read a lost result as ${outcome.result}.`);
  }
}

/** Call for a failure that the store has accepted. After the death, a deployment adds the check to the handler. */
export function checkReaderFailure(job: ModelJob, { error }: FailItem): void {
  if (error.class !== 'ResultLostError') return;
  assert(job.ignoresResultLost, `${describe(job)} failed of a lost result, although it checks resultLost.`);
  const isEnded = job.status === 'dead' && error.endedBy === 'unrecoverable';
  assert(isEnded, `After reading a lost result, ${describe(job)} has the error ${JSON.stringify(error)}.`);
  job.ignoresResultLost = false;
}
