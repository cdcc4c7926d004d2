import type { Workload } from './workload.js';
import { drain, drainAtTen } from './workloads/drain.js';
import { enqueueInBulk, enqueueInFlight, enqueueSequentially } from './workloads/enqueue.js';
import { lightLoad } from './workloads/light-load.js';

export const WORKLOADS: readonly Workload[] = [
  enqueueSequentially,
  enqueueInFlight,
  enqueueInBulk,
  drain,
  drainAtTen,
  lightLoad,
];
