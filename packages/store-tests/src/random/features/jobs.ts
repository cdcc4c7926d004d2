import assert from 'node:assert/strict';
import { CancelJob, Snooze, UnrecoverableError } from '@holdfast/contract';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, type ModelJob } from '../model.js';
import type { Process } from '../process.js';
import { JOB_NAMES, QUEUES } from '../scenario.js';

/** Enqueues, debounces and runs jobs. None starts before its delay, after its expiry, or beside one that it follows. */
export function jobs(cluster: Cluster): Feature {
  const { random, scenario, clock, model } = cluster;
  const dueAtMs = new Map<ModelJob, number>();
  const keyHolders = new Set<ModelJob>();

  function enqueue(process: Process): void {
    const options = {
      ...scenario.jobOptions(),
      ...(random.chance(0.3) && { delayMs: random.below(1000) }),
      ...(random.chance(0.5) && { dedupe: { key: random.pick(['k', 'l']), onConflict: 'debounce' as const } }),
    };
    process.spawn(() =>
      process.queue(scenario.queue()).enqueue(random.pick(JOB_NAMES), scenario.label('job'), options),
    );
  }

  function work(process: Process): void {
    const { handlers } = process;
    const errors = [new Error('Failed.'), new UnrecoverableError('Failed for good.')];
    for (let count = random.below(5); count > 0 && handlers.length > 0; count--) {
      const [end] = handlers.splice(random.below(handlers.length), 1);
      end!(
        random.chance(0.55)
          ? undefined
          : random.pick([...errors, ...errors, ...errors, new CancelJob(), new Snooze(50)]),
      );
    }
    const queues = random.chance(0.7) ? QUEUES : [scenario.queue()];
    process.claim({ queues, limit: 1 + random.below(8), ...random.pick([{}, { names: JOB_NAMES }, { names: ['x'] }]) });
  }

  return {
    operations: [
      { weight: 12, run: enqueue },
      { weight: 50, run: work },
    ],
    onStored(job) {
      dueAtMs.set(job, clock.now() + (job.stored.delayMs ?? 0));
      if (job.stored.dedupe?.onConflict === 'debounce') keyHolders.add(job);
    },
    onCall() {
      for (const job of keyHolders) if (job.ends > 0 || job.queue !== job.stored.queue) keyHolders.delete(job);
    },
    onStatus(job) {
      if (job.status !== 'leased') return;
      assert(dueAtMs.get(job)! <= clock.now(), `${job.label} started before its delay had passed.`);
      const running = model.jobs.filter(
        (other) => (other.status === 'leased' || other.isHalfFinished) && keyHolders.has(other),
      );
      const keys = new Set(running.map(({ queue, stored }) => `${queue} ${stored.dedupe?.key}`));
      assert(keys.size === running.length, `Debounced jobs with one key overlap: ${describe(...running)}.`);
    },
    onHandler({ label, firstClaimAtMs = 0, expiresAtMs }) {
      assert(firstClaimAtMs < expiresAtMs, `${label} ran although it had expired.`);
    },
  };
}
