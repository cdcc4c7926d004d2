import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { applyMutant, type Mutant } from './mutant.js';

/** A Vite plugin that applies the current mutant when its file is loaded. Files on disk are not changed. */
export function mutantPlugin(mutant: () => Mutant | undefined): Plugin {
  return {
    name: 'mutant',
    enforce: 'pre',
    transform(code, id) {
      const now = mutant();
      // Without a source map, stack traces refer to the mutated text.
      return now === undefined || !id.endsWith(`/${now.file}`)
        ? undefined
        : { code: applyMutant(code, now), map: null };
    },
  };
}

/**
 * A Vite plugin that loads `@holdfast/sql-store` from its source, because no mutant reaches a built package. The shared
 * test suites import that package too, and pass through Vite so that they get the same copy as the stores.
 */
export function sqlStoreSource(): Plugin {
  const source = resolve(import.meta.dirname, '../../../sql-store/src');
  const alias = {
    '@holdfast/sql-store/internal': resolve(source, 'internal.ts'),
    '@holdfast/sql-store': resolve(source, 'index.ts'),
  };
  return {
    name: 'sql-store-source',
    config: () => ({ resolve: { alias }, test: { server: { deps: { inline: [/\/store-tests\/dist\//] } } } }),
  };
}
