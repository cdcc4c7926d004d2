import process from 'node:process';
import { defineConfig } from 'vitest/config';
import { constantImports } from './test/constant-imports.js';
import { MUTANTS } from './test/mutants/all-mutants.js';
import { mutantPlugin } from './test/mutants/mutant-plugin.js';

/** HOLDFAST_MUTANT=name runs the tests against that mutant, to show which of them catch it. */
const mutant = MUTANTS.find(({ name }) => name === process.env.HOLDFAST_MUTANT);

export default defineConfig({
  plugins: [mutantPlugin(() => mutant), constantImports()],
  test: {
    name: 'core',
    isolate: false,
    // Node loads the built packages itself, which is faster than having Vite transform them.
    server: { deps: { external: [/\/packages\/[^/]+\/dist\//] } },
    include: ['src/**/*.test.ts', 'test/**/*.test.ts'],
    setupFiles: ['../../scripts/reset-last-stat.mjs', 'test/seed-properties.ts'],
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
});
