// Divides the tests between `npm test`, `npm run test:long` and `npm run test:release`.

/**
 * @typedef {'quick' | 'long' | 'release'} Suite
 *
 * @typedef {object} SuiteDefinition
 * @property {readonly string[]} steps
 * @property {readonly string[]} [browserFilter] Options for Playwright.
 * @property {Readonly<Record<string, string>>} [env] Environment variables for Vitest.
 * @property {number} [fileCpuSeconds] The summary warns about test files that use more CPU time than this.
 */

/** Playwright matches these against the project, file, titles and tags of a test. */
const QUICK_BROWSER_TESTS = '^ *log .*@quick';
/** The long suite runs the same tests on the log store. */
const RELEASE_BROWSER_TESTS = '^ *postgres (?!.*@quick)';
const SETUP = ['install', 'servers', 'build'];

/** @type {Readonly<Record<Suite, SuiteDefinition>>} */
export const SUITES = {
  quick: {
    steps: [...SETUP, 'crash', 'unit', 'browser'],
    browserFilter: ['--grep', QUICK_BROWSER_TESTS],
    env: { HOLDFAST_TEST_WARNINGS: 'fail' },
    fileCpuSeconds: 12,
  },
  long: {
    steps: [...SETUP, 'prisma', 'lint', 'typecheck', 'simulation', 'site', 'crash', 'unit', 'mysql8', 'browser'],
    browserFilter: ['--grep-invert', `${QUICK_BROWSER_TESTS}|${RELEASE_BROWSER_TESTS}`],
    env: { HOLDFAST_STATES: '5000' },
  },
  release: {
    steps: [...SETUP, 'prisma', 'simulation', 'crash', 'unit', 'mysql8', 'mutants', 'browser'],
    browserFilter: ['--grep', RELEASE_BROWSER_TESTS],
    env: { HOLDFAST_STATES: '50000', HOLDFAST_TEST_FULL: '1' },
  },
};

/**
 * `npm test` runs the packages' unit tests, plus these integration tests. Each entry is the start of a path.
 * A test that no list names is in the long suite.
 */
export const QUICK_INTEGRATION_TESTS = [
  'e2e/compatibility/stored-steps.test.ts',
  'packages/cli/test/golden.test.ts',
  'packages/core/test/conformance/log-store.test.ts',
  'packages/core/test/log-store/backup/virtual-time.test.ts',
  'packages/core/test/mutants/',
  'packages/gateway/test/sqs/clients.test.ts',
  'packages/nestjs/test/admin/access/access.test.ts',
  'packages/nestjs/test/admin/queries/jobs.test.ts',
  'packages/store-mysql/test/differential.test.ts',
  'packages/store-mysql/test/server-clock.test.ts',
  'packages/store-postgres/test/differential.test.ts',
  'packages/store-postgres/test/server-clock.test.ts',
  'packages/testing/test/',
];

/** Only the release suite runs these. */
export const RELEASE_TESTS = [
  // The matrix of Nest versions, HTTP platforms and module systems, on the packed packages.
  'e2e/packages/published.test.ts',
  // The example's Dockerfile, which installs from the registry, and its Compose file.
  'e2e/examples/docker.test.ts',
  // Exhaustive sweeps and fuzzers, for code that the long suite tests with chosen cases and the simulation.
  'packages/cli/test/move/move-random.test.ts',
  'packages/core/test/log-store/log/compacted-log.test.ts',
  'packages/core/test/log-store/log/damage.test.ts',
  'packages/core/test/log-store/model/compaction/ack-move-races.test.ts',
  'packages/core/test/log-store/model/compaction/documented-bound.test.ts',
  'packages/core/test/log-store/model/compaction/fault-sweep.test.ts',
  'packages/core/test/log-store/sharing/call-fuzz.test.ts',
  'packages/store-mysql/test/admin-fuzz.test.ts',
  'packages/store-postgres/test/admin-fuzz.test.ts',
];

/** These tests have more cases when HOLDFAST_TEST_FULL is set, so the release suite runs them again. */
export const EXTENDED_TESTS = [
  'e2e/packages/quick-start.test.ts',
  'e2e/sharing/older-owner.test.ts',
  'e2e/sharing/previous-release.test.ts',
  'e2e/upgrades/',
  'packages/core/test/log-store/backup/s3.test.ts',
];

/** The long suite repeats these tests on MySQL 8. The release suite repeats all tests of the store. */
export const MYSQL8_TESTS = [
  'packages/store-mysql/test/conformance.test.ts',
  'packages/store-mysql/test/reads.test.ts',
  'packages/store-mysql/test/schema/reserved-words.test.ts',
  'packages/store-mysql/test/thread-renewal.test.ts',
];

/**
 * @param {string} path Relative to the repository root, with forward slashes.
 * @returns {Suite[]}
 */
export function suitesOf(path) {
  const isIn = (/** @type {readonly string[]} */ starts) => starts.some((start) => path.startsWith(start));
  if (isIn(RELEASE_TESTS)) return ['release'];
  const isUnitTest = /^packages\/[^/]+\/src\//.test(path);
  const suite = isUnitTest || isIn(QUICK_INTEGRATION_TESTS) ? 'quick' : 'long';
  return isIn(EXTENDED_TESTS) ? [suite, 'release'] : [suite];
}
