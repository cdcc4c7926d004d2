import type { EntryStore, JobStore } from '@holdfast/contract';
import { hasLimits } from '@holdfast/contract/internal';
import { supportsEntries, supportsFlows } from '@holdfast/contract/rules';
import { Flows } from '../../producer/start-flows.js';
import { Limits } from '../../queue-settings/limits/limits.js';
import { unsupported } from '../operator-error.js';

/** @throws OperatorError if the store does not support limits */
export function limitsOf(store: JobStore): Limits {
  if (!hasLimits(store)) throw unsupported('limits and groups');
  return new Limits(store);
}

/** @throws OperatorError if the store does not support flows */
export function flowsOf(store: JobStore): Flows {
  if (!supportsFlows(store)) throw unsupported('flows');
  return new Flows({ store });
}

/** @throws OperatorError if the store cannot keep schedules */
export function scheduleStore(store: JobStore): JobStore & EntryStore {
  if (!supportsEntries(store)) throw unsupported('schedules');
  return store;
}
