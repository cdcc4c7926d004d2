import type { CheckedClaim } from '@holdfast/contract/rules';
import { inOrder } from '../jobs/job-fields.js';
import type { JobTable } from '../jobs/job-table.js';
import type { MemoryJob } from '../jobs/memory-job.js';

/** Jobs by group. Jobs without a group are under `undefined`. */
export type JobsByGroup = Map<string | undefined, MemoryJob[]>;

/** Returns the unfinished jobs of each group of a queue: marked jobs first, and then by position. */
export function groupMembers({ uncompleted, settings }: JobTable, queue: string): Map<string, MemoryJob[]> {
  const members = uncompleted
    .filter(({ shape, group }) => shape.queue === queue && group !== undefined)
    .filter((job) => job.endedNumber === undefined || settings.isHoldingGroup(job))
    .sort(
      (one, other) =>
        Number(one.mark === undefined) - Number(other.mark === undefined) || one.position - other.position,
    );
  return Map.groupBy(members, ({ group }) => group!);
}

/** Returns the jobs of a queue that only limits can keep from starting, in claim order within each group. */
export function startableJobs(
  table: JobTable,
  queue: string,
  { names, exceptNames }: Partial<Pick<CheckedClaim, 'names' | 'exceptNames'>> = {},
): JobsByGroup {
  const ordered = table.settings.groupDefaults(queue).ordered ? groupMembers(table, queue) : undefined;
  const jobs = table.uncompleted
    .filter(({ state, shape }) => state === 'ready' && shape.queue === queue)
    .filter(({ shape }) => names?.includes(shape.name) ?? !exceptNames?.includes(shape.name))
    .filter((job) => ordered === undefined || job.group === undefined || ordered.get(job.group)?.[0] === job)
    .sort(inOrder);
  return Map.groupBy(jobs, ({ group }) => group);
}
