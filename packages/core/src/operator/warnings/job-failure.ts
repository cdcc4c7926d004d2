/** The error of a job, and the cause under which the problems about that error are listed as one. */
import type { JobDetail, JobError, JobRow } from '@holdfast/contract';
import { generalStep, maskAddresses } from '@holdfast/contract/internal';
import { errorKind } from '@holdfast/contract/rules';
import { readProgress } from '../steps/step-progress.js';
import type { Facts } from './facts.js';
import { errorCause } from './finding.js';
import { FAILED } from './stalled-jobs.js';

/** A job that is failing, or has died. */
export interface JobFailure {
  readonly job: JobDetail;
  /** Present if a step is being retried, which uses no attempt of the job. */
  readonly step?: string | undefined;
  /** Redacted. */
  readonly error: JobRow['lastError'];
  readonly cause: string | undefined;
}

/** Does not depend on whether the job waits for its retry or is running it. */
export async function failureOf(facts: Facts, job: JobDetail | undefined): Promise<JobFailure | undefined> {
  if (job === undefined) return undefined;
  const last = job.attemptLog.findLast(({ outcome }) => outcome !== 'running');
  if (job.state === 'dead' || (last && FAILED.includes(last.outcome)))
    return { job, error: lastErrorOf(facts, job), cause: causeOf(job) };
  const { unfinished = [] } = (last && (await readProgress(facts.store, [job])).get(job.id)) ?? {};
  const { name, error } = unfinished.find(({ state, failures }) => failures && state !== 'failed') ?? {};
  return error && { job, step: name, error: facts.redaction.stepError(job, error), cause: causeOf(job, error) };
}

/** @param stepError The error of a step that is being retried, which the job's attempts do not have. */
export function causeOf(job: JobDetail | undefined, stepError?: JobError): string | undefined {
  const error = stepError ?? job?.attemptLog.findLast(({ error }) => error !== undefined)?.error;
  return errorCause(job?.queue, error && errorKind(error).fingerprint);
}

export function lastErrorOf({ redaction }: Facts, job: JobDetail | undefined): JobRow['lastError'] {
  return job && redaction.tryJob(job)?.attemptLog.findLast(({ error }) => error !== undefined)?.error;
}

export function inStep(step: string | undefined): string {
  return step === undefined ? '' : ` in the step ${shownStep(step)}`;
}

/** A name that contains an address is shown as in a group of dead letters. Both forms select the same tally. */
export function shownStep(step: string): string {
  return maskAddresses(step) === step ? step : generalStep(step);
}
