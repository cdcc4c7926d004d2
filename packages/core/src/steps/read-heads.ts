import type { JobId, JobStore } from '@holdfast/contract';
import { readKeys, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { supportsEntries } from '@holdfast/contract/rules';
import { readOr } from '../errors/error-cause.js';
import type { Head } from './storage/step-records.js';

/** Reads the heads of many jobs, which hold all their unfinished steps. Leaves out the jobs without a readable one. */
export async function readHeads<Job extends { readonly id: JobId; readonly enqueuedAtMs?: number }>(
  store: Partial<JobStore>,
  jobs: readonly Job[],
): Promise<Map<Job, Head>> {
  const heads = new Map<Job, Head>();
  if (jobs.length === 0 || !supportsEntries(store)) return heads;
  const byKey = new Map(jobs.map((job) => [stepKeys.head(job.id), job]));
  for (const { key, value } of (await readKeys(store, STEPS_NAMESPACE, [...byKey.keys()])).entries) {
    const job = byKey.get(key)!;
    const head = readOr<Head | undefined>(undefined, () => JSON.parse(value));
    // An older head belongs to a job that this one has replaced.
    if (head?.steps !== undefined && head.atMs >= (job.enqueuedAtMs ?? 0)) heads.set(job, head);
  }
  return heads;
}

export async function hasAnySteps(store: Partial<JobStore>): Promise<boolean> {
  const page = await store.entries?.({ namespace: STEPS_NAMESPACE, prefix: stepKeys.head(''), limit: 1 });
  return page?.entries.length === 1;
}
