import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, onTestFinished } from 'vitest';

const PACKAGE = fileURLToPath(new URL('..', import.meta.url));
const COMPILER = fileURLToPath(new URL('../node_modules/typescript/bin/tsc', import.meta.url));

/** Strict options, plus those that Nest's decorators need. */
const COMPILER_OPTIONS = {
  target: 'es2023',
  module: 'nodenext',
  types: ['node'],
  strict: true,
  noUncheckedIndexedAccess: true,
  exactOptionalPropertyTypes: true,
  verbatimModuleSyntax: true,
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
  rootDir: 'src',
  outDir: 'dist',
};

interface CompileOptions {
  removeLater?(remove: () => void): void;
  /** Default: true. Checking the packages' declarations is slow, and gives the same result for every program. */
  readonly skipLibCheck?: boolean;
}

/**
 * Compiles sources (`src/…` → text) as an application that depends on this package, and returns the output directory.
 * Rejects with the compiler's messages. The directory is inside the package, so that Nest resolves, and is deleted when
 * the test ends or when `removeLater` calls back.
 */
export async function compileProgram(
  sources: ReadonlyMap<string, string>,
  { removeLater = onTestFinished, skipLibCheck = true }: CompileOptions = {},
): Promise<string> {
  const root = mkdtempSync(join(PACKAGE, 'node_modules', '.program-'));
  removeLater(() => rmSync(root, { recursive: true, force: true }));
  writeFileSync(join(root, 'package.json'), JSON.stringify({ type: 'module' }));
  mkdirSync(join(root, 'node_modules', '@holdfast'), { recursive: true });
  symlinkSync(PACKAGE, join(root, 'node_modules', '@holdfast', 'nestjs'), 'junction');
  writeFileSync(
    join(root, 'tsconfig.json'),
    JSON.stringify({ compilerOptions: { ...COMPILER_OPTIONS, skipLibCheck }, files: [...sources.keys()] }),
  );
  for (const [path, text] of sources) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  await promisify(execFile)(process.execPath, [COMPILER, '-p', root]).catch((error: Error & { stdout?: string }) => {
    throw new Error(`The program does not compile:\n${error.stdout ?? error.message}`);
  });
  return join(root, 'dist');
}

/**
 * Compiles a file of `programs` once for all tests of the calling file, and returns the path of the script.
 * @param imports The other files of `programs` that it needs.
 */
export async function compileScript(name: string, ...imports: string[]): Promise<string> {
  const read = (file: string): string => readFileSync(new URL(`programs/${file}`, import.meta.url), 'utf8');
  const sources = new Map([
    ['src/main.ts', read(name)],
    ...imports.map((file) => [`src/${file}`, read(file)] as const),
  ]);
  return join(await compileProgram(sources, { removeLater: afterAll }), 'main.js');
}
