import process from 'node:process';

/** Used to select the newest version of a peer that supports the running Node version. */
export function isNodeAtLeast(major: number, minor: number, version = process.versions.node): boolean {
  const [ownMajor = 0, ownMinor = 0] = version.split('.').map(Number);
  return ownMajor > major || (ownMajor === major && ownMinor >= minor);
}
