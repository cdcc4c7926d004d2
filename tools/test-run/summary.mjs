// Formats the summary of a test run.
import { isFailure, slowest } from './test-results.mjs';

/**
 * @typedef {import('./plan.mjs').StepResult} StepResult
 * @typedef {import('./test-results.mjs').TestResult} TestResult
 * @typedef {import('./test-results.mjs').FileTime} FileTime
 */

/**
 * Lists the failures. A step that failed without a failing test (a build error, a crashed runner) counts as one, and so
 * does a skip without a reason, so that a broken run never reports "0 failed".
 *
 * @param {readonly StepResult[]} results
 * @returns {string[]}
 */
export function failures(results) {
  return results.flatMap((result) => {
    const named = failedTests(result.tests ?? []);
    if (named.length > 0 || result.status !== 'failed') return named;
    return [`the step ${result.name}${result.note === undefined ? '' : `: ${result.note}`}`];
  });
}

/**
 * @param {readonly TestResult[]} tests
 * @returns {string[]}
 */
export function failedTests(tests) {
  return [
    ...tests.filter(({ outcome }) => outcome === 'failed').map(withReason),
    ...tests.filter(isUnexplainedSkip).map(({ name }) => `${name} (skipped without a reason)`),
  ];
}

/**
 * A passing run ends with the test counts, if it had tests. A failing run ends with the failures and their commands.
 *
 * @param {readonly StepResult[]} results
 * @param {(failed: StepResult) => string} repeatCommand
 * @returns {string}
 */
export function formatSummary(results, repeatCommand) {
  const tests = results.flatMap((result) => result.tests ?? []);
  const passed = tests.filter(({ outcome }) => outcome === 'passed').length;
  const skippedTests = tests.filter((test) => test.outcome === 'skipped' && !isUnexplainedSkip(test));
  const failed = failures(results);
  const ranTests = results.some((result) => result.tests !== undefined);
  return [
    ...results.flatMap(({ name, output }) => (output ? ['', `Output of the step ${name}:`, output.trimEnd()] : [])),
    '',
    ...table(results),
    ...section('Skipped:', groupByReason(skippedTests)),
    ...(ranTests || failed.length > 0
      ? ['', `${passed} passed, ${failed.length} failed, ${skippedTests.length} skipped`]
      : []),
    ...section('Failed:', failed),
    ...section('To repeat:', results.filter((result) => failures([result]).length > 0).map(repeatCommand)),
  ].join('\n');
}

/**
 * @param {readonly StepResult[]} results
 * @param {number} count The length of each list.
 * @param {(file: FileTime) => boolean} isOverBudget
 * @returns {string}
 */
export function formatSlowest(results, count, isOverBudget) {
  const files = results.flatMap(filesOf);
  const tests = results.flatMap((result) => result.tests ?? []);
  const overBudget = results.flatMap((result) => result.files ?? []).filter(isOverBudget);
  const advice =
    'These files slow down npm test. Make them cheaper, or add them to SLOW_UNIT_TESTS in test-suites.mjs:';
  return [
    ...section('Slowest tests:', slowest(tests, count)),
    ...section('Slowest files:', slowest(files, count)),
    ...section('Files with the most CPU time:', slowest(cpuTimes(files), count)),
    ...section(advice, slowest(cpuTimes(overBudget), count)),
  ].join('\n');
}

/** @param {TestResult} test */
function withReason({ name, reason }) {
  return reason === undefined ? name : `${name}: ${reason}`;
}

/**
 * One line per reason, because a missing database skips hundreds of tests.
 *
 * @param {readonly TestResult[]} tests
 */
function groupByReason(tests) {
  return [...new Set(tests.map(({ reason }) => reason))].flatMap((reason) => {
    const group = tests.filter((test) => test.reason === reason);
    return group.length === 1 ? group.map(withReason) : `${group.length} tests: ${reason}`;
  });
}

/** @param {StepResult} result */
function filesOf({ name: step, files = [] }) {
  return files.map((file) => ({ ...file, name: `${step} › ${file.name}` }));
}

/** @param {readonly FileTime[]} files */
function cpuTimes(files) {
  return files.flatMap(({ name, cpuSeconds }) => (cpuSeconds === undefined ? [] : { name, seconds: cpuSeconds }));
}

/** @param {TestResult} test */
function isUnexplainedSkip(test) {
  return test.outcome === 'skipped' && isFailure(test);
}

/**
 * @param {readonly StepResult[]} results
 * @returns {string[]}
 */
function table(results) {
  const rows = [['Step', 'Status', 'Seconds', 'Result'], ...results.map(row)];
  const widths = [0, 1, 2].map((column) => Math.max(...rows.map((cells) => cells[column]?.length ?? 0)));
  return rows.map((cells) =>
    cells
      .map((cell, column) => (column === 2 ? cell.padStart(widths[2] ?? 0) : cell.padEnd(widths[column] ?? 0)))
      .join('  ')
      .trimEnd(),
  );
}

/**
 * @param {StepResult} result
 * @returns {string[]}
 */
function row({ name, status, seconds, note, tests }) {
  const counts = tests === undefined ? undefined : testCounts(tests);
  const detail = [counts, note].filter((part) => part !== undefined).join('; ');
  return [name, status, status === 'not run' ? '' : seconds.toFixed(1), detail];
}

/** @param {readonly TestResult[]} tests */
function testCounts(tests) {
  const count = (/** @type {TestResult['outcome']} */ wanted) =>
    tests.filter(({ outcome }) => outcome === wanted).length;
  return `${count('passed')} passed, ${count('failed')} failed, ${count('skipped')} skipped`;
}

/**
 * @param {string} title
 * @param {readonly string[]} lines
 * @returns {string[]}
 */
function section(title, lines) {
  return lines.length === 0 ? [] : ['', title, ...lines.map((line) => `  ${line}`)];
}
