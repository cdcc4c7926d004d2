import { StoreFailedError } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { afterEach, expect, it } from 'vitest';
import { closeRunning, MINUTE_MS, running, START_MS, withCommit } from '../../test/schedules/schedule-fixture.js';
import { Operator } from '../operator/start-operator.js';
import { Queue } from '../producer/queue.js';
import { startWorker } from '../start-worker.js';

afterEach(closeRunning);

const NAME = { queue: 'reports', key: 'digest' };

async function setUp(retention: object = { completed: { count: 0 }, dead: { count: 0 } }) {
  const clock = new VirtualClock({ wallMs: START_MS });
  const store = memoryStore({ clock, retention, random: new SeededRandom(1) });
  const queue = new Queue('reports', { store });
  await queue.schedule('digest', { everyMs: MINUTE_MS, maxAttempts: 1 });
  const { schedules } = new Operator({ store, clock, warn: expect.unreachable }).views;
  const work = (handler: () => void, through = store) =>
    running.push(startWorker({ store: through, clock, queue: 'reports', handler }));
  const states = async () => (await schedules.show(NAME)).outcomes.map(({ jobState }) => jobState);
  const claim = () => store.claim({ queues: ['reports'], limit: 1, leaseMs: 1000, worker: 'other' });
  return { clock, store, queue, schedules, work, states, claim };
}

function fail(): never {
  throw new Error('No connection');
}

it('remembers results that are never retained, and counts failures until a success', async () => {
  const { clock, schedules, work, states } = await setUp();
  let runs = 0;
  work(() => ++runs <= 25 && fail());
  await clock.advance(25 * MINUTE_MS + 1000);
  expect(await schedules.failing()).toMatchObject([{ ...NAME, failedInRow: 25 }]);
  await clock.advance(MINUTE_MS);
  expect(await states()).toEqual(['completed', ...Array(19).fill('dead')]);
  expect((await schedules.list({})).schedules[0].lastOutcome).toMatchObject({
    jobState: 'completed',
    jobDeleted: true,
  });
  expect(await schedules.failing()).toEqual([]);
});

it('counts a job that died outside a handler, until it is retried successfully', async () => {
  const { clock, store, queue, schedules, work, claim } = await setUp({});
  const { id } = await queue.runScheduleNow('digest');
  await claim();
  work(() => {});
  running[0].on('dead', () => {});
  await clock.advance(5000);
  expect(await schedules.failing()).toEqual([{ ...NAME, failedInRow: 1, nextAtMs: expect.any(Number), jobId: id }]);
  await store.redrive({ ids: [id] }, { actor: 'test' });
  await clock.advance(5000);
  expect(await schedules.failing()).toEqual([]);
});

it('adds the result of a job that no worker has recorded', async () => {
  const { clock, store, queue, work, states, claim } = await setUp({ completed: { count: 2 } });
  await queue.runScheduleNow('digest');
  await store.ack(await claim());
  work(() => {});
  await clock.advance(3 * MINUTE_MS + 1000);
  expect(await states()).toEqual(Array(4).fill('completed'));
});

it('counts a failure once if the response to its commit is lost', async () => {
  const { clock, store, schedules, work } = await setUp();
  let saves = 0;
  const lossy = withCommit(store, async (change) => {
    const result = await store.commit(change);
    if (change.writes[0].key.startsWith('results/') && saves++ === 0) throw new StoreFailedError('unknown', 'Lost.');
    return result;
  });
  work(fail, lossy);
  await clock.advance(MINUTE_MS + 10_000);
  expect(saves).toBe(2);
  expect(await schedules.failing()).toMatchObject([{ failedInRow: 1 }]);
});

it('does not list a paused schedule as failing, and forgets a removed one', async () => {
  const { queue, schedules, work } = await setUp();
  work(fail);
  await queue.runScheduleNow('digest');
  await settled();
  expect(await schedules.failing()).toHaveLength(1);
  await queue.pauseSchedule('digest');
  expect(await schedules.failing()).toEqual([]);
  await queue.removeSchedule('digest');
  await queue.schedule('digest', { everyMs: MINUTE_MS });
  expect(await schedules.failing()).toEqual([]);
});
