import { OperatedApp, type OperatedOptions } from '../dashboard/operated-app.js';
import { NO_POSTGRES, postgresAnswers } from '../dashboard/tested-store.js';
import { test as base, closePages } from './fixture.js';

/** The skip reason for tests that need exact counts of large lists. */
export const COUNTED_IN_PART = 'PostgreSQL counts at most 10,000 jobs per list, and reports a lower bound beyond that';

export interface OperatedFixtures {
  /** Set it with `test.use({ operatedOptions: … })`. */
  readonly operatedOptions: OperatedOptions;
  readonly operated: OperatedApp;
}

/** Provides the dashboard on a real, empty store in the test process. */
export const test = base.extend<OperatedFixtures>({
  operatedOptions: [{}, { option: true }],

  operated: async ({ context, operatedOptions, storeKind }, use, testInfo) => {
    testInfo.skip(storeKind === 'postgres' && !(await postgresAnswers()), NO_POSTGRES);
    const operated = await OperatedApp.start({ store: storeKind, ...operatedOptions });
    await use(operated);
    await closePages(context);
    await operated.stop();
  },
});

export { expect } from './fixture.js';
