import { existsSync, statfsSync } from 'node:fs';
import { dirname } from 'node:path';

const IN_MEMORY =
  'which keeps files in memory. All jobs will be lost when the machine restarts or the container is replaced';
const IN_CONTAINER =
  "which is usually a container's own file system. All jobs will be lost when the container is replaced";
const UNRELIABLE = 'If it does not honour locks and syncs, jobs can be lost and the log can be corrupted';
const ON_NETWORK = `a network file system. ${UNRELIABLE}`;

/** The keys are the file system types that statfs(2) returns on Linux. */
const UNSAFE_FILE_SYSTEMS: ReadonlyMap<number, string> = new Map([
  [0x01021994, `tmpfs, ${IN_MEMORY}`],
  [0x858458f6, `ramfs, ${IN_MEMORY}`],
  [0x794c7630, `overlayfs, ${IN_CONTAINER}`],
  [0x61756673, `aufs, ${IN_CONTAINER}`],
  [0x00006969, `NFS, ${ON_NETWORK}`],
  [0xff534d42, `CIFS, ${ON_NETWORK}`],
  [0xfe534d42, `SMB, ${ON_NETWORK}`],
  [0x00c36400, `CephFS, ${ON_NETWORK}`],
  [0x0bd00bd0, `Lustre, ${ON_NETWORK}`],
  [0x01021997, `9P, ${ON_NETWORK}`],
  [0x65735546, `FUSE, which is often a network file system or a container's overlay. ${UNRELIABLE}`],
]);

/**
 * Explains how the file system of a directory can lose jobs. The directory need not exist yet.
 * @returns `undefined` if the file system is not known to be unsafe
 */
export function fileSystemWarningFor(directory: string): string | undefined {
  const type = process.platform === 'linux' ? fileSystemType(directory) : undefined;
  const risk = type === undefined ? undefined : UNSAFE_FILE_SYSTEMS.get(type);
  if (risk === undefined) return undefined;
  return (
    `The log directory ${directory} is on ${risk}. ` +
    'Move it to a local disk or a persistent block volume. To accept the risk, set acceptDataLoss: true.'
  );
}

function fileSystemType(path: string): number | undefined {
  const parent = dirname(path);
  if (!existsSync(path) && parent !== path) return fileSystemType(parent);
  try {
    // On 32-bit systems, the type is sign-extended.
    return Number(BigInt.asUintN(32, statfsSync(path, { bigint: true }).type));
  } catch {
    // A sandbox may forbid the call. If the directory itself is unusable, opening the log reports it.
    return undefined;
  }
}
