import { type LogStoreOptions, openLogStore } from '@holdfast/core';
import { type StoreSource } from './store-source.js';

/**
 * Stores jobs in an append-only log in a local directory. Any number of processes on one machine can share it: the
 * first owns the log, the others connect to it, and one of them takes over when the owner ends.
 *
 * Unlike in `openLogStore`, `shared` defaults to true, unless the module has `lockWaitMs`. The boot fails if the
 * directory stays locked by a process that does not share it, is corrupt or is not writable.
 * @example
 * HoldfastModule.forRoot({ store: logStore({ directory: 'data/queue' }) });
 */
export function logStore(options: LogStoreOptions): StoreSource {
  return {
    location: String(options.directory),
    retention: options.saveRetention === false ? undefined : options.retention,
    open: ({ timeoutMs, expectsLock = false, declaresRetention, logger }) => {
      const { shared = !expectsLock } = options;
      return openLogStore({
        openTimeoutMs: timeoutMs,
        logger,
        ...options,
        shared,
        ...(declaresRetention && { saveRetention: false }),
      });
    },
  };
}
