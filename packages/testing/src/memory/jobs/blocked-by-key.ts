import { deadJobsHold } from '@holdfast/contract/rules';
import { holdersOf } from './dedupe-keys.js';
import type { JobTable } from './job-table.js';
import type { MemoryJob } from './memory-job.js';

/** Whether another job with its debounce key keeps a dead job from being retried. See `JobStore.redrive`. */
export function isBlockedByKey({ jobs, settings }: JobTable, dead: MemoryJob, isSingleJob = false): boolean {
  const { isDebounced, number, shape, dedupe, group, mark } = dead;
  if (!isDebounced || dedupe === undefined) return false;
  if (group !== undefined && deadJobsHold(settings.groupDefaults(shape.queue))) return false;
  if (holdersOf(jobs, shape.queue, dedupe.key).length > 0) return true;
  if (isSingleJob && mark !== undefined) return false;
  const newer = jobs.filter((job) => job.isDebounced && job.number > number && job.state !== 'cancelled');
  return newer.some((job) => job.shape.queue === shape.queue && job.dedupe?.key === dedupe.key);
}
