import type { JobDetail, JobId, JobStore } from '@holdfast/contract';
import { identityOf, readKeys, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { STORE_LIMITS, supportsEntries, textProblem } from '@holdfast/contract/rules';
import { readOr } from '../errors/error-cause.js';
import { type Head, hasCallback, isAwaited, type StepRecord } from './storage/step-records.js';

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

/** Like `readHeads`, before the jobs are read. A head may belong to a job that has since been replaced. */
export async function headsById(store: Partial<JobStore>, ids: readonly JobId[]): Promise<Map<JobId, Head>> {
  // Any text can be passed as an id, but not as a key.
  const jobs = ids.filter((id) => !textProblem(stepKeys.head(id), STORE_LIMITS.entryKeyBytesMax)).map((id) => ({ id }));
  return new Map([...(await readHeads(store, jobs))].map(([{ id }, head]) => [id, head]));
}

/**
 * The steps for which a waiting job was last released. A job that woke, but failed or snoozed before it returned to its
 * wait, has none: every run that reaches a `sleep`, `receive` or `spawn` writes the head.
 */
export function awaitedSteps(job: JobDetail, head: Head | undefined): StepRecord[] {
  const { outcome = 'released', startedAtMs = 0 } = job.attemptLog.at(-1) ?? {};
  if (head === undefined || outcome !== 'released' || head.identity !== identityOf(job)) return [];
  const wasWritten = head.atMs >= Math.floor(startedAtMs);
  return head.steps.filter((step) => isAwaited(step, head) && (wasWritten || hasCallback(step)));
}

export async function hasAnySteps(store: Partial<JobStore>): Promise<boolean> {
  const page = await store.entries?.({ namespace: STEPS_NAMESPACE, prefix: stepKeys.head(''), limit: 1 });
  return page?.entries.length === 1;
}
