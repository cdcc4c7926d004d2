import { readdirSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { basename, join } from 'node:path';
import process from 'node:process';
import { defineConfig, mergeConfig, type ViteUserConfig } from 'vitest/config';
import { constantImports } from './packages/core/test/constant-imports.js';
import { MUTANTS } from './packages/core/test/mutants/all-mutants.js';
import { mutantPlugin, sqlStoreSource } from './packages/core/test/mutants/mutant-plugin.js';
import { LOOPBACK_ENV, TEST_DEFAULTS } from './tools/test-run/vitest-defaults.mjs';

const root = import.meta.dirname;

/** HOLDFAST_MUTANT=name runs the tests against that mutant, to show which of them catch it. */
const mutant = MUTANTS.find(({ name }) => name === process.env.HOLDFAST_MUTANT);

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
  // These tests mock a module.
  'tools/test-run': { test: { include: ['*.test.ts'], isolate: true } },
};

function project(folder: string): ViteUserConfig {
  const test = { ...TEST_DEFAULTS, name: basename(folder), include: ['{src,test}/**/*.test.{ts,tsx}'] };
  return mergeConfig({ root: join(root, folder), test }, OVERRIDES[folder] ?? {});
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
    projects: [...['packages', 'apps', 'tools'].flatMap(foldersIn), 'bench'].map(project),
  },
});
