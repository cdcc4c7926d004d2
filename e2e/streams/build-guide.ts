import { execFile } from 'node:child_process';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';

const E2E = join(import.meta.dirname, '..');
const APP = join(import.meta.dirname, 'app');
const PAGES = ['guides/streams.md', 'guides/chat.md', 'recipes/live-progress.md'];
const TSCONFIG = {
  compilerOptions: {
    target: 'es2023',
    module: 'nodenext',
    types: ['node'],
    strict: true,
    noUncheckedIndexedAccess: true,
    exactOptionalPropertyTypes: true,
    verbatimModuleSyntax: true,
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
    skipLibCheck: true,
    rootDir: 'src',
    outDir: 'dist',
  },
  include: ['src'],
};

export interface BuiltGuide {
  /** The path of the server's script. */
  readonly main: string;
  /** The source of the browser's script. */
  readonly pageScript: string;
  remove(): Promise<void>;
}

/**
 * Type-checks and builds the code blocks of the manual's pages, together with the files in `app`. Those files must
 * contain each fragment word for word, so that it runs too.
 */
export async function buildGuide(): Promise<BuiltGuide> {
  // Inside node_modules, the imports resolve to the dependencies of this package.
  const root = await mkdtemp(join(E2E, 'node_modules', '.guide-'));
  const remove = (): Promise<void> => rm(root, { recursive: true, force: true });
  try {
    await writeSources(root);
    const compiler = join(E2E, 'node_modules/typescript/bin/tsc');
    await promisify(execFile)(process.execPath, [compiler, '-p', root]).catch((error: Error & { stdout?: string }) => {
      throw new Error(`The guide does not compile:\n${error.stdout ?? error.message}`);
    });
    const entryPoints = [join(root, 'src/page.js')];
    const { outputFiles } = await build({ entryPoints, bundle: true, format: 'esm', write: false });
    return { main: join(root, 'dist/main.js'), pageScript: outputFiles[0]!.text, remove };
  } catch (error) {
    await remove();
    throw error;
  }
}

async function writeSources(root: string): Promise<void> {
  await cp(APP, join(root, 'src'), { recursive: true });
  await writeFile(join(root, 'package.json'), JSON.stringify({ type: 'module' }));
  await writeFile(join(root, 'tsconfig.json'), JSON.stringify(TSCONFIG));
  const appFiles = await Promise.all((await readdir(APP)).map((name) => readFile(join(APP, name), 'utf8')));
  const appCode = withoutLayout(appFiles.join(''));
  for (const page of PAGES) {
    const text = await readFile(join(E2E, '../docs', page), 'utf8');
    for (const [, language, source = ''] of text.matchAll(/^```(js|ts|typescript)\n([\s\S]*?)^```$/gm)) {
      if (language === 'typescript') {
        if (appCode.includes(withoutLayout(source))) continue;
        throw new Error(`No file in ${APP} contains this fragment of ${page}:\n${source}`);
      }
      const path = /^\/\/ (src\/\S+)\n/.exec(source)?.[1];
      if (path === undefined) throw new Error(`A code block in ${page} does not start with its file name.`);
      await mkdir(dirname(join(root, path)), { recursive: true });
      await writeFile(join(root, path), source);
    }
  }
}

/** Removes what the formatter may change: white space and trailing commas. */
function withoutLayout(code: string): string {
  return code.replaceAll(/\s+|,(?=\s*[)}\]])/g, '');
}
