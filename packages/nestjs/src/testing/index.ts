export {
  type AdvanceOptions,
  type DrainOptions,
  EndlessWorkError,
  type EnqueuedJob,
  type ExpectedJob,
  StillWorkingError,
} from '@holdfast/testing';
export {
  createJob,
  createJobContext,
  type TestContextFields,
  type TestJobContext,
  type TestJobFields,
} from './handler-arguments.js';
export { HoldfastTesting } from './holdfast-testing.js';
export { HoldfastTestingModule } from './holdfast-testing.module.js';
export type { HoldfastTestingOptions } from './holdfast-testing-options.js';
export type { JobRun, RunOutcome, WorkDone } from './job-runs.js';
