import type { FileSystem, LogFile } from './file-system.js';
import { isDiskFull } from './system-error.js';

export interface Reserve {
  /** Called after each write. */
  wrote(bytes: number): void;
  /** Whether there is enough spare space to preallocate `bytes`. */
  mayPreallocate(bytes: number): boolean;
  /** Releases part of the reserve. Returns `false` if nothing was left. */
  giveUp(): boolean;
}

/**
 * Wraps a file system so that a call that fails on a full disk is retried for as long as the reserve can release space.
 * Syncs are never retried, because the state after a failed sync is unknown.
 */
export function fileSystemWithReserve(fileSystem: FileSystem, reserve: Reserve): FileSystem {
  const retry = <Result>(call: () => Result): Result => {
    for (;;) {
      try {
        return call();
      } catch (error) {
        if (!isDiskFull(error) || !reserve.giveUp()) throw error;
      }
    }
  };
  return {
    pinsOpenFiles: fileSystem.pinsOpenFiles === true,
    list: (directory) => fileSystem.list(directory),
    createDirectory: (directory) => retry(() => fileSystem.createDirectory(directory)),
    realPath: (path) => fileSystem.realPath(path),
    open: (path, mode) => {
      const file = retry(() => fileSystem.open(path, mode));
      return mode === 'read' ? file : withReserve(file, reserve, retry);
    },
    link: (from, to) => retry(() => fileSystem.link(from, to)),
    rename: (from, to) => retry(() => fileSystem.rename(from, to)),
    remove: (path) => fileSystem.remove(path),
    removeInBackground: (path) => fileSystem.removeInBackground(path),
    syncDirectory: (directory) => fileSystem.syncDirectory(directory),
    tellSyncs: () => fileSystem.tellSyncs(),
    freeBytes: (directory) => fileSystem.freeBytes(directory),
    lock: (path) => fileSystem.lock(path),
  };
}

function withReserve(file: LogFile, reserve: Reserve, retry: <Result>(call: () => Result) => Result): LogFile {
  return {
    size: () => file.size(),
    dataEnd: () => file.dataEnd(),
    read: (into, position) => file.read(into, position),
    write: (bytes, position) => {
      const count = retry(() => file.write(bytes, position));
      reserve.wrote(count);
      return count;
    },
    // Preallocation is optional, so it never uses the reserve.
    makeRoom: (bytes, position) => {
      if (!reserve.mayPreallocate(bytes)) return 0;
      const count = file.makeRoom(bytes, position);
      reserve.wrote(count);
      return count;
    },
    // On a copy-on-write file system, even truncation needs free space.
    truncate: (bytes) => retry(() => file.truncate(bytes)),
    syncData: () => file.syncData(),
    syncDataInBackground: (done) => file.syncDataInBackground(done),
    sync: () => file.sync(),
    isAt: (path) => file.isAt(path),
    close: () => file.close(),
  };
}
