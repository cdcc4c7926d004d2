import type { CommitJob, NewJob } from '@holdfast/contract';
import {
  type CheckedDedupe,
  checkEnqueue,
  checkExpiry,
  checkedDedupe,
  checkedExtras,
  checkedShape,
  checkGroupAndCost,
  checkJobObject,
  checkPayload,
  checkStart,
  DEFAULT_BACKOFF,
  DEFAULT_COST,
  DEFAULT_MAX_ATTEMPTS,
  DEFAULT_PRIORITY,
  payloadBytes,
  STORE_LIMITS,
} from '@holdfast/contract/rules';
import { backoffColumns, payloadColumns } from '../rows/columns.js';
import type { NewJobRow } from '../rows/enqueue-rows.js';

/** A validated copy of a job, with defaults applied. */
export interface CheckedJob {
  readonly queue: string;
  readonly dedupe?: CheckedDedupe;
  /** `queue_id` is filled in later, in place, to avoid allocating a second row per job. */
  readonly row: Omit<NewJobRow, 'queue_id'> & { queue_id: number };
}

/** @throws InvalidArgumentError, InvalidJobError if any job is invalid */
export function checkedJobs(jobs: readonly NewJob[]): CheckedJob[] {
  checkEnqueue(jobs);
  return jobs.map(checkedJob);
}

/** Like `checkedJobs`, with the fields that only a commit accepts, which `checkedCommit` has validated. */
export function checkedCommitJobs(jobs: readonly CommitJob[]): CheckedJob[] {
  return checkedJobs(jobs).map(({ queue, row }, index) => {
    const { suspended = false, noticeTag = null } = jobs[index]!;
    return { queue, row: { ...row, suspended, notice_tag: noticeTag } };
  });
}

function checkedJob(job: NewJob, index: number): CheckedJob {
  checkJobObject(job, index);
  const { delayMs, runAtMs, expiresInMs, payload } = job;
  const shape = checkedShape(
    {
      queue: job.queue,
      name: job.name,
      priority: job.priority ?? DEFAULT_PRIORITY,
      maxAttempts: job.maxAttempts === undefined ? DEFAULT_MAX_ATTEMPTS : job.maxAttempts,
      backoff: job.backoff ?? DEFAULT_BACKOFF,
    },
    index,
  );
  checkPayload(payload, index);
  checkStart(delayMs, runAtMs, index);
  if (expiresInMs !== undefined) checkExpiry(expiresInMs, delayMs, index);
  const extras = checkedExtras(job, index);
  checkGroupAndCost(job, index);
  const dedupe = job.dedupe === undefined ? undefined : checkedDedupe(job.dedupe, index);
  const [payload_text, payload_bytes] = payloadColumns(payload);
  const row = {
    queue_id: 0,
    name: shape.name,
    priority: shape.priority,
    max_attempts: shape.maxAttempts,
    ...backoffColumns(shape.backoff),
    payload_text,
    payload_bytes,
    payload_size: payloadBytes([payload]),
    delay_ms: Math.ceil(delayMs ?? 0),
    starts_at_ms: runAtMs === undefined ? null : Math.ceil(runAtMs),
    expires_in_ms: expiresInMs === undefined ? null : Math.ceil(expiresInMs),
    headers: extras?.headers === undefined ? null : JSON.stringify(extras.headers),
    timeout_ms: extras?.timeoutMs ?? null,
    dedupe_key: dedupe === undefined ? null : dedupe.key,
    key_for_ms: dedupe === undefined || dedupe.forMs === 0 ? null : dedupe.forMs,
    group_key: job.group ?? null,
    cost: job.cost === DEFAULT_COST ? null : (job.cost ?? null),
    debounce_ms: dedupe?.onConflict === 'debounce' ? (dedupe.delayMsMax ?? STORE_LIMITS.runAtMsMax) : null,
    suspended: false,
    notice_tag: null,
  };
  if (dedupe?.until) return { queue: shape.queue, row: { ...row, key_until: dedupe.until }, dedupe };
  return { queue: shape.queue, row, ...(dedupe === undefined ? {} : { dedupe }) };
}
