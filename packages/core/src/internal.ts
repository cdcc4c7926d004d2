// Internal: only for Holdfast's own packages. Any release can change these names.

export { JobDependencies } from './flows/job-dependencies.js';
export { runInFreshContext } from './isolation/async-context.js';
export { isIdle, presentWorkers } from './worker/present-workers.js';
