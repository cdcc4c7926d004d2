import type {
  ActionOrigin,
  ActionOutcome,
  FlowId,
  JobId,
  JobState,
  JobStore,
  NamedJobs,
  RedriveOutcome,
} from '@holdfast/contract';
import { STORE_LIMITS as LIMITS, type RetryFindings, readPrefix } from '@holdfast/contract/internal';
import { chunksOf } from '../runtime/chunks.js';
import { reconcileDeletions } from './coordinator/reconcile.js';
import { sortByDependencies } from './dependency-order.js';
import { isHeldBack } from './flow-view.js';
import type { BatchWriter } from './producer/batch-writer.js';
import { resolveDeadlock } from './resolve-deadlock.js';
import { EntryLoader } from './storage/entry-loader.js';
import { FLOWS_NAMESPACE, flowKeys } from './storage/flow-keys.js';
import { StoredFlow } from './storage/stored-flow.js';

/** Each entry lists up to 1,000 jobs. */
const ADDITIONS_PER_READ = 50;

export const NO_OUTCOME: ActionOutcome = { matched: 0, done: 0, skipped: {} };

/** Implemented by `JobRetry`, which builds on flows. */
export interface MemberRetry {
  readonly findings: RetryFindings;
  runBatch(jobs: NamedJobs, by: ActionOrigin): Promise<ActionOutcome>;
}

export async function retryFlow(
  batches: BatchWriter,
  id: FlowId,
  retry: MemberRetry,
  by: ActionOrigin,
): Promise<RedriveOutcome> {
  const { store } = batches;
  const flow = await StoredFlow.require(new EntryLoader(store), id);
  const action = new Action(store, ['dead'], (ids) => retry.runBatch({ ids }, by));
  await reconcileDeletions(store, flow);
  // Dependencies go first, so that a callback or a job with `ifFailed: 'run'` waits for them.
  if (flow.head.kind === 'batch') await action.applyToAdded(id);
  const { order = [] } = sortByDependencies((await flow.loadAll()).map(({ after }) => after));
  const released = order.map((index) => flow.member(index)).filter((member) => !isHeldBack(flow, member));
  await action.apply(released.map(({ jobId }) => jobId));
  const missedDeadline = flow.head.kind === 'batch' && flow.progress(0).decision === 'fail';
  if (missedDeadline && (await batches.seal(id))) action.count({ matched: 1, done: 1, skipped: {} });
  if (action.outcome.matched > 0) return { ...action.outcome, ...retry.findings };
  const moved = await resolveDeadlock(store, flow);
  return { matched: moved, done: moved, skipped: {}, ...retry.findings };
}

export async function cancelFlow(batches: BatchWriter, id: FlowId, by: ActionOrigin): Promise<ActionOutcome> {
  const { store } = batches;
  const flow = await StoredFlow.require(new EntryLoader(store), id);
  const action = new Action(store, ['scheduled', 'ready', 'leased'], (ids) => store.cancel({ ids }, by));
  const members = await flow.loadAll();
  // Dependants go first. Otherwise the end of a dependency could release one that has `ifFailed: 'run'`.
  const { order = [] } = sortByDependencies(members.map(({ after }) => after));
  await action.apply(order.reverse().map((index) => members[index]!.jobId));
  if (flow.head.kind === 'batch') {
    // Sealed first, so that no job is added behind the scan.
    if (flow.head.end === undefined || flow.intake.sealByMs !== undefined) await batches.seal(id, { cancelled: true });
    // A batch that has ended by missing its deadline can have jobs that no coordinator has counted yet.
    await action.applyToAdded(id);
  }
  // Otherwise a retry of all dead jobs would continue the flow. The coordinator then cancels their dependants.
  const ofDead = new Action(store, ['dead'], (ids) => store.endJobs({ ids }, { state: 'cancelled' }, by));
  await ofDead.apply(order.map((index) => members[index]!.jobId));
  if (flow.head.kind === 'batch') await ofDead.applyToAdded(id);
  const { done } = ofDead.outcome;
  return sumOfOutcomes(action.outcome, { matched: done, done, skipped: {} });
}

/** Applies an operator action to those of any number of jobs that are in certain states, and sums the outcomes. */
class Action {
  outcome: ActionOutcome = NO_OUTCOME;
  readonly #store: JobStore;
  readonly #states: readonly (JobState | 'missing')[];
  readonly #act: (ids: JobId[]) => Promise<ActionOutcome>;

  constructor(store: JobStore, states: readonly JobState[], act: (ids: JobId[]) => Promise<ActionOutcome>) {
    this.#store = store;
    this.#states = states;
    this.#act = act;
  }

  async apply(ids: readonly JobId[]): Promise<void> {
    for (const chunk of chunksOf(ids, LIMITS.entriesMax)) {
      const states = await this.#store.jobStates(chunk);
      const matching = chunk.filter((_, index) => this.#states.includes(states[index]!));
      if (matching.length > 0) this.count(await this.#act(matching));
    }
  }

  async applyToAdded(id: FlowId): Promise<void> {
    for await (const { entries } of readPrefix(
      this.#store,
      FLOWS_NAMESPACE,
      flowKeys.additions(id),
      ADDITIONS_PER_READ,
    )) {
      await this.apply(entries.flatMap(({ jobIds }) => jobIds));
    }
  }

  count(outcome: ActionOutcome): void {
    this.outcome = sumOfOutcomes(this.outcome, outcome);
  }
}

export function sumOfOutcomes(one: ActionOutcome, other: ActionOutcome): ActionOutcome {
  const skipped: Record<string, number> = { ...one.skipped };
  for (const [state, count] of Object.entries(other.skipped)) skipped[state] = (skipped[state] ?? 0) + count;
  return { matched: one.matched + other.matched, done: one.done + other.done, skipped };
}
