import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

// The crash tests have their own configuration, e2e/vitest.config.ts.
// Most projects set `isolate: false` to load their modules once per worker, so a test must restore any timers,
// environment variables and globals that it changes.
export default defineConfig({
  test: {
    globalSetup: 'scripts/test-seed.mjs',
    // By default Vitest leaves one core unused, which is half of a two-core machine.
    maxWorkers: availableParallelism(),
    // Concurrent tests mostly wait for a database.
    maxConcurrency: 10,
    projects: [
      'packages/*/vitest.config.ts',
      'apps/*/vitest.config.ts',
      'tools/*/vitest.config.ts',
      'bench/vitest.config.ts',
    ],
  },
});
