import type { Alert, DeadGroup, JobId, JobStore, QueueSummary } from '@holdfast/contract';
import { allGroups } from '../redaction/error-groups.js';
import { readFailingSteps } from '../steps/step-progress.js';
import { NEW_ERROR_MS } from './attention.js';
import { deadJobsKeptMs } from './deleted-dead-jobs.js';
import { FAILED, repeatingSinceMs } from './stalled-jobs.js';
import { attemptsSince } from './threshold-rules.js';

/** What an alert remembers of its warning, in order to check later that the problem is over. */
export interface Evidence {
  readonly jobId?: JobId | undefined;
  readonly fingerprint?: string | undefined;
}

/**
 * Whether an alert whose warning has gone can clear. A warning also goes when work stops altogether, for example during
 * a backoff or a pause, so this requires that work has succeeded since, or that none is left.
 */
export async function hasRecovered(
  store: JobStore,
  { kind, queue, firedAtMs }: Alert,
  { jobId, fingerprint }: Evidence,
  nowMs: number,
): Promise<boolean> {
  if (fingerprint !== undefined) {
    const group = (await allGroups(store)).find((one) => one.fingerprint === fingerprint);
    if (group !== undefined) return hasCompletedAfter(store, group);
    // Jobs that are gone before their retention ends were retried or deleted by a person.
    const keptMs = deadJobsKeptMs(await store.retentionInForce?.(), queue ?? '');
    if (nowMs < firedAtMs - NEW_ERROR_MS + keptMs) return true;
  }
  const job = jobId === undefined ? undefined : await store.job(jobId);
  if (kind === 'failingJobs') return job === undefined || repeatingSinceMs(job, FAILED) === undefined;
  // A restart only makes a hung job start again.
  if (kind === 'longRunning') return job?.state !== 'leased' && job?.state !== 'ready';
  if (kind === 'failingSteps') return !(await readFailingSteps(store)).some((step) => step.jobId === jobId);
  const [summary] = queue === undefined ? [] : await store.queues([queue]);
  if (summary === undefined || hasCompletedSince(summary, firedAtMs)) return true;
  if (kind === 'newError' || kind === 'deletedDeadJobs') return false;
  const { counts, retrying, oldestReadyAtMs = Number.POSITIVE_INFINITY } = summary;
  if (kind === 'failureRate') return counts.ready + counts.leased + counts.dead + retrying === 0;
  if (kind === 'oldBacklog' && jobId !== undefined) return job?.state !== 'ready';
  return (kind !== 'oldBacklog' && kind !== 'nobodyWorks') || counts.leased > 0 || oldestReadyAtMs > firedAtMs;
}

/** Whether a job like the last of these dead jobs has completed since. */
async function hasCompletedAfter(store: JobStore, group: DeadGroup): Promise<boolean> {
  const last = group.samples[0] === undefined ? undefined : await store.job(group.samples[0]);
  const { queue, name } = last ?? { ...group.queues[0]!, ...group.names[0]! };
  const [summary] = await store.queues([queue]);
  // Without retained jobs, only the queue's counts are left.
  if (summary?.counts.completed === 0) return hasCompletedSince(summary, group.lastDeadAtMs);
  const filter = { queue, name, state: 'completed', updatedFromMs: Math.floor(group.lastDeadAtMs) + 1 } as const;
  return (await store.browse(filter, { limit: 1 })).rows.length > 0;
}

function hasCompletedSince({ throughput }: QueueSummary, fromMs: number): boolean {
  const { attempts, failed } = attemptsSince(fromMs, throughput);
  return attempts > failed;
}
