/** A file or function that is longer than the limit on purpose. */
export interface SizeException {
  readonly path: string;
  /** Only this function of the file; without it the file as a whole. */
  readonly functionName?: string;
  /** How long it may be: the exception does not grow by itself. */
  readonly linesMax: number;
  readonly reason: string;
}

export const sizeExceptions: readonly SizeException[] = [
  {
    path: 'packages/core/src/state/jobs/job-table.ts',
    linesMax: 500,
    reason:
      'every change of a job is in one class, one method a record, for the live path and a replay alike (but see enqueue-replay.ts)',
  },
  {
    path: 'packages/core/src/engine/log-engine.ts',
    linesMax: 445,
    reason: 'one method for each call of a store, each with the guard that all need',
  },
  {
    path: 'packages/core/src/client/log-store-client.ts',
    linesMax: 420,
    reason: 'one method for each call of a store, in the words of the contract',
  },
];
