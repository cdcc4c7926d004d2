import assert from 'node:assert/strict';
import type { Cluster } from '../cluster.js';
import type { Feature } from '../feature.js';
import { describe, holdsGroup, isDead, isUnfinished, type ModelJob } from '../model.js';
import { ORDERED_QUEUES, QUEUES } from '../scenario.js';
import type { Call } from '../store-calls.js';

interface Position {
  readonly sequence: number;
  readonly turn: number;
  readonly call: Call | undefined;
}

/** A job of an ordered group starts only when no job is ahead of it, and in the end no group is held. */
export function orderedGroups(cluster: Cluster): Feature {
  const { model } = cluster;
  const positions = new Map<ModelJob, Position>();
  /** A correction is stored when a lease ends, but its place counts from its call. */
  const turnsOfCalls = new WeakMap<Call, number>();
  let sequence = 0;

  function moveToBack(job: ModelJob, call?: Call): void {
    positions.set(job, { sequence: sequence++, turn: (call && turnsOfCalls.get(call)) ?? cluster.turn, call });
  }

  function isAhead(other: ModelJob, job: ModelJob): boolean {
    if (other.queue !== job.queue || other.stored.group !== job.stored.group) return false;
    // A retried job can return to an earlier position, but must not interleave with a job that has started.
    if (other !== job && other.isHalfFinished) return true;
    if (job.mark !== undefined) return false;
    if (!isUnfinished(other) && !holdsGroup(other)) return false;
    const [first, second] = [positions.get(other)!, positions.get(job)!];
    // Calls that overlap can take either order.
    return first.turn < second.turn || (first.call === second.call && first.sequence < second.sequence);
  }

  return {
    onCall: (call) => turnsOfCalls.set(call, cluster.turn),
    onStored(job, call) {
      moveToBack(job, call);
      // A batch's callback stays behind the jobs that it waits for.
      const callback = model.jobs.findLast(({ label }) => label === `${job.label.split('.')[0]}.callback`);
      if (callback && (callback.status === 'suspended' || isDead(callback))) moveToBack(callback, call);
    },
    onStatus(job, previous) {
      const keepsPosition = job.queue !== 'continue' || job.stored.noticeTag !== undefined;
      if (previous === 'dead' && !keepsPosition) moveToBack(job);
      if (job.status !== 'leased' || job.stored.group === undefined || !ORDERED_QUEUES.includes(job.queue)) return;
      const ahead = model.jobs.filter((other) => isAhead(other, job));
      assert(ahead.length === 0, `${describe(job)} overtook ${describe(...ahead)}.`);
    },
    onEvicted(job) {
      assert(!holdsGroup(job), `Retention deleted ${describe(job)}, which held its group.`);
    },
    async checkDrained() {
      for (const queue of QUEUES) {
        const { groups } = await cluster.store.groups({ queue, limit: 10 });
        assert(groups.length === 0, `All jobs have ended, but ${queue} has the groups ${JSON.stringify(groups)}.`);
      }
    },
  };
}
