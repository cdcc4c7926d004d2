/** Finds and records the jobs that one batch of an operation has changed. A store reports only their number. */
import type { JobId, JobStore } from '@holdfast/contract';
import { storeTime } from '@holdfast/contract/internal';
import { jobDetails } from '../../job-files/matching-jobs.js';
import { eventOf } from './bulk-plan.js';
import { addOperationJobs, type ChangedJobs } from './operation-jobs.js';
import type { OperationRecord } from './operation-record.js';

/** Adds a batch that has changed `done` of its jobs to the operation's progress. */
export async function withBatch(
  store: JobStore,
  id: string,
  record: OperationRecord,
  ids: readonly JobId[],
  done: number,
): Promise<OperationRecord> {
  if (done === 0) return record;
  if (eventOf(record) === 'remove') return { ...record, done: record.done + done };
  const changed =
    done === ids.length ? [batchAt(record, ids, await storeTime(store))] : await byHistory(store, record, ids);
  return withChanged(store, id, record, changed, done);
}

/** Like `withBatch`, for the batch whose runner ended before it saved the result. */
export async function withInterruptedBatch(
  store: JobStore,
  id: string,
  { inFlight = [], ...record }: OperationRecord,
): Promise<OperationRecord> {
  if (inFlight.length === 0) return record;
  const changed = await byHistory(store, record, inFlight);
  const states = await store.jobStates(inFlight);
  // A job that has disappeared was deleted by the batch, or has finished and was not retained.
  const gone = inFlight.filter((_, index) => states[index] === 'missing');
  if (gone.length > 0) changed.push({ ids: gone });
  const ids = new Set(changed.flatMap((batch) => batch.ids));
  const recovered = [...(record.recovered ?? []), ...ids];
  return withChanged(store, id, { ...record, recovered }, changed, ids.size);
}

async function withChanged(
  store: JobStore,
  id: string,
  record: OperationRecord,
  changed: readonly ChangedJobs[],
  done: number,
): Promise<OperationRecord> {
  const isRecorded = eventOf(record) !== 'remove' && (await addOperationJobs(store, id, changed));
  return { ...record, done: record.done + done, ...(isRecorded && { recorded: (record.recorded ?? 0) + done }) };
}

/** The jobs whose history has the operation's action, actor and reason since the batch began. */
async function byHistory(store: JobStore, record: OperationRecord, ids: readonly JobId[]): Promise<ChangedJobs[]> {
  const { batchAtMs = record.startsAtMs } = record;
  const event = eventOf(record);
  const byTime = new Map<number, JobId[]>();
  for await (const { id, acts } of jobDetails(store, ids)) {
    const action = acts.find(
      ({ act, atMs, actor, reason }) =>
        act === event && atMs >= batchAtMs && actor === record.actor && reason === record.reason,
    );
    if (action !== undefined) byTime.getOrInsert(action.atMs, []).push(id);
  }
  return Array.from(byTime, ([atMs, changed]) => batchAt(record, changed, atMs));
}

function batchAt(record: OperationRecord, ids: readonly JobId[], atMs: number): ChangedJobs {
  return eventOf(record) === 'redrive' ? { ids, retriedAtMs: atMs } : { ids };
}
