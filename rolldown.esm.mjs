// Replaces the entry points in dist with bundles, for the package in the working directory. Node spends more time on
// finding and linking hundreds of modules than on running them. A package works the same without this step.
//
// Code that several entry points use goes into shared chunks, so a thread has one copy of each class.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import { defineConfig } from 'rolldown';

const manifest = JSON.parse(readFileSync('package.json', 'utf8'));

/** Files of @holdfast/core that must keep their place although it does not export them. */
const CORE_ENTRIES = [
  // Runs the application's handlers, which may import the package.
  './dist/isolation/isolate-entry.js',
  // Finds other files relative to itself.
  './dist/runtime/thread-entry.js',
];

const files = [
  ...Object.values(manifest.exports).flatMap((target) => target.default ?? []),
  ...(manifest.name === '@holdfast/core' ? CORE_ENTRIES : []),
];

export default defineConfig({
  input: Object.fromEntries(files.map((file) => [file.slice('./dist/'.length, -'.js'.length), file])),
  platform: 'node',
  external: (id) => !id.startsWith('.') && !isAbsolute(id),
  preserveEntrySignatures: 'strict',
  plugins: [
    { name: 'remove-old-chunks', renderStart: () => rmSync('dist/chunks', { recursive: true, force: true }) },
    { name: 'map-to-typescript', load: withSourceMap },
  ],
  output: {
    dir: 'dist',
    chunkFileNames: 'chunks/[name].js',
    minifyInternalExports: false,
    comments: false,
    keepNames: true,
    sourcemap: true,
  },
});

/** @param {string} file */
function withSourceMap(file) {
  if (!existsSync(`${file}.map`)) return null;
  return { code: readFileSync(file, 'utf8'), map: readFileSync(`${file}.map`, 'utf8') };
}
