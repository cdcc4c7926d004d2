import { StoreFailedError } from '@holdfast/contract';
import { FaultInjector } from '@holdfast/testing';
import { afterEach, expect, it } from 'vitest';
import { expectWarnings } from '../../../test/expect-warnings.js';
import {
  closeRunning,
  HOUR_MS,
  hourly,
  MINUTE_MS,
  running,
  setUp,
  withCommit,
  withMethods,
} from '../../../test/schedules/schedule-fixture.js';
import { startWorker } from '../../start-worker.js';

afterEach(closeRunning);

function declarations(count, options) {
  return Object.fromEntries(Array.from({ length: count }, (_, index) => [`key-${index}`, options]));
}

it('splits schedules that are too large for one commit, even if they enqueue nothing', async () => {
  const { clock, start, events } = setUp();
  await start(declarations(140, { ...hourly, missed: 'skip', payload: '"'.repeat(32_000) }));
  clock.setWall(HOUR_MS + 5 * MINUTE_MS);
  await clock.advance(MINUTE_MS);
  expect(events.filter(({ name }) => name === 'error')).toEqual([]);
  expect(events).toHaveLength(140);
});

it('renews any number of unchanged declarations with the same number of reads', async () => {
  async function readsPerMinute(count) {
    const { clock, store, start } = setUp();
    let reads = 0;
    const entries = (query) => {
      reads++;
      return store.entries(query);
    };
    await start(declarations(count, hourly), withMethods(store, { entries }));
    reads = 0;
    await clock.advance(MINUTE_MS);
    return reads;
  }
  expect(await readsPerMinute(50)).toBe(await readsPerMinute(1));
});

it('handles ticks although its maintenance takes longer than the interval between two', async () => {
  const { clock, store, queue, start, minutes } = setUp();
  await queue.schedule('sum', { everyMs: 1000 });
  let renewals = 0;
  const slow = withCommit(store, (change) => {
    if (change.writes[0].key.startsWith('process/') && renewals < 5) {
      renewals++;
      clock.setWall(MINUTE_MS);
    }
    return store.commit(change);
  });
  await start({ other: hourly }, slow);
  expect((await minutes())[0]).toBe(1);
});

it('reports through the worker that ticks fail while claims succeed', async () => {
  expectWarnings('"scheduler" has failed 3 times in a row: Permission denied.');
  const { clock, store, queue } = setUp();
  await queue.schedule('sum', hourly);
  const error = new StoreFailedError('rejected', 'Permission denied.');
  const denying = withCommit(store, () => Promise.reject(error));
  const worker = startWorker({ store: denying, clock, queue: 'reports', handler: () => {} });
  running.push(worker);
  const reported = [];
  worker.on('error', (event) => reported.push(event));
  await clock.advance(HOUR_MS + MINUTE_MS);
  expect(reported).toEqual([{ error, failure: error, during: 'schedule' }]);
});

it('commits two batches at once, and retries a failed one only after the other has ended', async () => {
  const { clock, store, queue, start, events } = setUp();
  for (let key = 0; key < 600; key++) await queue.schedule(`${key}`, { ...hourly, overlap: 'allow' });
  const faults = new FaultInjector(store);
  await start({}, faults.store);
  faults.fail('commit', new StoreFailedError('rejected', 'Connection lost.'), { times: 1 });
  const second = faults.hold('commit');
  await clock.advance(HOUR_MS + MINUTE_MS);
  expect([faults.callsTo('commit').length, second.held.length]).toEqual([2, 1]);
  second.release();
  await clock.advance(MINUTE_MS);
  expect((await queue.counts()).ready).toBe(600);
  expect(new Set(events.filter(({ name }) => name === 'tick').map(({ key }) => key)).size).toBe(600);
  expect(events.filter(({ name }) => name === 'error')).toHaveLength(1);
});
