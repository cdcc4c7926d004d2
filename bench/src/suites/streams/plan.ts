import type { StoreLocation } from '../../runner/temporary-store.js';

export const VALUES_PER_SECOND = 50;

export type Location = StoreLocation | { readonly kind: 'redis'; readonly port: number };

export interface Load {
  /** The number of streams at once. When one ends, the next job starts. */
  readonly streams: number;
  readonly jobs: number;
  readonly valuesPerJob: number;
}

type Producer = (job: number, write: (value: string) => void) => Promise<void>;

/** Carries streams from the writer's process to the reader's. */
export interface Transport {
  /** Starts to call `produce` for each job, in the writer's process. */
  work(load: Load, produce: Producer): void;
  /** Returns the ids of the new jobs, in the order in which they run. */
  enqueue(jobs: number): Promise<readonly string[]>;
  /** Yields a job's values in batches, until its stream ends. */
  read(id: string): AsyncIterable<readonly string[]>;
}

/** Calls `run` for each job in order, with `streams` calls in flight. */
export async function forEachJob({ streams, jobs }: Load, run: (job: number) => Promise<void>): Promise<void> {
  let next = 0;
  const loop = async (): Promise<void> => {
    while (next < jobs) await run(next++);
  };
  await Promise.all(Array.from({ length: streams }, loop));
}
