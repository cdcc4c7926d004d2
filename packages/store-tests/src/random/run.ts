import assert from 'node:assert/strict';
import { env } from 'node:process';
import { SeededRandom, VirtualClock } from '@holdfast/testing';
import { chooseSeed } from '@holdfast/testing/internal';
import { Cluster } from './cluster.js';
import type { Feature } from './feature.js';
import { alerts } from './features/alerts.js';
import { codecs } from './features/codecs.js';
import { crashes } from './features/crashes.js';
import { deaths } from './features/deaths.js';
import { deployments } from './features/deployments.js';
import { erasures } from './features/erasures.js';
import { errorGroups } from './features/error-groups.js';
import { facts } from './features/facts.js';
import { faults } from './features/faults.js';
import { finalFailures } from './features/final-failures.js';
import { flows } from './features/flows.js';
import { history } from './features/history.js';
import { jobFiles } from './features/job-files.js';
import { jobs } from './features/jobs.js';
import { lanes } from './features/lanes.js';
import { lastingKeys } from './features/lasting-keys.js';
import { limits } from './features/limits.js';
import { operatorActions } from './features/operator-actions.js';
import { orderedGroups } from './features/ordered-groups.js';
import { queueMethods } from './features/queue-methods.js';
import { remoteClients } from './features/remote-clients.js';
import { retention } from './features/retention.js';
import { lateRetries, retryLimits } from './features/retry-limits.js';
import { runOnceMore } from './features/run-once-more.js';
import { schedules } from './features/schedules.js';
import { spawnedJobs } from './features/spawned-jobs.js';
import { steps } from './features/steps.js';
import { streams } from './features/streams.js';
import { describe, isDead, isUnfinished } from './model.js';
import { DAY_MS, LEASE_MS, Scenario } from './scenario.js';
import type { CreateStorage } from './storage.js';

const FEATURES = [
  jobs,
  flows,
  spawnedJobs,
  erasures,
  steps,
  finalFailures,
  streams,
  remoteClients,
  orderedGroups,
  limits,
  schedules,
  retention,
  deaths,
  errorGroups,
  history,
  lastingKeys,
  runOnceMore,
  jobFiles,
  operatorActions,
  queueMethods,
  codecs,
  faults,
  deployments,
  lanes,
  crashes,
  retryLimits,
  lateRetries,
  facts,
  alerts,
];
/** Without the other features, many more faults meet a job that streams. */
const STREAM_FEATURES = [
  jobs,
  (cluster: Cluster) => streams(cluster, 1),
  limits,
  retention,
  operatorActions,
  faults,
  deployments,
];
const STEPS = 100;
/**
 * The waits after consecutive rounds in which no job ended. The long ones outlast every delay, hold, lease, wait
 * of a crash suspect and deadlock check. The short ones outlast only a rate's window, so that a snoozing job does not
 * get every start.
 */
const DRAIN_WAITS_MS = [2500, 2500, LEASE_MS, LEASE_MS, 1_200_000, ...Array<number>(30).fill(1000)];
const LABELS = /\b[a-z]+-\d+\b/g;

/** Reached only if a store call hangs. Nothing else in a run depends on real time. */
export const RANDOM_RUN_TIMEOUT_MS = 300_000;

/** Consecutive seeds from HOLDFAST_SEED or a random one. HOLDFAST_RUNS overrides their number. */
export function randomSeeds(runs: number): number[] {
  const first = chooseSeed();
  return Array.from({ length: Number(env.HOLDFAST_RUNS ?? runs) }, (_, index) => first + index);
}

/**
 * Mixes the operations of all features with faults, and checks their invariants throughout. Then stops the faults, and
 * checks that all jobs end and that retention empties the store.
 * @throws Error with the seed and the history of the jobs concerned
 */
export async function runAllFeatures(createStorage: CreateStorage, seed: number): Promise<void> {
  await runFeatures(FEATURES, createStorage, seed);
}

/** Like `runAllFeatures`, but every job streams. */
export async function runStreams(createStorage: CreateStorage, seed: number): Promise<void> {
  await runFeatures(STREAM_FEATURES, createStorage, seed);
}

/** Runs all features with look-alike or ordinary lines in logs and stacks, and returns each change of a status. */
export async function statusChanges(
  createStorage: CreateStorage,
  seed: number,
  usesLookAlikes: boolean,
): Promise<string[]> {
  const lines = await runFeatures(FEATURES, createStorage, seed, usesLookAlikes);
  return lines.filter((line) => line.includes(' -> '));
}

async function runFeatures(
  features: readonly ((cluster: Cluster) => Feature)[],
  createStorage: CreateStorage,
  seed: number,
  usesLookAlikes = true,
): Promise<string[]> {
  const random = new SeededRandom(seed);
  const clock = new VirtualClock();
  const scenario = new Scenario(random, usesLookAlikes);
  const storage = await createStorage({ clock, retention: scenario.retention, seed });
  const cluster = new Cluster({ storage, clock, random, scenario, overlapsCalls: seed % 2 === 1 });
  cluster.features.push(...features.map((create) => create(cluster)));
  try {
    await cluster.start();
    await cluster.settle();
    await mixOperations(cluster);
    await drain(cluster);
    await outlastRetention(cluster);
    return cluster.history;
  } catch (cause) {
    throw new Error(report(cause instanceof Error ? cause.message : String(cause), cluster.history, seed), { cause });
  } finally {
    await cluster.close();
  }
}

async function mixOperations(cluster: Cluster): Promise<void> {
  const { random } = cluster;
  const operations = cluster.features
    .flatMap((feature) => feature.operations ?? [])
    .flatMap((operation) => Array.from({ length: operation.weight * random.pick([1, 2, 4]) }, () => operation));
  for (let step = 0; step < STEPS; step++) {
    for (let count = 1 + random.below(3); count > 0; count--)
      await random.pick(operations).run(random.pick(cluster.running));
    // Without a notification, a coordinator later finds many changes at once.
    for (const process of cluster.running) if (random.chance(0.2)) process.wake(cluster.clock.now());
    // Calls that stay pending meet the operations and faults of the next step.
    if (random.chance(0.4)) await cluster.executeCalls(random.below(8));
    else if (random.chance(0.5)) await cluster.executeCalls();
    else await cluster.settle();
  }
}

async function drain(cluster: Cluster): Promise<void> {
  const remaining = () => cluster.model.jobs.filter((job) => isUnfinished(job) || isDead(job));
  cluster.log('the faults stop');
  for (const process of cluster.processes.filter(({ isFrozen }) => isFrozen)) {
    process.isFrozen = false;
    process.wake(cluster.clock.now());
  }
  await cluster.settle();
  let idleRounds = 0;
  do {
    const before = remaining().length;
    const process = cluster.random.pick(cluster.processes);
    for (const feature of cluster.features) process.spawn(async () => feature.recover?.(process));
    await completeJobs(cluster);
    await cluster.settle();
    idleRounds = remaining().length < before ? 0 : idleRounds + 1;
    assert(idleRounds < DRAIN_WAITS_MS.length, `These jobs never finish: ${describe(...remaining())}.`);
    const waitMs = DRAIN_WAITS_MS[idleRounds]!;
    if (waitMs > LEASE_MS) await startWaitingChunks(cluster);
    await cluster.advance(waitMs);
  } while (remaining().length > 0);
  await cluster.settle();
  for (const feature of cluster.features) await feature.checkDrained?.();
}

/** A job in a waiting chunk would lose its lease in a long wait, which hides its postponement from deadlock checks. */
async function startWaitingChunks(cluster: Cluster): Promise<void> {
  await cluster.advance(cluster.scenario.chunk?.waitMs ?? 0);
  await cluster.executeCalls();
}

/** Completes jobs until none can start at the current time. */
async function completeJobs(cluster: Cluster): Promise<void> {
  do {
    for (const { handlers } of cluster.processes) for (const end of handlers.splice(0)) end();
    await cluster.executeCalls();
    cluster.random.pick(cluster.processes).claim();
    await cluster.executeCalls();
  } while (cluster.processes.some(({ handlers }) => handlers.length > 0));
}

async function outlastRetention(cluster: Cluster): Promise<void> {
  await cluster.advance(40 * DAY_MS);
  await cluster.settle();
  for (const feature of cluster.features) await feature.checkEmpty?.();
}

/** Omits the lines that are only about jobs, flows and schedules that the problem does not name. */
function report(problem: string, history: readonly string[], seed: number): string {
  const named = new Set(problem.match(LABELS));
  const isRelevant = (line: string) => line.match(LABELS)?.some((label) => named.has(label)) ?? true;
  const lines = env.HOLDFAST_HISTORY === 'all' || named.size === 0 ? history : history.filter(isRelevant);
  const replay = `Replay with HOLDFAST_SEED=${seed} HOLDFAST_RUNS=1. HOLDFAST_HISTORY=all also shows unrelated jobs.`;
  return [problem, replay, ...lines].join('\n');
}
