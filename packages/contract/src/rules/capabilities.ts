import type { JobStore } from '../job-store.js';
import type { WorkerSummary } from '../queue-status.js';
import type { StoreCapabilities } from '../store-capabilities.js';
import type { StorageReport } from '../store-report.js';
import { STORE_LIMITS } from './bounds.js';

/** The capabilities that all of Holdfast's own stores have. */
export const COMMON_CAPABILITIES: Omit<StoreCapabilities, 'kind'> = {
  payloadBytesMax: STORE_LIMITS.payloadBytesMax,
  enqueueJobsMax: STORE_LIMITS.enqueueJobsMax,
  claimJobsMax: STORE_LIMITS.claimJobsMax,
};

/** Reads the facts that only a log reports. Other stores are not asked, because measuring a database is slow. */
export async function logReport(store: JobStore): Promise<StorageReport | undefined> {
  return store.capabilities.kind === 'log' ? store.storage() : undefined;
}

/** A read-only view of a log has only its files, which do not record workers. */
export function knowsWorkers({ capabilities }: JobStore): boolean {
  return capabilities.kind !== 'log' || capabilities.readOnly === undefined;
}

/** For a caller that would take an empty list to mean that no worker is running. */
export async function knownWorkers(store: JobStore): Promise<WorkerSummary[] | undefined> {
  if (knowsWorkers(store)) return store.workers();
  return (await store.storage()).isUnowned ? [] : undefined;
}
