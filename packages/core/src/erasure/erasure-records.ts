/** The entries that make an erasure durable, one for each job. See README.md. */
import type { Entry, JobId, JobStore } from '@holdfast/contract';
import { readKeys, STORE_LIMITS } from '@holdfast/contract/internal';
import { chunksOf } from '../runtime/chunks.js';

export const ERASURES_NAMESPACE = 'holdfast.erasures';
/** Longer than a process holds what it has yet to write about a job, such as its history or an alert. */
const REPEAT_AFTER_MS = 60_000;

export interface ErasedJob {
  readonly id: JobId;
  /** Leads to the job's copies in its flow. Absent if the whole flow is erased too. */
  readonly noticeTag?: string | undefined;
  readonly actor: string;
}

/** Keeps the records that exist, and with them the tags of jobs that are deleted by now. */
export async function recordErasures(store: JobStore, jobs: readonly ErasedJob[]): Promise<void> {
  for (const chunk of chunksOf(jobs, STORE_LIMITS.entriesMax)) {
    const { entries, nowMs } = await readKeys(store, ERASURES_NAMESPACE, idsOf(chunk));
    const recorded = new Set(entries.map(({ key }) => key));
    const dueAtMs = Math.ceil(nowMs) + REPEAT_AFTER_MS;
    const writes = chunk
      .filter(({ id }) => !recorded.has(id))
      .map(({ id, ...record }) => ({ namespace: ERASURES_NAMESPACE, key: id, value: JSON.stringify(record), dueAtMs }));
    if (writes.length > 0) await store.commit({ writes, essential: true });
  }
}

/** Those of the jobs whose erasure has begun, and has not been repeated by a coordinator yet. */
export async function recentlyErased(store: JobStore, ids: readonly JobId[]): Promise<Set<JobId>> {
  if (ids.length === 0) return new Set();
  return new Set((await readKeys(store, ERASURES_NAMESPACE, ids)).entries.map(({ key }) => key));
}

export function erasedJobOf({ key, value }: Entry): ErasedJob {
  return { id: key, ...JSON.parse(value) };
}

export function idsOf(jobs: readonly { readonly id: JobId }[]): JobId[] {
  return jobs.map(({ id }) => id);
}
