import { basename, dirname } from 'node:path';
import type { SeededRandom } from '@holdfast/testing';
import type { SimInode } from './sim-inode.js';

type Names = Map<string, SimInode>;
type Copies = Map<SimInode, SimInode>;

type NameChange =
  | { readonly kind: 'create'; readonly name: string; readonly inode: SimInode }
  | { readonly kind: 'remove'; readonly name: string }
  | { readonly kind: 'rename'; readonly from: string; readonly to: string; readonly inode: SimInode };

/** Directory entries become durable only on sync. A crash keeps a prefix or a random subset of the unsynced changes. */
export class SimDirectory {
  readonly current: Names = new Map();
  #durable: Names = new Map();
  #unsynced: NameChange[] = [];

  change(change: NameChange): void {
    apply(this.current, change);
    this.#unsynced.push(change);
  }

  sync(): void {
    for (const change of this.#unsynced.splice(0)) apply(this.#durable, change);
  }

  /** @param copies the inodes already copied, since one inode can appear under several names */
  copy(copies: Copies): SimDirectory {
    const copy = new SimDirectory();
    for (const [name, inode] of this.current) copy.current.set(name, copyOf(inode, copies));
    for (const [name, inode] of this.#durable) copy.#durable.set(name, copyOf(inode, copies));
    copy.#unsynced = this.#unsynced.map((change) =>
      change.kind === 'remove' ? change : { ...change, inode: copyOf(change.inode, copies) },
    );
    return copy;
  }

  crash(random: SeededRandom): void {
    const inOrder = random.chance(0.5);
    const count = random.below(this.#unsynced.length + 1);
    const kept = inOrder ? this.#unsynced.slice(0, count) : this.#unsynced.filter(() => random.chance(0.5));
    for (const change of kept) apply(this.#durable, change);
    this.#unsynced = [];
    this.current.clear();
    for (const [name, inode] of this.#durable) this.current.set(name, inode);
  }
}

function copyOf(inode: SimInode, copies: Copies): SimInode {
  const copy = copies.get(inode) ?? inode.copy();
  copies.set(inode, copy);
  return copy;
}

function apply(names: Names, change: NameChange): void {
  if (change.kind === 'create') names.set(change.name, change.inode);
  if (change.kind === 'remove') names.delete(change.name);
  if (change.kind !== 'rename') return;
  names.delete(change.from);
  names.set(change.to, change.inode);
}

/** A simulated disk together with the operating system's cache. It outlives the processes that use it. */
export class SimDisk {
  readonly directories = new Map<string, SimDirectory>();
  /** The limit on the total size of all files. */
  capacityBytes = Number.POSITIVE_INFINITY;
  /** The paths of held locks, which are released when the process ends. */
  readonly locks = new Set<string>();
  /** Open files by handle, which are closed when the process ends. */
  readonly handles = new Map<object, SimInode>();

  /** Copies the disk, including its unsynced changes but not its locks or handles. */
  copy(): SimDisk {
    const copy = new SimDisk();
    const copies: Copies = new Map();
    for (const [path, directory] of this.directories) copy.directories.set(path, directory.copy(copies));
    copy.capacityBytes = this.capacityBytes;
    return copy;
  }

  directory(path: string): SimDirectory {
    const found = this.directories.get(path);
    if (found === undefined) throw systemError('ENOENT', path);
    return found;
  }

  /** Simulates a power failure: unsynced changes survive at random. */
  crash(random: SeededRandom): void {
    this.kill();
    for (const directory of this.directories.values()) directory.crash(random);
    for (const directory of this.directories.values()) {
      for (const inode of directory.current.values()) inode.crash(random);
    }
  }

  /** Simulates a process kill: written data stays readable but unsynced. */
  kill(): void {
    this.locks.clear();
    this.handles.clear();
  }

  isOpen(path: string): boolean {
    const inode = this.directory(dirname(path)).current.get(basename(path));
    return inode !== undefined && [...this.handles.values()].includes(inode);
  }

  get usedBytes(): number {
    let used = 0;
    for (const { current } of this.directories.values()) {
      for (const inode of current.values()) used += inode.current.length;
    }
    return used;
  }

  /** `undefined` if the capacity is unlimited. */
  get freeBytes(): number | undefined {
    if (this.capacityBytes === Number.POSITIVE_INFINITY) return undefined;
    return Math.max(0, this.capacityBytes - this.usedBytes);
  }

  /** Returns the contents of all files by path, for comparisons. */
  contents(): Map<string, string> {
    const result = new Map<string, string>();
    for (const [path, directory] of this.directories) {
      for (const [name, inode] of directory.current) {
        result.set(`${path}/${name}`, Buffer.from(inode.current).toString('latin1'));
      }
    }
    return result;
  }
}

export function systemError(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: simulated, ${path}`), { code });
}
