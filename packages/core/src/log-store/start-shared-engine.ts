import { hostname } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { StoreOpenError } from '@holdfast/contract';
import { invariant } from '../runtime/invariant.js';
import { systemClock } from '../runtime/system-clock.js';
import { startEngineThread } from './client/engine-thread-process.js';
import type { SharedDirectory } from './client/sharing/election.js';
import { SharedEngine } from './client/sharing/shared-engine.js';
import type { EngineProcess } from './client/supervisor/engine-process.js';
import type { EngineThreadData } from './engine-thread.js';
import { codeOf } from './log/disk/system-error.js';
import { inheritOwner } from './log/file-ownership.js';
import { NodeFileSystem } from './log/node-file-system.js';
import { connectLocally, removeAddress } from './processes/local-socket.js';
import { ProcessDirectory, type SessionLock } from './processes/process-directory.js';
import { PROTOCOL_VERSIONS } from './protocol/socket/socket-messages.js';

export interface SharedStart {
  readonly directory: string;
  readonly previousStoreTag: string | undefined;
  readonly openTimeoutMs: number;
  /** The options of the engine, if this process becomes the owner. A tool has none. */
  readonly engine?: Omit<EngineThreadData, 'port' | 'hello' | 'directory' | 'previousStoreTag'>;
}

/**
 * Joins the processes that share a directory. If its file system cannot hold their files, the log is opened
 * exclusively, so that a single process still runs there.
 * @throws StoreOpenError
 */
export function startSharedEngine(start: SharedStart): EngineProcess {
  const { directory, previousStoreTag, engine } = start;
  const processes = new ProcessDirectory(directory, inheritOwner);
  let isDirectoryUsable = false;
  let session: SessionLock;
  try {
    if (engine !== undefined && previousStoreTag === undefined) new NodeFileSystem().createDirectory(directory);
    isDirectoryUsable = true;
    session = processes.register(engine === undefined);
  } catch (error) {
    const problem = error instanceof Error ? error.message : String(error);
    const canOpenAlone = engine !== undefined && isDirectoryUsable && !UNUSABLE.has(codeOf(error));
    if (!canOpenAlone) throw new StoreOpenError(directory, problem, { cause: error });
    warnUnshared(directory, problem);
    return startEngineThread({ ...engine, directory, previousStoreTag });
  }
  return new SharedEngine({
    directory: sharedDirectory(start, processes),
    hello: {
      versions: PROTOCOL_VERSIONS,
      session: session.name,
      process: { pid: process.pid, host: hostname() },
      isTool: engine === undefined,
      knowsFacts: true,
      sinceMs: systemClock.now(),
      storeTag: previousStoreTag,
    },
    clock: systemClock,
    openTimeoutMs: start.openTimeoutMs,
    renewal: { path: './system-file-touch.js', data: { file: join(processes.path, session.name) } },
    endSession: () => session.release(),
    onUnshared: (reason) => warnUnshared(directory, reason),
  });
}

/** Errors after which an exclusive open would fail as well. */
const UNUSABLE: ReadonlySet<unknown> = new Set(['ENOENT', 'ENOTDIR', 'EACCES', 'EROFS']);

function sharedDirectory({ directory, engine }: SharedStart, processes: ProcessDirectory): SharedDirectory {
  return {
    location: directory,
    tryLockOwnership: () => processes.tryLockOwnership(),
    startEngine(hello) {
      invariant(engine !== undefined, 'a tool never owns the log');
      removeAddress(processes.path);
      return startEngineThread({ ...engine, directory, previousStoreTag: hello.storeTag, hello });
    },
    connect: () => connectLocally(processes.path),
    isShared: () => processes.isShared(),
  };
}

function warnUnshared(directory: string, reason: string): void {
  process.emitWarning(
    `${directory} cannot be shared with other processes (${reason}), so this process opens it exclusively. Use a ` +
      'directory on a local file system, or set shared: false.',
    { type: 'HoldfastWarning', code: 'STORE_NOT_SHARED' },
  );
}
