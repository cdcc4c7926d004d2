import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** A package in node_modules. */
export interface InstalledPackage {
  readonly name: string;
  readonly licence: string;
  readonly runsOnInstall: boolean;
  /** Its required dependencies, excluding optional, platform-specific ones. */
  readonly needs: readonly string[];
}

type Licence = string | { readonly type?: string };

interface Licensed {
  readonly license?: Licence;
  /** The legacy form, which some packages still use. */
  readonly licenses?: readonly Licence[];
}

const root = join(import.meta.dirname, '..', '..', '..');

/**
 * Returns a workspace package's dependency followed by its transitive dependencies, or nothing if it is not installed.
 */
export function installedWith(folder: string, name: string): InstalledPackage[] {
  const found = new Map<string, InstalledPackage>();
  const visit = (from: string, wanted: string): void => {
    const place = resolve(from, wanted);
    if (place === undefined || found.has(place)) return;
    const installed = read(place);
    found.set(place, installed);
    for (const need of installed.needs) visit(place, need);
  };
  visit(join(root, folder), name);
  return [...found.values()];
}

function resolve(from: string, name: string): string | undefined {
  const place = join(from, 'node_modules', name);
  if (existsSync(join(place, 'package.json'))) return realpathSync(place);
  return dirname(from) === from ? undefined : resolve(dirname(from), name);
}

function read(folder: string): InstalledPackage {
  const manifest: Licensed & {
    readonly name: string;
    readonly scripts?: Readonly<Record<string, string>>;
    readonly dependencies?: Readonly<Record<string, string>>;
  } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const scripts = ['preinstall', 'install', 'postinstall'].filter((name) => manifest.scripts?.[name] !== undefined);
  return {
    name: manifest.name,
    licence: licenceOf(manifest),
    // npm builds a package that has binding.gyp even without an install script.
    runsOnInstall: scripts.length > 0 || existsSync(join(folder, 'binding.gyp')),
    needs: Object.keys(manifest.dependencies ?? {}),
  };
}

/** Reads the licence from any of the forms that npm has supported. */
export function licenceOf({ license, licenses = [] }: Licensed): string {
  const types = [license, ...licenses]
    .map((licence) => (typeof licence === 'object' ? licence.type : licence))
    .filter((type) => type !== undefined && type !== '');
  return types.length === 0 ? 'unknown' : [...new Set(types)].join(' OR ');
}
