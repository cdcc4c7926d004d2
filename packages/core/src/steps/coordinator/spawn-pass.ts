import type { Entry, FlowId, JobId, JobStore } from '@holdfast/contract';
import {
  DEAD_SPAWNS_NAMESPACE,
  readKeys,
  readPrefix,
  SPAWNS_NAMESPACE,
  STEPS_ACTOR,
} from '@holdfast/contract/internal';
import { isUnfinished, type StoredJob, storedJobs } from '../../flows/storage/flow-jobs.js';
import { FLOWS_NAMESPACE, flowIdOfKey, flowKeys } from '../../flows/storage/flow-keys.js';
import { readableHead } from '../../flows/storage/flow-records.js';
import { idleFor, type Pass } from '../../runtime/pass-loop.js';
import { stepsOfJobs } from '../spawn-records.js';
import { DeadlockChecks } from './deadlock-checks.js';
import { readWaitingJobs, type WaitingJob, WakeUps } from './waiting-jobs.js';

/** While nothing changes, a pass reads this many waiting jobs on average. */
const IDLE_CHECKS_PER_PASS = 100;

/**
 * Checks the parents of spawned jobs, because no notice reports that one was cancelled or replaced. Many jobs
 * are checked less often, unless the counts of the queues suggest that one of them has changed.
 */
export function spawnPass(store: JobStore, pauseMs: number): Pass {
  const deadlocks = new DeadlockChecks(store);
  let counts: string | undefined;
  let passesToSkip = 0;
  let checked = 0;
  return {
    task: 'spawned jobs',
    namespaces: [SPAWNS_NAMESPACE, DEAD_SPAWNS_NAMESPACE],
    pauseMs,
    onChange() {
      counts = undefined;
    },
    async run(inBackground) {
      const queues = inBackground && checked > IDLE_CHECKS_PER_PASS ? await store.queues() : undefined;
      const before = counts;
      counts = queues?.map(({ counts: { scheduled, cancelled } }) => [scheduled, cancelled]).join();
      const isQuiet = counts !== undefined && counts === before;
      if (isQuiet && passesToSkip-- > 0) return idleFor(0);
      passesToSkip = 0;
      const wakeUps = new WakeUps(store);
      checked = (await checkAllSpawns(store, deadlocks, wakeUps)) + (await checkDeadSpawns(store, wakeUps));
      // A change is followed by two checks, because a new wait is too young for the first to search it for deadlocks.
      if (isQuiet) passesToSkip = checked / IDLE_CHECKS_PER_PASS;
      return { outcome: 'idle', nextDueInMs: checked > 0 ? 0 : Number.POSITIVE_INFINITY, hadWork: wakeUps.hadWork };
    },
  };
}

/** @returns the number of spawns */
async function checkAllSpawns(store: JobStore, deadlocks: DeadlockChecks, wakeUps: WakeUps): Promise<number> {
  const parents: WaitingJob[] = [];
  let count = 0;
  for await (const { entries } of readPrefix(store, SPAWNS_NAMESPACE, '')) {
    count += entries.length;
    const { waiting } = await checkSpawns(store, entries, wakeUps);
    parents.push(...waiting.filter(({ waiter }) => waiter.queues !== undefined));
    await wakeUps.flush();
  }
  await deadlocks.run(parents, wakeUps);
  await wakeUps.flush();
  return count;
}

/**
 * Wakes the jobs whose flows have ended, and cancels the flows whose jobs have. A dead job keeps its flow, for a retry.
 * @returns the flows whose jobs cannot be woken yet, and the jobs whose flows are running
 */
export async function checkSpawns(
  store: JobStore,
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
      await endSpawned(store, id, job.waiter.jobId);
      wakeUps.delete(SPAWNS_NAMESPACE, job.entry);
    }
  }
  return { postponed, waiting };
}

/** Ends the dead children of earlier steps with their parent, unless that completed. @returns the number of spawns */
async function checkDeadSpawns(store: JobStore, wakeUps: WakeUps): Promise<number> {
  let count = 0;
  for await (const page of readPrefix(store, DEAD_SPAWNS_NAMESPACE, '')) {
    count += page.entries.length;
    for (const parent of await readWaitingJobs(store, DEAD_SPAWNS_NAMESPACE, page)) {
      if (isUnfinished(parent) || parent.state === 'dead') continue;
      if (await wasStopped(store, parent)) await endSpawned(store, parent.entry.key, parent.waiter.jobId);
      wakeUps.delete(DEAD_SPAWNS_NAMESPACE, parent.entry);
    }
    await wakeUps.flush();
  }
  return count;
}

/** A missing job may have completed and not been retained, unless its steps show that it was waiting or replaced. */
async function wasStopped(store: JobStore, { state, waiter }: WaitingJob): Promise<boolean> {
  if (state !== 'missing') return state === 'cancelled';
  for await (const { head, steps } of stepsOfJobs(store, [waiter.jobId])) {
    const isReplaced = waiter.identity !== undefined && waiter.identity !== head.identity;
    if (isReplaced || steps.find(({ name }) => name === head.latest)?.state === 'waiting') return true;
  }
  return false;
}

/**
 * Ends the jobs of a spawn and their descendants. Dead jobs are removed, because retrying all dead jobs would run them.
 * There are two rounds, because a job can die or be retried meanwhile.
 */
export async function endSpawned(store: JobStore, flowId: FlowId, parentId: JobId): Promise<void> {
  const by = { actor: STEPS_ACTOR, reason: `Job ${parentId} spawned this job, and no longer waits for it.` };
  for (let round = 0; round < 2; round++) {
    for await (const jobs of storedJobs(store, flowId)) {
      // The last job goes first and the dead ones last, so that no end lets the next job of an ordered group start.
      const ids = jobs.filter(isUnfinished).map(({ id }) => id);
      if (ids.length > 0) await store.cancel({ ids: ids.reverse() }, by);
      if (round === 0) await endChildrenOf(store, jobs);
      const dead = jobs.filter(({ state }) => state === 'dead').map(({ id }) => id);
      if (dead.length > 0) await store.remove({ ids: dead }, by);
    }
  }
}

async function endChildrenOf(store: JobStore, parents: readonly StoredJob[]): Promise<void> {
  const ids = parents.map(({ id }) => id);
  for await (const { head, steps } of stepsOfJobs(store, ids)) {
    for (const { flowId } of steps) if (flowId !== undefined) await endSpawned(store, flowId, head.jobId);
  }
}

function isRunning({ value }: Entry): boolean {
  const head = readableHead(value);
  return head !== undefined && head.end === undefined;
}
