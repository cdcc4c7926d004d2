import type { Finding } from '../finding.js';
import { type Import, importedPath, isTest, type SourceFile } from '../source-file.js';

/** What a package may import besides its own files. */
interface PackageRule {
  readonly holdfast: (imported: Import) => boolean;
  /** The third-party packages allowed. `any` is for a package that is bundled. */
  readonly outside: 'none' | 'its dependencies' | 'any';
  /** Exceptions to `outside`. */
  readonly also?: readonly string[];
}

/** Returns the dependencies and peer dependencies of the package in a folder. */
export type DependenciesOf = (folder: string) => ReadonlySet<string>;

const packageRules: Readonly<Record<string, PackageRule>> = {
  // node:crypto computes the request fingerprint that all stores share.
  'packages/contract': { holdfast: () => false, outside: 'none', also: ['node:crypto'] },
  'packages/core': {
    holdfast: ({ specifier }) => within(specifier, '@holdfast/contract'),
    outside: 'its dependencies',
  },
  'packages/testing': {
    holdfast: ({ specifier }) => within(specifier, '@holdfast/contract'),
    outside: 'its dependencies',
  },
  'packages/sql-store': {
    holdfast: ({ specifier }) => within(specifier, '@holdfast/contract'),
    outside: 'its dependencies',
  },
  'packages/store-postgres': {
    holdfast: ({ specifier }) => within(specifier, '@holdfast/contract') || within(specifier, '@holdfast/sql-store'),
    outside: 'its dependencies',
  },
  'packages/store-mysql': {
    holdfast: ({ specifier }) => within(specifier, '@holdfast/contract') || within(specifier, '@holdfast/sql-store'),
    outside: 'its dependencies',
  },
  'packages/store-tests': {
    holdfast: ({ specifier }) =>
      ['contract', 'core', 'nestjs', 'sql-store', 'testing'].some((name) => within(specifier, `@holdfast/${name}`)),
    outside: 'its dependencies',
  },
  'packages/cli': {
    holdfast: ({ specifier }) =>
      within(specifier, '@holdfast/contract') ||
      within(specifier, '@holdfast/core') ||
      // Loaded only when a command needs them.
      ['@holdfast/store-mysql', '@holdfast/store-postgres'].some((store) => within(specifier, store)) ||
      served.includes(specifier),
    outside: 'its dependencies',
  },
  'packages/nestjs': {
    holdfast: ({ specifier }) =>
      within(specifier, '@holdfast/contract') ||
      specifier === '@holdfast/core/job-files' ||
      ['@holdfast/core', '@holdfast/dashboard/package.json', '@holdfast/nestjs/package.json', testing].includes(
        specifier,
      ),
    outside: 'its dependencies',
  },
  'apps/dashboard': {
    holdfast: ({ specifier, typeOnly }) =>
      (specifier === '@holdfast/contract' && typeOnly) || specifier === '@holdfast/contract/filter',
    outside: 'any',
  },
};

/** No package may import these. */
const harnesses = ['@holdfast/e2e', '@holdfast/bench', '@holdfast/tidy', '@holdfast/test-run'];
const sqlDrivers = ['pg', 'mysql2', 'mariadb', 'postgres', 'kysely', 'better-sqlite3', 'node:sqlite'];

/** Only the conformance suite may import Vitest; the memory store must work with any test runner. */
const suite = 'packages/testing/src/conformance/';

/** Only the testing entry point may import this, so that the memory store stays out of production code. */
const testing = '@holdfast/testing';
const testingModule = 'packages/nestjs/src/testing/';

/** The CLI loads these only for `holdfast dashboard`. */
const served = ['@holdfast/nestjs'];
const servingFolder = 'packages/cli/src/dashboard/';

/** The CLI has no importable API. */
const command = 'holdfast';

/** Enforces the package graph in ARCHITECTURE.md. */
export function packageImportFindings(file: SourceFile, dependenciesOf: DependenciesOf): Finding[] {
  return file.imports.flatMap((imported) => {
    const message = problemOf(file, imported, dependenciesOf);
    return message === undefined ? [] : [{ path: file.path, line: imported.line, message }];
  });
}

function problemOf(file: SourceFile, imported: Import, dependenciesOf: DependenciesOf): string | undefined {
  const { specifier } = imported;
  const folder = packageFolder(file.path);
  const target = importedPath(file, specifier);
  if (target !== undefined) {
    if (folder === undefined || isHarness(folder)) return undefined;
    // The log store's differential test runs on core's simulated disk, which core does not publish.
    if (file.path.startsWith('packages/store-tests/test/') && target.startsWith('packages/core/test/'))
      return undefined;
    return packageFolder(target) === folder ? undefined : `imports ${target}, which is outside ${folder}`;
  }
  if (harnesses.some((harness) => within(specifier, harness)) && (folder === undefined || !isHarness(folder))) {
    return `imports ${specifier}, but e2e, bench and tools may not be imported`;
  }
  if (within(specifier, command)) return `imports ${specifier}, but the CLI may not be imported`;
  // Tests and configuration files are not published.
  if (folder === undefined || isTest(file.path) || !file.path.startsWith(`${folder}/src/`)) return undefined;
  return ruleProblem(file, folder, imported, dependenciesOf);
}

function ruleProblem(
  file: SourceFile,
  folder: string,
  imported: Import,
  dependenciesOf: DependenciesOf,
): string | undefined {
  const { specifier } = imported;
  const rule = packageRules[folder];
  if (rule === undefined) return undefined;
  if (folder === 'packages/nestjs' && within(specifier, testing) && !file.path.startsWith(testingModule)) {
    return `${folder} may import ${specifier} only in ${testingModule}`;
  }
  const isServed = served.includes(specifier) || within(packageName(specifier), '@nestjs');
  if (folder === 'packages/cli' && isServed && !file.path.startsWith(servingFolder)) {
    return `${folder} may import ${specifier} only in ${servingFolder}`;
  }
  if (specifier.startsWith('@holdfast/')) {
    if (rule.holdfast(imported)) return undefined;
    const how = folder === 'apps/dashboard' && specifier === '@holdfast/contract' ? ' other than by `import type`' : '';
    return `${folder} may not import ${specifier}${how}`;
  }
  if (rule.also?.includes(specifier) === true) return undefined;
  if (rule.outside === 'none') return `${folder} must have no dependencies, but imports ${specifier}`;
  if (folder === 'packages/nestjs' && sqlDrivers.some((driver) => within(specifier, driver))) {
    return `${folder} may not import the SQL driver ${specifier}: the app passes in its store`;
  }
  if (folder === 'packages/testing' && within(specifier, 'vitest') && !file.path.startsWith(suite)) {
    return `${folder} may import ${specifier} only in ${suite}`;
  }
  if (rule.outside === 'any' || specifier.startsWith('node:') || dependenciesOf(folder).has(packageName(specifier))) {
    return undefined;
  }
  return `${folder} imports ${specifier}, which its package.json does not list under dependencies or peerDependencies`;
}

/** Returns `@nestjs/common` for `@nestjs/common/interfaces`. */
export function packageName(specifier: string): string {
  return specifier
    .split('/')
    .slice(0, specifier.startsWith('@') ? 2 : 1)
    .join('/');
}

/** Returns `packages/core` for `packages/core/src/index.ts`, and undefined for the root's files. */
export function packageFolder(path: string): string | undefined {
  const [first, second, third] = path.split('/');
  if (first === 'e2e' || first === 'bench') return first;
  if (third === undefined || !['packages', 'apps', 'tools', 'examples'].includes(first ?? '')) return undefined;
  return `${first}/${second}`;
}

function isHarness(folder: string): boolean {
  return folder === 'e2e' || folder === 'bench' || folder.startsWith('tools/');
}

function within(specifier: string, name: string): boolean {
  return specifier === name || specifier.startsWith(`${name}/`);
}
