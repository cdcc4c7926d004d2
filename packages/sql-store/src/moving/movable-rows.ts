import type { JobState } from '@holdfast/contract';
import type { StoreIdentity } from '@holdfast/contract/moving';
import type { CorrectionRow } from '../rows/correction-rows.js';
import type { EntryKeyRow, EntryRow } from '../rows/entry-rows.js';
import type { ActionRow, AttemptRow, JobDetailRow } from '../rows/job-rows.js';
import type { ScopeRow } from '../rows/limit-rows.js';
import type { AttemptNoteRow } from '../rows/note-rows.js';
import type { PauseRow } from '../rows/queue-rows.js';

/** A job joined with the row of its state table. */
export interface ExportRow
  extends Omit<JobDetailRow, 'notes' | 'acts' | 'attempt_log' | 'error_class' | 'error_message' | 'remaining_ms'> {
  readonly rank_ms: number | null;
  readonly group_position?: number | null;
  readonly debounced_since_ms?: number | null;
  readonly end_number: number | null;
  /** When the job's dedupe key is released: `held_until_ms` for a live job, `window_until_ms` for a completed one. */
  readonly held_until_ms: number | null;
  readonly window_until_ms: number | null;
}

export interface NumberedRow {
  readonly number: number;
}

export type ExportedCorrectionRow = NumberedRow & Pick<CorrectionRow, 'correction' | 'called_at_ms'>;

export interface WindowRow extends NumberedRow {
  readonly queue: string;
  readonly queue_id: number;
  readonly key: string;
  readonly until_ms: number;
}

export interface RequestRow {
  readonly id: string;
  readonly fingerprint: string;
  readonly at_ms: number;
  readonly answer: string;
}

/** Reads a store's tables from one consistent snapshot. Rows carry queue names instead of queue ids. */
export interface TableReader {
  counts(): Promise<readonly { readonly queue: string; readonly state: JobState; readonly count: number }[]>;
  queues(): Promise<readonly (Partial<PauseRow> & { readonly name: string })[]>;
  /** The payload sizes of the jobs numbered above `after`, in order. */
  sizes(after: number, limit: number): Promise<readonly (NumberedRow & { readonly payload_size: number })[]>;
  /** This and the next four methods return the rows of jobs `first` to `last`, in job order. */
  jobs(first: number, last: number): Promise<readonly ExportRow[]>;
  attempts(first: number, last: number): Promise<readonly (AttemptRow & NumberedRow)[]>;
  notes(first: number, last: number): Promise<readonly (AttemptNoteRow & NumberedRow)[]>;
  acts(first: number, last: number): Promise<readonly (ActionRow & NumberedRow)[]>;
  corrections(first: number, last: number): Promise<readonly ExportedCorrectionRow[]>;
  /** The dedupe windows of deleted jobs, ordered by queue and key. */
  windows(after: Pick<WindowRow, 'queue_id' | 'key'>, limit: number): Promise<readonly WindowRow[]>;
  /** The next requests in the order of their times and ids, after this position. */
  requests(atMs: number, id: string, limit: number): Promise<readonly Omit<RequestRow, 'answer' | 'fingerprint'>[]>;
  requestsOf(ids: readonly string[]): Promise<readonly RequestRow[]>;
  /** This and the next method return the entries that follow `after`, ordered by namespace and key. */
  entrySizes(after: EntryKeyRow, limit: number): Promise<readonly { readonly value_size: number }[]>;
  entries(after: EntryKeyRow, limit: number): Promise<readonly (EntryKeyRow & EntryRow)[]>;
  /** The scopes whose keys follow `after`, in order. */
  scopes(after: string, limit: number): Promise<readonly ScopeRow[]>;
}

/** Values by column name. All rows of one `insert` call have the same columns. */
export type TableRow = Readonly<Record<string, string | number | boolean | Uint8Array | null>>;

/** Fills the tables of an empty store, in one transaction. */
export interface TableWriter {
  readonly atMs: number;
  /** @returns the ids of the new queues, by name */
  addQueues(names: readonly string[]): Promise<ReadonlyMap<string, number>>;
  insert(table: TableName, rows: readonly TableRow[]): Promise<void>;
  pause(queueId: number, pause: TableRow): Promise<void>;
  become(identity: StoreIdentity): Promise<void>;
}

export type TableName =
  | 'job'
  | 'ready'
  | 'scheduled'
  | 'lease'
  | 'ended'
  | 'attempt'
  | 'note'
  | 'act'
  | 'key_check'
  | 'key_holder'
  | 'key_window'
  | 'request'
  | 'entry'
  | 'wakeup'
  | 'limit_scope'
  | 'limit_revision'
  | 'queue_count'
  | 'death_count';
