// The steps of a test run.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { fromPlaywright, RESULTS_FOLDER, skipped } from '../tools/test-run/test-results.mjs';
import { LOOPBACK_ENV } from '../tools/test-run/vitest-defaults.mjs';
import { localCommand, pnpmCommand, readCommand, root, runCommand } from './command.mjs';
import { findChromium } from './find-chromium.mjs';
import { withFullOutput, withProgressOnly } from './test-output.mjs';
import { FAIL_ON_WARNINGS, MYSQL8_TESTS, SUITES, stepOf, suitesOf } from './test-suites.mjs';
import { build, install, installOptional } from './workspace.mjs';

/** @typedef {import('./command.mjs').Execute} Execute */
/** @typedef {import('../tools/test-run/plan.mjs').StepOutcome} StepOutcome */
/** @typedef {import('../tools/test-run/test-results.mjs').TestReport} TestReport */

/**
 * @typedef {object} TestRun
 * @property {import('../tools/test-run/test-servers.mjs').TestServers} servers Filled in by the `servers` step.
 * @property {readonly string[]} testArguments File filters and options for Vitest or Playwright.
 * @property {import('./test-suites.mjs').Suite} [suite] Without a suite, each step runs all of its tests.
 * @property {AbortSignal} [signal] Once it is aborted, no step or command starts.
 *
 * @typedef {object} VitestStep
 * @property {string} name
 * @property {readonly string[]} [options]
 * @property {Readonly<Record<string, string>>} [env]
 * @property {number} [niceness]
 * @property {(path: string) => boolean} [includes] Chooses the files. By default, the suite and the step's name do.
 */

/** CPU-bound steps run at low priority, so that they use only the time that other tests spend waiting. */
const LOW_PRIORITY = 10;
const REPORTERS = join(root, 'tools', 'test-run');
const MYSQL8_URL = 'HOLDFAST_TEST_MYSQL8_URL';
/** These tests start MariaDB servers of their own. */
const NOT_ON_MYSQL8 = '**/{failover,galera,tls}.test.ts';
const NO_BROWSER = 'no browser found; install Chromium or Google Chrome, or set CHROMIUM to its executable';

/**
 * @param {TestRun} run
 * @returns {import('../tools/test-run/plan.mjs').Step[]}
 */
export function testSteps(run) {
  return commandSteps(run)
    .map((step) => untilAborted(step, run.signal))
    .map((step) => (run.suite ? withProgressOnly(step, run.suite) : withFullOutput(step)));
}

/**
 * @param {import('./test-output.mjs').CommandStep} step
 * @param {AbortSignal | undefined} signal
 * @returns {import('./test-output.mjs').CommandStep}
 */
function untilAborted(step, signal) {
  return {
    ...step,
    run(execute) {
      signal?.throwIfAborted();
      return step.run((command) => (signal?.aborted ? Promise.reject(signal.reason) : execute(command)));
    },
  };
}

/**
 * At most three steps run at once after the build: one in the foreground, the crash tests and then those on MySQL 8,
 * and one low-priority step. With more, tests that measure time become unreliable.
 *
 * @param {TestRun} run
 * @returns {import('./test-output.mjs').CommandStep[]}
 */
function commandSteps(run) {
  const needs = ['install', 'build'];
  const buildOptions = (run.suite && SUITES[run.suite].buildFilter) ?? [];
  /** @param {VitestStep} step */
  const vitest = (step) => ({
    name: step.name,
    needs,
    run: (/** @type {Execute} */ execute) => runVitest(step, run, execute),
  });
  const options = workerOptions(run);
  /** @param {string} name */
  const only = (name) => (/** @type {string} */ path) => stepOf(path) === name;
  return [
    { name: 'install', needs: [], run: (execute) => passes(install(execute)) },
    { name: 'servers', needs: ['install'], inBackground: true, run: () => run.servers.find() },
    { name: 'prisma', needs: ['install'], after: ['servers'], inBackground: true, run: installPrisma },
    { name: 'build', needs: ['install'], run: (execute) => passes(build(buildOptions, execute)) },
    // Knip follows imports into the files that the build replaces.
    { name: 'lint', needs: ['install'], after: ['build'], inBackground: true, run: lint },
    { name: 'typecheck', needs, after: ['lint'], inBackground: true, run: typecheck },
    {
      ...vitest({ name: 'simulation', includes: only('simulation'), niceness: LOW_PRIORITY }),
      after: ['typecheck'],
      inBackground: true,
    },
    { name: 'site', needs, after: ['simulation'], inBackground: true, run: buildSite },
    // On an overloaded machine, browser tests time out and unit tests can cause warnings, so only the low-priority
    // steps run beside the next two. The quick suite's one browser test is short enough to share the CPU.
    {
      name: 'browser',
      needs,
      after: ['servers'],
      inBackground: run.suite === 'quick',
      run: (execute) => runPlaywright(run, execute),
    },
    {
      ...vitest({ name: 'slow-unit', includes: only('slow-unit'), options, env: FAIL_ON_WARNINGS }),
      after: ['servers'],
    },
    { ...vitest({ name: 'crash', options: ['--root', 'e2e'] }), after: ['servers'], inBackground: true },
    {
      name: 'mysql8',
      needs,
      after: ['prisma', 'crash'],
      inBackground: true,
      run: (execute) => runOnMysql8(run, execute),
    },
    { ...vitest({ name: 'unit', options }), after: ['servers', 'prisma'] },
    { name: 'mutants', needs, after: ['servers'], run: () => runMutants(run) },
  ];
}

/** @param {Execute} execute */
function typecheck(execute) {
  const options = ['--concurrency=100%', '--continue=dependencies-successful', '--output-logs=errors-only'];
  return passes(execute({ ...localCommand('turbo', ['run', 'typecheck', ...options]), niceness: LOW_PRIORITY }));
}

/** @param {Execute} execute */
function buildSite(execute) {
  const command = pnpmCommand(['--filter', '@holdfast/site', 'run', 'build:site']);
  return passes(execute({ ...command, niceness: LOW_PRIORITY }));
}

/**
 * @param {Execute} execute
 * @returns {Promise<StepOutcome>}
 */
async function lint(execute) {
  const linters = {
    biome: localCommand('biome', ['check', '--error-on-warnings', '.']),
    'dependency-cruiser': localCommand('depcruise', ['.'], 'tools/tidy'),
    knip: localCommand('knip', []),
  };
  const failed = [];
  for (const [name, command] of Object.entries(linters)) {
    if ((await execute({ ...command, niceness: LOW_PRIORITY })) !== 0) failed.push(name);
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
 * Repeats the MySQL store's tests on MySQL 8, because it rejects some SQL that MariaDB accepts.
 *
 * @param {TestRun} run
 * @param {Execute} execute
 * @returns {Promise<StepOutcome>}
 */
async function runOnMysql8(run, execute) {
  const url = process.env[MYSQL8_URL];
  if (!url) return { passed: true, note: `skipped, because ${MYSQL8_URL} is not set` };
  /** @type {VitestStep} */
  const step = {
    name: 'mysql8',
    options: ['--project=store-mysql', `--exclude=${NOT_ON_MYSQL8}`],
    env: { HOLDFAST_TEST_MYSQL_URL: url },
    includes: (path) => run.suite !== 'long' || MYSQL8_TESTS.includes(path),
  };
  return runVitest(step, run, execute);
}

/**
 * @param {VitestStep} step
 * @param {TestRun} run
 * @param {Execute} execute
 */
async function runVitest(step, run, execute) {
  const { name, options = [], niceness = 0 } = step;
  const { suite, servers } = run;
  const reporters = [
    ...(suite === undefined ? ['default'] : ['minimal', join(REPORTERS, 'progress-reporter.mjs')]),
    join(REPORTERS, 'vitest-reporter.mjs'),
  ].map((reporter) => `--reporter=${reporter}`);
  const file = emptyResultsFile(name);
  const command = localCommand('vitest', ['run', ...reporters, ...options, ...(await fileArguments(step, run))]);
  const env = { ...(suite && SUITES[suite].env), ...servers.environment, ...step.env, TEST_RESULTS_FILE: file };
  return testOutcome(file, await execute({ ...command, env, niceness }));
}

/**
 * Replaces the filters at the start of the run's arguments with the step's files that match them.
 *
 * @param {VitestStep} step
 * @param {TestRun} run
 */
async function fileArguments({ name, options = [], includes }, { suite, testArguments }) {
  const isInStep = includes ?? (suite && ((path) => stepOf(path) === name && suitesOf(path).includes(suite)));
  if (isInStep === undefined) return testArguments;
  const firstOption = testArguments.findIndex((word) => word.startsWith('-'));
  const filters = firstOption === -1 ? testArguments : testArguments.slice(0, firstOption);
  const listing = emptyResultsFile(`${name}-files`);
  const { code, output } = await readCommand(
    localCommand('vitest', ['list', ...filters, ...options, '--filesOnly', `--json=${listing}`]),
  );
  if (code !== 0) throw new Error(`Cannot list the test files:\n${output}`);
  /** @type {{ file: string }[]} */
  const all = JSON.parse(readFileSync(listing, 'utf8'));
  const files = all.map(({ file }) => file).filter((file) => isInStep(relative(root, file).replaceAll(sep, '/')));
  // Without any files, Vitest would run all of them.
  if (files.length === 0) {
    throw new Error(
      `None of its files matches "${filters.join(' ')}". npm run test:unit and test:crash search all suites.`,
    );
  }
  return [...files, ...testArguments.slice(filters.length)];
}

/**
 * The mutants print a line each, which serves as their progress.
 *
 * @param {TestRun} run
 */
async function runMutants({ servers }) {
  const file = emptyResultsFile('mutants');
  const args = ['--enable-source-maps', join(root, 'packages', 'core', 'test', 'mutants', 'run.mjs')];
  // The mutants keep their own seed, because a random test does not catch its mutant with every seed.
  const env = { ...servers.environment, HOLDFAST_SEED: '', TEST_RESULTS_FILE: file };
  return testOutcome(file, await runCommand({ file: process.execPath, args, env }));
}

/**
 * @param {TestRun} run
 * @param {Execute} execute
 */
async function runPlaywright({ suite, servers, testArguments }, execute) {
  const chromium = findChromium();
  if (chromium === undefined) {
    return suite === 'quick'
      ? { passed: true, tests: [skipped('browser › all tests', NO_BROWSER)] }
      : { passed: false, note: NO_BROWSER };
  }
  const file = emptyResultsFile('browser');
  const reporters = `--reporter=dot,json,${join(REPORTERS, 'browser-reporter.mjs')}`;
  const options = suite === undefined ? [] : [...SUITES[suite].browserFilter, reporters];
  const args = ['test', '--config', join('e2e', 'playwright.config.ts'), ...options, ...testArguments];
  const env = { ...servers.environment, ...LOOPBACK_ENV, CHROMIUM: chromium, PLAYWRIGHT_JSON_OUTPUT_FILE: file };
  return testOutcome(file, await execute({ ...localCommand('playwright', args, 'e2e'), env }), fromPlaywright);
}

/**
 * @param {string} file
 * @param {number} code The runner's exit code.
 * @param {(report: never) => TestReport} [convert] Converts a report in another format.
 * @returns {StepOutcome}
 */
function testOutcome(file, code, convert = (report) => report) {
  if (!existsSync(file)) return { passed: false, note: `the runner exited with code ${code} and reported no tests` };
  const report = convert(/** @type {never} */ (JSON.parse(readFileSync(file, 'utf8'))));
  if (report.tests.length === 0) return { passed: false, note: 'no test ran; check the filters' };
  return { passed: code === 0, ...report };
}

/**
 * Returns the path for a runner's report, after removing the previous run's report so that it cannot be mistaken for
 * this one's.
 *
 * @param {string} name
 */
function emptyResultsFile(name) {
  const file = join(RESULTS_FOLDER, `${name}.json`);
  rmSync(file, { force: true });
  return file;
}

/**
 * @param {Promise<number>} exitCode
 * @returns {Promise<StepOutcome>}
 */
async function passes(exitCode) {
  const code = await exitCode;
  return code === 0 ? { passed: true } : { passed: false, note: `exit code ${code}` };
}
