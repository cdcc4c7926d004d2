import { expect, it } from 'vitest';
import { stepFixture } from '../../test/steps/step-fixture.js';
import { Flows } from './start-flows.js';

it('starts a job at its new time, and not at its old one', async () => {
  const f = stepFixture(() => f.clock.now());
  const { id } = await f.queue.enqueue('send', null, { delayMs: 1000 });
  await f.advance(500);
  const runAtMs = f.clock.now() + 2000;
  expect(await f.queue.reschedule([id, id], { delayMs: 2000 })).toEqual({ matched: 1, done: 1, skipped: {} });
  await f.advance(5000);
  expect(await f.queue.job(id)).toMatchObject({ result: runAtMs, acts: [{ act: 'reschedule' }] });
});

it.each([{ delayMs: -5 }, { runAt: new Date(-1) }, { runAt: 0 }])('treats %j as now', async (time) => {
  const f = stepFixture(() => {});
  const { id } = await f.queue.enqueue('send', null, { delayMs: 60_000 });
  await f.queue.reschedule([id], time);
  await f.advance();
  expect(await f.queue.job(id)).toMatchObject({ state: 'completed' });
});

it('gives the reason for each waiting job that it skips', async () => {
  const f = stepFixture(({ sleep }, { name }) => (name === 'slow' ? f.slowly(5000)() : sleep('nap', 5000)));
  const debounced = { dedupe: { key: 'k', onConflict: 'debounce' } } as const;
  const running = await f.queue.enqueue('slow', null, debounced);
  const sleeping = await f.start();
  const follower = await f.queue.enqueue('slow', null, debounced);
  const expiring = await f.queue.enqueue('send', null, { delayMs: 1000, expiresInMs: 9000 });
  const { jobs } = await new Flows({ store: f.store }).enqueue({
    first: f.queue.draft('first', null, { delayMs: 1000 }),
    second: f.queue.draft('second', null, { after: ['first'] }),
  });
  const ids = [running.id, sleeping, follower.id, expiring.id, jobs.first, jobs.second, 'unknown'];
  expect(await f.queue.reschedule(ids, { delayMs: 9000 })).toEqual({
    matched: 7,
    done: 1,
    skipped: { scheduled: 4, leased: 1, missing: 1 },
    reasons: { [sleeping]: 'step', [follower.id]: 'dedupe', [expiring.id]: 'expiry', [jobs.second]: 'flow' },
  });
});

it('reschedules the replacement of a job that was waiting in a step', async () => {
  const f = stepFixture(({ sleep }) => sleep('nap', 5000));
  const dedupe = { key: 'k', onConflict: 'replace' } as const;
  const { id } = await f.queue.enqueue('send', 1, { dedupe });
  await f.advance();
  await f.queue.enqueue('send', 2, { dedupe, delayMs: 1000 });
  expect(await f.queue.reschedule([id], { delayMs: 9000 })).toMatchObject({ done: 1 });
});

it.each([
  [5000, 'an object'],
  [{}, 'either delayMs or runAt'],
  [{ delayMs: 1, runAt: 1 }, 'either delayMs or runAt'],
  [{ delay: 1 }, 'delayMs'],
  [{ delayMs: null }, 'milliseconds'],
  [{ delayMs: Number.NaN }, 'milliseconds'],
  [{ runAt: '2027-01-01' }, 'a valid Date'],
  [{ runAt: new Date('never') }, 'a valid Date'],
])('rejects %j', async (time, message) => {
  await expect(stepFixture(() => {}).queue.reschedule([], time)).rejects.toThrow(message);
});
