import type { LeasedJob } from '@holdfast/contract';
import { perStore } from '@holdfast/contract/internal';
import { Listeners } from '@holdfast/contract/rules';
import type { Outcome } from './outcome.js';
import type { RunningJob } from './running-job.js';

/** An attempt whose outcome the store has accepted. */
export interface EndedAttempt {
  readonly job: Omit<LeasedJob, 'payload'>;
  readonly outcome: Outcome;
  readonly runMs: number;
}

/** The attempts of all workers that this process runs on a store, whenever they were started. */
export const endedAttemptsOf: (store: object) => Listeners<EndedAttempt> = perStore(() => new Listeners());

/** The attempts that those workers are running, in one list for each worker. */
export const runListsOf: (store: object) => Set<Iterable<RunningJob>> = perStore(() => new Set());
