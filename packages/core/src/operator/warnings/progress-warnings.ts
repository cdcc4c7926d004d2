import type {
  AttemptOutcome,
  AttentionFact,
  JobDetail,
  JobFilter,
  JobRow,
  JobStore,
  LeaseRow,
  QueueSummary,
  WhyReason,
} from '@holdfast/contract';
import { errorSummary } from '@holdfast/contract/internal';
import { DEFAULT_RETENTION, NOTICES_NAMESPACE, parseNotice, STORE_LIMITS } from '@holdfast/contract/rules';
import { isUnfinished } from '../../flows/storage/flow-jobs.js';
import { CANCELLED_BY } from '../../schedules/storage/schedule-table.js';
import type { FailingStep } from '../../steps/storage/step-records.js';
import type { Redaction } from '../redaction/redaction.js';
import { readFailingSteps } from '../steps/step-progress.js';
import type { HistoryReader } from '../views/history-reader.js';
import type { LimitReader } from '../views/limit-reader.js';
import type { ScheduleWarnings } from '../views/schedule-reader.js';
import { whyFacts, whyNotRunning } from '../views/why-not-running.js';
import { deletedDeadJobs } from './deleted-dead-jobs.js';
import { counted, duration } from './phrases.js';
import { FAILED, findStalledJob, hasWaited, repeatingSinceMs } from './stalled-jobs.js';
import { attemptsSince } from './threshold-rules.js';
import { ITEMS_PER_KIND_MAX, type RuleContext, threshold } from './thresholds.js';

/** Finds work that is due and is not getting done. Queues are read one at a time, to spare the store. */

const CANDIDATES_MAX = 5;
const RECENT_MS = 300_000;

export interface ProgressSources extends RuleContext {
  readonly store: JobStore;
  readonly history: HistoryReader;
  readonly limits: LimitReader;
  readonly redaction: Redaction;
  readonly queues: readonly QueueSummary[];
  readonly scheduleWarnings: ScheduleWarnings;
}

export async function progressWarnings(sources: ProgressSources): Promise<AttentionFact[]> {
  const { store, queues } = sources;
  const leases = queues.some(({ counts }) => counts.leased > 0) ? await store.leases(STORE_LIMITS.settleItemsMax) : [];
  const steps = await readFailingSteps(store);
  const facts = [
    await stalledCoordinator(sources),
    ...(await blockedSchedules(sources)),
    ...(await deletedDeadJobs(sources)),
  ];
  for (const queue of queues) {
    const own = <Item extends { readonly queue: string }>(items: readonly Item[]): Item[] =>
      items.filter((item) => item.queue === queue.name);
    facts.push(await longRunning(sources, queue.name, own(leases)));
    if (queue.paused !== undefined) continue;
    facts.push(
      (await oldBacklog(sources, queue)) ?? (await droppedJobs(sources, queue)),
      await failingJobs(sources, queue, own(leases)),
      await failingSteps(sources, queue, own(steps)),
    );
  }
  return facts.filter((fact) => fact !== undefined);
}

async function oldBacklog(sources: ProgressSources, summary: QueueSummary): Promise<AttentionFact | undefined> {
  const { store, nowMs } = sources;
  const { name: queue, counts, oldestReadyAtMs = nowMs } = summary;
  const stalled = await findStalledJob(store, summary, oldAtMsOf(sources, queue));
  if (stalled === undefined) return rateLimitedAgain(sources, summary);
  const text = `The oldest of ${counted(counts.ready, 'ready job')} in ${queue} has waited ${duration(nowMs - oldestReadyAtMs)}.`;
  const job = stalled.job && (await store.job(stalled.job.id));
  if (job === undefined) return { kind: 'oldBacklog', queue, text };
  return { kind: 'oldBacklog', queue, jobId: job.id, text: `${text} ${await causeOf(sources, job)}` };
}

/** A job that throws `RateLimited` on every run is never old, because each run makes it ready again. */
async function rateLimitedAgain(
  sources: ProgressSources,
  { name: queue, counts, throughput }: QueueSummary,
): Promise<AttentionFact | undefined> {
  if (counts.ready === 0 || attemptsSince(sources.nowMs - RECENT_MS, throughput).attempts > 0) return undefined;
  const found = await findRepeating(sources, { queue, state: 'ready' }, ['released']);
  const { limits = [] } = found ? await whyFacts(sources.store, sources.limits, found.job, sources.nowMs) : {};
  if (!found || !limits.some((reason) => reason.kind === 'rateLimited' && !reason.rate)) return undefined;
  return {
    kind: 'oldBacklog',
    queue,
    jobId: found.job.id,
    text: `${nameOf(found.job)} in ${queue} has been rate limited for ${found.time}.`,
  };
}

/** Jobs that keep expiring, or being cancelled by their schedule's next tick, never become old either. */
async function droppedJobs(
  sources: ProgressSources,
  { name: queue, counts, throughput }: QueueSummary,
): Promise<AttentionFact | undefined> {
  const { store } = sources;
  const oldAtMs = oldAtMsOf(sources, queue);
  if (counts.cancelled === 0 || oldAtMs < 0) return undefined;
  const newest = async (filter: JobFilter): Promise<JobDetail | undefined> => {
    const [row] = (await store.browse({ queue, ...filter }, { limit: 1 })).rows;
    return row && store.job(row.id);
  };
  const job = await newest({ state: 'cancelled' });
  if (job === undefined || job.updatedAtMs <= oldAtMs || !wasDropped(job)) return undefined;
  const { name } = job;
  const first = await newest({ state: 'cancelled', name, enqueuedBeforeMs: Math.min(oldAtMs, job.enqueuedAtMs) });
  // Retention may have deleted the first of many, and all completed jobs.
  if (first ? !wasDropped(first) : counts.cancelled < DEFAULT_RETENTION.cancelled.count) return undefined;
  const completed = await newest({ state: 'completed', name });
  if (completed ? completed.updatedAtMs > (first?.enqueuedAtMs ?? oldAtMs) : throughput.completed.some(Boolean))
    return undefined;
  const cause = job.cancelCause === 'expired' ? 'expiring' : "being cancelled by their schedule's next tick";
  return {
    kind: 'oldBacklog',
    queue,
    jobId: job.id,
    text: `Jobs named ${name} in ${queue} keep ${cause}, and none completes.`,
  };
}

function wasDropped({ cancelCause, acts }: JobDetail): boolean {
  return cancelCause === 'expired' || acts.at(-1)?.reason === CANCELLED_BY.reason;
}

/** A job whose attempts take longer than its backoff is nearly always running. */
async function failingJobs(
  sources: ProgressSources,
  { name: queue, retrying }: QueueSummary,
  leases: readonly LeaseRow[],
): Promise<AttentionFact | undefined> {
  const running = leases.filter(({ attempt }) => attempt > 1).length;
  const found =
    (retrying > 0 && (await findRepeating(sources, { queue, state: 'scheduled', attemptsMin: 2 }, FAILED))) ||
    (running > 0 && (await findRepeating(sources, { queue, state: 'leased', attemptsMin: 3 }, FAILED)));
  if (!found) return undefined;
  const { job, time } = found;
  const problem = `${queue} is retrying ${counted(retrying + running, 'job')}. ${nameOf(job)} has been failing for ${time}`;
  const failure = sources.redaction.tryJob(job)?.attemptLog.findLast(({ error }) => error !== undefined);
  return {
    kind: 'failingJobs',
    queue,
    jobId: job.id,
    text: withError(problem, failure?.error),
  };
}

async function findRepeating(
  sources: ProgressSources,
  filter: JobFilter,
  outcomes: readonly AttemptOutcome[],
): Promise<{ job: JobDetail; time: string } | undefined> {
  const { store, nowMs } = sources;
  const oldAtMs = oldAtMsOf(sources, filter.queue);
  if (oldAtMs < 0) return undefined;
  const { rows } = await store.browse(
    { ...filter, enqueuedBeforeMs: oldAtMs + 1 },
    { limit: STORE_LIMITS.pageRowsMax },
  );
  for (const { id } of rows
    .toSorted((one, other) => one.attempts - other.attempts)
    .slice(-CANDIDATES_MAX)
    .reverse()) {
    const job = await store.job(id);
    const sinceMs = (job && repeatingSinceMs(job, outcomes)) ?? nowMs;
    if (job !== undefined && sinceMs <= oldAtMs) return { job, time: duration(nowMs - sinceMs) };
  }
  return undefined;
}

async function failingSteps(
  sources: ProgressSources,
  { name: queue, throughput }: QueueSummary,
  steps: readonly FailingStep[],
): Promise<AttentionFact | undefined> {
  const [oldest] = steps.toSorted((one, other) => one.startedAtMs - other.startedAtMs);
  if (oldest === undefined) return undefined;
  const failures = steps.reduce((sum, step) => sum + step.failures, 0);
  const { attempts } = attemptsSince(sources.nowMs - 60_000, throughput);
  const isFrequent =
    failures >= threshold(sources, 'minFailures', queue) &&
    failures / (failures + attempts) >= threshold(sources, 'failureRate', queue);
  const isLasting = steps.some((step) => step.failures > 1 && step.startedAtMs <= oldAtMsOf(sources, queue));
  const job = (isFrequent || isLasting) && (await sources.store.job(oldest.jobId));
  if (!job) return undefined;
  const problem = `${queue} has ${counted(steps.length, 'failing step')}. ${nameOf(job)} has failed ${counted(oldest.failures, 'time')} in the step ${oldest.step}`;
  return {
    kind: 'failingSteps',
    queue,
    jobId: job.id,
    text: withError(problem, sources.redaction.stepError(job, oldest.error)),
  };
}

/** A job with a `timeoutMs` may take that long. */
async function longRunning(
  sources: ProgressSources,
  queue: string,
  leases: readonly LeaseRow[],
): Promise<AttentionFact | undefined> {
  const { store, nowMs } = sources;
  const old = leases.filter(({ leasedAtMs }) => nowMs - leasedAtMs >= threshold(sources, 'runningMs', queue));
  for (const lease of old.sort((one, other) => one.leasedAtMs - other.leasedAtMs)) {
    const runMs = nowMs - lease.leasedAtMs;
    if (runMs < ((await store.job(lease.id))?.timeoutMs ?? 0)) continue;
    const text = `${queue} has ${counted(old.length, 'job')} that may be hung. ${nameOf(lease)} has been running for ${duration(runMs)}.`;
    return { kind: 'longRunning', queue, jobId: lease.id, text };
  }
  return undefined;
}

async function blockedSchedules(sources: ProgressSources): Promise<AttentionFact[]> {
  const { store, queues, scheduleWarnings } = sources;
  const facts: AttentionFact[] = [];
  for (const { queue, key, warnings } of scheduleWarnings.schedules) {
    const skipping = warnings.find((warning) => warning.kind === 'skipping');
    if (skipping === undefined || queues.some(({ name, paused }) => name === queue && paused)) continue;
    const oldAtMs = oldAtMsOf(sources, queue);
    const job = await store.job(skipping.jobId);
    if (
      job === undefined ||
      !isUnfinished(job) ||
      job.enqueuedAtMs > oldAtMs ||
      (await hasWaited(store, job.id, oldAtMs))
    )
      continue;
    const text = `The schedule ${key} in ${queue} has skipped ${counted(skipping.ticks, 'tick')}. ${await causeOf(sources, job)}`;
    if (facts.push({ kind: 'blockedSchedule', queue, key, text }) === ITEMS_PER_KIND_MAX) break;
  }
  return facts;
}

/** Jobs that wait for other jobs are not ready, so only the unprocessed end notices show that they are overdue. */
async function stalledCoordinator(sources: ProgressSources): Promise<AttentionFact | undefined> {
  const page = await sources.store.entries?.({ namespace: NOTICES_NAMESPACE, prefix: '', limit: 1 });
  const notice = page?.entries[0] && parseNotice(page.entries[0].value);
  if (notice === undefined || notice.atMs > oldAtMsOf(sources)) return undefined;
  const text = `Flows and batches have not advanced for ${duration(sources.nowMs - notice.atMs)}. Check that a worker is running.`;
  return { kind: 'stalledCoordinator', text };
}

/** No cause names a group, because its key may be redacted. */
async function causeOf({ store, limits, nowMs }: ProgressSources, job: JobDetail): Promise<string> {
  const [reason] = whyNotRunning(job, await whyFacts(store, limits, job, nowMs));
  const causes: Partial<Record<WhyReason['kind'], string>> = {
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
  return `${nameOf(job)} ${(reason && causes[reason.kind]) ?? 'is still waiting'}.`;
}

function oldAtMsOf(context: RuleContext, queue?: string): number {
  return Math.floor(context.nowMs - threshold(context, 'backlogMs', queue));
}

function nameOf({ id, name }: Pick<JobRow, 'id' | 'name'>): string {
  return `Job ${id} (${name})`;
}

function withError(problem: string, error: JobRow['lastError']): string {
  return error === undefined ? `${problem}.` : `${problem} with ${error.class}: ${errorSummary(error.message)}`;
}
