import assert from 'node:assert/strict';
import { DEATHS_NAMESPACE, listenedUntilMs } from '@holdfast/contract/internal';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, isDead, type ModelJob } from '../model.js';
import { ERASURES_NAMESPACE } from './erasures.js';

/** A worker reports every job that dies outside a handler, and every one that ends while it waits. */
export function deaths({ model }: Cluster): Feature {
  const unreported = new Set<ModelJob>();
  /** An erasure deletes the notice of a job's end, which has a copy of its payload. */
  const erased = new Set<ModelJob>();
  const listeners = new Map<string, number | undefined>();
  const hasListener = ({ queue, stored: { name }, changedAtMs }: ModelJob, by: 'operator' | 'expiry') =>
    listenedUntilMs({ by }, { queue, name }, changedAtMs, (key) => listeners.get(key)) !== undefined;
  /** The model also counts the removal of a waiting job as a cancellation, which only the call shows. */
  const cancelledInCall: ModelJob[] = [];
  return {
    onWorker(worker) {
      for (const event of ['dead', 'cancelled', 'expired'] as const)
        worker.on(event, ({ job }) => unreported.delete(model.job(job.id)));
    },
    onStatus(job, previous) {
      if (isDead(job)) unreported.add(job);
      if (job.status !== 'cancelled' || previous === 'leased') return;
      if (hasListener(job, 'operator') && hasListener(job, 'expiry')) cancelledInCall.push(job);
    },
    onCall({ method, args, result }) {
      for (const job of cancelledInCall.splice(0)) if (job.deletedBy !== 'remove') unreported.add(job);
      for (const { namespace, key, dueAtMs } of method === 'commit' ? args[0].writes : []) {
        if (namespace === DEATHS_NAMESPACE) listeners.set(key, dueAtMs);
        if (namespace === ERASURES_NAMESPACE) erased.add(model.job(key));
      }
      if (method !== 'fail') return;
      for (const [index, { id }] of args[0].entries()) if (result[index] === 'ok') unreported.delete(model.job(id));
    },
    checkEmpty() {
      const missed = unreported.difference(erased);
      assert(missed.size === 0, `No worker reported the end of ${describe(...missed)}.`);
    },
  };
}
