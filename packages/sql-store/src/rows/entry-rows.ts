import { randomUUID } from 'node:crypto';
import type { Entry } from '@holdfast/contract';
import type { JobIds } from './job-ids.js';

export interface EntryKeyRow {
  readonly namespace: string;
  /** `key` is a reserved word in MySQL. */
  readonly entry_key: string;
}

export interface EntryRow {
  readonly entry_key: string;
  readonly value: string;
  readonly version: string;
  readonly due_at_ms: number | null;
  /** Separated by commas. */
  readonly job_numbers: string;
}

export interface NewEntryRow extends EntryKeyRow, EntryRow {
  /** In UTF-8 bytes. It lets a read cut its page without loading the values. */
  readonly value_size: number;
  /** The entry must not exist. */
  readonly is_new: boolean;
}

/** The keys from `from` (inclusive) to `before` (exclusive), in the order of their UTF-8 bytes. */
export interface KeyRange {
  readonly from: string;
  readonly before: string;
}

export interface EntryPageRow {
  /** The leading matches whose values fit into `STORE_LIMITS.entryPageBytesMax`. */
  readonly entries: readonly EntryRow[];
  /** The number of matches up to the statement's limit, including those that did not fit. */
  readonly matched: number;
  readonly at_ms: number;
  readonly total?: number | null;
  readonly next_due_at_ms?: number | null;
}

/** A share of a namespace's keys. Its row in `entry_stripe` is their write lock, and counts their commits. */
export interface StripeRow {
  readonly namespace: string;
  readonly stripe: number;
}

/** Versions are random, because a counter could repeat one after a failover or a restore. */
export function newVersion(): string {
  return randomUUID();
}

export function entryOf(row: EntryRow, jobIds: JobIds): Entry {
  const { entry_key: key, value, version, due_at_ms, job_numbers } = row;
  const numbers = job_numbers === '' ? [] : job_numbers.split(',').map(Number);
  const entry = { key, value, version, jobIds: numbers.map((number) => jobIds.id(number)) };
  return due_at_ms === null ? entry : { ...entry, dueAtMs: due_at_ms };
}
