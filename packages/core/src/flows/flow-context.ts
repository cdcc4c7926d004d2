import type { DependencyOutcome, FlowCounts, FlowId, JobStore } from '@holdfast/contract';
import type { Notice } from '@holdfast/contract/internal';
import type { PayloadCodec } from '../codecs/payload-codec.js';
import { type RuleReader, ruleReader } from '../queue-settings/rules/rule-table.js';
import { warnOnce } from '../runtime/warn-once.js';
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
   */
  batch(): Promise<FlowCounts | undefined>;
}

export interface DependencyPage {
  readonly outcomes: readonly (readonly [string, DependencyOutcome])[];
  readonly more: boolean;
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
      yield* page.outcomes;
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
    const { after } = flow.member(index);
    const indexes = after.slice(from, from + PAGE_DEPENDENCIES);
    const rulesOf = ruleReader(this.#store);
    const outcomes: [string, DependencyOutcome][] = [];
    for (const [position, ending] of (await flow.endings(indexes)).entries()) {
      const member = flow.member(indexes[position]!);
      outcomes.push([member.key, await this.#outcomeOf(member, ending, rulesOf)]);
    }
    return { outcomes, more: from + indexes.length < after.length };
  }

  async batchCounts(): Promise<FlowCounts | undefined> {
    const flow = await StoredFlow.require(new EntryLoader(this.#store), this.#tag.id);
    return flow.head.kind === 'batch' ? countsOf(flow.head, flow.intake) : undefined;
  }

  async #outcomeOf(
    { jobId, queue, name }: Member,
    ending: Notice | undefined,
    rulesOf: RuleReader,
  ): Promise<DependencyOutcome> {
    if (ending?.event === 'dead') return { jobId, state: 'dead', error: ending.error };
    if (ending?.event !== 'completed') return { jobId, state: 'cancelled' };
    if (ending.resultLost) {
      const problem = `A job is running without the result of its dependency ${queue}/${name}, which was not stored.`;
      warnOnce(this.#store, 'lost result', `${problem} Check resultLost before you use a dependency's result.`);
      return { jobId, state: 'completed', resultLost: true };
    }
    return {
      jobId,
      state: 'completed',
      ...(ending.result !== undefined && { result: (await rulesOf(queue)).codec(this.#codec).decode(ending.result) }),
    };
  }
}
