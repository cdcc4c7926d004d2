export { EndlessWorkError } from './endless-work-error.js';
export { type EnqueuedJob, EnqueuedJobs, type ExpectedJob } from './enqueued-jobs.js';
export {
  type Fault,
  FaultInjector,
  type FaultOptions,
  type HeldCall,
  type Hold,
  type StoreCall,
} from './faults/fault-injector.js';
export { type AdvanceOptions, type DrainOptions, HeldWorkers } from './held-workers.js';
export { MemoryStore, memoryStore } from './memory/memory-store.js';
export type { MemoryStoreOptions } from './memory/memory-store-options.js';
export { SeededRandom } from './seeded-random.js';
export { StillWorkingError } from './still-working-error.js';
export { VirtualClock, type VirtualClockOptions } from './virtual-clock.js';
