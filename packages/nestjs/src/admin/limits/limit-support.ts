import type { EntryStore, JobStore, LimitStore } from '@holdfast/contract';
import { supportsEntries, supportsLimits } from '@holdfast/contract/rules';
import { Limits } from '@holdfast/core';
import { unsupported } from '../http/api-error.js';

export function hasLimits(store: JobStore): store is JobStore & EntryStore & LimitStore {
  return supportsEntries(store) && supportsLimits(store);
}

/** @throws ApiError if the store does not support limits */
export function limitsOf(store: JobStore): Limits {
  if (!hasLimits(store)) throw unsupported('limits and groups');
  return new Limits(store);
}
