import type {
  Attempt,
  JobError,
  JobId,
  JobResponse,
  JobStore,
  PresetOption,
  ShownJob,
  WhyReason,
} from '@holdfast/contract';
import { DEFAULT_BACKOFF, stepsSuffix } from '@holdfast/contract/internal';
import {
  cancellationOf,
  cancellationText,
  detailTexts,
  endText,
  jobIdOf,
  LAST_CHANCE_TEXT,
  LEVEL_TEXTS,
  retryLimitOf,
} from '@holdfast/contract/internal/filter';
import type { CommandContext } from '../command-context.js';
import { operatorOn } from '../operator-actions.js';
import type { StoreCommand } from '../source/run-on-store.js';
import { counted, exactDuration } from '../terminal/format.js';
import { type Column, tableLines } from '../terminal/table.js';
import { failingJobText } from './failing-job-text.js';
import { errorText, jobStateText, pauseText, stateText, timeText } from './job-text.js';
import { STEP_COLUMNS, shortened } from './steps.js';

interface ShowJobCommand extends StoreCommand<'show-job'> {
  readonly id: JobId;
}

const VALUE_BYTES_MAX = 1000;
const AWAITED = {
  run: 'its retry',
  transaction: 'its retry',
  sleep: 'its time',
  receive: 'a message',
  spawn: 'its jobs',
};

const ATTEMPT_COLUMNS: readonly Column<Attempt>[] = [
  { title: 'ATTEMPT', text: ({ attempt }) => String(attempt) },
  { title: 'STARTED', text: ({ startedAtMs }) => timeText(startedAtMs) },
  { title: 'ENDED', text: ({ endedAtMs }) => (endedAtMs === undefined ? '' : timeText(endedAtMs)) },
  { title: 'WORKER', text: ({ worker }) => worker },
  { title: 'OUTCOME', text: ({ outcome }) => outcome },
  { title: 'ERROR', text: ({ error }) => errorText(error) + stepsSuffix(errorText(error), error?.steps ?? []) },
];

export async function showJob(command: ShowJobCommand, store: JobStore, context: CommandContext): Promise<void> {
  const { out, err } = context;
  const { jobs } = (await operatorOn(store, context)).views;
  const response = await jobs.show(jobIdOf(command.id));
  const { steps: summary, stepTimes: _times, stream: _stream, waitingStep, ...shown } = response;
  const { id, attemptLog } = shown.job;
  const steps = summary?.isUnreadable ? null : (await jobs.steps(id, { limit: Number.POSITIVE_INFINITY })).steps;
  if (command.json) return out.jsonLines({ ...shown, steps });
  const error = waitingStep?.error ?? lastErrorOf(shown.job);
  for (const [label, text] of Object.entries(fieldsOf(shown, waitingStep?.error)))
    for (const [index, line] of [text || []].flat().entries()) out.line(`${(index ? '' : label).padEnd(12)}${line}`);
  if (error !== undefined)
    for (const line of [...detailLines(error, shown.job), ...stackLines(error, error === waitingStep?.error)])
      out.line(line);
  if (attemptLog.length > 0) for (const line of ['', ...tableLines(ATTEMPT_COLUMNS, attemptLog)]) out.line(line);
  if (steps === null) err.line("The job's steps could not be read.", 'warning');
  else if (steps.length > 0) for (const line of ['', ...tableLines(STEP_COLUMNS, steps)]) out.line(line);
}

/** A job that has completed or been cancelled has no last error, even if earlier attempts failed. */
function lastErrorOf({ state, attemptLog }: ShownJob): JobError | undefined {
  if (state === 'completed' || state === 'cancelled') return undefined;
  return attemptLog.findLast(({ error }) => error)?.error;
}

/** Why the job is dead is one of its fields. A job that has been retried since still has that error. */
function detailLines(error: JobError, job: ShownJob): string[] {
  const end = deathText(job) === undefined ? endText(error, retryLimitOf(error), timeText) : undefined;
  const texts = [...detailTexts(error, timeText), ...(end === undefined ? [] : [end])];
  return texts.length === 0 ? [] : ['', 'Details of the last error:', ...texts.map((text) => `  ${text}`)];
}

/** The indentation keeps a line of an error's message from passing for a field of the job. */
function stackLines({ stack }: JobError, isOfStep: boolean): string[] {
  if (stack !== undefined) return ['', 'Stack of the last error:', ...stack.split(/\r?\n/).map((line) => `  ${line}`)];
  return isOfStep ? ['', "A step's stack is not recorded while the step is being retried."] : [];
}

function fieldsOf({ job, why, flow, unreadMessages }: Omit<JobResponse, 'serverTimeMs'>, stepError?: JobError) {
  const lastError = stepError ?? job.lastError;
  const [failing] = why.flatMap((reason) => ('failing' in reason && reason.failing) || []);
  return {
    Job: job.id,
    Queue: job.queue,
    Name: job.name,
    Group: job.group,
    Flow: flow?.flow.id,
    State: jobStateText(job),
    Why: deathText(job) ?? cancelText(job) ?? why.map(reasonText).join(' '),
    Warning: job.isLastChance && LAST_CHANCE_TEXT,
    'Waits for': failing && failingJobText(failing),
    Attempts: `${job.attempts}/${job.maxAttempts ?? '∞'}`,
    'Retry for': job.retryForMs ? exactDuration(job.retryForMs) : undefined,
    Options: optionLines(job),
    Gateway: Object.entries(job.gateway ?? {}).map(([name, value]) => `${name} ${value}`),
    Enqueued: timeText(job.enqueuedAtMs),
    'Last error': lastError && `${lastError.class}: ${lastError.message}`,
    Unread: unreadMessages?.map(({ name }) => name).join(', '),
    Payload: shortened(job.payload.text, VALUE_BYTES_MAX),
    Result: job.result && shortened(job.result.text, VALUE_BYTES_MAX),
  };
}

function deathText({ state, attempts, attemptLog, retryLimit }: ShownJob): string | undefined {
  return state === 'dead' && attempts > 0 ? endText(attemptLog.at(-1)?.error ?? {}, retryLimit, timeText) : undefined;
}

function cancelText(job: ShownJob): string | undefined {
  const cancellation = cancellationOf(job);
  return cancellation && `It ${cancellationText(cancellation)}`;
}

/** The options that were set somewhere, as they are written in code. */
function optionLines(job: ShownJob): string[] {
  const values = { backoff: DEFAULT_BACKOFF, ...job };
  return Object.entries(job.optionLevels)
    .filter(([, level]) => level !== 'builtIn')
    .map(([option, level]) => `${option} ${JSON.stringify(values[option as PresetOption])}, ${LEVEL_TEXTS[level]}`);
}

function reasonText(reason: WhyReason): string {
  const until = 'untilMs' in reason ? ` until ${timeText(reason.untilMs)}` : '';
  switch (reason.kind) {
    case 'storeDown':
      return `The store is unavailable (${reason.detail ?? reason.status}).`;
    case 'queuePaused':
      return `Its queue was ${pauseText(reason)}.`;
    case 'groupPaused':
      return `Its group was ${pauseText(reason)}.`;
    case 'concurrencyFull':
      return `Its ${reason.scope.kind} is at its limit of ${counted(reason.concurrency, 'running job')}.`;
    case 'rateLimited':
      return `Its ${reason.scope.kind} is rate limited${until}.`;
    case 'behindInGroup':
      return `It is behind the ${reason.failing ? 'failing' : stateText(reason.jobState)} job ${reason.jobId} in its ordered group.`;
    case 'followsJob':
      return `It starts after the job ${reason.jobId} has ended.`;
    case 'waitsForDependencies':
      return reason.sealByMs === undefined ? 'It depends on unfinished jobs of its flow.' : 'Its batch is not sealed.';
    case 'waitsInStep':
      return `The step "${reason.step}" waits for ${AWAITED[reason.stepKind]}${until}.`;
    case 'notDue':
      return `It is due at ${timeText(reason.dueAtMs)}.`;
    case 'overdue':
      return `It was due at ${timeText(reason.dueAtMs)}, but no process has made it ready.`;
    case 'workersUnknown':
      return "The log's files do not show whether a worker is running.";
    case 'retry':
      return `Its next attempt is due at ${timeText(reason.dueAtMs)}.`;
    case 'workersPaused':
      return 'All its workers are paused, with a concurrency of 0.';
    case 'noHandler':
      if (reason.pausedWorkers) return reasonText({ kind: 'workersPaused', workers: reason.pausedWorkers });
      return reason.queueWorkers === 0 ? 'No worker processes its queue.' : 'No worker of its queue handles its name.';
    case 'workersBusy':
      return `All its workers are busy, with ${counted(reason.busy, 'job')}.`;
    case 'nameConcurrencyFull':
      return `Its name is at its concurrency of ${reason.concurrency}, on ${counted(reason.workers, 'worker')}.`;
    case 'behind':
      return `It is behind ${reason.jobs.relation === 'exact' ? '' : 'at least '}${counted(reason.jobs.value, 'job')}.`;
    case 'awaitsTurn':
      return 'It waits for its turn among the groups of its queue.';
    case 'next':
      return 'It is next in its queue.';
    case 'leased':
      return `It has been running on ${reason.worker} since ${timeText(reason.sinceMs)}.`;
  }
}
