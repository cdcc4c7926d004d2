import { defineConfig } from 'vitest/config';

// These tests start, kill and restart real processes. Files run one at a time, so that they do not compete for CPU.
export default defineConfig({
  test: {
    name: 'crash',
    include: ['{compatibility,crash,examples,packages,sharing,upgrades}/**/*.test.ts'],
    fileParallelism: false,
    // Node loads the built packages itself, as it does in an application.
    server: { deps: { external: [/\/packages\/[^/]+\/dist\//] } },
    testTimeout: 120_000,
    hookTimeout: 120_000,
  },
});
