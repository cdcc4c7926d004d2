import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { root } from '../../scripts/command.mjs';
import { testSteps } from '../../scripts/test-steps.mjs';
import { QUICK_INTEGRATION_TESTS, SUITES, suiteOf } from '../../scripts/test-suites.mjs';
import { TestServers } from './test-servers.mjs';

vi.mock('../../scripts/find-chromium.mjs', () => ({ findChromium: () => undefined }));

const steps = testSteps({ servers: new TestServers(), testArguments: [] });
const names = steps.map(({ name }) => name);

it.each(steps)('$name waits only for earlier steps', ({ name, needs, after = [] }) => {
  expect(names.slice(0, names.indexOf(name))).toEqual(expect.arrayContaining([...needs, ...after]));
});

it.each(['unit', 'crash', 'browser'])('%s waits for the database servers', (name) => {
  expect(steps.find((step) => step.name === name)?.after).toContain('servers');
});

it('installs Prisma before the unit tests', () => {
  expect(steps.find(({ name }) => name === 'unit')?.after).toContain('prisma');
});

it('runs every step in at least one suite', () => {
  expect(new Set(Object.values(SUITES).flatMap((suite) => suite.steps))).toEqual(new Set(names));
});

it('puts unit tests and the listed integration tests in the quick suite, and all others in the long suite', () => {
  expect(suiteOf('packages/core/src/log-store/log/segmented-log.test.ts')).toBe('quick');
  expect(suiteOf('packages/store-postgres/test/differential.test.ts')).toBe('quick');
  expect(suiteOf('packages/core/test/torture/kill.test.ts')).toBe('long');
});

it('lists only integration tests that exist', () => {
  expect(QUICK_INTEGRATION_TESTS.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

it.each([
  ['quick', { passed: true, tests: [{ outcome: 'skipped', reason: expect.stringContaining('install Chromium') }] }],
  ['long', { passed: false, note: expect.stringContaining('install Chromium') }],
] as const)('reports a missing browser in the %s suite', async (suite, outcome) => {
  const all = testSteps({ servers: new TestServers(), testArguments: [], suite });
  expect(await all.find(({ name }) => name === 'browser')?.run({ inBackground: false })).toMatchObject(outcome);
});
