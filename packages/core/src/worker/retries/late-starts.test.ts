import { RateLimited } from '@holdfast/contract';
import { expect, it, vi } from 'vitest';
import { stepFixture } from '../../../test/steps/step-fixture.js';

it('does not take a new start time for a snooze, after which the expiry would not apply', async () => {
  const handler = vi.fn().mockRejectedValueOnce(new RateLimited(5000));
  const f = stepFixture(handler);
  f.worker.on('dead', () => {});
  const id = await f.start({ expiresInMs: 1000 });
  expect(await f.queue.reschedule([id], { delayMs: 500 })).toMatchObject({ done: 1 });
  await f.advance(10_000);
  expect(await f.queue.job(id)).toMatchObject({ state: 'dead' });
  expect(handler).toHaveBeenCalledOnce();
});
