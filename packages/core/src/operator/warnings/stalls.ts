/** Judges whether the due work of a queue is stalled or falling behind. See docs/internals/alerts.md. */
import type { JobDetail, JobRow, LeaseRow, QueueSummary, WhyReason } from '@holdfast/contract';
import { supportsEntries } from '@holdfast/contract/rules';
import { readSlots } from '../../history/history-table.js';
import type { RecentWork } from '../../history/recent-work.js';
import { floorTo, HOUR_MS, MINUTE_MS } from '../../history/slots.js';
import { whyFacts, whyNotRunning } from '../views/why-not-running.js';
import { countSince, type Facts, findTally, RECORDING_LAG_MS } from './facts.js';
import { type Finding, type JobFinding, type OpenAlert, STALL_CONFIRM_MS } from './finding.js';
import { counted, duration, jobPath, nameOf, queuePath } from './phrases.js';
import { findRepeating, findStalledJob, firstOfEachName } from './stalled-jobs.js';
import { configured, oldAtMsOf, threshold } from './thresholds.js';

/** A short `backlogMs` asks for an early warning. It does not make every job of a few minutes a stall. */
const STALL_MS_MIN = 5 * MINUTE_MS;
const TREND_MS = 20 * MINUTE_MS;
/** Lets a queue that has just been resumed or restarted show that its backlog shrinks. */
const TREND_CONFIRM_MS = 2 * MINUTE_MS;

/** No cause names a group, because its key may be redacted. */
const CAUSES: Partial<Record<WhyReason['kind'], string>> = {
  noHandler: 'has no worker that handles it',
  workersBusy: 'waits because all workers are busy',
  concurrencyFull: 'is held by a concurrency limit',
  rateLimited: 'is held by a rate limit',
  behindInGroup: 'waits for an earlier job of its ordered group',
  behind: 'waits behind other jobs',
  awaitsTurn: "waits for its group's turn",
  leased: 'is still running',
  retry: 'keeps failing',
};

/** A job and why it is not running. */
interface Waiting {
  readonly job: JobDetail;
  readonly cause: string;
  reason<Kind extends WhyReason['kind']>(kind: Kind): Extract<WhyReason, { kind: Kind }> | undefined;
}

/** The worst state of the queue's due work, and its runs that may be hung. */
export async function findStalls(facts: Facts, summary: QueueSummary): Promise<Finding[]> {
  const isDue = summary.paused === undefined && summary.counts.ready > 0;
  const findings = isDue ? await judgeBacklog(facts, summary) : [];
  return findings.some(({ severity }) => severity === 'critical')
    ? findings
    : [...findings, ...(await hungRuns(facts, summary))];
}

/** A stall is over when its example has left, or work as old has advanced. A pause or a restart proves neither. */
export async function hasResumed(facts: Facts, { kind, queue, firedAtMs, evidence = {} }: OpenAlert): Promise<boolean> {
  const summary = facts.queues.find(({ name }) => name === queue);
  if (summary === undefined) return true;
  const { counts, oldestReadyAtMs = Infinity } = summary;
  if (evidence.ready !== undefined)
    return counts.ready < 0.9 * evidence.ready || oldestReadyAtMs > oldAtMsOf(facts, queue) + MINUTE_MS;
  const job = evidence.jobId === undefined ? undefined : await facts.store.job(evidence.jobId);
  const isLeft =
    evidence.jobId === undefined
      ? counts.ready > 0
      : job?.queue === queue && (job?.state === 'ready' || job?.state === 'leased');
  if (!isLeft) return true;
  if (
    kind === 'nobodyWorks' &&
    facts.leases.some((lease) => lease.queue === queue && lease.name === (job ?? lease).name)
  )
    return true;
  if (job?.lease === undefined) return kind !== 'longRunning' && servedAtMs(facts, summary, job) > firedAtMs;
  return new Map(facts.work.get(summary.name)?.runs).has(job.lease.token);
}

async function judgeBacklog(facts: Facts, summary: QueueSummary): Promise<Finding[]> {
  const { store, nowMs } = facts;
  const { name: queue, counts, oldestReadyAtMs = nowMs } = summary;
  const idleAtMs = nowMs - threshold(facts, 'idleMs', queue);
  const oldAtMs = oldAtMsOf(facts, queue);
  const isIdle = counts.leased === 0 && servedAtMs(facts, summary) <= idleAtMs;
  const sample = await findStalledJob(store, summary, isIdle ? Math.max(idleAtMs, oldAtMs) : oldAtMs);
  if (sample === undefined) return rateLimitedAgain(facts, summary);
  const all = (await Promise.all(firstOfEachName(sample.jobs).map((row) => explain(facts, row.id)))).flatMap(
    (each) => each ?? [],
  );
  // A group that a dead job holds has a rule of its own.
  const waiting = all.filter(
    ({ job, reason }) => job.state === 'ready' && reason('behindInGroup')?.jobState !== 'dead',
  );
  if (all.length > 0 && waiting.length === 0) return [];
  const backlog = `${counted(counts.ready, 'ready job')} of ${queue}`;
  const runnable = isIdle && oldestReadyAtMs <= idleAtMs ? waiting.filter((each) => !isHeld(each)) : [];
  if (runnable[0] !== undefined) {
    const text = `No worker is running the ${backlog}. The oldest has waited ${duration(nowMs - oldestReadyAtMs)}. ${runnable[0].cause}`;
    return [{ ...stalled(queue, runnable), kind: 'nobodyWorks', ready: counts.ready, oldestReadyAtMs, text }];
  }
  const old = waiting.filter(({ job }) => job.runAtMs <= oldAtMs);
  return old.length > 0 || (all.length === 0 && oldestReadyAtMs <= oldAtMs) ? judgeOldJobs(facts, summary, old) : [];
}

/** @param old One job of each name. It is empty if the old jobs are behind too many newer ones to be found. */
async function judgeOldJobs(facts: Facts, summary: QueueSummary, old: readonly Waiting[]): Promise<Finding[]> {
  const { nowMs } = facts;
  const { name: queue, counts, oldestReadyAtMs = nowMs } = summary;
  const stallAtMs = stallAtMsOf(facts, queue);
  const backlog = `The oldest of ${counted(counts.ready, 'ready job')} has waited ${duration(nowMs - oldestReadyAtMs)}. ${old[0]?.cause ?? ''}`;
  const overdue = old.filter(({ job, reason }) => job.runAtMs <= stallAtMs && !reason('rateLimited')?.rate);
  if ((overdue.length > 0 || old.length === 0) && !(await isAdvancing(facts, summary))) {
    const text = `No job in ${queue} has advanced for over ${duration(nowMs - stallAtMs)}. ${backlog}`;
    return [{ ...stalled(queue, overdue), kind: 'oldBacklog', text }];
  }
  const isDraining = await isShrinking(facts, summary, old[0]?.reason('rateLimited'));
  const findings: Finding[] = [];
  for (const each of overdue) {
    const isUnhandled = each.reason('noHandler') !== undefined;
    if (!isUnhandled && (isDraining || (await isAdvancing(facts, summary, each.job)))) continue;
    const text = `Newer jobs in ${queue} have passed a job for ${duration(nowMs - each.job.runAtMs)}. ${each.cause}`;
    const fields = stalled(queue, [each], each.job.name);
    findings.push({ ...fields, kind: 'oldBacklog', text, alert: { ...fields.alert, confirmMs: TREND_CONFIRM_MS } });
  }
  const isConfigured = configured(facts, 'backlogMs', queue) !== undefined;
  if (findings.length > 0 || (isDraining && !isConfigured)) return findings;
  const alert = { evidence: { ready: counts.ready }, confirmMs: isConfigured ? 0 : TREND_CONFIRM_MS };
  const text = `${queue} is ${isDraining ? 'catching up, but late' : 'falling behind'}. ${backlog}`;
  return [{ ...stalled(queue, old), kind: 'oldBacklog', severity: 'warning', text, alert }];
}

/** A job that throws `RateLimited` on every run is never old, because each run makes it ready again. */
async function rateLimitedAgain(facts: Facts, summary: QueueSummary): Promise<Finding[]> {
  const { name: queue } = summary;
  if (await isAdvancing(facts, summary)) return [];
  const [found] = await findRepeating(facts.store, { queue, state: 'ready' }, ['released'], stallAtMsOf(facts, queue));
  const waiting = found && (await explain(facts, found.job.id));
  const limit = waiting?.reason('rateLimited');
  if (!found || !waiting || !limit || limit.rate) return [];
  const text = `${nameOf(found.job)} in ${queue} has been rate limited for ${duration(facts.nowMs - found.sinceMs)}.`;
  return [{ ...stalled(queue, [waiting]), kind: 'oldBacklog', text }];
}

async function hungRuns(facts: Facts, { name: queue }: QueueSummary): Promise<Finding[]> {
  const { leases, nowMs } = facts;
  const byName = new Map<string, Finding>();
  for (const lease of leases
    .filter((each) => each.queue === queue)
    .sort((one, other) => one.leasedAtMs - other.leasedAtMs)) {
    if (byName.has(lease.name) || (await isActive(facts, lease, nowMs - threshold(facts, 'runningMs', queue))))
      continue;
    const text = `${nameOf(lease)} in ${queue} may be hung. It has been running for ${duration(nowMs - lease.leasedAtMs)} without a timeout or recent progress.`;
    const fields = stalled(queue, [{ job: { ...lease, state: 'leased' } }], lease.name);
    byName.set(lease.name, { ...fields, kind: 'longRunning', text });
  }
  return [...byName.values()];
}

/** The fields that all findings about a stall share. Without a `subject`, the stall is that of the whole queue. */
export function stalled(
  queue: string,
  examples: readonly { job: Pick<JobRow, 'id' | 'queue' | 'name' | 'state'> }[],
  subject?: string,
): JobFinding {
  const job = examples[0]?.job;
  const jobName = examples.length === 1 ? job?.name : undefined;
  const incident = JSON.stringify(['stalled', queue, jobName]);
  const alert = { incident, evidence: { jobId: job?.id }, confirmMs: STALL_CONFIRM_MS };
  return {
    queue,
    jobName,
    subject,
    jobId: job?.id,
    severity: 'critical',
    path: job ? jobPath(job) : queuePath(queue),
    alert,
  };
}

export async function explain({ store, views, nowMs }: Facts, id: string): Promise<Waiting | undefined> {
  const job = await store.job(id);
  if (job === undefined) return undefined;
  const reasons = whyNotRunning(job, await whyFacts(store, views.limits, job, nowMs));
  return {
    job,
    cause: `${nameOf(job)} ${(reasons[0] && CAUSES[reasons[0].kind]) ?? 'is still waiting'}.`,
    reason: (kind) => reasons.find((each): each is Extract<WhyReason, { kind: typeof kind }> => each.kind === kind),
  };
}

/** Whether only a limit keeps the job from running. */
function isHeld({ reason }: Waiting): boolean {
  if (reason('noHandler')?.queueWorkers) return false;
  return (
    Boolean(reason('rateLimited') ?? reason('concurrencyFull')) || reason('behindInGroup')?.jobState === 'scheduled'
  );
}

export function stallAtMsOf(facts: Facts, queue: string): number {
  return Math.min(oldAtMsOf(facts, queue), Math.floor(facts.nowMs - STALL_MS_MIN));
}

/** When a job last advanced in the queue. With `waiting`, only the jobs that were enqueued before it was due count. */
function servedAtMs({ work, nowMs }: Facts, { name, throughput }: QueueSummary, waiting?: JobRow): number {
  const { fromMs, stepMs, completed, failed } = throughput;
  const last = completed.findLastIndex((count, index) => count + failed[index]! > 0);
  const countedAtMs = last < 0 ? -Infinity : fromMs + last * stepMs;
  const progress: RecentWork['progress'] = work.get(name)?.progress ?? [];
  // What only the store has counted may have been a job of any age.
  const completedSince = (atMs: number): number => countSince(throughput, 'completed', atMs);
  const isUnrecorded =
    !progress[0] || completedSince(progress[0][0] + stepMs) > completedSince(nowMs - RECORDING_LAG_MS);
  const recorded = progress.find(([, enqueuedAtMs]) => enqueuedAtMs <= (waiting?.runAtMs ?? Infinity));
  return Math.max(recorded?.[0] ?? -Infinity, waiting === undefined || isUnrecorded ? countedAtMs : -Infinity);
}

/** Whether work has advanced within the time that makes a stall, or may still do so. See `servedAtMs`. */
async function isAdvancing(facts: Facts, summary: QueueSummary, waiting?: JobRow): Promise<boolean> {
  const sinceMs = stallAtMsOf(facts, summary.name);
  if (servedAtMs(facts, summary, waiting) > sinceMs) return true;
  const leases = facts.leases.filter(({ queue }) => queue === summary.name);
  for (const lease of leases.sort((one, other) => one.leasedAtMs - other.leasedAtMs).slice(0, waiting && 10)) {
    const isAsOld = !waiting || ((await facts.store.job(lease.id))?.enqueuedAtMs ?? Infinity) <= waiting.runAtMs;
    if (isAsOld && (await isActive(facts, lease, sinceMs))) return true;
  }
  return false;
}

/** Whether a run has started or advanced since `sinceMs`, or is within its timeout or its name's usual duration. */
export async function isActive(facts: Facts, lease: LeaseRow, sinceMs: number): Promise<boolean> {
  const { store, nowMs } = facts;
  if (lease.leasedAtMs > sinceMs) return true;
  const work = facts.work.get(lease.queue);
  if (work?.runs.some(([token, atMs]) => token === lease.token && atMs + RECORDING_LAG_MS > sinceMs)) return true;
  const usualMs = Math.min(
    2 * (findTally(work?.tallies, lease)?.longestRunMs ?? 0),
    threshold(facts, 'runningMs', lease.queue),
  );
  const runMs = nowMs - lease.leasedAtMs;
  return runMs < usualMs || runMs < ((await store.job(lease.id))?.timeoutMs ?? 0);
}

/**
 * Compares the lowest sizes of the backlog in two halves of a window, so that batches and bursts do not decide. A
 * backlog that merely stands still behind a long job or a declared rate gets an hour to move.
 */
async function isShrinking(
  { store, nowMs, leases }: Facts,
  { name: queue, counts, throughput, oldestReadyAtMs = 0 }: QueueSummary,
  limit: Extract<WhyReason, { kind: 'rateLimited' }> | undefined,
): Promise<boolean> {
  if (limit?.rate && limit.untilMs - nowMs > HOUR_MS) return false;
  const windowMs = Math.min(2 * HOUR_MS, Math.max(TREND_MS, 2 * (limit?.rate?.perMs ?? 0)));
  const range = {
    widthMs: MINUTE_MS,
    fromMs: floorTo(MINUTE_MS, Math.max(nowMs - windowMs, oldestReadyAtMs + MINUTE_MS)),
    toMs: nowMs,
  };
  const slots = supportsEntries(store) ? [...(await readSlots(store, queue, range))] : [];
  const [enqueued, completed] = [countSince(throughput, 'enqueued', 0), countSince(throughput, 'completed', 0)];
  if (slots.length === 0) return completed > enqueued || (enqueued === 0 && limit?.rate !== undefined);
  const minutes = slots.sort(([one], [other]) => one - other).map(([, slot]) => slot);
  // The minutes of a pause, before the queue began to work, say nothing about its pace.
  const start = minutes.findIndex((slot) => slot.completed || slot.backlog?.leased);
  const sizes = [...minutes.slice(Math.max(0, start)).flatMap(({ backlog }) => backlog?.ready ?? []), counts.ready];
  const half = Math.ceil(sizes.length / 2);
  const [earlier, later] = [Math.min(...sizes.slice(0, half)), Math.min(...sizes.slice(half))];
  if (later < earlier || (limit?.rate && nowMs - oldestReadyAtMs < 2 * limit.rate.perMs)) return true;
  return (
    later === earlier &&
    enqueued === 0 &&
    (limit?.rate !== undefined || leases.some((lease) => lease.queue === queue && nowMs - lease.leasedAtMs < HOUR_MS))
  );
}
