import type { ExportedAttempt, ExportedEnd, ExportedJob, ExportedKey } from '@holdfast/contract/moving';
import { backoffOf, payloadOf, resultIn } from '../rows/columns.js';
import { DEBOUNCED } from '../rows/debounced.js';
import { factsOf } from '../rows/job-facts.js';
import { type ActionRow, type AttemptRow, actionOf, attemptOf, isRealAttempt } from '../rows/job-rows.js';
import { markOf, withoutMark } from '../rows/marks.js';
import type { AttemptNoteRow } from '../rows/note-rows.js';
import { noteFields } from '../rows/note-rows.js';
import { hasFailed, isSuspended, runAtOf } from '../rows/suspension.js';
import type { ExportRow } from './movable-rows.js';

/** Converts the rows of a job to the store-independent format. */
export function toExportedJob(
  row: ExportRow,
  attempts: readonly AttemptRow[],
  notes: readonly AttemptNoteRow[],
  actions: readonly ActionRow[],
): ExportedJob {
  const isLive = row.end_number === null;
  return {
    number: row.number,
    queue: row.queue,
    name: row.name,
    state: row.state,
    priority: row.priority,
    attempts: row.attempts,
    maxAttempts: row.max_attempts,
    backoff: backoffOf(row),
    payload: payloadOf(row.payload_text, row.payload_bytes),
    ...factsOf(row),
    ...groupOf(row),
    ...(staysSuspended(row) ? { suspended: true } : {}),
    ...(typeof row.notice_tag === 'string' ? { noticeTag: row.notice_tag } : {}),
    enqueuedAtMs: row.enqueued_at_ms,
    runAtMs: runAtOf(row),
    updatedAtMs: row.updated_at_ms,
    ...(isLive ? { rankAtMs: row.rank_ms ?? 0 } : {}),
    ...(row.expires_at_ms === null ? {} : { expiresAtMs: row.expires_at_ms }),
    ...keyOf(row),
    ...(row.state === 'leased' ? { lease: leaseOf(row) } : {}),
    ...(isLive ? {} : { end: endOf(row, attempts) }),
    ...(row.cloned_from === null || row.cloned_from === DEBOUNCED ? {} : { clonedFrom: row.cloned_from }),
    attemptLog: attemptLog(row, attempts.filter(isRealAttempt), notes),
    acts: actions.map(actionOf),
    historyCut: false,
  };
}

function groupOf({ number, state, group_key = null, group_position = null, cost = null }: ExportRow) {
  const position = withoutMark(group_position);
  // The row of a completed or cancelled job may still hold its mark.
  const mark = state === 'completed' || state === 'cancelled' ? undefined : markOf(group_position);
  return {
    ...(group_key === null ? {} : { group: group_key }),
    ...(position === null || position === number ? {} : { groupPosition: position }),
    ...(mark && { mark }),
    ...(cost === null ? {} : { cost }),
  };
}

/** Key checks are not exported, so a follower that only waits for its check is exported as resumed. */
function staysSuspended(row: ExportRow): boolean {
  return isSuspended(row) && (row.held_until_ms === null || typeof row.follows === 'number');
}

function keyOf(row: ExportRow): { dedupe?: ExportedKey } {
  const { dedupe_key, held_until_ms, window_until_ms, debounced_since_ms = null } = row;
  if (dedupe_key === null) return {};
  const takenUntilMs = row.state === 'cancelled' ? null : (held_until_ms ?? window_until_ms);
  const since = debounced_since_ms === null ? {} : { debouncedSinceMs: debounced_since_ms };
  const flag = (row.cloned_from === DEBOUNCED || debounced_since_ms !== null) && ({ isDebounced: true } as const);
  return { dedupe: { key: dedupe_key, ...(takenUntilMs === null ? {} : { takenUntilMs }), ...since, ...flag } };
}

function leaseOf({ token, worker, leased_at_ms, lease_ms }: ExportRow): NonNullable<ExportedJob['lease']> {
  return { token: token ?? 0, worker: worker ?? '', leasedAtMs: leased_at_ms ?? 0, leaseMs: lease_ms ?? 0 };
}

function endOf(row: ExportRow, [first]: readonly AttemptRow[]): ExportedEnd {
  const error = first && hasFailed(row) ? attemptOf(first).error : undefined;
  return {
    order: row.end_number ?? 0,
    ...(row.state === 'completed' ? { token: row.acked_token ?? 0 } : {}),
    ...resultIn(row),
    ...(row.cancel_cause === null || row.cancel_cause === undefined ? {} : { cancelCause: row.cancel_cause }),
    ...(error && { error }),
  };
}

/** A running or completing attempt is rebuilt from the `lease` or `ended` row. */
function attemptLog(
  row: ExportRow,
  attempts: readonly AttemptRow[],
  notes: readonly AttemptNoteRow[],
): ExportedAttempt[] {
  const noteOf = (token: number) => noteFields(notes.find((note) => note.token === token));
  const ended = attempts.map((attempt) => ({ ...attemptOf(attempt), ...noteOf(attempt.token), token: attempt.token }));
  if (row.state === 'leased') {
    const { token, worker, leasedAtMs } = leaseOf(row);
    const running = { attempt: row.attempts, worker, startedAtMs: leasedAtMs, outcome: 'running' as const };
    return [...ended, { ...running, ...noteOf(token), token }];
  }
  if (row.state !== 'completed') return ended;
  const token = row.acked_token ?? 0;
  const started = { attempt: row.attempts, worker: row.acked_worker ?? '', startedAtMs: row.acked_leased_at_ms ?? 0 };
  return [...ended, { ...started, endedAtMs: row.updated_at_ms, outcome: 'completed', ...noteOf(token), token }];
}
