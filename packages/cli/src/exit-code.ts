/** Exit codes. See docs/reference/cli.md. */
export const EXIT = {
  /** The log is valid, or the command succeeded without losing data. */
  ok: 0,
  /** The log is damaged, data was lost, an import left jobs behind, or a compaction skipped files. */
  damaged: 1,
  /** The command line is invalid. */
  usage: 2,
  /** A file or directory could not be read or written. */
  unreadable: 3,
  /** The log was written by a newer Holdfast, or not by Holdfast. */
  unknownFormat: 4,
  /** Nothing was attempted, for example because the log is in use or the target is not empty. */
  rejected: 5,
  /** `status` has found warnings or could not make a check, but has found no critical problem. */
  warning: 6,
  /** `status` has found a critical problem. */
  critical: 7,
  /** A bug in this program. The value is EX_SOFTWARE from sysexits(3). */
  internalError: 70,
} as const;

export type ExitCode = (typeof EXIT)[keyof typeof EXIT];
