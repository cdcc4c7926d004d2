import assert from 'node:assert/strict';
import { BatchCancelledError, BatchSealedError, FlowNotFoundError, FlowRunningError } from '@holdfast/contract';
import type { DraftOptions, JobDraft } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import { describe, isDead, isUnfinished, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { BY, DAY_MS, JOB_NAMES } from '../scenario.js';
import { CALLBACK, keyOf, ModelFlow } from './flow-model.js';
import type { GraphNode } from './random-graph.js';

type Request = (process: Process) => Promise<unknown>;

/** What producers and operators do with flows and batches, and what each call guarantees when it returns. */
export class FlowOperations {
  readonly #flows = new Map<string, ModelFlow>();
  readonly #byJob = new Map<ModelJob, ModelFlow>();
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** The flows whose producers have reached the store. */
  get stored(): ModelFlow[] {
    return [...this.#flows.values()].filter(({ members }) => members.size > 0);
  }

  flowOf(job: ModelJob): ModelFlow | undefined {
    return this.#byJob.get(job);
  }

  /** Adds a new job to its flow, if it has one. A frozen producer can repeat a request after it has been forgotten. */
  register(job: ModelJob): void {
    let flow = this.#flows.get(job.label.split('.')[0]!);
    if (flow === undefined) return;
    if (flow.members.has(keyOf(job))) {
      const isOld = flow.jobs.every((old) => !isUnfinished(old) && old.changedAtMs + DAY_MS <= job.changedAtMs);
      assert(isOld || flow.mayBeRemoved, `A repeated request stored ${job.label} again.`);
      flow = new ModelFlow(flow.label, flow.graph);
      this.#flows.set(flow.label, flow);
    }
    flow.members.set(keyOf(job), job);
    this.#byJob.set(job, flow);
  }

  enqueue(process: Process, graph: readonly GraphNode[], hasGroups = true): void {
    const { random, scenario } = this.#cluster;
    const name = scenario.label('flow');
    this.#flows.set(name, new ModelFlow(name, graph));
    // The order of the keys must not matter.
    const drafts = (random.chance(0.5) ? graph : graph.toReversed()).map(({ key, after, ifFailed }) => ({
      key,
      draft: this.#draft(`${name}.${key}`, after.length > 0 ? { after, ifFailed } : {}, hasGroups),
    }));
    const edges = graph.map(({ key, after, ifFailed }) =>
      after.length > 0 ? `${key} (${ifFailed}) after ${after}` : key,
    );
    this.#produce(process, `enqueues ${name}: ${edges.join('; ')}`, (producer) => {
      const jobs = Object.fromEntries(drafts.map(({ key, draft }) => [key, draft(producer)]));
      return producer.flows.enqueue(jobs, { name, requestId: name });
    });
  }

  openBatch(process: Process): void {
    const name = this.#cluster.scenario.label('batch');
    const callback = this.#draft(`${name}.${CALLBACK}`);
    this.#flows.set(name, new ModelFlow(name));
    this.#produce(process, `opens ${name}`, (producer) =>
      producer.flows.openBatch({ name, requestId: name, callback: callback(producer) }),
    );
  }

  add(process: Process, batch: ModelFlow): void {
    const { random, scenario } = this.#cluster;
    const requestId = scenario.label('rows');
    const drafts = Array.from({ length: 1 + random.below(3) }, (_, row) =>
      this.#draft(`${batch.label}.${requestId}/${row}`),
    );
    this.#produce(process, `adds ${requestId} to ${batch.label}`, async (producer) => {
      const jobs = drafts.map((draft) => draft(producer));
      await producer.flows
        .batch(batch.id)
        .add(jobs, { requestId })
        .catch((error) => {
          const isClosed = batch.sealing !== undefined || batch.members.get(CALLBACK)!.status === 'cancelled';
          const saysClosed = error instanceof BatchSealedError || error instanceof BatchCancelledError;
          if (!(saysClosed && isClosed)) ignoreDeleted(error);
        });
    });
  }

  seal(process: Process, batch: ModelFlow): void {
    this.#act(process, 'seals', batch, async () => {
      await process.flows.batch(batch.id).seal();
      batch.sealing = 'confirmed';
    });
  }

  cancel(process: Process, flow: ModelFlow): void {
    this.#act(process, 'cancels', flow, async () => {
      const missed = unchanged(flow.jobs, isUnfinished);
      await process.flows.cancel(flow.id, BY);
      flow.sealing = 'confirmed';
      assert(missed().length === 0, `flows.cancel missed ${describe(...missed())}.`);
    });
  }

  retry(process: Process, flow: ModelFlow): void {
    this.#act(process, 'retries', flow, async () => {
      const missed = unchanged(flow.jobs, ({ status, deletedBy }) => status === 'dead' && !deletedBy);
      const { skipped } = await process.flows.retry(flow.id, BY);
      if (skipped.expired) {
        const needed = missed().filter(({ stored }) => stored.expiresInMs === undefined);
        assert(needed.length === 0, `flows.retry skipped ${describe(...needed)}.`);
        await process.flows.retry(flow.id, { ...BY, includeStale: true });
      }
      assert(missed().length === 0, `flows.retry missed ${describe(...missed())}.`);
    });
  }

  remove(process: Process, flow: ModelFlow): void {
    flow.mayBeRemoved = true;
    this.#act(process, 'removes', flow, async () => {
      try {
        await process.flows.remove(flow.id, BY);
      } catch (error) {
        if (error instanceof FlowRunningError) return;
        throw error;
      }
      const left = flow.jobs.filter(({ deletedBy }) => !deletedBy);
      assert(left.length === 0, `flows.remove left ${describe(...left)}.`);
    });
  }

  recover(process: Process): void {
    for (const flow of this.stored) {
      if (!flow.graph && flow.sealing !== 'confirmed') this.seal(process, flow);
      if (flow.jobs.some((job) => isDead(job) && !job.deletedBy)) this.retry(process, flow);
    }
  }

  /** Each of these actions can seal a batch. */
  #act(process: Process, verb: string, flow: ModelFlow, action: () => Promise<void>): void {
    this.#cluster.log(`${process.name} ${verb} ${flow.label}`);
    flow.sealing ??= 'requested';
    process.spawn(() => action().catch(ignoreDeleted));
  }

  /** Sometimes all processes make the same request, which its `requestId` must make harmless. */
  #produce(process: Process, description: string, request: Request): void {
    for (const producer of this.#cluster.random.chance(0.2) ? this.#cluster.running : [process]) {
      this.#cluster.log(`${producer.name} ${description}`);
      producer.spawn(() => request(producer));
    }
  }

  #draft(label: string, dependencies: DraftOptions = {}, hasGroup = true): (process: Process) => JobDraft {
    const { random, scenario } = this.#cluster;
    const [queue, name] = [scenario.queue(), random.pick(JOB_NAMES)];
    const { group, ...others } = scenario.jobOptions();
    const options = { ...others, ...(hasGroup && group && { group }), ...dependencies };
    return (process) => process.queue(queue).draft(name, label, options);
  }
}

/** Returns a function that lists the jobs that match now, and that still do then without having ended in between. */
export function unchanged(jobs: readonly ModelJob[], matches: (job: ModelJob) => boolean): () => ModelJob[] {
  const before = jobs.filter(matches).map((job) => ({ job, ends: job.ends }));
  return () => before.filter(({ job, ends }) => matches(job) && job.ends === ends).map(({ job }) => job);
}

/** `ModelFlow.checkIdle` checks that no flow is deleted early. */
function ignoreDeleted(error: unknown): undefined {
  if (!(error instanceof FlowNotFoundError)) throw error;
}
