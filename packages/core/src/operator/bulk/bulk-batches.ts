import type { JobFilter, JobId, JobRow, JobStore, SkipReason } from '@holdfast/contract';
import { errorKindAs, fingerprintVersion, readPages, STORE_LIMITS } from '@holdfast/contract/internal';
import { JobDependencies } from '../../flows/job-dependencies.js';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { isOneJob, JobRetry } from '../../steps/retry/job-retry.js';
import { allGroups, lastErrorOf } from '../redaction/error-groups.js';
import { eligibleStates, eventOf, excludedIds, filterOf, planRequest } from './bulk-plan.js';
import { withInterruptedBatch } from './changed-jobs.js';
import { type OperationRecord, RECORD_FORMAT } from './operation-record.js';
import { type Candidate, hasExceptions, readCandidates, skippedAmong } from './skipped-jobs.js';

/** An upgraded record stays below `RECORD_FORMAT`, because each of its runners must look for `movedJobs`. */
const UPGRADED_FORMAT = 3;

/** The jobs of one store call, and where the operation continues after it. */
export interface OperationSlice {
  readonly ids: readonly JobId[];
  readonly next: OperationRecord['at'];
  /** The reason for each other job that the operation has passed on the way. */
  readonly skipped: readonly SkipReason[];
}

interface Batch extends Omit<OperationSlice, 'skipped'> {
  /** Present if the jobs were found by a filter. */
  readonly rows?: readonly Candidate[];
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
  const { act: action, selection } = operation;
  const excluded = excludedIds(operation);
  const listed = (await listedJobs(store, operation, signal))?.filter((id) => !excluded.has(id));
  // Found before any job is retried, because the retry of a dependency revives the jobs that died with it.
  const blocked =
    action.kind === 'redrive'
      ? await new JobRetry(store, action).blockedAmong(listed ?? ('ids' in selection ? selection.ids : []), {
          isAlone: isOneJob(planRequest(operation)),
        })
      : new Map<JobId, SkipReason>();
  const left = listed?.reverse();
  return async (record) => {
    const batch = left ? batchOfList(record, left, limit) : await nextBatch(store, record, limit);
    if (batch === undefined) return undefined;
    const ids = batch.ids.filter((id) => !excluded.has(id));
    const reasons: ReadonlyMap<JobId, SkipReason> = hasExceptions(action)
      ? await skippedAmong(store, action, batch.rows ?? (await readCandidates(store, ids)))
      : blocked;
    const skipped = ids.flatMap((id) => reasons.get(id) ?? []);
    return { ids: ids.filter((id) => !reasons.has(id)), next: batch.next, skipped };
  };
}

/**
 * Counts the jobs that a batch has passed. A filter also finds jobs outside the plan, including those that the
 * operation itself has changed, so it counts no more than the plan has.
 */
export function withSkipped(record: OperationRecord, { skipped: reasons }: OperationSlice): OperationRecord {
  const skipped = { ...record.skipped };
  const isCapped = 'filter' in record.selection && !record.isPartial;
  for (const reason of reasons) {
    const count = (skipped[reason] ?? 0) + 1;
    if (!isCapped || count <= (record.plannedSkips?.[reason] ?? 0)) skipped[reason] = count;
  }
  return { ...record, skipped };
}

/** All of an operation's jobs in order, if it cannot find them a batch at a time. */
async function listedJobs(store: JobStore, record: OperationRecord, signal: AbortSignal): Promise<JobId[] | undefined> {
  const filter = eventOf(record) === 'redrive' ? filterOf(record) : undefined;
  const jobs = (await movedJobs(store, record, signal)) ?? (filter && { filters: stepFilters(record, filter) });
  return jobs && new JobDependencies(store).retryOrder(jobs, signal);
}

/** Takes the batch from the end of `left`. */
function batchOfList({ at }: OperationRecord, left: JobId[], limit: number): Batch | undefined {
  return left.length === 0 ? undefined : { ids: left.splice(-limit).reverse(), next: at };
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
async function nextBatch(store: JobStore, record: OperationRecord, limit: number): Promise<Batch | undefined> {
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
  // A retry by filter lists the skipped jobs again, because they are still dead.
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
): Batch | undefined {
  const unknown = new Set(missing);
  const ids = [...new Set(all)].filter((id) => !unknown.has(id)).slice(step, step + limit);
  return ids.length === 0 ? undefined : { ids, next: { step: step + ids.length } };
}

async function batchOfFilter(
  store: JobStore,
  record: OperationRecord,
  planned: JobFilter,
  limit: number,
): Promise<Batch | undefined> {
  const { step } = record.at;
  const filter = stepFilters(record, planned)[step];
  if (filter === undefined) return undefined;
  const rows: JobRow[] = [];
  const batch = (next: Batch['next']): Batch => ({ ids: rows.map(({ id }) => id), rows, next });
  let { cursor } = record.at;
  for (;;) {
    const wanted = Math.min(limit - rows.length, STORE_LIMITS.pageRowsMax);
    const page = await store.browse(filter, { limit: wanted, ...(cursor === undefined ? {} : { cursor }) });
    rows.push(...page.rows);
    cursor = page.next;
    if (cursor === undefined) return batch({ step: step + 1 });
    // A short page means a slow search. Ending the batch there lets the runner notice a pause or an abort.
    if (rows.length === limit || page.rows.length < wanted) return batch({ step, cursor });
  }
}

function stepFilters(record: OperationRecord, filter: JobFilter): JobFilter[] {
  const groups = record.fingerprints?.map((errorFingerprint) => ({ ...filter, errorFingerprint })) ?? [filter];
  return eligibleStates(record).flatMap((state) => groups.map((group) => ({ ...group, state })));
}
