import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { TEST_DEFAULTS } from '../tools/test-run/vitest-defaults.mjs';

// These tests start, kill and restart real processes. Files run one at a time, so that they do not compete for CPU.
export default defineConfig({
  test: {
    ...TEST_DEFAULTS,
    name: 'crash',
    globalSetup: join(import.meta.dirname, '../tools/test-run/setup/test-seed.mjs'),
    include: ['{compatibility,crash,examples,packages,sharing,upgrades}/**/*.test.ts'],
    fileParallelism: false,
  },
});
