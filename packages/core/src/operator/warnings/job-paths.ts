/** The links to the Jobs page. An operator may select every job on it, so each lists only the jobs of its problem. */
import type { Alert, JobId, JobState } from '@holdfast/contract';
import { generalStep, maskAddresses } from '@holdfast/contract/internal';
import { filterToken } from '@holdfast/contract/internal/filter';
import { pagePath } from './phrases.js';

export const FAILURE_KINDS: readonly Alert['kind'][] = ['failureRate', 'failingSteps', 'failingJobs'];

export interface LinkedJobs {
  readonly state: Exclude<JobState, 'scheduled'> | 'retrying';
  readonly queue?: string | undefined;
  readonly name?: string | undefined;
  readonly step?: string | undefined;
  readonly fingerprint?: string;
  readonly worker?: string;
  /** Omits the jobs that entered the state before this time. */
  readonly sinceMs?: number | undefined;
  /** The example, whose panel opens beside the list. */
  readonly job?: JobId | undefined;
}

export function jobsPath({ queue, state, job, name, step, fingerprint, worker, sinceMs }: LinkedJobs): string {
  const terms = [
    fingerprint && `cause:${fingerprint}`,
    step && isSelectable(step) && filterToken('step', step),
    worker && filterToken('worker', worker),
    sinceMs !== undefined && `changed:${new Date(Math.max(0, sinceMs)).toISOString().slice(0, 19)}Z..`,
  ];
  return pagePath('/jobs', { queue, state, job, name, q: terms.filter(Boolean).join(' ') });
}

/** Opens one job, and lists no other. */
export function jobPath(id: JobId): string {
  return pagePath('/jobs', { job: id, q: `id:${id}` });
}

/** Up to 0.4.0, an alert linked to all jobs of its queue in the state of its example, including those due next week. */
export function currentPath({ kind, path, queue, jobName: name, step }: Alert): string | undefined {
  const [, state, job] = /^\/jobs\?queue=[^&]*&state=(scheduled|ready|leased)&job=([^&]+)$/.exec(path ?? '') ?? [];
  if (job === undefined) return path;
  if (FAILURE_KINDS.includes(kind)) return jobsPath({ state: 'retrying', queue, name, step, job });
  return state === 'ready' && kind !== 'snoozingJobs' ? path : jobPath(job);
}

/** A name such as `page-1` stands for all steps like it, which no filter selects. An address must not leak. */
export function isSelectable(step: string): boolean {
  return generalStep(step) === step && maskAddresses(step) === step && !/<\w+>|\[redacted]/.test(step);
}
