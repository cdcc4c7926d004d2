import { expect, it } from 'vitest';
import { fromPlaywright, type PlaywrightTest, slowest } from './test-results.mjs';

function reportOf(test: PlaywrightTest, errors: { message?: string }[] = []) {
  const specs = [{ title: 'redrives', tests: [test] }];
  return { suites: [{ title: 'dead.spec.ts', suites: [{ title: 'dead jobs', specs }] }], errors };
}

it.each([
  ['expected', 'passed'],
  ['unexpected', 'failed'],
  // A test that passes only on a retry hides a bug.
  ['flaky', 'failed'],
] as const)('maps the Playwright status %s to %s', (status, outcome) => {
  expect(fromPlaywright(reportOf({ status, annotations: [] })).tests).toMatchObject([
    { name: 'browser › dead.spec.ts › dead jobs › redrives', outcome },
  ]);
});

it('includes the project in the name', () => {
  expect(
    fromPlaywright(reportOf({ status: 'expected', annotations: [], projectName: 'postgres' })).tests[0]?.name,
  ).toBe('browser › postgres › dead.spec.ts › dead jobs › redrives');
});

it('keeps the reason of a skip', () => {
  const annotations = [{ type: 'skip', description: 'no clipboard here' }];
  expect(fromPlaywright(reportOf({ status: 'skipped', annotations })).tests[0]?.reason).toBe('no clipboard here');
});

it('does not invent a reason for a skip', () => {
  expect(fromPlaywright(reportOf({ status: 'skipped', annotations: [{ type: 'skip' }] })).tests).toEqual([
    { name: 'browser › dead.spec.ts › dead jobs › redrives', outcome: 'skipped' },
  ]);
});

it('reports an error outside any test as a failure', () => {
  const report = { suites: [], errors: [{ message: 'Error: no tests found\n  at load' }] };
  expect(fromPlaywright(report).tests).toEqual([{ name: 'browser › Error: no tests found', outcome: 'failed' }]);
});

it('reports the duration of a Playwright test and of its file', () => {
  const report = fromPlaywright(reportOf({ status: 'expected', annotations: [], results: [{ duration: 2500 }] }));
  expect(report).toMatchObject({ tests: [{ seconds: 2.5 }], files: [{ name: 'dead.spec.ts', seconds: 2.5 }] });
});

it('finds the slowest tests and ignores those that did not run', () => {
  const tests = [1, 30, 2, undefined].map((seconds, index) => ({
    name: `test ${index}`,
    outcome: 'passed' as const,
    ...(seconds === undefined ? {} : { seconds }),
  }));
  expect(slowest(tests, 2)).toEqual(['  30.0 s  test 1', '   2.0 s  test 2']);
});
