import type { DebounceExemptions } from '@holdfast/contract/internal';
import { holdersOf, supersedes } from './dedupe-keys.js';
import type { JobTable } from './job-table.js';
import type { MemoryJob } from './memory-job.js';

/** Whether another job with its debounce key keeps a dead job from being retried. See `JobStore.redrive`. */
export function isBlockedByKey({ jobs, settings }: JobTable, dead: MemoryJob, exemptions: DebounceExemptions): boolean {
  const { isDebounced, shape, dedupe, mark } = dead;
  if (!isDebounced || dedupe === undefined || settings.isHoldingGroup(dead)) return false;
  if (holdersOf(jobs, shape.queue, dedupe.key).length > 0) return true;
  if (exemptions.isSingleJob && mark !== undefined) return false;
  const counts = (job: MemoryJob) => job.isDebounced && !(exemptions.includeSuperseded && job.state === 'completed');
  return jobs.some((job) => counts(job) && supersedes(job, dead));
}
