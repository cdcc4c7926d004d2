import { expect, it } from 'vitest';
import { stepFixture } from '../../test/steps/step-fixture.js';

const OVERSIZED = 'x'.repeat(2 ** 20);

it.each([
  ['a handler', (_, enqueue) => enqueue()],
  ['a step', (step, enqueue) => step.run('enqueue', enqueue)],
])('retries %s whose payload is too large, and does not describe that as a failed request', async (_, run) => {
  const f = stepFixture((step) => run(step, () => f.queue.enqueue('other', OVERSIZED)));
  const id = await f.start({ maxAttempts: 2, backoff: { kind: 'fixed', baseMs: 1000, jitter: 'none' } });
  expect(await f.queue.job(id)).toMatchObject({ state: 'scheduled' });
  await f.advance(1000);
  const { state, lastError } = await f.queue.job(id);
  expect(state).toBe('dead');
  expect(lastError.message).toContain('at most 1048576 bytes');
  expect(lastError).not.toHaveProperty('status');
});
