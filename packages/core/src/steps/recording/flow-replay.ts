/** Gives a replay what its first run had read about the job's flow. See "Replay" in steps/README.md. */
import { isDeepStrictEqual } from 'node:util';
import type { DependencyOutcome, FlowCounts } from '@holdfast/contract';
import type { DependencyPage, FlowReads, MemberReads } from '../../flows/flow-context.js';
import { LOST_ERROR } from '../../flows/storage/flow-records.js';
import { type FailedDependencies, hasEnded, type SeenFlow, type StepRecord } from '../storage/step-records.js';
import { recordedError } from './failures.js';

/** Keeps the record small. For any further errors of a page, a replay depends on the flow's copies. */
const ERRORS_MAX = 10;

/** One call of the handler, or of a step's callback. */
interface Scope {
  /** The greatest `order` among the steps that it has called, and that were recorded before. */
  reached: number;
  readonly called: Set<string>;
  /** What it has read since its last step, and may act on in the next. */
  unrecorded: SeenFlow;
}

export class FlowReplay {
  readonly #loadSteps: () => Promise<readonly StepRecord[]>;
  /** By the step whose callback it is. */
  readonly #scopes = new Map<string | undefined, Scope>();

  constructor(loadSteps: () => Promise<readonly StepRecord[]>) {
    this.#loadSteps = loadSteps;
  }

  /** @param parent The step whose callback reads. */
  readsOf(live: MemberReads, parent: string | undefined): FlowReads {
    return {
      dependencyPage: (from) => this.#dependencyPage(live, from, parent),
      batchCounts: () => (live.isMember ? this.#batchCounts(live, parent) : live.batchCounts()),
    };
  }

  beginCall(name: string): void {
    this.#scopes.delete(name);
  }

  /** Notes that a step was called. @returns what must be recorded with it, before it has any effect */
  reach(step: StepRecord, isRecorded: boolean): SeenFlow | undefined {
    const scope = this.#scope(step.parent);
    if (isRecorded) scope.reached = Math.max(scope.reached, step.order);
    else scope.called.add(step.name);
    if (hasEnded(step) && step.seenFlow === undefined) return undefined;
    const { unrecorded } = scope;
    scope.unrecorded = {};
    return step.seenFlow === undefined && Object.values(unrecorded).some(Boolean) ? unrecorded : undefined;
  }

  async #dependencyPage(live: MemberReads, from: number, parent: string | undefined): Promise<DependencyPage> {
    const recall = this.#beginRead(parent);
    const page = await live.dependencyPage(from);
    if (!page.mayChange) return page;
    const seen = await recall(`${from}`, failuresOf(page));
    const outcomes = [...page.outcomes];
    for (const failed of seen ?? [])
      for (const at of failed.positions) outcomes[at] = [outcomes[at]![0], replayed(outcomes[at]![1], failed)];
    return { ...page, outcomes };
  }

  async #batchCounts(live: MemberReads, parent: string | undefined): Promise<FlowCounts | undefined> {
    const recall = this.#beginRead(parent);
    const counts = await live.batchCounts();
    if (counts === undefined) return undefined;
    const mayChange = counts.completed + counts.cancelled < counts.total;
    return (await recall('batch', mayChange ? counts : undefined)) ?? counts;
  }

  /** The place of a read is where it begins, because a parallel branch may be replayed before it ends. */
  #beginRead(parent: string | undefined) {
    const scope = this.#scope(parent);
    const { reached } = scope;
    const isAhead = (step: StepRecord): boolean =>
      step.parent === parent && step.order > reached && !scope.called.has(step.name);
    return async <Key extends keyof SeenFlow>(key: Key, current: SeenFlow[Key]): Promise<SeenFlow[Key]> => {
      const ahead = (await this.#loadSteps()).filter((step) => step.seenFlow?.[key] && isAhead(step));
      const [next] = ahead.sort((one, other) => one.order - other.order);
      const seen = next === undefined ? current : next.seenFlow![key];
      scope.unrecorded = { ...scope.unrecorded, [key]: seen };
      return seen;
    };
  }

  #scope(parent: string | undefined): Scope {
    return this.#scopes.getOrInsertComputed(parent, () => ({ reached: 0, called: new Set(), unrecorded: {} }));
  }
}

/** Completed jobs are left out, because their outcomes never change. */
function failuresOf({ outcomes }: DependencyPage): FailedDependencies[] | undefined {
  const groups = new Map<string, FailedDependencies & { positions: number[] }>();
  for (const [at, [, outcome]] of outcomes.entries()) {
    if (outcome.state === 'completed') continue;
    const { state, error } = outcome;
    const detailed = { state, error: error && recordedError(error) };
    const kind = groups.size < ERRORS_MAX || groups.has(JSON.stringify(detailed)) ? detailed : { state };
    groups.getOrInsert(JSON.stringify(kind), { ...kind, positions: [] }).positions.push(at);
  }
  return groups.size === 0 ? undefined : [...groups.values()];
}

/** Prefers an outcome that has not changed, whose error is not truncated. */
function replayed(current: DependencyOutcome, { state, error }: FailedDependencies): DependencyOutcome {
  const isUnchanged =
    current.state === state && (error === undefined || isDeepStrictEqual(recordedError(current.error!), error));
  if (isUnchanged) return current;
  return { jobId: current.jobId, state, ...(state === 'dead' && { error: error ?? LOST_ERROR }) };
}
