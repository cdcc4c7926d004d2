import { JOB_STATES, type JobState, type Retention } from '@holdfast/contract';
import { newKeySeed } from '../../runtime/system-random.js';
import { LIMITS } from '../bounds.js';
import { Replay } from '../engine/recovery/replay.js';
import type { LogReplay } from '../log/log-record.js';
import type { LogSnapshot } from '../log/reading/log-snapshot.js';
import { JobTable } from '../state/jobs/job-table.js';
import type { Progress } from './tool-options.js';

const KEEP = { count: LIMITS.retentionCountMax, ageMs: null, bytes: null, minCount: 0 };
/** For tools that rewrite a log: which finished jobs to delete is the application's decision. */
export const KEEP_ALL_JOBS: Retention = { completed: KEEP, cancelled: KEEP, dead: KEEP, queues: {} };

/** Uses a random hash seed, because dedupe keys in a log could be crafted to collide under a known one. */
export function newJobTable(retention: Retention): JobTable {
  return new JobTable(retention, newKeySeed());
}

/** Replays a log into `table`, and reports how much of it has been read. */
export function replayInto(table: JobTable, { bytes }: LogSnapshot, progress: Progress): LogReplay {
  const replay = new Replay(table);
  let readBytes = 0;
  return {
    segment: (header) => replay.segment(header),
    record: (record) => {
      replay.record(record);
      readBytes += record.recordBytes;
      progress.report('Reading', readBytes, bytes);
    },
    nextId: () => table.nextNumber,
  };
}

export interface JobStats {
  readonly counts: Readonly<Record<JobState, number>>;
  readonly queues: readonly { readonly queue: string; readonly counts: Readonly<Record<JobState, number>> }[];
}

/** Counts the jobs in a table by state and by queue. */
export function countJobs(table: JobTable): JobStats {
  const queues = [...table.shapes.queues()].map((queue) => ({ queue: queue.name, counts: queue.counts() }));
  const counts = { scheduled: 0, ready: 0, leased: 0, completed: 0, dead: 0, cancelled: 0 };
  for (const queue of queues) {
    for (const state of JOB_STATES) counts[state] += queue.counts[state];
  }
  return { counts, queues: queues.toSorted((a, b) => (a.queue < b.queue ? -1 : 1)) };
}
