import type { Clock, Random } from '@holdfast/contract';
import type { FileSystem } from '../log/disk/file-system.js';
import type { Archive } from './archive.js';
import type { BackupSettings } from './backup-options.js';
import type { LocalState } from './local-state.js';

/** What the backup needs from the operating system, beyond the log's `FileSystem`. */
export interface Machine {
  readonly host: string;
  /** Whether a running process has opened this log as a shared one. */
  isShared(directory: string): boolean;
  /** Stays the same when the directory is renamed, and differs in a copy of it. */
  identityOf(directory: string): string;
  /**
   * Unlike `FileSystem.lock`, this writes nothing, so it works on a full disk.
   * @returns the function that unlocks, or `undefined` if the file is already locked
   */
  tryLock(path: string): (() => void) | undefined;
  /** Removes a directory with its contents, if it exists. */
  removeDirectory(directory: string): void;
}

export interface RestoreParts {
  readonly archive: Archive;
  readonly local: LocalState;
  readonly machine: Machine;
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  readonly random: Random;
}

export interface BackupParts extends RestoreParts {
  readonly settings: BackupSettings;
  warn(code: string, message: string): void;
}
