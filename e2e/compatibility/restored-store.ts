import type { Clock, JobStore } from '@holdfast/contract';
import { systemClock } from '@holdfast/core/internal';
import type { ExpectedData } from './expected-data.js';

/** How old a copy appears to be: its workers' leases have ended, and no other time limit has passed. */
const AGE_MS = 3_600_000;

/** A private copy of what a release stored. */
export interface RestoredStore {
  readonly expected: ExpectedData;
  /** The store's time, which workers and other services on the copy must use too. */
  readonly clock: Clock;
  open(): Promise<JobStore>;
  remove(): Promise<void>;
}

/** A running clock that is set back, so that the data has the same age whenever the tests run. */
export function clockFor({ writtenAtMs }: ExpectedData): Clock {
  const offsetMs = writtenAtMs + AGE_MS - Date.now();
  return { ...systemClock, now: () => Date.now() + offsetMs };
}
