import type { StepRecord } from '../storage/step-records.js';

const TIMED_CALLS_MAX = 10;
/** Unfinished steps share one entry, so beyond this many their calls are not timed. */
const TIMED_STEPS_MAX = 100;

interface EndedCall {
  /** Absent if this run has not called the step's callback. */
  readonly fromMs: number | undefined;
  readonly toMs: number;
  readonly failed: boolean;
}

/** Returns the fields that time a call. A step that has never failed needs none, because it has had no backoff. */
export function callTimes(
  { calls, runMs = 0, failures, startedAtMs }: StepRecord,
  { fromMs, toMs, failed }: EndedCall,
  countUnfinished: () => number,
): Pick<StepRecord, 'calls' | 'runMs'> | undefined {
  const isFirstFailure = failed && !failures;
  if (fromMs === undefined || (calls === undefined && !isFirstFailure)) return undefined;
  if (countUnfinished() > TIMED_STEPS_MAX) return { calls: undefined, runMs: undefined };
  const durationMs = Math.max(0, toMs - fromMs);
  const call = [fromMs - startedAtMs, durationMs, failed] as const;
  return { calls: [...(calls ?? []), call].slice(-TIMED_CALLS_MAX), runMs: runMs + durationMs };
}
