/** The filter fields that relate a job to a flow, a schedule, a worker or a dedupe key. */
import type { JobMeta } from '../job-meta.js';
import type { JobFilter } from '../job-selection.js';

const RELATIONS = ['flow', 'schedule', 'worker', 'key'] as const;

interface JobRelations {
  readonly noticeTag?: string | null | undefined;
  readonly meta?: JobMeta | undefined;
  readonly lastWorker?: string | null | undefined;
  readonly dedupeKey?: string | null | undefined;
}

/** The first field of the filter that selects jobs by their relations. */
export function relationIn(filter: JobFilter): (typeof RELATIONS)[number] | undefined {
  return RELATIONS.find((field) => filter[field] !== undefined);
}

export function matchesRelations(job: JobRelations, { flow, schedule, worker, key }: JobFilter): boolean {
  return (
    (flow === undefined || job.noticeTag?.split('.', 1)[0] === flow) &&
    (schedule === undefined || job.meta?.schedule?.key === schedule) &&
    (worker === undefined || job.lastWorker === worker) &&
    (key === undefined || job.dedupeKey === key)
  );
}
