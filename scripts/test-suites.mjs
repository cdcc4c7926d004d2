// Divides the tests between `npm test`, `npm run test:long` and `npm run test:release`.

/**
 * @typedef {'quick' | 'long' | 'release'} Suite
 *
 * @typedef {object} SuiteDefinition
 * @property {readonly string[]} steps
 * @property {readonly string[]} browserFilter Options for Playwright.
 * @property {readonly string[]} [buildFilter] Options for Turbo.
 * @property {Readonly<Record<string, string>>} [env] Environment variables for Vitest.
 */

/** Playwright matches these against the project, file, titles and tags of a test. */
const QUICK_BROWSER_TESTS = '^ *log .*@quick';
const MAIN_BROWSER_TESTS = '@main';

/** These steps prepare for the others, so they also run when only a part of a suite does. */
export const SETUP_STEPS = ['install', 'servers', 'prisma', 'build'];
/** The steps whose runners take file filters and options. */
export const FILTERED_STEPS = ['simulation', 'browser', 'slow-unit', 'crash', 'mysql8', 'unit'];
export const FAIL_ON_WARNINGS = { HOLDFAST_TEST_WARNINGS: 'fail' };

/** @type {Readonly<Record<Suite, SuiteDefinition>>} */
export const SUITES = {
  quick: {
    steps: ['install', 'servers', 'build', 'browser', 'unit'],
    browserFilter: ['--grep', QUICK_BROWSER_TESTS],
    buildFilter: ['--filter=./packages/*'],
    env: FAIL_ON_WARNINGS,
  },
  long: {
    steps: [...SETUP_STEPS, 'lint', 'typecheck', 'simulation', 'browser', 'slow-unit', 'crash', 'mysql8', 'unit'],
    browserFilter: ['--grep', MAIN_BROWSER_TESTS, '--grep-invert', QUICK_BROWSER_TESTS],
    env: { HOLDFAST_STATES: '2000' },
  },
  release: {
    steps: [...SETUP_STEPS, 'simulation', 'site', 'browser', 'crash', 'mysql8', 'unit', 'mutants'],
    browserFilter: ['--grep-invert', `${QUICK_BROWSER_TESTS}|${MAIN_BROWSER_TESTS}`],
    env: { HOLDFAST_STATES: '50000', HOLDFAST_TEST_FULL: '1' },
  },
};

/** The arguments of `.ci/run` for each parallel job of the hosted workflow. Together, they run the first two suites. */
export const CI_PARTS = [
  'quick',
  ...SUITES.long.steps
    .filter((step) => !SETUP_STEPS.includes(step))
    .flatMap((step) => (step === 'unit' ? [1, 2, 3].map((shard) => `long unit --shard=${shard}/3`) : `long ${step}`)),
];

const SIMULATION = 'packages/core/test/sim/simulation.test.ts';
const UNIT_TEST = /^(packages\/[^/]+|apps\/dashboard)\/src\//;
/** The CPU time that a unit test file may use in `npm test`, including the modules that it is the first to load. */
const QUICK_FILE_CPU_SECONDS = 3;

/**
 * `npm test` runs the unit tests of the packages and the dashboard, plus these integration tests. Each entry is the
 * start of a path. A test that no list names is in the long suite.
 */
export const QUICK_INTEGRATION_TESTS = [
  'apps/dashboard/test/',
  'packages/cli/test/golden.test.ts',
  'packages/core/test/conformance/log-store.test.ts',
  'packages/core/test/log-store/thread/thread-process.test.ts',
  'packages/core/test/mutants/',
  'packages/store-mysql/test/differential.test.ts',
  'packages/store-postgres/test/differential.test.ts',
  'packages/testing/test/',
];

/** These are too slow for `npm test`. The long suite runs them under the same rule: an unexpected warning fails. */
export const SLOW_UNIT_TESTS = [
  'packages/contract/src/rules/truncate.test.ts',
  'packages/core/src/codecs/size-limit.test.ts',
  'packages/core/src/history/history.test.ts',
  'packages/core/src/log-store/engine/enqueue/enqueues.test.ts',
  'packages/core/src/log-store/engine/enqueue/request-ids.test.ts',
  'packages/core/src/log-store/engine/entries/death-notice.test.ts',
  'packages/core/src/log-store/engine/entries/notices.test.ts',
  'packages/core/src/log-store/engine/leases/subscriptions.test.ts',
  'packages/core/src/log-store/engine/payloads/payloads.test.ts',
  'packages/core/src/log-store/engine/queries/dead-group-list.test.ts',
  'packages/core/src/log-store/engine/queries/oldest-ready.test.ts',
  'packages/core/src/log-store/engine/recovery/replay-batches.test.ts',
  'packages/core/src/log-store/log/segmented-log.test.ts',
  'packages/core/src/log-store/state/dedupe/key-index.test.ts',
  'packages/core/src/log-store/state/dedupe/request-table.test.ts',
  'packages/core/src/log-store/state/jobs/job-columns.test.ts',
  'packages/core/src/log-store/tools/move/log-directory.test.ts',
  'packages/core/src/operator/',
  'packages/core/src/producer/watch.test.ts',
  'packages/core/src/schedules/calendar/calendar.test.ts',
  'packages/core/src/schedules/scheduler/scheduler.test.ts',
  'packages/core/src/steps/spawned-jobs.test.ts',
  'packages/core/src/worker/chunks/chunks.test.ts',
  'packages/core/test/log-store/backup/virtual-time.test.ts',
  'packages/gateway/src/nestjs/holdfast-gateway.module.test.ts',
  'packages/gateway/test/sqs/clients.test.ts',
  'packages/nestjs/src/alerts/alerts.test.ts',
  'packages/nestjs/src/boot.test.ts',
  'packages/nestjs/src/connection/health-log.test.ts',
  'packages/nestjs/src/connection/open-when-free.test.ts',
  'packages/nestjs/src/enhancers.test.ts',
  'packages/nestjs/src/health/',
  'packages/nestjs/src/isolation.test.ts',
  'packages/nestjs/src/lifecycle/worker-lifecycle.test.ts',
  'packages/nestjs/src/processor/aborted-observables.test.ts',
  'packages/nestjs/src/queue/watch.test.ts',
  'packages/nestjs/src/registration.test.ts',
  'packages/nestjs/src/same-process.test.ts',
  'packages/nestjs/src/schedule/scheduled.test.ts',
  'packages/nestjs/src/shared-directory.test.ts',
  'packages/nestjs/src/shutdown.test.ts',
  'packages/nestjs/src/telemetry/',
  'packages/nestjs/src/testing/',
  'packages/nestjs/src/worker/chunks.test.ts',
  'packages/nestjs/src/worker/on-failure.test.ts',
  'packages/nestjs/src/worker/unhandled-names.test.ts',
  'packages/nestjs/test/admin/access/access.test.ts',
  'packages/nestjs/test/admin/queries/jobs.test.ts',
  'packages/store-mysql/test/server-clock.test.ts',
  'packages/store-postgres/test/server-clock.test.ts',
  'packages/testing/test/memory-store.conformance.test.ts',
];

/** Only the release suite runs these. */
export const RELEASE_TESTS = [
  // The matrix of Nest versions, HTTP platforms and module systems, on the packed packages.
  'e2e/packages/published.test.ts',
  // The browser client in a Vite project, with each package manager.
  'e2e/packages/front-end.test.ts',
  // The example's Dockerfile, which installs from the registry, and its Compose file.
  'e2e/examples/docker.test.ts',
  // Records the current build, and runs the compatibility tests on the result.
  'e2e/compatibility/record-release.test.ts',
  // Compiles the first release, to write its form of bulk operations.
  'e2e/upgrades/operator-actions.test.ts',
  // The hosted workflow runs this smoke test for each change, on the systems that it is meant for.
  'e2e/crash/platform-smoke.test.ts',
  // The demo and PM2, under signals that the long suite sends to other applications.
  'e2e/crash/poison-order.test.ts',
  'e2e/crash/start-and-stop.test.ts',
  'e2e/sharing/pm2.test.ts',
  // The long suite runs these on MySQL 8 instead of MariaDB, and the last one on PostgreSQL and the log.
  'packages/store-mysql/test/conformance.test.ts',
  'packages/store-mysql/test/thread-renewal.test.ts',
  'packages/store-mysql/test/killed-workers.test.ts',
  // Features that all stores share. The long suite runs these tests on PostgreSQL, and the randomized one on MariaDB.
  'packages/store-mysql/test/erasure.test.ts',
  'packages/store-mysql/test/flow-acceptance.test.ts',
  'packages/store-mysql/test/moving.test.ts',
  'packages/store-mysql/test/proof/proof.test.ts',
  'packages/store-mysql/test/schedules.test.ts',
  'packages/store-mysql/test/step-acceptance.test.ts',
  'packages/store-mysql/test/stream-acceptance.test.ts',
  // These start other programs, such as S3 servers, replicas, poolers, test runners or BullMQ.
  'bench/test/moving-from-bullmq.test.ts',
  'packages/core/test/log-store/backup/s3.test.ts',
  'packages/gateway/test/beanstalk/differential.test.ts',
  'packages/nestjs/test/test-runners.test.ts',
  'packages/store-mysql/test/connection/failover.test.ts',
  'packages/store-mysql/test/connection/galera.test.ts',
  'packages/store-mysql/test/connection/tls.test.ts',
  'packages/store-postgres/test/connection/failover.test.ts',
  'packages/store-postgres/test/connection/pgbouncer.test.ts',
  // Interruptions and rarer cases of features whose main tests are in the long suite.
  'packages/cli/test/dashboard/dashboard-database.test.ts',
  'packages/cli/test/dashboard/dashboard-sharing.test.ts',
  'packages/cli/test/job-options/every-option.test.ts',
  'packages/cli/test/move/move-again.test.ts',
  'packages/cli/test/move/move-between.test.ts',
  'packages/cli/test/move/move-entries.test.ts',
  'packages/cli/test/move/move-killed.test.ts',
  'packages/cli/test/repair/repair-end-order.test.ts',
  'packages/cli/test/serve/serve-killed.test.ts',
  'packages/core/test/alerts/escalations.test.ts',
  'packages/core/test/alerts/large-outages.test.ts',
  'packages/core/test/alerts/quotas.test.ts',
  'packages/core/test/log-store/backup/providers.test.ts',
  'packages/core/test/log-store/sharing/bad-clients.test.ts',
  'packages/gateway/test/beanstalk/limits.test.ts',
  'packages/gateway/test/sqs/limits.test.ts',
  'packages/nestjs/test/bulk-kill.test.ts',
  'packages/store-mysql/test/schema/default-schema.test.ts',
  // Exhaustive sweeps and fuzzers, for code that the long suite tests with chosen cases and the simulation.
  'packages/cli/test/move/move-random.test.ts',
  'packages/core/test/alerts/healthy-days.test.ts',
  'packages/core/test/log-store/log/compacted-log.test.ts',
  'packages/core/test/log-store/log/damage.test.ts',
  'packages/core/test/log-store/model/compaction/ack-move-races.test.ts',
  'packages/core/test/log-store/model/compaction/documented-bound.test.ts',
  'packages/core/test/log-store/model/compaction/fault-sweep.test.ts',
  'packages/core/test/log-store/sharing/call-fuzz.test.ts',
  'packages/gateway/test/sqs/fuzz.test.ts',
  'packages/store-mysql/test/admin-fuzz.test.ts',
  'packages/store-postgres/test/admin-fuzz.test.ts',
];

/** These tests have more cases when HOLDFAST_TEST_FULL is set, so the release suite runs them again. */
export const EXTENDED_TESTS = [
  'e2e/compatibility/stored-features.test.ts',
  'e2e/compatibility/stored-operations.test.ts',
  'e2e/compatibility/stored-options.test.ts',
  'e2e/compatibility/stored-retries.test.ts',
  'e2e/compatibility/stored-steps.test.ts',
  'e2e/compatibility/stored-streams.test.ts',
  'e2e/compatibility/stored-workflows.test.ts',
  'e2e/crash/demo-output.test.ts',
  'e2e/crash/killed-shop.test.ts',
  'e2e/packages/quick-start.test.ts',
  'packages/cli/test/bullmq/import-bullmq.test.ts',
  'packages/core/test/alerts/outages.test.ts',
  'packages/gateway/test/beanstalk/clients.test.ts',
  'packages/gateway/test/beanstalk/commands.test.ts',
  'packages/gateway/test/codecs.test.ts',
  'packages/gateway/test/queue-rules.test.ts',
  'packages/nestjs/test/admin/actions/bulk-actions.test.ts',
  'packages/nestjs/test/admin/actions/enqueue.test.ts',
  'packages/nestjs/test/admin/actions/job-actions.test.ts',
  'packages/nestjs/test/outage.test.ts',
  'packages/store-mysql/test/random.test.ts',
  'packages/store-postgres/test/random.test.ts',
  'packages/store-tests/test/admin-fuzz.test.ts',
  'packages/store-tests/test/log-store-differential.test.ts',
  'packages/store-tests/test/random.test.ts',
];

/** The long suite runs these tests on MySQL 8. The release suite runs all tests of the store there. */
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
  if (isListed(path, RELEASE_TESTS)) return ['release'];
  const isQuick = (UNIT_TEST.test(path) || isListed(path, QUICK_INTEGRATION_TESTS)) && !isListed(path, SLOW_UNIT_TESTS);
  const suite = isQuick ? 'quick' : 'long';
  return isListed(path, EXTENDED_TESTS) ? [suite, 'release'] : [suite];
}

/**
 * The step that runs a Vitest file in its suites.
 *
 * @param {string} path
 * @returns {string}
 */
export function stepOf(path) {
  if (path === SIMULATION) return 'simulation';
  if (isListed(path, SLOW_UNIT_TESTS)) return 'slow-unit';
  return path.startsWith('e2e/') ? 'crash' : 'unit';
}

/**
 * @param {import('../tools/test-run/test-results.mjs').FileTime} file
 * @returns {boolean}
 */
export function overQuickBudget({ name, cpuSeconds = 0 }) {
  return cpuSeconds > QUICK_FILE_CPU_SECONDS && UNIT_TEST.test(name) && suitesOf(name).includes('quick');
}

/**
 * @param {string} path
 * @param {readonly string[]} starts
 */
function isListed(path, starts) {
  return starts.some((start) => path.startsWith(start));
}
