import {
  closeSync,
  constants,
  existsSync,
  fdatasyncSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  linkSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  renameSync,
  statfsSync,
  statSync,
  unlink,
  unlinkSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import process from 'node:process';
import { findDataEnd } from './disk/data-end.js';
import type { DirectoryEntry, FileLock, FileSystem, LockHolder, LogFile } from './disk/file-system.js';
import { codeOf, isDiskFull } from './disk/system-error.js';
import { cannotFlushDirectory, retryWhileInUse } from './disk/windows-files.js';
import { DIRECTORY_MODE, inheritOwner } from './file-ownership.js';
import { tryLockFile } from './locking/file-lock.js';
import { readHolderPid } from './locking/holder-pid.js';
import { type SyncDone, SyncThreadOwner } from './sync-thread-owner.js';

const IS_WINDOWS = process.platform === 'win32';
// Windows has no O_NOFOLLOW or O_NONBLOCK; there they are undefined and add nothing to the flags.
const { O_CREAT, O_DIRECTORY, O_EXCL, O_NOFOLLOW, O_NONBLOCK, O_RDONLY, O_RDWR } = constants;
// O_NONBLOCK prevents a hang if a named pipe has a segment's name.
const OPEN_FLAGS = {
  read: O_RDONLY | O_NOFOLLOW | O_NONBLOCK,
  write: O_RDWR | O_NOFOLLOW | O_NONBLOCK,
  create: O_RDWR | O_CREAT | O_EXCL | O_NOFOLLOW,
} as const;
/** Payloads may contain personal data, so only the process's user can read them. */
const FILE_MODE = 0o600;

/** The real file system, accessed through Node's synchronous API. */
export class NodeFileSystem implements FileSystem {
  readonly pinsOpenFiles = IS_WINDOWS;
  #syncThread: SyncThreadOwner | undefined;
  #openForWriting = 0;

  list(directory: string): readonly DirectoryEntry[] {
    return readdirSync(directory, { withFileTypes: true }).map((entry) => ({
      name: entry.name,
      isFile: entry.isFile(),
    }));
  }

  createDirectory(directory: string): void {
    const made: string[] = [];
    makeDirectory(resolve(directory), made);
    for (const path of made.reverse()) this.syncDirectory(dirname(path));
  }

  realPath(path: string): string {
    const absolute = resolve(path);
    const parent = dirname(absolute);
    if (existsSync(absolute) || parent === absolute) return realpathSync(absolute);
    return join(this.realPath(parent), basename(absolute));
  }

  open(path: string, mode: 'read' | 'write' | 'create'): LogFile {
    const descriptor = openRegularFile(path, OPEN_FLAGS[mode]);
    if (mode === 'read') return new NodeLogFile(descriptor, undefined);
    this.#openForWriting++;
    return new NodeLogFile(descriptor, this);
  }

  link(from: string, to: string): void {
    linkSync(from, to);
  }

  rename(from: string, to: string): void {
    if (IS_WINDOWS) retryWhileInUse(to, () => renameSync(from, to));
    else renameSync(from, to);
  }

  remove(path: string): void {
    unlinkSync(path);
  }

  /** Uses the libuv thread pool. An application that saturates the pool delays only this removal. */
  removeInBackground(path: string): void {
    unlink(path, () => {});
  }

  syncDirectory(directory: string): void {
    if (IS_WINDOWS) syncDirectoryOnWindows(directory);
    else syncPath(directory, O_RDONLY | O_DIRECTORY);
  }

  freeBytes(directory: string): number | undefined {
    try {
      return availableBytes(statfsSync(directory));
    } catch {
      return undefined;
    }
  }

  lock(path: string): FileLock | LockHolder {
    const descriptor = openRegularFile(path, O_RDWR | O_CREAT | O_NOFOLLOW | O_NONBLOCK);
    try {
      if (!tryLockFile(descriptor, 'exclusive')) {
        const holderPid = readHolderPid(path, Date.now() - process.uptime() * 1000);
        closeSync(descriptor);
        return { holderPid };
      }
      ftruncateSync(descriptor, 0);
      writeSync(descriptor, `${JSON.stringify({ pid: process.pid, sinceMs: Date.now() })}\n`, 0);
    } catch (error) {
      closeSync(descriptor);
      throw error;
    }
    const identity = identityOf(descriptor);
    return { isAt: (at) => refersTo(at, identity), unlock: () => closeSync(descriptor) };
  }

  tellSyncs(): void {
    this.#syncThread?.reportCompleted();
  }

  syncInBackground(descriptor: number, done: SyncDone): void {
    this.#syncThread ??= new SyncThreadOwner();
    this.#syncThread.sync(descriptor, done);
  }

  /** Called by NodeLogFile. Stops the sync thread when the last writable file is closed. */
  closedForWriting(): void {
    this.#openForWriting--;
    if (this.#openForWriting > 0) return;
    this.#syncThread?.close();
    this.#syncThread = undefined;
  }
}

/** A shared buffer of zeros, allocated on demand and never modified. */
let zeros = new Uint8Array(0);

class NodeLogFile implements LogFile {
  readonly #descriptor: number;
  readonly #owner: NodeFileSystem | undefined;
  readonly #identity: FileIdentity;
  #closed = false;

  constructor(descriptor: number, owner: NodeFileSystem | undefined) {
    this.#descriptor = descriptor;
    this.#owner = owner;
    this.#identity = identityOf(descriptor);
  }

  size(): number {
    return fstatSync(this.#descriptor).size;
  }

  dataEnd(): number {
    return findDataEnd(this, this.size());
  }

  read(into: Uint8Array, position: number): number {
    return readSync(this.#descriptor, into, 0, into.length, position);
  }

  write(bytes: Uint8Array, position: number): number {
    return writeSync(this.#descriptor, bytes, 0, bytes.length, position);
  }

  makeRoom(bytes: number, position: number): number {
    if (zeros.length < bytes) zeros = new Uint8Array(bytes);
    try {
      return writeSync(this.#descriptor, zeros, 0, bytes, position);
    } catch (error) {
      if (isDiskFull(error)) return 0;
      throw error;
    }
  }

  truncate(bytes: number): void {
    ftruncateSync(this.#descriptor, bytes);
  }

  syncData(): void {
    fdatasyncSync(this.#descriptor);
  }

  syncDataInBackground(done: SyncDone): void {
    if (this.#owner === undefined) throw new Error('Cannot sync a file that was opened read-only.');
    this.#owner.syncInBackground(this.#descriptor, done);
  }

  sync(): void {
    fsyncSync(this.#descriptor);
  }

  isAt(path: string): boolean {
    return refersTo(path, this.#identity);
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    closeSync(this.#descriptor);
    this.#owner?.closedForWriting();
  }
}

interface FileIdentity {
  readonly dev: bigint;
  readonly ino: bigint;
}

function identityOf(descriptor: number): FileIdentity {
  return fstatSync(descriptor, { bigint: true });
}

function refersTo(path: string, { dev, ino }: FileIdentity): boolean {
  const found = lstatSync(path, { bigint: true, throwIfNoEntry: false });
  // On Windows some Node versions report different devices for a file's path and for its descriptor.
  return found?.ino === ino && (IS_WINDOWS || found.dev === dev);
}

/** Blocks are counted in units of `frsize`, unless the system leaves that 0. `bsize` can be far larger. */
export function availableBytes(stats: { bavail: number; bsize: number; frsize: number }): number {
  return stats.bavail * (stats.frsize || stats.bsize);
}

function syncPath(path: string, flags: number): void {
  const descriptor = openSync(path, flags);
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/** Windows flushes only handles with write access. Where it cannot, durable names depend on the NTFS journal. */
function syncDirectoryOnWindows(directory: string): void {
  try {
    syncPath(directory, O_RDWR);
  } catch (error) {
    if (!cannotFlushDirectory(error)) throw error;
  }
}

/**
 * Creates a directory, parents first. Node's `recursive` option is avoided because it loops forever when mkdir in an
 * existing directory fails with ENOENT, as in /proc or an unmounted mount point.
 * @param made collects the directories that were created
 */
function makeDirectory(path: string, made: string[]): void {
  try {
    mkdirSync(path, { mode: DIRECTORY_MODE });
  } catch (error) {
    // For a dangling symbolic link, statSync throws ENOENT, which is more helpful than EEXIST.
    if (statSync(path, { throwIfNoEntry: codeOf(error) === 'EEXIST' })?.isDirectory() === true) return;
    const parent = dirname(path);
    const isParentMissing = codeOf(error) === 'ENOENT' && parent !== path;
    if (!isParentMissing || lstatSync(parent, { throwIfNoEntry: false }) !== undefined) throw error;
    makeDirectory(parent, made);
    makeDirectory(path, made);
    return;
  }
  inheritOwner(path);
  made.push(path);
}

function openRegularFile(path: string, flags: number): number {
  const descriptor = openSync(path, flags, FILE_MODE);
  try {
    if (!fstatSync(descriptor).isFile()) {
      throw Object.assign(new Error(`${path} is not a regular file`), { code: 'EFTYPE' });
    }
    if (flags & O_CREAT) inheritOwner(path);
    return descriptor;
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
}
