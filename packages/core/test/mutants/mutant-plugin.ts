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
