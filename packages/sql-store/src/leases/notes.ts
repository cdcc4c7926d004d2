import type { NoteItem, SettleResult } from '@holdfast/contract';
import { type CheckedNote, checkedNote, checkItems, checkLease, LineAllowance } from '@holdfast/contract/internal';
import { runMetaColumns } from '../rows/job-facts.js';
import { type JobIds, tokenNumber } from '../rows/job-ids.js';
import type { LeaseKey } from '../rows/lease-rows.js';
import { type NotesOfAttempt, notesOf } from '../rows/note-rows.js';
import type { Queries, SqlDatabase } from '../statements.js';
import { skippingLocks, WAIT_MS_MAX } from './locked-leases.js';
import { leaseName, locate, resultOf } from './settlement.js';

const LOCK_WAITS = { graceMs: 100, waitMs: WAIT_MS_MAX };

export interface NoteCall {
  readonly leases: readonly LeaseKey[];
  readonly notes: readonly CheckedNote[];
}

/** @throws InvalidArgumentError */
export function checkedNotes(items: readonly NoteItem[], jobIds: JobIds): NoteCall {
  checkItems('note', items);
  const notes = items.map((item, index) => {
    checkLease('note', index, item);
    return checkedNote(index, item);
  });
  return { leases: items.map(({ id, token }) => ({ number: jobIds.number(id), token: tokenNumber(token) })), notes };
}

/**
 * Stores the notes of live leases. Notes are rare compared with claims and acks, so they are truncated here rather than
 * in SQL.
 */
export async function keepNotes(database: SqlDatabase, call: NoteCall): Promise<SettleResult[]> {
  const { leases } = call;
  if (leases.length === 0) return [];
  const pairs = [...new Map(leases.map((lease) => [leaseName(lease), lease])).values()];
  const rows = await skippingLocks(database, pairs, LOCK_WAITS, (left) =>
    database.transaction(async (queries) => {
      const tried = await queries.run('holdLeases', [left]);
      const held = tried.filter((row) => !row.is_locked);
      await keepIn(queries, held, call);
      return tried;
    }),
  );
  // Writing without the lock is safe: a worker does not settle a job while its `note` call is pending.
  const ending = rows.filter((row) => row.is_locked);
  await keepIn(database, ending, call);
  const live = new Set(rows.map(leaseName));
  const others = leases.filter((lease) => !live.has(leaseName(lease)));
  const located = await locate(database, others);
  return leases.map((lease) => (live.has(leaseName(lease)) ? 'ok' : resultOf(located.get(lease.number), undefined)));
}

async function keepIn(queries: Queries, live: readonly LeaseKey[], { leases, notes }: NoteCall): Promise<void> {
  const byLease = new Map(live.map((lease): [string, CheckedNote[]] => [leaseName(lease), []]));
  for (const [index, lease] of leases.entries()) byLease.get(leaseName(lease))?.push(notes[index]!);
  const notesFor = (lease: LeaseKey) => byLease.get(leaseName(lease)) ?? [];
  const runMetas = live.flatMap(({ number, token }) => {
    const runMeta = notesFor({ number, token }).findLast((note) => note.runMeta !== undefined)?.runMeta;
    return runMeta === undefined ? [] : [{ number, token, ...runMetaColumns(runMeta) }];
  });
  if (runMetas.length > 0) await queries.run('keepRunMeta', [runMetas]);
  const logging = live.filter((lease) => notesFor(lease).some(changesAttempt));
  if (logging.length === 0) return;
  const rows = await queries.run('notedLeases', [logging]);
  const kept = rows.flatMap(({ number, token, notes: before }) => {
    const noted = notesFor({ number, token });
    const attempts = noted.reduce((all, note) => withNote(all, token, note), (before ?? []).map(notesOf));
    return attempts.map((attempt) => ({
      number,
      token: attempt.token,
      progress: attempt.progress ?? null,
      lines: JSON.stringify(attempt.lines),
      dropped_lines: attempt.droppedLines,
    }));
  });
  if (kept.length > 0) await queries.run('keepNotes', [kept]);
}

function changesAttempt({ progress, lines, droppedLines }: CheckedNote): boolean {
  return progress !== undefined || lines.length > 0 || droppedLines > 0;
}

/** Adds a note to its attempt. All attempts of a job share one line limit, and the newest lines are kept. */
function withNote(
  attempts: readonly NotesOfAttempt[],
  token: number,
  { progress, lines, droppedLines }: CheckedNote,
): NotesOfAttempt[] {
  const last = attempts.find((attempt) => attempt.token === token);
  const noted = {
    token,
    progress: progress ?? last?.progress,
    lines: [...(last?.lines ?? []), ...lines],
    droppedLines: (last?.droppedLines ?? 0) + droppedLines,
  };
  const allowance = new LineAllowance();
  const all = [...attempts.filter((attempt) => attempt !== last), noted].toReversed().map((attempt) => {
    const kept = allowance.take(attempt.lines);
    return { ...attempt, lines: kept, droppedLines: attempt.droppedLines + attempt.lines.length - kept.length };
  });
  return all.toReversed();
}
