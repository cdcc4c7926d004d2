import { type ActionOutcome, type JobState, LIFECYCLE } from '@holdfast/contract';
import type { SelectedJobs } from '../queries/selected-jobs.js';
import type { JobAction } from './job-action.js';
import type { MemoryJob } from './memory-job.js';

/** Applies an action to the jobs whose state allows it, and counts the others as skipped. */
export function applyToSelected(
  { jobs, next, changeMax }: SelectedJobs,
  wanted: JobAction,
  action: (job: MemoryJob) => void,
): ActionOutcome {
  const skipped: Partial<Record<JobState | 'missing', number>> = {};
  const skip = (why: JobState | 'missing') => {
    skipped[why] = (skipped[why] ?? 0) + 1;
  };
  let done = 0;
  for (const job of jobs) {
    if (job === undefined) skip('missing');
    else if (changeMax !== undefined && job.changeNumber > changeMax) skip(job.state);
    else if (LIFECYCLE[job.state][wanted.kind] === 'refused' || hasNoEffect(wanted, job)) skip(job.state);
    else {
      action(job);
      done++;
    }
  }
  return { matched: jobs.length, done, skipped, ...(next === undefined ? {} : { next }) };
}

function hasNoEffect(action: JobAction, { shape, suspended, failure }: MemoryJob): boolean {
  if (action.kind === 'redrive') return failure !== undefined;
  if (action.kind === 'runNow') return suspended === true;
  return action.kind === 'transfer' && shape.queue === action.queue;
}
