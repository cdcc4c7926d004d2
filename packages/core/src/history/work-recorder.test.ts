import { expect, it } from 'vitest';
import { fail, stepFixture } from '../../test/steps/step-fixture.js';
import { readRecentWork } from './recent-work.js';
import { HOUR_MS } from './slots.js';
import { startHistory } from './start-history.js';

it('deletes the text of an old error although the queue keeps renewing its entry', async () => {
  const f = stepFixture(fail);
  const history = startHistory({ store: f.faults.store, clock: f.clock, maxAgeMs: HOUR_MS });
  const afterAnotherJob = async () => {
    await f.start();
    await f.advance(0.6 * HOUR_MS);
    return JSON.stringify((await readRecentWork(f.store, ['work'])).get('work'));
  };
  await afterAnotherJob();
  f.script = () => {};
  expect(await afterAnotherJob()).toContain('declined');
  expect(await afterAnotherJob()).not.toContain('declined');
  await history.close();
});
