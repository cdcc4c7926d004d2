import { join } from 'node:path';
import type { Random } from '@holdfast/contract';
import type { FileSystem, LogFile } from './file-system.js';

export const RESERVE_NAME = 'disk.reserve';
/** Bytes written per `grow` call, which takes well under a millisecond. */
const STEP_BYTES = 512 * 1024;
/**
 * The size of the random block that repeats through the file. It exceeds the unit in which file systems compress or
 * deduplicate.
 */
const BLOCK_BYTES = 64 * 1024;
/** At or below this size, the remaining reserve is released all at once. */
const RELEASE_ALL_BYTES = 16 * 1024;

/**
 * A placeholder file that occupies disk space so that the space can be released when the disk is full. Its contents are
 * random, because a file system could store zeros as a hole. It is never synced or read.
 */
export class DiskReserve {
  readonly #fileSystem: FileSystem;
  readonly #path: string;
  readonly #random: Random;
  #file: LogFile | undefined;
  #heldBytes = 0;
  #block: Uint8Array | undefined;

  /** Reuses the reserve file of a previous owner, if there is one, and truncates it to at most `bytes`. */
  constructor(fileSystem: FileSystem, directory: string, random: Random, bytes: number) {
    this.#fileSystem = fileSystem;
    this.#path = join(directory, RESERVE_NAME);
    this.#random = random;
    if (!fileSystem.list(directory).some(({ name, isFile }) => isFile && name === RESERVE_NAME)) return;
    if (bytes === 0) {
      fileSystem.remove(this.#path);
      return;
    }
    this.#file = fileSystem.open(this.#path, 'write');
    this.#heldBytes = this.#file.size();
    if (this.#heldBytes > bytes) this.#cutTo(bytes);
  }

  get heldBytes(): number {
    return this.#heldBytes;
  }

  /** Extends the file by one step towards a total of `bytes`. File system errors propagate. */
  grow(bytes: number): void {
    this.#file ??= this.#fileSystem.open(this.#path, 'create');
    this.#block ??= this.#random.bytes(BLOCK_BYTES);
    const end = Math.min(bytes, this.#heldBytes + STEP_BYTES);
    while (this.#heldBytes < end) {
      const block = this.#block.subarray(0, end - this.#heldBytes);
      this.#heldBytes += this.#file.write(block, this.#heldBytes);
    }
    if (end === bytes) this.#block = undefined;
  }

  /** Releases half of the reserve. Returns `false` if it was already empty. */
  giveUp(): boolean {
    if (this.#heldBytes === 0) return false;
    this.#cutTo(this.#heldBytes <= RELEASE_ALL_BYTES ? 0 : Math.floor(this.#heldBytes / 2));
    return true;
  }

  close(): void {
    this.#file?.close();
    this.#file = undefined;
  }

  #cutTo(bytes: number): void {
    this.#file?.truncate(bytes);
    this.#heldBytes = bytes;
  }
}
