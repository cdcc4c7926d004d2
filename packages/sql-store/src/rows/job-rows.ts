import type {
  Attempt,
  JobDetail,
  JobRow,
  JobState,
  LeaseExpiry,
  LeaseRow,
  OperatorAction,
  Retention,
} from '@holdfast/contract';
import {
  backoffDetail,
  boundsOf,
  errorSummary,
  isFlowMemberTag,
  keptUntilMs,
  retentionOf,
} from '@holdfast/contract/internal';
import { type BackoffColumns, backoffOf, payloadOf, type ResultColumns, resultIn } from './columns.js';
import { clonedFromOf } from './debounced.js';
import { errorIn, type StoredErrorColumns } from './error-columns.js';
import { type FactColumns, factsOf } from './job-facts.js';
import { type JobIds, NO_MATCH, tokenText } from './job-ids.js';
import { type AttemptNoteRow, noteFields } from './note-rows.js';
import { isSuspended, NO_ATTEMPT, runAtOf, type SuspensionColumns } from './suspension.js';

export interface StoredJobRow extends SuspensionColumns {
  readonly number: number;
  readonly queue: string;
  readonly name: string;
  readonly state: JobState;
  readonly group_key?: string | null;
  readonly notice_tag?: string | null;
  readonly priority: number;
  readonly attempts: number;
  /** See `attemptLimitSql`. */
  readonly attempt_limit: number | null;
  readonly enqueued_at_ms: number;
  readonly run_at_ms: number;
  readonly updated_at_ms: number;
  readonly payload_size: number;
  readonly expires_at_ms: number | null;
  readonly token: number | null;
  readonly worker: string | null;
  readonly leased_at_ms: number | null;
  readonly lease_ms: number | null;
  readonly remaining_ms: number | null;
  readonly error_class: string | null;
  readonly error_message: string | null;
}

export interface AttemptRow extends StoredErrorColumns {
  readonly token: number;
  readonly attempt: number;
  readonly worker: string;
  readonly started_at_ms: number;
  readonly ended_at_ms: number;
  readonly outcome: Attempt['outcome'];
}

export interface ActionRow {
  readonly act: OperatorAction['act'];
  readonly at_ms: number;
  readonly actor: string;
  readonly reason: string | null;
  readonly priority: number | null;
  /** Set for a transfer. */
  readonly from_queue?: string | null;
  readonly to_queue?: string | null;
}

export interface ContentRow extends Pick<StoredJobRow, 'number' | 'updated_at_ms'>, FactColumns {
  readonly payload_text: string | null;
  readonly payload_bytes: Uint8Array | null;
}

export interface JobDetailRow extends StoredJobRow, ContentRow, BackoffColumns {
  readonly dedupe_key: string | null;
  readonly cost?: number | null;
  /** For a follower: the latest earlier holder of its key. */
  readonly follows?: number | null;
  readonly cloned_from: number | null;
  readonly result_text: string | null;
  readonly result_bytes: Uint8Array | null;
  readonly result_size: number | null;
  readonly cancel_cause: JobDetail['cancelCause'] | null;
  readonly acked_worker: string | null;
  readonly acked_leased_at_ms: number | null;
  readonly acked_token: number | null;
  readonly attempt_log: readonly AttemptRow[] | null;
  readonly notes: readonly AttemptNoteRow[] | null;
  readonly acts: readonly ActionRow[] | null;
}

export interface StoredLeaseRow {
  readonly number: number;
  readonly queue: string;
  readonly name: string;
  readonly worker: string;
  readonly attempts: number;
  readonly attempt_limit: number | null;
  readonly token: number;
  readonly leased_at_ms: number;
  readonly lease_ms: number;
  readonly remaining_ms: number;
  readonly extensions: number;
  readonly progress: string | null;
}

/** A job that has ended, with the error of its last attempt unless it completed. */
export interface EndRow extends ResultColumns, StoredErrorColumns {
  readonly number: number;
  readonly queue: string;
  readonly state: 'completed' | 'dead' | 'cancelled';
}

export interface ExpiryRow {
  readonly number: number;
  readonly queue: string;
  readonly name: string;
  readonly worker: string;
  readonly attempt: number;
  readonly at_ms: number;
  readonly late_ms: number;
  /** Null if release 0.5.0 ended the lease. */
  readonly renewed_at_ms: number | null;
  readonly then_state: LeaseExpiry['then'];
}

/** Returns `{ [key]: read(value) }`, or `{}` for a null column. */
function given<Key extends string, Value, Given>(key: Key, value: Value | null, read: (value: Value) => Given) {
  return (value === null ? {} : { [key]: read(value) }) as { [Name in Key]?: Given };
}

const same = <Value>(value: Value): Value => value;

/** Converts database rows to the types of the `JobStore` contract. */
export class RowReader {
  readonly #jobIds: JobIds;
  readonly #retention: () => Retention;

  constructor(jobIds: JobIds, retention: () => Retention) {
    this.#jobIds = jobIds;
    this.#retention = retention;
  }

  job(row: StoredJobRow): JobRow {
    const queue = row.queue;
    const isSpared = row.state === 'dead' && isFlowMemberTag(row.notice_tag);
    const ageMs = isSpared ? null : (boundsOf(retentionOf(this.#retention(), queue), row.state)?.ageMs ?? null);
    return {
      id: this.#jobIds.id(row.number),
      queue,
      name: row.name,
      state: row.state,
      ...(isSuspended(row) ? { suspended: true } : {}),
      ...given('group', row.group_key ?? null, same),
      priority: row.priority,
      attempts: row.attempts,
      maxAttempts: row.attempt_limit,
      enqueuedAtMs: row.enqueued_at_ms,
      runAtMs: runAtOf(row),
      updatedAtMs: row.updated_at_ms,
      payloadBytes: row.payload_size,
      ...given('expiresAtMs', row.expires_at_ms, same),
      ...given('keptUntilMs', ageMs, (age) => keptUntilMs(row.updated_at_ms, age)),
      ...(row.state === 'leased' ? { lease: leaseFacts(row) } : {}),
      ...given('lastError', row.error_class, (name) => ({
        class: name,
        message: errorSummary(row.error_message ?? ''),
      })),
    };
  }

  detail(row: JobDetailRow): JobDetail {
    const notes = new Map((row.notes ?? []).map((note) => [note.token, note]));
    const attempts = (row.attempt_log ?? []).filter(isRealAttempt).map((attempt) => ({
      ...attemptOf(attempt),
      ...noteFields(notes.get(attempt.token)),
    }));
    const last = lastAttempt(row).map((attempt) => ({
      ...attempt,
      ...noteFields(notes.get(row.token ?? row.acked_token ?? NO_MATCH)),
    }));
    const attemptLog: Attempt[] = [...attempts, ...last];
    const progress = given('progress', attemptLog.at(-1)?.progress ?? null, same);
    return {
      ...this.job(row),
      payload: payloadOf(row.payload_text, row.payload_bytes),
      ...factsOf(row),
      ...backoffDetail(backoffOf(row)),
      ...given('dedupeKey', row.dedupe_key, same),
      ...given('follows', row.follows ?? null, (number) => this.#jobIds.id(number)),
      ...given('cost', row.cost ?? null, same),
      ...given('noticeTag', row.notice_tag ?? null, same),
      ...resultIn(row),
      ...progress,
      attemptLog,
      acts: (row.acts ?? []).map(actionOf),
      ...given('clonedFrom', clonedFromOf(row), (number) => this.#jobIds.id(number)),
      ...given('cancelCause', row.cancel_cause, (cause) => cause as NonNullable<JobDetail['cancelCause']>),
    };
  }

  lease(row: StoredLeaseRow): LeaseRow {
    const { number, queue, name, attempts, attempt_limit, extensions } = row;
    return {
      id: this.#jobIds.id(number),
      queue: queue,
      name: name,
      attempt: attempts,
      maxAttempts: attempt_limit,
      ...leaseFacts(row),
      extensions,
      ...given('progress', row.progress, same),
    };
  }

  expiry(row: ExpiryRow): LeaseExpiry {
    const { number, queue, name, worker, attempt, at_ms, late_ms, then_state } = row;
    const times = { atMs: at_ms, ...given('lastSeenAtMs', row.renewed_at_ms, same), lateMs: late_ms };
    // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
    return { id: this.#jobIds.id(number), queue, name, worker, attempt, ...times, then: then_state };
  }
}

function leaseFacts(row: Pick<StoredJobRow, 'worker' | 'token' | 'leased_at_ms' | 'lease_ms' | 'remaining_ms'>) {
  return {
    worker: row.worker ?? '',
    token: tokenText(row.token ?? 0),
    leasedAtMs: row.leased_at_ms ?? 0,
    leaseMs: row.lease_ms ?? 0,
    remainingMs: row.remaining_ms ?? 0,
  };
}

/** A running or completing attempt has no `attempt` row. It is rebuilt from the `lease` or `ended` row. */
function lastAttempt(row: JobDetailRow): Attempt[] {
  const attempt = row.attempts;
  if (row.state === 'leased') {
    const { worker, leasedAtMs } = leaseFacts(row);
    return [{ attempt, worker, startedAtMs: leasedAtMs, outcome: 'running' }];
  }
  if (row.state !== 'completed') return [];
  const worker = row.acked_worker ?? '';
  return [
    { attempt, worker, startedAtMs: row.acked_leased_at_ms ?? 0, endedAtMs: row.updated_at_ms, outcome: 'completed' },
  ];
}

/** False for the row that only holds the error of a failed job. */
export function isRealAttempt({ attempt }: AttemptRow): boolean {
  return attempt !== NO_ATTEMPT;
}

export function attemptOf(row: AttemptRow): Attempt {
  return {
    attempt: row.attempt,
    worker: row.worker,
    startedAtMs: row.started_at_ms,
    endedAtMs: row.ended_at_ms,
    outcome: row.outcome,
    ...errorIn(row),
  };
}

export function actionOf({
  act,
  at_ms,
  actor,
  reason,
  priority,
  from_queue = null,
  to_queue = null,
}: ActionRow): OperatorAction {
  return {
    act,
    atMs: at_ms,
    actor: actor,
    ...given('reason', reason, same),
    ...given('priority', priority, same),
    ...given('fromQueue', from_queue, same),
    ...given('toQueue', to_queue, same),
  };
}
