import { afterEach, expect, it } from 'vitest';
import { closeRunning, HOUR_MS, hourly, setUp } from '../../test/schedules/schedule-fixture.js';

afterEach(closeRunning);

/** A release renames the job of a schedule whose first job is still waiting. */
async function renamed(options, newOptions = {}, downMs = 0) {
  const fixture = setUp();
  const first = await fixture.start({ sync: { ...hourly, ...options, name: 'old' } });
  await fixture.clock.advance(HOUR_MS - downMs);
  await first.close();
  await fixture.clock.advance(downMs);
  await fixture.start({ sync: { ...hourly, ...options, ...newOptions, name: 'new' } });
  const summary = async () => (await fixture.jobs()).map(({ minute, name, state }) => `${minute} ${name} ${state}`);
  return { ...fixture, summary };
}

it('replaces a job that waits under the former name, and then skips as usual', async () => {
  const { clock, summary } = await renamed({});
  await clock.advance(2 * HOUR_MS);
  expect(await summary()).toEqual(['60 old cancelled', '120 new ready']);
});

it('replaces the job that new timing enqueued under the former definition', async () => {
  const { clock, summary } = await renamed({}, { cron: '30 * * * *' }, 1000);
  await clock.advance(HOUR_MS);
  expect(await summary()).toEqual(['60 old cancelled', '90 new ready']);
});

it('loses no tick and counts none twice if ticks wait', async () => {
  const { clock, summary, completeOne } = await renamed({ overlap: 'wait', runsMax: 2 });
  await clock.advance(HOUR_MS);
  await completeOne();
  expect(await summary()).toEqual(['60 old cancelled', '60 new completed', '120 new ready']);
});

it('does not overlap a job that the old release is still running', async () => {
  const { clock, store, summary } = await renamed({});
  await clock.advance(HOUR_MS - 1000);
  const [job] = await store.claim({ queues: ['reports'], limit: 1, leaseMs: 60_000, worker: 'old release' });
  await clock.advance(1000);
  expect(await summary()).toEqual(['60 old leased']);
  await store.release([job]);
  await clock.advance(HOUR_MS);
  expect(await summary()).toEqual(['60 old cancelled', '180 new ready']);
});
