import type { Entry, JobStore } from '@holdfast/contract';
import {
  readKeys,
  readPrefix,
  SPAWNS_NAMESPACE,
  STEPS_NAMESPACE,
  stepKeys,
  WAKES_NAMESPACE,
  type WakeRequest,
} from '@holdfast/contract/internal';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { chunksOf } from '../../runtime/chunks.js';
import type { PassResult } from '../../runtime/pass-loop.js';
import { currentMessages } from '../mailboxes.js';
import { checkSpawns } from './spawn-pass.js';
import { readWaitingJobs, type WaitingJob, WakeUps } from './waiting-jobs.js';

const ENTRIES_PER_READ = 200;
const MAILBOXES_AT_ONCE = 20;
const RECHECK_MS_MIN = 10;
const RESERVED_MS = 10_000;

/** Handles all wake requests. One that cannot be finished yet is kept, and is checked again at growing intervals. */
export async function runWakePass(store: JobStore, recheckMsMax: number): Promise<PassResult> {
  const wakeUps = new WakeUps(store);
  let nextDueInMs = Number.POSITIVE_INFINITY;
  for await (const { entries, nowMs } of readPrefix(store, WAKES_NAMESPACE, '', ENTRIES_PER_READ)) {
    const kept = await handleRequests(store, entries, nowMs, wakeUps);
    for (const entry of entries) {
      const pauseMs = Math.max(RECHECK_MS_MIN, nowMs - requestOf(entry).atMs);
      if (kept.has(entry.key)) nextDueInMs = Math.min(nextDueInMs, pauseMs, recheckMsMax);
      else wakeUps.delete(WAKES_NAMESPACE, entry);
    }
    await wakeUps.flush();
  }
  return { outcome: 'idle', nextDueInMs, hadWork: wakeUps.hadWork };
}

/** Returns the keys of the requests to keep, at most one for each mailbox. */
async function handleRequests(
  store: JobStore,
  requests: readonly Entry[],
  nowMs: number,
  wakeUps: WakeUps,
): Promise<Set<string>> {
  const flowIds: string[] = [];
  const byMailbox = new Map<string, string>();
  for (const entry of requests) {
    const { mailbox } = requestOf(entry);
    if (mailbox === undefined) flowIds.push(entry.key);
    else byMailbox.set(mailbox, entry.key);
  }
  const spawns = flowIds.length === 0 ? [] : (await readKeys(store, SPAWNS_NAMESPACE, flowIds)).entries;
  const kept = new Set((await checkSpawns(store, spawns, wakeUps)).postponed);
  for (const chunk of chunksOf([...byMailbox], MAILBOXES_AT_ONCE)) {
    await Promise.all(
      chunk.map(async ([mailbox, key]) => (await wakeReceivers(store, mailbox, nowMs, wakeUps)) || kept.add(key)),
    );
  }
  return kept;
}

/**
 * Wakes one job for each unread message, starting with the job that has waited longest.
 * @returns false while a job that could receive one of them has not been woken
 */
async function wakeReceivers(store: JobStore, mailbox: string, nowMs: number, wakeUps: WakeUps): Promise<boolean> {
  const unassigned = await currentMessages(store, mailbox, nowMs);
  const names = new Set(unassigned.map(({ name }) => name));
  if (names.size === 0) return true;
  let isDone = true;
  let longestIdle: WaitingJob | undefined;
  for await (const page of readPrefix(store, STEPS_NAMESPACE, stepKeys.waiters(mailbox), ENTRIES_PER_READ)) {
    for (const job of await readWaitingJobs(store, STEPS_NAMESPACE, page)) {
      const { messages = [], wokenAtMs } = job.waiter;
      const isWoken = wokenAtMs !== undefined;
      if (!isUnfinished(job)) wakeUps.delete(STEPS_NAMESPACE, job.entry);
      // A woken job that has failed before its `receive`, or cannot start, must not hold a message back.
      const isLate = isWoken && (job.state === 'scheduled' || page.nowMs - wokenAtMs >= RESERVED_MS);
      if (!isUnfinished(job) || isLate) continue;
      const index = unassigned.findIndex(({ name }) => messages.includes(name));
      if (index >= 0) {
        unassigned.splice(index, 1);
        if (!wakeUps.wake(job)) isDone = false;
      } else {
        longestIdle ??= job;
        if (!isWoken && messages.some((name) => names.has(name))) isDone = false;
      }
    }
    if (!isDone && unassigned.length === 0) break;
  }
  // A deployment may have added a name. The job has already seen the messages that are older than its waiter.
  const waitingSinceMs = longestIdle?.waiter.atMs ?? Number.POSITIVE_INFINITY;
  if (longestIdle && unassigned.some(({ atMs }) => atMs > waitingSinceMs)) return wakeUps.wake(longestIdle) && isDone;
  return isDone;
}

function requestOf({ value }: Entry): WakeRequest {
  return JSON.parse(value);
}
