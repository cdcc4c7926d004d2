import assert from 'node:assert/strict';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, isDead, type ModelJob } from '../model.js';

/** A worker reports every job that dies outside a handler. */
export function deaths({ model }: Cluster): Feature {
  const unreported = new Set<ModelJob>();
  return {
    onWorker(worker) {
      worker.on('dead', ({ job }) => unreported.delete(model.job(job.id)));
    },
    onStatus(job) {
      if (isDead(job)) unreported.add(job);
    },
    onCall({ method, args, result }) {
      if (method !== 'fail') return;
      for (const [index, { id }] of args[0].entries()) if (result[index] === 'ok') unreported.delete(model.job(id));
    },
    checkEmpty() {
      assert(unreported.size === 0, `No worker reported the death of ${describe(...unreported)}.`);
    },
  };
}
