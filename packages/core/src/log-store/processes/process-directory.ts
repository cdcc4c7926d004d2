import { randomBytes } from 'node:crypto';
import {
  closeSync,
  constants,
  existsSync,
  ftruncateSync,
  mkdirSync,
  openSync,
  readdirSync,
  statSync,
  unlinkSync,
} from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { codeOf } from '../log/disk/system-error.js';
import { tryLockFile } from '../log/locking/file-lock.js';

const FOLDER_NAME = 'processes';
const OWNER_NAME = 'owner';
const TOOL_PREFIX = 'tool-';
const SESSION_NAME = /^(tool-)?\d+-[0-9a-f]{12}$/;

/** The folder's mode keeps other users out. The files hold no data, and an owner must be able to test those of root. */
const FOLDER_MODE = 0o700;
const FILE_MODE = 0o644;
/** The size of a session's file identifies its release, even if it is not connected. Release 0.5.0 leaves it at 0. */
const SESSION_FILE_BYTES = 1;
// Windows has no O_NOFOLLOW; there it is undefined and adds nothing to the flags.
const { O_CREAT, O_NOFOLLOW, O_RDONLY, O_RDWR } = constants;

/** A lock that ends with `release` or with the process. */
export interface HeldLock {
  release(): void;
}

export interface SessionLock extends HeldLock {
  readonly name: string;
}

/**
 * The `processes` folder of a shared log directory. Each process locks a file named after its session, and the owner
 * also locks the file `owner`. Operating-system locks end with their process, and unlike process ids they mean the same
 * in every container.
 */
export class ProcessDirectory {
  readonly path: string;
  readonly #setOwner: (path: string) => void;

  /** @param setOwner gives a new file or folder to the log's user */
  constructor(logDirectory: string, setOwner: (path: string) => void) {
    this.#setOwner = setOwner;
    this.path = join(logDirectory, FOLDER_NAME);
  }

  /** Creates the folder if necessary, and starts a session. A tool's session is never a candidate for ownership. */
  register(isTool: boolean): SessionLock {
    this.#create();
    for (;;) {
      const name = `${isTool ? TOOL_PREFIX : ''}${process.pid}-${randomBytes(6).toString('hex')}`;
      const lock = this.#tryLock(name, SESSION_FILE_BYTES);
      // Until it is locked, the file looks like that of a dead process, and `sweep` may remove it.
      if (lock !== undefined && existsSync(join(this.path, name))) {
        const release = (): void => {
          this.remove(name);
          lock.release();
        };
        return { name, release };
      }
      lock?.release();
    }
  }

  /** Returns `undefined` if another process owns the log, or is opening or closing it. */
  tryLockOwnership(): HeldLock | undefined {
    return this.#tryLock(OWNER_NAME);
  }

  /** Whether a running process shares the directory, and so owns the log or is about to. Writes nothing. */
  isShared(): boolean {
    return this.#sessions().some((name) => !name.startsWith(TOOL_PREFIX) && this.isAlive(name));
  }

  /** Whether a running process of the previous release has the directory open. True if that cannot be determined. */
  hasPreviousRelease(): boolean {
    try {
      const isUnsized = (name: string) => statSync(join(this.path, name), { throwIfNoEntry: false })?.size === 0;
      return this.#sessions().some((name) => isUnsized(name) && this.isAlive(name));
    } catch {
      return true;
    }
  }

  /** A session that cannot be tested counts as alive. At worst its leases expire instead of failing at once. */
  isAlive(session: string): boolean {
    return !this.#ifDead(session, () => {});
  }

  /** The age of a session file's modification time. Infinite if it is unknown, or the clock was set back since. */
  touchedAgoMs(session: string, now: () => number): number {
    try {
      const atMs = Math.floor(statSync(join(this.path, session)).mtimeMs);
      const agoMs = now() - atMs;
      return agoMs >= 0 ? agoMs : Number.POSITIVE_INFINITY;
    } catch {
      return Number.POSITIVE_INFINITY;
    }
  }

  /** Removes the files of dead processes, and returns the remaining sessions. */
  sweep(): string[] {
    return this.#sessions().filter((session) => !this.#ifDead(session, () => this.remove(session)));
  }

  /** A file that cannot be removed is harmless, so errors are ignored. Names of other files are ignored too. */
  remove(session: string): void {
    try {
      if (SESSION_NAME.test(session)) unlinkSync(join(this.path, session));
    } catch {}
  }

  /** Not recursive: a log directory that has disappeared must not be replaced by an empty one. */
  #create(): void {
    try {
      mkdirSync(this.path, FOLDER_MODE);
      this.#setOwner(this.path);
    } catch (error) {
      if (codeOf(error) !== 'EEXIST') throw error;
    }
  }

  #sessions(): string[] {
    const names = existsSync(this.path) ? readdirSync(this.path) : [];
    return names.filter((name) => SESSION_NAME.test(name));
  }

  /** @param fileBytes Set before the file is locked. It takes no disk space, because nothing is written. */
  #tryLock(name: string, fileBytes = 0): HeldLock | undefined {
    let descriptor: number | undefined = openSync(join(this.path, name), O_RDWR | O_CREAT | O_NOFOLLOW, FILE_MODE);
    const release = (): void => {
      if (descriptor !== undefined) closeSync(descriptor);
      descriptor = undefined;
    };
    let isLocked = false;
    try {
      this.#setOwner(join(this.path, name));
      if (fileBytes > 0) ftruncateSync(descriptor, fileBytes);
      isLocked = tryLockFile(descriptor, 'exclusive');
    } finally {
      if (!isLocked) release();
    }
    return isLocked ? { release } : undefined;
  }

  /** Returns whether the session has ended. If its file is still there, runs `action` while nobody can lock it. */
  #ifDead(session: string, action: () => void): boolean {
    let descriptor: number | undefined;
    try {
      descriptor = openSync(join(this.path, session), O_RDONLY | O_NOFOLLOW);
      if (!tryLockFile(descriptor, 'shared')) return false;
      action();
      return true;
    } catch (error) {
      return codeOf(error) === 'ENOENT';
    } finally {
      if (descriptor !== undefined) closeSync(descriptor);
    }
  }
}
