import type { Workload } from './workload.js';
import { drain, drainAtTen } from './workloads/drain.js';
import { enqueueInBulk, enqueueInFlight, enqueueSequentially } from './workloads/enqueue.js';

export const WORKLOADS: readonly Workload[] = [enqueueSequentially, enqueueInFlight, enqueueInBulk, drain, drainAtTen];
