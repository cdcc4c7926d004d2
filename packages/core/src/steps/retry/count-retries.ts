import type { JobId, JobStore } from '@holdfast/contract';
import { readKeys, STEPS_NAMESPACE, STORE_LIMITS, stepKeys } from '@holdfast/contract/internal';
import { commitAll } from '../../flows/coordinator/flow-change.js';
import { statesOf } from '../../flows/storage/current-states.js';
import { chunksOf } from '../../runtime/chunks.js';
import { type Head, recordWrite } from '../storage/step-records.js';

/**
 * Records a retry in the heads of those jobs that are dead. It precedes the redrive and is never undone, because a
 * dead job can only run again through some retry. After a conflict, the job's history still shows the redrive.
 */
export async function countRetries(store: JobStore, all: readonly JobId[], skipsStale: boolean): Promise<void> {
  // The reserve of a full disk is kept for the steps of running jobs.
  if (store.health().status === 'full') return;
  for (const ids of chunksOf([...new Set(all)], STORE_LIMITS.pageRowsMax)) {
    const { entries, nowMs } = await readKeys(store, STEPS_NAMESPACE, ids.map(stepKeys.head));
    const heads = entries.map(({ value }): Head => JSON.parse(value));
    // The states are read last, so an unchanged head has no failure that is newer than the death.
    const states = await statesOf(
      store,
      heads.map(({ jobId }) => jobId),
    );
    const changes = entries.flatMap(({ key, version }, index) => {
      const retries = (heads[index]!.retries ?? 0) + 1;
      const head: Head = { ...heads[index]!, retries, skipsStale: skipsStale || undefined };
      const write = { ...recordWrite(key, head, nowMs), ifVersion: version };
      return states[index] === 'dead' ? [{ writes: [write], decide: [] }] : [];
    });
    await commitAll(store, changes);
  }
}
