import assert from 'node:assert/strict';
import type { JobStore, Selection } from '@holdfast/contract';
import { JobRetry } from '@holdfast/core/internal';
import type { Cluster } from '../cluster.js';
import type { Feature, Operation } from '../feature.js';
import { describe, isDead, isUnfinished, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { BY } from '../scenario.js';

type Action = (store: JobStore, selection: Selection) => Promise<unknown>;

/** Actions on jobs, whose effects the model checks, and pauses. */
export function operatorActions(cluster: Cluster): Feature {
  const { random, scenario, model } = cluster;
  const paused = new Set<string>();

  const onJob = (weight: number, verb: string, matches: (job: ModelJob) => boolean, action: Action): Operation => ({
    weight,
    run(process) {
      const job = random.pick<ModelJob | undefined>(model.jobs.filter(matches));
      if (job === undefined) return;
      cluster.log(`${process.name} ${verb} ${job.label}`);
      process.spawn(() => action(process.store, { ids: [job.id] }));
    },
  });

  function retryMany(process: Process): void {
    const dead = model.jobs.filter(isDead);
    if (dead.length < 2) return;
    const outdated = dead.filter((job) => model.isOverwritten(job)).map((job) => ({ job, ends: job.ends }));
    cluster.log(`${process.name} retries ${describe(...dead)}`);
    process.spawn(async () => {
      const { skipped } = await new JobRetry(process.store).run({ ids: dead.map(({ id }) => id) }, BY);
      const unchanged = outdated.filter(
        ({ job, ends }) => isDead(job) && job.ends === ends && model.isOverwritten(job),
      );
      const stale = (skipped.superseded ?? 0) + (skipped.expired ?? 0);
      assert(stale >= unchanged.length, `A bulk retry reports ${stale} of ${unchanged.length} superseded jobs.`);
    });
  }

  function pauseOrResume(process: Process): void {
    const [queue] = paused;
    process.spawn(() => (queue ? process.store.resume(queue, BY) : process.store.pause(scenario.queue(), BY)));
  }

  return {
    operations: [
      onJob(6, 'retries', isDead, (store, job) => store.redrive(job, BY)),
      { weight: 1, run: retryMany },
      onJob(2, 'cancels', isUnfinished, (store, job) => store.cancel(job, BY)),
      onJob(2, 'removes', Boolean, (store, job) => store.remove(job, BY)),
      onJob(1, 'removes', isDead, (store, job) => store.remove(job, BY)),
      onJob(3, 'transfers', Boolean, (store, job) => store.transfer(job, scenario.queue(), BY)),
      { weight: 2, run: pauseOrResume },
    ],
    onCall({ method, args }) {
      if (method === 'pause') paused.add(args[0]);
      if (method === 'resume') paused.delete(args[0]);
    },
    onStatus(job) {
      assert(job.status !== 'leased' || !paused.has(job.queue), `${describe(job)} started in a paused queue.`);
    },
    async recover({ store }) {
      for (const queue of paused) await store.resume(queue, BY);
      const outdated = model.jobs.filter((job) => isDead(job) && model.isSuperseded(job)).map(({ id }) => id);
      if (outdated.length > 0) await store.remove({ ids: outdated }, BY);
      const ids = model.jobs.filter(isDead).map(({ id }) => id);
      if (ids.length > 0) await store.redrive({ ids }, BY);
    },
  };
}
