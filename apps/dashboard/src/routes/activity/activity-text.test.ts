import { expect, it } from 'vitest';
import { activityText } from './activity-text.js';

const outcome = (done: number) => ({ matched: done, done, skipped: {} });

it.each([
  [{ status: 'done', aborted: true, outcome: outcome(0) }, 'aborted before any change'],
  [{ status: 'done', aborted: true, outcome: outcome(3) }, 'aborted after 3 jobs'],
  [{ status: 'failed', error: 'STORE_FULL' }, 'failed: STORE_FULL'],
  [{ status: 'failed', error: 'STORE_FULL', outcome: outcome(3) }, 'failed after 3 jobs: STORE_FULL'],
  [{ status: 'begun' }, 'in progress or interrupted'],
])('describes how far an unfinished action got: %o', (entry, text) => {
  expect(activityText.outcome(entry)).toBe(text);
});
