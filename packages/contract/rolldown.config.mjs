import { defineConfig } from 'rolldown';

// Every application loads the rules, and the log store's thread does so again at each open. Most of that time was Node finding and reading their
// modules one by one, so after tsc their entry is replaced by one file. Without this step all works as well, only later.
const ENTRY = 'dist/rules/index.js';

export default defineConfig({
  input: ENTRY,
  platform: 'node',
  // What the other entries import too must exist once: an error is known by its class.
  external: (id) => id.startsWith('../') || id === './limits.js',
  makeAbsoluteExternalsRelative: false,
  output: { file: ENTRY, format: 'esm', comments: false, keepNames: true },
});
