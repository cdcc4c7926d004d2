import assert from 'node:assert/strict';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, type ModelJob } from '../model.js';
import type { Process } from '../process.js';

const dedupe = { key: 'again', onConflict: 'runOnceMore' } as const;

/** A half-finished job replays stale results, so it neither absorbs a new request nor runs after that request's job. */
export function runOnceMore({ model, scenario }: Cluster): Feature {
  /** The job that was last stored with the key, by queue. */
  const latest = new Map<string, ModelJob>();
  const leaders = new Map<ModelJob, ModelJob>();
  const transferred = new Set<ModelJob>();
  const holdsKey = (job: ModelJob) => job.ends === 0 && !transferred.has(job);

  function enqueue(process: Process): void {
    const options = { ...scenario.jobOptions(), dedupe };
    process.spawn(() => process.queue(scenario.queue()).enqueue('x', scenario.label('job'), options));
  }

  return {
    operations: [{ weight: 6, run: enqueue }],
    onCall({ method, args, result }) {
      if (method === 'transfer') for (const job of model.jobs) if (job.queue !== job.stored.queue) transferred.add(job);
      if (method !== 'enqueue' || args[0][0]?.dedupe?.key !== dedupe.key) return;
      const job = model.job(result[0]!.id);
      assert(!job.isHalfFinished, `${args[0][0].payload} was dropped for the half-finished ${describe(job)}.`);
      if (result[0]!.outcome === 'duplicate') return;
      const leader = latest.get(job.queue);
      if (leader?.isHalfFinished && leader.status === 'waiting') leaders.set(job, leader);
      latest.set(job.queue, job);
    },
    onStatus(job) {
      const leader = leaders.get(job);
      if (leader === undefined || job.status !== 'leased') return;
      assert(!(holdsKey(leader) && holdsKey(job)), `${job.label} started before ${describe(leader)} had ended.`);
    },
  };
}
