import type { ServerTime } from './shared.js';

/** What an import found in a file, and what it stored. */
export interface ImportReport {
  /** `invalid`: at least one line has an error. Only `imported` has written to the store. */
  readonly status: 'invalid' | 'preview' | 'imported';
  /** Valid lines. */
  readonly jobs: number;
  /** Valid lines by queue. `isNew`: the store has no such queue yet. */
  readonly queues: readonly { readonly queue: string; readonly jobs: number; readonly isNew: boolean }[];
  /** Jobs that were completed or cancelled when they were exported. Importing them makes them run. */
  readonly finished: number;
  /** Jobs that were enqueued. In a preview, the maximum that would be. */
  readonly created: number;
  /** Jobs that are skipped because the store has them. A preview counts only originals, not earlier imports. */
  readonly duplicates: number;
  /** Jobs that are skipped because their `expiresAt` has passed. */
  readonly expired: number;
  /** Jobs that are skipped because they depend on others in a flow or batch, which an import cannot restore. */
  readonly dependants?: number;
  /** Jobs that are skipped because they have recorded steps or unread messages, which an import cannot restore. */
  readonly withSteps?: number;
  /** The first 100 errors. Lines are numbered from 1. */
  readonly errors: readonly { readonly line: number; readonly message: string }[];
  readonly errorCount: number;
  /** Names that resemble others, business keys that are dropped, and jobs that overtake a skipped one. */
  readonly warnings?: readonly string[];
}

/** `POST import` */
export interface ImportResponse extends ServerTime, ImportReport {}
