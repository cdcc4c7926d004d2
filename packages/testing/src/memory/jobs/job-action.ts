import type { ActionOrigin, JobEnding, OperatorAction } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/rules';
import { eventFields } from './job-fields.js';
import type { JobTable } from './job-table.js';
import { ack, endAttempt, lease } from './leasing.js';
import type { Instant, LiveJob, MemoryJob } from './memory-job.js';

/** An operator action on a job. */
export type JobAction =
  | { readonly kind: 'redrive' | 'cancel' | 'remove' | 'runNow' }
  | { readonly kind: 'reschedule'; readonly runAtMs: number }
  | { readonly kind: 'reprioritise'; readonly priority: number }
  | { readonly kind: 'transfer'; readonly queue: string }
  | { readonly kind: 'end'; readonly ending: JobEnding };

/** Applies an operator action. The caller has checked that the job's state allows it. */
export function act(table: JobTable, job: MemoryJob, action: JobAction, by: ActionOrigin, instant: Instant): void {
  const { kind } = action;
  const { wallMs } = instant;
  if (kind === 'end') {
    end(table, job, action.ending, by, instant);
    return;
  }
  if (kind === 'remove') {
    table.keys.free(job);
    table.emit({ kind: 'removed', ...eventFields(job) });
    if (job.endedNumber === undefined) table.notices.add(job, wallMs, { event: 'removed' });
    table.delete(job);
    return;
  }
  const { actor, reason } = by;
  const changes = changesBy(job, action);
  job.acts.push({ act: kind, atMs: wallMs, actor, ...(reason === undefined ? {} : { reason }), ...changes });
  if (kind === 'redrive') redrive(table, job, wallMs);
  else if (kind === 'runNow') reschedule(table, job, wallMs, wallMs);
  else if (kind === 'reschedule') reschedule(table, job, action.runAtMs, wallMs);
  else if (kind === 'reprioritise') job.shape = { ...job.shape, priority: action.priority };
  else if (kind === 'transfer') transfer(table, job, action.queue);
  else table.cancel(job, 'operator', wallMs);
}

function end(table: JobTable, job: MemoryJob, ending: JobEnding, by: ActionOrigin, instant: Instant): void {
  if (job.state !== 'ready') act(table, job, { kind: job.state === 'dead' ? 'redrive' : 'runNow' }, by, instant);
  if (ending.state === 'cancelled') {
    act(table, job, { kind: 'cancel' }, by, instant);
    return;
  }
  const { id, token } = lease(table, job, { worker: by.actor, leaseMs: STORE_LIMITS.leaseMsMin }, instant);
  if (ending.state === 'dead') endAttempt(table, job as LiveJob, 'failed', ending.errors[id]!, 'dead', instant);
  else ack(table, [{ id, token }], instant);
}

/** The action-specific fields to record in the job's history. */
function changesBy(
  { shape }: MemoryJob,
  action: JobAction,
): Pick<OperatorAction, 'priority' | 'fromQueue' | 'toQueue'> {
  if (action.kind === 'reprioritise') return { priority: action.priority };
  return action.kind === 'transfer' ? { fromQueue: shape.queue, toQueue: action.queue } : {};
}

/** The job gets a new rank, so that a large redrive does not delay jobs enqueued in the meantime. */
function redrive(table: JobTable, job: MemoryJob, wallMs: number): void {
  table.emit({ kind: 'redriven', ...eventFields(job) });
  const { ordered, onDead } = table.settings.groupDefaults(job.shape.queue);
  // A job with a tag keeps its position, because later jobs may depend on it.
  if (ordered && onDead === 'continue' && job.noticeTag === undefined) moveToBack(table, job);
  job.state = 'ready';
  delete job.endedNumber;
  if (job.isDebounced) job.holdsKey = true;
  job.attempts = 0;
  delete job.runMeta;
  job.runAtMs = wallMs;
  job.rankAtMs = table.undelayedRank(wallMs);
  job.waits = false;
  table.record(job, wallMs);
  table.notices.add(job, wallMs, { event: 'revived' });
}

/** Moves an unfinished or dead job to the back of its group, and skips any other. */
export function moveToBack(table: JobTable, job: MemoryJob | undefined): void {
  if (job?.group !== undefined && job.state !== 'completed' && job.state !== 'cancelled')
    job.position = table.nextNumber();
}

/** A job that becomes ready is ranked as if enqueued now, unless its rank is already earlier. */
function reschedule(table: JobTable, job: MemoryJob, runAtMs: number, wallMs: number): void {
  job.waits = runAtMs > wallMs;
  job.state = job.waits ? 'scheduled' : 'ready';
  job.runAtMs = Math.max(runAtMs, wallMs);
  job.rankAtMs = job.waits ? runAtMs : Math.min(job.rankAtMs, table.undelayedRank(wallMs));
  table.record(job, wallMs);
}

/** Dedupe keys are scoped to a queue, so the job releases its key. */
function transfer(table: JobTable, job: MemoryJob, queue: string): void {
  table.keys.free(job);
  delete job.mark;
  job.shape = { ...job.shape, queue };
  job.changeNumber = ++table.changes;
  table.throughputOf(queue);
}
