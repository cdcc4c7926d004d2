import type { CommitJob, NewJob, Payload } from '@holdfast/contract';
import {
  BUILT_IN_LEVELS,
  type CheckedDedupe,
  checkEnqueue,
  checkedNewJob,
  DEFAULT_COST,
  metaOfClone,
  payloadBytes,
  STORE_LIMITS,
} from '@holdfast/contract/internal';
import { backoffColumns, backoffOf, payloadColumns, payloadOf } from '../rows/columns.js';
import type { NewJobRow } from '../rows/enqueue-rows.js';
import { factColumns, factsOf } from '../rows/job-facts.js';
import type { JobDetailRow } from '../rows/job-rows.js';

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
  return jobs.map((job, index) => withRow(checkedNewJob(job, index)));
}

/** Like `checkedJobs`, with the fields that only a commit accepts, which `checkedCommit` has validated. */
export function checkedCommitJobs(jobs: readonly CommitJob[]): CheckedJob[] {
  return checkedJobs(jobs).map(({ queue, row }, index) => {
    const { suspended = false, noticeTag = null } = jobs[index]!;
    return { queue, row: { ...row, suspended, notice_tag: noticeTag } };
  });
}

/** The row of a job's clone. It is not validated, because the rules may have changed since the job was stored. */
export function cloneRow(origin: JobDetailRow & Pick<NewJobRow, 'queue_id'>, payload: Payload | undefined): NewJobRow {
  const { queue, name, priority, max_attempts: maxAttempts, queue_id } = origin;
  const { levels = BUILT_IN_LEVELS, meta: originalMeta, runMeta: _, ...extras } = factsOf(origin);
  const meta = metaOfClone(originalMeta);
  const { row } = withRow({
    shape: { queue, name, priority, maxAttempts, backoff: backoffOf(origin) },
    levels,
    payload: payload ?? payloadOf(origin.payload_text, origin.payload_bytes),
    extras: { ...extras, ...(meta && { meta }) },
    group: origin.group_key ?? undefined,
    cost: origin.cost ?? undefined,
  });
  return { ...row, queue_id };
}

type ValidJob = ReturnType<typeof checkedNewJob>;

function withRow(job: Pick<ValidJob, 'shape' | 'levels' | 'payload'> & Partial<ValidJob>): CheckedJob {
  const { shape, levels, payload, delayMs, runAtMs, expiresInMs, extras, dedupe, group, cost } = job;
  const { maxAttempts, backoff } = shape;
  const facts = factColumns({ maxAttempts, backoff, ...extras }, levels, dedupe !== undefined);
  const [payload_text, payload_bytes] = payloadColumns(payload);
  const { backoff_base_ms, backoff_max_ms, backoff_doubles, backoff_jitter, backoff_name } = backoffColumns(backoff);
  // V8 builds an object much more slowly if properties follow a spread.
  const row = {
    queue_id: 0,
    name: shape.name,
    priority: shape.priority,
    max_attempts: maxAttempts,
    backoff_base_ms,
    backoff_max_ms,
    backoff_doubles,
    backoff_jitter,
    backoff_name,
    payload_text,
    payload_bytes,
    payload_size: payloadBytes([payload]),
    delay_ms: delayMs ?? 0,
    starts_at_ms: runAtMs ?? null,
    expires_in_ms: expiresInMs ?? null,
    headers: facts.headers,
    timeout_ms: facts.timeout_ms,
    levels,
    meta: facts.meta,
    options_crc: facts.options_crc,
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
