import {
  type DependencyOutcome,
  type EntryWrite,
  type FlowId,
  type JobDetail,
  type JobId,
  type NewJob,
  StepUsageError,
} from '@holdfast/contract';
import { SPAWNS_NAMESPACE } from '@holdfast/contract/internal';
import { describedValue, type Notice } from '@holdfast/contract/rules';
import { spawnedFlowWrites } from '../../flows/producer/new-flow.js';
import { orderedQueues } from '../../flows/producer/ordered-queues.js';
import { EntryLoader } from '../../flows/storage/entry-loader.js';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { newFlowId } from '../../flows/storage/flow-keys.js';
import { type Member, StoredFlow } from '../../flows/storage/stored-flow.js';
import { chunksOf } from '../../runtime/chunks.js';
import { SpawnCycles } from '../spawn-cycles.js';
import type { StepChange } from '../storage/journal.js';
import { STEP_LIMITS, type StepRecord, type StoredValue, toStored, type Waiter } from '../storage/step-records.js';
import { type StepStore, supportsSteps } from '../storage/step-store.js';
import { recordedError } from './failures.js';
import type { WaitContext } from './waits.js';

const RESULTS_PER_READ = 50;

type Outcome = DependencyOutcome<StoredValue>;

/** Enqueues the jobs as a flow, in the commit that records the step. @param stores Those of the drafts. */
export async function planSpawn(
  step: StepRecord,
  jobs: readonly NewJob[],
  stores: readonly object[],
  context: WaitContext,
): Promise<StepChange> {
  if (step.flowId !== undefined) return planOutcomes(step, step.flowId, context);
  const { job, nowMs } = context;
  if (jobs.length === 0) return { step: { ...step, state: 'completed', endedAtMs: nowMs, outcomes: [] } };
  const joinsOwnGroup =
    job.group !== undefined && jobs.some(({ queue, group }) => queue === job.queue && group === job.group);
  if (joinsOwnGroup && (await orderedQueues(context.store, [job.queue])).size > 0) {
    const problem = `spawns into its job's ordered group ${describedValue(job.group)}, where nothing else can start.`;
    throw new StepUsageError(step.name, `${problem} Use another group or queue.`);
  }
  // A queue may have its own view of the worker's store, such as one that adds trace headers.
  const [store] = await Promise.all(stores.map((view) => checkedView(view, step, context)));
  const flowId = newFlowId(nowMs);
  const waiter = await waiterOf(
    jobs.filter(({ group }) => group !== undefined),
    context,
  );
  const writes = [...spawnedFlowWrites(flowId, step.name, jobs, job.id, nowMs), waiterWrite(flowId, waiter)];
  return { step: { ...step, state: 'waiting', flowId }, writes, store };
}

async function checkedView(view: object, { name }: StepRecord, { store, job }: WaitContext): Promise<StepStore> {
  if (supportsSteps(view) && (view === store || (await view.jobStates([job.id]))[0] !== 'missing')) return view;
  throw new StepUsageError(name, "has a draft from another store. Spawn only into queues of the job's own store.");
}

/** Copies the outcomes once the flow has ended. Deleting the waiter leaves the flow to its retention. */
async function planOutcomes(step: StepRecord, id: FlowId, context: WaitContext): Promise<StepChange> {
  const { store, nowMs: endedAtMs } = context;
  const outcomes = await currentOutcomes(step, id, store);
  if (outcomes === 'unfinished') return planWait(step, id, context);
  const writes = [{ namespace: SPAWNS_NAMESPACE, key: id, value: null }];
  if (outcomes !== undefined) return { step: { ...step, state: 'completed', endedAtMs, outcomes }, writes };
  const error = { class: 'FlowLost', message: `The flow ${id} is lost. Retrying the job spawns its jobs again.` };
  return { step: { ...step, state: 'failed', endedAtMs, error }, writes };
}

/** @throws StepUsageError if the wait can never end */
async function planWait(step: StepRecord, id: FlowId, context: WaitContext): Promise<StepChange> {
  const loader = new EntryLoader(context.store);
  const members = await loader.unlessDamaged(StoredFlow.require(loader, id).then((flow) => flow.loadAll()));
  const waiter = await waiterOf(members ?? [], context);
  const cycle = await new SpawnCycles(context.store, new Map([[waiter.jobId, id]])).through(waiter);
  if (cycle === undefined) return { step, writes: [waiterWrite(id, waiter)] };
  const problem = `is in a deadlock through an ordered group. Each of these jobs waits for the next: ${cycle.join(', ')}.`;
  throw new StepUsageError(step.name, `${problem} Cancel one of them, and spawn into another group or queue.`);
}

/** Reopens a completed spawn if any of its dead jobs has been retried since. */
export async function planRetry(step: StepRecord | undefined, store: StepStore): Promise<StepChange | undefined> {
  if (step?.flowId === undefined || step.state !== 'completed') return undefined;
  const outcomes = await currentOutcomes(step, step.flowId, store);
  const hasChanged =
    outcomes === 'unfinished' || outcomes?.some(({ state }, index) => state !== step.outcomes?.[index]?.state);
  return hasChanged ? { step: { ...step, state: 'waiting', endedAtMs: undefined } } : undefined;
}

/** Returns `undefined` if the flow is lost before its outcomes were copied. */
async function currentOutcomes(
  { outcomes: recorded }: StepRecord,
  id: FlowId,
  store: StepStore,
): Promise<Outcome[] | 'unfinished' | undefined> {
  const loader = new EntryLoader(store);
  const flow = await loader.unlessDamaged(StoredFlow.require(loader, id));
  if (flow !== undefined && flow.head.end === undefined) return 'unfinished';
  const ofFlow = flow && (await loader.unlessDamaged(readOutcomes(flow, store, loader)));
  if (recorded === undefined) return ofFlow;
  // The flow may be deleted by now, or may not know of a retry yet. A job that was removed keeps its outcome.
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

async function waiterOf(grouped: readonly { readonly queue: string }[], context: WaitContext): Promise<Waiter> {
  const queues = [...new Set(grouped.map(({ queue }) => queue))];
  return { ...(await context.waiter()), ...(queues.length > 0 && { queues }) };
}

function waiterWrite(id: FlowId, waiter: Waiter): EntryWrite {
  return { namespace: SPAWNS_NAMESPACE, key: id, value: JSON.stringify(waiter) };
}

async function readOutcomes(flow: StoredFlow, store: StepStore, loader: EntryLoader): Promise<Outcome[]> {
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
  store: StepStore,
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
