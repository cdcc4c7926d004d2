/** Judges whether the due work of a queue is stalled or falling behind. See docs/internals/alerts.md. */
import type { JobDetail, JobRow, QueueSummary, WhyReason } from '@holdfast/contract';
import { MINUTE_MS } from '../../history/slots.js';
import { whyFacts, whyNotRunning } from '../views/why-not-running.js';
import { type Facts, leasesOf } from './facts.js';
import { type Finding, type JobFinding, type OpenAlert, STALL_CONFIRM_MS } from './finding.js';
import { counted, duration, jobPath, nameOf, queuePath } from './phrases.js';
import {
  advancedAtMs,
  hasRunAdvanced,
  isActive,
  isAdvancing,
  isPassedOver,
  isShrinking,
  stallAtMsOf,
} from './progress.js';
import { findRepeating, findStalledJob, firstOfEachName } from './stalled-jobs.js';
import { configured, oldAtMsOf, threshold } from './thresholds.js';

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

/** A stall of the whole queue explains everything else. Otherwise each name gets its worst state. */
export async function findStalls(facts: Facts, summary: QueueSummary): Promise<Finding[]> {
  const isDue = summary.paused === undefined && summary.counts.ready > 0;
  const idle = isDue ? await idleQueue(facts, summary) : [];
  const findings = isDue && idle.length === 0 ? await oldBacklog(facts, summary) : idle;
  const isWholeQueue = findings.some(({ severity, subject }) => severity === 'critical' && subject === undefined);
  return isWholeQueue ? findings : [...findings, ...(await hungRuns(facts, summary))];
}

/** A stall is over when its example has left, or work as old has advanced. A pause or a restart proves neither. */
export async function hasResumed(facts: Facts, { kind, queue = '', firedAtMs, evidence }: OpenAlert): Promise<boolean> {
  const summary = facts.queues.find(({ name }) => name === queue);
  if (summary === undefined) return true;
  const { counts, oldestReadyAtMs = Infinity } = summary;
  const { jobId, ready } = evidence ?? {};
  // The margins keep a backlog at the threshold from flapping.
  if (ready !== undefined) return counts.ready < 0.9 * ready || oldestReadyAtMs > oldAtMsOf(facts, queue) + MINUTE_MS;
  if (jobId === undefined) return counts.ready === 0 || advancedAtMs(facts, summary) > firedAtMs;
  const job = await facts.store.job(jobId);
  if (job?.queue !== queue || (job.state !== 'ready' && job.state !== 'leased')) return true;
  if (kind === 'nobodyWorks' && leasesOf(facts, queue).some(({ name }) => name === job.name)) return true;
  if (job.lease !== undefined) return hasRunAdvanced(facts, queue, job.lease.token, firedAtMs);
  if (kind === 'longRunning' || (await explain(facts, jobId))?.reason('noHandler')) return false;
  return advancedAtMs(facts, summary, job) > firedAtMs && !(await isPassedOver(facts, summary, job));
}

/** Jobs are ready and none runs, although no limit holds them. */
async function idleQueue(facts: Facts, summary: QueueSummary): Promise<Finding[]> {
  const { name: queue, counts, oldestReadyAtMs = 0 } = summary;
  const idleAtMs = facts.nowMs - threshold(facts, 'idleMs', queue);
  if (counts.leased > 0 || advancedAtMs(facts, summary) > idleAtMs) return [];
  const runnable = (await waitingSince(facts, summary, idleAtMs))?.filter((each) => !isHeld(each)) ?? [];
  const findingOf = (examples: readonly Waiting[], subject?: string): Finding => {
    const text = `No job is running in ${queue}. ${describeBacklog(facts, summary, examples)}`;
    return { ...stalled(queue, examples, subject), kind: 'nobodyWorks', ready: counts.ready, oldestReadyAtMs, text };
  };
  return runnable.every(lacksHandler)
    ? runnable.map((each) => findingOf([each], each.job.name))
    : [findingOf(runnable)];
}

/** Decides between a stall of the queue, jobs that are passed over, a backlog that falls behind and a healthy drain. */
async function oldBacklog(facts: Facts, summary: QueueSummary): Promise<Finding[]> {
  const { name: queue, counts } = summary;
  const stallAtMs = stallAtMsOf(facts, queue);
  const overdue = await waitingSince(facts, summary, stallAtMs);
  const old = overdue ?? (await waitingSince(facts, summary, oldAtMsOf(facts, queue)));
  if (old === undefined) return rateLimitedAgain(facts, summary);
  const unlimited = overdue?.filter(({ reason }) => !reason('rateLimited')?.rate) ?? [];
  if ((unlimited.length > 0 || overdue?.length === 0) && !(await isAdvancing(facts, summary))) {
    const problem = `No job in ${queue} has advanced for over ${duration(facts.nowMs - stallAtMs)}.`;
    const text = `${problem} ${describeBacklog(facts, summary, unlimited)}`;
    return [{ ...stalled(queue, unlimited), kind: 'oldBacklog', text }];
  }
  const isDraining = await isShrinking(facts, summary, old[0]?.reason('rateLimited'));
  const findings: Finding[] = [];
  for (const each of overdue ?? []) {
    const isStarved = !isDraining && unlimited.includes(each) && (await isPassedOver(facts, summary, each.job));
    if (!isStarved && !lacksHandler(each)) continue;
    const text = `A job in ${queue} has been passed over for ${duration(facts.nowMs - each.job.runAtMs)}. ${each.cause}`;
    const fields = stalled(queue, [each], each.job.name);
    findings.push({ ...fields, kind: 'oldBacklog', text, alert: { ...fields.alert, confirmMs: TREND_CONFIRM_MS } });
  }
  const isConfigured = configured(facts, 'backlogMs', queue) !== undefined;
  if (findings.length > 0 || (isDraining && !isConfigured)) return findings;
  const alert = { evidence: { ready: counts.ready }, confirmMs: isConfigured ? 0 : TREND_CONFIRM_MS };
  const text = `${queue} is ${isDraining ? 'late, but catching up' : 'falling behind'}. ${describeBacklog(facts, summary, old)}`;
  return [{ ...stalled(queue, old), kind: 'oldBacklog', severity: 'warning', text, alert }];
}

/** One example of each name. See `findStalledJob`. The groups that dead jobs hold have a rule of their own. */
async function waitingSince(facts: Facts, summary: QueueSummary, atMs: number): Promise<Waiting[] | undefined> {
  const found = await findStalledJob(facts.store, summary, atMs, { skipHeldGroups: true });
  const examples = found && (await Promise.all(firstOfEachName(found.jobs).map(({ id }) => explain(facts, id))));
  return examples?.filter((each) => each !== undefined);
}

function describeBacklog({ nowMs }: Facts, summary: QueueSummary, [example]: readonly Waiting[]): string {
  const { counts, oldestReadyAtMs = nowMs } = summary;
  const jobs = counts.ready === 1 ? 'Its ready job' : `The oldest of ${counted(counts.ready, 'ready job')}`;
  return `${jobs} has waited ${duration(nowMs - oldestReadyAtMs)}. ${example?.cause ?? ''}`.trim();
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
  const { nowMs } = facts;
  const sinceMs = nowMs - threshold(facts, 'runningMs', queue);
  const byName = new Map<string, Finding>();
  for (const lease of leasesOf(facts, queue)) {
    if (byName.has(lease.name) || (await isActive(facts, lease, sinceMs))) continue;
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
  const incident = JSON.stringify(['stalled', queue, subject]);
  const alert = { incident, evidence: { jobId: job?.id }, confirmMs: STALL_CONFIRM_MS };
  const path = job ? jobPath(job) : queuePath(queue);
  return { queue, jobName, subject, jobId: job?.id, severity: 'critical', path, alert };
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

/** Whether the queue has workers, but none for this name. */
function lacksHandler({ reason }: Waiting): boolean {
  return Boolean(reason('noHandler')?.queueWorkers);
}

/** Whether a limit, or the backoff of an earlier job in its group, explains why the job is not running. */
function isHeld(waiting: Waiting): boolean {
  const limit = waiting.reason('rateLimited') ?? waiting.reason('concurrencyFull');
  return !lacksHandler(waiting) && (limit !== undefined || waiting.reason('behindInGroup')?.jobState === 'scheduled');
}
