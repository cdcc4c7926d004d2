import type { ServerTime } from './shared.js';

/** How many jobs an import skips for each reason. A job counts once, for the first reason that applies. */
export interface ImportSkips {
  /** The store has the job, or has imported it before. */
  readonly duplicates: number;
  /** The job was completed or cancelled when it was exported, and the import does not include such jobs. */
  readonly finished: number;
  /** Its `expiresAt` has passed. */
  readonly expired: number;
  /** It has recorded steps or unread messages, which an import cannot restore. */
  readonly withSteps: number;
  /** It depends on other jobs in a flow or batch, which an import cannot restore. */
  readonly dependants: number;
  /** In its ordered group, it follows a job that is skipped for its steps or dependencies. */
  readonly behindSkipped: number;
  /** Another job holds its dedupe key. */
  readonly keyConflicts: number;
}

/** What an import found in a file, and what it stored. */
export interface ImportReport extends ImportSkips {
  /** `invalid`: at least one line has an error. Only `imported` has written to the store. */
  readonly status: 'invalid' | 'preview' | 'imported';
  /** Valid lines. */
  readonly jobs: number;
  /** Valid lines by the queue that receives them. `isNew`: the store has no such queue yet. */
  readonly queues: readonly { readonly queue: string; readonly jobs: number; readonly isNew: boolean }[];
  /** Jobs that were enqueued. In a preview, those that the import enqueues if nothing else happens. */
  readonly created: number;
  /** The first 100 errors. Lines are numbered from 1. */
  readonly errors: readonly { readonly line: number; readonly message: string }[];
  readonly errorCount: number;
  /** New queues in the file that resemble existing ones. Their lines are invalid unless the import accepts them. */
  readonly misspelledQueues?: readonly string[];
  /** Names that resemble others, and jobs that overtake a skipped one in a group that may be ordered. */
  readonly warnings?: readonly string[];
}

/** `POST import` */
export interface ImportResponse extends ServerTime, ImportReport {}
