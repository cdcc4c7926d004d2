import { createHash } from 'node:crypto';
import {
  type CommitJob,
  type EntryWrite,
  type FlowId,
  InvalidArgumentError,
  type JobId,
  type JobStore,
  type NewJob,
  RequestMismatchError,
} from '@holdfast/contract';
import { checkNewJobs, describedValue } from '@holdfast/contract/internal';
import { draftsFingerprint, type JobForms } from '../../queue-settings/rules/passed-jobs.js';
import { chunksOf } from '../../runtime/chunks.js';
import { sortByDependencies } from '../dependency-order.js';
import type { Lineage, SpawnedJob } from '../spawned-members.js';
import { EntryLoader } from '../storage/entry-loader.js';
import { FLOWS_NAMESPACE, flowKeys, memberTag, newFlowId } from '../storage/flow-keys.js';
import {
  type FlowHead,
  type FlowRequest,
  guardedWrite,
  type Intake,
  type PlannedMember,
  SECTION_MEMBERS,
} from '../storage/flow-records.js';
import { inKeyOrder, StoredFlow } from '../storage/stored-flow.js';
import type { FlowGraph } from './flow-graph.js';
import { orderedQueues } from './ordered-queues.js';

export interface NewFlow<Transaction> {
  readonly graph: FlowGraph;
  readonly jobs: readonly NewJob[];
  readonly nowMs: number;
  readonly name: string | undefined;
  readonly requestId?: string | undefined;
  readonly transaction?: Transaction | undefined;
  /** Makes it a batch, whose callback is the only job. */
  readonly intake?: Intake;
  readonly lineage?: Lineage;
  readonly workIds?: readonly string[];
}

export interface CreatedFlow {
  readonly id: FlowId;
  /** In the order of the graph. */
  readonly jobIds: readonly JobId[];
}

/**
 * Stores a flow and its jobs in one commit, or returns the flow that has the same request id.
 * @throws RequestMismatchError
 */
export async function createFlow<Transaction>(
  store: JobStore<Transaction>,
  flow: NewFlow<Transaction>,
): Promise<CreatedFlow> {
  const { requestId, transaction } = flow;
  const fingerprint = requestId === undefined ? '' : fingerprintOf(flow, 'passed');
  const order = await enqueueOrder(flow.graph, store);
  // The store would report an invalid job by its place in the enqueue order.
  if (order.some((keyIndex, index) => keyIndex !== index)) checkNewJobs(flow.jobs);
  for (;;) {
    const id = newFlowId(flow.nowMs);
    const request: FlowRequest = { id, fingerprint };
    // In a transaction, only the first write may conflict.
    const guard = requestId === undefined ? [] : [guardedWrite(flowKeys.request(requestId), request, null)];
    const writes = [...guard, ...headWrites(id, flow), ...planWrites(id, flow, order)];
    const result = await store.commit({ writes }, transaction === undefined ? undefined : { transaction });
    if (result.outcome === 'committed') {
      const enqueued = result.written.flatMap(({ jobIds }) => jobIds);
      return { id, jobIds: inverseOf(order).map((index) => enqueued[index]!) };
    }
    if (requestId === undefined) continue;
    const earlier = await earlierFlow(store, requestId, [fingerprint, fingerprintOf(flow, 'legacy')]);
    if (earlier !== undefined) return earlier;
    if (transaction !== undefined) throw requestNotCommitted(requestId);
  }
}

/** The writes that create the flow of a `step.spawn`. Its jobs have no dependencies, and their indexes as keys. */
export function spawnedFlowWrites(
  id: FlowId,
  name: string,
  spawned: readonly SpawnedJob[],
  lineage: Lineage,
  nowMs: number,
): EntryWrite[] {
  const jobs = spawned.map(({ job }) => job);
  const order = [...jobs.keys()];
  const drafts = jobs.map(({ queue, name }) => ({ queue, name, options: {} }));
  const graph = { keys: order.map(String), drafts, after: jobs.map(() => []) };
  const flow = { graph, jobs, nowMs, name, lineage, workIds: spawned.map(({ workId }) => workId) };
  return [...headWrites(id, flow), ...planWrites(id, flow, order)];
}

/** Returns `undefined` if that flow has just been deleted, or is not committed yet. */
async function earlierFlow(
  store: JobStore,
  requestId: string,
  fingerprints: readonly string[],
): Promise<CreatedFlow | undefined> {
  const loader = new EntryLoader(store);
  await loader.load([flowKeys.request(requestId)]);
  const entry = loader.get(flowKeys.request(requestId));
  if (entry === undefined) return undefined;
  const request: FlowRequest = JSON.parse(entry.value);
  if (!fingerprints.includes(request.fingerprint)) throw new RequestMismatchError(requestId);
  if (request.jobIds !== undefined) return { id: request.id, jobIds: request.jobIds };
  try {
    const members = await (await StoredFlow.require(loader, request.id)).loadAll();
    return { id: request.id, jobIds: inKeyOrder(members).map(({ jobId }) => jobId) };
  } catch (error) {
    // Deleting the flow meanwhile has changed the request too.
    const [current] = (await store.entries({ namespace: FLOWS_NAMESPACE, keys: [entry.key] })).entries;
    if (current?.version === entry.version) throw error;
    return earlierFlow(store, requestId, fingerprints);
  }
}

function requestNotCommitted(requestId: string): InvalidArgumentError {
  return new InvalidArgumentError(
    'requestId',
    `The requestId ${describedValue(requestId)} was already used in this transaction. Enqueue each flow once.`,
  );
}

function fingerprintOf({ graph, jobs, intake }: NewFlow<unknown>, form: keyof JobForms): string {
  checkNewJobs(jobs);
  if (intake !== undefined) return `batch ${draftsFingerprint(jobs, form)}`;
  const shape = [graph.keys, graph.after, graph.drafts.map(({ options }) => options.ifFailed ?? 'stop')];
  return createHash('sha256').update(draftsFingerprint(jobs, form)).update(JSON.stringify(shape)).digest('base64url');
}

function headWrites(id: FlowId, { jobs, nowMs, name, requestId, intake, lineage }: NewFlow<unknown>): EntryWrite[] {
  const head: FlowHead = {
    kind: intake === undefined ? 'flow' : 'batch',
    ...(name !== undefined && { name }),
    ...(requestId !== undefined && { requestId }),
    ...lineage,
    createdAtMs: nowMs,
    size: jobs.length,
    ended: {},
    progress: {},
  };
  const write = guardedWrite(flowKeys.head(id), head, null);
  return intake === undefined ? [write] : [write, guardedWrite(flowKeys.intake(id), intake, null, intake.sealByMs)];
}

/** These entries are never rewritten, so their `jobIds` stay the ids of the members. */
function planWrites(id: FlowId, { graph, intake, ...flow }: NewFlow<unknown>, order: readonly number[]): EntryWrite[] {
  const sorted = <Item>(items: readonly Item[]): Item[] => order.map((keyIndex) => items[keyIndex]!);
  const [keys, drafts, jobs] = [sorted(graph.keys), sorted(graph.drafts), sorted(flow.jobs)];
  const indexes = inverseOf(order);
  const after = sorted(graph.after).map((dependencies) => dependencies.map((keyIndex) => indexes[keyIndex]!));
  const dependants = keys.map((): number[] => []);
  for (const [index, dependencies] of after.entries()) {
    for (const dependency of dependencies) dependants[dependency]!.push(index);
  }
  const planned = drafts.map(({ queue, name, options }, index): PlannedMember => {
    const ifFailed = intake === undefined ? (options.ifFailed ?? 'stop') : 'run';
    const member = [keys[index]!, queue, name, ifFailed, after[index]!, dependants[index]!] as const;
    const { expiresInMs } = jobs[index]!;
    if (flow.workIds) return [...member, expiresInMs ?? null, index, flow.workIds[index]!];
    if (order[index] !== index) return [...member, expiresInMs ?? null, order[index]!];
    return expiresInMs === undefined ? member : [...member, expiresInMs];
  });
  const tagged = jobs.map((job, index): CommitJob => {
    const needsStartCheck =
      after[index]!.length > 0 && (drafts[index]!.options.ifFailed === 'run' || job.expiresInMs !== undefined);
    const noticeTag = memberTag(id, index, needsStartCheck ? undefined : keys[index]);
    return intake !== undefined || after[index]!.length > 0
      ? { ...job, noticeTag, suspended: true }
      : { ...job, noticeTag };
  });
  const taggedSections = chunksOf(tagged, SECTION_MEMBERS);
  return chunksOf(planned, SECTION_MEMBERS).map((members, section) => ({
    ...guardedWrite(flowKeys.plan(id, section), members, null),
    jobs: taggedSections[section]!,
  }));
}

function inverseOf(order: readonly number[]): number[] {
  const indexes = [...order];
  for (const [index, keyIndex] of order.entries()) indexes[keyIndex] = index;
  return indexes;
}

/**
 * Returns the indexes of a flow's jobs in the order in which to enqueue them. If any job has a group, each follows its
 * dependencies. The jobs of a group keep the order of their keys, unless that contradicts the dependencies.
 */
async function enqueueOrder(graph: FlowGraph, store: JobStore): Promise<number[]> {
  const grouped = new Set(graph.drafts.filter(({ options }) => options.group !== undefined).map(({ queue }) => queue));
  if (grouped.size === 0) return [...graph.keys.keys()];
  // The limits are read only if they matter, because a transaction would need a second connection for that.
  return (
    keepingGroupOrder(graph, grouped) ??
    keepingGroupOrder(graph, await orderedQueues(store, [...grouped])) ??
    sortByDependencies(graph.after).order!
  );
}

/** Returns `undefined` if the order of the keys cannot be kept in all groups of these queues. */
function keepingGroupOrder({ drafts, after }: FlowGraph, queues: ReadonlySet<string>): number[] | undefined {
  const lastOfGroup = new Map<string, number>();
  const withOrder = drafts.map(({ queue, options: { group } }, index) => {
    if (group === undefined || !queues.has(queue)) return after[index]!;
    const name = `${queue.length} ${queue}${group}`;
    const previous = lastOfGroup.get(name);
    lastOfGroup.set(name, index);
    return previous === undefined ? after[index]! : [...after[index]!, previous];
  });
  return sortByDependencies(withOrder).order;
}
