import type { StoreLocation } from '../../runner/temporary-store.js';
import { blockedClaims, mostAtOnce, rateLimit } from './compared-steps.js';
import type { GroupedQueue, LimitedQueue, Open } from './limited-queue.js';
import type { Plan } from './plan.js';
import { type HoldfastQueue, openHoldfast } from './queues/holdfast.js';
import { fillLog, type GroupLimit, groupDrain, residentBytesWith } from './store-steps.js';

export type GroupedLocation = StoreLocation | { readonly kind: 'pg-boss'; readonly url: string };
export type Location = GroupedLocation | { readonly kind: 'bullmq'; readonly port: number };

/** What one process does. The arguments and results are JSON. */
export const STEPS = {
  blockedClaims: (location: GroupedLocation, plan: Plan) => blockedClaims(groupedQueues(location), plan),
  rateLimit: (location: Location, plan: Plan) => rateLimit(queues(location), plan),
  mostAtOnce: (location: Location, plan: Plan) => mostAtOnce(queues(location), plan),
  groupDrain: (location: StoreLocation, plan: Plan, limit: GroupLimit) => groupDrain(stores(location), plan, limit),
  fillLog,
  residentBytesWith,
};

export type Steps = typeof STEPS;

function stores(location: StoreLocation): Open<HoldfastQueue> {
  return (rules) => openHoldfast(location, rules);
}

// The other libraries are loaded on demand, so that they do not add to the memory of Holdfast's processes.

function groupedQueues(location: GroupedLocation): Open<GroupedQueue> {
  if (location.kind !== 'pg-boss') return stores(location);
  return async (rules) => (await import('./queues/pg-boss.js')).openPgBoss(location.url, rules);
}

function queues(location: Location): Open<LimitedQueue> {
  if (location.kind !== 'bullmq') return groupedQueues(location);
  return async (rules) => (await import('./queues/bullmq.js')).openBullmq(location.port, rules);
}
