import { type JobId, type JobStore, UnrecoverableError } from '@holdfast/contract';
import { readKeys, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { inOrder, readStored } from './storage/read-steps.js';
import { type Head, parseHead, type StepRecord } from './storage/step-records.js';

/** A job needs the children of a spawn until it has acted on their outcomes, by starting a later step. */
export function needsChildren(spawn: StepRecord, steps: readonly StepRecord[]): boolean {
  const follows = ({ order, precedes }: StepRecord): boolean => order > spawn.order && !precedes?.includes(spawn.name);
  return spawn.state === 'waiting' || (spawn.state === 'completed' && !steps.some(follows));
}

/** Reads the steps of jobs that may have been deleted. Damaged ones are left out, so that they stop no other job. */
export async function* stepsOfJobs(
  store: JobStore,
  ids: readonly JobId[],
): AsyncGenerator<{ head: Head; steps: StepRecord[] }> {
  for (const { value } of (await readKeys(store, STEPS_NAMESPACE, ids.map(stepKeys.head))).entries) {
    try {
      const listed = parseHead(value);
      const { head, paged } =
        listed.pages > 0 ? await readStored(store, listed.jobId, listed.identity) : { head: listed, paged: [] };
      if (head !== undefined) yield { head, steps: inOrder(head, paged) };
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof UnrecoverableError)) throw error;
    }
  }
}
