import { type Job, type JobContext } from '@holdfast/core';
import { type ArgumentsHost } from '@nestjs/common';

/** What `ArgumentsHost.getType()` returns in guards, interceptors, pipes and filters on a job handler. */
export const HOLDFAST_CONTEXT = 'holdfast';

export interface JobArguments {
  readonly job: Job;
  readonly context: JobContext;
}

/** Returns the job and its context in a guard, interceptor or filter, or `undefined` outside a job. */
export function jobArguments(host: ArgumentsHost): JobArguments | undefined {
  if (host.getType<string>() !== HOLDFAST_CONTEXT) return undefined;
  const [job, context] = host.getArgs<[Job, JobContext]>();
  return { job, context };
}
