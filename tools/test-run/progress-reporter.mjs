// Reports the progress of a Vitest run in a few lines, and each failed file at once.
import { relative } from 'node:path';
import { PROGRESS_PREFIX } from './test-results.mjs';

/** How many lines a run prints. A run with fewer files than this prints none. */
const LINES = 8;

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
    if (module.state() === 'failed') console.log(`${PROGRESS_PREFIX}${relative('.', module.moduleId)} failed`);
    if (this.#total >= LINES && this.#finished % Math.ceil(this.#total / LINES) === 0) {
      console.log(`${PROGRESS_PREFIX}${this.#finished} of ${this.#total} files`);
    }
  }
}
