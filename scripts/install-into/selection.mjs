// Chooses the packages that an application gets.
import { publishedPackages } from '../published-packages.mjs';
import { InstallError } from './install-error.mjs';
import { isVendored } from './tarballs.mjs';

/** @import { Package } from '../published-packages.mjs' */

const CLIENT = '@holdfast/client';

/** The parts that --omit accepts, and their packages. The CLI loads the other parts only when a command needs them. */
export const OPTIONAL_PARTS = {
  postgres: ['@holdfast/store-postgres', '@holdfast/sql-store'],
  mysql: ['@holdfast/store-mysql', '@holdfast/sql-store'],
  gateway: ['@holdfast/gateway'],
  cli: ['holdfast'],
  // Everything except the client.
  server: [],
};

/**
 * Without --omit, a first installation omits nothing, and an upgrade omits the parts that are not installed.
 *
 * @param {readonly string[] | undefined} omit The values of --omit.
 * @param {Readonly<Record<string, string>>} installed The application's dependencies.
 * @returns {string[]}
 */
export function omittedParts(omit, installed) {
  if (omit === undefined) {
    const vendored = Object.entries(installed).filter(([, range]) => isVendored(range));
    if (vendored.length === 0) return [];
    if (vendored.every(([name]) => name === CLIENT)) return ['server'];
    return Object.entries(OPTIONAL_PARTS)
      .filter(([, names]) => !names.every((name) => name in installed))
      .map(([part]) => part);
  }
  const parts = omit.flatMap((list) => list.split(',')).filter((part) => part !== 'none');
  const unknown = parts.find((part) => !Object.hasOwn(OPTIONAL_PARTS, part));
  if (unknown === undefined) return parts;
  throw new InstallError(`Cannot omit '${unknown}'. Choose from ${Object.keys(OPTIONAL_PARTS).join(', ')}, or none.`);
}

/**
 * @param {readonly string[]} omitted
 * @returns {Package[]}
 */
export function packagesWithout(omitted) {
  if (omitted.includes('server')) return publishedPackages().filter(({ manifest }) => manifest.name === CLIENT);
  const optional = Object.values(OPTIONAL_PARTS).flat();
  const kept = Object.entries(OPTIONAL_PARTS).flatMap(([part, names]) => (omitted.includes(part) ? [] : names));
  return publishedPackages().filter(({ manifest: { name } }) => kept.includes(name) || !optional.includes(name));
}
