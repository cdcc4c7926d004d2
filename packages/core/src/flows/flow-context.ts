import {
  type DependencyOutcome,
  type FlowCounts,
  type FlowId,
  type JobStore,
  ResultLostError,
} from '@holdfast/contract';
import type { Notice } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { asUnrecoverable } from '../errors/handler-errors.js';
import { type RuleReader, ruleReader } from '../queue-settings/rules/rule-table.js';
import { countsOf } from './flow-view.js';
import { checkAncestors, mayBeSpawned } from './spawned-members.js';
import { type CheckedRun, checkStart, recordingPostponement } from './start-check.js';
import { EntryLoader } from './storage/entry-loader.js';
import type { FlowTag } from './storage/flow-keys.js';
import { CALLBACK_KEY } from './storage/flow-records.js';
import { type Member, StoredFlow } from './storage/stored-flow.js';

/** Results are at most 256 KiB, so a page holds at most 64 MiB. */
const PAGE_DEPENDENCIES = 250;

/** The flow or batch of a job. */
export interface JobFlowRef {
  /** The id of the flow or batch. */
  readonly id: FlowId;
  /** The job's key in the flow. A batch's callback has the key `'callback'`, and its other jobs have none. */
  readonly key?: string;
}

/** The methods with which a handler reads its job's flow or batch. */
export interface FlowMethods {
  /**
   * Resolves with the outcome of each job in this job's `after`, by key. The object is empty if the job has no
   * dependencies, or is not in a flow. See docs/reference/handlers.md#dependencyoutcome.
   *
   * The flow keeps its own copy of each result, so it is available even if retention has deleted that job. Results are
   * decoded with the codec of their own queue.
   *
   * Once the handler has started a step after this call, its replays get the same outcomes, even if a dead dependency
   * has been retried since. To read them again, retry the job from that step or an earlier one.
   * @typeParam Results Maps keys to result types. It is not checked.
   */
  dependencies<Results extends object = Record<string, unknown>>(): Promise<{
    readonly [Key in keyof Results]: DependencyOutcome<Results[Key]>;
  }>;

  /**
   * Returns an async iterable of the same outcomes as `dependencies`, as `[key, outcome]` in the order of `after`. It
   * reads them in pages, which saves memory if there are thousands. Outside a flow, it yields nothing.
   */
  eachDependency<Result = unknown>(): AsyncIterable<readonly [key: string, outcome: DependencyOutcome<Result>]>;

  /**
   * Resolves with the counts `{ total, completed, dead, cancelled }` of the jobs in this job's batch, without the
   * callback. It resolves with `undefined` if the job is not in a batch, which includes the jobs of a flow.
   *
   * A callback that has steps gets the same counts in a replay, as with `dependencies`.
   */
  batch(): Promise<FlowCounts | undefined>;
}

export interface DependencyPage {
  readonly outcomes: readonly (readonly [string, DependencyOutcome])[];
  readonly more: boolean;
  /** Whether the job also runs after dependencies that are dead, which an operator can retry. */
  readonly mayChange?: boolean;
}

/** The reads behind `FlowMethods`. An isolate forwards them to its worker. */
export interface FlowReads {
  dependencyPage(from: number): Promise<DependencyPage>;
  batchCounts(): Promise<FlowCounts | undefined>;
}

export const NO_FLOW: FlowReads = {
  dependencyPage: async () => ({ outcomes: [], more: false }),
  batchCounts: async () => undefined,
};

export function flowMethods(reads: FlowReads): FlowMethods {
  async function* eachDependency(): AsyncGenerator<readonly [string, DependencyOutcome]> {
    for (let from = 0, more = true; more;) {
      const page = await reads.dependencyPage(from);
      for (const [key, outcome] of page.outcomes) yield [key, guardLostResult(outcome)];
      from += page.outcomes.length;
      more = page.more;
    }
  }
  async function dependencies(): Promise<Record<string, DependencyOutcome>> {
    const outcomes = [];
    for await (const outcome of eachDependency()) outcomes.push(outcome);
    return Object.fromEntries(outcomes);
  }
  return { dependencies, eachDependency, batch: () => reads.batchCounts() } as FlowMethods;
}

/** Keeps a handler from taking a lost result for an empty one. Apply it last, because no copy keeps the getter. */
export function guardLostResult(outcome: DependencyOutcome): DependencyOutcome {
  if (outcome.state !== 'completed' || !outcome.resultLost) return outcome;
  const get = (): never => {
    throw asUnrecoverable(new ResultLostError(outcome.jobId, 'outcome'));
  };
  return Object.defineProperty({ ...outcome }, 'result', { get, enumerable: false });
}

/** Reads the flow of one job from the store. The reads throw FlowNotFoundError if the flow is no longer kept. */
export class MemberReads implements FlowReads {
  readonly #store: JobStore;
  readonly #codec: PayloadCodec;
  #tag: FlowTag;

  constructor(store: JobStore, codec: PayloadCodec, tag: FlowTag) {
    this.#store = store;
    this.#codec = codec;
    this.#tag = tag;
  }

  get flow(): JobFlowRef {
    const { id, key } = this.#tag;
    return key === undefined ? { id } : { id, key };
  }

  /** False for a job that was added to a batch. */
  get isMember(): boolean {
    return this.#tag.index !== undefined;
  }

  /** Whether `prepare` must resolve before the handler is called. */
  get needsPreparation(): boolean {
    const { index, key } = this.#tag;
    return index !== undefined && (key === undefined || key === CALLBACK_KEY || mayBeSpawned(this.#tag));
  }

  /** Completes `flow` with the key, and checks that the job may start. @throws Snooze, CancelJob */
  prepare(run: CheckedRun): Promise<void> {
    return recordingPostponement(run, this.#prepare(run));
  }

  async #prepare(run: CheckedRun): Promise<void> {
    const { id, index } = this.#tag;
    if (mayBeSpawned(this.#tag)) return checkAncestors(this.#store, this.#tag);
    const flow = await StoredFlow.find(new EntryLoader(this.#store), id);
    if (flow === undefined || index === undefined) return;
    await flow.load([index]);
    this.#tag = { id, index, key: flow.member(index).key };
    await checkStart(this.#store, flow, flow.member(index), run);
  }

  async dependencyPage(from: number): Promise<DependencyPage> {
    const { id, index } = this.#tag;
    if (index === undefined) return NO_FLOW.dependencyPage(from);
    const flow = await StoredFlow.require(new EntryLoader(this.#store), id);
    await flow.load([index]);
    const { after, ifFailed } = flow.member(index);
    const indexes = after.slice(from, from + PAGE_DEPENDENCIES);
    const rulesOf = ruleReader(this.#store);
    const outcomes: [string, DependencyOutcome][] = [];
    for (const [position, ending] of (await flow.endings(indexes)).entries()) {
      const member = flow.member(indexes[position]!);
      outcomes.push([member.key, await this.#outcomeOf(member, ending, rulesOf)]);
    }
    return { outcomes, more: from + indexes.length < after.length, mayChange: ifFailed === 'run' };
  }

  async batchCounts(): Promise<FlowCounts | undefined> {
    const flow = await StoredFlow.require(new EntryLoader(this.#store), this.#tag.id);
    return flow.head.kind === 'batch' ? countsOf(flow.head, flow.intake) : undefined;
  }

  async #outcomeOf(
    { jobId, queue }: Member,
    ending: Notice | undefined,
    rulesOf: RuleReader,
  ): Promise<DependencyOutcome> {
    if (ending?.event === 'dead') return { jobId, state: 'dead', error: ending.error };
    if (ending?.event !== 'completed') return { jobId, state: 'cancelled' };
    if (ending.resultLost) return { jobId, state: 'completed', resultLost: true };
    return {
      jobId,
      state: 'completed',
      ...(ending.result !== undefined && { result: (await rulesOf(queue)).codec(this.#codec).decode(ending.result) }),
    };
  }
}
