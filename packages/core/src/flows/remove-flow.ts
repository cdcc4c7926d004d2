import {
  type ActionOrigin,
  type ActionOutcome,
  type Entry,
  type FlowId,
  FlowNotFoundError,
  FlowRunningError,
  type JobStore,
} from '@holdfast/contract';
import { readKeys, readPrefix } from '@holdfast/contract/internal';
import { isAwaitedByStep, isUnfinished, storedJobs } from './storage/flow-jobs.js';
import { FLOWS_NAMESPACE, flowKeys, isFlowId } from './storage/flow-keys.js';
import { deletion, type FlowHead, readableHead } from './storage/flow-records.js';

const PARTS_PER_COMMIT = 100;

/**
 * Deletes a flow's jobs, and then its entries. It writes only deletions, which a full disk accepts, and works on a flow
 * that cannot be decoded. The head goes last, so an interrupted call can be repeated.
 */
export async function removeFlow(store: JobStore, id: FlowId, by: ActionOrigin): Promise<ActionOutcome> {
  const { spawnedBy } = await requireHead(store, id);
  if (spawnedBy !== undefined && (await isAwaitedByStep(store, id))) {
    throw new FlowRunningError(id, `is needed by job ${spawnedBy}. Let that job continue, or remove it first.`);
  }
  const intake = await readIntake(store, id);
  // The head lags behind the jobs while no coordinator runs.
  for await (const jobs of storedJobs(store, id)) if (jobs.some(isUnfinished)) throw new FlowRunningError(id);

  let done = 0;
  for await (const jobs of storedJobs(store, id)) {
    if (jobs.some(isUnfinished)) throw new FlowRunningError(id);
    const outcome = await store.remove({ ids: jobs.map((job) => job.id) }, by);
    if (outcome.skipped.leased) throw new FlowRunningError(id);
    done += outcome.done;
  }
  // If retention has deleted the flow meanwhile, the scan may have missed jobs.
  const { requestId } = await requireHead(store, id);
  await deleteFlowEntries(store, id, intake, requestId);
  return { matched: done, done, skipped: {} };
}

/** @throws FlowRunningError if a producer has added to the batch since `intake` was read */
export async function deleteFlowEntries(
  store: JobStore,
  id: FlowId,
  intake?: Entry,
  requestId?: string,
): Promise<void> {
  const checkedIntakeVersion = async (): Promise<string | null> => {
    const current = await readIntake(store, id);
    if (current !== undefined && current.value !== intake?.value) throw new FlowRunningError(id);
    return current?.version ?? null;
  };
  const last = [flowKeys.head(id), ...(requestId === undefined ? [] : [flowKeys.request(requestId)])];
  for await (const { entries } of readPrefix(store, FLOWS_NAMESPACE, flowKeys.parts(id), PARTS_PER_COMMIT)) {
    await checkedIntakeVersion();
    const keys = entries.map(({ key }) => key);
    // Keys sort as additions, endings, plans, progress. The flow stays readable without the first two.
    last.push(...keys.filter((key) => key >= flowKeys.plans(id)));
    await deleteKeys(
      store,
      keys.filter((key) => key < flowKeys.plans(id)),
    );
  }
  for (;;) {
    const writes = [
      { ...deletion(flowKeys.intake(id)), ifVersion: await checkedIntakeVersion() },
      ...last.map(deletion),
    ];
    if ((await store.commit({ writes, essential: true })).outcome === 'committed') break;
  }
  // A coordinator may have added a part meanwhile. Without the head, it no longer can.
  for await (const { entries } of readPrefix(store, FLOWS_NAMESPACE, flowKeys.parts(id), PARTS_PER_COMMIT)) {
    await deleteKeys(
      store,
      entries.map(({ key }) => key),
    );
  }
}

/** The result is empty if the head cannot be decoded. */
async function requireHead(store: JobStore, id: FlowId): Promise<Partial<FlowHead>> {
  const [entry] = isFlowId(id) ? (await readKeys(store, FLOWS_NAMESPACE, [flowKeys.head(id)])).entries : [];
  const head = entry && readableHead(entry.value);
  if (entry === undefined || head?.deleting) throw new FlowNotFoundError(id);
  return head ?? {};
}

async function readIntake(store: JobStore, id: FlowId): Promise<Entry | undefined> {
  return (await readKeys(store, FLOWS_NAMESPACE, [flowKeys.intake(id)])).entries[0];
}

async function deleteKeys(store: JobStore, keys: readonly string[]): Promise<void> {
  if (keys.length > 0) await store.commit({ writes: keys.map(deletion), essential: true });
}
