import { cpSync, lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { ChildProgram } from './child-program.js';
import { compileProgram } from './compile-program.js';
import { mysqlOutboxDatabase, postgresOutbox } from './outbox-databases.js';
import { sourcesOf } from './page-sources.js';
import { temporaryDirectory } from './temporary-directory.js';

const PACKAGE = fileURLToPath(new URL('..', import.meta.url));

/** Compiles tests into a separate project, because test runners ignore files under `node_modules`. */
async function projectOf(sources: ReadonlyMap<string, string>): Promise<string> {
  const root = temporaryDirectory();
  cpSync(await compileProgram(sources), root, { recursive: true });
  writeFileSync(join(root, 'package.json'), JSON.stringify({ type: 'module' }));
  linkPackages(join(PACKAGE, 'node_modules'), join(root, 'node_modules'));
  symlinkSync(PACKAGE, join(root, 'node_modules', '@holdfast', 'nestjs'), 'junction');
  return root;
}

function linkPackages(from: string, to: string): void {
  mkdirSync(to);
  for (const name of readdirSync(from)) {
    if (name.startsWith('.')) continue;
    if (name.startsWith('@') && !lstatSync(join(from, name)).isSymbolicLink()) {
      linkPackages(join(from, name), join(to, name));
    } else symlinkSync(join(from, name), join(to, name), 'junction');
  }
}

function binaryOf(name: string, path: string): string {
  return join(dirname(createRequire(import.meta.url).resolve(`${name}/package.json`)), path);
}

const GUIDE = '../../../docs/guides/testing.md';

it('Vitest runs the examples of the testing guide and exits', async () => {
  const root = await projectOf(sourcesOf(GUIDE));
  const program = new ChildProgram(binaryOf('vitest', 'vitest.mjs'), {}, ['run', '--root', root]);
  expect(await program.ended, program.lines.join('\n')).toBe(0);
  await program.waitForOutput(/Tests +7 passed \(7\)/);
  expect(program.lines.join('\n')).not.toMatch(/close timed out|hanging/i);
}, 120_000);

/** Returns Jest's summary line. Runs without --forceExit, so that a leaked handle fails the test. */
async function runJest(root: string, environment = {}, options: string[] = []): Promise<string> {
  for (const name of readdirSync(root).filter((file) => file.endsWith('.test.js'))) {
    const source = readFileSync(join(root, name), 'utf8');
    writeFileSync(
      join(root, name),
      source.replace(' vi }', ' jest as vi }').replace("from 'vitest'", "from '@jest/globals'"),
    );
  }
  const jest = binaryOf('jest', 'bin/jest.js');
  const program = new ChildProgram(jest, { NODE_OPTIONS: '--experimental-vm-modules', ...environment }, [
    // Linked packages are outside node_modules, so Jest would run Babel on them, unlike on installed ones.
    '--transformIgnorePatterns=/(node_modules|dist)/',
    '--rootDir',
    root,
    ...options,
  ]);
  expect(await program.ended, program.lines.join('\n')).toBe(0);
  expect(program.lines.join('\n')).not.toMatch(/did not exit|open handle|failed to exit/i);
  return program.waitForOutput(/^Tests: /);
}

it('Jest runs the examples of the testing guide and exits', async () => {
  expect(await runJest(await projectOf(sourcesOf(GUIDE)))).toMatch(/ 7 passed, 7 total/);
}, 120_000);

it('Jest exits after unusual application lifecycles on a log store', async () => {
  const source = readFileSync(new URL('programs/odd-lifecycles.ts', import.meta.url), 'utf8');
  const root = await projectOf(new Map([['src/odd-lifecycles.test.ts', source]]));
  expect(await runJest(root)).toMatch(/ 6 passed, 6 total/);
}, 120_000);

/** The stores for programs/fake-timers.ts, and the reasons why any are missing. */
async function realStores(root: string) {
  const stores: unknown[] = [false, true].map((shared) => [
    `a log with shared: ${shared}`,
    '@holdfast/nestjs',
    'logStore',
    { directory: temporaryDirectory(), shared },
  ]);
  const missing: string[] = [];
  for (const [name, database] of Object.entries({
    postgres: await postgresOutbox(),
    mysql: await mysqlOutboxDatabase(),
  })) {
    const from = `@holdfast/store-${name}`;
    symlinkSync(join(PACKAGE, '..', `store-${name}`), join(root, 'node_modules', from), 'junction');
    if (typeof database === 'string') missing.push(database);
    else stores.push([name, from, `${name}Store`, database.storeOptions]);
  }
  return { stores, missing };
}

it.for(['Jest', 'Vitest'])(
  '%s runs jobs under its default fake timers',
  { timeout: 240_000 },
  async (runner, { skip }) => {
    const source = readFileSync(new URL('programs/fake-timers.ts', import.meta.url), 'utf8');
    const root = await projectOf(new Map([['src/fake-timers.test.ts', source]]));
    const { stores, missing } = await realStores(root);
    const environment = { STORES: JSON.stringify(stores) };
    const passed = new RegExp(`Tests:? +${3 * (2 + stores.length)} passed`);
    const configure = (file: string, config: object) =>
      writeFileSync(join(root, file), `export default ${JSON.stringify(config)};`);
    if (runner === 'Jest') {
      configure('jest.config.js', { fakeTimers: { enableGlobally: true }, testTimeout: 30_000, transform: {} });
      expect(await runJest(root, environment, ['--config', join(root, 'jest.config.js')])).toMatch(passed);
    } else {
      writeFileSync(join(root, 'setup.js'), "import { vi } from 'vitest'; vi.useFakeTimers();");
      configure('vitest.config.js', { test: { setupFiles: 'setup.js', testTimeout: 30_000 } });
      const program = new ChildProgram(binaryOf('vitest', 'vitest.mjs'), environment, ['run', '--root', root]);
      expect(await program.ended, program.lines.join('\n')).toBe(0);
      await program.waitForOutput(passed);
    }
    skip(missing.length > 0, missing.join(' '));
  },
);
