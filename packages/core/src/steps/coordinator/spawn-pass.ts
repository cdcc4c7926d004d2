import type { Entry, FlowId } from '@holdfast/contract';
import { readKeys, readPrefix, SPAWNS_NAMESPACE, STEPS_ACTOR } from '@holdfast/contract/internal';
import { isUnfinished, storedJobs } from '../../flows/storage/flow-jobs.js';
import { FLOWS_NAMESPACE, flowIdOfKey, flowKeys } from '../../flows/storage/flow-keys.js';
import { readableHead } from '../../flows/storage/flow-records.js';
import type { PassResult } from '../../runtime/pass-loop.js';
import type { StepStore } from '../storage/step-store.js';
import type { DeadlockChecks } from './deadlock-checks.js';
import { readWaitingJobs, type WaitingJob, WakeUps } from './waiting-jobs.js';

/** Checks every job that waits for spawned jobs, because no notice reports that it was cancelled or replaced. */
export async function runSpawnPass(store: StepStore, deadlocks: DeadlockChecks): Promise<PassResult> {
  const parents: WaitingJob[] = [];
  const wakeUps = new WakeUps(store);
  let nextDueInMs = Number.POSITIVE_INFINITY;
  for await (const { entries } of readPrefix(store, SPAWNS_NAMESPACE, '')) {
    if (entries.length > 0) nextDueInMs = 0;
    const { waiting } = await checkSpawns(store, entries, wakeUps);
    parents.push(...waiting.filter(({ waiter }) => waiter.queues !== undefined));
    await wakeUps.flush();
  }
  await deadlocks.run(parents, wakeUps);
  await wakeUps.flush();
  return { outcome: 'idle', nextDueInMs, hadWork: wakeUps.hadWork };
}

/**
 * Wakes the jobs whose flows have ended, and cancels the flows whose jobs have. A dead job keeps its flow, for a retry.
 * @returns the flows whose jobs cannot be woken yet, and the jobs whose flows are running
 */
export async function checkSpawns(
  store: StepStore,
  spawns: readonly Entry[],
  wakeUps: WakeUps,
): Promise<{ postponed: FlowId[]; waiting: WaitingJob[] }> {
  const postponed: FlowId[] = [];
  const waiting: WaitingJob[] = [];
  if (spawns.length === 0) return { postponed, waiting };
  const { entries: heads, nowMs } = await readKeys(
    store,
    FLOWS_NAMESPACE,
    spawns.map(({ key }) => flowKeys.head(key)),
  );
  const running = new Set(heads.filter(isRunning).map(({ key }) => flowIdOfKey(key)));
  for (const job of await readWaitingJobs(store, SPAWNS_NAMESPACE, { entries: spawns, nowMs })) {
    const { key: id } = job.entry;
    if (isUnfinished(job)) {
      if (running.has(id)) waiting.push(job);
      else if (!wakeUps.wake(job)) postponed.push(id);
    } else if (job.state !== 'dead') {
      await endSpawned(store, job);
      wakeUps.delete(SPAWNS_NAMESPACE, job.entry);
    }
  }
  return { postponed, waiting };
}

/** Dead jobs are removed, because retrying all dead jobs would run them. A job can die or be retried meanwhile. */
async function endSpawned(store: StepStore, { entry, waiter }: WaitingJob): Promise<void> {
  const by = { actor: STEPS_ACTOR, reason: `Job ${waiter.jobId} spawned this job, and no longer waits for it.` };
  for (let round = 0; round < 2; round++) {
    for await (const jobs of storedJobs(store, entry.key)) {
      const dead = jobs.filter(({ state }) => state === 'dead').map(({ id }) => id);
      if (dead.length > 0) await store.remove?.({ ids: dead }, by);
      const ids = jobs.filter(isUnfinished).map(({ id }) => id);
      if (ids.length > 0) await store.cancel({ ids }, by);
    }
  }
}

function isRunning({ value }: Entry): boolean {
  const head = readableHead(value);
  return head !== undefined && head.end === undefined;
}
