import type { Rate } from '@holdfast/contract';

export const QUEUE = 'sync';
export const JOB_NAME = 'push';

export interface Rules {
  readonly rate?: Rate;
  /** For each group, or for the whole queue in a library that has no groups. */
  readonly concurrency?: number;
}

/** An empty queue with limits, in one of the compared libraries. */
export interface LimitedQueue {
  /** Adds one job for each item, in the group that the item names. */
  add(groups: readonly (string | undefined)[]): Promise<void>;
  /** Starts a worker, which runs until the queue is closed. */
  work(concurrency: number, handler: () => unknown): void;
  /** Also deletes the queue's storage. */
  close(): Promise<void>;
}

/** A queue whose groups can be limited, and whose jobs can be claimed without a worker. */
export interface GroupedQueue extends LimitedQueue {
  claim(limit: number): Promise<Claimed>;
  /** Refreshes the query planner's statistics. */
  analyze(): Promise<void>;
}

interface Claimed {
  readonly jobs: number;
  complete(): Promise<unknown>;
}

/** Creates another queue with storage of its own. */
export type Open<Queue> = (rules: Rules) => Promise<Queue>;

const PER_CALL = 10_000;

export async function addMany(
  queue: Pick<LimitedQueue, 'add'>,
  jobs: number,
  groupOf: (number: number) => string | undefined,
): Promise<void> {
  for (let first = 0; first < jobs; first += PER_CALL) {
    const length = Math.min(PER_CALL, jobs - first);
    await queue.add(Array.from({ length }, (_, index) => groupOf(first + index)));
  }
}

/** Closes the queue afterwards, also after an error. */
export async function using<Queue extends LimitedQueue, Result>(
  opening: Promise<Queue>,
  use: (queue: Queue) => Promise<Result>,
): Promise<Result> {
  const queue = await opening;
  try {
    return await use(queue);
  } finally {
    await queue.close();
  }
}
