import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: { name: 'store-trials', isolate: false, include: ['test/**/*.test.ts'] },
});
