import type { JobRow, QueueSummary } from '@holdfast/contract';
import { MINUTE_MS } from '../../history/slots.js';
import { handlesName, oldestDueAtMs, presentWorkers } from '../../worker/present-workers.js';
import { type Facts, findTally, leasesOf } from './facts.js';
import { EARLY_SUFFIX, type Finding } from './finding.js';
import { jobsPath } from './job-paths.js';
import { counted, duration, queuePath } from './phrases.js';
import { advancedAtMs } from './progress.js';
import { configured, LASTING_MS, threshold } from './thresholds.js';
import { describeBacklog, lacksHandler, stalled, type Waiting, waitingSince } from './waiting-jobs.js';

/** A queue that is idle again within this time has not recovered. Its worker is probably in a crash loop. */
const RELAPSE_MS = 3 * MINUTE_MS;
/** With more queues than this, an outage of all workers is listed as one problem, so that it hides no other. */
const SEPARATE_QUEUES_MAX = 5;

/** Jobs are due and none runs, although no limit holds them. */
export async function idleQueue(facts: Facts, summary: QueueSummary): Promise<Finding[]> {
  if (isBusy(facts, summary)) return [];
  const examples = await waitingSince(facts, summary, idleAtMs(facts, summary));
  if (examples?.length === 0 && hasNoWorker(facts, summary)) return [await idleFinding(facts, summary, [])];
  const runnable = examples?.filter((each) => !isHeld(each)) ?? [];
  return runnable.every(lacksHandler)
    ? Promise.all(runnable.map((each) => idleFinding(facts, summary, [each], each.job.name)))
    : [await idleFinding(facts, summary, runnable)];
}

/** The same for the names of a busy queue that none of its workers handles. */
export async function idleNames(facts: Facts, summary: QueueSummary): Promise<Finding[]> {
  const workers = presentWorkers(facts.workers ?? [], summary.name, facts.nowMs);
  if (!isBusy(facts, summary) || workers.length === 0 || workers.some(({ names }) => names === undefined)) return [];
  const atMs = idleAtMs(facts, summary);
  const isIdle = ({ name }: JobRow): boolean =>
    !workers.some((worker) => handlesName(worker, name)) && handledAtMs(facts, summary.name, name) <= atMs;
  const examples = (await waitingSince(facts, summary, atMs, isIdle))?.filter(lacksHandler) ?? [];
  return Promise.all(examples.map((each) => idleFinding(facts, summary, [each], each.job.name)));
}

/** Only a running process ends an overdue lease, so the jobs of one that was killed wait like overdue retries. */
export function abandonedRuns(facts: Facts, { name: queue, counts, paused }: QueueSummary): Finding[] {
  // Renewals are not in a log's files.
  if (facts.workers === undefined || paused !== undefined) return [];
  const leases = leasesOf(facts, queue);
  // A log's next owner ends such leases at once, whereas a database lets them run out.
  const idleMs = Math.min(
    ...leases.map(({ leasedAtMs, remainingMs }) => (facts.log?.isUnowned ? facts.nowMs - leasedAtMs : -remainingMs)),
  );
  if (leases.length === 0 || idleMs < threshold(facts, 'idleMs', queue)) return [];
  return [
    {
      ...stalled(queue, [{ job: leases[0]! }]),
      kind: 'nobodyWorks',
      ready: counts.ready,
      oldestReadyAtMs: facts.nowMs - idleMs,
      isEarly: configured(facts, 'idleMs', queue) === undefined && idleMs < LASTING_MS,
      text: `${counted(leases.length, 'job')} in ${queue} stopped running, and no process has taken over. Check that the application is running.`,
      path: jobsPath({ queue, state: 'leased', job: leases[0]!.id }),
    },
  ];
}

/**
 * Updates the findings of an earlier examination without a read. An idle queue that has no worker is presumed to be
 * stalled, unless it has been examined since it became idle.
 */
export async function withPresumedIdleness(
  facts: Facts,
  summary: QueueSummary,
  findings: readonly Finding[],
  examinedAtMs: number,
): Promise<readonly Finding[]> {
  const { name, paused } = summary;
  const dueAtMs = oldestDueAtMs(summary);
  const others = findings.filter(({ kind, subject }) => kind !== 'nobodyWorks' || subject !== undefined);
  if (paused || dueAtMs > idleAtMs(facts, summary) || isBusy(facts, summary)) return others;
  const idleFromMs = Math.max(dueAtMs, advancedAtMs(facts, summary)) + threshold(facts, 'idleMs', name);
  const isPresumed = examinedAtMs < idleFromMs && hasNoWorker(facts, summary);
  return isPresumed || others.length < findings.length ? [...others, await idleFinding(facts, summary, [])] : others;
}

function hasNoWorker({ workers, nowMs }: Facts, { name }: QueueSummary): boolean {
  return workers !== undefined && presentWorkers(workers, name, nowMs).length === 0;
}

function idleAtMs(facts: Facts, { name }: QueueSummary): number {
  return facts.nowMs - threshold(facts, 'idleMs', name);
}

function isBusy(facts: Facts, summary: QueueSummary): boolean {
  return summary.counts.leased > 0 || advancedAtMs(facts, summary) > idleAtMs(facts, summary);
}

/** When a job of this name last ended an attempt, or a worker last asked for one. */
function handledAtMs({ work, workers = [], expiries, interruptions }: Facts, queue: string, name: string): number {
  const { succeededAtMs = 0, failure } = findTally(work.get(queue)?.tallies, { queue, name }) ?? {};
  const lost = [...expiries, ...interruptions].filter((lease) => lease.queue === queue && lease.name === name);
  const former = workers.filter((worker) => worker.queues.includes(queue) && handlesName(worker, name));
  const times = [...lost.map(({ atMs }) => atMs), ...former.map(({ lastSeenAtMs }) => lastSeenAtMs)];
  return Math.max(succeededAtMs, failure?.atMs ?? 0, ...times);
}

/** Critical once the queue has been idle, and a job has waited, for five minutes or for the application's `idleMs`. */
async function idleFinding(
  facts: Facts,
  summary: QueueSummary,
  examples: readonly Waiting[],
  subject?: string,
): Promise<Finding> {
  const { nowMs, work, openAlerts } = facts;
  const { name: queue, counts } = summary;
  const { alert, ...fields } = stalled(queue, examples, subject);
  const earlier = openAlerts.find(({ incident }) => incident === alert?.incident + EARLY_SUFFIX)?.evidence?.idle;
  // Stored evidence is up to a minute old.
  const continues = earlier !== undefined && nowMs - earlier.toMs < RELAPSE_MS + MINUTE_MS;
  const workedAtMs =
    subject && isBusy(facts, summary) ? handledAtMs(facts, queue, subject) : advancedAtMs(facts, summary);
  const fromMs = continues ? earlier.fromMs : Math.max(workedAtMs, work.get(queue)?.releasedAtMs ?? 0);
  const cause = facts.abandonedQueues > SEPARATE_QUEUES_MAX ? 'noWorker' : undefined;
  const isLasting = async (): Promise<boolean> =>
    nowMs - fromMs >= LASTING_MS && hasLastingWait(facts, summary, examples, subject);
  return {
    ...fields,
    kind: 'nobodyWorks',
    ready: counts.ready,
    oldestReadyAtMs: Math.min(oldestDueAtMs(summary), nowMs),
    ...(examples.length === 0 && summary.overdue && { path: queuePath(queue) }),
    isEarly: configured(facts, 'idleMs', queue) === undefined && !(await isLasting()),
    text: describeIdleness(facts, summary, examples, subject),
    cause,
    alert: {
      ...alert,
      evidence: { ...alert?.evidence, idle: { fromMs, toMs: nowMs }, cause },
      clearAfterMs: RELAPSE_MS,
    },
  };
}

function describeIdleness(facts: Facts, summary: QueueSummary, examples: readonly Waiting[], subject?: string): string {
  const { nowMs, abandonedQueues } = facts;
  const [example] = examples;
  // The queue's count would include jobs of other names, which the link does not list.
  if (example && subject !== undefined)
    return `A job in ${summary.name} has waited ${duration(nowMs - example.job.runAtMs)}. ${example.cause}`;
  const ofQueue = `No job is running in ${summary.name}. ${describeBacklog(facts, summary, examples)}`;
  const jobs = facts.queues.some(({ overdue }) => overdue) ? 'ready or overdue jobs' : 'ready jobs';
  const extent = abandonedQueues > 1 ? `, and ${counted(abandonedQueues, 'queue')} have ${jobs}` : '';
  return abandonedQueues === 0 ? ofQueue : `No worker is running${extent}. ${ofQueue}`;
}

async function hasLastingWait(
  facts: Facts,
  summary: QueueSummary,
  examples: readonly Waiting[],
  name?: string,
): Promise<boolean> {
  const atMs = facts.nowMs - LASTING_MS;
  if (examples.length === 0) return oldestDueAtMs(summary) <= atMs;
  if (examples.some(({ job }) => job.runAtMs <= atMs)) return true;
  // In a large backlog, the examples are among the newest jobs that have waited for `idleMs`.
  const older = await waitingSince(facts, summary, atMs, (job) => job.name === (name ?? job.name));
  return older !== undefined && (older.length === 0 || !older.every(isHeld));
}

/** Whether a limit, or the backoff of an earlier job in its group, explains why the job is not running. */
function isHeld(waiting: Waiting): boolean {
  const limit = waiting.reason('rateLimited') ?? waiting.reason('concurrencyFull');
  return !lacksHandler(waiting) && (limit !== undefined || waiting.reason('behindInGroup')?.jobState === 'scheduled');
}
