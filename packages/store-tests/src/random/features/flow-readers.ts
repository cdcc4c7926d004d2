import assert from 'node:assert/strict';
import { type DependencyOutcome, type LeaseToken, UnrecoverableError } from '@holdfast/contract';
import type { StepContext } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import { describe, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { BY } from '../scenario.js';
import type { ModelFlow } from './flow-model.js';
import { useResults } from './lost-results.js';
import type { GraphNode } from './random-graph.js';

export const SLEEP_MS = 100;

/** Its first job dies once, so that the second acts on an outcome that a retry changes. */
export const COMPENSATION: readonly GraphNode[] = [
  { key: 'charge', after: [], ifFailed: 'stop' },
  { key: 'settle', after: ['charge'], ifFailed: 'run' },
];

interface Reader {
  readonly job: ModelJob;
  readonly diesOnce: boolean;
  /** What it had read when its step first started. */
  actedOn?: string;
}

/** Jobs that act on the outcomes of their dependencies in a step. Every replay must get the same outcomes. */
export class FlowReaders {
  readonly #cluster: Cluster;
  readonly #readers = new Map<ModelJob, Reader>();
  readonly #claims = new Map<LeaseToken, Reader>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  onStored(job: ModelJob, flow: ModelFlow | undefined): void {
    const { random } = this.#cluster;
    const node = flow?.nodeOf(job);
    if (node === undefined || !(COMPENSATION.includes(node) || (node.after.length > 0 && random.chance(0.3)))) return;
    Object.assign(job, { usesSteps: true, hasOwnHandler: true, ignoresResultLost: random.chance(0.5) });
    this.#readers.set(job, { job, diesOnce: node === COMPENSATION[0] });
  }

  onClaim(job: ModelJob): void {
    const reader = this.#readers.get(job);
    if (reader) this.#claims.set(job.lease!.token, reader);
  }

  handle(context: StepContext, process: Process): Promise<void> | undefined {
    const reader = this.#claims.get(context.token);
    return reader && this.#run(reader, context, process);
  }

  async #run(reader: Reader, { dependencies, step, token }: StepContext, process: Process): Promise<void> {
    const { job, actedOn } = reader;
    if (reader.diesOnce && job.ends === 0) throw new UnrecoverableError('The card is declined.');
    if (reader.diesOnce) return;
    const holdsLease = () => job.status === 'leased' && job.lease?.token === token;
    const outcomes = Object.values(await dependencies());
    const seen = outcomes.map(summaryOf).join(', ');
    assert(!holdsLease() || seen === (actedOn ?? seen), `${job.label} acted on ${actedOn}, but replays ${seen}.`);
    useResults(job, outcomes);
    const act = () => {
      if (holdsLease()) reader.actedOn ??= seen;
      if (this.#cluster.random.chance(0.7)) this.#retryDead(outcomes, process);
    };
    await step.run('act', act, { maxAttempts: null });
    // Ends the run, so that there is a replay.
    await step.sleep('rest', SLEEP_MS);
    await process.work();
  }

  /** Other operations rarely retry a dependency between the step and the replay. */
  #retryDead(outcomes: readonly DependencyOutcome[], process: Process): void {
    const ids = outcomes.filter(({ state }) => state === 'dead').map(({ jobId }) => jobId);
    if (ids.length === 0) return;
    this.#cluster.log(`${process.name} retries ${describe(...ids.map((id) => this.#cluster.model.job(id)))}`);
    process.spawn(() => process.store.redrive({ ids }, BY));
  }
}

/** A replay may have a shortened error message. */
function summaryOf(outcome: DependencyOutcome): string {
  return JSON.stringify([outcome.jobId, outcome.state, outcome.state === 'completed' ? outcome : outcome.error?.class]);
}
