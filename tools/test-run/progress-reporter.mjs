// Reports the progress of a Vitest run in a few lines, and failures at once, because an interrupted run has no report.
import { failedTests } from './summary.mjs';
import { PROGRESS_PREFIX } from './test-results.mjs';
import { resultsOf } from './vitest-reporter.mjs';

/** How many lines a run prints. A run with fewer files than this prints none. */
const LINES = 8;
/** One cause often fails all tests of a file. */
const FAILURES_PER_FILE = 3;

export default class ProgressReporter {
  #total = 0;
  #finished = 0;

  /** @param {readonly unknown[]} files */
  onTestRunStart(files) {
    this.#total = files.length;
  }

  /** @param {import('vitest/node').TestModule} module */
  onTestModuleEnd(module) {
    this.#finished++;
    for (const failure of failedTests(resultsOf(module)).slice(0, FAILURES_PER_FILE)) {
      console.log(`${PROGRESS_PREFIX}failed: ${failure}`);
    }
    if (this.#total >= LINES && this.#finished % Math.ceil(this.#total / LINES) === 0) {
      console.log(`${PROGRESS_PREFIX}${this.#finished} of ${this.#total} files`);
    }
  }
}
