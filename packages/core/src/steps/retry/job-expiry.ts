/** Decides whether a job's `expiresInMs` still limits its retries. Workers and bulk retries share this decision. */
import type { JobDetail, JobId, JobStore, LeasedJob } from '@holdfast/contract';
import { identityOf, UNRECORDED_LEVELS } from '@holdfast/contract/internal';
import { holdingQueues } from '../../flows/retention/dead-members.js';
import { readHeads } from '../read-heads.js';
import { type Head, hasCallback, type StepRecord } from '../storage/step-records.js';

/** Returns infinity if the job has no expiry, or has outlived it by snoozing. */
export function expiresAtMsOf({
  enqueuedAtMs,
  meta,
  runMeta,
}: Pick<LeasedJob, 'enqueuedAtMs' | 'meta' | 'runMeta'>): number {
  const expiresInMs = runMeta?.hasSnoozed ? undefined : meta?.expiresInMs;
  return enqueuedAtMs + (expiresInMs ?? Number.POSITIVE_INFINITY);
}

/**
 * Returns the jobs whose expiry forbids a retry at the given time. It reads nothing unless a job is past its expiry,
 * and then reads the steps and the group settings of all such jobs together.
 * @param atMs In the store's time.
 */
export async function expiredAmong(store: JobStore, jobs: readonly JobDetail[], atMs: number): Promise<Set<JobId>> {
  const late = jobs.filter((job) => atMs > expiresAtMsOf(job) && !isRunOnRequest(job));
  const grouped = new Set(late.filter(({ group }) => group !== undefined).map(({ queue }) => queue));
  const [heads, holding] = await Promise.all([
    readHeads(store, late),
    grouped.size === 0 ? grouped : holdingQueues(store, [...grouped]),
  ]);
  // The death of a job that holds its group frees nothing, but stops the group until an operator acts.
  const wouldHoldGroup = ({ queue, group }: JobDetail): boolean => group !== undefined && holding.has(queue);
  const expired = late.filter((job) => !wouldHoldGroup(job) && !isUnderWay(job, heads.get(job)));
  return new Set(expired.map(({ id }) => id));
}

/**
 * Whether the job is a clone, or has not started in time since its enqueue or its last redrive. A store lets a job
 * start that late only at an operator's request.
 */
function isRunOnRequest(job: JobDetail): boolean {
  // A clone that release 0.5.0 or an earlier one made has the recorded expiry of its original.
  if (job.clonedFrom !== undefined) return true;
  const sinceMs = job.acts.findLast(({ act }) => act === 'redrive')?.atMs ?? job.enqueuedAtMs;
  const first = job.attemptLog.find(({ startedAtMs }) => startedAtMs >= sinceMs);
  return first === undefined || first.startedAtMs > expiresAtMsOf(job);
}

/** Whether the job would be left half done. */
function isUnderWay(job: JobDetail, head: Head | undefined): boolean {
  if (head !== undefined && head.identity === identityOf(job)) return head.pages > 0 || head.steps.some(isProgress);
  // Earlier releases did not record a snooze, so any release of their jobs may have been one.
  return job.levels === UNRECORDED_LEVELS && job.attemptLog.some(({ outcome }) => outcome === 'released');
}

/** A step without a callback is a wait, which snoozes its job. */
function isProgress(step: StepRecord): boolean {
  return step.state === 'completed' || step.cursor !== undefined || !hasCallback(step);
}
