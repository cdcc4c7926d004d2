import { defineConfig } from 'rolldown';

// Each open of a store waits for its threads, and most of their start was Node finding and reading modules one by one. So, after tsc, each of
// these entries is replaced by one file with all of this package that it imports. Names stay, for stack traces. Without this step all works as well, only later.
const THREAD_ENTRIES = ['dist/host/engine-thread.js', 'dist/log/prefetch-thread.js'];
const ADDONS = ['@node-rs/crc32', 'fs-native-extensions'];
const REQUIRED = '\0required:';

/** Addons stay outside, and are required: to import CommonJS, Node first compiles a lexer in each thread. */
const requireAddons = {
  name: 'require-addons',
  resolveId(id, importer) {
    if (!ADDONS.includes(id)) return null;
    return importer?.startsWith(REQUIRED) ? { id, external: true } : REQUIRED + id;
  },
  load: (id) => (id.startsWith(REQUIRED) ? `module.exports = require('${id.slice(REQUIRED.length)}');` : null),
};

export default defineConfig(
  THREAD_ENTRIES.map((file) => ({
    input: file,
    platform: 'node',
    // Both threads must have the same version of it.
    external: [/^@holdfast\/contract/],
    plugins: [requireAddons],
    output: { file, format: 'esm', comments: false, keepNames: true },
  })),
);
