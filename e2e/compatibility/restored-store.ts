import type { Clock, JobStore } from '@holdfast/contract';
import type { ExpectedData } from './expected-data.js';

/** How old a copy appears to be: its leases have ended, and its request ids are still remembered. */
export const AGE_MS = 3_600_000;

/** A private copy of what a release stored. */
export interface RestoredStore {
  readonly expected: ExpectedData;
  /** The store's clock, unless it uses the real time. */
  readonly clock?: Clock;
  open(): Promise<JobStore>;
  remove(): Promise<void>;
}
