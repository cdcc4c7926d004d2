/** What the steps of one run add to the measurements of its attempt. */
export interface StepRunFacts {
  /** The job had recorded steps already, so the time since its enqueue was not spent waiting for a worker. */
  readonly isResumed: boolean;
  /** How long the same attempt ran before its waits. */
  readonly earlierRunMs: number;
  /** The failures of callbacks that will be retried by their step, and those that reached the handler. */
  retriedFailures: number;
  thrownFailures: number;
  /** Whether a `run` or a `transaction` has completed or finally failed in this run. */
  hasAdvanced?: true;
}

/** By the job of the run's events. */
export const stepRuns = new WeakMap<object, StepRunFacts>();
