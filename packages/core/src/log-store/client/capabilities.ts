import type { StoreCapabilities } from '@holdfast/contract';
import { LIMITS } from '../limits.js';

export const LOG_CAPABILITIES: StoreCapabilities = {
  kind: 'log',
  payloadBytesMax: LIMITS.payloadBytesMax,
  enqueueJobsMax: LIMITS.enqueueJobsMax,
  claimJobsMax: LIMITS.claimJobsMax,
  fillsPages: true,
  searchesText: true,
  filtersRelations: true,
  listsPayloads: true,
  endNotices: true,
  deathNotices: true,
  jobMarks: true,
  storedRetention: true,
};
