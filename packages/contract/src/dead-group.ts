import type { JobId, Total } from './job.js';

/**
 * Dead jobs whose last errors appear to have the same cause.
 *
 * Errors are compared by their class, codes, steps and stack, and by the first line of their message. Quoted text,
 * numbers, dates, addresses, paths and UUIDs in that line are ignored, as are most Stripe ids, cuids, ULIDs and
 * nanoids. An id that looks like a name gets a group of its own, unless it is in quotes.
 */
export interface DeadGroup {
  /**
   * Identifies the cause. All stores compute the same fingerprint for the same algorithm version, which is its prefix.
   */
  readonly fingerprint: string;
  readonly errorClass: string;
  /** The message with placeholders for what differs from job to job. Status and error codes are kept. */
  readonly message: string;
  /** The application's innermost stack frame, without line numbers. Absent if the stack has none. */
  readonly frame?: string;
  readonly count: number;
  readonly queues: readonly { readonly queue: string; readonly count: number }[];
  readonly names: readonly { readonly name: string; readonly count: number }[];
  /** When the first and the last job of the group died. */
  readonly firstDeadAtMs: number;
  readonly lastDeadAtMs: number;
  /** Up to five of the jobs that died last, newest first. */
  readonly samples: readonly JobId[];
}

/** A group as the admin API returns it. */
export interface ShownDeadGroup extends DeadGroup {
  /** The error of one of its latest jobs. Absent if that job changed while the groups were read. */
  readonly example?: {
    readonly id: JobId;
    /** The summary of the message, redacted, followed by the error's codes and steps that it does not name. */
    readonly message: string;
    /** False if the group may mix errors: it is `Other`, or a database stored it without regard to codes or steps. */
    readonly representative: boolean;
  };
  /** For jobs that died of a dependency: the fingerprint of the job at which the example's failure began. */
  readonly causedBy?: string;
}

export interface DeadGroupFilter {
  readonly queue?: string;
  readonly name?: string;
  readonly errorClass?: string;
  /** A case-insensitive substring of the class, message or frame. */
  readonly text?: string;
  /** Only groups whose `firstDeadAtMs` is at or after this time. Use it to find new errors. */
  readonly firstDeadFromMs?: number;
}

/** The argument of `findDeadGroups`. */
export interface DeadGroupQuery extends DeadGroupFilter {
  readonly fingerprints?: readonly string[];
  /** Only groups whose `lastDeadAtMs` is at or after this time. */
  readonly lastDeadFromMs?: number;
  /** At most `deadGroupsMax`. */
  readonly limit: number;
  readonly cursor?: string;
}

export interface DeadGroupPage {
  /** Largest group first. */
  readonly groups: readonly DeadGroup[];
  /** Absent on the last page. */
  readonly next?: string;
  readonly total: Total;
}
