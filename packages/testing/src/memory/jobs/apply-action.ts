import { type ActionOutcome, type JobState, LIFECYCLE } from '@holdfast/contract';
import type { DebounceExemptions } from '@holdfast/contract/internal';
import type { SelectedJobs } from '../queries/selected-jobs.js';
import { isBlockedByKey } from './blocked-by-key.js';
import type { JobAction } from './job-action.js';
import type { JobTable } from './job-table.js';
import type { MemoryJob } from './memory-job.js';

/** Applies an action to the jobs whose state allows it, and counts the others as skipped. */
export function applyToSelected(
  table: JobTable,
  { jobs, next, changeMax, exemptions = {} }: SelectedJobs,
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
    else if (!appliesTo(wanted, job, table, exemptions)) skip(job.state);
    else {
      action(job);
      done++;
    }
  }
  return { matched: jobs.length, done, skipped, ...(next === undefined ? {} : { next }) };
}

function appliesTo(action: JobAction, job: MemoryJob, table: JobTable, exemptions: DebounceExemptions): boolean {
  if (action.kind === 'end')
    return ['scheduled', 'ready', 'dead'].includes(job.state) && !job.suspended && !job.failure;
  if (LIFECYCLE[job.state][action.kind] === 'refused') return false;
  if (action.kind === 'redrive') return job.failure === undefined && !isBlockedByKey(table, job, exemptions);
  if (action.kind === 'runNow' || action.kind === 'reschedule') return !job.suspended;
  return action.kind !== 'transfer' || job.shape.queue !== action.queue;
}
