/** Decides what the ids that a caller has passed stand for. */
import { type JobId, type JobStore, LogCorruptError } from '@holdfast/contract';
import { readKeys, STEPS_NAMESPACE, STORE_LIMITS, stepKeys } from '@holdfast/contract/internal';
import { FLOWS_NAMESPACE, memberTag } from '../flows/storage/flow-keys.js';
import { type PlannedMember, SECTION_MEMBERS } from '../flows/storage/flow-records.js';
import { chunksOf } from '../runtime/chunks.js';
import { mapInBatches } from '../runtime/map-in-batches.js';
import { type Head, queueOfOutcome } from '../steps/storage/step-records.js';
import { STREAMS_NAMESPACE, streamKeys } from '../streams/storage/stream-records.js';
import { planKeys, type SpawnTree } from './spawn-tree.js';
import { stepsWithCopies } from './step-copies.js';

/** Evidence that a job exists or has existed. */
interface Trace {
  readonly id: JobId;
  readonly noticeTag?: string | undefined;
  /** The queue that a deleted job has been in. */
  readonly queue?: string | undefined;
}

interface NamedJobs {
  /** The jobs that exist, and the deleted ones that have left steps, a stream or copies in a flow. */
  readonly known: readonly Pick<Trace, 'id' | 'noticeTag'>[];
  /** A store may still give one of these ids to a new job, so nothing may be stored under them. */
  readonly unknown: readonly JobId[];
}

/** @param queue Leaves out the deleted jobs that are known only from other queues. */
export async function findNamedJobs(
  store: JobStore,
  tree: SpawnTree,
  ids: readonly JobId[],
  queue?: string,
): Promise<NamedJobs> {
  const stored = (await mapInBatches(ids, (id) => traceOfStored(store, id))).filter((trace) => trace !== undefined);
  const tagged = stored.filter(({ isCorrupt }) => !isCorrupt);
  const sought = new Set(ids).difference(new Set(tagged.map(({ id }) => id)));
  const traces = sought.size === 0 ? [] : await Array.fromAsync(tracesOf(store, tree, sought));
  const byJob = Map.groupBy(traces, ({ id }) => id);
  const corrupt = new Set(stored.filter(({ isCorrupt }) => isCorrupt).map(({ id }) => id));
  const known: Trace[] = [...tagged];
  const unknown: JobId[] = [];
  for (const id of sought) {
    const found = byJob.get(id) ?? [];
    const queues = found.flatMap((trace) => trace.queue ?? []);
    const isForeign = queue !== undefined && queues.length > 0 && !queues.includes(queue);
    if (corrupt.has(id) || (found.length > 0 && !isForeign))
      known.push({ id, noticeTag: found.find(({ noticeTag }) => noticeTag)?.noticeTag });
    else if (!isForeign) unknown.push(id);
  }
  return { known: known.map(({ id, noticeTag }) => ({ id, noticeTag })), unknown };
}

async function traceOfStored(store: JobStore, id: JobId): Promise<(Trace & { isCorrupt?: true }) | undefined> {
  try {
    const job = await store.job(id);
    return job && { id, noticeTag: job.noticeTag };
  } catch (error) {
    if (error instanceof LogCorruptError) return { id, isCorrupt: true };
    throw error;
  }
}

/** Searches all flows and steps, because only a job itself names its flow. */
async function* tracesOf(store: JobStore, tree: SpawnTree, ids: ReadonlySet<JobId>): AsyncGenerator<Trace> {
  for (const id of ids) if (tree.flowsOf(id).length + tree.spawningChildrenOf(id).length > 0) yield { id };
  for (const [namespace, keyOf] of [
    [STEPS_NAMESPACE, stepKeys.head],
    [STREAMS_NAMESPACE, streamKeys.head],
  ] as const) {
    for (const { value } of (await readKeys(store, namespace, [...ids].map(keyOf))).entries) {
      const { jobId, queue }: Pick<Head, 'jobId' | 'queue'> = JSON.parse(value);
      yield { id: jobId, queue };
    }
  }
  yield* tracesInFlows(store, tree, ids);
  for await (const { steps } of stepsWithCopies(store)) {
    for (const step of steps) {
      for (const [index, { jobId: id }] of step.outcomes?.entries() ?? [])
        if (ids.has(id)) yield { id, noticeTag: memberTag(step.flowId!, index), queue: queueOfOutcome(step, index) };
    }
  }
}

async function* tracesInFlows(store: JobStore, tree: SpawnTree, ids: ReadonlySet<JobId>): AsyncGenerator<Trace> {
  const sections = [...tree.sizes].flatMap(([flowId, size]) =>
    planKeys(flowId, size).map((key, section) => [key, { flowId, first: section * SECTION_MEMBERS }] as const),
  );
  for (const chunk of chunksOf(sections, STORE_LIMITS.entriesMax)) {
    const byKey = new Map(chunk);
    for (const { key, value, jobIds } of (await readKeys(store, FLOWS_NAMESPACE, [...byKey.keys()])).entries) {
      const { flowId, first } = byKey.get(key)!;
      for (const [offset, id] of jobIds.entries()) {
        if (!ids.has(id)) continue;
        const [, queue]: PlannedMember = JSON.parse(value)[offset];
        yield { id, noticeTag: memberTag(flowId, first + offset), queue };
      }
    }
  }
}
