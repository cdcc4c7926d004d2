import { hash } from 'node:crypto';
import { access, mkdir, open, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { FileSystem } from '../../log/disk/file-system.js';
import { codeOf } from '../../log/disk/system-error.js';
import { DIRECTORY_MODE } from '../../log/file-ownership.js';
import { TEMPORARY_SUFFIX } from '../../log/format/segment-name.js';
import { tryLockFile } from '../../log/locking/file-lock.js';
import { type StoredObject, type Target, UnreachableError } from './target.js';

const FILE_MODE = 0o600;
const CREATE = 'Create the directory, or mount its disk.';
const ALLOW = "Allow the application's user to write there.";
const REMEDIES: Readonly<Record<string, string>> = {
  ENOENT: CREATE,
  ENOTDIR: CREATE,
  EACCES: ALLOW,
  EPERM: ALLOW,
  EROFS: ALLOW,
};

/** Never creates its directory, whose absence may mean that a disk is not mounted. */
export class DirectoryTarget implements Target {
  readonly #root: string;
  readonly #fileSystem: FileSystem;

  constructor(root: string, fileSystem: FileSystem) {
    this.#root = root;
    this.#fileSystem = fileSystem;
  }

  async get(name: string): Promise<StoredObject | undefined> {
    const bytes = await this.#unlessMissing(() => readFile(join(this.#root, name)));
    return bytes && { bytes, version: hash('sha256', bytes) };
  }

  put(name: string, bytes: Uint8Array, ifVersion?: string | null): Promise<string | undefined> {
    return (ifVersion === undefined ? this.#write(name, bytes) : this.#writeIf(name, bytes, ifVersion)).catch(
      this.#fail,
    );
  }

  async list(folder: string): Promise<string[]> {
    const names = await this.#unlessMissing(() => readdir(join(this.#root, folder)));
    return names?.map((name) => `${folder}/${name}`) ?? [];
  }

  delete(name: string): Promise<void> {
    return rm(join(this.#root, name), { force: true }).catch(this.#fail);
  }

  async #writeIf(name: string, bytes: Uint8Array, ifVersion: string | null): Promise<string | undefined> {
    const lock = await open(join(this.#root, `${name}.lock`), 'a+', FILE_MODE);
    try {
      const isCurrent = tryLockFile(lock.fd, 'exclusive') && ((await this.get(name))?.version ?? null) === ifVersion;
      return isCurrent ? await this.#write(name, bytes) : undefined;
    } finally {
      await lock.close();
    }
  }

  async #write(name: string, bytes: Uint8Array): Promise<string> {
    const path = join(this.#root, name);
    if (name.includes('/')) await this.#createFolder(dirname(path));
    const temporary = `${path}${TEMPORARY_SUFFIX}`;
    try {
      await writeFile(temporary, bytes, { mode: FILE_MODE, flush: true });
      await rename(temporary, path);
    } finally {
      await rm(temporary, { force: true });
    }
    this.#fileSystem.syncDirectory(dirname(path));
    return hash('sha256', bytes);
  }

  async #createFolder(path: string): Promise<void> {
    try {
      await mkdir(path, DIRECTORY_MODE);
      this.#fileSystem.syncDirectory(this.#root);
    } catch (error) {
      if (codeOf(error) !== 'EEXIST') throw error;
    }
  }

  #unlessMissing<Result>(read: () => Promise<Result>, isRepeat = false): Promise<Result | undefined> {
    return read().catch(async (error) => {
      if (codeOf(error) !== 'ENOENT') this.#fail(error);
      await access(this.#root).catch(this.#fail);
      // The disk may have been mounted just after the first read.
      return isRepeat ? undefined : this.#unlessMissing(read, true);
    });
  }

  readonly #fail = (error: Error): never => {
    if (error instanceof UnreachableError) throw error;
    const remedy = REMEDIES[codeOf(error)];
    throw new UnreachableError(this.#root, `${error.message}. ${remedy ?? 'Check its disk.'}`, remedy !== undefined);
  };
}
