import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { InvalidArgumentError, type JobStore } from '@holdfast/contract';
import { isUnderTestRunner, storeView } from '@holdfast/contract/internal';
import { type LogStoreOptions, openLogStore } from '@holdfast/core';
import { DEFAULT_DIRECTORY, openDefaultDirectory } from './default-directory.js';
import { type StoreSource } from './store-source.js';

type WithoutDirectory = Omit<LogStoreOptions, 'directory'>;

/**
 * Stores jobs in an append-only log in a local directory, which is chosen when the store opens:
 * - The environment variable `QUEUE_DIRECTORY`, if it is set.
 * - Under Vitest, Jest or Node's test runner, a new temporary directory. It has no `backup`, and is deleted when the
 *   store closes.
 * - Otherwise, `data/queue`. A deployed process, such as one with `NODE_ENV=production`, fails to boot instead of
 *   creating a log there.
 *
 * Any number of processes on one machine can share the directory. See docs/operations/log-store.md.
 * @example
 * HoldfastModule.forRoot({ store: logStore() });
 */
export function logStore(options?: WithoutDirectory): StoreSource;
/**
 * Stores jobs in an append-only log in `directory`. Any number of processes on one machine can share it: the first owns
 * the log, the others connect to it, and one of them takes over when the owner ends.
 *
 * The boot fails if the directory stays locked by a process that does not share it, is corrupt or is not writable.
 * @example
 * HoldfastModule.forRoot({ store: logStore({ directory: '/var/lib/shop/queue' }) });
 */
export function logStore(options: LogStoreOptions): StoreSource;
export function logStore(options: LogStoreOptions | WithoutDirectory = {}): StoreSource {
  // The error is left to `open`, because a test that replaces the store never calls it.
  if (typeof options !== 'object' || options === null) return { open: () => openLogStore(options) };
  return {
    // A getter, because a `.env` file may be loaded after this call.
    get location() {
      return 'directory' in options ? String(options.directory) : defaultDirectory();
    },
    retention: options.saveRetention === false ? undefined : options.retention,
    async open({ timeoutMs, expectsLock = false, declaresRetention, logger }) {
      if (options instanceof URL) throw urlError();
      const { shared = !expectsLock } = options;
      const all = {
        openTimeoutMs: timeoutMs,
        logger,
        ...options,
        shared,
        ...(declaresRetention && { saveRetention: false }),
      };
      if ('directory' in options) return openLogStore({ ...all, directory: options.directory });
      const directory = process.env.QUEUE_DIRECTORY;
      if (directory) return openLogStore({ ...all, directory });
      return isUnderTestRunner() ? openTemporary(all) : openDefaultDirectory(all);
    },
  };
}

/** Returns `undefined` in tests, unless the environment names a directory. */
function defaultDirectory(): string | undefined {
  return process.env.QUEUE_DIRECTORY || (isUnderTestRunner() ? undefined : DEFAULT_DIRECTORY);
}

/** Earlier releases ignored the URL, so their jobs are not where it points. */
function urlError(): InvalidArgumentError {
  const directory = resolve(process.env.QUEUE_DIRECTORY || DEFAULT_DIRECTORY);
  return new InvalidArgumentError(
    'options',
    'logStore() takes an object, but received a URL. Write logStore({ directory: url }). If the application has ' +
      `already run with this call, its jobs are in ${directory}: move that directory first, or call logStore() to keep it.`,
  );
}

/** It has no reserve, because a test that never closes its application leaves the directory behind. */
async function openTemporary(options: WithoutDirectory): Promise<JobStore> {
  const directory = await mkdtemp(join(tmpdir(), 'holdfast-'));
  const remove = (): Promise<void> => rm(directory, { recursive: true, force: true, maxRetries: 3 });
  try {
    const store = await openLogStore({ diskReserveBytes: 0, ...options, backup: undefined, directory });
    return storeView(store, { close: () => store.close().finally(remove) });
  } catch (error) {
    await remove();
    throw error;
  }
}
