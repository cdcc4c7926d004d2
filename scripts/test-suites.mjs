// Divides the tests between `npm test` and `npm run test:long`.

/** @typedef {'quick' | 'long'} Suite */

/** @type {Readonly<Record<Suite, readonly string[]>>} */
export const SUITE_STEPS = {
  quick: ['install', 'servers', 'lint', 'build', 'typecheck', 'crash', 'unit', 'browser'],
  long: ['install', 'servers', 'prisma', 'build', 'mutants', 'simulation', 'crash', 'unit', 'mysql8', 'browser'],
};

/** Playwright matches this against the project, file, titles and tags of a test. */
const QUICK_BROWSER_TESTS = '^ *log .*@quick';

/**
 * `npm test` runs the browser tests tagged `@quick` on the log store. `npm run test:long` runs all others.
 *
 * @type {Readonly<Record<Suite, readonly string[]>>}
 */
export const BROWSER_FILTERS = {
  quick: ['--grep', QUICK_BROWSER_TESTS],
  long: ['--grep-invert', QUICK_BROWSER_TESTS],
};

/**
 * `npm test` runs the unit tests beside the source, plus these integration tests. Each entry is the start of a path.
 * Every other test is in the long suite.
 */
export const QUICK_INTEGRATION_TESTS = [
  'apps/dashboard/test/',
  'e2e/compatibility/',
  'e2e/crash/poison-order.test.ts',
  'packages/cli/test/golden.test.ts',
  'packages/cli/test/verify.test.ts',
  'packages/core/test/conformance/log-store.test.ts',
  'packages/core/test/mutants/',
  'packages/gateway/test/beanstalk/clients.test.ts',
  'packages/gateway/test/sqs/clients.test.ts',
  'packages/nestjs/test/admin/access/access.test.ts',
  'packages/nestjs/test/admin/queries/jobs.test.ts',
  'packages/nestjs/test/admin/queries/log-store.test.ts',
  'packages/nestjs/test/reference/',
  'packages/store-mysql/test/conformance.test.ts',
  'packages/store-postgres/test/conformance.test.ts',
  'packages/store-tests/test/schedules/acceptance.test.ts',
  'packages/testing/test/',
];

/**
 * @param {string} path Relative to the repository root, with forward slashes.
 * @returns {Suite}
 */
export function suiteOf(path) {
  return path.includes('/src/') || QUICK_INTEGRATION_TESTS.some((start) => path.startsWith(start)) ? 'quick' : 'long';
}
