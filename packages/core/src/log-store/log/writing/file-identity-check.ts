import { join } from 'node:path';
import type { FileLock } from '../disk/file-system.js';
import { LOCK_NAME } from '../locking/directory-lock.js';
import type { SegmentWriter } from './segment-writer.js';

/** Bounds how long the writes that do not wait for a sync, such as claims, can go to a removed or replaced file. */
const RECHECK_MS = 100;

/**
 * Verifies that the paths of the lock file and the active segment still refer to the open files. Writes to a removed,
 * renamed or replaced file succeed but are lost, and a replaced lock file lets another process open the log.
 */
export class FileIdentityCheck {
  readonly #lockPath: string;
  readonly #lock: FileLock;
  readonly #monotonicMs: () => number;
  #checkedMs = Number.NEGATIVE_INFINITY;

  constructor(directory: string, lock: FileLock, monotonicMs: () => number) {
    this.#lockPath = join(directory, LOCK_NAME);
    this.#lock = lock;
    this.#monotonicMs = monotonicMs;
  }

  /**
   * Checks both files, at most once per interval.
   * @throws Error naming the file that was removed or replaced
   */
  check(active: SegmentWriter, path: string): void {
    const nowMs = this.#monotonicMs();
    if (nowMs - this.#checkedMs < RECHECK_MS) return;
    this.#checkedMs = nowMs;
    if (!this.#lock.isAt(this.#lockPath)) throw replacedError(this.#lockPath);
    this.checkSegment(active, path);
  }

  /** @throws Error if the segment was removed or replaced */
  checkSegment(active: SegmentWriter, path: string): void {
    if (!active.file.isAt(path)) throw replacedError(path);
  }
}

function replacedError(path: string): Error {
  return new Error(
    `${path} was removed, moved or replaced while the store was open, so further writes would be lost. ` +
      'Restore the directory to its previous state',
  );
}
