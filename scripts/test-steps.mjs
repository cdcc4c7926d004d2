// The steps of a test run.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { fromPlaywright, skipped } from '../tools/test-run/test-results.mjs';
import { LOOPBACK_ENV } from '../tools/test-run/vitest-defaults.mjs';
import { localCommand, pnpmCommand, readCommand, root, runCommand, runStepCommand } from './command.mjs';
import { findChromium } from './find-chromium.mjs';
import { MYSQL8_TESTS, SUITES, suitesOf } from './test-suites.mjs';
import { build, install, installOptional } from './workspace.mjs';

/** @typedef {import('../tools/test-run/plan.mjs').StepOutcome} StepOutcome */
/** @typedef {import('../tools/test-run/plan.mjs').StepContext} StepContext */
/** @typedef {import('../tools/test-run/test-results.mjs').TestReport} TestReport */

/**
 * @typedef {object} TestRun
 * @property {import('../tools/test-run/test-servers.mjs').TestServers} servers Filled in by the `servers` step.
 * @property {readonly string[]} testArguments File filters and options for Vitest or Playwright.
 * @property {import('./test-suites.mjs').Suite} [suite] Without a suite, each step runs all of its tests.
 */

/** CPU-bound steps run at low priority, so that they use only the time that other tests spend waiting. */
const LOW_PRIORITY = 10;
const SIMULATION = 'packages/core/test/sim/simulation.test.ts';
const MYSQL8_URL = 'HOLDFAST_TEST_MYSQL8_URL';
/** These tests start MariaDB servers of their own. */
const NOT_ON_MYSQL8 = '**/{failover,galera,tls}.test.ts';
const NO_BROWSER = 'no browser found; install Chromium or Google Chrome, or set CHROMIUM to its executable';

/**
 * At most three steps run at once after the build: the unit tests and then the mutants, the crash tests and then those
 * on MySQL 8, and one low-priority step. With more, tests that measure time become unreliable.
 *
 * @param {TestRun} run
 * @returns {import('../tools/test-run/plan.mjs').Step[]}
 */
export function testSteps(run) {
  const needs = ['install', 'build'];
  return [
    { name: 'install', needs: [], run: () => passes(install) },
    { name: 'servers', needs: ['install'], inBackground: true, run: () => run.servers.find() },
    { name: 'prisma', needs: ['install'], after: ['servers'], inBackground: true, run: installPrisma },
    { name: 'build', needs: ['install'], run: () => passes(() => build()) },
    { name: 'lint', needs: ['install'], inBackground: true, run: lint },
    { name: 'typecheck', needs, after: ['lint'], inBackground: true, run: typecheck },
    {
      name: 'simulation',
      needs,
      after: ['typecheck'],
      inBackground: true,
      run: (context) => runVitest('simulation', [SIMULATION], run, context, LOW_PRIORITY),
    },
    { name: 'site', needs, after: ['simulation'], inBackground: true, run: buildSite },
    {
      name: 'crash',
      needs,
      after: ['servers'],
      inBackground: true,
      run: async (context) => runVitest('crash', await vitestArguments(run, 'crash', ['--root', 'e2e']), run, context),
    },
    {
      name: 'mysql8',
      needs,
      after: ['prisma', 'crash'],
      inBackground: true,
      run: (context) => runOnMysql8(run, context),
    },
    {
      name: 'unit',
      needs,
      after: ['servers', 'prisma'],
      run: async (context) => runVitest('unit', await vitestArguments(run, 'unit', workerOptions(run)), run, context),
    },
    { name: 'mutants', needs, after: ['servers'], run: () => runMutants(run) },
    // Browser tests time out when they have to compete for the CPU.
    { name: 'browser', needs, after: ['servers', 'crash', 'mysql8', 'unit'], run: () => runPlaywright(run) },
  ];
}

/** @param {StepContext} context */
function typecheck(context) {
  const options = ['--concurrency=100%', '--continue=dependencies-successful', '--output-logs=errors-only'];
  const command = localCommand('turbo', ['run', 'typecheck', ...options]);
  return passes(() => runStepCommand({ ...command, niceness: LOW_PRIORITY }, context));
}

/** @param {StepContext} context */
function buildSite(context) {
  const command = pnpmCommand(['--filter', '@holdfast/site', 'run', 'build:site']);
  return passes(() => runStepCommand({ ...command, niceness: LOW_PRIORITY }, context));
}

/**
 * @param {StepContext} context
 * @returns {Promise<StepOutcome>}
 */
async function lint(context) {
  const linters = {
    biome: localCommand('biome', ['check', '--error-on-warnings', '.']),
    'dependency-cruiser': localCommand('depcruise', ['.'], 'tools/tidy'),
    knip: localCommand('knip', []),
    changesets: { file: process.execPath, args: [join(root, 'tools', 'tidy', 'check-changesets.mjs'), root] },
  };
  const failed = [];
  for (const [name, command] of Object.entries(linters)) {
    if ((await runStepCommand({ ...command, niceness: LOW_PRIORITY }, context)) !== 0) failed.push(name);
  }
  return failed.length === 0 ? { passed: true } : { passed: false, note: failed.join(' and ') };
}

/**
 * Prisma is large, so it is installed only for the tests. If that fails, its tests are skipped.
 *
 * @returns {Promise<StepOutcome>}
 */
async function installPrisma() {
  const failure = await installOptional('packages/store-tests/prisma');
  return failure === undefined ? { passed: true } : { passed: true, note: `no Prisma: ${failure}` };
}

/**
 * Integration tests often wait for timers, processes and databases, so it takes more workers than cores to keep the
 * machine busy. The crash tests and a low-priority step run beside them, so a fourth would only slow down every test.
 *
 * @param {TestRun} run
 */
function workerOptions({ suite }) {
  return suite === 'long' || suite === 'release' ? ['--maxWorkers=3'] : [];
}

/**
 * Adds the files of the run's suite to the options. The simulation is left out, because it has its own step.
 *
 * @param {TestRun} run
 * @param {string} name
 * @param {readonly string[]} options
 */
async function vitestArguments({ suite, testArguments }, name, options) {
  if (suite === undefined) return [...options, ...testArguments];
  const listing = emptyResultsFile(`${name}-files`);
  const { code, output } = await readCommand(
    localCommand('vitest', ['list', ...options, '--filesOnly', `--json=${listing}`]),
  );
  if (code !== 0) throw new Error(`Cannot list the test files:\n${output}`);
  /** @type {{ file: string }[]} */
  const all = JSON.parse(readFileSync(listing, 'utf8'));
  const chosen = all.filter(({ file }) => {
    const path = relative(root, file).replaceAll(sep, '/');
    return path !== SIMULATION && suitesOf(path).includes(suite);
  });
  return [...options, ...chosen.map(({ file }) => file), ...testArguments];
}

/**
 * Repeats the MySQL store's tests on MySQL 8, because it rejects some SQL that MariaDB accepts.
 *
 * @param {TestRun} run
 * @param {StepContext} context
 * @returns {Promise<StepOutcome>}
 */
async function runOnMysql8({ suite, testArguments }, context) {
  const url = process.env[MYSQL8_URL];
  if (!url) return { passed: true, note: `skipped, because ${MYSQL8_URL} is not set` };
  const files = suite === 'long' ? MYSQL8_TESTS : [];
  const options = ['--project=store-mysql', `--exclude=${NOT_ON_MYSQL8}`, ...files, ...testArguments];
  return runVitest('mysql8', options, { servers: { environment: { HOLDFAST_TEST_MYSQL_URL: url } } }, context);
}

/**
 * @param {string} name
 * @param {readonly string[]} options
 * @param {Pick<TestRun, 'suite'> & { servers: Pick<TestRun['servers'], 'environment'> }} run
 * @param {StepContext} context
 */
async function runVitest(name, options, { suite, servers }, context, niceness = 0) {
  const reporter = join(root, 'tools', 'test-run', 'vitest-reporter.mjs');
  const file = emptyResultsFile(name);
  const command = localCommand('vitest', ['run', '--reporter=default', `--reporter=${reporter}`, ...options]);
  const env = { ...(suite && SUITES[suite].env), ...servers.environment, TEST_RESULTS_FILE: file };
  return testOutcome(file, await runStepCommand({ ...command, env, niceness }, context));
}

/** @param {TestRun} run */
async function runMutants({ servers }) {
  const file = emptyResultsFile('mutants');
  const args = ['--enable-source-maps', join(root, 'packages', 'core', 'test', 'mutants', 'run.mjs')];
  // The mutants keep their own seed, because a random test does not catch its mutant with every seed.
  const env = { ...servers.environment, HOLDFAST_SEED: '', TEST_RESULTS_FILE: file };
  return testOutcome(file, await runCommand({ file: process.execPath, args, env }));
}

/** @param {TestRun} run */
async function runPlaywright({ suite, servers, testArguments }) {
  const chromium = findChromium();
  if (chromium === undefined) {
    return suite === 'quick'
      ? { passed: true, tests: [skipped('browser › all tests', NO_BROWSER)] }
      : { passed: false, note: NO_BROWSER };
  }
  const file = emptyResultsFile('browser');
  const filter = (suite && SUITES[suite].browserFilter) ?? [];
  const args = ['test', '--config', join('e2e', 'playwright.config.ts'), ...filter, ...testArguments];
  const env = { ...servers.environment, ...LOOPBACK_ENV, CHROMIUM: chromium, PLAYWRIGHT_JSON_OUTPUT_FILE: file };
  return testOutcome(file, await runCommand({ ...localCommand('playwright', args, 'e2e'), env }), fromPlaywright);
}

/**
 * @param {string} file
 * @param {number} code The runner's exit code.
 * @param {(report: never) => TestReport} [convert] Converts a report in another format.
 * @returns {StepOutcome}
 */
function testOutcome(file, code, convert = (report) => report) {
  if (!existsSync(file)) return { passed: false, note: `the runner exited with code ${code} and reported no tests` };
  return { passed: code === 0, ...convert(/** @type {never} */ (JSON.parse(readFileSync(file, 'utf8')))) };
}

/**
 * Returns the path for a runner's report, after removing the previous run's report so that it cannot be mistaken for
 * this one's.
 *
 * @param {string} name
 */
function emptyResultsFile(name) {
  const file = join(root, '.test-results', `${name}.json`);
  rmSync(file, { force: true });
  return file;
}

/**
 * @param {() => Promise<number>} command
 * @returns {Promise<StepOutcome>}
 */
async function passes(command) {
  const code = await command();
  return code === 0 ? { passed: true } : { passed: false, note: `exit code ${code}` };
}
