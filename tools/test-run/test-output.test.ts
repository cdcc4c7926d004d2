import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { withProgressOnly } from '../../scripts/test-output.mjs';
import { PROGRESS_PREFIX, RESULTS_FOLDER } from './test-results.mjs';

it.each([
  [0, { passed: true }],
  [1, { passed: false, output: 'details\n' }],
])('prints only the progress of a command that exits with %i, and logs the rest', async (code, outcome) => {
  const log = join(RESULTS_FOLDER, 'sample-unit.log');
  mkdirSync(RESULTS_FOLDER, { recursive: true });
  const print = vi.spyOn(console, 'log').mockReturnValue();
  onTestFinished(() => {
    print.mockRestore();
    rmSync(log);
  });
  const program = `console.log('${PROGRESS_PREFIX}half'); console.error('details'); process.exitCode = ${code};`;
  const run = async (execute) => ({ passed: (await execute({ file: process.execPath, args: ['-e', program] })) === 0 });

  expect(await withProgressOnly({ name: 'unit', needs: [], run }, 'sample').run({})).toEqual(outcome);
  const progress = print.mock.calls.map(([line]) => line.replace(/^ *\d+ s {2}unit: /, ''));
  expect(progress).toEqual(['started', 'half', outcome.passed ? 'passed' : 'failed']);
  expect(readFileSync(log, 'utf8')).toBe('details\n');
});
