import type { JobStore } from '@holdfast/contract';
import { stateOf } from '../../flows/storage/current-states.js';
import { replaceSteps } from '../storage/journal.js';
import { type Head, restarted, type StepRecord } from '../storage/step-records.js';

/** Restores the steps and returns true, unless the job has been retried or deleted. */
export type UndoReset = () => Promise<boolean>;

/**
 * Replaces the steps of a dead job before its retry. After a crash in between, the job is still dead, and any retry
 * runs the steps that were reset.
 * @returns the function to call if the job is not retried after all, or `undefined` if it has been retried meanwhile
 */
export async function resetSteps(
  store: JobStore,
  { head, steps }: { readonly head: Head; readonly steps: readonly StepRecord[] },
  records: readonly StepRecord[],
): Promise<UndoReset | undefined> {
  const replace = async (expected: Head, next: readonly StepRecord[]) =>
    (await stateOf(store, head.jobId)) === 'dead' ? replaceSteps(store, expected, next) : undefined;
  const written = await replace(head, records);
  return written && (async () => (await replace(written, steps)) !== undefined);
}

/** Gives new attempts to some of a job's steps, which continue from their checkpoints. */
export function withRestarted(all: readonly StepRecord[], failed: readonly StepRecord[]): StepRecord[] {
  return all.map((step) => (failed.includes(step) ? restarted(step, step.cursor) : step));
}

/** Names the steps that may have compensated for a failure. One that has failed too can still have had its effect. */
export function stepsAfter(all: readonly StepRecord[], thrown: readonly StepRecord[]): string[] {
  const first = thrown.find(({ name }) => !thrown.some(({ parent }) => parent === name))!;
  const isSource = (step: StepRecord): boolean => step.isFinal === true && thrown.includes(step);
  return all.filter((step) => step.order > first.order && !isSource(step)).map(({ name }) => name);
}
