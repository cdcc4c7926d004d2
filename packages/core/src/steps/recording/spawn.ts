import { type DependencyOutcome, type EntryWrite, type FlowId, type NewJob, StepUsageError } from '@holdfast/contract';
import { SPAWNS_NAMESPACE } from '@holdfast/contract/internal';
import { cutText, describedValue, type Notice } from '@holdfast/contract/rules';
import { spawnedFlowWrites } from '../../flows/producer/new-flow.js';
import { orderedQueues } from '../../flows/producer/ordered-queues.js';
import { EntryLoader } from '../../flows/storage/entry-loader.js';
import { newFlowId } from '../../flows/storage/flow-keys.js';
import { type Member, StoredFlow } from '../../flows/storage/stored-flow.js';
import { chunksOf } from '../../runtime/chunks.js';
import type { StepChange } from '../storage/journal.js';
import { STEP_LIMITS, type StepRecord, type StoredValue, toStored } from '../storage/step-records.js';
import { type StepStore, supportsSteps } from '../storage/step-store.js';
import type { WaitContext } from './waits.js';

const RESULTS_PER_READ = 50;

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
  const writes = [...spawnedFlowWrites(flowId, step.name, jobs, job.id, nowMs), await waiterWrite(flowId, context)];
  return { step: { ...step, state: 'waiting', flowId }, writes, store };
}

async function checkedView(view: object, { name }: StepRecord, { store, job }: WaitContext): Promise<StepStore> {
  if (supportsSteps(view) && (view === store || (await view.jobStates([job.id]))[0] !== 'missing')) return view;
  throw new StepUsageError(name, "has a draft from another store. Spawn only into queues of the job's own store.");
}

/** Copies the outcomes once the flow has ended. Deleting the waiter leaves the flow to its retention. */
async function planOutcomes(step: StepRecord, id: FlowId, context: WaitContext): Promise<StepChange> {
  const { store, nowMs: endedAtMs } = context;
  const loader = new EntryLoader(store);
  const flow = await loader.unlessDamaged(StoredFlow.require(loader, id));
  if (flow !== undefined && flow.head.end === undefined) return { step, writes: [await waiterWrite(id, context)] };
  const writes = [{ namespace: SPAWNS_NAMESPACE, key: id, value: null }];
  const outcomes = flow && (await loader.unlessDamaged(readOutcomes(flow, store, loader)));
  if (outcomes !== undefined) return { step: { ...step, state: 'completed', endedAtMs, outcomes }, writes };
  const error = { class: 'FlowLost', message: `The flow ${id} is lost. Retrying the job spawns its jobs again.` };
  return { step: { ...step, state: 'failed', endedAtMs, error }, writes };
}

async function waiterWrite(id: FlowId, context: WaitContext): Promise<EntryWrite> {
  return { namespace: SPAWNS_NAMESPACE, key: id, value: JSON.stringify(await context.waiter()) };
}

async function readOutcomes(
  flow: StoredFlow,
  store: StepStore,
  loader: EntryLoader,
): Promise<DependencyOutcome<StoredValue>[]> {
  const outcomes: DependencyOutcome<StoredValue>[] = [];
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
): Promise<DependencyOutcome<StoredValue>> {
  const { outcome: state = 'cancelled' } = flow.progress(index);
  if (state === 'dead' && ending?.event === 'dead') {
    return {
      jobId,
      state,
      error: { ...ending.error, message: cutText(ending.error.message, STEP_LIMITS.errorBytesMax) },
    };
  }
  if (state !== 'completed') return { jobId, state };
  // The coordinators of earlier releases do not keep these results in the flow.
  const source = ending?.event === 'completed' && !ending.resultLost ? ending : await store.job(jobId);
  if (source === undefined || source.resultLost) return { jobId, state, resultLost: true };
  return { jobId, state, ...(source.result !== undefined && { result: toStored(source.result) }) };
}
