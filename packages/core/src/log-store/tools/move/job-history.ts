import type { JobError, OperatorAction } from '@holdfast/contract';
import type { ExportedAttempt, ExportedJob } from '@holdfast/contract/moving';
import { ackedResult } from '../../state/records/lease-records.js';
import { HISTORY_BYTES_MAX, HISTORY_ENTRIES_MAX, type HistoryEntry } from '../../state/records/move-record.js';
import { historyEntry } from '../../state/records/record-descriptors.js';
import { CAUSE } from '../../state/records/record-kinds.js';

const NO_ERROR: JobError = { class: '', message: '' };

/** Encodes a job's history for a MOVE, newest first, truncated to the limits of a MOVE. */
export function jobHistory(job: ExportedJob): { readonly entries: readonly HistoryEntry[]; readonly cut: boolean } {
  const entries: HistoryEntry[] = [];
  let bytes = 0;
  for (const entry of allEntries(job).reverse()) {
    if (entries.length > 0) bytes += entry.body.length;
    if (entries.length === HISTORY_ENTRIES_MAX || bytes > HISTORY_BYTES_MAX) return { entries, cut: true };
    entries.push(entry);
  }
  return { entries, cut: job.historyCut };
}

/**
 * Oldest first. Attempts and actions each keep their own order regardless of timestamps. A cancel always comes last.
 */
function allEntries(job: ExportedJob): HistoryEntry[] {
  const entries: HistoryEntry[] = [];
  const actions = job.acts.filter(({ act: action }) => action !== 'clone');
  for (const [index, attempt] of job.attemptLog.entries()) {
    while (actions[0] !== undefined && actions[0].act !== 'cancel' && actions[0].atMs <= attempt.startedAtMs) {
      entries.push(...actionEntries(job, actions.shift()!));
    }
    entries.push(...attemptEntries(job, attempt, index === job.attemptLog.length - 1));
  }
  for (const action of actions) entries.push(...actionEntries(job, action));
  if (job.end?.cancelCause === 'expired')
    entries.push(historyEntry('expire', actionFields(job, { atMs: job.updatedAtMs, actor: '' })));
  const decided = endingDecision(job);
  if (decided !== undefined)
    entries.push(historyEntry('decide', { ...decided, id: job.number, atMs: job.updatedAtMs }));
  return entries;
}

/** The decision that ended the job, if any. Earlier decisions have left no trace that a store displays. */
export function endingDecision({ end }: ExportedJob) {
  if (end?.error !== undefined) return { outcome: 'dead', error: end.error } as const;
  return end?.cancelCause === 'dependency' ? ({ outcome: 'cancelled' } as const) : undefined;
}

function attemptEntries(job: ExportedJob, attempt: ExportedAttempt, isLast: boolean): HistoryEntry[] {
  const leaseMs = attempt.outcome === 'running' ? (job.lease?.leaseMs ?? 0) : 0;
  const started = historyEntry('attempt', { ...attempt, id: job.number, atMs: attempt.startedAtMs, leaseMs });
  return [started, ...noteEntries(job, attempt), ...endEntries(job, attempt, isLast)];
}

function noteEntries({ number }: ExportedJob, attempt: ExportedAttempt): HistoryEntry[] {
  const { token, progress = '', lines = [], droppedLines = 0 } = attempt;
  if (progress === '' && lines.length === 0 && droppedLines === 0) return [];
  const atMs = attempt.endedAtMs ?? attempt.startedAtMs;
  return [historyEntry('note', { atMs, id: number, token, told: lines.length + droppedLines, progress, lines })];
}

/** An attempt that an operator cancelled has no end entry: the CANCEL entry ends it. */
function endEntries(job: ExportedJob, attempt: ExportedAttempt, isLast: boolean): HistoryEntry[] {
  const { outcome, token, error } = attempt;
  const ended = { atMs: attempt.endedAtMs ?? 0, id: job.number, token, error: error ?? NO_ERROR };
  if (outcome === 'running' || (outcome === 'cancelled' && error === undefined)) return [];
  if (outcome === 'completed') return [historyEntry('ack', { ...ended, result: ackedResult(job.end ?? {}) })];
  if (outcome === 'released') return [historyEntry('release', { ...ended, runAtMs: ended.atMs })];
  if (outcome === 'cancelled') return [historyEntry('withdraw', { ...ended, cause: CAUSE.failed })];
  const cause = CAUSE[outcome];
  if (isLast && job.state === 'dead') return [historyEntry('dead', { ...ended, cause })];
  return [historyEntry('retry', { ...ended, runAtMs: isLast ? job.runAtMs : ended.atMs, cause })];
}

function actionEntries(job: ExportedJob, action: OperatorAction): HistoryEntry[] {
  return action.act === 'clone' ? [] : [historyEntry(action.act, actionFields(job, action))];
}

function actionFields({ number }: ExportedJob, action: Omit<OperatorAction, 'act'>) {
  const { atMs, actor, reason = '', priority = 0, fromQueue = '', toQueue = '' } = action;
  return { id: number, atMs, actor, reason, priority, from: fromQueue, to: toQueue };
}
