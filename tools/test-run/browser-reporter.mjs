// Reports each failure of a Playwright run at once, as progress-reporter.mjs does for Vitest.
import { failedTests } from './summary.mjs';
import { failed, PROGRESS_PREFIX } from './test-results.mjs';

export default class BrowserReporter {
  /**
   * @param {{ ok(): boolean, titlePath(): string[] }} test
   * @param {{ errors: { message?: string }[] }} result
   */
  onTestEnd(test, { errors }) {
    if (test.ok()) return;
    const [failure] = failedTests([failed(test.titlePath().slice(1).join(' › '), errors)]);
    // The dot reporter leaves its line open.
    console.log(`\n${PROGRESS_PREFIX}failed: ${failure}`);
  }
}
