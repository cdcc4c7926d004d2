import type { OperatorAction } from '@holdfast/contract';
import { BUILT_IN_LEVELS, errorKind, payloadBytes, UNTIL_DELETED_MS } from '@holdfast/contract/internal';
import type { ExportedAttempt, ExportedJob } from '@holdfast/contract/moving';
import { backoffColumns, payloadColumns, resultColumns } from '../rows/columns.js';
import { DEBOUNCED } from '../rows/debounced.js';
import { storedErrorColumns } from '../rows/error-columns.js';
import { attemptsSinceMs, factColumns, runMetaColumns } from '../rows/job-facts.js';
import { withMark } from '../rows/marks.js';
import { NO_ATTEMPT, startColumns } from '../rows/suspension.js';
import { correctionRows } from './correction-transfer.js';
import type { TableName, TableRow } from './movable-rows.js';

export type RowsByTable = Partial<Record<TableName, TableRow[]>>;

/**
 * Appends the table rows of one job to `rows`.
 * @param atMs the deadline that an imported lease gets
 */
export function addJobRows(
  rows: RowsByTable,
  job: ExportedJob,
  queueId: (queue: string) => number,
  atMs: number,
): void {
  const add = (table: TableName, ...added: TableRow[]) => {
    rows[table] ??= [];
    rows[table].push(...added);
  };
  const queue_id = queueId(job.queue);
  add('job', jobRow(job, queue_id));
  if (job.end === undefined) {
    const table = job.state === 'leased' ? 'lease' : job.state === 'ready' ? 'ready' : 'scheduled';
    add(table, { ...liveRow(job, queue_id), ...(table === 'lease' ? leaseRow(job, atMs) : waitingRow(job)) });
  } else {
    add('ended', endedRow(job, queue_id));
  }
  add('attempt', ...endedAttempts(job).map((attempt) => attemptRow(job.number, attempt)));
  add('note', ...job.attemptLog.flatMap((attempt) => noteRow(job.number, attempt)));
  add('act', ...job.acts.map((action) => actionRow(job.number, action, queueId)));
  add('key_check', ...correctionRows(job, queue_id));
  const { key, takenUntilMs } = job.dedupe ?? {};
  if (key === undefined || takenUntilMs === undefined) return;
  add(isKeyHolder(job) ? 'key_holder' : 'key_window', {
    number: job.number,
    queue_id,
    key,
    until_ms: takenUntilMs,
  });
}

function isKeyHolder({ end, dedupe }: ExportedJob): boolean {
  return end === undefined && dedupe?.takenUntilMs !== undefined && dedupe.takenUntilMs !== UNTIL_DELETED_MS;
}

/** The fingerprint of a dead job's last error. */
export function deadGroupOf(job: ExportedJob) {
  if (job.state !== 'dead') return undefined;
  const { error } = endedAttempts(job).at(-1) ?? {};
  return error === undefined ? undefined : errorKind(error);
}

function jobRow(job: ExportedJob, queue_id: number): TableRow {
  const { backoff, payload } = job;
  const [payload_text, payload_bytes] = payloadColumns(payload);
  return {
    number: job.number,
    queue_id,
    name: job.name,
    ...backoffColumns(backoff),
    payload_text,
    payload_bytes,
    payload_size: payloadBytes([payload]),
    ...factColumns(job, job.levels ?? BUILT_IN_LEVELS, job.dedupe !== undefined),
    meta_of_ms: job.enqueuedAtMs,
    ...runMetaColumns(job.runMeta),
    run_meta_of_ms: job.runMeta === undefined ? null : attemptsSinceMs(job.enqueuedAtMs, job.acts),
    dedupe_key: job.dedupe?.key ?? null,
    enqueued_at_ms: job.enqueuedAtMs,
    cloned_from: job.dedupe?.isDebounced ? DEBOUNCED : (job.clonedFrom ?? null),
  };
}

function liveRow(job: ExportedJob, queue_id: number): TableRow {
  return {
    number: job.number,
    queue_id,
    name: job.name,
    priority: job.priority,
    rank_ms: job.rankAtMs ?? job.runAtMs,
    attempts: job.attempts,
    run_at_ms: job.runAtMs,
    keyed: isKeyHolder(job),
    ...commonColumns(job),
  };
}

/** The optional columns that all state tables have. */
function commonColumns({ number, mark, group, groupPosition, cost, noticeTag }: ExportedJob): TableRow {
  return {
    group_key: group ?? null,
    group_position: mark ? withMark(groupPosition ?? number, mark) : (groupPosition ?? null),
    cost: cost ?? null,
    notice_tag: noticeTag ?? null,
  };
}

function waitingRow({ state, suspended, runAtMs, updatedAtMs, expiresAtMs, dedupe }: ExportedJob): TableRow {
  return {
    updated_at_ms: updatedAtMs,
    expires_at_ms: expiresAtMs ?? null,
    debounced_since_ms: dedupe?.debouncedSinceMs ?? null,
    ...(state === 'scheduled' ? startColumns(runAtMs, suspended === true) : {}),
  };
}

/** The lease expires at once, because its worker has stopped. */
function leaseRow({ lease }: ExportedJob, atMs: number): TableRow {
  return {
    token: lease?.token ?? 0,
    worker: lease?.worker ?? '',
    leased_at_ms: lease?.leasedAtMs ?? 0,
    lease_ms: lease?.leaseMs ?? 0,
    deadline_ms: atMs,
  };
}

function endedRow(job: ExportedJob, queue_id: number): TableRow {
  const { end, state } = job;
  const last = state === 'completed' ? job.attemptLog.at(-1) : undefined;
  return {
    number: job.number,
    queue_id,
    name: job.name,
    priority: job.priority,
    attempts: job.attempts,
    run_at_ms: job.runAtMs,
    ...commonColumns(job),
    state,
    ended_at_ms: job.updatedAtMs,
    end_number: end?.order ?? 0,
    ...resultColumns(end ?? {}),
    token: end?.token ?? null,
    worker: last?.worker ?? null,
    leased_at_ms: last?.startedAtMs ?? null,
    cancel_cause: end?.cancelCause ?? null,
    error_kind: deadGroupOf(job)?.fingerprint ?? null,
  };
}

/** The rows of `attempt`. A running or completing attempt is stored in the `lease` or `ended` row instead. */
function endedAttempts({ state, attemptLog, end, updatedAtMs }: ExportedJob): readonly ExportedAttempt[] {
  if (end?.error !== undefined) {
    const { error } = end;
    return [{ token: NO_ATTEMPT, attempt: NO_ATTEMPT, worker: '', startedAtMs: updatedAtMs, outcome: 'failed', error }];
  }
  return state === 'leased' || state === 'completed' ? attemptLog.slice(0, -1) : attemptLog;
}

function attemptRow(number: number, { error, ...attempt }: ExportedAttempt): TableRow {
  return {
    number,
    token: attempt.token,
    attempt: attempt.attempt,
    worker: attempt.worker,
    started_at_ms: attempt.startedAtMs,
    ended_at_ms: attempt.endedAtMs ?? attempt.startedAtMs,
    outcome: attempt.outcome,
    ...storedErrorColumns(error),
  };
}

function noteRow(number: number, { token, progress, lines, droppedLines }: ExportedAttempt): TableRow[] {
  if (progress === undefined && lines === undefined && droppedLines === undefined) return [];
  const note = { progress: progress ?? null, lines: JSON.stringify(lines ?? []), dropped_lines: droppedLines ?? 0 };
  return [{ number, token, ...note }];
}

function actionRow(number: number, action: OperatorAction, queueId: (queue: string) => number): TableRow {
  return {
    number,
    act: action.act,
    at_ms: action.atMs,
    actor: action.actor,
    reason: action.reason ?? null,
    priority: action.priority ?? null,
    from_queue_id: action.fromQueue === undefined ? null : queueId(action.fromQueue),
    to_queue_id: action.toQueue === undefined ? null : queueId(action.toQueue),
  };
}
