import { defineConfig } from 'vitest/config';

export default defineConfig({
  test: { name: 'store-tests', isolate: false, include: ['test/**/*.test.ts'] },
});
