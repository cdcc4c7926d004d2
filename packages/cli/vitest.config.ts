import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    name: 'cli',
    isolate: false,
    // Node loads the built packages itself, which is faster than having Vite transform them.
    server: { deps: { external: [/\/packages\/[^/]+\/dist\//] } },
    setupFiles: '../../scripts/reset-last-stat.mjs',
    include: ['src/**/*.test.ts', 'test/**/*.test.ts'],
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
});
