import type { EntryStore } from '../entries.js';
import type { JobStore } from '../job-store.js';
import type { LimitStore } from '../limit-store.js';
import type { StoreCapabilities } from '../store-capabilities.js';
import type { StorageReport } from '../store-report.js';
import { STORE_LIMITS } from './bounds.js';
import { supportsEntries } from './entries.js';
import { supportsLimits } from './limiting/limits-in-force.js';

/** The capabilities that all of Holdfast's own stores have. */
export const COMMON_CAPABILITIES: Required<Omit<StoreCapabilities, 'kind' | 'readOnly' | 'hasOwnThread'>> = {
  payloadBytesMax: STORE_LIMITS.payloadBytesMax,
  enqueueJobsMax: STORE_LIMITS.enqueueJobsMax,
  claimJobsMax: STORE_LIMITS.claimJobsMax,
  fillsPages: true,
  searchesText: true,
  filtersRelations: true,
  listsPayloads: true,
  endNotices: true,
  deathNotices: true,
  excludesNames: true,
  jobMarks: true,
  storedRetention: true,
};

/** Whether the store both enforces limits and keeps their settings. */
export function hasLimits<Store extends Partial<JobStore>>(store: Store): store is Store & EntryStore & LimitStore {
  return supportsEntries(store) && supportsLimits(store);
}

export function hasWritableEntries(store: JobStore): store is JobStore & EntryStore {
  return supportsEntries(store) && !store.capabilities.readOnly;
}

/** Reads the facts that only a log reports. Other stores are not asked, because measuring a database is slow. */
export async function logReport(store: JobStore): Promise<StorageReport | undefined> {
  return store.capabilities.kind === 'log' ? store.storage() : undefined;
}
