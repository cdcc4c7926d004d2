import { RetryAfter, UnrecoverableError } from '@holdfast/contract';
import { afterEach, describe, expect, it } from 'vitest';
import {
  closeRunning,
  HOUR_MS,
  hourly,
  MINUTE_MS,
  running,
  START_MS,
  setUp,
  withCommit,
} from '../../../test/schedules/schedule-fixture.js';
import { pause } from '../../runtime/delays.js';
import { startWorker } from '../../start-worker.js';

afterEach(closeRunning);

/** The first tick dies, and is retried two minutes before the tick at `hours`. @returns what ran from then on */
async function retriedBefore(hours, overlap, retry) {
  const { clock, store, queue } = setUp();
  const minute = (atMs = clock.now()) => (atMs - START_MS) / MINUTE_MS;
  const completed = [];
  async function handler({ schedule }, { signal, step }) {
    const tick = minute(schedule.tickAtMs);
    if (minute() === 60) throw new UnrecoverableError('The account is suspended.');
    if (tick === 60) await retry(() => pause(clock, 5 * MINUTE_MS, signal), step);
    completed.push({ tick, at: minute() });
  }
  const worker = startWorker({ store, clock, queue: 'reports', concurrency: 5, handler });
  for (const event of ['failed', 'dead']) worker.on(event, () => {});
  running.push(worker);
  await queue.schedule('sum', { ...hourly, overlap });
  await clock.advance(hours * HOUR_MS - 2 * MINUTE_MS);
  completed.length = 0;
  await store.redrive({ all: { queue: 'reports', state: 'dead' } }, { actor: 'ada' });
  await clock.advance(30 * MINUTE_MS);
  return completed;
}

describe.each([
  ['the newest job', 2],
  ['an older job', 4],
])('after a retry of %s, a due tick', (_, hours) => {
  const tick = hours * 60;

  it.each(['skip', 'wait', 'cancel'])('waits while it runs, with overlap %s', async (overlap) => {
    expect(await retriedBefore(hours, overlap, (work) => work())).toEqual([
      { tick: 60, at: tick + 3 },
      { tick, at: tick + 3 },
    ]);
  });

  it('runs beside it with overlap allow', async () => {
    expect(await retriedBefore(hours, 'allow', (work) => work())).toEqual([
      { tick, at: tick },
      { tick: 60, at: tick + 3 },
    ]);
  });

  it('stops waiting when it fails again', async () => {
    const failing = (work) => work().then(() => Promise.reject(new RetryAfter(24 * HOUR_MS)));
    const [run, ...others] = await retriedBefore(hours, 'skip', failing);
    expect([run.tick, others]).toEqual([tick, []]);
    expect(run.at).toBeGreaterThanOrEqual(tick + 3);
    expect(run.at).toBeLessThanOrEqual(tick + 4);
  });
});

it('a due tick waits for the newest job, if that was retried and is between two steps', async () => {
  expect(await retriedBefore(2, 'skip', (_, step) => step.sleep('rest', 5 * MINUTE_MS))).toEqual([
    { tick: 60, at: 123 },
    { tick: 120, at: 123 },
  ]);
});

it('a due tick waits for a retried job that died just before an earlier tick could cancel it', async () => {
  const { clock, store, queue, start, minutes } = setUp();
  const error = { class: 'Error', message: 'The account is suspended.' };
  async function commit(change) {
    if (change.cancel && (await minutes()).length === 1) {
      const [{ id, token }] = await store.claim({ queues: ['reports'], limit: 1, leaseMs: 1000, worker: 'test' });
      // biome-ignore lint/suspicious/noThenProperty: the contract names this field
      await store.fail([{ id, token, error, then: 'dead' }]);
    }
    return store.commit(change);
  }
  await queue.schedule('sum', { ...hourly, overlap: 'cancel' });
  await start({}, withCommit(store, commit));
  await clock.advance(2 * HOUR_MS);
  expect(await queue.redrive('allDead')).toMatchObject({ done: 1 });
  await clock.advance(HOUR_MS);
  expect(await minutes()).toEqual([60, 120]);
});
