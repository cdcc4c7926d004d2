import { backgroundTasksOf, DEATHS_NAMESPACE } from '@holdfast/contract/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FlowFixture } from '../../test/flows/flow-fixture.js';
import { startHistory } from '../history/start-history.js';
import { Operator } from '../operator/start-operator.js';
import { startWorker } from '../start-worker.js';
import { RemoteWorkers } from './remote-workers.js';

function start() {
  const { store, clock, queue, flows } = new FlowFixture();
  const workers = new RemoteWorkers({ store, clock, scheduler: true, onError: vi.fn() });
  const logger = { log: vi.fn(), error: vi.fn() };
  backgroundTasksOf(store).logger = logger;
  onTestFinished(() => store.close());
  const claim = async (name: string) => {
    await clock.advance(0);
    return (await workers.claim({ queues: ['work'], names: [name], limit: 1, leaseMs: 1000, worker: 'client' }))[0]!;
  };
  return { store, clock, queue, flows, workers, logger, claim };
}

it('runs schedules, and records the attempts of clients in the history', async () => {
  const { store, clock, queue, workers, claim } = start();
  startHistory({ store, clock });
  await queue.schedule('tick', { everyMs: 60_000 });
  await clock.advance(60_000);
  expect(await workers.ack(await claim('tick'))).toBe('ok');
  await clock.advance(15_000);
  const { history } = new Operator({ store, clock, warn: vi.fn() }).views;
  expect((await history.series({ fromMs: clock.now() - 600_000 })).totals).toMatchObject({ run: { count: 1 } });
});

it('advances flows, and holds a job back while its dependency is retried', async () => {
  const { clock, queue, flows, workers, claim } = start();
  const { jobs } = await flows.enqueue({
    a: queue.draft('a', null),
    b: queue.draft('b', null, { after: ['a'], ifFailed: 'run' }),
  });
  await workers.fail(await claim('a'), { class: 'Buried', message: '' }, 'dead');
  await clock.advance(0);
  await queue.redrive([jobs.a]);
  expect(await claim('b')).toBeUndefined();
  await workers.ack(await claim('a'));
  await clock.advance(1000);
  expect(await claim('b')).toMatchObject({ id: jobs.b, attempt: 1 });
});

it.each([false, true])('logs the death of an abandoned job, unless a worker reports it (%s)', async (hasWorker) => {
  const { store, clock, queue, logger, claim } = start();
  await queue.enqueue('a', null);
  await claim('a');
  const onDead = vi.fn();
  await clock.advance(30_000);
  if (hasWorker) startWorker({ store, clock, queue: 'work', handler: () => {} }).on('dead', onDead);
  await clock.advance(60_000);
  expect([logger.error.mock.calls.length, onDead.mock.calls.length]).toEqual(hasWorker ? [0, 1] : [1, 0]);
  expect((await store.entries({ namespace: DEATHS_NAMESPACE, prefix: '', limit: 1 })).entries).toEqual([]);
});
