/**
 * The log's only interface to the disk, so that tests can substitute a simulated disk that tears writes, drops unsynced
 * data and injects errors. Calls are synchronous because the engine has its own thread; only a commit's sync and file
 * removal can run in the background.
 *
 * Operating system errors propagate unchanged (`code` is ENOSPC, EIO and so on).
 */
export interface FileSystem {
  /**
   * True on Windows: while any process has a file open, under any of its names, the file cannot be replaced, and its
   * name can outlast `remove`. The file can still be renamed.
   */
  readonly pinsOpenFiles?: boolean;
  /** Lists a directory. Throws ENOENT if it does not exist. */
  list(directory: string): readonly DirectoryEntry[];
  /** Creates the directory and any missing parents, and makes the new entries durable. */
  createDirectory(directory: string): void;
  /** Returns the absolute path, with symbolic links resolved in the part that exists. */
  realPath(path: string): string;
  /**
   * Opens a regular file without following symbolic links. `read` (read-only) and `write` (read-write) need an existing
   * file; `create` (read-write) throws EEXIST if the file exists.
   */
  open(path: string, mode: 'read' | 'write' | 'create'): LogFile;
  /**
   * Creates a hard link; `to` must not exist. Throws EXDEV, EPERM or similar across devices or if links are
   * unsupported.
   */
  link(from: string, to: string): void;
  /** Atomically replaces `to` if it exists. The caller must not have `to` open. */
  rename(from: string, to: string): void;
  remove(path: string): void;
  /**
   * Removes a file on another thread, because unlinking a large file can take many milliseconds. Best effort: errors
   * are ignored, and a crash may leave the file behind.
   */
  removeInBackground(path: string): void;
  /** Makes the directory's entries durable, including creations, renames and removals. */
  syncDirectory(directory: string): void;
  /** Returns the free space on the directory's file system, or `undefined` if it is unknown. */
  freeBytes(directory: string): number | undefined;
  /**
   * Runs the `done` callbacks of background syncs that have succeeded, without waiting for the event loop, which
   * back-to-back calls could starve. Must not be called from such a callback.
   */
  tellSyncs(): void;
  /**
   * Takes an exclusive lock on a file, creating the file if necessary, and records the holder's PID for diagnostics.
   * The lock lasts until `unlock` or process exit, and also excludes other callers in this process.
   * @returns the lock, or the current holder if the file is already locked
   */
  lock(path: string): FileLock | LockHolder;
}

export interface DirectoryEntry {
  readonly name: string;
  readonly isFile: boolean;
}

export interface LogFile {
  size(): number;
  /** Returns the offset just past the last non-zero byte. Only preallocated zeros can follow it. */
  dataEnd(): number;
  /** Reads at `position`, possibly fewer bytes than requested. Returns 0 at the end of the file. */
  read(into: Uint8Array, position: number): number;
  /** Writes at `position`, possibly fewer bytes than given. Throws rather than returning 0. */
  write(bytes: Uint8Array, position: number): number;
  /**
   * Preallocates space by writing zeros at or past the end of the file. A full disk is not an error.
   * @returns the number of bytes written, which may be less than `bytes` or 0
   */
  makeRoom(bytes: number, position: number): number;
  /** Truncates the file and frees the space. A crash before the next sync can undo this. */
  truncate(bytes: number): void;
  /** Calls `fdatasync`: the contents and size are durable when it returns. */
  syncData(): void;
  /**
   * Runs `fdatasync` on another thread, at most one at a time per file. `done` is called exactly once, in a later event
   * loop turn or from `tellSyncs`, even if the file has been closed. `tookMs` is the disk's latency, if known.
   */
  syncDataInBackground(done: (error: Error | undefined, tookMs?: number) => void): void;
  /** Calls `fsync`, which also makes all metadata durable. Used for new files. */
  sync(): void;
  /** Whether `path` still refers to this open file. */
  isAt(path: string): boolean;
  close(): void;
}

export interface FileLock {
  /** Whether `path` still refers to the locked file. */
  isAt(path: string): boolean;
  unlock(): void;
}

export interface LockHolder {
  readonly holderPid: number | undefined;
}
