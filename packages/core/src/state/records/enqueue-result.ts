/** What an enqueue is answered. Without `each` its jobs were all created, and have consecutive ids in input order. */
export interface EnqueueResult {
  readonly firstId: number;
  /** 1 where the job is scheduled, 0 where it is ready. */
  readonly scheduled: Uint8Array;
  /** Present where a job was not created; the rest says nothing then. */
  readonly each?: PerJobResults | undefined;
}

/** For each job, in input order. */
export interface PerJobResults {
  readonly ids: Float64Array;
  /** As STATE numbers them. */
  readonly states: Uint8Array;
  readonly outcomes: Uint8Array;
}

/** The numbers of `PerJobResults.outcomes` are places in it. */
export const OUTCOMES = ['created', 'duplicate', 'replaced'] as const;

export const OUTCOME = { created: 0, duplicate: 1, replaced: 2 } as const;

export function resultCount({ scheduled, each }: EnqueueResult): number {
  return each?.ids.length ?? scheduled.length;
}

/** All its jobs were created, and none waits for its time. */
export function isAllReady({ scheduled, each }: EnqueueResult): boolean {
  for (let index = 0; index < scheduled.length; index++) if (scheduled[index] === 1) return false;
  return each === undefined;
}
