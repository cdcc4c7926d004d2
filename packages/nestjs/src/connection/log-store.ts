import { type LogStoreOptions, openLogStore } from '@holdfast/core';
import { type StoreSource } from './store-source.js';

/**
 * Stores jobs in an append-only log in a local directory. Only one process at a time can open the directory. The boot
 * fails if it is locked, corrupt or not writable.
 */
export function logStore(options: LogStoreOptions): StoreSource {
  return {
    location: String(options.directory),
    open: ({ timeoutMs }) => openLogStore({ openTimeoutMs: timeoutMs, ...options }),
  };
}
