import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { root } from '../../scripts/command.mjs';
import { parseCommandLine } from '../../scripts/test-command-line.mjs';
import { testSteps } from '../../scripts/test-steps.mjs';
import {
  CI_PARTS,
  EXTENDED_TESTS,
  MYSQL8_TESTS,
  QUICK_INTEGRATION_TESTS,
  RELEASE_TESTS,
  SLOW_UNIT_TESTS,
  SUITES,
  stepOf,
  suitesOf,
} from '../../scripts/test-suites.mjs';
import { TestServers } from './test-servers.mjs';

vi.mock('../../scripts/find-chromium.mjs', () => ({ findChromium: () => undefined }));

const steps = testSteps({ servers: new TestServers(), testArguments: [] });
const names = steps.map(({ name }) => name);

it.each(steps)('$name waits only for earlier steps', ({ name, needs, after = [] }) => {
  expect(names.slice(0, names.indexOf(name))).toEqual(expect.arrayContaining([...needs, ...after]));
});

it.each(['unit', 'slow-unit', 'crash', 'mutants', 'browser'])('%s waits for the database servers', (name) => {
  expect(steps.find((step) => step.name === name)?.after).toContain('servers');
});

it('installs Prisma before the unit tests', () => {
  expect(steps.find(({ name }) => name === 'unit')?.after).toContain('prisma');
});

it('runs every step in at least one suite', () => {
  expect(new Set(Object.values(SUITES).flatMap((suite) => suite.steps))).toEqual(new Set(names));
});

it('puts unit tests in the quick suite, and integration tests in the long suite unless they are listed', () => {
  expect(suitesOf('packages/core/src/steps/run.test.ts')).toEqual(['quick']);
  expect(suitesOf('apps/dashboard/src/routes/pager.test.tsx')).toEqual(['quick']);
  expect(suitesOf('packages/core/src/log-store/log/segmented-log.test.ts')).toEqual(['long']);
  expect(suitesOf('packages/store-postgres/test/differential.test.ts')).toEqual(['quick']);
  expect(suitesOf('packages/core/test/torture/kill.test.ts')).toEqual(['long']);
  expect(suitesOf('packages/store-mysql/test/admin-fuzz.test.ts')).toEqual(['release']);
});

it('has a step for every test file in each of its suites', () => {
  const files = execFileSync('git', ['ls-files', '*.test.ts', '*.test.tsx'], { cwd: root, encoding: 'utf8' });
  const isRun = (file) => suitesOf(file).every((suite) => SUITES[suite].steps.includes(stepOf(file)));
  expect(
    files
      .trim()
      .split('\n')
      .filter((file) => !isRun(file)),
  ).toEqual([]);
});

it.each(['quick', 'long'])('runs every step of the %s suite in a hosted job', (suite) => {
  const jobs = CI_PARTS.map((part) => parseCommandLine(part.split(' '), names)).filter((job) => job.suite === suite);
  expect(new Set(jobs.flatMap((job) => job.names))).toEqual(new Set(SUITES[suite].steps));
});

it('repeats in the release suite every test that has more cases there', () => {
  const search = ['grep', '--files-with-matches', 'env\\.HOLDFAST_TEST_FULL', '*.test.ts'];
  const files = execFileSync('git', search, { cwd: root, encoding: 'utf8' }).trim().split('\n');
  expect(files.filter((file) => !suitesOf(file).includes('release'))).toEqual([]);
});

it('lists only tests that exist', () => {
  const listed = [...QUICK_INTEGRATION_TESTS, ...SLOW_UNIT_TESTS, ...RELEASE_TESTS, ...EXTENDED_TESTS, ...MYSQL8_TESTS];
  expect(listed.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

it.each([
  ['quick', { passed: true, tests: [{ outcome: 'skipped', reason: expect.stringContaining('install Chromium') }] }],
  ['long', { passed: false, note: expect.stringContaining('install Chromium') }],
] as const)('reports a missing browser in the %s suite', async (suite, outcome) => {
  const all = testSteps({ servers: new TestServers(), testArguments: [], suite });
  expect(await all.find(({ name }) => name === 'browser')?.run({ inBackground: false })).toMatchObject(outcome);
});

it('starts no step after an interruption', async () => {
  const all = testSteps({ servers: new TestServers(), testArguments: [], signal: AbortSignal.abort('SIGINT') });
  for (const step of all) await expect(async () => step.run({ inBackground: false })).rejects.toBe('SIGINT');
});
