/** The result of an enqueue call. Without `each`, all jobs were created and have consecutive ids in input order. */
export interface EnqueueResult {
  readonly firstId: number;
  /** Per job: 1 if scheduled, 0 if ready. */
  readonly scheduled: Uint8Array;
  /** Present if any job was not created. The other fields are then meaningless. */
  readonly each?: PerJobResults | undefined;
}

/** One element per job, in input order. */
export interface PerJobResults {
  readonly ids: Float64Array;
  /** STATE values. */
  readonly states: Uint8Array;
  readonly outcomes: Uint8Array;
}

/** `PerJobResults.outcomes` holds indexes into this array. */
export const OUTCOMES = ['created', 'duplicate', 'replaced'] as const;

export const OUTCOME = { created: 0, duplicate: 1, replaced: 2 } as const;

export function resultCount({ scheduled, each }: EnqueueResult): number {
  return each?.ids.length ?? scheduled.length;
}

/** Whether all jobs were created and none is scheduled. */
export function isAllReady({ scheduled, each }: EnqueueResult): boolean {
  for (let index = 0; index < scheduled.length; index++) if (scheduled[index] === 1) return false;
  return each === undefined;
}
