import type { JobDetail, JobFlow, JobStore } from '@holdfast/contract';
import { supportsFlows } from '@holdfast/contract/rules';
import { Flows } from '@holdfast/core';
import { unsupported } from '../http/api-error.js';

/** @throws ApiError if the store does not support flows */
export function flowsOf(store: JobStore): Flows {
  if (!supportsFlows(store)) throw unsupported('flows');
  return new Flows({ store });
}

/** Returns `undefined` if the job is in no flow, or if its flow is no longer retained. */
export async function flowOfJob(store: JobStore, job: JobDetail): Promise<JobFlow | undefined> {
  return job.noticeTag === undefined ? undefined : flowsOf(store).ofJob(job);
}
