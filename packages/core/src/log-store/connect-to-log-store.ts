import { StoreOpenError } from '@holdfast/contract';
import { checkOptions, optionsOf, readOpeningRules } from '@holdfast/contract/internal';
import { systemClock } from '../runtime/system-clock.js';
import { logDirectoryPath } from './client/directory-path.js';
import type { LogStore } from './client/log-store.js';
import { LogStoreClient } from './client/log-store-client.js';
import { afterOverdueWork } from './client/port-client.js';
import { chooseLogDirectory } from './directory-choice.js';
import { prepareCopyDirectory } from './log/copy-directory.js';
import { inheritOwner } from './log/file-ownership.js';
import { NodeFileSystem } from './log/node-file-system.js';
import { checkedOpenTimeout, type LogStoreOptions } from './open-log-store.js';
import { ProcessDirectory } from './processes/process-directory.js';
import { startSharedEngine } from './start-shared-engine.js';

/**
 * Connects your own script to the log of a running application, which must share its directory. Unlike `openLogStore`,
 * it creates no store and never takes over the log, so it cannot apply other options, such as a shorter retention, to
 * the application's jobs.
 *
 * While the application is stopped, calls are rejected with `StoreFailedError`, and the store keeps trying to
 * reconnect.
 * @returns `undefined` if no running process shares the directory.
 * @throws StoreOpenError if the directory cannot be read, or its owner does not respond within `openTimeoutMs`.
 * @example
 * const store = await connectToLogStore({ directory: 'data/queue' });
 */
export async function connectToLogStore(
  options: Pick<LogStoreOptions, 'directory' | 'openTimeoutMs'>,
): Promise<LogStore | undefined> {
  checkOptions(optionsOf('connectToLogStore', 'connectToLogStore'), options, ['directory', 'openTimeoutMs']);
  const fileSystem = new NodeFileSystem();
  const warn = (message: string): void =>
    process.emitWarning(message, { type: 'HoldfastWarning', code: 'DIRECTORY_PATH' });
  const directory = logDirectoryPath(fileSystem, chooseLogDirectory(options.directory, warn));
  const openTimeoutMs = checkedOpenTimeout(options.openTimeoutMs);
  if (!isShared(directory)) return undefined;
  try {
    const store = await LogStoreClient.open({
      startEngine: (previousStoreTag) => startSharedEngine({ directory, previousStoreTag, openTimeoutMs }),
      clock: systemClock,
      afterOverdueWork,
      location: directory,
      beforeSnapshot: (target) => prepareCopyDirectory(fileSystem, target, directory),
      openTimeoutMs,
    });
    await readOpeningRules(store);
    return store;
  } catch (error) {
    // The application may have stopped in the meantime.
    if (isShared(directory)) throw error;
    return undefined;
  }
}

/** Whether a running application shares the directory. @throws StoreOpenError if that cannot be read */
export function isShared(directory: string): boolean {
  try {
    return new ProcessDirectory(directory, inheritOwner).isShared();
  } catch (error) {
    throw new StoreOpenError(directory, error instanceof Error ? error.message : String(error), { cause: error });
  }
}
