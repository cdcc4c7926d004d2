import type { Attempt } from '@holdfast/contract';
import { type CheckedNote, LineAllowance } from '@holdfast/contract/rules';

/** Adds a note to the last attempt, then trims the log lines of all attempts to the job's shared limit. */
export function withNote(attempts: readonly Attempt[], { progress, lines, droppedLines }: CheckedNote): Attempt[] {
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
