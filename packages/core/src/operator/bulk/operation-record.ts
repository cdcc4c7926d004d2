import type { BulkAction, BulkOperation, JobId } from '@holdfast/contract';
import type { PendingEntry } from '../audit/activity-log.js';
import type { StoredLabel } from '../redaction/redaction.js';
import type { Plan } from './bulk-plan.js';

/**
 * Records written by the first release have no `format`. The plan's fingerprint can be of version 2 from format 4 on,
 * and of version 3 from format 5 on.
 */
export const RECORD_FORMAT = 5;

/** How long an operation is retained after its last change. */
export const OPERATION_RETENTION_MS = 30 * 86_400_000;

export type RequestedState = 'run' | 'pause' | 'abort';

/**
 * The stored progress of an operation, which only its runner updates. The field names are part of the stored format.
 */
export interface OperationRecord
  extends Omit<BulkOperation, 'id' | 'jobsRecorded' | 'diedAgain'>,
    StoredLabel,
    Pick<Plan, 'plannedSkips' | 'isPartial'> {
  readonly format?: number;
  readonly key: string;
  readonly asOf: string;
  /** Ids that matched no job when the operation was created. Jobs that later get these ids are not touched. */
  readonly missing?: readonly JobId[];
  /** In a record that is stored as an entry: what an operator last requested. */
  readonly requested?: RequestedState;
  /** In a record that is stored as a job: the key and the id of the job that holds the requested state. */
  readonly wishKey?: string;
  readonly wishId?: JobId;
  /** Where the next batch begins: an index into the ids, or into the states together with a cursor of `browse`. */
  readonly at: { readonly step: number; readonly cursor?: string };
  readonly activity: PendingEntry;
  /** The lease token of the current runner. A runner that finds another token here has been replaced. */
  readonly runner?: string;
  /** The batch being applied. It is saved first, so that the next runner can count what a killed one changed. */
  readonly inFlight?: readonly JobId[];
  /** The store's time before the latest batch. */
  readonly batchAtMs?: number;
  /** How many of the jobs in `done` were passed to `addOperationJobs`. Releases up to 0.5.0 record none. */
  readonly recorded?: number;
  /** Jobs of interrupted batches that are already counted in `done`. */
  readonly recovered?: readonly JobId[];
  /** In an upgraded record: the error groups to process instead of the filter's `errorFingerprint`. */
  readonly fingerprints?: readonly string[];
  /** A legacy field of records without a `format`. It is ignored. */
  readonly resumed?: boolean;
}

export interface StoredOperation {
  readonly id: string;
  readonly record: OperationRecord;
  readonly requested: RequestedState;
}

/** The operation as the API returns it. If no runner is active, a requested pause or abort shows immediately. */
export function toResponse({ id, record, requested }: StoredOperation): BulkOperation & StoredLabel {
  const {
    format: _format,
    key: _key,
    asOf: _asOf,
    plannedSkips: _plannedSkips,
    isPartial: _isPartial,
    missing: _missing,
    requested: _requested,
    wishKey: _wishKey,
    wishId: _wishId,
    at: _at,
    activity: _activity,
    runner: _runner,
    inFlight: _inFlight,
    batchAtMs: _batchAtMs,
    recorded,
    recovered: _recovered,
    fingerprints: _fingerprints,
    resumed: _resumed,
    ...stored
  } = record;
  const jobsRecorded = record.done > 0 && recorded === record.done;
  const rest = { ...stored, act: requestedAction(record.act), ...(jobsRecorded && { jobsRecorded }) };
  if (record.status !== 'waiting' && record.status !== 'paused') return { id, ...rest };
  const wanted = { run: record.status, pause: 'paused', abort: 'aborted' } as const;
  return { id, ...rest, status: wanted[requested] };
}

/** Drops the option that earlier releases stored. A retry that they started skips stale jobs like any other. */
export function requestedAction(stored: BulkAction & { readonly skipUnneededChildren?: boolean }): BulkAction {
  const { skipUnneededChildren: _, ...action } = stored;
  return action;
}

export function isOver({ status }: Pick<BulkOperation, 'status'>): boolean {
  return status === 'done' || status === 'aborted' || status === 'failed';
}
