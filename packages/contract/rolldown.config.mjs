import { defineConfig } from 'rolldown';

// Bundles the rules into one file after tsc. Every application loads them, as does the log store's thread on each open,
// and most of that time goes to resolving modules. This is only a start-up optimization.
const ENTRY = 'dist/rules/index.js';

export default defineConfig({
  input: ENTRY,
  platform: 'node',
  // Modules shared with other entry points must not be duplicated, or `instanceof` would fail on errors.
  external: (id) => id.startsWith('../') || id === './limits.js',
  makeAbsoluteExternalsRelative: false,
  output: { file: ENTRY, format: 'esm', comments: false, keepNames: true },
});
