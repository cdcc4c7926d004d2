/** Validates the arguments of steps. The caller turns the errors into a `StepUsageError`. */
import { types } from 'node:util';
import { InvalidArgumentError, InvalidJobError, type NewJob } from '@holdfast/contract';
import {
  checkInteger,
  checkKeys,
  checkNewJobs,
  checkText,
  type JobShape,
  STORE_LIMITS,
  shapeOfJob,
} from '@holdfast/contract/rules';
import { encodeDrafts, type JobDraft } from '../../flows/producer/draft.js';
import { checkJobOptions, jobWith } from '../../options/job-options.js';
import type { PlainDraft, ReceiveOptions, StepOptions } from '../step.js';
import { STEP_LIMITS } from '../storage/step-records.js';
import type { StepBackend } from './step-backend.js';

const NO_KEYS: ReadonlySet<string> = new Set();
const STEP_OPTIONS = ['maxAttempts', 'backoff', 'timeoutMs'];

export type RetryPolicy = Pick<JobShape, 'maxAttempts' | 'backoff'>;

type RetryOptions = Omit<StepOptions, 'timeoutMs'>;

export interface StepPolicy {
  readonly retries: RetryPolicy | undefined;
  readonly timeoutMs: number | undefined;
  readonly isDefaultTimeout: boolean;
}

export function checkCallback(callback: unknown): void {
  if (typeof callback !== 'function') throw new InvalidArgumentError('callback', callback, 'a function');
}

/** Applies the worker's defaults. `retries` is `undefined` if the step leaves retries to its job. */
export function checkedPolicy(options: StepOptions = {}, defaults?: StepOptions): StepPolicy {
  checkKeys('options', options, STEP_OPTIONS);
  const { maxAttempts = defaults?.maxAttempts, backoff = defaults?.backoff, timeoutMs = defaults?.timeoutMs } = options;
  if (timeoutMs !== undefined && timeoutMs !== null) checkInteger('timeoutMs', timeoutMs, 1, STORE_LIMITS.timeoutMsMax);
  const hasOwnAttempts = defaults !== undefined || maxAttempts !== undefined || backoff !== undefined;
  const retries = hasOwnAttempts ? checkedRetries({ maxAttempts, backoff } as RetryOptions) : undefined;
  return { retries, timeoutMs: timeoutMs ?? undefined, isDefaultTimeout: options.timeoutMs === undefined };
}

/** @throws InvalidArgumentError if the `steps` option of a worker is invalid */
export function checkStepDefaults(steps: StepOptions): void {
  checkKeys('steps', steps, STEP_OPTIONS);
  try {
    checkedPolicy(steps);
  } catch (error) {
    throw error instanceof InvalidArgumentError
      ? new InvalidArgumentError(`steps.${error.argument}`, `steps.${error.message}`)
      : error;
  }
}

function checkedRetries(options: RetryOptions): RetryPolicy {
  if (options.backoff?.kind === 'named')
    throw new InvalidArgumentError('backoff.kind', 'named', "'fixed' or 'exponential'");
  try {
    return shapeOfJob({ queue: 'any', name: 'any', payload: '', ...options });
  } catch (error) {
    throw error instanceof InvalidJobError
      ? new InvalidArgumentError(error.field, `${error.field} ${error.problem}.`)
      : error;
  }
}

export function checkSleep(msOrDate: number | Date): void {
  if (!types.isDate(msOrDate)) checkDuration('The duration', msOrDate);
  else if (Number.isNaN(msOrDate.getTime())) throw new InvalidArgumentError('The end', msOrDate, 'a valid Date');
}

export function checkReceive(options: ReceiveOptions): void {
  checkKeys('options', options, ['messages', 'timeoutMs', 'key']);
  const { messages, timeoutMs, key } = options;
  if (!Array.isArray(messages)) throw new InvalidArgumentError('messages', messages, 'an array of names');
  checkInteger('messages.length', messages.length, 1, STEP_LIMITS.messageNamesMax);
  for (const [index, name] of messages.entries()) checkText(`messages[${index}]`, name, STEP_LIMITS.nameBytesMax);
  checkDuration('timeoutMs', timeoutMs);
  // An undefined key is usually a missing field, and the job would wait on the wrong mailbox.
  if ('key' in options) checkText('key', key as string, STEP_LIMITS.keyBytesMax);
}

/** A negative duration has already passed. */
function checkDuration(argument: string, ms: number): void {
  if (Number.isFinite(ms) && ms <= STORE_LIMITS.delayMsMax) return;
  throw new InvalidArgumentError(argument, ms, 'a number of milliseconds, at most ten years');
}

export async function encodeSpawned(
  drafts: readonly (JobDraft | PlainDraft)[],
  backend: StepBackend,
): Promise<NewJob[]> {
  if (!Array.isArray(drafts)) throw new InvalidArgumentError('jobs', drafts, 'an array');
  checkInteger('jobs.length', drafts.length, 0, STEP_LIMITS.spawnedJobsMax);
  const all = Array.from(drafts, (given: JobDraft | PlainDraft, index) => {
    checkKeys(`jobs[${index}]`, given);
    const draft = 'toJob' in given ? given : toDraft(given, backend);
    checkJobOptions(draft.options, index, NO_KEYS, 'dedupe');
    return draft;
  });
  const jobs = await encodeDrafts(all, (index) => `jobs[${index}]`);
  checkNewJobs(jobs);
  return jobs;
}

function toDraft(
  { queue, name, payload, ...options }: PlainDraft,
  backend: StepBackend,
): Pick<JobDraft, 'options' | 'toJob'> {
  return {
    options,
    toJob: (_index, path) => backend.encodeJob(jobWith({ queue, name, payload: '' }, options), payload, path),
  };
}
