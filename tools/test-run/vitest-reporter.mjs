// Writes Vitest's results to TEST_RESULTS_FILE. Vitest's own JSON reporter omits the reason given to `context.skip()`.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { failed, skipped, withFile } from './test-results.mjs';

/** @typedef {import('./test-results.mjs').TestResult} TestResult */

export default class ResultsFileReporter {
  /**
   * @param {readonly import('vitest/node').TestModule[]} modules
   * @param {readonly import('vitest').SerializedError[]} unhandledErrors
   */
  onTestRunEnd(modules, unhandledErrors) {
    const file = process.env.TEST_RESULTS_FILE;
    if (file === undefined) return;
    const tests = [
      ...modules.flatMap(resultsOf),
      ...unhandledErrors.map(({ message }) => failed(`error outside of a test: ${message}`)),
    ];
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify({ tests, files: modules.map(timeOf) }, null, 2));
  }
}

/**
 * @param {import('vitest/node').TestModule} module
 * @returns {import('./test-results.mjs').FileTime}
 */
function timeOf(module) {
  const { collectDuration, duration } = module.diagnostic();
  const { cpuSeconds = 0 } = /** @type {{ cpuSeconds?: number }} */ (module.meta());
  return { name: relative(process.cwd(), module.moduleId), seconds: (collectDuration + duration) / 1000, cpuSeconds };
}

/**
 * @param {import('vitest/node').TestModule} module
 * @returns {TestResult[]}
 */
export function resultsOf(module) {
  const file = relative(process.cwd(), module.moduleId);
  const place = `${module.project.name} › ${file}`;
  const chosen = module.project.config.testNamePattern;
  return [
    // A file that fails to load, or a suite whose hook fails, has no failed test to report.
    ...(module.errors().length > 0 ? [failed(place, module.errors())] : []),
    ...[...module.children.allSuites()]
      .filter((suite) => suite.errors().length > 0)
      .map((suite) => failed(`${place} › ${suite.fullName}`, suite.errors())),
    ...[...module.children.allTests()]
      // Tests that a name filter excluded do not count as skipped.
      .filter((test) => chosen === undefined || test.result().state !== 'skipped' || chosen.test(nameToMatch(test)))
      .map((test) => resultOf(test, place)),
  ].map((test) => withFile(test, file));
}

/**
 * The name that Vitest itself matches `--testNamePattern` with: titles joined by spaces.
 *
 * @param {import('vitest/node').TestCase} test
 */
function nameToMatch(test) {
  return test.fullName.split(' > ').join(' ');
}

/**
 * @param {import('vitest/node').TestCase} test
 * @param {string} place
 * @returns {TestResult}
 */
function resultOf(test, place) {
  const name = `${place} › ${test.fullName}`;
  const result = test.result();
  if (result.state === 'passed') {
    return { name, outcome: 'passed', seconds: (test.diagnostic()?.duration ?? 0) / 1000 };
  }
  if (result.state === 'skipped') return skipped(name, result.note);
  // A pending test never ran, because the run was interrupted.
  return failed(name, result.errors);
}
