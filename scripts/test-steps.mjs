// The steps of a test run. Each answers whether it passed; those that run tests reply with every test by name.
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fromPlaywright } from '../tools/test-run/test-results.mjs';
import { localCommand, root, runCommand, runStepCommand } from './command.mjs';
import { findChromium } from './find-chromium.mjs';
import { build, install, installOptional } from './workspace.mjs';

/** @typedef {import('../tools/test-run/plan.mjs').StepOutcome} StepOutcome */
/** @typedef {import('../tools/test-run/plan.mjs').StepContext} StepContext */
/** @typedef {import('../tools/test-run/test-servers.mjs').TestServers} TestServers */

/** They get a tenth of a processor beside tests that compute too, and all of it while those wait. */
const COMPUTING_NICENESS = 10;
/** The longest of the unit tests, which waits for nothing. Where its own step runs, `unit` leaves it out. */
const SIMULATION = 'test/sim/simulation.test.ts';

/**
 * @param {readonly string[]} testArguments What to hand on to the runners: file filters and their own options.
 * @param {TestServers} servers Those that the step of this name finds, for the steps behind it.
 * @param {readonly string[]} [names] The steps that are going to run.
 * @returns {import('../tools/test-run/plan.mjs').Step[]}
 */
export function testSteps(testArguments, servers, names = []) {
  const areSameLivesTested = names.includes('unit') && testArguments.length === 0 && 'HOLDFAST_SEED' in process.env;
  const unitArguments = names.includes('simulation') ? [...testArguments, `--exclude=${SIMULATION}`] : testArguments;
  return [
    { name: 'install', needs: [], run: () => passes(install) },
    // The first two wait for a registry and for servers, and the build leaves processors idle where packages need each other.
    { name: 'servers', needs: ['install'], inBackground: true, run: () => servers.find() },
    { name: 'prisma', needs: ['install'], after: ['servers'], inBackground: true, run: installPrisma },
    { name: 'lint', needs: ['install'], inBackground: true, run: lint },
    { name: 'build', needs: ['install'], run: () => passes(() => build()) },
    { name: 'typecheck', needs: ['install', 'build'], after: ['lint'], run: () => passes(typecheck) },
    // The first two of these compute all the time; the two behind them mostly wait: for disks, for servers, and for processes.
    {
      name: 'mutants',
      needs: ['install', 'build'],
      inBackground: true,
      run: (context) => runMutants(areSameLivesTested, context),
    },
    {
      name: 'simulation',
      needs: ['install', 'build'],
      inBackground: true,
      run: (context) => runVitest('simulation', [`packages/core/${SIMULATION}`], servers, context, COMPUTING_NICENESS),
    },
    {
      name: 'crash',
      needs: ['install', 'build'],
      after: ['servers'],
      inBackground: true,
      run: (context) => runVitest('crash', ['--root', 'e2e', ...testArguments], servers, context),
    },
    {
      name: 'unit',
      needs: ['install', 'build'],
      after: ['servers', 'prisma'],
      run: (context) => runVitest('unit', unitArguments, servers, context),
    },
    // A browser needs all that it can get.
    {
      name: 'browser',
      needs: ['install', 'build'],
      after: ['servers', 'crash', 'unit'],
      run: () => runPlaywright(testArguments, servers),
    },
  ];
}

function typecheck() {
  return runCommand(
    localCommand('turbo', ['run', 'typecheck', '--continue=dependencies-successful', '--output-logs=errors-only']),
  );
}

/**
 * @param {StepContext} context
 * @returns {Promise<StepOutcome>}
 */
async function lint(context) {
  const biome = await runStepCommand(localCommand('biome', ['check', '--error-on-warnings', '.']), context);
  const knip = await runStepCommand(localCommand('knip', []), context);
  const complaining = [...(biome === 0 ? [] : ['biome']), ...(knip === 0 ? [] : ['knip'])];
  return complaining.length === 0 ? { passed: true } : { passed: false, note: complaining.join(' and ') };
}

/**
 * Prisma is larger than all that the workspace needs for its other tests with libraries. Where it cannot be had, those with it are skipped.
 *
 * @returns {Promise<StepOutcome>}
 */
async function installPrisma() {
  const failure = await installOptional('packages/store-tests/prisma');
  return failure === undefined ? { passed: true } : { passed: true, note: `no Prisma: ${failure}` };
}

/**
 * @param {string} name
 * @param {readonly string[]} options
 * @param {TestServers} servers
 * @param {StepContext} context
 * @param {number} [niceness]
 */
function runVitest(name, options, servers, context, niceness) {
  const reporter = join(root, 'tools', 'test-run', 'vitest-reporter.mjs');
  const file = emptyResultsFile(name);
  return testOutcome(
    file,
    runStepCommand(
      {
        ...localCommand('vitest', ['run', '--reporter=default', `--reporter=${reporter}`, ...options]),
        env: { ...servers.environment, TEST_RESULTS_FILE: file },
        ...(niceness === undefined ? {} : { niceness }),
      },
      context,
    ),
    (results) => results,
  );
}

/**
 * Each planted bug against the test that has to catch it.
 *
 * @param {boolean} areSameLivesTested Whether this run has all unit tests, with the seed that the mutants get.
 * @param {StepContext} context
 */
function runMutants(areSameLivesTested, context) {
  const file = emptyResultsFile('mutants');
  const run = join(root, 'packages', 'core', 'test', 'mutants', 'run.mjs');
  return testOutcome(
    file,
    runStepCommand(
      {
        file: process.execPath,
        args: ['--enable-source-maps', run],
        env: { TEST_RESULTS_FILE: file, HOLDFAST_SAME_LIVES_TESTED: String(areSameLivesTested) },
        niceness: COMPUTING_NICENESS,
      },
      context,
    ),
    (results) => results,
  );
}

/**
 * @param {readonly string[]} options
 * @param {TestServers} servers
 */
async function runPlaywright(options, servers) {
  const chromium = await findChromium();
  const file = emptyResultsFile('browser');
  return testOutcome(
    file,
    runCommand({
      ...localCommand('playwright', ['test', '--config', join('e2e', 'playwright.config.ts'), ...options], 'e2e'),
      env: { ...servers.environment, CHROMIUM: chromium, PLAYWRIGHT_JSON_OUTPUT_FILE: file },
    }),
    fromPlaywright,
  );
}

/**
 * @template Report
 * @param {string} file
 * @param {Promise<number>} exitCode
 * @param {(report: Report) => import('../tools/test-run/test-results.mjs').TestResult[]} read
 * @returns {Promise<StepOutcome>}
 */
async function testOutcome(file, exitCode, read) {
  const code = await exitCode;
  if (!existsSync(file)) return { passed: false, note: `the runner ended with code ${code} and reported no tests` };
  const tests = read(JSON.parse(readFileSync(file, 'utf8')));
  return { passed: code === 0, tests };
}

/**
 * Where a runner reports its tests. The report of an earlier run is removed: nobody shall read it as this run's.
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
