// Builds dist/cjs from the ES modules in dist, for the package in the working directory.
//
// Only loaders that cannot require an ES module use it, above all Jest. Node matches the "module-sync" condition first
// and bundlers "module", so a program that mixes `require` and `import` has one copy of each class and injection token.
import { readFileSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { defineConfig } from 'rolldown';

const manifest = JSON.parse(readFileSync('package.json', 'utf8'));

/** Dependencies that have no CommonJS build of their own. They are inlined, with their licence. */
const INLINED = ['devalue', '@exodus/bytes'].filter((name) => manifest.dependencies?.[name] !== undefined);

const entries = Object.values(manifest.exports)
  .filter((target) => target.require !== undefined)
  .map((target) => [target.require.replace('./dist/cjs/', '').replace('.cjs', ''), target.default]);

export default defineConfig({
  input: Object.fromEntries(entries),
  platform: 'node',
  external: (id) => !id.startsWith('.') && !isAbsolute(id) && !INLINED.some((name) => `${id}/`.startsWith(`${name}/`)),
  output: {
    // Every file is one folder below dist, where threadEntry of @holdfast/core expects to be.
    dir: 'dist/cjs',
    cleanDir: true,
    format: 'cjs',
    entryFileNames: '[name].cjs',
    chunkFileNames: 'shared-[name].cjs',
    // Jest supports import() only behind a flag of Node.
    dynamicImportInCjs: false,
    strict: true,
    comments: false,
    keepNames: true,
    postBanner: ({ moduleIds }) =>
      INLINED.filter((name) => moduleIds.some((id) => id.includes(join('node_modules', name))))
        .map((name) => `/*! Includes ${name}:\n${readFileSync(join('node_modules', name, 'LICENSE'), 'utf8')}*/`)
        .join('\n'),
  },
});
