import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { createVitest } from 'vitest/node';
import { constantImports } from '../../packages/core/test/constant-imports.js';
import { MUTANTS } from '../../packages/core/test/mutants/all-mutants.js';
import { moduleCache } from './module-cache.mjs';
import { RESULTS_FOLDER } from './test-results.mjs';

let root: string;
const write = (file: string, text: string) => writeFileSync(join(root, file), text);

beforeEach(() => {
  mkdirSync(RESULTS_FOLDER, { recursive: true });
  root = mkdtempSync(join(RESULTS_FOLDER, 'module-cache-'));
  write('settings.json', '1');
  write('value.ts', 'export const value = 1;');
  write(
    'sample.test.ts',
    "import { value } from './value.js';\nit('reads', ({ task }) => { task.meta.value = value; });",
  );
  return () => rmSync(root, { recursive: true });
});

/** Returns the value that the sample test read, and the modules that did not come from the cache. */
async function run(beforeLoad = (_file: string) => {}) {
  const transformed: string[] = [];
  const observer = {
    name: 'observer',
    enforce: 'pre',
    load: (id) => void beforeLoad(basename(id)),
    transform: (_, id) => void transformed.push(basename(id)),
  };
  const cache = { fsModuleCachePath: join(root, 'cache') };
  const vitest = await createVitest(
    { root, config: false, watch: false, globals: true, reporters: [{}] },
    { plugins: [observer, constantImports(), moduleCache([join(root, 'settings.json')])], test: cache },
  );
  const { testModules } = await vitest.start().finally(() => vitest.close());
  const [test] = testModules[0].children.allTests();
  return { value: test?.meta().value, transformed };
}

it('reuses modules until they are edited', async () => {
  await run();
  expect(await run()).toEqual({ value: 1, transformed: [] });
  write('value.ts', 'export const value = 2;');
  expect((await run()).value).toBe(2);
});

it('notices that an import resolves to another file', async () => {
  renameSync(join(root, 'value.ts'), join(root, 'value.tsx'));
  await run();
  write('value.ts', 'export const value = 2;');
  expect((await run()).value).toBe(2);
});

it('notices that an imported constant has become a variable', async () => {
  await run();
  write('value.ts', 'export let value = 1;\nbeforeEach(() => { value = 2; });');
  expect((await run()).value).toBe(2);
});

it('transforms every module again after a setting has changed', async () => {
  await run();
  write('settings.json', '2');
  expect((await run()).transformed).toEqual(['sample.test.ts', 'value.ts']);
});

it('stores nothing once a setting has changed during the run', async () => {
  await run(() => write('settings.json', '2'));
  write('settings.json', '1');
  expect((await run()).transformed).toContain('value.ts');
});

it('does not keep an edit that was made during a run and then undone', async () => {
  await run((file) => file === 'value.ts' && write(file, 'export const value = 2;'));
  write('value.ts', 'export const value = 1;');
  expect((await run()).value).toBe(1);
});

it.each([
  ['', true],
  [MUTANTS[0].name, false],
])('with HOLDFAST_MUTANT=%s, every project uses the cache: %s', async (name, isUsed) => {
  vi.stubEnv('HOLDFAST_MUTANT', name).resetModules();
  onTestFinished(() => vi.unstubAllEnvs());
  const { projects } = (await import('../../vitest.config.js')).default.test;
  const uses = projects.map(({ plugins }) => plugins.some((plugin) => plugin.name === 'module-cache'));
  expect(new Set(uses)).toEqual(new Set([isUsed]));
});
