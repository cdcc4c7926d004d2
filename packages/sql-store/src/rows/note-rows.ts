import type { Attempt, LogLine } from '@holdfast/contract';
import type { RunMetaColumns } from './job-facts.js';

/** The progress and log lines of one attempt. */
export interface AttemptNoteRow {
  readonly token: number;
  readonly progress: string | null;
  readonly lines: string | null;
  readonly dropped_lines: number;
}

export interface NoteRow extends AttemptNoteRow {
  readonly number: number;
}

export interface RunMetaRow extends RunMetaColumns {
  readonly number: number;
  readonly token: number;
}

export interface NotesOfAttempt {
  readonly token: number;
  readonly progress: string | undefined;
  readonly lines: readonly LogLine[];
  readonly droppedLines: number;
}

/** The fields that a note adds to an attempt. */
export function noteFields(row: AttemptNoteRow | undefined): Pick<Attempt, 'progress' | 'lines' | 'droppedLines'> {
  if (row === undefined) return {};
  const { progress, lines, droppedLines } = notesOf(row);
  return {
    ...(progress === undefined ? {} : { progress }),
    ...(lines.length === 0 ? {} : { lines }),
    ...(droppedLines === 0 ? {} : { droppedLines }),
  };
}

export function notesOf({ token, progress, lines, dropped_lines }: AttemptNoteRow): NotesOfAttempt {
  return {
    token,
    progress: progress ?? undefined,
    lines: lines === null ? [] : (JSON.parse(lines) as LogLine[]),
    droppedLines: dropped_lines,
  };
}
