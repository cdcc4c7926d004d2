/** The transitions of jobs that a commit stored suspended. */
import type { Decision, JobError } from '@holdfast/contract';
import { eventFields } from './job-fields.js';
import type { JobTable } from './job-table.js';
import type { Instant, MemoryJob } from './memory-job.js';

/** Applies a validated decision, or skips it if the job is neither waiting for one nor failed. */
export function decide(table: JobTable, decision: Decision, { wallMs }: Instant): void {
  const job = table.find(decision.id);
  if (job === undefined) return;
  if (job.failure !== undefined && (decision.to === 'resume' || decision.to === 'suspend')) revive(table, job, wallMs);
  // A suspended job with a dedupe key is a follower, which only the end of the job before it resumes.
  if (!job.suspended || job.dedupe !== undefined) return;
  if (decision.to === 'resume') resume(table, job, wallMs);
  else if (decision.to === 'fail') fail(table, job, decision.error, wallMs);
  else if (decision.to === 'cancel') table.cancel(job, 'dependency', wallMs);
}

function resume(table: JobTable, job: MemoryJob, wallMs: number): void {
  delete job.suspended;
  job.waits = job.runAtMs > wallMs;
  if (!job.waits) {
    job.state = 'ready';
    job.runAtMs = wallMs;
    job.rankAtMs = table.undelayedRank(wallMs);
  }
  table.record(job, wallMs);
}

function fail(table: JobTable, job: MemoryJob, error: JobError, wallMs: number): void {
  const summary = { class: error.class, message: error.message };
  table.emit({ kind: 'dead', ...eventFields(job), attempt: 0, error: summary });
  job.state = 'dead';
  job.failure = error;
  job.endedNumber = table.nextEndedNumber();
  delete job.suspended;
  delete job.expiresAtMs;
  table.totals.dead++;
  table.record(job, wallMs);
  table.notices.add(job, wallMs, { event: 'dead', error: summary });
  table.notices.addDeath(job, wallMs, error, table.retention.current);
}

/** Suspends a failed job again. Unlike a redriven job, it keeps its position in its group. */
function revive(table: JobTable, job: MemoryJob, wallMs: number): void {
  table.emit({ kind: 'redriven', ...eventFields(job) });
  job.state = 'scheduled';
  job.suspended = true;
  delete job.failure;
  delete job.endedNumber;
  table.record(job, wallMs);
  table.notices.add(job, wallMs, { event: 'revived' });
}
