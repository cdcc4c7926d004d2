import {
  type FailingJob,
  type FlowDetail,
  type FlowId,
  type FlowMember,
  FlowNotFoundError,
  type FlowResponse,
  type FlowRow,
  type FlowsResponse,
  type JobId,
  type JobStore,
  type Total,
} from '@holdfast/contract';
import { isUnfinished, type StoredJob, storedJobs } from '../../flows/storage/flow-jobs.js';
import { Flows } from '../../producer/start-flows.js';
import { mapInBatches } from '../../runtime/map-in-batches.js';
import { monitoringView } from '../../runtime/monitoring-view.js';
import type { RedactedJobs } from '../redaction/redacted-jobs.js';
import { readProgress } from '../steps/step-progress.js';
import { FailingJobs, retryingFlag } from './failing-jobs.js';

/** Reading the states of a larger batch takes too long, so its failing jobs are searched for. */
const READ_JOBS_MAX = 10_000;
/** For each row of a list, this many unfinished jobs are checked before the search. */
const ROW_JOBS_MAX = 1000;
/** The search for a failing descendant goes through this many generations, and this many jobs of each spawn. */
const DESCENT_MAX = 3;
const COUNTED_JOBS_MAX = 1000;
/** Redacting an error reads its job again. The OpenAPI description of a member's `failing` states this number. */
const MEMBER_ERRORS_MAX = 50;

/** Reads flows and batches. */
export class FlowReader {
  readonly #store: JobStore;
  readonly #monitored: JobStore;
  readonly #redacted: RedactedJobs;
  readonly #failing: FailingJobs;

  constructor(store: JobStore, redacted: RedactedJobs) {
    this.#store = store;
    this.#monitored = monitoringView(store);
    this.#redacted = redacted;
    this.#failing = new FailingJobs(this.#monitored, redacted);
  }

  async list(query: Parameters<Flows['list']>[0]): Promise<Omit<FlowsResponse, 'serverTimeMs'>> {
    const page = await new Flows({ store: this.#store }).list(query);
    return { ...page, flows: await this.rowsWithFailingJobs(page.flows) };
  }

  /** @throws FlowNotFoundError */
  async show(id: FlowId): Promise<FlowResponse['flow']> {
    return this.withFailingJobs(await this.#redacted.flow(await this.get(id)));
  }

  /** The flow as it is stored, without redaction. @throws FlowNotFoundError */
  async get(id: FlowId): Promise<FlowDetail> {
    const flow = await new Flows({ store: this.#store }).get(id);
    if (flow === undefined) throw new FlowNotFoundError(id);
    return flow;
  }

  rowsWithFailingJobs(flows: readonly FlowRow[]): Promise<FlowsResponse['flows']> {
    return mapInBatches(flows, async (flow) => ({ ...flow, ...(await this.#firstFailure(flow, ROW_JOBS_MAX)) }));
  }

  async withFailingJobs(flow: FlowDetail): Promise<FlowResponse['flow']> {
    const ofMembers = await this.#failing.among(flow.members.map(candidateOf));
    const batch = flow.kind === 'batch' ? await this.#failingJobs(flow, COUNTED_JOBS_MAX, READ_JOBS_MAX) : undefined;
    const counted = batch?.found ?? ofMembers;
    const explained = await mapInBatches([...ofMembers.values()].slice(0, MEMBER_ERRORS_MAX), (job) =>
      this.#failing.shown(job),
    );
    const shown = new Map(explained.map((field) => [field.failing?.id, field]));
    const value = [...counted.values()].filter(({ state }) => state === 'scheduled').length;
    const [first] = counted.values();
    return {
      ...flow,
      members: flow.members.map((member) => ({
        ...member,
        ...retryingFlag(ofMembers.get(member.jobId)),
        ...shown.get(member.jobId),
      })),
      ...(value > 0 && { retrying: { value, relation: batch?.relation ?? 'exact' } }),
      ...(await this.#failing.shown(first)),
    };
  }

  /** A failing job that the member with this key depends on, directly or through others. Without a key, any. */
  async awaitedFailure(id: FlowId, key?: string): Promise<{ failing?: FailingJob }> {
    const flow = await new Flows({ store: this.#monitored }).get(id);
    if (flow === undefined) return {};
    if (flow.kind === 'batch') return this.#firstFailure(flow, READ_JOBS_MAX);
    return this.#failing.first((key === undefined ? flow.members : ancestorsOf(flow.members, key)).map(candidateOf));
  }

  /** A failing job that this one has spawned and waits for, directly or through others. */
  async failingDescendant(id: JobId, generations = DESCENT_MAX): Promise<FailingJob | undefined> {
    const progress = await readProgress(this.#monitored, [{ id, state: 'scheduled' }]);
    for (const { flowId, state } of progress.get(id)?.unfinished ?? []) {
      const flow = flowId && state === 'waiting' && (await new Flows({ store: this.#monitored }).get(flowId));
      if (!flow) continue;
      let { failing } = await this.#firstFailure(flow, ROW_JOBS_MAX);
      const waiting = generations > 1 ? flow.members.map(candidateOf).filter((job) => job.state === 'scheduled') : [];
      for (const job of waiting.slice(0, DESCENT_MAX))
        failing ??= await this.failingDescendant(job.id, generations - 1);
      if (failing !== undefined) return failing;
    }
    return undefined;
  }

  async #firstFailure(flow: FlowRow, readMax: number): Promise<{ failing?: FailingJob }> {
    const [first] = (await this.#failingJobs(flow, 1, readMax)).found.values();
    return this.#failing.shown(first);
  }

  /**
   * Checks about `readMax` unfinished jobs, and searches if there are more. A search alone would miss the jobs of a flow
   * among many other retrying ones.
   * @returns `atLeast` if there may be more than were found
   */
  async #failingJobs({ id, state, counts }: FlowRow, limit: number, readMax: number) {
    const store = this.#monitored;
    const found = new Map<JobId, FailingJob>();
    const add = async (jobs: readonly StoredJob[]) => {
      for (const [jobId, job] of await this.#failing.among(jobs, limit - found.size)) found.set(jobId, job);
    };
    const result = (relation: Total['relation']) => ({ found, relation: found.size < limit ? relation : 'atLeast' });
    if (state !== 'running') return result('exact');
    if (counts.total <= READ_JOBS_MAX) {
      let read = 0;
      for await (const jobs of storedJobs(store, id)) {
        await add(jobs);
        read += jobs.filter(isUnfinished).length;
        if (found.size === limit || read > readMax) break;
      }
      if (found.size === limit || read <= readMax) return result('exact');
    }
    const { rows, relation } = await this.#failing.search({ flow: id });
    await add(rows);
    return result(relation);
  }
}

function candidateOf({ jobId, state }: FlowMember): StoredJob {
  return { id: jobId, state };
}

/** The jobs that a member waits for, nearest first. */
function ancestorsOf(members: readonly FlowMember[], key: string): FlowMember[] {
  const byKey = new Map(members.map((member) => [member.key, member]));
  const keys = new Set(byKey.get(key)?.after);
  for (const next of keys) {
    const member = byKey.get(next)!;
    if (member.suspended) for (const dependency of member.after) keys.add(dependency);
  }
  return [...keys].map((one) => byKey.get(one)!);
}
