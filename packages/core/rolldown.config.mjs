import { defineConfig } from 'rolldown';

// Each open of a store waits for its threads, and most of their start was Node finding and reading modules one by one.
// So, after tsc, each of these entries is replaced by one file with all of this package that it imports. Names stay,
// for stack traces. Without this step all works as well, only later.
const THREAD_ENTRIES = ['dist/host/engine-thread.js', 'dist/log/prefetch-thread.js'];

export default defineConfig(
  THREAD_ENTRIES.map((file) => ({
    input: file,
    platform: 'node',
    // Both threads must have the same version of it.
    external: [/^@holdfast\/contract/],
    output: { file, format: 'esm', comments: false, keepNames: true },
  })),
);
