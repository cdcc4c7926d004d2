import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll } from 'vitest';
import type { Library } from './transactions.js';

const INSTALLED = fileURLToPath(new URL('../../prisma/node_modules/', import.meta.url));

/** The reason to skip the Prisma tests, or `undefined` if they can run. */
export const NO_PRISMA = existsSync(join(INSTALLED, 'prisma'))
  ? undefined
  : 'Prisma is not installed in packages/store-tests/prisma. Run `node scripts/test.mjs prisma`, which needs access to the npm registry.';

export interface PrismaApplication {
  readonly provider: 'postgresql' | 'mysql';
  /** The store package to link into the application. */
  readonly store: { readonly name: string; readonly folder: string };
  /** TypeScript that exports `open`, and imports the generated client from `./generated/client.js`. */
  readonly source: string;
}

/**
 * Builds a temporary application with a generated Prisma client, and type-checks it against that client. It needs only
 * npm packages: the client compiles queries with WebAssembly and connects through a driver. The tests of a file
 * share one build.
 */
export function prismaLibrary<Transaction>(application: PrismaApplication): Library<Transaction> {
  let root: string | undefined;
  let built: Promise<{ open: Library<Transaction> }> | undefined;
  const build = async () => {
    root = await mkdtemp(join(INSTALLED, '.application-'));
    await writeApplication(root, application);
    await generate(root);
    await compile(root);
    return import(pathToFileURL(join(root, 'dist', 'app.js')).href);
  };
  afterAll(async () => {
    if (root !== undefined) await rm(root, { recursive: true, force: true });
  });
  return async (url) => {
    built ??= build();
    return (await built).open(url);
  };
}

async function writeApplication(root: string, { provider, store, source }: PrismaApplication): Promise<void> {
  const schema = `
generator client {
  provider = "prisma-client"
  output   = "./src/generated"
  importFileExtension = "js"
}
datasource db {
  provider = "${provider}"
}
model Purchase {
  id String @id
}
`;
  const compilerOptions = {
    target: 'es2023',
    module: 'nodenext',
    types: [],
    lib: ['es2023', 'dom'],
    strict: true,
    exactOptionalPropertyTypes: true,
    skipLibCheck: true,
    rootDir: 'src',
    outDir: 'dist',
  };
  const installed = join(root, 'node_modules', dirname(store.name));
  await mkdir(installed, { recursive: true });
  await mkdir(join(root, 'src'));
  await symlink(store.folder, join(root, 'node_modules', store.name), 'junction');
  await writeFile(join(root, 'package.json'), JSON.stringify({ type: 'module' }));
  await writeFile(join(root, 'schema.prisma'), schema);
  await writeFile(join(root, 'tsconfig.json'), JSON.stringify({ compilerOptions, include: ['src/**/*'], exclude: [] }));
  await writeFile(join(root, 'src', 'app.ts'), source);
}

function generate(root: string): Promise<void> {
  return runNode(root, join(INSTALLED, 'prisma', 'build', 'index.js'), ['generate', '--schema', 'schema.prisma'], {
    // The Prisma CLI downloads its migration engine unless this is set. `generate` never runs it, so any file will do.
    PRISMA_SCHEMA_ENGINE_BINARY: process.execPath,
    CHECKPOINT_DISABLE: '1',
    PRISMA_HIDE_UPDATE_MESSAGE: '1',
  });
}

function compile(root: string): Promise<void> {
  const compiler = dirname(createRequire(import.meta.url).resolve('typescript/package.json'));
  return runNode(root, join(compiler, 'bin', 'tsc'), ['-p', root], {});
}

async function runNode(cwd: string, script: string, scriptArguments: readonly string[], env: object): Promise<void> {
  const all = { ...process.env, ...env };
  await promisify(execFile)(process.execPath, [script, ...scriptArguments], { cwd, env: all }).catch(
    (error: Error & { readonly stdout?: string; readonly stderr?: string }) => {
      throw new Error(`${script} failed:\n${error.stdout ?? ''}${error.stderr ?? error.message}`, { cause: error });
    },
  );
}
