/** Validates the arguments of steps. The caller turns the errors into a `StepUsageError`. */
import { types } from 'node:util';
import { InvalidArgumentError, type NewJob } from '@holdfast/contract';
import {
  checkInteger,
  checkNewJobs,
  checkObject,
  checkOptions,
  checkText,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { durationMs } from '@holdfast/contract/internal/filter';
import { encodeDrafts, type JobDraft } from '../../flows/producer/draft.js';
import { checkJobOptions, jobWith } from '../../job-options/job-options.js';
import type { PlainDraft, ReceiveOptions } from '../step.js';
import { STEP_LIMITS } from '../storage/step-records.js';
import type { StepBackend } from './step-backend.js';

const NO_KEYS: ReadonlySet<string> = new Set();

export function checkCallback(callback: unknown): void {
  if (typeof callback !== 'function') throw new InvalidArgumentError('callback', callback, 'a function');
}

/** Returns a duration in milliseconds, or the end. */
export function checkedSleep(given: number | string | Date): number | Date {
  if (types.isDate(given)) {
    if (Number.isNaN(given.getTime())) throw new InvalidArgumentError('The end', given, 'a valid Date');
    return given;
  }
  // The filter language ignores case, and would take a month ('1M') for a minute.
  const ms = typeof given === 'string' ? durationMs(given.replaceAll(/M\b/g, 'month')) : given;
  if (ms === undefined)
    throw new InvalidArgumentError('The duration', given, "milliseconds, or text with s, m, h, d or w, such as '14d'");
  checkDuration('The duration', ms);
  return ms;
}

export function checkReceive(options: ReceiveOptions): void {
  checkOptions('options', options, ['messages', 'timeoutMs', 'key']);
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
    checkObject(`jobs[${index}]`, given);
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
