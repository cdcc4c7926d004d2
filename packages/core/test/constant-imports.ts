import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

/** An import of names, as Vite's TypeScript transform prints it: on one line, with double quotes. */
const NAMED_IMPORT = /^import \{(.+)\} from "(\.[^"]+|@holdfast\/[^"]+|node:path)";$/gm;

/**
 * A Vite plugin that binds imported names to constants. Vite's module runner otherwise calls a getter at each use of an
 * import, which slows down the simulation and the model tests. The values are the same, because imports have no cycles
 * and modules with an `export let` are left out.
 */
export function constantImports(): Plugin {
  return {
    name: 'constant-imports',
    enforce: 'post',
    async transform(code, id) {
      if (!id.endsWith('.ts')) return undefined;
      let bound = code;
      for (const { 0: statement, 1: names = '', 2: source = '', index } of code.matchAll(NAMED_IMPORT)) {
        if (source.startsWith('.')) {
          const imported = await this.resolve(source, id);
          if (imported === null || /^export let /m.test(readFileSync(imported.id, 'utf8'))) continue;
        }
        const namespace = `__import_${index}`;
        const constants = `const {${names.replaceAll(' as ', ': ')}} = ${namespace};`;
        bound = bound.replace(statement, () => `import * as ${namespace} from "${source}"; ${constants}`);
      }
      // Every statement stays on its line, so the source map still applies.
      return { code: bound, map: null };
    },
  };
}
