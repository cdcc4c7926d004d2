/** A file or function that is allowed to exceed the size limit. */
export interface SizeException {
  readonly path: string;
  /** If absent, the exception applies to the file. */
  readonly functionName?: string;
  readonly linesMax: number;
  readonly reason: string;
}

export const sizeExceptions: readonly SizeException[] = [
  {
    path: 'packages/core/src/state/jobs/job-table.ts',
    linesMax: 500,
    reason: 'all state transitions of a job are in one class, shared by live calls and replay',
  },
];
