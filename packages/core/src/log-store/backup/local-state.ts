import { hash, randomUUID } from 'node:crypto';
import {
  closeSync,
  constants,
  existsSync,
  fdatasyncSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { inheritOwner } from '../log/file-ownership.js';
import { tryLockFile } from '../log/locking/file-lock.js';
import { NodeFileSystem } from '../log/node-file-system.js';
import type { BackupAddress } from './backup-options.js';

/** What the processes of one log tell each other about its backup. Losing it is harmless. */
export interface BackupStatus {
  readonly copiedAtMs?: number;
  readonly oldestAtMs?: number | undefined;
  /** Why the last round failed. */
  readonly problem?: string | undefined;
  /** When the last round began. */
  readonly checkedAtMs?: number;
  /** Identifies the state of the log that the head describes. */
  readonly fingerprint?: string | undefined;
  readonly beatAtMs?: number;
  readonly pointAtMs?: number;
  readonly needsPoint?: boolean;
  readonly prunedAtMs?: number;
  readonly pruningProblem?: string | undefined;
  /** See `LocalState.identity`. */
  readonly identity?: string;
  /** When another machine's head was first seen, so that a boot which is interrupted does not wait from the start. */
  readonly seen?: { readonly id: string; readonly atMs: number };
}

export const BACKUP_FOLDER = 'backup';
const STATUS_BYTES = 8192;
const LINE_BYTES = 80;
const LINES = 8;

/**
 * The files in the log's `backup` folder for one target. They have fixed sizes and are overwritten in place, so a full
 * disk does not stop the backup.
 */
export class LocalState {
  readonly #folder: string;
  readonly #stem: string;
  readonly #restored: string;

  constructor(directory: string, { name, bucket }: BackupAddress) {
    this.#folder = join(directory, BACKUP_FOLDER);
    this.#stem = join(this.#folder, hash('sha256', bucket ? bucket.url + bucket.prefix : name).slice(0, 16));
    this.#restored = join(this.#folder, 'restored');
  }

  /** Differs in a copy of the directory, although that knows the same heads. */
  get identity(): string {
    return String(statSync(this.#folder, { bigint: true }).ino);
  }

  /** Empty if it is missing, or another process is writing it. */
  get status(): BackupStatus {
    try {
      return JSON.parse(readText(`${this.#stem}.status`));
    } catch {
      return {};
    }
  }

  /** The id of the head at the time of a restore, until this directory has replaced it. Otherwise empty. */
  get restoredFrom(): string {
    return readText(this.#restored);
  }

  /** Returns the function that unlocks, or `undefined` if another process has the lock. All writes need it. */
  tryLock(): (() => void) | undefined {
    const descriptor = this.#open(`${this.#stem}.lock`);
    const unlock = (): void => closeSync(descriptor);
    return tryLockFile(descriptor, 'exclusive') ? unlock : void unlock();
  }

  update(changes: BackupStatus): void {
    const bytes = Buffer.alloc(STATUS_BYTES, ' ');
    bytes.write(JSON.stringify({ ...this.status, ...changes }));
    this.#write(`${this.#stem}.status`, bytes, false);
  }

  markRestored(headId: string): void {
    this.#write(this.#restored, Buffer.from(headId), true);
  }

  clearRestored(): void {
    rmSync(this.#restored, { force: true });
  }

  /** Searches the ids of all targets, because one backup can be moved, or be reached under several addresses. */
  knows(headId: string): boolean {
    const files = readdirSync(this.#folder).filter((name) => name.endsWith('.ids'));
    return headId === this.restoredFrom || files.some((name) => readText(join(this.#folder, name)).includes(headId));
  }

  /**
   * Returns the id for the head that follows the given one, once that id is durable. It is the same for every attempt,
   * because an attempt that seemed to fail can still take effect.
   */
  nextId(headId = 'none'): string {
    const path = `${this.#stem}.ids`;
    // A ring of lines, each with an id and its successor. Only one line changes, so a torn write spares the others.
    const text = readText(path).padEnd(LINES * LINE_BYTES);
    const lines = Array.from({ length: LINES }, (_, index) => text.slice(index * LINE_BYTES, (index + 1) * LINE_BYTES));
    const index = (lines.findIndex((line) => line.includes(` ${headId}`)) + 1) % LINES;
    const [before, recorded] = lines[index]!.split(' ');
    const id = (before === headId && recorded) || randomUUID();
    lines[index] = `${`${headId} ${id}`.padEnd(LINE_BYTES - 1)}\n`;
    this.#write(path, Buffer.from(lines.join('')), true);
    return id;
  }

  #write(path: string, bytes: Uint8Array, isDurable: boolean): void {
    const isNew = !existsSync(path);
    const descriptor = this.#open(path);
    try {
      writeFileSync(descriptor, bytes);
      if (isDurable) fdatasyncSync(descriptor);
      if (isDurable && isNew) new NodeFileSystem().syncDirectory(this.#folder);
    } finally {
      closeSync(descriptor);
    }
  }

  #open(path: string): number {
    const descriptor = openSync(path, constants.O_RDWR | constants.O_CREAT | constants.O_NOFOLLOW, 0o600);
    inheritOwner(path);
    return descriptor;
  }
}

function readText(path: string): string {
  return existsSync(path) ? readFileSync(path, 'utf8') : '';
}
