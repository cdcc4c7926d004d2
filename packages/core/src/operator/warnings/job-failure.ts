/** The error of a job, and the cause under which the problems about that error are listed as one. */
import type { JobDetail, JobError, JobRow } from '@holdfast/contract';
import { errorKind, generalStep, maskAddresses } from '@holdfast/contract/internal';
import { FailingJobs } from '../views/failing-jobs.js';
import type { Facts } from './facts.js';
import { errorCause } from './finding.js';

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
  const failing = (await new FailingJobs(facts.store, facts.redacted).among([job])).get(job.id);
  if (failing?.step === undefined)
    return failing || job.state === 'dead' ? { job, error: lastErrorOf(facts, job), cause: causeOf(job) } : undefined;
  const { step, error } = failing;
  return { job, step, error: facts.redaction.stepError(job, error), cause: causeOf(job, error) };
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
