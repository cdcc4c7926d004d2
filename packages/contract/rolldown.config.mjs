import { dirname, join, resolve } from 'node:path';
import { defineConfig } from 'rolldown';

// Bundles the rules into one file after tsc. Every application loads them, as does the log store's thread on each open,
// and most of that time goes to resolving modules. This is only a start-up optimization.
const ENTRY = 'dist/rules/index.js';
const RULES = resolve(dirname(ENTRY));

/** @param {string} path */
const isShared = (path) => !path.startsWith(RULES) || path === join(RULES, 'limits.js');

export default defineConfig({
  input: ENTRY,
  platform: 'node',
  // Modules shared with other entry points must not be duplicated, or `instanceof` would fail on errors.
  external: (id, importer) => importer !== undefined && isShared(resolve(dirname(importer), id)),
  output: { file: ENTRY, format: 'esm', comments: false, keepNames: true },
});
