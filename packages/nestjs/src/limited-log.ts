import { realTime } from '@holdfast/contract/internal';

const PERIOD_MINUTES = 10;
const SUBJECTS_MAX = 10;

/** Passes on one line per subject and period, for a few subjects, so that an outage does not flood the log. */
export function limited(write: (line: string, ...stack: string[]) => void) {
  const subjects = new Set<string>();
  let endsAtMs = 0;
  return (subject: string, line: string, ...stack: string[]): void => {
    if (realTime.monotonicMs() >= endsAtMs) {
      subjects.clear();
      endsAtMs = realTime.monotonicMs() + PERIOD_MINUTES * 60_000;
    }
    if (subjects.has(subject) || subjects.size >= SUBJECTS_MAX) return;
    subjects.add(subject);
    const notice = ` Similar messages are suppressed for up to ${PERIOD_MINUTES} minutes.`;
    write(subjects.size === SUBJECTS_MAX ? line + notice : line, ...stack);
  };
}
