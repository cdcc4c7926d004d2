import { mkdirSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { publishedPackages } from '../../scripts/published-packages.mjs';
import { run } from './command.js';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));

export interface Published {
  readonly name: string;
  readonly tarball: string;
}

/** The script that runs pnpm in the version that this workspace pins. */
export const PNPM = join(ROOT, 'scripts', 'pnpm.mjs');

/** The workspace's public packages. `hasTypes` is false for those with only a command or static files. */
export const PACKAGES = publishedPackages().map(({ folder, manifest }) => {
  const entryPoints = Object.entries(manifest.exports)
    .filter(([, target]) => typeof target === 'object')
    .map(([subpath]) => posix.join(manifest.name, subpath));
  return { name: manifest.name, folder, entryPoints, hasTypes: entryPoints.length > 0 };
});

/** Packs every public package into `directory`. */
export async function packAll(directory: string): Promise<Published[]> {
  const published: Published[] = [];
  for (const { name, folder } of PACKAGES) {
    const place = join(directory, name.replace('/', '-'));
    mkdirSync(place, { recursive: true });
    const packed = await run(PNPM, ['--dir', folder, 'pack', '--pack-destination', place], { cwd: ROOT });
    const tarball = readdirSync(place).find((file) => file.endsWith('.tgz'));
    if (packed.code !== 0 || tarball === undefined) throw new Error(`pnpm pack of ${folder} failed:\n${packed.output}`);
    published.push({ name, tarball: join(place, tarball) });
  }
  return published;
}
