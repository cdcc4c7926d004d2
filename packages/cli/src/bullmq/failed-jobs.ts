/**
 * Failed jobs are stored with the longest delay, so that no worker can claim them, and are then ended as dead.
 */

import type { ActionOrigin, JobDetail, JobError, JobId, JobStore } from '@holdfast/contract';
import { readPages, STORE_LIMITS } from '@holdfast/contract/internal';
import { jobDetails } from '@holdfast/core/internal/operator';
import { CommandError } from '../command-error.js';
import { EXIT } from '../exit-code.js';
import { digestOf } from './convert-job.js';

const WORKER = 'holdfast import-bullmq';

export const FAILED_JOB_OPTIONS = { maxAttempts: 1, delayMs: STORE_LIMITS.delayMsMax };

/** @throws CommandError, after which another import replaces the jobs that are left */
export async function failJobs(
  store: JobStore,
  errors: Readonly<Record<JobId, JobError>>,
  by: ActionOrigin,
): Promise<void> {
  const ids = Object.keys(errors);
  if (ids.length === 0) return;
  const { skipped } = await store.endJobs({ ids }, { state: 'dead', errors }, { ...by, actor: WORKER });
  if (skipped.scheduled)
    throw new CommandError(EXIT.rejected, 'The disk is full.', 'Free some space, and import again.');
}

/** Removes the jobs of an interrupted batch that did not get their error. @returns the digests of the others */
export async function recoverFailedJobs(
  store: JobStore,
  queue: string,
  digests: readonly string[],
  by: ActionOrigin,
): Promise<string[]> {
  const unseen = new Set(digests);
  const imported: string[] = [];
  const incomplete: JobId[] = [];
  for await (const page of readPages((request) => store.browse({ queue }, request))) {
    const candidates = page.rows.filter(({ maxAttempts }) => maxAttempts === 1).map(({ id }) => id);
    for await (const job of jobDetails(store, candidates)) {
      const digest = digestOf(job.headers);
      if (job.clonedFrom !== undefined || !unseen.delete(digest)) continue;
      if (isIncomplete(job)) incomplete.push(job.id);
      else imported.push(digest);
    }
    if (unseen.size === 0) break;
  }
  await discard(store, incomplete, by);
  return imported;
}

function isIncomplete({ acts, attemptLog }: JobDetail): boolean {
  const wasRetried = acts.some(({ act }) => act === 'redrive');
  return !wasRetried && attemptLog.every(({ worker, outcome }) => worker === WORKER && outcome !== 'failed');
}

async function discard(store: JobStore, ids: readonly JobId[], by: ActionOrigin): Promise<void> {
  if (ids.length === 0) return;
  await store.cancel({ ids }, by);
  await store.remove({ ids }, by);
}
