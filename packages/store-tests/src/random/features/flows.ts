import assert from 'node:assert/strict';
import { NOTICES_NAMESPACE } from '@holdfast/contract/internal';
import { type FlowContext, Flows } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { Feature, Operation } from '../feature.js';
import { describe, isDead, isUnfinished, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { keyOf, type ModelFlow } from './flow-model.js';
import { FlowOperations, unchanged } from './flow-operations.js';
import { COMPENSATION, FlowReaders, SLEEP_MS } from './flow-readers.js';
import { checkReaderFailure, hasResultOf } from './lost-results.js';
import { randomGraph } from './random-graph.js';

/** Flows and batches follow `ModelFlow`, and a handler starts after its dependencies and gets their results. */
export function flows(cluster: Cluster): Feature {
  const { random, model } = cluster;
  const operations = new FlowOperations(cluster);
  const readers = new FlowReaders(cluster);
  /** By lease token: the dependencies that have been unfinished ever since the claim. */
  const awaited = new Map<string, () => ModelJob[]>();
  /** The commits that created the flows of `step.spawn`, which count towards `retention.flows` too. */
  const spawns = new Set<object>();
  /** A job that has begun its steps continues even if a dependency is retried. */
  const begun = new Set<ModelJob>();

  return {
    operations: weighted(operations, cluster),
    onStored(job, call) {
      operations.register(job);
      const writes = call.method === 'commit' ? call.args[0].writes : [];
      if (writes.some(({ value }) => value?.includes('"spawnedBy"'))) spawns.add(call);
      if (job.stored.noticeTag !== undefined && random.chance(0.25)) job.losesResult = true;
      readers.onStored(job, operations.flowOf(job));
    },
    onStatus(job, previous) {
      const flow = operations.flowOf(job);
      flow?.checkChange(job, previous);
      if (!flow || job.status !== 'leased') return;
      awaited.set(job.lease!.token, unchanged(flow.dependenciesOf(job), isUnfinished));
      readers.onClaim(job);
    },
    onCall({ method, args, result }) {
      if (method === 'fail')
        for (const item of args[0].filter((_, at) => result[at] === 'ok')) checkReaderFailure(model.job(item.id), item);
      if (method !== 'commit' || result.outcome === 'conflict') return;
      for (const { id, to } of args[0].decide ?? []) {
        const job = model.job(id);
        if (to === 'cancel' && !job.deletedBy) operations.flowOf(job)!.checkCancellation(job);
      }
    },
    async onHandler(job, context) {
      const unfinished = awaited.get(context.token)?.() ?? [];
      assert(unfinished.length === 0 || begun.has(job), `${job.label} ran before ${describe(...unfinished)}.`);
      const isResumed = begun.has(job);
      if (job.usesSteps) begun.add(job);
      const flow = operations.flowOf(job);
      if (flow?.graph) await checkResults(job, flow.dependenciesOf(job), context, isResumed);
    },
    handle: (context, process) => readers.handle(context, process),
    checkIdle: () => checkIdle(cluster, operations.stored, spawns.size),
    recover: async (process) => operations.recover(process),
  };
}

function weighted(operations: FlowOperations, cluster: Cluster): Operation[] {
  const { random } = cluster;
  const on =
    (action: 'add' | 'seal' | 'retry' | 'cancel' | 'remove', matches: (flow: ModelFlow) => boolean) =>
    (process: Process) => {
      const flow = random.pick<ModelFlow | undefined>(operations.stored.filter(matches));
      if (flow !== undefined) operations[action](process, flow);
    };
  const isOpen = ({ graph, sealing }: ModelFlow) => graph === undefined && sealing !== 'confirmed';
  // Its jobs get no group, in which they would rarely reach a replay before the faults stop.
  const compensate = async (process: Process) => {
    operations.enqueue(process, COMPENSATION, false);
    await cluster.hurry(process, 4);
    await cluster.advance(SLEEP_MS);
  };
  return [
    { weight: 4, run: (process) => operations.enqueue(process, randomGraph(random)) },
    { weight: 2, run: compensate },
    { weight: 2, run: (process) => operations.openBatch(process) },
    { weight: 5, run: on('add', isOpen) },
    { weight: 2, run: on('seal', isOpen) },
    { weight: 4, run: on('retry', ({ jobs }) => jobs.some(isDead)) },
    { weight: 1, run: on('cancel', Boolean) },
    { weight: 2, run: on('remove', ({ jobs }) => random.chance(0.2) || !jobs.some(isUnfinished)) },
  ];
}

async function checkIdle(
  { store, clock, scenario }: Cluster,
  stored: readonly ModelFlow[],
  spawned: number,
): Promise<void> {
  const { entries } = await store.entries({ namespace: NOTICES_NAMESPACE, prefix: '', limit: 5 });
  assert(entries.length === 0, `These notices are not processed: ${JSON.stringify(entries)}.`);
  const rows = new Map((await new Flows({ store }).list({ limit: 200 })).flows.map((row) => [row.id, row]));
  for (const flow of stored) {
    const row = rows.get(flow.id);
    flow.checkIdle(row, clock.now());
    assert(
      row || flow.mayBeDeleted(scenario.retention, stored.length + spawned, clock.now()),
      `${flow.label} was deleted early.`,
    );
  }
}

async function checkResults(
  job: ModelJob,
  dependencies: readonly ModelJob[],
  context: FlowContext,
  isResumed: boolean,
): Promise<void> {
  const completed = dependencies.filter(({ status }) => status === 'completed');
  if (completed.length === 0) return;
  const outcomes = await context.dependencies().catch((error) => {
    // A handler that has lost its lease can outlive its flow.
    if (job.status === 'leased' && job.lease?.token === context.token) throw error;
  });
  for (const dependency of outcomes ? completed : []) {
    const outcome = outcomes?.[keyOf(dependency)];
    const hasResult = hasResultOf(dependency, outcome);
    // A resumed job does not wait for a retry, so it can still read the death that let it start.
    const isEarlierDeath = isResumed && dependency.ends > 1 && outcome?.state === 'dead';
    assert(hasResult || isEarlierDeath, `${job.label} got ${JSON.stringify(outcome)} for ${describe(dependency)}.`);
  }
}
