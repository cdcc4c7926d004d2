/** Deletes the steps, streams and messages of erased jobs. */
import type { Entry, EntryWrite, JobId, JobStore } from '@holdfast/contract';
import { readKeys, STEPS_NAMESPACE, stepKeys } from '@holdfast/contract/internal';
import { mapInBatches } from '../runtime/map-in-batches.js';
import { stepsOfJobs } from '../steps/spawn-records.js';
import { pageDeletions } from '../steps/storage/read-steps.js';
import {
  fenceOf,
  type Head,
  isFence,
  type Lifetime,
  recordWrite,
  type StepRecord,
} from '../steps/storage/step-records.js';
import { headWrite, noValues, STREAMS_NAMESPACE, streamKeys } from '../streams/storage/stream-records.js';
import { commitEach, rewriteEntries } from './rewrite-entries.js';

/**
 * Replaces the steps of jobs with fences, so that no run can record another step or spawn another job.
 * @param stored Those of the jobs that exist. Any other gets a fence only in place of its steps.
 * @param keepSpawns Must store what the spawns lead to. It is called again if a job has changed its steps meanwhile.
 */
export async function fenceSteps(
  store: JobStore,
  ids: readonly JobId[],
  stored: ReadonlySet<JobId>,
  keepSpawns: (spawns: readonly StepRecord[]) => Promise<void>,
): Promise<void> {
  for (;;) {
    const { entries, nowMs } = await readKeys(store, STEPS_NAMESPACE, ids.map(stepKeys.head));
    const heads = new Map(entries.map((entry) => [entry.key, entry]));
    const open = ids.filter((id) => needsFence(heads.get(stepKeys.head(id)), stored.has(id)));
    if (open.length === 0) return;
    const spawns: StepRecord[] = [];
    for await (const { steps } of stepsOfJobs(store, open)) spawns.push(...steps.filter(({ flowId }) => flowId));
    await keepSpawns(spawns);
    const fence = (id: JobId): EntryWrite[] => {
      const key = stepKeys.head(id);
      const head = heads.get(key);
      const write = recordWrite<Head>(key, { ...fenceOf(id, nowMs), pages: 0, steps: [] });
      return [{ ...write, ifVersion: head?.version ?? null }, ...(head ? pageDeletions(JSON.parse(head.value)) : [])];
    };
    if (await commitEach(store, open.map(fence))) return;
  }
}

/** @param stored See `fenceSteps`. */
export async function fenceStreams(store: JobStore, ids: readonly JobId[], stored: ReadonlySet<JobId>): Promise<void> {
  const { entries, nowMs } = await readKeys(store, STREAMS_NAMESPACE, ids.map(streamKeys.head));
  const heads = new Map(entries.map((entry) => [entry.key, entry]));
  const headOf = (id: JobId): Entry | undefined => heads.get(streamKeys.head(id));
  const fence = (id: JobId): EntryWrite[] => {
    const { ifVersion: _, ...write } = headWrite({ ...noValues(), ...fenceOf(id, nowMs) }, null);
    return [write];
  };
  await commitEach(store, ids.filter((id) => needsFence(headOf(id), stored.has(id))).map(fence));
  // A run may have written its first pages just before the fence.
  const fenced = ids.filter((id) => stored.has(id) || headOf(id) !== undefined);
  await mapInBatches(fenced, (id) => rewriteEntries(store, STREAMS_NAMESPACE, streamKeys.pages(id), () => null));
}

function needsFence(head: Entry | undefined, isStored: boolean): boolean {
  return head === undefined ? isStored : !isFence(JSON.parse(head.value));
}

/** Deletes the messages to jobs, the results of their transactions, and the errors of their failing steps. */
export async function deleteLooseEntries(store: JobStore, ids: ReadonlySet<JobId>): Promise<void> {
  await mapInBatches([...ids], (id) => rewriteEntries(store, STEPS_NAMESPACE, stepKeys.mailbox(id), () => null));
  // These keys are hashes, which include the identity of a job that may have been replaced since.
  for (const prefix of [stepKeys.transaction(''), stepKeys.failure('')]) {
    await rewriteEntries(store, STEPS_NAMESPACE, prefix, ({ value }) => {
      const { jobId = '' }: Lifetime = JSON.parse(value);
      return ids.has(jobId) ? null : undefined;
    });
  }
}
