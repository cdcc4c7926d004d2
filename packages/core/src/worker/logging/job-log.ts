import { type ErrorDetails, type GroupDefaults, HoldfastError, type JobError } from '@holdfast/contract';
import { endReasonText, errorSummary, generalStep } from '@holdfast/contract/internal';
import { cancellationText, detailTexts } from '@holdfast/contract/internal/filter';
import { toJobError } from '../../errors/job-error.js';
import { type StepWait, stepRuns } from '../../steps/step-runs.js';
import type { JobFacts, WorkerEvents } from '../worker-events.js';
import { durationText, type LineLogger, type LogEntry, type RepeatedLine, type RepeatLog } from './repeat-log.js';

export interface JobLogger extends LineLogger {
  debug(line: string): void;
}

type AddListener = <Name extends keyof WorkerEvents>(name: Name, listener: (event: WorkerEvents[Name]) => void) => void;

const ENDS: ReadonlySet<string> = new Set(['dead', 'cancelled', 'expired']);
const RETRYING_STEPS: ReadonlySet<StepWait['kind']> = new Set(['run', 'transaction']);

/** Someone may need the id of each dead job, so deaths are counted only at a higher rate than other lines. */
const OCCASIONAL_DEATHS_MAX = 100;

type NamedJob = Pick<JobFacts, 'id' | 'queue' | 'name'>;
type LineFacts = Pick<RepeatedLine, 'kind' | 'occasionalMax'> & {
  readonly job?: NamedJob | undefined;
  readonly error?: unknown;
};

/** Logs the events of a queue's workers, without payloads. Each line about a job names the queue and the job. */
export class JobLog {
  readonly #scope: string;
  readonly #logger: JobLogger;
  readonly #repeats: RepeatLog;
  readonly #groups: GroupDefaults;

  constructor(queue: string, logger: JobLogger, repeats: RepeatLog, groups: GroupDefaults = {}) {
    this.#groups = groups;
    this.#scope = `the queue "${queue}"`;
    this.#logger = logger;
    this.#repeats = repeats;
  }

  /** Logs the failures of jobs, and why jobs have ended without completing. */
  followFailures(on: AddListener): void {
    on('failed', (event) => {
      this.#write('warn', 'failed attempt', event, () => [retryLine(event) + this.#heldGroup(event.job)]);
    });
    on('stepFailed', (event) => {
      const { job, error, step, retryInMs } = event;
      this.#write('warn', 'step failure', { job, error, kind: generalStep(step) }, () => [
        stepLine(event) + (retryInMs === undefined ? '' : this.#heldGroup(job)),
      ]);
    });
    on('dead', (event) => this.#died(event));
    on('cancelled', ({ job, outsideHandler, ...cancellation }) => {
      this.#write('log', 'cancelled job', { job, kind: cancellation.by }, () => [
        `${outsideHandler ? labelOf(job) : nameOf(job)} ${cancellationText(cancellation)}`,
      ]);
    });
    on('expired', ({ job }) => this.#write('warn', 'expired job', { job }, () => [expiryLine(job)]));
  }

  /** For jobs that have no event, which the store counts by name. */
  expiries(job: NamedJob, count: number): void {
    this.#write('warn', 'expiry report', { job }, () => [
      expiryLine(job) + (count > 1 ? ` So did ${count - 1} more with this name.` : ''),
    ]);
  }

  follow(worker: string, on: AddListener): void {
    this.followFailures(on);
    on('runaway', ({ job, step, timeoutMs }) => {
      this.#write('warn', 'ignored timeout', { job }, () => [
        `${nameOf(job)} timed out after ${timeoutMs} ms, but its ${runawayName(step)} ignores the abort signal and is still running.`,
      ]);
    });
    on('runawayEnded', ({ job, step, durationMs }) => {
      this.#write('log', 'late ending', { job }, () => [
        `${nameOf(job)} had timed out, and its ${runawayName(step)} finally ended after ${Math.round(durationMs)} ms.`,
      ]);
    });
    on('released', (event) => this.#released(event));
    on('leaseLost', ({ job }) => {
      this.#write('warn', 'lost lease', { job }, () => [
        `${nameOf(job)} lost its lease while running and may run twice. Its signal was aborted.`,
      ]);
    });
    on('blocked', ({ blockedMs, job }) => {
      const during = job === undefined ? '' : ` ${nameOf(job)} is running.`;
      this.#write('warn', 'blocked event loop', { job }, () => [
        `The event loop was blocked for at least ${Math.round(blockedMs)} ms.${during}`,
      ]);
    });
    on('stale', ({ job, outcome }) => {
      this.#write('warn', 'discarded outcome', { job }, () => [
        `${nameOf(job)} ended (${outcome}) after its lease had expired. The outcome was discarded, and the job may run again.`,
      ]);
    });
    on('error', (event) => {
      const { job, error, during } = event;
      // Without a job, the lines of one error would be identical.
      const facts = { job, error, kind: during, ...(job === undefined && { occasionalMax: 1 }) };
      this.#write('error', 'worker error', facts, () => errorEntry(worker, event));
    });
  }

  /** Returns the function that logs the errors of an event's hooks. */
  hookErrors(eventName: keyof WorkerEvents | 'unhandled'): (hook: string, error: unknown, event: unknown) => void {
    return (hook, error, event) => {
      const { job } = event as { readonly job?: JobFacts };
      const about = job === undefined ? this.#scope : `job ${job.id} (${job.queue}/${job.name})`;
      const line = `The hook ${hook} failed on the event "${eventName}" of ${about}: ${summaryOf(error)}`;
      // Nothing repeats the work for a job that has ended, such as a refund, so someone needs the id of each.
      if (ENDS.has(eventName)) this.#logger.error(line, stackOf(error));
      else this.#write('error', 'hook failure', { job, error, kind: hook }, () => [line, stackOf(error)]);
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
      this.#write('log', 'rate-limited attempt', { job }, () => [line(`rate limited for ${durationText(delayMs)}`)]);
    } else if (wait === undefined) this.#logger.debug(line(`snoozed for ${durationText(delayMs)}`));
    // The wait for a step's next attempt needs no count, because its failure has one.
    else if (!RETRYING_STEPS.has(wait.kind) || this.#isOccasional('step retry')) {
      this.#logger.debug(waitLine(job, wait));
    }
  }

  #died(event: WorkerEvents['dead']): void {
    const { job, error, outsideHandler } = event;
    const entry = (): LogEntry =>
      outsideHandler ? [outsideDeathLine(event)] : [deathLine(event, this.#stoppedGroup(job)), stackOf(error)];
    // One failure can make thousands of jobs dead without running them.
    if (!outsideHandler && this.#isOccasional('death', OCCASIONAL_DEATHS_MAX)) this.#logger.error(...entry());
    else this.#write('error', 'dead job', { job, error, occasionalMax: outsideHandler ? 10 : 0 }, entry);
  }

  #isOccasional(key: string, countMax?: number): boolean {
    return this.#repeats.isOccasional(this.#scope, this.#logger, key, countMax);
  }

  #write(level: RepeatedLine['level'], noun: string, facts: LineFacts, entry: () => LogEntry): void {
    const { job, kind, occasionalMax } = facts;
    const error = 'error' in facts ? toJobError(facts.error) : undefined;
    const line = { level, noun, kind, subject: job?.name, error, occasionalMax, entry };
    this.#repeats.write(this.#scope, this.#logger, line);
  }
}

/** The log entry for a worker error that does not fail an attempt. */
export function errorEntry(worker: string, { error, during, job }: WorkerEvents['error']): LogEntry {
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

function outsideDeathLine({ job, error, errorDetails }: WorkerEvents['dead']): string {
  const { class: cause, message } = toJobError(error);
  const when = job.attempt === 0 ? 'without having run' : `after attempt ${job.attempt}${because(errorDetails)}`;
  return `${labelOf(job)} is dead ${when}: ${cause}: ${errorSummary(message)}`;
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
