import type { LeasedJob } from '@holdfast/contract';
import { Listeners, perStore } from '@holdfast/contract/internal';
import type { FullSlots } from '../claiming/slots.js';
import type { Outcome } from '../outcomes/outcome.js';
import type { RunningJob } from './running-job.js';

/** An attempt whose outcome the store has accepted. */
export interface EndedAttempt {
  readonly job: Omit<LeasedJob, 'payload'>;
  readonly outcome: Outcome;
  readonly runMs: number;
}

/** The attempts of all workers that this process runs on a store, whenever they were started. */
export const endedAttemptsOf: (store: object) => Listeners<EndedAttempt> = perStore(() => new Listeners());

/** A job name of which a worker runs as many calls as its `concurrencyByName` allows. */
export interface FullName {
  readonly worker: string;
  readonly name: string;
  readonly concurrency: number;
}

export interface LocalWorker {
  readonly name: string;
  readonly queues: readonly string[];
  /** `undefined` means all job names. */
  readonly names: readonly string[] | undefined;
  readonly runs: Iterable<RunningJob>;
  state(): 'claiming' | 'paused' | 'closing';
  fullNames(): FullName[];
  fullSlots(): FullSlots[];
  /** See `ClaimLoop.claimSpare`. */
  claimSpare(like: Pick<LeasedJob, 'queue' | 'name'>): Promise<boolean>;
}

/** What those workers are running now. */
export const localWorkersOf: (store: object) => Set<LocalWorker> = perStore(() => new Set());
