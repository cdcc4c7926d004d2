import type { JobFilter, JobId, JobStore } from '@holdfast/contract';
import { errorKindAs, fingerprintVersion, readPages, STORE_LIMITS } from '@holdfast/contract/internal';
import { JobDependencies } from '../../flows/job-dependencies.js';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { allGroups, lastErrorOf } from '../redaction/error-groups.js';
import { eligibleStates, eventOf, filterOf } from './bulk-plan.js';
import { withInterruptedBatch } from './changed-jobs.js';
import { type OperationRecord, RECORD_FORMAT } from './operation-record.js';

/** An upgraded record stays below `RECORD_FORMAT`, because each of its runners must look for `movedJobs`. */
const UPGRADED_FORMAT = 3;

/** The jobs of one store call, and where the operation continues after it. */
export interface OperationSlice {
  readonly ids: readonly JobId[];
  readonly next: OperationRecord['at'];
}

/**
 * Returns the function that yields an operation's batches. A retry by filter lists all its jobs first, because they
 * must be retried in order. It stores no position: the next runner lists the jobs that are still dead.
 */
export async function batchSource(
  store: JobStore,
  operation: OperationRecord,
  limit: number,
  signal: AbortSignal,
): Promise<(record: OperationRecord) => Promise<OperationSlice | undefined>> {
  const filter = eventOf(operation) === 'redrive' ? filterOf(operation) : undefined;
  const jobs = (await movedJobs(store, operation, signal)) ?? (filter && { filters: stepFilters(operation, filter) });
  if (jobs === undefined) return (record) => nextBatch(store, record, limit);
  const left = (await new JobDependencies(store).retryOrder(jobs, signal)).reverse();
  return async ({ at }) => (left.length === 0 ? undefined : { ids: left.splice(-limit).reverse(), next: at });
}

/**
 * The log store merges and splits the groups of an earlier release when it opens. If that has happened to the planned
 * group, this finds its jobs, because their new groups may have others that nobody selected.
 */
async function movedJobs(store: JobStore, record: OperationRecord, signal: AbortSignal) {
  const filter = filterOf(record);
  const base = filter?.errorFingerprint;
  const { format = 1 } = record;
  if (base === undefined || format >= RECORD_FORMAT || store.capabilities.kind !== 'log') return undefined;
  const planned = record.fingerprints ?? [base];
  const current = (await allGroups(store)).map(({ fingerprint }) => fingerprint);
  if (planned.some((fingerprint) => current.includes(fingerprint))) return undefined;
  const version = format > UPGRADED_FORMAT ? 2 : 1;
  const fingerprints = current.filter((fingerprint) => fingerprintVersion(fingerprint) > version);
  const ids: JobId[] = [];
  for (const moved of stepFilters({ ...record, fingerprints }, filter!)) {
    for await (const { rows } of readPages((request) => store.browse(moved, request))) {
      signal.throwIfAborted();
      const candidates = rows.map(({ id }) => id).filter((id) => !record.recovered?.includes(id));
      for await (const job of jobDetails(store, candidates))
        if (planned.includes(errorKindAs(`${version}-`, lastErrorOf(job)).fingerprint)) ids.push(job.id);
    }
  }
  return ids.length === 0 ? undefined : { ids };
}

/** Up to `limit` candidates. The store skips those that changed after the plan. `undefined` when none are left. */
async function nextBatch(store: JobStore, record: OperationRecord, limit: number): Promise<OperationSlice | undefined> {
  const { selection } = record;
  const batch =
    'ids' in selection
      ? batchOfIds(record, selection.ids, limit)
      : await batchOfFilter(store, record, selection.filter, limit);
  if (batch === undefined) return undefined;
  const recovered = new Set(record.recovered);
  return { ...batch, ids: batch.ids.filter((id) => !recovered.has(id)) };
}

/**
 * Prepares a stored record for a new runner: counts what an interrupted batch changed, and upgrades an older format.
 */
export async function resumedRecord(store: JobStore, id: string, stored: OperationRecord): Promise<OperationRecord> {
  const current = (stored.format ?? 1) < UPGRADED_FORMAT ? await upgraded(store, stored) : stored;
  const record = await withInterruptedBatch(store, id, current);
  // A retry by filter lists the stale jobs again, because they are still dead.
  const skipped = eventOf(record) === 'redrive' && 'filter' in record.selection ? {} : record.skipped;
  return { ...record, skipped };
}

/**
 * A record without a format has a cursor that `browse` does not accept, and a fingerprint that ignores error codes.
 * Format 2 ignores steps. The log store regroups its dead jobs when it opens, which can split the group of such a plan.
 */
async function upgraded(store: JobStore, record: OperationRecord): Promise<OperationRecord> {
  const filter = filterOf(record);
  if (filter === undefined) return { ...record, format: UPGRADED_FORMAT };
  const base = filter.errorFingerprint;
  const planned = record.fingerprints ?? (base === undefined ? [] : [base]);
  const isFirstFormat = record.format === undefined;
  const subgroups = (base === undefined ? [] : await allGroups(store))
    .map(({ fingerprint }) => fingerprint)
    .filter((each) => planned.some((one) => each.startsWith(isFirstFormat ? `${one}-` : `${one}-s`)));
  const groups = subgroups.length > 0 && { fingerprints: [...planned, ...subgroups] };
  return { ...record, ...groups, format: UPGRADED_FORMAT, at: isFirstFormat || groups ? { step: 0 } : record.at };
}

function batchOfIds(
  { at: { step }, missing }: OperationRecord,
  all: readonly JobId[],
  limit: number,
): OperationSlice | undefined {
  const unknown = new Set(missing);
  const ids = [...new Set(all)].filter((id) => !unknown.has(id)).slice(step, step + limit);
  return ids.length === 0 ? undefined : { ids, next: { step: step + ids.length } };
}

async function batchOfFilter(
  store: JobStore,
  record: OperationRecord,
  planned: JobFilter,
  limit: number,
): Promise<OperationSlice | undefined> {
  const { step } = record.at;
  const filter = stepFilters(record, planned)[step];
  if (filter === undefined) return undefined;
  const ids: JobId[] = [];
  let { cursor } = record.at;
  for (;;) {
    const wanted = Math.min(limit - ids.length, STORE_LIMITS.pageRowsMax);
    const page = await store.browse(filter, { limit: wanted, ...(cursor === undefined ? {} : { cursor }) });
    ids.push(...page.rows.map(({ id }) => id));
    cursor = page.next;
    if (cursor === undefined) return { ids, next: { step: step + 1 } };
    // A short page means a slow search. Ending the batch there lets the runner notice a pause or an abort.
    if (ids.length === limit || page.rows.length < wanted) return { ids, next: { step, cursor } };
  }
}

function stepFilters(record: OperationRecord, filter: JobFilter): JobFilter[] {
  const groups = record.fingerprints?.map((errorFingerprint) => ({ ...filter, errorFingerprint })) ?? [filter];
  return eligibleStates(record).flatMap((state) => groups.map((group) => ({ ...group, state })));
}
