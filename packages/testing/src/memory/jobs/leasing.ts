/** The transitions that begin, extend and end leases. Arguments must already be validated. */

import type {
  AckItem,
  Attempt,
  AttemptOutcome,
  FailItem,
  JobError,
  JobMark,
  LeasedJob,
  LeaseRef,
  ReleaseItem,
  SettleResult,
} from '@holdfast/contract';
import { isGatewayClient } from '@holdfast/contract/internal';
import {
  attemptLimitOf,
  backoffMs,
  type CheckedClaim,
  type CheckedNote,
  LineAllowance,
  levelsField,
  ofLastAttempt,
} from '@holdfast/contract/rules';
import { copyOf } from '../queries/job-rows.js';
import { applyCorrection } from './enqueueing.js';
import { eventFields } from './job-fields.js';
import type { JobTable } from './job-table.js';
import { type Instant, isLeased, type LiveJob, type MemoryJob } from './memory-job.js';

/** The outcome of a failed attempt. */
type Ending = Extract<AttemptOutcome, 'failed' | 'leaseExpired' | 'processEnded'>;

/** What follows a failed attempt, other than cancellation. */
type Retried = Exclude<FailItem['then'], 'cancel'>;

export function lease(
  table: JobTable,
  job: MemoryJob,
  { worker, leaseMs }: Pick<CheckedClaim, 'worker' | 'leaseMs'>,
  instant: Instant,
): LeasedJob {
  const { wallMs, monotonicMs } = instant;
  const { id, payload, enqueuedAtMs, extras, group, noticeTag } = job;
  const { queue, name, priority, maxAttempts, backoff } = job.shape;
  const token = table.nextToken();
  const crashes = crashesOf(job);
  const attempt = ++job.attempts;
  job.state = 'leased';
  delete job.expiresAtMs;
  delete job.debouncedSinceMs;
  job.lease = { worker, token, leasedAtMs: wallMs, leaseMs, deadlineMs: monotonicMs + leaseMs, extensions: 0 };
  job.attemptLog.push({ attempt, worker, startedAtMs: wallMs, outcome: 'running' });
  table.record(job, wallMs);
  table.totals.claimed++;
  return {
    id,
    token,
    queue,
    name,
    payload: copyOf(payload),
    priority,
    attempt,
    maxAttempts,
    enqueuedAtMs,
    leaseMs,
    ...(crashes === 0 ? {} : { crashes }),
    ...(backoff.name === undefined ? {} : { backoffName: backoff.name }),
    ...(group === undefined ? {} : { group }),
    ...(noticeTag === undefined ? {} : { noticeTag }),
    ...structuredClone(extras),
    ...levelsField(job.levels),
    ...(job.runMeta && { runMeta: structuredClone(job.runMeta) }),
  };
}

/** See `LeasedJob.crashes`. */
function crashesOf({ attemptLog, attempts }: MemoryJob): number {
  const counted = attemptLog.filter(({ outcome }) => outcome !== 'released');
  return Math.min(attempts, counted.length - 1 - counted.findLastIndex(({ outcome }) => outcome === 'failed'));
}

/** Results reflect the state before the call, so an item that appears twice is `ok` both times. */
export function ack(table: JobTable, items: readonly AckItem[], { wallMs }: Instant): SettleResult[] {
  const isRepeat = ({ id, token }: LeaseRef) => table.find(id)?.completedBy === token;
  const results = items.map((item) => (isRepeat(item) ? 'ok' : settle(table, item, () => {})));
  for (const item of items) settle(table, item, (job) => complete(table, job, item, wallMs));
  return results;
}

export function fail(table: JobTable, { error, then, ...ref }: FailItem, instant: Instant): SettleResult {
  return settle(table, ref, (job) => {
    if (then === 'cancel') table.cancel(job, 'handler', instant.wallMs, error);
    else endAttempt(table, job, 'failed', error, then, instant);
  });
}

export function release(table: JobTable, item: ReleaseItem, { wallMs }: Instant): SettleResult {
  const { delayMs = 0, hold } = item;
  return settle(table, item, (job) => {
    const { correction } = job.lease;
    job.attempts--;
    job.runAtMs = wallMs + delayMs;
    job.waits = delayMs > 0;
    job.state = job.waits ? 'scheduled' : 'ready';
    table.endLease(job, 'released', wallMs);
    if (hold !== undefined)
      table.usage.hold(table.settings.scopeToHold(job, hold.limiter), wallMs, wallMs + hold.forMs);
    applyCorrection(table, job, correction, wallMs);
  });
}

/** Call before the lease ends. */
export function returnStart(table: JobTable, ref: LeaseRef): void {
  settle(table, ref, (job) => {
    for (const scope of table.settings.scopesOf(job)) table.usage.removeStart(scope, job.cost, job.lease.leasedAtMs);
  });
}

export function extend(table: JobTable, ref: LeaseRef, leaseMs: number, { monotonicMs }: Instant): SettleResult {
  return settle(table, ref, (job) => {
    job.lease.leaseMs = leaseMs;
    job.lease.deadlineMs = monotonicMs + leaseMs;
    job.lease.extensions++;
  });
}

export function note(table: JobTable, ref: LeaseRef, checked: CheckedNote): SettleResult {
  return settle(table, ref, (job) => {
    job.attemptLog = withNote(job.attemptLog, checked);
    if (checked.runMeta === undefined) return;
    if (Object.keys(checked.runMeta).length === 0) delete job.runMeta;
    else job.runMeta = checked.runMeta;
  });
}

export function mark(table: JobTable, { state, ...ref }: JobMark): void {
  settle(table, ref, (job) => {
    if (job.holdsKey || job.group !== undefined) job.mark = state;
    if (state === 'working') job.lease.correction = undefined;
  });
}

/** Ends a failed attempt. The job is scheduled for a retry or becomes dead. */
export function endAttempt(
  table: JobTable,
  job: LiveJob,
  ending: Ending,
  given: JobError,
  then: Retried,
  { wallMs }: Instant,
): void {
  const { backoff, queue } = job.shape;
  const maxAttempts = attemptLimitOf(job.shape.maxAttempts, job.runMeta);
  const { correction } = job.lease;
  if (ending !== 'failed' && job.holdsKey && isGatewayClient(job.lease.worker)) job.mark = 'waiting';
  table.totals.failed++;
  table.throughputOf(queue).count('failed', wallMs);
  const isDead = then === 'dead' || (maxAttempts !== null && job.attempts >= maxAttempts);
  const error = isDead && ending !== 'failed' ? ofLastAttempt(given) : given;
  const { class: name, message } = error;
  const kind = isDead ? 'dead' : 'retried';
  table.emit({ kind, ...eventFields(job), attempt: job.attempts, error: { class: name, message } });
  if (isDead) {
    job.state = 'dead';
    if (!job.isDebounced || job.mark !== 'working') delete job.mark;
    job.endedNumber = table.nextEndedNumber();
    table.keys.died(job);
    table.totals.dead++;
    table.notices.add(job, wallMs, { event: 'dead', error });
    if (ending !== 'failed') table.notices.addDeath(job, wallMs, error, table.retention.current);
  } else {
    const delayMs = typeof then === 'object' ? then.retryInMs : backoffMs(backoff, job.attempts, table.random);
    job.state = 'scheduled';
    job.runAtMs = wallMs + delayMs;
    job.waits = true;
  }
  table.endLease(job, ending, wallMs, error);
  applyCorrection(table, job, correction, wallMs);
}

function complete(table: JobTable, job: LiveJob, { result, resultLost }: AckItem, atMs: number): void {
  table.emit({ kind: 'completed', ...eventFields(job) });
  job.completedBy = job.lease.token;
  if (result !== undefined) job.result = copyOf(result);
  if (resultLost) job.resultLost = true;
  job.state = 'completed';
  delete job.mark;
  table.keys.completed(job, atMs);
  table.endLease(job, 'completed', atMs);
  table.totals.completed++;
  table.throughputOf(job.shape.queue).count('completed', atMs);
  table.notices.add(job, atMs, {
    event: 'completed',
    ...(result === undefined ? {} : { result }),
    ...(resultLost && { resultLost }),
  });
  table.forgetOldest(job);
}

/** Calls `apply` only if the token is that of the job's active lease. */
function settle(table: JobTable, { id, token }: LeaseRef, apply: (job: LiveJob) => void): SettleResult {
  const job = table.find(id);
  if (job === undefined) return 'missing';
  if (job.state === 'cancelled') return 'cancelled';
  if (!isLeased(job) || job.lease.token !== token) return 'stale';
  apply(job);
  return 'ok';
}

/** Adds a note to the last attempt, then trims the log lines of all attempts to the job's shared limit. */
function withNote(attempts: readonly Attempt[], { progress, lines, droppedLines }: CheckedNote): Attempt[] {
  const allowance = new LineAllowance();
  const last = attempts.length - 1;
  return attempts
    .map((attempt, index) => {
      if (index !== last) return attempt;
      const allLines = [...(attempt.lines ?? []), ...lines];
      const dropped = (attempt.droppedLines ?? 0) + droppedLines;
      const shown = progress === undefined ? {} : { progress };
      return { ...attempt, ...shown, lines: allLines, droppedLines: dropped };
    })
    .toReversed()
    .map((attempt) => trimLines(attempt, allowance))
    .toReversed();
}

function trimLines({ lines = [], droppedLines = 0, ...attempt }: Attempt, allowance: LineAllowance): Attempt {
  const kept = allowance.take(lines);
  const dropped = droppedLines + lines.length - kept.length;
  return {
    ...attempt,
    ...(kept.length === 0 ? {} : { lines: kept }),
    ...(dropped === 0 ? {} : { droppedLines: dropped }),
  };
}
