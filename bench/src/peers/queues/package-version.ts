import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';

const require = createRequire(import.meta.url);

/**
 * Returns a package's name and version. Searches parent folders, because not every package exports its package.json.
 */
export function packageVersion(name: string): string {
  for (let folder = dirname(require.resolve(name)); folder !== dirname(folder); folder = dirname(folder)) {
    const file = join(folder, 'package.json');
    if (!existsSync(file)) continue;
    const found: { name?: string; version?: string } = JSON.parse(readFileSync(file, 'utf8'));
    // A nested package.json may declare only the module type.
    if (found.version !== undefined) return `${found.name} ${found.version}`;
  }
  throw new Error(`Cannot find a package.json with a version for ${name}.`);
}
