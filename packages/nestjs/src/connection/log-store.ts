import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { InvalidArgumentError, type JobStore } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { type LogStoreOptions, openLogStore } from '@holdfast/core';
import {
  CONFIG_MODULE_HINT,
  DEFAULT_DIRECTORY,
  defaultDirectoryNotice,
  defaultDirectoryOf,
} from './default-directory.js';
import { type StoreSource } from './store-source.js';

type WithoutDirectory = Omit<LogStoreOptions, 'directory'>;

/** `NODE_ENV=test` does not count, because teams deploy environments with it, and those must keep their jobs. */
const TEST_RUNNER_VARIABLES = ['VITEST', 'JEST_WORKER_ID', 'NODE_TEST_CONTEXT'];

/**
 * Stores jobs in an append-only log in a local directory, which is chosen when the store opens:
 * - The environment variable `QUEUE_DIRECTORY`, if it is set. With `NODE_ENV=production`, the boot fails without it.
 * - Under Vitest, Jest or Node's test runner, a new temporary directory. It has no `backup`, and is deleted when the
 *   store closes.
 * - Otherwise, `data/queue`.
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
      if (options instanceof URL) logger?.warn('logStore(url) ignores the URL. Write logStore({ directory: url }).');
      const { shared = !expectsLock } = options;
      const all = {
        openTimeoutMs: timeoutMs,
        logger,
        ...options,
        shared,
        ...(declaresRetention && { saveRetention: false }),
      };
      if ('directory' in options) return openLogStore({ ...all, directory: options.directory });
      const directory = defaultDirectory();
      if (directory !== undefined) {
        return process.env.QUEUE_DIRECTORY ? openLogStore({ ...all, directory }) : openDefault(all);
      }
      if (!isProduction()) return openTemporary(all);
      throw new InvalidArgumentError(
        'directory',
        'logStore() needs a directory when NODE_ENV is production. Set the environment variable QUEUE_DIRECTORY to ' +
          'an absolute path that deployments do not replace, such as a folder on a persistent volume. ' +
          CONFIG_MODULE_HINT,
      );
    },
  };
}

/** Returns `undefined` in production and in tests, unless the environment names a directory. */
function defaultDirectory(): string | undefined {
  const isTest = TEST_RUNNER_VARIABLES.some((name) => process.env[name]);
  return process.env.QUEUE_DIRECTORY || (isProduction() || isTest ? undefined : DEFAULT_DIRECTORY);
}

function isProduction(): boolean {
  return process.env.NODE_ENV === 'production';
}

async function openDefault(options: WithoutDirectory): Promise<JobStore> {
  const store = await openLogStore({ ...options, directory: DEFAULT_DIRECTORY });
  defaultDirectoryOf(store).notice = defaultDirectoryNotice(options.acceptDataLoss ?? false);
  return store;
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
