import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import type { TestReport, TestResult } from './test-results.mjs';

const root = join(import.meta.dirname, '..', '..');
const ignored = join(root, '.test-results');
mkdirSync(ignored, { recursive: true });
const folder = mkdtempSync(join(ignored, 'reporter-'));
// Stops Vitest from using the repository's configuration.
const config = { test: { setupFiles: [join(import.meta.dirname, 'setup', 'cpu-time.mjs')] } };
writeFileSync(join(folder, 'vitest.config.js'), `export default ${JSON.stringify(config)};\n`);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Runs the source as a test file. */
function run(source: string, ...options: string[]): TestReport & { stdout: string } {
  const results = join(folder, 'results.json');
  const imports = "import { beforeAll, describe, expect, it } from 'vitest';\n";
  writeFileSync(join(folder, 'sample.test.ts'), imports + source);
  const vitest = join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const reporter = `--reporter=${join(import.meta.dirname, 'vitest-reporter.mjs')}`;
  const { stdout } = spawnSync(process.execPath, [vitest, 'run', '--root', folder, reporter, ...options], {
    env: { ...process.env, TEST_RESULTS_FILE: results },
    encoding: 'utf8',
  });
  return { ...JSON.parse(readFileSync(results, 'utf8')), stdout };
}

/** Returns the results of the source's tests, with names starting at the file name. */
function report(source: string, ...options: string[]): TestResult[] {
  const { tests } = run(source, ...options);
  return tests.map(({ file: _, ...result }) => ({
    ...result,
    name: result.name.slice(result.name.indexOf('sample.test.ts')),
  }));
}

it('distinguishes passed, failed and skipped tests, and keeps their reasons', () => {
  const source = `
    describe('heap', () => {
      it('passes', () => {});
      it('fails', () => expect(1).toBe(2));
    });
    it('explains', (context) => context.skip('needs two users'));
    it.skip('is silent', () => {});
    it.todo('is planned');`;
  const seconds = expect.any(Number);
  expect(report(source)).toEqual([
    { name: 'sample.test.ts › heap > passes', outcome: 'passed', seconds },
    { name: 'sample.test.ts › heap > fails', outcome: 'failed', reason: expect.stringContaining('expected 1 to be 2') },
    { name: 'sample.test.ts › explains', outcome: 'skipped', reason: 'needs two users' },
    { name: 'sample.test.ts › is silent', outcome: 'skipped' },
    { name: 'sample.test.ts › is planned', outcome: 'skipped' },
  ]);
});

it('names the file of each failure', () => {
  const { tests } = run(
    `it('passes', () => {}); it('fails', () => expect(1).toBe(2)); it.skip('is silent', () => {});`,
  );
  const sample = expect.stringMatching(/sample\.test\.ts$/);
  expect(tests.map(({ file }) => file)).toEqual([undefined, sample, sample]);
});

it('prints the first failures of a file, with their reasons, as progress', () => {
  const source = `it('passes', () => {}); it.each([1, 2, 3, 4])('fails %i', (value) => expect(value).toBe(0));`;
  const { stdout } = run(source, `--reporter=${join(import.meta.dirname, 'progress-reporter.mjs')}`);
  expect(stdout.match(/(?<=^Test progress: failed: .*sample\.test\.ts › ).* to be/gm)).toEqual(
    [1, 2, 3].map((value) => `fails ${value}: expected ${value} to be`),
  );
});

it("includes hooks in a file's time", () => {
  const { files } = run(`beforeAll(() => new Promise((resolve) => setTimeout(resolve, 200))); it('pops', () => {});`);
  expect(files).toEqual([
    { name: expect.stringMatching(/sample\.test\.ts$/), seconds: expect.any(Number), cpuSeconds: expect.any(Number) },
  ]);
  expect(files[0]?.seconds).toBeGreaterThan(0.15);
});

it("includes child processes in a file's CPU time", () => {
  const { files } = run(`
    import { execFileSync } from 'node:child_process';
    it('spins', () => void execFileSync(process.execPath, ['--eval', 'while (process.cpuUsage().user < 300_000);']));`);
  expect(files[0]?.cpuSeconds).toBeGreaterThan(0.25);
});

it('omits tests that a name filter excluded', () => {
  const source = `
    describe('heap', () => { it('pops', () => {}); it('pushes', () => {}); });
    it.skip('pops later', () => {});`;
  expect(report(source, '--testNamePattern', 'pops')).toEqual([
    { name: 'sample.test.ts › heap > pops', outcome: 'passed', seconds: expect.any(Number) },
    { name: 'sample.test.ts › pops later', outcome: 'skipped' },
  ]);
});

it('reports a file that fails to load as a failure', () => {
  expect(report(`throw new Error('no');`)).toEqual([{ name: 'sample.test.ts', outcome: 'failed', reason: 'no' }]);
});

it('reports a suite whose hook fails as one failure', () => {
  const source = `describe('heap', () => { beforeAll(() => { throw new Error('no'); }); it('pops', () => {}); });`;
  const failures = report(source).filter(({ outcome }) => outcome === 'failed');
  expect(failures).toEqual([{ name: 'sample.test.ts › heap', outcome: 'failed', reason: 'no' }]);
});

it('counts an error outside any test', () => {
  const source = `it('passes', () => { Promise.reject(new Error('nobody waits')); });`;
  expect(report(source).map(({ outcome }) => outcome)).toEqual(['passed', 'failed']);
});
