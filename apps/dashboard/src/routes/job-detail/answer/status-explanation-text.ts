import type { JobFlow, JobRow, QueuePause, WhyReason } from '@holdfast/contract';
import { formatRateLimit, formatScope } from '../../../format/limit-text.js';
import { formatCount, formatNoun, formatTotal } from '../../../format/number.js';
import { formatAge, formatMoment } from '../../../format/time.js';
import { visibleText } from '../../../format/untrusted-text.js';

/** A countdown ends before the page is refreshed, so a time that has just passed is still "now". */
const JUST_DUE_MS = 10_000;

export const statusText = {
  title: 'Why is it not running?',
  running: 'Running',
  runningFor: 'Running for',
  neverRan: 'Why did it not run?',
  died: 'Why did it fail?',
  errorMessage: 'Error message',
  sameError: (jobs: number) => `${formatNoun(jobs, 'other job')} died of this error`,
  blockedAt: (step: string) => `The failure of the step “${step}” is final, so Retry would not run that step again.`,
  viewJobs: 'View these jobs',
  openCause: (key: string) => `Open ${key}`,
  viewFlow: { flow: 'View flow', batch: 'View batch' },
  moreDependencies: (count: number) => `and ${formatCount(count)} more`,
  viewLimits: 'View limits',
  jobLink: {
    concurrencyFull: 'Longest running job',
    behindInGroup: 'First job of the group',
    followsJob: 'Earlier job',
  },
} as const;

/** `nowMs` is server time. `messages` are the names that the waiting step accepts. */
export function explainReason(reason: WhyReason, nowMs: number, messages: readonly string[] = []): string {
  switch (reason.kind) {
    case 'storeDown':
      return `No jobs can be claimed (store status: ${reason.status}).${reason.detail === undefined ? '' : ` ${visibleText(reason.detail)}`}`;
    case 'queuePaused':
      return pausedSentence('Its queue', reason, nowMs);
    case 'groupPaused':
      return pausedSentence('Its group', reason, nowMs);
    case 'concurrencyFull':
      return concurrencySentence(reason);
    case 'rateLimited':
      return rateSentence(reason, nowMs);
    case 'behindInGroup':
      return `The jobs of ${formatScope(reason.scope)} run in order, and ${reason.failing ? 'the first one is failing.' : FIRST_JOB[reason.jobState]}`;
    case 'followsJob':
      return 'It was debounced while an earlier job with the same dedupe key was running, and waits for that job to end.';
    case 'waitsForDependencies':
      return dependenciesSentence(reason, nowMs);
    case 'awaitsTurn':
      return 'It is waiting for its turn. The groups of this queue take turns, and jobs without a group count as one group.';
    case 'waitsInStep':
      return stepSentence(reason, nowMs, messages);
    case 'notDue':
      return `It ${due(reason.dueAtMs, nowMs)}.`;
    case 'overdue':
      return `It ${due(reason.dueAtMs, nowMs)}, but no process has made it ready.`;
    case 'workersUnknown':
      return 'The log’s files do not show whether a worker is running.';
    case 'retry':
      return `The next attempt ${due(reason.dueAtMs, nowMs)}.`;
    case 'workersPaused':
      return `${capableWorkersAre(reason.workers)} paused. A worker resumes when the application raises its concurrency above 0.`;
    case 'noHandler':
      if (reason.pausedWorkers) return explainReason({ kind: 'workersPaused', workers: reason.pausedWorkers }, nowMs);
      return reason.queueWorkers === 0
        ? 'No worker is polling this queue. Check that one is running.'
        : `This queue has ${formatNoun(reason.queueWorkers, 'worker')}, but no handler for this job name.`;
    case 'workersBusy':
      return `${capableWorkersAre(reason.workers)} busy with ${formatNoun(reason.busy, 'job')}.`;
    case 'nameConcurrencyFull':
      return `Jobs with this name have reached their own concurrency limit: ${formatCount(reason.concurrency)} at once, on ${formatNoun(reason.workers, 'worker')}. Jobs with other names can pass it.`;
    case 'behind':
      return `It is waiting behind ${formatTotal(reason.jobs)} ready ${reason.jobs.value === 1 ? 'job' : 'jobs'}.`;
    case 'next':
      return 'It is next in line.';
    case 'leased':
      return `Last heartbeat ${formatAge(reason.heartbeatAgeMs)} ago. If the lease expires, the job ${reason.then === 'dead' ? 'becomes a dead letter' : 'is retried'}.`;
    default:
      return unknownReason(reason);
  }
}

/** Explains why a job of a flow is dead or cancelled without having run. */
export function explainFailure(job: Pick<JobRow, 'state' | 'lastError'>, place: JobFlow | undefined): string {
  const cause = place?.cause === undefined ? 'another job' : visibleText(place.cause.key);
  if (job.state === 'cancelled') return `It depends on ${cause}, which was cancelled or deleted.`;
  if (place?.cause !== undefined) return `It depends on ${cause}, which is dead. Retry that job to resume the flow.`;
  const { class: errorClass = 'Error', message = '' } = job.lastError ?? {};
  return visibleText(`${errorClass}: ${message}`);
}

function capableWorkersAre(count: number): string {
  return count === 1 ? 'The only worker that can run it is' : `All ${formatCount(count)} workers that can run it are`;
}

type Reason<Kind extends WhyReason['kind']> = Extract<WhyReason, { readonly kind: Kind }>;

const FIRST_JOB: Readonly<Record<Reason<'behindInGroup'>['jobState'], string>> = {
  scheduled: 'the first one is not ready yet.',
  ready: 'the first one has not started yet.',
  leased: 'the first one is still running.',
  dead: 'the first one is dead. Retry or delete that job to let the group continue.',
};

function dependenciesSentence({ total, sealByMs }: Reason<'waitsForDependencies'>, nowMs: number): string {
  const jobs = `${formatTotal(total)} ${total.value === 1 ? 'job' : 'jobs'} to end`;
  if (sealByMs === undefined) {
    return total.value === 0
      ? 'Its dependencies have ended, and it is about to be released. This needs a running worker.'
      : `It is waiting for ${jobs}.`;
  }
  return `It is waiting for its batch to be sealed${total.value === 0 ? '' : `, and for ${jobs}`}. Unless the batch is sealed or grows, this job becomes a dead letter ${moment(sealByMs, nowMs)}.`;
}

function stepSentence(
  { step, stepKind, untilMs }: Reason<'waitsInStep'>,
  nowMs: number,
  messages: readonly string[],
): string {
  const subject = `The step “${visibleText(step)}”`;
  if (untilMs === undefined) return `${subject} is waiting for its jobs to end.`;
  if (isPast(untilMs, nowMs)) return `${subject} was due to continue ${moment(untilMs, nowMs)}.`;
  if (stepKind === 'receive') {
    const names = [...new Set(messages)].map((name) => `“${visibleText(name)}”`).join(' or ');
    return `${subject} is waiting for a message${names && `: ${names}`}. It times out ${moment(untilMs, nowMs)}.`;
  }
  return `${subject} ${stepKind === 'sleep' ? 'is sleeping, and wakes' : 'is retried'} ${moment(untilMs, nowMs)}.`;
}

function concurrencySentence({ scope, concurrency, leased }: Reason<'concurrencyFull'>): string {
  // More than the limit can be running after it was lowered.
  const ends = leased > concurrency ? `${formatCount(leased - concurrency + 1)} of them have ended` : 'one ends';
  return `The concurrency limit of ${formatScope(scope)} is ${formatCount(concurrency)}, with ${formatNoun(leased, 'job')} running. A slot is freed when ${ends}.`;
}

function rateSentence({ scope, rate, untilMs }: Reason<'rateLimited'>, nowMs: number): string {
  return rate === undefined
    ? `A handler threw RateLimited, which holds ${formatScope(scope)}. The hold ends ${moment(untilMs, nowMs)}.`
    : `The rate limit of ${formatScope(scope)} is ${formatRateLimit(rate)}. It allows another start ${moment(untilMs, nowMs)}.`;
}

function pausedSentence(subject: string, { actor, sinceMs, untilMs, reason }: QueuePause, nowMs: number): string {
  const until = untilMs === undefined ? 'until it is resumed' : `until ${formatMoment(untilMs, nowMs)}`;
  const why = reason === undefined ? '' : `: ${visibleText(reason)}`;
  return `${subject} was paused by ${visibleText(actor)} at ${formatMoment(sinceMs, nowMs)}, ${until}${why}`;
}

function due(atMs: number, nowMs: number): string {
  return `${isPast(atMs, nowMs) ? 'was' : 'is'} due ${moment(atMs, nowMs)}`;
}

function isPast(atMs: number, nowMs: number): boolean {
  return nowMs - atMs > JUST_DUE_MS;
}

function moment(atMs: number, nowMs: number): string {
  if (isPast(atMs, nowMs)) return `${formatAge(nowMs - atMs)} ago (${formatMoment(atMs, nowMs)})`;
  return atMs <= nowMs ? 'now' : `in ${formatAge(atMs - nowMs)} (${formatMoment(atMs, nowMs)})`;
}

/** A newer server may send reasons that this dashboard does not know. */
function unknownReason(reason: never): string {
  return String((reason as { readonly kind: unknown }).kind);
}
