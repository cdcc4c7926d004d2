import type { CommitJob, NewJob } from '@holdfast/contract';
import {
  type CheckedDedupe,
  checkEnqueue,
  checkedNewJob,
  DEFAULT_COST,
  payloadBytes,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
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
  const { shape, payload, delayMs, runAtMs, expiresInMs, extras, dedupe, group, cost } = checkedNewJob(job, index);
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
    delay_ms: delayMs ?? 0,
    starts_at_ms: runAtMs ?? null,
    expires_in_ms: expiresInMs ?? null,
    headers: extras?.headers === undefined ? null : JSON.stringify(extras.headers),
    timeout_ms: extras?.timeoutMs ?? null,
    dedupe_key: dedupe === undefined ? null : dedupe.key,
    key_for_ms: dedupe === undefined || dedupe.forMs === 0 ? null : dedupe.forMs,
    group_key: group ?? null,
    cost: cost === DEFAULT_COST ? null : (cost ?? null),
    debounce_ms: dedupe?.onConflict === 'debounce' ? (dedupe.delayMsMax ?? STORE_LIMITS.runAtMsMax) : null,
    suspended: false,
    notice_tag: null,
  };
  if (dedupe?.until) return { queue: shape.queue, row: { ...row, key_until: dedupe.until }, dedupe };
  return { queue: shape.queue, row, ...(dedupe === undefined ? {} : { dedupe }) };
}
