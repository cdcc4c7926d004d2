import { codeOf } from '../log/disk/system-error.js';
import { type Archive, HEAD, inParallel } from './archive.js';
import { type BackupHead, bytesOf, extentNamesOf } from './backup-head.js';
import type { ListedObject } from './targets/target.js';

/** Three days have up to 4,320 points, and each takes a small request. */
const READS_AT_ONCE = 16;

/** Judges from a listing which states of a backup can be restored, without downloading their data. */
export class Inventory {
  /** The names of all points and of all extents, oldest first. */
  readonly points: readonly string[];
  readonly extents: readonly string[];
  /** The objects that are known to be missing, empty, archived or corrupt. */
  readonly unreadable: Set<string>;
  readonly #archive: Archive;
  readonly #listed: Set<string>;

  private constructor(archive: Archive, points: readonly ListedObject[], extents: readonly ListedObject[]) {
    this.#archive = archive;
    this.points = points.map(({ name }) => name);
    this.extents = extents.map(({ name }) => name);
    this.unreadable = new Set([...points, ...extents].filter(({ isReadable }) => !isReadable).map(({ name }) => name));
    this.#listed = new Set(this.extents);
  }

  /** Extents are listed last, so the listing includes those of every listed point and of any head read earlier. */
  static async take(archive: Archive): Promise<Inventory> {
    return new Inventory(archive, await archive.list('points'), await archive.list('data'));
  }

  /** Also adds the state's missing extents to `unreadable`. */
  canRestore(state: BackupHead): boolean {
    const names = extentNamesOf(state);
    for (const name of names) if (!this.#listed.has(name)) this.unreadable.add(name);
    return state.segments.length > 0 && !names.some((name) => this.unreadable.has(name));
  }

  /** Returns the state of a point, unless it cannot be restored or has just been pruned. */
  async restorable(point: string): Promise<BackupHead | undefined> {
    if (this.unreadable.has(point)) return undefined;
    const state = await this.#archive.pointIfPresent(point).catch((error) => {
      if (codeOf(error) !== 'BACKUP_DAMAGED') throw error;
      this.unreadable.add(point);
    });
    return state && this.canRestore(state) ? state : undefined;
  }

  markUploaded(extent: string): void {
    this.#listed.add(extent);
    this.unreadable.delete(extent);
  }
}

export interface StateList {
  /** The states that can be restored, oldest first. */
  readonly states: readonly { readonly atMs: number; readonly bytes: number }[];
  /** Whether a restore without a time succeeds. */
  readonly hasLatest: boolean;
  /** The number of objects that are missing, empty, archived or corrupt. */
  readonly unreadable: number;
}

/** Only reads the backup. */
export async function listStates(
  archive: Archive,
  onProgress: (done: number, all: number) => void,
): Promise<StateList> {
  const { head, source } = await archive.latestForRestore();
  const inventory = await Inventory.take(archive);
  const sizes = new Map<number, number>();
  let done = 0;
  const read = async (point: string): Promise<void> => {
    const state = await inventory.restorable(point);
    if (state !== undefined) sizes.set(state.atMs, bytesOf(state));
    onProgress(++done, inventory.points.length);
  };
  await inParallel(inventory.points, read, READS_AT_ONCE);
  const hasLatest = source === HEAD && inventory.canRestore(head);
  if (hasLatest) sizes.set(head.atMs, bytesOf(head));
  const states = [...sizes].map(([atMs, bytes]) => ({ atMs, bytes })).sort((one, other) => one.atMs - other.atMs);
  return { states, hasLatest, unreadable: inventory.unreadable.size + (source === HEAD ? 0 : 1) };
}
