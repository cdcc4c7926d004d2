import type { Clock, JobStore } from '@holdfast/contract';
import { systemClock } from '@holdfast/core/internal';
import { eventually } from '../demo/eventually.js';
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
export function clockFor({ writtenAtMs }: ExpectedData, ageMs = AGE_MS): Clock {
  const offsetMs = writtenAtMs + ageMs - Date.now();
  return { ...systemClock, now: () => Date.now() + offsetMs };
}

/** Waits until the store has ended the leases of the killed process. Only SQS holds outlast it. */
export async function leasesEnded(store: JobStore): Promise<void> {
  await eventually("the workers' leases end", 60_000, async () =>
    (await store.queues()).every(({ name, counts }) => counts.leased === 0 || name.endsWith('-held'))
      ? true
      : undefined,
  );
}
