import { existsSync, statfsSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, isAbsolute, resolve } from 'node:path';
import { StoreOpenError } from '@holdfast/contract';
import { processEnvironment } from '@holdfast/contract/internal';
import { logDirectoryPath } from './client/directory-path.js';
import { holdsLog } from './directory-choice.js';
import type { FileSystem } from './log/disk/file-system.js';
import { isWithin } from './log/disk/is-within.js';

interface UnsafeFileSystem {
  readonly kind: 'memory' | 'container' | 'network';
  readonly description: string;
}

const ACCEPT = 'To accept the risk, set acceptDataLoss: true.';
const RISKS = {
  memory: 'All jobs will be lost when the machine restarts or the container is replaced',
  container: 'All jobs will be lost when the container is replaced',
  network: 'If it does not honour locks and syncs, jobs can be lost and the log can be corrupted',
};

const inMemory = (name: string): UnsafeFileSystem => ({
  kind: 'memory',
  description: `${name}, which keeps files in memory`,
});
const inContainer = (name: string): UnsafeFileSystem => ({
  kind: 'container',
  description: `${name}, which is usually a container's own file system`,
});
const onNetwork = (name: string): UnsafeFileSystem => ({
  kind: 'network',
  description: `${name}, a network file system`,
});

/** The keys are the file system types that statfs(2) returns on Linux. */
const UNSAFE_FILE_SYSTEMS: ReadonlyMap<number, UnsafeFileSystem> = new Map([
  [0x01021994, inMemory('tmpfs')],
  [0x858458f6, inMemory('ramfs')],
  [0x794c7630, inContainer('overlayfs')],
  [0x61756673, inContainer('aufs')],
  [0x00006969, onNetwork('NFS')],
  [0xff534d42, onNetwork('CIFS')],
  [0xfe534d42, onNetwork('SMB')],
  [0x00c36400, onNetwork('CephFS')],
  [0x0bd00bd0, onNetwork('Lustre')],
  [0x01021997, onNetwork('9P')],
  [0x65735546, { kind: 'network', description: "FUSE, which is often a network file system or a container's overlay" }],
]);

/**
 * Says why this process must not create a log in `directory`, as a phrase that follows the directory's name.
 * @returns `undefined` if it may, or if the log exists: rejecting that would only make its jobs unreachable
 */
export function reasonNotToCreateLog(fileSystem: FileSystem, directory: string): string | undefined {
  const { kind, fact } = processEnvironment();
  if (kind === 'local') return undefined;
  const found = unsafeFileSystemOf(resolve(directory));
  const isDisposable = found?.kind === 'container' || (found?.kind === 'memory' && kind === 'deployed');
  // Whoever names the temporary directory does not expect the jobs to last, as in a preview of a production image.
  if (!isDisposable || holdsLog(directory) || isWithin(fileSystem, tmpdir(), directory)) return undefined;
  return `is on ${found.description}, and ${fact}. A deployment would delete a log there, with its jobs`;
}

/** @throws StoreOpenError if a deployment would delete a log that this process is about to create */
export function requireLastingDirectory(fileSystem: FileSystem, directory: string): void {
  const reason = reasonNotToCreateLog(fileSystem, directory);
  if (reason === undefined) return;
  throw new StoreOpenError(
    directory,
    `it ${reason}. Choose a directory on a persistent volume, and check that the volume is mounted. logStore() ` +
      `takes the path from QUEUE_DIRECTORY. In development, set NODE_ENV=development. ${ACCEPT}`,
  );
}

export function isOnContainerFileSystem(directory: string): boolean {
  return unsafeFileSystemOf(resolve(directory))?.kind === 'container';
}

/**
 * Explains how the location of a log can lose jobs. The directory need not exist yet.
 * @returns `undefined` if the location is not known to be unsafe
 */
export function fileSystemWarningFor(fileSystem: FileSystem, given: string | URL): string | undefined {
  const directory = logDirectoryPath(fileSystem, given);
  const found = unsafeFileSystemOf(directory);
  if (found !== undefined) {
    const risk = `${found.description}. ${RISKS[found.kind]}`;
    return `The log directory ${directory} is on ${risk}. Move it to a local disk or a persistent block volume. ${ACCEPT}`;
  }
  if (!isInApplicationFolder(fileSystem, given)) return undefined;
  return (
    `The log directory ${directory} is inside the working directory. All jobs will be lost if a deployment replaces ` +
    'that folder or its machine. Stop the application, move the directory to a persistent location, and set its ' +
    `absolute path. Changing only the path would leave the jobs behind. ${ACCEPT}`
  );
}

/** An absolute path, a link out of the working directory or a volume inside it shows that the location was chosen. */
function isInApplicationFolder(fileSystem: FileSystem, given: string | URL): boolean {
  if (given instanceof URL || isAbsolute(given) || !isWithin(fileSystem, '.', given)) return false;
  const deviceOf = (path: string): number => statSync(nearestExisting(resolve(path))).dev;
  return deviceOf(given) === deviceOf('.');
}

function unsafeFileSystemOf(directory: string): UnsafeFileSystem | undefined {
  if (process.platform !== 'linux') return undefined;
  try {
    const { type } = statfsSync(nearestExisting(directory), { bigint: true });
    // On 32-bit systems, the type is sign-extended.
    return UNSAFE_FILE_SYSTEMS.get(Number(BigInt.asUintN(32, type)));
  } catch {
    // A sandbox may forbid the call. If the directory itself is unusable, opening the log reports it.
    return undefined;
  }
}

function nearestExisting(path: string): string {
  const parent = dirname(path);
  return existsSync(path) || parent === path ? path : nearestExisting(parent);
}
