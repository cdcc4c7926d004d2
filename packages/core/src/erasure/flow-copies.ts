/** Removes the results and errors of erased jobs from their flows, and from the jobs that have read those. */
import type { FlowId, JobId, JobStore } from '@holdfast/contract';
import {
  DEAD_SPAWNS_NAMESPACE,
  NOTICES_NAMESPACE,
  type Notice,
  noticeValue,
  parseNotice,
  SPAWNS_NAMESPACE,
} from '@holdfast/contract/internal';
import { JobDependencies } from '../flows/job-dependencies.js';
import { deleteFlowEntries } from '../flows/remove-flow.js';
import { EntryLoader } from '../flows/storage/entry-loader.js';
import { type FlowTag, flowKeys, parseTag, UNREADABLE_NAMESPACE } from '../flows/storage/flow-keys.js';
import { deletion, ERASED_ERROR } from '../flows/storage/flow-records.js';
import { StoredFlow } from '../flows/storage/stored-flow.js';
import { chunksOf } from '../runtime/chunks.js';
import { mapInBatches } from '../runtime/map-in-batches.js';
import { commitEach, rewriteEntries } from './rewrite-entries.js';
import { eraseStepCopies, type Reader, stepsWithCopies } from './step-copies.js';

/** Leaves enough of a commit's writes for a head and all sections of progress. */
const MEMBERS_PER_COMMIT = 800;

/** The indexes of the erased members of each flow. `undefined` stands for jobs that were added to a batch. */
type ErasedMembers = ReadonlyMap<FlowId, ReadonlySet<number | undefined>>;

/**
 * An outcome moves from a notice to its flow, and from there to steps. They are changed in that order, so that no copy
 * can escape. Call it when the jobs have been deleted.
 * @param spawned The flows that erased jobs have spawned, which are deleted.
 */
export async function eraseFlowCopies(
  store: JobStore,
  erased: ReadonlySet<JobId>,
  tags: readonly FlowTag[],
  spawned: ReadonlySet<FlowId>,
): Promise<void> {
  const members = new Map<FlowId, Set<number | undefined>>();
  for (const { id, index } of tags) if (!spawned.has(id)) members.getOrInsert(id, new Set()).add(index);
  if (members.size + spawned.size === 0) return;
  await eraseNotices(store, members, spawned);
  await deleteSpawnedFlows(store, [...spawned]);

  const lost = new Set<FlowId>();
  const readers = await mapInBatches([...members], async ([id, all]) => {
    const indexes = [...all].filter((index) => index !== undefined);
    const found = indexes.length === 0 ? [] : await eraseEndings(store, id, indexes);
    if (found === undefined) lost.add(id);
    return found ?? [];
  });
  if (lost.size > 0) readers.push(await readersOfLostFlows(store, lost));
  await mapInBatches(readers.flat(), (reader) => eraseStepCopies(store, reader, erased));
  await new JobDependencies(store).afterRemoval([...members.keys()]);
}

/** A notice does not say which job of a batch it is about, but only its event is ever used. */
async function eraseNotices(store: JobStore, members: ErasedMembers, spawned: ReadonlySet<FlowId>): Promise<void> {
  for (const namespace of [NOTICES_NAMESPACE, UNREADABLE_NAMESPACE]) {
    await rewriteEntries(store, namespace, '', ({ value }) => {
      const notice = parseNotice(value);
      const { id = '', index } = parseTag(notice?.tag) ?? {};
      return spawned.has(id) || members.get(id)?.has(index) ? noticeValue(erasedNotice(notice!)) : undefined;
    });
  }
}

async function deleteSpawnedFlows(store: JobStore, ids: readonly FlowId[]): Promise<void> {
  const waiters = ids.map((key) =>
    [SPAWNS_NAMESPACE, DEAD_SPAWNS_NAMESPACE].map((namespace) => ({ namespace, key, value: null })),
  );
  await commitEach(store, waiters);
  await mapInBatches(ids, (id) => deleteFlowEntries(store, id));
}

/** @returns the jobs that may have copied the endings, or `undefined` if the flow has been deleted or is damaged */
async function eraseEndings(store: JobStore, id: FlowId, indexes: readonly number[]): Promise<Reader[] | undefined> {
  const chunks = chunksOf(indexes, MEMBERS_PER_COMMIT);
  for (;;) {
    const loader = new EntryLoader(store);
    const flow = await loader.unlessDamaged(readWhole(loader, id));
    if (flow === undefined) return undefined;
    const [chunk] = chunks;
    if (chunk === undefined) return readersOf(flow, new Set(indexes));
    for (const [position, ending] of (await flow.endings(chunk)).entries())
      if (ending !== undefined) flow.keepEnding(chunk[position]!, erasedNotice(ending));
    // The entry of a long error remains when its job is retried and ends in another way.
    const writes = [...flow.writes(), ...chunk.map((index) => deletion(flowKeys.ending(id, index)))];
    if ((await store.commit({ writes, essential: true })).outcome === 'committed') chunks.shift();
  }
}

async function readWhole(loader: EntryLoader, id: FlowId): Promise<StoredFlow> {
  const flow = await StoredFlow.require(loader, id);
  await flow.loadAll();
  return flow;
}

function readersOf(flow: StoredFlow, erased: ReadonlySet<number>): Reader[] {
  const { spawnedBy } = flow.head;
  if (spawnedBy !== undefined) return [{ id: spawnedBy, isErasedAt: () => false }];
  const dependants = new Set([...erased].flatMap((index) => flow.member(index).dependants));
  return [...dependants.difference(erased)]
    .map((index) => flow.member(index))
    .filter(({ ifFailed }) => ifFailed === 'run')
    .map(({ jobId, after }) => ({ id: jobId, isErasedAt: (position) => erased.has(after[position]!) }));
}

/** Without its flow, nothing shows which dependency a recorded error belongs to. */
async function readersOfLostFlows(store: JobStore, flows: ReadonlySet<FlowId>): Promise<Reader[]> {
  const readers: Reader[] = [];
  for await (const { head, steps } of stepsWithCopies(store)) {
    const hasRead = steps.some(({ seenFlow }) => seenFlow !== undefined);
    const isDependant = hasRead && flows.has(parseTag((await store.job(head.jobId))?.noticeTag)?.id ?? '');
    if (isDependant || steps.some(({ flowId = '' }) => flows.has(flowId)))
      readers.push({ id: head.jobId, isErasedAt: () => isDependant });
  }
  return readers;
}

/** Keeps the event, so that the flow continues as it would have. */
function erasedNotice(notice: Notice): Notice {
  const { tag, atMs, event } = notice;
  if (event === 'dead') return { tag, atMs, event, error: ERASED_ERROR };
  return event === 'completed' && notice.result !== undefined ? { tag, atMs, event, resultLost: true } : notice;
}
