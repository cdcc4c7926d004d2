import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: {
    name: 'store-tests',
    isolate: false,
    // Node loads the built packages itself, which is faster than having Vite transform them.
    server: { deps: { external: [/\/packages\/[^/]+\/dist\//] } },
    setupFiles: '../../scripts/reset-last-stat.mjs',
    include: ['test/**/*.test.ts'],
  },
});
