import { InvalidArgumentError } from '../../errors.js';
import type { JobStore } from '../../job-store.js';

type RequiredName<Name extends keyof JobStore> = Name extends unknown
  ? undefined extends JobStore[Name]
    ? never
    : Name
  : never;

/** The type keeps the list complete. */
const METHODS = Object.keys({
  ack: true,
  browse: true,
  cancel: true,
  claim: true,
  clearHold: true,
  clone: true,
  close: true,
  commit: true,
  deadGroups: true,
  endJobs: true,
  enqueue: true,
  entries: true,
  events: true,
  extend: true,
  fail: true,
  findDeadGroups: true,
  groups: true,
  health: true,
  job: true,
  jobNames: true,
  jobStates: true,
  keyHolder: true,
  lastAttempts: true,
  leaseExpiries: true,
  leases: true,
  limitUsage: true,
  metrics: true,
  note: true,
  onEntriesChanged: true,
  onLeasesCancelled: true,
  pause: true,
  plan: true,
  queues: true,
  redrive: true,
  release: true,
  remove: true,
  reprioritise: true,
  reschedule: true,
  resume: true,
  retentionInForce: true,
  runNow: true,
  storage: true,
  transfer: true,
  waitForEnd: true,
  workers: true,
} satisfies Record<Exclude<RequiredName<keyof JobStore>, 'capabilities'>, true>) as (keyof JobStore)[];

/**
 * Catches a missing `await` or an incomplete store at startup. Otherwise some later call would fail with a TypeError.
 * @throws InvalidArgumentError
 */
export function checkedStore<Store extends JobStore>(store: Store): Store {
  const missing = METHODS.filter((method) => typeof store?.[method] !== 'function');
  if (missing.length === METHODS.length)
    throw new InvalidArgumentError('store', store, 'an open store', 'Did you forget to await it?');
  if (store.capabilities === undefined) missing.unshift('capabilities');
  if (missing.length === 0) return store;
  throw new InvalidArgumentError('store', `The store lacks ${missing.join(', ')}. Implement all of JobStore.`);
}
