import type { JobDetail, JobId, JobStore } from '@holdfast/contract';
import { identityOf, readKeys, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { readOr } from '../errors/error-cause.js';
import { type Head, hasCallback, isAwaited, parseHead, type StepRecord } from './storage/step-records.js';

/** Reads the heads of many jobs, which hold all their unfinished steps. Leaves out the jobs without a readable one. */
export async function readHeads<Job extends { readonly id: JobId; readonly enqueuedAtMs?: number }>(
  store: JobStore,
  jobs: readonly Job[],
): Promise<Map<Job, Head>> {
  const heads = new Map<Job, Head>();
  if (jobs.length === 0) return heads;
  const byKey = new Map(jobs.map((job) => [stepKeys.head(job.id), job]));
  for (const { key, value } of (await readKeys(store, STEPS_NAMESPACE, [...byKey.keys()])).entries) {
    const job = byKey.get(key)!;
    const head = readOr<Head | undefined>(undefined, () => parseHead(value));
    // An older head belongs to a job that this one has replaced.
    if (head?.steps !== undefined && head.atMs >= (job.enqueuedAtMs ?? 0)) heads.set(job, head);
  }
  return heads;
}

/** The run after which a waiting job was released. */
interface Release {
  readonly identity: string;
  readonly startedAtMs: number;
}

/** Returns `undefined` if the job's last run has failed, so that it waits for its own backoff. */
export function releaseOf(job: JobDetail): Release | undefined {
  const { outcome = 'released', startedAtMs = 0 } = job.attemptLog.at(-1) ?? {};
  return outcome === 'released' ? { identity: identityOf(job), startedAtMs } : undefined;
}

/**
 * The steps for which a job was released. A job that woke, but snoozed before it returned to its wait, has none: every
 * run that reaches a `sleep`, `receive` or `spawn` writes the head.
 */
export function awaitedSteps(release: Release | undefined, head: Head): StepRecord[] {
  if (release?.identity !== head.identity) return [];
  const wasWritten = head.atMs >= Math.floor(release.startedAtMs);
  return head.steps.filter((step) => isAwaited(step, head) && (wasWritten || hasCallback(step)));
}

export async function hasAnySteps(store: JobStore): Promise<boolean> {
  const page = await store.entries({ namespace: STEPS_NAMESPACE, prefix: stepKeys.head(''), limit: 1 });
  return page.entries.length === 1;
}
