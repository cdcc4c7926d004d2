import type { JobDetail, NewJob } from '@holdfast/contract';

/** A job that is not stored, for passing a schedule's payload or an empty group's key to the `redact` function. */
export function exampleJob(job: NewJob, atMs: number): JobDetail {
  const { queue, name, payload, headers, group, priority = 0, maxAttempts = null } = job;
  return {
    ...{ id: '', queue, name, state: 'scheduled', priority, attempts: 0, maxAttempts, attemptLog: [], acts: [] },
    ...{ enqueuedAtMs: atMs, runAtMs: atMs, updatedAtMs: atMs },
    ...{ payload, payloadBytes: Buffer.byteLength(payload) },
    ...(headers === undefined ? {} : { headers }),
    ...(group === undefined ? {} : { group }),
  };
}
