import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import process from 'node:process';
import { defineConfig, mergeConfig, type ViteUserConfig } from 'vitest/config';
import { constantImports } from './packages/core/test/constant-imports.js';
import { MUTANTS } from './packages/core/test/mutants/all-mutants.js';
import { mutantPlugin, sqlStoreSource } from './packages/core/test/mutants/mutant-plugin.js';
import { moduleCache } from './tools/test-run/module-cache.mjs';
import { LOOPBACK_ENV, TEST_DEFAULTS } from './tools/test-run/vitest-defaults.mjs';

const root = import.meta.dirname;

/** HOLDFAST_MUTANT=name runs the tests against that mutant, to show which of them catch it. */
const mutant = MUTANTS.find(({ name }) => name === process.env.HOLDFAST_MUTANT);

const FOLDERS = [...['packages', 'apps', 'tools'].flatMap(foldersIn), 'bench'];

/** A change to one of these files invalidates every cached module. Add the source of any new plugin. */
const TRANSFORM_SETTINGS = [
  'pnpm-lock.yaml',
  'tsconfig.base.json',
  'vitest.config.ts',
  'packages/core/test/constant-imports.ts',
  'packages/core/test/mutants/mutant-plugin.ts',
  'tools/test-run/module-cache.mjs',
  'tools/test-run/vitest-defaults.mjs',
  ...['.', ...FOLDERS].flatMap((folder) => [`${folder}/package.json`, `${folder}/tsconfig.json`]),
];

/** A mutant changes no file, so its run must neither read nor write the cache. */
const CACHE_PLUGINS = mutant === undefined ? [moduleCache(TRANSFORM_SETTINGS.map((file) => join(root, file)))] : [];

/** Only a run with a mutant loads the logic that the SQL stores share from its source. */
const SQL_PROJECT = { plugins: mutant === undefined ? [] : [mutantPlugin(() => mutant), sqlStoreSource()] };

const OVERRIDES: Readonly<Record<string, ViteUserConfig>> = {
  'apps/dashboard': { test: { environment: 'happy-dom', setupFiles: ['src/testing/setup.ts'] } },
  'packages/core': {
    plugins: [mutantPlugin(() => mutant), constantImports()],
    test: { setupFiles: ['test/seed-properties.ts'] },
  },
  'packages/gateway': { test: { env: { AWS_EC2_METADATA_DISABLED: 'true' } } },
  'packages/sql-store': SQL_PROJECT,
  'packages/store-mysql': SQL_PROJECT,
  'packages/store-postgres': SQL_PROJECT,
  'packages/store-tests': { plugins: [constantImports()] },
  // These tests mock a module.
  'tools/test-run': { test: { include: ['*.test.ts'], isolate: true } },
};

/** These mostly wait for a database, so they run first, while the other steps of a suite can use the idle CPU time. */
const FIRST_FOLDERS = ['packages/store-mysql', 'packages/store-postgres'];

function project(folder: string): ViteUserConfig {
  const test = {
    ...TEST_DEFAULTS,
    name: basename(folder),
    include: ['{src,test}/**/*.test.{ts,tsx}'],
    sequence: { groupOrder: FIRST_FOLDERS.includes(folder) ? 1 : 2 },
  };
  return mergeConfig({ root: join(root, folder), plugins: CACHE_PLUGINS, test }, OVERRIDES[folder] ?? {});
}

function foldersIn(parent: string): string[] {
  return readdirSync(join(root, parent), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `${parent}/${name}`);
}

// The tests in e2e have their own configuration.
export default defineConfig({
  test: {
    globalSetup: join(root, 'tools/test-run/setup/test-seed.mjs'),
    env: LOOPBACK_ENV,
    // By default Vitest leaves one core unused, which is half of a two-core machine.
    maxWorkers: availableParallelism(),
    // Concurrent tests mostly wait for a database.
    maxConcurrency: 10,
    projects: FOLDERS.map(project),
  },
});
