/** Derives the status that a stream's readers see from a job and its steps. */
import type { JobDetail, JobStore } from '@holdfast/contract';
import { awaitedSteps, readHeads, releaseOf } from '../../steps/read-heads.js';
import { awaitsRetry } from '../../steps/storage/step-records.js';
import type { StreamUpdate } from './stream-update.js';

export interface JobStatus {
  readonly status: StreamUpdate['status'];
  /** When the retry is due, which may have passed. */
  readonly retryAtMs?: number | undefined;
}

export async function readStatus(store: JobStore, job: JobDetail): Promise<JobStatus> {
  const { state, suspended, runAtMs } = job;
  if (state === 'leased') return { status: 'running' };
  if (state !== 'scheduled' && state !== 'ready') return { status: state };
  const run = job.attemptLog.at(-1);
  if (run === undefined || suspended) return { status: 'waiting' };
  const dueAtMs = run.outcome === 'released' ? await readStepRetryTime(store, job) : runAtMs;
  if (dueAtMs === undefined) return { status: 'waiting' };
  return { status: 'retrying', retryAtMs: state === 'scheduled' ? Math.max(runAtMs, dueAtMs) : undefined };
}

/** A step's backoff releases its job, as a sleep does. */
async function readStepRetryTime(store: JobStore, job: JobDetail): Promise<number | undefined> {
  const head = (await readHeads(store, [job])).get(job);
  const release = releaseOf(job)!;
  const times = (head === undefined ? [] : awaitedSteps(release, head))
    .filter(awaitsRetry)
    .map(({ untilMs = 0 }) => untilMs)
    // The last run has passed over a retry that was due, so a deployment has removed that step.
    .filter((untilMs) => untilMs > release.startedAtMs);
  return times.length === 0 ? undefined : Math.min(...times);
}
