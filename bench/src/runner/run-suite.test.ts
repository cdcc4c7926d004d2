import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { choose, UsageError } from './options.js';
import { runSuite } from './run-suite.js';
import { defineSuite } from './suite.js';

const suite = defineSuite({
  summary: 'An example.',
  options: { rounds: { default: 5, help: 'rounds to run' }, fail: { default: false, help: 'fail after saving' } },
  async run({ rounds, fail }, { save }) {
    if (!fail) return [`ran ${rounds + 1}`];
    save({ rounds });
    throw new Error('interrupted');
  },
});

it('passes typed options to the suite and prints the command above its report', async () => {
  expect(await runSuite('example', suite, [])).toMatch(/\n\nran 6$/);
  expect(await runSuite('example', suite, ['--rounds', '2'])).toMatch(
    /^`npm run bench -- example --rounds 2` .*\n\nran 3$/,
  );
});

it('names the version of Holdfast that it measured', async () => {
  const { version } = JSON.parse(readFileSync(new URL('../../../packages/core/package.json', import.meta.url), 'utf8'));
  expect(await runSuite('example', suite, [])).toContain(` · Holdfast ${version} · `);
});

it('lists the options and their defaults', async () => {
  expect(await runSuite('example', suite, ['--help'])).toMatch(/--rounds <n> +rounds to run \(default: 5\)/);
});

it.each([[['--rounds', 'many']], [['--rounds', '0']], [['--round', '1']]])('rejects %j', async (args) => {
  await expect(runSuite('example', suite, args)).rejects.toThrow(UsageError);
});

it('lists the valid names when one is unknown', () => {
  const items = [{ name: 'drain' }, { name: 'idle' }];
  expect(choose(items, 'idle')).toEqual([{ name: 'idle' }]);
  expect(() => choose(items, 'idle,dran')).toThrow('Unknown name "dran". Choose from: drain, idle.');
});

it('keeps saved results when the suite fails later', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'holdfast-results-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'new', 'results.json');

  await expect(runSuite('example', suite, ['--fail', '--json', file])).rejects.toThrow('interrupted');

  expect(JSON.parse(readFileSync(file, 'utf8'))).toMatchObject({ rounds: 5, node: process.version });
  expect(readdirSync(join(directory, 'new'))).toEqual(['results.json']);
});
