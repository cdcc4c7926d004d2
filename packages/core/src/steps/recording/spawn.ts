import {
  type DependencyOutcome,
  type EntryWrite,
  type FlowId,
  type JobDetail,
  type JobId,
  type JobStore,
  StepUsageError,
} from '@holdfast/contract';
import {
  DEAD_SPAWNS_NAMESPACE,
  describedValue,
  type Notice,
  SPAWNS_NAMESPACE,
  STEPS_ACTOR,
} from '@holdfast/contract/internal';
import { spawnedFlowWrites } from '../../flows/producer/new-flow.js';
import { orderedQueues } from '../../flows/producer/ordered-queues.js';
import { lineageBelow, type SpawnedJob } from '../../flows/spawned-members.js';
import { pendingRevivals } from '../../flows/storage/current-states.js';
import { EntryLoader } from '../../flows/storage/entry-loader.js';
import { deadSpawnEntry, isUnfinished, storedJobs } from '../../flows/storage/flow-jobs.js';
import { newFlowId } from '../../flows/storage/flow-keys.js';
import { type Member, StoredFlow } from '../../flows/storage/stored-flow.js';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { chunksOf } from '../../runtime/chunks.js';
import { JobRetry } from '../retry/job-retry.js';
import { StaleJobs } from '../retry/stale-jobs.js';
import { SpawnCycles } from '../spawn-cycles.js';
import { needsChildren } from '../spawn-records.js';
import type { StepChange } from '../storage/journal.js';
import {
  isRetriedSince,
  type LastRetry,
  STEP_LIMITS,
  type StepRecord,
  type StoredValue,
  toStored,
  type Waiter,
} from '../storage/step-records.js';
import { recordedError } from './failures.js';
import type { WaitContext } from './waits.js';

const RESULTS_PER_READ = 50;

type Outcome = DependencyOutcome<StoredValue>;

/** Enqueues the jobs as a flow, in the commit that records the step. @param stores Those of the drafts. */
export async function planSpawn(
  step: StepRecord,
  spawned: readonly SpawnedJob[],
  stores: readonly object[],
  context: WaitContext,
): Promise<StepChange> {
  if (step.flowId !== undefined) return planOutcomes(await retryChildren(step, context), step.flowId, context);
  const { job, nowMs } = context;
  const jobs = spawned.map((one) => one.job);
  if (jobs.length === 0) return { step: { ...step, state: 'completed', endedAtMs: nowMs, outcomes: [] } };
  const joinsOwnGroup =
    job.group !== undefined && jobs.some(({ queue, group }) => queue === job.queue && group === job.group);
  if (joinsOwnGroup && (await orderedQueues(context.store, [job.queue])).size > 0) {
    const problem = `spawns into its job's ordered group ${describedValue(job.group)}, where nothing else can start.`;
    throw new StepUsageError(step.name, `${problem} Use another group or queue.`);
  }
  // A queue may have its own view of the worker's store, such as one that adds trace headers.
  const [store] = await Promise.all(stores.map((view) => checkedView(view as JobStore, step, context)));
  const flowId = newFlowId(nowMs);
  const waiter = await waiterOf(
    jobs.filter(({ group }) => group !== undefined),
    context,
  );
  const [lineage, retry] = await Promise.all([lineageBelow(context.store, job, waiter.identity), context.lastRetry()]);
  const writes = [...spawnedFlowWrites(flowId, step.name, spawned, lineage, nowMs), waiterWrite(flowId, waiter)];
  return { step: { ...step, state: 'waiting', flowId, queues: compactQueues(jobs), ...retry }, writes, store };
}

/** Passes each retry of the job on to its children, once. */
async function retryChildren(
  step: StepRecord,
  { store, job, lastRetry, skipsStale }: WaitContext,
): Promise<StepRecord> {
  const retry = await lastRetry();
  const ids = await childrenToRetry(step, retry, store);
  const by = { actor: STEPS_ACTOR, reason: `Job ${job.id} spawned this job, and was retried.` };
  // The job needs its children, so none of them is unneeded.
  const stale = new StaleJobs(store, new Map());
  if (ids.length > 0) await new JobRetry(store, { includeStale: !skipsStale }, stale).runBatch({ ids }, by);
  return { ...step, ...retry };
}

/** Those that died after the parent's redrive are left out, because they have had their attempts since. */
async function childrenToRetry(step: StepRecord, retry: LastRetry, store: JobStore): Promise<JobId[]> {
  const ids: JobId[] = [];
  if (!isRetriedSince(step, retry)) return ids;
  const redrivenAtMs = retry.redrive ? Number.parseInt(retry.redrive, 10) : Number.POSITIVE_INFINITY;
  for await (const jobs of storedJobs(store, step.flowId!)) {
    const dead = jobs.filter(isDead).map(({ id }) => id);
    for await (const { id, updatedAtMs } of jobDetails(store, dead))
      if (Math.floor(updatedAtMs) <= redrivenAtMs) ids.push(id);
  }
  return ids;
}

async function checkedView(view: JobStore, { name }: StepRecord, { store, job }: WaitContext): Promise<JobStore> {
  if (view === store || (await view.jobStates([job.id]))[0] !== 'missing') return view;
  throw new StepUsageError(name, "has a draft from another store. Spawn only into queues of the job's own store.");
}

/** Copies the outcomes once the flow has ended. Unless some are dead, that leaves the flow to its retention. */
async function planOutcomes(step: StepRecord, id: FlowId, context: WaitContext): Promise<StepChange> {
  const { store, nowMs: endedAtMs } = context;
  const outcomes = await currentOutcomes(step, id, store);
  if (outcomes === 'unfinished') return planWait(step, id, context);
  const writes: EntryWrite[] = [{ namespace: SPAWNS_NAMESPACE, key: id, value: null }];
  if (outcomes?.some(isDead)) writes.push(waiterWrite(id, await context.waiter(), DEAD_SPAWNS_NAMESPACE));
  if (outcomes !== undefined) {
    // A spawn that began under release 0.2.0 has no queues yet.
    const { queues = compactQueues(await membersOf(id, store)) } = step;
    return { step: { ...step, state: 'completed', endedAtMs, outcomes, queues }, writes };
  }
  const error = { class: 'FlowLost', message: `The flow ${id} is lost. Retrying the job spawns its jobs again.` };
  return { step: { ...step, state: 'failed', endedAtMs, error }, writes };
}

/** @throws StepUsageError if the wait can never end */
async function planWait(step: StepRecord, id: FlowId, context: WaitContext): Promise<StepChange> {
  const waiter = await waiterOf(await membersOf(id, context.store), context);
  const cycles = new SpawnCycles(context.store, new Map([[waiter.jobId, id]]));
  const cycle = await cycles.through(waiter, context.nowMs - step.startedAtMs);
  if (cycle === undefined) return { step, writes: [waiterWrite(id, waiter)] };
  const problem = `is in a deadlock through an ordered group. Each of these jobs waits for the next: ${cycle.join(', ')}.`;
  throw new StepUsageError(step.name, `${problem} Cancel one of them, and spawn into another group or queue.`);
}

/** Reopens the completed spawn of a retried job, if it still needs dead children that can be or have been retried. */
export async function planRetry(
  step: StepRecord | undefined,
  steps: readonly StepRecord[],
  { store, lastRetry }: Pick<WaitContext, 'store' | 'lastRetry'>,
): Promise<StepChange | undefined> {
  if (step?.state !== 'completed' || !step.outcomes?.some(isDead) || !needsChildren(step, steps)) return undefined;
  const [id, retry] = [step.flowId!, await lastRetry()];
  if (!retry.retries && !retry.redrive) return undefined;
  const outcomes =
    (await childrenToRetry(step, retry, store)).length > 0 ? 'unfinished' : await currentOutcomes(step, id, store);
  if (outcomes !== 'unfinished' && outcomes?.every(({ state }, index) => state === step.outcomes?.[index]?.state))
    return undefined;
  const reopened = { ...step, state: 'waiting', endedAtMs: undefined } as const;
  const loader = new EntryLoader(store);
  const entry = (await loader.unlessDamaged(StoredFlow.require(loader, id))) && (await deadSpawnEntry(store, id));
  if (entry === undefined) return { step: reopened };
  // The flow still has the outcomes. They are dropped here, because unfinished steps have a lower size limit.
  const writes = [waiterWrite(id, JSON.parse(entry.value)), { namespace: DEAD_SPAWNS_NAMESPACE, key: id, value: null }];
  return { step: { ...reopened, outcomes: undefined }, writes };
}

/** Returns none if the flow is lost. */
async function membersOf(id: FlowId, store: JobStore): Promise<readonly Member[]> {
  const loader = new EntryLoader(store);
  return (await loader.unlessDamaged(StoredFlow.require(loader, id).then((flow) => flow.loadAll()))) ?? [];
}

/** See `StepRecord.queues`. */
function compactQueues(jobs: readonly { readonly queue: string }[]): string[] {
  const queues = jobs.map(({ queue }) => queue);
  return new Set(queues).size === 1 ? queues.slice(0, 1) : queues;
}

function isDead({ state }: { readonly state: string }): boolean {
  return state === 'dead';
}

/** Returns `undefined` if the flow is lost before its outcomes were copied. */
async function currentOutcomes(
  { outcomes: recorded }: StepRecord,
  id: FlowId,
  store: JobStore,
): Promise<Outcome[] | 'unfinished' | undefined> {
  const loader = new EntryLoader(store);
  const flow = await loader.unlessDamaged(StoredFlow.require(loader, id));
  if (flow !== undefined && flow.head.end === undefined) return 'unfinished';
  const ofFlow = flow && (await loader.unlessDamaged(readOutcomes(flow, store, loader)));
  if (flow && ofFlow?.some(isDead) && (await missesRetry(flow, store))) return 'unfinished';
  if (recorded === undefined) return ofFlow;
  // The flow may be deleted by now. A job that was removed keeps its outcome.
  const outcomes = [...recorded];
  for (const [index, { jobId, state }] of recorded.entries()) {
    if (state !== 'dead') continue;
    const job = await store.job(jobId);
    if (job !== undefined && isUnfinished(job)) return 'unfinished';
    if (ofFlow?.[index]?.state === 'completed') outcomes[index] = ofFlow[index];
    else if (job?.state === 'completed') outcomes[index] = completion(jobId, job);
    else if (job?.state === 'cancelled') outcomes[index] = { jobId, state: 'cancelled' };
  }
  return outcomes;
}

/** Whether a dead job was retried, but the flow did not show that yet when it was read. */
async function missesRetry({ id, head }: StoredFlow, store: JobStore): Promise<boolean> {
  if ((await pendingRevivals(store, id)).length > 0) return true;
  const latest = (await StoredFlow.find(new EntryLoader(store), id))?.head ?? head;
  return latest.end?.atMs !== head.end?.atMs || latest.ended.dead !== head.ended.dead;
}

async function waiterOf(grouped: readonly { readonly queue: string }[], context: WaitContext): Promise<Waiter> {
  const queues = [...new Set(grouped.map(({ queue }) => queue))];
  return { ...(await context.waiter()), ...(queues.length > 0 && { queues }) };
}

function waiterWrite(id: FlowId, waiter: Waiter, namespace: string = SPAWNS_NAMESPACE): EntryWrite {
  return { namespace, key: id, value: JSON.stringify(waiter) };
}

async function readOutcomes(flow: StoredFlow, store: JobStore, loader: EntryLoader): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const members of chunksOf(await flow.loadAll(), RESULTS_PER_READ)) {
    const endings = await flow.endings(members.map(({ index }) => index));
    const read = () => Promise.all(members.map((member, at) => outcomeOf(flow, member, endings[at], store)));
    outcomes.push(...(await loader.read(read)));
    // The journal rejects these already, so the other results need not fill the memory.
    if (JSON.stringify(outcomes).length > STEP_LIMITS.jobBytesMax) break;
  }
  return outcomes;
}

async function outcomeOf(
  flow: StoredFlow,
  { index, jobId }: Member,
  ending: Notice | undefined,
  store: JobStore,
): Promise<Outcome> {
  const { outcome: state = 'cancelled' } = flow.progress(index);
  if (state === 'dead' && ending?.event === 'dead') return { jobId, state, error: recordedError(ending.error) };
  if (state !== 'completed') return { jobId, state };
  // The coordinators of earlier releases do not keep these results in the flow.
  const source = ending?.event === 'completed' && !ending.resultLost ? ending : await store.job(jobId);
  return completion(jobId, source);
}

function completion(jobId: JobId, source: Pick<JobDetail, 'result' | 'resultLost'> | undefined): Outcome {
  const state = 'completed';
  if (source === undefined || source.resultLost) return { jobId, state, resultLost: true };
  return { jobId, state, ...(source.result !== undefined && { result: toStored(source.result) }) };
}
