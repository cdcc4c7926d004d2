/** What flows and batches promise, written without the coordinator's counters or notices. */
import assert from 'node:assert/strict';
import type { FlowId, FlowRow, FlowState } from '@holdfast/contract';
import { describe, isDead, isUnfinished, type ModelJob, type Status } from '../model.js';
import type { Scenario } from '../scenario.js';
import type { GraphNode } from './random-graph.js';

export const CALLBACK = 'callback';

export class ModelFlow {
  readonly label: string;
  /** Absent for a batch. */
  readonly graph: readonly GraphNode[] | undefined;
  readonly members = new Map<string, ModelJob>();
  /** A call that seals the batch has been made, or has also returned. */
  sealing: 'requested' | 'confirmed' | undefined;
  /** `flows.remove` has been called. */
  mayBeRemoved = false;
  /** The jobs that have been dead since the coordinators were last idle, and which those may still take for dead. */
  readonly #recentlyDead = new Set<ModelJob>();

  constructor(label: string, graph?: readonly GraphNode[]) {
    this.label = label;
    this.graph = graph;
  }

  get jobs(): ModelJob[] {
    return [...this.members.values()];
  }

  /** Read from a job, because the producer may be killed before it learns the id. */
  get id(): FlowId {
    return this.jobs[0]!.stored.noticeTag!.split('.')[0]!;
  }

  nodeOf(job: ModelJob): GraphNode | undefined {
    return this.graph?.find(({ key }) => key === keyOf(job));
  }

  dependenciesOf(job: ModelJob): ModelJob[] {
    if (keyOf(job) === CALLBACK) return this.jobs.filter((other) => other !== job);
    return this.nodeOf(job)?.after.map((key) => this.members.get(key)!) ?? [];
  }

  /** Checks that the coordinator had a reason to release or fail a job. */
  checkChange(job: ModelJob, previous: Status): void {
    if (isDead(job) || isDead({ status: previous })) this.#recentlyDead.add(job);
    if (previous !== 'suspended' && previous !== 'failed') return;
    const dependencies = this.dependenciesOf(job);
    const wasDead = (other: ModelJob) => isDead(other) || this.#recentlyDead.has(other);
    const stops = this.#stops(job);
    if (job.status === 'waiting') {
      const allows = (other: ModelJob) =>
        stops ? other.status === 'completed' : !isUnfinished(other) || wasDead(other);
      assert(dependencies.every(allows), `${this.#explain(job)} was released early.`);
      assert(this.graph || this.sealing, `${job.label} was released before its batch was sealed.`);
    } else if (job.status === 'failed' && this.graph) {
      assert(this.#prerequisitesOf(job).some(wasDead), `${this.#explain(job)} died without a cause.`);
    }
  }

  /** Checks that the coordinator had a reason to cancel a job. */
  checkCancellation(job: ModelJob): void {
    const neverCompletes = (other: ModelJob) => other.status === 'cancelled' || (isDead(other) && other.deletedBy);
    const hasCause = this.graph ? this.#prerequisitesOf(job).some(neverCompletes) : this.sealing;
    assert(hasCause, `${this.#explain(job)} was cancelled without a cause.`);
  }

  /** Checks the jobs and the listed row, at a time when the coordinators have nothing left to do. */
  checkIdle(row: FlowRow | undefined, nowMs: number): void {
    this.#recentlyDead.clear();
    const open = this.jobs.filter((job) => !job.deletedBy && (isUnfinished(job) || isDead(job)));
    if (row === undefined) {
      assert(open.length === 0, `${this.label} was deleted before ${describe(...open)}.`);
      return;
    }
    const { sealByMs } = row;
    if (sealByMs === undefined) assert(this.graph || this.sealing, `${this.label} sealed itself.`);
    else assert(this.sealing !== 'confirmed', `${this.label} is open although it was sealed.`);
    const isOpen = sealByMs !== undefined && nowMs < sealByMs;
    for (const job of open.filter(({ status }) => status === 'suspended' || status === 'failed')) {
      const unsealed = isOpen ? 'suspended' : 'failed';
      const expected = sealByMs === undefined ? this.#expectedStatus(job) : unsealed;
      assert(job.status === expected, `${this.#explain(job)} must be ${expected}.`);
      const evicted = this.#prerequisitesOf(job).filter((other) => isDead(other) && other.deletedBy === 'retention');
      assert(evicted.length === 0, `${describe(job)} cannot be retried without ${describe(...evicted)}.`);
    }
    const { total, completed, dead, cancelled } = row.counts;
    const actual = JSON.stringify({ state: row.state, total, completed, dead, cancelled });
    const expected = JSON.stringify({ state: isOpen ? 'running' : this.#state(), ...this.#counts() });
    assert(actual === expected, `${this.label} is listed as ${actual}, but must be ${expected}.`);
  }

  /** Whether an operator or retention may have deleted the flow, in a store that has had this many. */
  mayBeDeleted(retention: Scenario['retention'], flows: number, nowMs: number): boolean {
    const { count, ageMs } = retention.flows[this.#state() === 'dead' ? 'dead' : 'completed'];
    return this.mayBeRemoved || flows > count || this.jobs.every(({ changedAtMs }) => changedAtMs + ageMs <= nowMs);
  }

  #expectedStatus(job: ModelJob): Status {
    const dependencies = this.dependenciesOf(job);
    if (this.#stops(job) && dependencies.some(({ status }) => status === 'cancelled')) return 'cancelled';
    if (this.#stops(job) && dependencies.some(isDead)) return 'failed';
    return dependencies.some(isUnfinished) ? 'suspended' : 'waiting';
  }

  /** The direct and indirect dependencies that must complete for the job to run. */
  #prerequisitesOf(job: ModelJob): ModelJob[] {
    const direct = this.#stops(job) ? this.dependenciesOf(job) : [];
    return [...new Set([...direct, ...direct.flatMap((other) => this.#prerequisitesOf(other))])];
  }

  #state(): FlowState {
    if (this.jobs.some(isUnfinished)) return 'running';
    if (this.jobs.some(isDead)) return 'dead';
    return this.jobs.some(({ status }) => status === 'cancelled') ? 'cancelled' : 'completed';
  }

  #counts(): FlowRow['counts'] {
    const jobs = this.jobs.filter((job) => keyOf(job) !== CALLBACK);
    const count = (...statuses: Status[]) => jobs.filter(({ status }) => statuses.includes(status)).length;
    return {
      total: jobs.length,
      completed: count('completed'),
      dead: count('dead', 'failed'),
      cancelled: count('cancelled'),
    };
  }

  #stops(job: ModelJob): boolean {
    return this.nodeOf(job)?.ifFailed === 'stop';
  }

  #explain(job: ModelJob): string {
    return `${describe(job)}, which comes after ${describe(...this.dependenciesOf(job))},`;
  }
}

/** The label of a flow's job is `<flow>.<key>`. */
export function keyOf({ label }: ModelJob): string {
  return label.split('.')[1]!;
}
