import { expect, it } from 'vitest';
import { fail, stepFixture } from '../../../test/steps/step-fixture.js';
import { Operator } from '../start-operator.js';

const DAY_MS = 86_400_000;
const HOURLY = { maxAttempts: 5, backoff: { kind: 'fixed', baseMs: 3_600_000 } };

it('does not count a job as retrying that sleeps on long after the retry of a step that it has left behind', async () => {
  let isDeployed = false;
  const f = stepFixture(async (step, { payload }) => {
    if (payload === 'waits' || !isDeployed) await step.run('quote', fail, HOURLY);
    await step.sleep('trial', '14d');
  });
  const { views } = new Operator({ store: f.store, warn: expect.unreachable });
  await f.start({}, 'skips the step after a deployment');
  isDeployed = true;
  await f.advance(3 * DAY_MS);
  const failing = await f.start({}, 'waits');
  const { rows } = await views.jobs.list({ state: 'scheduled', limit: 10 });
  expect(rows).toHaveLength(2);
  expect(rows.filter(({ retrying }) => retrying)).toMatchObject([{ id: failing }]);
  expect(await views.retries.list({})).toMatchObject({ jobs: 1 });
});
