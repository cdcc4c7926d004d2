import { basename, dirname, resolve } from 'node:path';
import type { SeededRandom } from '@holdfast/testing';
import type {
  DirectoryEntry,
  FileLock,
  FileSystem,
  LockHolder,
  LogFile,
} from '../../src/log-store/log/disk/file-system.js';
import { GONE_SUFFIX } from '../../src/log-store/log/format/segment-name.js';
import { SimDirectory, type SimDisk, systemError } from './sim-disk.js';
import { SimInode } from './sim-inode.js';

/** Thrown at a simulated crash. The catcher must discard the process and start a new one on the same disk. */
export class ProcessEnded extends Error {}

/** The fault to inject at a step. `end` crashes the process or machine in the middle of it. */
export type Fault = 'end' | 'EIO' | 'ENOSPC';

export interface FaultPlan {
  /** A zero-based index among the steps that change the disk. */
  readonly atStep: number;
  readonly fault: Fault;
}

/** A step that changes the disk. */
export type StepKind = 'create' | 'link' | 'rename' | 'remove' | 'syncDirectory' | 'truncate' | 'write' | 'sync';

/** Observes the disk at an I/O event. `torn` means that a write is partly done. */
export type Watch = (kind: StepKind, torn: boolean) => void;

/**
 * One process's view of a simulated disk. It counts the steps that change the disk and can inject a fault at one of
 * them. Background syncs complete when the test calls `finishSyncs`.
 */
export class SimFileSystem implements FileSystem {
  steps = 0;
  /** As on Windows, an open file can never be replaced. If this is set, it cannot be removed either. */
  pinsOpenFiles = false;
  /** Enables random short writes and reads. */
  shortWrites = false;
  plan: FaultPlan | undefined;
  /** The probability that a read fails. */
  readFailures = 0;
  /** Called before each step that changes the disk, and sometimes in the middle of a write. */
  watch: Watch | undefined;
  /** Called before each read, for example to advance the clock on a slow disk. */
  reading: (() => void) | undefined;
  /** Called after each write, except for preallocation. */
  wrote: ((bytes: number) => void) | undefined;
  /** Called when an operation fails because of an injected fault or a full disk. */
  failed: ((kind: StepKind | 'read', code: string, path: string) => void) | undefined;
  readonly disk: SimDisk;
  readonly random: SeededRandom;
  #ended = false;
  #syncs: (() => void)[] = [];

  constructor(disk: SimDisk, random: SeededRandom, plan?: FaultPlan) {
    this.disk = disk;
    this.random = random;
    this.plan = plan;
  }

  list(directory: string): readonly DirectoryEntry[] {
    this.alive();
    const folders = [...this.disk.directories.keys()].filter((path) => dirname(path) === directory);
    const files = [...this.disk.directory(directory).current.keys()];
    return [
      ...folders.map((path) => ({ name: basename(path), isFile: false })),
      ...files.map((name) => ({ name, isFile: true })),
    ];
  }

  createDirectory(path: string): void {
    this.alive();
    if (!this.disk.directories.has(path)) this.disk.directories.set(path, new SimDirectory());
  }

  /** This disk has no symbolic links. */
  realPath(path: string): string {
    return resolve(path);
  }

  open(path: string, mode: 'read' | 'write' | 'create'): LogFile {
    this.alive();
    const directory = this.disk.directory(dirname(path));
    const name = basename(path);
    const found = directory.current.get(name);
    if (mode !== 'create') {
      if (found === undefined) throw systemError('ENOENT', path);
      return new SimLogFile(this, found, path);
    }
    if (found !== undefined) throw systemError('EEXIST', path);
    const inode = new SimInode();
    this.step('create', path, () => directory.change({ kind: 'create', name, inode }));
    return new SimLogFile(this, inode, path);
  }

  /** Whether hard links are supported. */
  canLink = true;

  link(from: string, to: string): void {
    const inode = this.disk.directory(dirname(from)).current.get(basename(from));
    if (inode === undefined) throw systemError('ENOENT', from);
    const directory = this.disk.directory(dirname(to));
    if (directory.current.has(basename(to))) throw systemError('EEXIST', to);
    if (!this.canLink) throw systemError('EXDEV', to);
    this.step('link', to, () => directory.change({ kind: 'create', name: basename(to), inode }));
  }

  rename(from: string, to: string): void {
    const source = this.disk.directory(dirname(from));
    const inode = source.current.get(basename(from));
    if (inode === undefined) throw systemError('ENOENT', from);
    if (this.disk.isOpen(to)) throw systemError('EPERM', to);
    // Renaming a retired segment counts as a removal, because its failure is equally harmless.
    this.step(to.endsWith(GONE_SUFFIX) ? 'remove' : 'rename', from, () => {
      if (dirname(from) === dirname(to)) {
        source.change({ kind: 'rename', from: basename(from), to: basename(to), inode });
        return;
      }
      this.disk.directory(dirname(to)).change({ kind: 'create', name: basename(to), inode });
      source.change({ kind: 'remove', name: basename(from) });
    });
  }

  remove(path: string): void {
    const directory = this.disk.directory(dirname(path));
    if (!directory.current.has(basename(path))) throw systemError('ENOENT', path);
    if (this.pinsOpenFiles && this.disk.isOpen(path)) throw systemError('EPERM', path);
    this.step('remove', path, () => directory.change({ kind: 'remove', name: basename(path) }));
  }

  /** Removes the file immediately, since the log does not depend on the timing. */
  removeInBackground(path: string): void {
    try {
      this.remove(path);
    } catch (error) {
      if (error instanceof ProcessEnded) throw error;
    }
  }

  syncDirectory(path: string): void {
    this.step('syncDirectory', path, () => this.disk.directory(path).sync());
  }

  freeBytes(): number | undefined {
    return this.disk.freeBytes;
  }

  lock(path: string): FileLock | LockHolder {
    this.alive();
    if (this.disk.locks.has(path)) return { holderPid: 1 };
    this.disk.locks.add(path);
    return { isAt: (at) => this.disk.locks.has(at), unlock: () => this.disk.locks.delete(path) };
  }

  /** The latency to report for background syncs. */
  syncTookMs: number | undefined;

  /** Completes all pending background syncs. */
  finishSyncs(): void {
    for (const finish of this.#syncs.splice(0)) finish();
  }

  /** If set, `tellSyncs` completes the pending syncs. */
  syncsArePrompt = false;

  tellSyncs(): void {
    if (this.syncsArePrompt && this.plan === undefined) this.finishSyncs();
  }

  beginSync(finish: () => void): void {
    this.#syncs.push(finish);
  }

  /** Runs one step, or injects the planned fault. `broken` applies the step's partial effect. */
  step(kind: StepKind, path: string, apply: () => void, broken?: (fault: Fault) => void): void {
    this.alive();
    this.watch?.(kind, false);
    if (this.steps++ !== this.plan?.atStep) {
      apply();
      return;
    }
    const { fault } = this.plan;
    broken?.(fault);
    if (fault !== 'end') throw this.failure(kind, fault, path);
    this.#ended = true;
    throw new ProcessEnded('The process ended here.');
  }

  failure(kind: StepKind | 'read', code: string, path: string): Error {
    this.failed?.(kind, code, path);
    return systemError(code, path);
  }

  /** Use this to detect a crash, because the log may wrap ProcessEnded in another error. */
  get ended(): boolean {
    return this.#ended;
  }

  alive(): void {
    if (this.#ended) throw new ProcessEnded('The process has already ended.');
  }
}

class SimLogFile implements LogFile {
  readonly #system: SimFileSystem;
  readonly #inode: SimInode;
  readonly #path: string;

  constructor(system: SimFileSystem, inode: SimInode, path: string) {
    this.#system = system;
    this.#inode = inode;
    this.#path = path;
    system.disk.handles.set(this, inode);
  }

  size(): number {
    this.#system.alive();
    return this.#inode.current.length;
  }

  dataEnd(): number {
    this.#system.alive();
    return this.#inode.current.findLastIndex((byte) => byte !== 0) + 1;
  }

  read(into: Uint8Array, position: number): number {
    const { random, readFailures } = this.#system;
    this.#system.alive();
    this.#system.reading?.();
    if (readFailures > 0 && random.chance(readFailures)) throw this.#system.failure('read', 'EIO', this.#path);
    const rest = this.#inode.current.subarray(position, position + into.length);
    const count = this.#system.shortWrites
      ? Math.min(rest.length, 1 + this.#system.random.below(rest.length + 1))
      : rest.length;
    into.set(rest.subarray(0, count));
    return count;
  }

  write(bytes: Uint8Array, position: number): number {
    const taken = this.#put(bytes, position);
    this.#system.wrote?.(taken);
    return taken;
  }

  #put(bytes: Uint8Array, position: number): number {
    const { random, shortWrites } = this.#system;
    const wanted = shortWrites && random.chance(0.3) ? 1 + random.below(bytes.length) : bytes.length;
    const taken = this.#asFits(position, wanted);
    const write = (from: number, to: number) => this.#inode.write(position + from, bytes.subarray(from, to));
    this.#system.step(
      'write',
      this.#path,
      () => {
        const torn = this.#system.watch === undefined ? 0 : random.below(taken);
        if (torn > 0) {
          write(0, torn);
          this.#system.watch?.('write', true);
        }
        write(torn, taken);
      },
      () => write(0, random.below(taken + 1)),
    );
    return taken;
  }

  /** Returns how many bytes fit. A full disk accepts a prefix of the write or throws ENOSPC. */
  #asFits(position: number, wanted: number): number {
    const { disk, random } = this.#system;
    const freeBytes = this.#inode.current.length + (disk.freeBytes ?? Number.POSITIVE_INFINITY) - position;
    if (wanted <= freeBytes) return wanted;
    if (freeBytes <= 0 || random.chance(0.5)) throw this.#system.failure('write', 'ENOSPC', this.#path);
    return freeBytes;
  }

  makeRoom(bytes: number, position: number): number {
    try {
      return this.#put(new Uint8Array(bytes), position);
    } catch (error) {
      if (error instanceof Error && 'code' in error && error.code === 'ENOSPC') return 0;
      throw error;
    }
  }

  truncate(bytes: number): void {
    this.#system.step('truncate', this.#path, () => this.#inode.truncate(bytes));
  }

  syncData(): void {
    this.#system.step(
      'sync',
      this.#path,
      () => this.#inode.sync(),
      (fault) => {
        if (fault !== 'end') this.#inode.failSync(this.#system.random);
      },
    );
  }

  sync(): void {
    this.syncData();
  }

  syncDataInBackground(done: (error: Error | undefined, tookMs?: number) => void): void {
    this.#system.alive();
    const covered = this.#inode.changes;
    this.#system.beginSync(() => {
      try {
        this.#finishSync(covered);
      } catch (error) {
        if (error instanceof ProcessEnded) throw error;
        done(error instanceof Error ? error : new Error(String(error)));
        return;
      }
      done(undefined, this.#system.syncTookMs);
    });
  }

  isAt(path: string): boolean {
    return this.#system.disk.directory(dirname(path)).current.get(basename(path)) === this.#inode;
  }

  close(): void {
    this.#system.disk.handles.delete(this);
  }

  #finishSync(covered: number): void {
    this.#system.step(
      'sync',
      this.#path,
      () => this.#inode.sync(covered),
      (fault) => {
        if (fault !== 'end') this.#inode.failSync(this.#system.random);
      },
    );
  }
}
