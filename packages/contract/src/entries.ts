/**
 * Entries are versioned key-value pairs that a store keeps beside its jobs. Features such as schedules and the audit
 * trail are built on them once, for all stores. The store interprets only those that hold limits or retention.
 */
import type { JobId, LeaseToken, NewJob } from './job.js';
import type { JobError } from './job-error.js';
import type { ActionOrigin } from './job-selection.js';

export interface Entry {
  readonly key: string;
  readonly value: string;
  /** Opaque. It changes with every write and never repeats for a key, even after the entry was deleted. */
  readonly version: string;
  /** A wall-clock time by which entries can be listed. Nothing happens when it passes. */
  readonly dueAtMs?: number;
  /** The jobs that the entry's last write enqueued, in order. */
  readonly jobIds: readonly JobId[];
}

export interface EntryReadOptions {
  /**
   * Lets the result include commits that are not durable yet, so that the read does not wait for a slow disk. A crash
   * can undo those commits, so use it only for monitoring. A store may ignore it.
   */
  readonly allowUnsynced?: boolean;
}

export type EntryQuery = EntriesByKey | EntriesByPrefix | EntriesByDueTime;

/** The entries with these keys, in input order. Unknown keys are left out. At most 1,000 keys. */
export interface EntriesByKey {
  readonly namespace: string;
  readonly keys: readonly string[];
}

/** The entries whose keys start with `prefix`, which may be empty, ordered by the UTF-8 bytes of their keys. */
export interface EntriesByPrefix {
  readonly namespace: string;
  readonly prefix: string;
  /** From 1 to 1,000. */
  readonly limit: number;
  /** Only the keys that follow this one in the requested order. It need not exist. */
  readonly after?: string;
  readonly descending?: boolean;
  /** Adds `total` to the page. Its cost may grow with the number of entries. */
  readonly count?: boolean;
}

/** The entries that are due by the store's clock, ordered by `dueAtMs` and then by key. */
export interface EntriesByDueTime {
  readonly namespace: string;
  readonly due: true;
  /** From 1 to 1,000. */
  readonly limit: number;
}

export interface EntryPage {
  /** Ends early, after at least one entry, if the values would exceed `STORE_LIMITS.entryPageBytesMax`. */
  readonly entries: readonly Entry[];
  /** Whether further entries match the query. */
  readonly more: boolean;
  /** The store's wall-clock time when it read the entries. */
  readonly nowMs: number;
  /** With `count`: the number of entries with the prefix, regardless of `after` and `limit`. */
  readonly total?: number;
  /** With `due`: the earliest `dueAtMs` in the namespace that is later than `nowMs`, if any. */
  readonly nextDueAtMs?: number;
}

/** Creates, replaces or deletes one entry. */
export interface EntryWrite {
  /** 1 to 100 bytes. Names that start with `holdfast.` are reserved. */
  readonly namespace: string;
  /** 1 to 1,000 bytes. */
  readonly key: string;
  /** At most 1 MiB. `null` deletes the entry, if it exists. */
  readonly value: string | null;
  /** In whole epoch milliseconds. Default: the entry has no due time. Not allowed when deleting. */
  readonly dueAtMs?: number;
  /** The version that the entry must have, or `null` if it must not exist. Default: write in any case. */
  readonly ifVersion?: string | null;
  /** Jobs to enqueue, whose ids become the entry's `jobIds`. They cannot have `dedupe`. Not allowed when deleting. */
  readonly jobs?: readonly CommitJob[];
}

/** A job that a commit enqueues. */
export interface CommitJob extends NewJob {
  /** Stores the job suspended, until a `Decision` resumes it. */
  readonly suspended?: true;
  /**
   * 1 to 100 printable ASCII characters without spaces. Whenever the job ends, is removed while unfinished or stops
   * being dead, the store atomically adds a notice with this tag to the entries in `NOTICES_NAMESPACE`.
   */
  readonly noticeTag?: string;
}

/**
 * A change to a job that a commit stored suspended. It is skipped unless the job is still suspended or has *failed*,
 * which means that it is dead without any attempt. A job is therefore resumed at most once.
 * - `resume`: the job becomes ready, ranked as of now, or scheduled if it is not due yet.
 * - `suspend`: a failed job is suspended again.
 * - `cancel`: a suspended job is cancelled with the cause `dependency`.
 * - `fail`: a suspended job becomes dead.
 */
export type Decision =
  | { readonly id: JobId; readonly to: 'resume' | 'suspend' | 'cancel' }
  | { readonly id: JobId; readonly to: 'fail'; readonly error: JobError };

/**
 * Tells a store that a leased job has done part of its work. Ending, replacing or transferring the job clears its mark.
 * - A debounced job that dies as `working` is the exception: it is *half done*, and still marked after a redrive.
 * - Marked jobs come before all others in their group, and keep their order among themselves.
 * - While a marked job is not leased, `runOnceMore` adds a follower, which starts after the job has ended. So does
 *   `debounce`, unless the job is `waiting`.
 */
export interface JobMark {
  readonly id: JobId;
  /** The mark is skipped, and the rest of its commit applies, unless this is the job's current lease. */
  readonly token: LeaseToken;
  readonly state: 'working' | 'waiting';
}

/** @typeParam Transaction See `EnqueueOptions`. */
export interface CommitOptions<Transaction = never> {
  /**
   * Commits within the application's transaction, as `enqueue` can. All writes must create entries, and only the first
   * may conflict.
   */
  readonly transaction?: Transaction;
}

/** An atomic change. Its jobs are subject to the limits of one `enqueue`, and are enqueued in the order of `writes`. */
export interface Commit {
  /** 1 to 1,000 writes of different entries, with at most 16 MiB of values. */
  readonly writes: readonly EntryWrite[];
  /** Up to 1,000 jobs to cancel, as `JobStore.cancel` does. Jobs that have ended or do not exist are skipped. */
  readonly cancel?: { readonly ids: readonly JobId[]; readonly by: ActionOrigin };
  /** Up to 1,000 decisions on different jobs, applied in order after `cancel`. */
  readonly decide?: readonly Decision[];
  /**
   * Up to 1,000 jobs to move to the back of their groups, in order, after the commit's own jobs were enqueued. Jobs
   * that have no group, or are completed, cancelled or unknown, are skipped.
   */
  readonly moveToBack?: readonly JobId[];
  readonly mark?: JobMark;
  /**
   * Lets the commit use part of the space that a full log store reserves. Set it for the actions of operators and for
   * writes that let existing jobs finish, but not for writes that recur on their own.
   */
  readonly essential?: boolean;
}

export type CommitResult =
  /** `written` has one item for each write, in input order. */
  | { readonly outcome: 'committed'; readonly written: readonly WrittenEntry[] }
  /** An `ifVersion` did not match. */
  | { readonly outcome: 'conflict' };

export interface WrittenEntry {
  /** Absent if the write deleted the entry. */
  readonly version?: string;
  readonly jobIds: readonly JobId[];
}
