import type { StoreCapabilities } from '@holdfast/contract';
import { STORE_LIMITS } from '@holdfast/contract/rules';

/** The same in every dialect. */
export const SQL_CAPABILITIES: Omit<StoreCapabilities, 'kind'> = {
  payloadBytesMax: STORE_LIMITS.payloadBytesMax,
  enqueueJobsMax: STORE_LIMITS.enqueueJobsMax,
  claimJobsMax: STORE_LIMITS.claimJobsMax,
  endNotices: true,
  deathNotices: true,
  jobMarks: true,
  storedRetention: true,
  fillsPages: true,
  searchesText: true,
  filtersRelations: true,
  listsPayloads: true,
};
