import { type ErrorDetails, type GroupDefaults, HoldfastError, type JobError } from '@holdfast/contract';
import { endReasonText, errorKind, errorSummary, formatDuration, generalStep } from '@holdfast/contract/internal';
import { cancellationText, detailTexts } from '@holdfast/contract/internal/filter';
import { toJobError } from '../../errors/job-error.js';
import { type StepWait, stepRuns } from '../../steps/step-runs.js';
import type { JobFacts, WorkerEvents } from '../worker-events.js';
import type { RepeatLimit, RepeatLog } from './repeat-log.js';

/** It must escape what it writes, because names and errors can contain any character. */
export interface JobLogger {
  debug(line: string): void;
  log(line: string): void;
  warn(line: string): void;
  error(line: string, stack?: string): void;
}

type AddListener = <Name extends keyof WorkerEvents>(name: Name, listener: (event: WorkerEvents[Name]) => void) => void;

const ENDS: ReadonlySet<string> = new Set(['dead', 'cancelled', 'expired']);
const RETRYING_STEPS: ReadonlySet<StepWait['kind']> = new Set(['run', 'transaction']);

/** One failure can make thousands of jobs dead without running them, so most of such a flood is only counted. */
const DEATHS_OUTSIDE_HANDLERS: RepeatLimit = { lines: 10, periodMs: 10_000, calmCount: Infinity };

/** Such an error repeats with every retry, and its lines would be identical. */
const ERRORS_WITHOUT_JOB: RepeatLimit = { lines: 1, periodMs: 60_000, calmCount: 0 };

type NamedJob = Pick<JobFacts, 'id' | 'queue' | 'name'>;
type Entry = [line: string, stack?: string | undefined];

/** Logs the events of a queue's workers, without payloads. Each line about a job names the queue and the job. */
export class JobLog {
  readonly #queue: string;
  readonly #logger: JobLogger;
  readonly #repeats: RepeatLog;
  readonly #groups: GroupDefaults;

  constructor(queue: string, logger: JobLogger, repeats: RepeatLog, groups: GroupDefaults = {}) {
    this.#groups = groups;
    this.#queue = queue;
    this.#logger = logger;
    this.#repeats = repeats;
  }

  /** Logs the failures of jobs, and why jobs have ended without completing. */
  followFailures(on: AddListener): void {
    on('failed', (event) => {
      this.#repeated('warn', 'failed attempt', kindOf(event.error), () => [
        retryLine(event) + this.#heldGroup(event.job),
      ]);
    });
    on('stepFailed', (event) => {
      const kind = `${generalStep(event.step)} ${kindOf(event.error)}`;
      this.#repeated('warn', 'step failure', kind, () => [
        stepLine(event) + (event.retryInMs === undefined ? '' : this.#heldGroup(event.job)),
      ]);
    });
    on('dead', (event) => {
      if (event.outsideHandler) this.#diedOutsideHandler(event);
      else this.#logger.error(deathLine(event, this.#stoppedGroup(event.job)), stackOf(event.error));
    });
    on('cancelled', ({ job, outsideHandler, ...cancellation }) => {
      this.#repeated('log', 'cancelled job', cancellation.by, () => [
        `${outsideHandler ? labelOf(job) : nameOf(job)} ${cancellationText(cancellation)}`,
      ]);
    });
    on('expired', ({ job }) => this.#repeated('warn', 'expired job', '', () => [expiryLine(job)]));
  }

  /** For jobs that have no event. The store's count already limits these lines to one a minute for each job name. */
  expiries(latest: NamedJob, count: number): void {
    this.#logger.warn(expiryLine(latest) + (count > 1 ? ` So did ${count - 1} more with this name.` : ''));
  }

  follow(worker: string, on: AddListener): void {
    this.followFailures(on);
    on('runaway', ({ job, step, timeoutMs }) => {
      this.#repeated('warn', 'ignored timeout', '', () => [
        `${nameOf(job)} timed out after ${timeoutMs} ms, but its ${runawayName(step)} ignores the abort signal and is still running.`,
      ]);
    });
    on('runawayEnded', ({ job, step, durationMs }) => {
      this.#repeated('log', 'late ending', '', () => [
        `${nameOf(job)} had timed out, and its ${runawayName(step)} finally ended after ${Math.round(durationMs)} ms.`,
      ]);
    });
    on('released', (event) => this.#released(event));
    on('leaseLost', ({ job }) => {
      this.#repeated('warn', 'lost lease', '', () => [
        `${nameOf(job)} lost its lease while running and may run twice. Its signal was aborted.`,
      ]);
    });
    on('blocked', ({ blockedMs, job }) => {
      const during = job === undefined ? '' : ` ${nameOf(job)} is running.`;
      this.#logger.warn(`The event loop was blocked for at least ${Math.round(blockedMs)} ms.${during}`);
    });
    on('stale', ({ job, outcome }) => {
      this.#repeated('warn', 'discarded outcome', '', () => [
        `${nameOf(job)} ended (${outcome}) after its lease had expired. The outcome was discarded, and the job may run again.`,
      ]);
    });
    on('error', (event) => {
      const kind = `${event.during} ${kindOf(event.error)}`;
      const limit = event.job === undefined ? ERRORS_WITHOUT_JOB : undefined;
      this.#repeated('error', 'worker error', kind, () => errorEntry(worker, event), limit);
    });
  }

  /** Returns the function that logs the errors of an event's hooks. */
  hookErrors(eventName: keyof WorkerEvents | 'unhandled'): (hook: string, error: unknown, event: unknown) => void {
    return (hook, error, event) => {
      const { job } = event as { readonly job?: JobFacts };
      const about = job === undefined ? `the queue "${this.#queue}"` : `job ${job.id} (${job.queue}/${job.name})`;
      const line = `The hook ${hook} failed on the event "${eventName}" of ${about}: ${summaryOf(error)}`;
      // Nothing repeats the work for a job that has ended, such as a refund, so someone needs the id of each.
      if (ENDS.has(eventName)) this.#logger.error(line, stackOf(error));
      else this.#repeated('error', 'hook failure', `${hook} ${kindOf(error)}`, () => [line, stackOf(error)]);
    };
  }

  #heldGroup({ group }: JobFacts): string {
    return group !== undefined && this.#groups.ordered
      ? `. The ordered group ${JSON.stringify(group)} waits for this job.`
      : '';
  }

  #stoppedGroup({ group }: JobFacts): string {
    const { ordered, onDead } = this.#groups;
    if (group === undefined || !ordered || onDead === 'continue') return '';
    return `, which stops the ordered group ${JSON.stringify(group)} until you retry or delete the job`;
  }

  #released({ job, delayMs, hold }: WorkerEvents['released']): void {
    const wait = stepRuns.get(job)?.wait;
    const line = (what: string): string => `${nameOf(job)} was ${what}. The attempt does not count.`;
    if (delayMs === undefined) this.#logger.log(line('returned to the queue unfinished at shutdown'));
    else if (hold !== undefined) {
      this.#repeated('log', 'rate-limited attempt', '', () => [line(`rate limited for ${durationText(delayMs)}`)]);
    } else if (wait === undefined) this.#logger.debug(line(`snoozed for ${durationText(delayMs)}`));
    // The wait for a step's next attempt needs no count, because its failure has one.
    else if (!RETRYING_STEPS.has(wait.kind) || this.#repeats.admits(`${this.#queue}\nstep retry`)) {
      this.#logger.debug(waitLine(job, wait));
    }
  }

  #diedOutsideHandler({ job, error, errorDetails }: WorkerEvents['dead']): void {
    const { class: cause, message } = toJobError(error);
    const summarize = (count: number): void => this.#logger.error(`More jobs are dead: ${count} with ${cause}.`);
    if (!this.#repeats.admits(`${this.#queue}\ndeath\n${cause}`, summarize, DEATHS_OUTSIDE_HANDLERS)) return;
    const when = job.attempt === 0 ? 'without having run' : `after attempt ${job.attempt}${because(errorDetails)}`;
    this.#logger.error(`${labelOf(job)} is dead ${when}: ${cause}: ${errorSummary(message)}`);
  }

  /** Logs an entry, or counts it if there have been too many with the same `noun` and `kind`. */
  #repeated(
    level: 'log' | 'warn' | 'error',
    noun: string,
    kind: string,
    entry: () => Entry,
    limit?: RepeatLimit,
  ): void {
    const summarize = (count: number, elapsedMs: number): void => {
      const omitted = `${count} more ${noun}${count === 1 ? '' : 's'} of this kind in the last ${durationText(elapsedMs).replace(/^1 (?=\w+$)/, '')}`;
      this.#logger[level](`${omitted}. The latest: ${entry()[0]}`);
    };
    if (!this.#repeats.admits(`${this.#queue}\n${noun}\n${kind}`, summarize, limit)) return;
    const [line, ...stack] = entry();
    if (level === 'error') this.#logger.error(line, ...stack);
    else this.#logger[level](line);
  }
}

/** Errors that differ only in ids or numbers are of one kind. */
function kindOf(error: unknown): string {
  return errorKind(toJobError(error)).fingerprint;
}

/** The log entry for a worker error that does not fail an attempt. */
export function errorEntry(worker: string, { error, during, job }: WorkerEvents['error']): Entry {
  const who = job === undefined ? `Worker ${worker}` : nameOf(job);
  if (during !== 'result') {
    const what =
      during === 'note' ? 'lost some of its progress, log or stream' : `encountered an error during ${during}`;
    return [`${who} ${what}: ${summaryOf(error)}`, stackOf(error)];
  }
  const line = `${who} completed, but its result was not stored: ${summaryOf(error)}`;
  // Omits the stack of Holdfast's errors: it has no application frames, and a full disk causes one per job.
  return error instanceof HoldfastError ? [line] : [line, stackOf(error)];
}

function nameOf(job: JobFacts): string {
  return `${labelOf(job)}, ${attemptOf(job)},`;
}

function labelOf({ id, queue, name }: NamedJob): string {
  return `Job ${id} (${queue}/${name})`;
}

function expiryLine(job: NamedJob): string {
  return `${labelOf(job)} ${cancellationText({ by: 'expiry' })}`;
}

function attemptOf({ attempt, maxAttempts }: { attempt: number; maxAttempts: number | null | undefined }): string {
  return `attempt ${attempt}${maxAttempts ? ` of ${maxAttempts}` : ''}`;
}

function runawayName(step: string | undefined): string {
  return step === undefined ? 'handler' : `step ${JSON.stringify(step)}`;
}

function summaryOf(error: unknown): string {
  return titleOf(toJobError(error));
}

function titleOf({ class: name, message, stack }: JobError): string {
  const summary = errorSummary(message);
  if (stack === undefined) return summary;
  return summary === '' ? name : `${name}: ${summary}`;
}

/** The log line for a failed attempt that will be retried. */
export function retryLine({ job, error, durationMs }: WorkerEvents['failed']): string {
  return `${nameOf(job)} failed after ${Math.round(durationMs)} ms and will be retried: ${summaryWithPlace(error)}`;
}

/** With a limit, the line omits the attempt, in which the handler may not have been called. */
function deathLine(event: WorkerEvents['dead'], effect: string): string {
  const { job, error, errorDetails, durationMs, retryLimit: limit } = event;
  const what =
    limit === undefined
      ? `${nameOf(job)} failed after ${Math.round(durationMs)} ms and is dead${because(errorDetails)}`
      : `${labelOf(job)} is dead and will not be retried, because ${limit.reason} (${limit.option})`;
  return `${what}${effect}: ${summaryOf(error)}`;
}

function because(details: ErrorDetails): string {
  const reason = endReasonText(details);
  return reason === undefined ? '' : `, because ${reason}`;
}

function stepLine({ job, step, failures, maxAttempts, error, retryInMs }: WorkerEvents['stepFailed']): string {
  const retry = retryInMs === undefined ? '' : `, which will be retried in ${durationText(retryInMs)}`;
  const attempt = attemptOf({ attempt: failures, maxAttempts });
  return `${labelOf(job)} failed in the step ${JSON.stringify(step)} (${attempt})${retry}: ${summaryWithPlace(error)}`;
}

function waitLine(job: JobFacts, { name, kind, messages = [], remainingMs }: StepWait): string {
  const [step, time] = [`the step ${JSON.stringify(name)}`, durationText(remainingMs)];
  switch (kind) {
    case 'receive': {
      const names = messages.map((message) => JSON.stringify(message)).join(' or ');
      return `${labelOf(job)} is waiting up to ${time} for the message ${names} in ${step}.`;
    }
    case 'sleep':
      return `${labelOf(job)} is sleeping for ${time} in ${step}.`;
    case 'spawn':
      return `${labelOf(job)} is waiting for the jobs that it spawned in ${step}.`;
    default:
      return `${labelOf(job)} is waiting ${time} for the next attempt of ${step}.`;
  }
}

function durationText(ms: number): string {
  return formatDuration(ms, { inWords: ms >= 1000 });
}

/** Adds the top stack frame outside Node, which locates the bug without logging a full stack for every attempt. */
function summaryWithPlace(error: unknown): string {
  const failure = toJobError(error);
  const call = failure.stack?.split('\n').find((line) => /^\s*at /.test(line) && !/[ (]node:/.test(line));
  return titleOf(failure) + (call === undefined ? '' : `, ${call.trim()}`);
}

/** A logger takes only text, so the error's steps and codes follow its stack. */
function stackOf(error: unknown): string | undefined {
  const failure = toJobError(error);
  const details = detailTexts(failure, (epochMs) => new Date(epochMs).toISOString());
  return failure.stack && [failure.stack, ...details].join('\n');
}
