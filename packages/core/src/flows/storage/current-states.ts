/** Reads what has happened to the jobs of a flow, which its stored progress may not show yet. */

import type { FlowId, JobId, JobState, JobStore } from '@holdfast/contract';
import { STORE_LIMITS as LIMITS, NOTICES_NAMESPACE, parseNotice, readPrefix } from '@holdfast/contract/internal';
import { batched } from '../../runtime/batched.js';
import { chunksOf } from '../../runtime/chunks.js';
import { type FlowTag, parseTag } from './flow-keys.js';

export type FoundState = JobState | 'missing';

export async function statesOf(store: JobStore, ids: readonly JobId[]): Promise<FoundState[]> {
  const states: FoundState[] = [];
  for (const chunk of chunksOf(ids, LIMITS.entriesMax)) states.push(...(await store.jobStates(chunk)));
  return states;
}

const readers = new WeakMap<JobStore, (id: JobId) => Promise<FoundState>>();

/** Concurrent calls share one read. */
export function stateOf(store: JobStore, id: JobId): Promise<FoundState> {
  const read = readers.get(store) ?? batched((ids: JobId[]) => store.jobStates(ids));
  readers.set(store, read);
  return read(id);
}

/** The jobs of a flow that have stopped being dead, and whose notices no coordinator has handled yet. */
export async function pendingRevivals(store: JobStore, id: FlowId): Promise<FlowTag[]> {
  const tags: FlowTag[] = [];
  for await (const { entries } of readPrefix(store, NOTICES_NAMESPACE, '')) {
    for (const { value } of entries) {
      const notice = value.startsWith(id) ? parseNotice(value) : undefined;
      const tag = notice?.event === 'revived' ? parseTag(notice.tag) : undefined;
      if (tag !== undefined) tags.push(tag);
    }
  }
  return tags;
}
