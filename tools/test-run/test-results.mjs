// A test result format shared by Vitest and Playwright.
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

export const RESULTS_FOLDER = join(import.meta.dirname, '..', '..', '.test-results');
/** The results of all steps of the last run that had tests. */
export const LAST_RUN_FILE = join(RESULTS_FOLDER, 'last-run.json');
/** Marks the lines of a runner's output that a suite prints while it runs. */
export const PROGRESS_PREFIX = 'Test progress: ';

/**
 * @typedef {object} TestResult
 * @property {string} name The project, file and titles.
 * @property {'passed' | 'failed' | 'skipped'} outcome
 * @property {string} [reason] Why the test was skipped or failed.
 * @property {string} [file] For a failure, the filter that makes its runner select the test's file.
 * @property {number} [seconds]
 */

/**
 * @typedef {object} FileTime
 * @property {string} name
 * @property {number} seconds Includes hooks and fixtures.
 * @property {number} [cpuSeconds] Includes threads and child processes, but not database servers.
 *
 * @typedef {object} TestReport
 * @property {TestResult[]} tests
 * @property {FileTime[]} files
 */

/**
 * The part of Playwright's JSON report that is read here.
 *
 * @typedef {object} PlaywrightReport
 * @property {PlaywrightSuite[]} suites
 * @property {{ message?: string }[]} errors What went wrong outside of any test.
 *
 * @typedef {object} PlaywrightSuite
 * @property {string} title
 * @property {string} [file]
 * @property {PlaywrightSuite[]} [suites]
 * @property {PlaywrightSpec[]} [specs]
 *
 * @typedef {object} PlaywrightSpec
 * @property {string} title
 * @property {PlaywrightTest[]} tests
 *
 * @typedef {object} PlaywrightTest
 * @property {string} [projectName]
 * @property {'expected' | 'unexpected' | 'flaky' | 'skipped'} status
 * @property {{ type: string, description?: string }[]} annotations
 * @property {{ duration: number, errors?: { message?: string }[] }[]} [results] One for each try, in milliseconds.
 */

/**
 * @param {PlaywrightReport} report
 * @returns {TestReport}
 */
export function fromPlaywright({ suites, errors }) {
  const files = suites.map((suite) => ({
    name: suite.title,
    tests: fromPlaywrightSuite(suite, ['browser']).map((test) => withFile(test, suite.file)),
  }));
  return {
    tests: [
      ...files.flatMap(({ tests }) => tests),
      ...errors.map(({ message }) => failed(`browser › ${firstLine(message ?? 'error outside of a test')}`)),
    ],
    files: files.map(({ name, tests }) => ({ name, seconds: totalSeconds(tests) })),
  };
}

/**
 * @param {PlaywrightSuite} suite
 * @param {readonly string[]} path
 * @returns {TestResult[]}
 */
function fromPlaywrightSuite(suite, path) {
  const here = [...path, suite.title];
  return [
    ...(suite.specs ?? []).flatMap((spec) => spec.tests.map((test) => fromPlaywrightTest(test, [...here, spec.title]))),
    ...(suite.suites ?? []).flatMap((inner) => fromPlaywrightSuite(inner, here)),
  ];
}

/**
 * @param {PlaywrightTest} test
 * @param {readonly string[]} path
 * @returns {TestResult}
 */
function fromPlaywrightTest(test, path) {
  const [runner, ...titles] = path;
  const name = [runner, ...(test.projectName ? [test.projectName] : []), ...titles].join(' › ');
  const milliseconds = (test.results ?? []).reduce((sum, { duration }) => sum + duration, 0);
  if (test.status === 'expected') return { name, outcome: 'passed', seconds: milliseconds / 1000 };
  if (test.status !== 'skipped') return failed(name, test.results?.[0]?.errors);
  const skip = test.annotations.find(({ type }) => type === 'skip' || type === 'fixme');
  return skipped(name, skip?.description);
}

/**
 * @param {string} name
 * @param {readonly { message?: string }[]} [errors]
 * @returns {TestResult}
 */
export function failed(name, errors) {
  const message = errors?.[0]?.message;
  return { name, outcome: 'failed', ...(message && { reason: firstLine(message) }) };
}

/**
 * @param {string} name
 * @param {string | undefined} reason
 * @returns {TestResult}
 */
export function skipped(name, reason) {
  return reason === undefined || reason.trim() === ''
    ? { name, outcome: 'skipped' }
    : { name, outcome: 'skipped', reason };
}

/**
 * A skip without a reason is a failure too.
 *
 * @param {TestResult} test
 */
export function isFailure({ outcome, reason }) {
  return outcome === 'failed' || (outcome === 'skipped' && reason === undefined);
}

/**
 * @param {TestResult} test
 * @param {string | undefined} file
 * @returns {TestResult}
 */
export function withFile(test, file) {
  return file !== undefined && isFailure(test) ? { ...test, file } : test;
}

/** @param {readonly TestResult[]} tests */
function totalSeconds(tests) {
  return tests.reduce((sum, { seconds = 0 }) => sum + seconds, 0);
}

/**
 * @param {readonly (TestResult | FileTime)[]} timed
 * @param {number} count
 * @returns {string[]} One line each, slowest first.
 */
export function slowest(timed, count) {
  return timed
    .flatMap(({ name, seconds }) => (seconds === undefined ? [] : [{ name, seconds }]))
    .sort((one, other) => other.seconds - one.seconds)
    .slice(0, count)
    .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(6)} s  ${name}`);
}

/** @param {string} text */
function firstLine(text) {
  return stripVTControlCharacters(text).split('\n', 1)[0] ?? '';
}
