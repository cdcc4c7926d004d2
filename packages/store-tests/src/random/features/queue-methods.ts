import assert from 'node:assert/strict';
import type { JobState, JobStore } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { Queue } from '@holdfast/core';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, type ModelJob, type Status } from '../model.js';
import type { Process } from '../process.js';
import { BY, JOB_NAMES } from '../scenario.js';

/** The model does not distinguish scheduled jobs from ready ones. */
const STATES: Record<Status, readonly JobState[]> = {
  suspended: ['scheduled'],
  waiting: ['scheduled', 'ready'],
  leased: ['leased'],
  failed: ['dead'],
  dead: ['dead'],
  cancelled: ['cancelled'],
  completed: ['completed'],
};

/** Runs the call, and returns the jobs that matched from its start to its end and still exist. */
type Tracker = (matches: (job: ModelJob) => boolean, call: () => Promise<unknown>) => Promise<ModelJob[]>;

/** `jobs` and `clean` reach every job that matches throughout the call, and `isPaused` is current. */
export function queueMethods(cluster: Cluster): Feature {
  const { scenario, model } = cluster;
  const paused = new Set<string>();
  /** For each running call, the jobs that have matched since it began. */
  const tracked = new Map<Set<ModelJob>, (job: ModelJob) => boolean>();

  async function matchingThroughout(matches: (job: ModelJob) => boolean, call: () => Promise<unknown>) {
    const jobs = new Set(model.jobs.filter(matches));
    tracked.set(jobs, matches);
    await call();
    tracked.delete(jobs);
    return [...jobs].filter(({ deletedBy }) => deletedBy === undefined);
  }

  function dropChanged(): void {
    for (const [jobs, matches] of tracked) for (const job of jobs) if (!matches(job)) jobs.delete(job);
  }

  return {
    operations: [
      { weight: 2, run: (process) => process.spawn(() => list(cluster, process, matchingThroughout)) },
      { weight: 1, run: (process) => process.spawn(() => clean(cluster, process, matchingThroughout)) },
    ],
    onStatus: dropChanged,
    onCall({ method, args }) {
      if (method === 'pause') paused.add(args[0]);
      if (method === 'resume') paused.delete(args[0]);
      dropChanged();
    },
    async checkIdle() {
      const queue = new Queue(scenario.queue(), { store: cluster.store });
      assert.equal(await queue.isPaused(), paused.has(queue.name), `isPaused() of ${queue.name} is wrong.`);
    },
  };
}

async function list(
  { random, scenario, model }: Cluster,
  process: Process,
  matchingThroughout: Tracker,
): Promise<void> {
  const [queue, name] = [scenario.queue(), random.pick([undefined, ...JOB_NAMES])];
  const states = random.pick<JobState[]>([['dead'], ['completed', 'dead'], ['scheduled', 'ready', 'leased']]);
  const { group } = scenario.jobOptions();
  const seen = new Set<ModelJob>();
  const matches = (job: ModelJob) =>
    isIn(job, queue, states) &&
    job.stored.group === (group ?? job.stored.group) &&
    job.stored.name === (name ?? job.stored.name);
  const expected = await matchingThroughout(matches, async () => {
    for await (const found of withSmallPages(process, queue).jobs({ states, name, ...(group && { group }) })) {
      const job = model.job(found.id);
      const isWanted = found.queue === queue && states.includes(found.state) && found.name === (name ?? found.name);
      assert.equal(found.group, group ?? found.group);
      assert(isWanted && !seen.has(job), `jobs() of ${states} in ${queue} wrongly yielded ${describe(job)}.`);
      seen.add(job);
    }
  });
  for (const job of expected) assert(seen.has(job), `jobs() of ${states} missed ${describe(job)}.`);
}

async function clean(cluster: Cluster, process: Process, matchingThroughout: Tracker): Promise<void> {
  const { random, scenario, clock } = cluster;
  const [queue, olderThanMs] = [scenario.queue(), random.pick([0, 500, 30_000])];
  const state = random.pick(['completed', 'cancelled', 'dead'] as const);
  const isOld = (job: ModelJob) => isIn(job, queue, [state]) && job.changedAtMs + olderThanMs <= clock.now();
  cluster.log(`${process.name} cleans the jobs of ${queue} that have been ${state} for ${olderThanMs} ms`);
  const left = await matchingThroughout(isOld, () => withSmallPages(process, queue).clean({ state, olderThanMs }, BY));
  assert(left.length === 0, `clean() left ${describe(...left)}.`);
}

function isIn(job: ModelJob, queue: string, states: readonly JobState[]): boolean {
  return job.queue === queue && STATES[job.status].every((state) => states.includes(state));
}

/** A run has too few jobs to fill a page. */
function withSmallPages({ store }: Process, queue: string): Queue {
  const browse: JobStore['browse'] = (filter, page) => store.browse(filter, { ...page, limit: 3 });
  return new Queue(queue, { store: storeView(store, { browse }) });
}
