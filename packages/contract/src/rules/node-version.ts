import { StoreOpenError } from '../errors.js';

/** The same as `engines` in package.json, about which npm only warns. */
const OLDEST_NODE = '26.14';

interface Versions {
  readonly node: string;
  readonly bun?: string | undefined;
  readonly deno?: string | undefined;
}

/**
 * On an older Node, a store would open and then fail at some later call.
 * @throws StoreOpenError
 */
export function checkNodeVersion({ node, bun, deno }: Versions = process.versions): void {
  // Other runtimes report a version of Node that says little about their features.
  if (bun !== undefined || deno !== undefined || node.localeCompare(OLDEST_NODE, 'en', { numeric: true }) >= 0) return;
  throw new StoreOpenError('The store', `Holdfast needs Node ${OLDEST_NODE} or newer, but this is Node ${node}.`);
}
