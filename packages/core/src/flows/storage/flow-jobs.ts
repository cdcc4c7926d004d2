import type { Entry, FlowId, JobId, JobState, JobStore } from '@holdfast/contract';
import {
  DEAD_SPAWNS_NAMESPACE,
  STORE_LIMITS as LIMITS,
  readPrefix,
  SPAWNS_NAMESPACE,
} from '@holdfast/contract/internal';
import { chunksOf } from '../../runtime/chunks.js';
import { FLOWS_NAMESPACE, flowKeys } from './flow-keys.js';

/** Each entry lists up to 1,000 jobs. */
const ENTRIES_PER_READ = 50;

export interface StoredJob {
  readonly id: JobId;
  readonly state: JobState;
}

/** Yields the jobs of a flow that still exist, 1 to 1,000 at a time. */
export async function* storedJobs(store: JobStore, id: FlowId): AsyncGenerator<StoredJob[]> {
  for (const prefix of [flowKeys.plans(id), flowKeys.additions(id)]) {
    for await (const { entries } of readPrefix(store, FLOWS_NAMESPACE, prefix, ENTRIES_PER_READ)) {
      const listed = entries.flatMap(({ jobIds }) => jobIds);
      for (const ids of chunksOf(listed, LIMITS.entriesMax)) {
        const states = await store.jobStates(ids);
        const jobs = states.flatMap((state, index) => (state === 'missing' ? [] : [{ id: ids[index]!, state }]));
        if (jobs.length > 0) yield jobs;
      }
    }
  }
}

export function isUnfinished({ state }: { readonly state: JobState | 'missing' }): boolean {
  return state === 'scheduled' || state === 'ready' || state === 'leased';
}

/** Whether the job that spawned a flow has yet to copy its outcomes. */
export async function isAwaitedByStep(store: JobStore, id: FlowId): Promise<boolean> {
  return (await store.entries({ namespace: SPAWNS_NAMESPACE, keys: [id] })).entries.length > 0;
}

/** Exists while a job that has copied the outcomes of dead members can still be retried or cancelled. */
export async function deadSpawnEntry(store: JobStore, id: FlowId): Promise<Entry | undefined> {
  return (await store.entries({ namespace: DEAD_SPAWNS_NAMESPACE, keys: [id] })).entries[0];
}
