import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { startHistory } from '../history/start-history.js';
import { Limits } from '../queue-settings/limits/limits.js';
import { Operator } from './start-operator.js';

const BY = { actor: 'olga' };

function setUp({ registered = [], ...options } = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1), ...options });
  const application = { queues: () => new Map(registered.map((name) => [name, {}])), handledNames: () => [] };
  const { queueList, warnings, views, actions } = new Operator({ store, clock, application, warn: expect.unreachable });
  return {
    ...{ clock, store, queueList, warnings, views, actions },
    add: (queue, length = 1) => store.enqueue(Array.from({ length }, () => ({ queue, name: 'sync', payload: '1' }))),
    claim: (queue) => store.claim({ queues: [queue], limit: 1, leaseMs: 60_000, worker: queue }),
    names: async (query = {}) => (await queueList.page(query)).queues.map(({ name }) => name),
  };
}

it('ranks by severity, then by the jobs affected, and healthy queues by their load', async () => {
  const { clock, store, add, claim, names, warnings } = setUp();
  await add('small-stall');
  await add('wide-stall', 5);
  await clock.advance(6 * 60_000);
  await Promise.all([add('a-quiet'), add('busy', 500), add('bounced'), store.pause('paused', BY)]);
  const [job] = await claim('bounced');
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await store.fail([{ id: job.id, token: job.token, then: 'dead', error: { class: 'Error', message: 'Full' } }]);
  expect(await names()).toEqual(['wide-stall', 'small-stall', 'bounced', 'paused', 'busy', 'a-quiet']);
  expect(await warnings.list('wide-stall')).toMatchObject({ items: [{ kind: 'nobodyWorks' }], total: 1 });
  expect((await warnings.list('bounced')).items[0].kind).toBe('newError');
});

it('filters, sorts and pages, even if the warnings cannot be read', async () => {
  const { store, add, names, queueList } = setUp();
  await Promise.all([add('mail', 9), add('tenant-10', 3), add('Tenant-2', 1), add('tenant-9', 2)]);
  vi.spyOn(store, 'metrics').mockRejectedValue(new Error('Down'));
  expect(await names({ search: 'TENANT', sort: 'name' })).toEqual(['Tenant-2', 'tenant-9', 'tenant-10']);
  expect(await names({ sort: 'ready', limit: 2 })).toEqual(['mail', 'tenant-10']);
  const page = await queueList.page({ sort: 'ready', reverse: true, offset: 3 });
  expect(page).toMatchObject({ queues: [{ name: 'mail' }], total: { value: 4 } });
});

it('lists an empty queue only while it has a registration, a worker or settings', async () => {
  const { clock, store, add, claim, names, queueList } = setUp({
    registered: ['registered'],
    retention: { queues: { retained: { dead: { count: 5 } } } },
  });
  const kept = ['limited', 'paused', 'registered', 'retained'];
  for (const queue of [...kept, 'worked', 'departed']) await store.remove({ ids: [(await add(queue))[0].id] }, BY);
  await new Limits(store).declare({ queues: { limited: { limits: { concurrency: 1 } } } });
  await store.pause('paused', BY);
  await claim('worked');
  expect(await names({ sort: 'name' })).toEqual([...kept, 'worked']);
  await clock.advance(11 * 60_000);
  await add('departed');
  expect((await queueList.names()).map(({ name }) => name)).toEqual(['departed', ...kept]);
});

it('lists a queue before its first job if it is registered or has a worker', async () => {
  const { store, add, claim, names, queueList, views, actions } = setUp({ registered: ['registered'] });
  await Promise.all([add('reports'), claim('report')]);
  expect(await names()).toEqual(['reports', 'registered', 'report']);
  expect((await queueList.page({})).queues.map(({ isNew }) => isNew)).toEqual([undefined, true, true]);
  expect(await views.statistics.of('registered')).toMatchObject({ sample: { newest: 0 } });
  expect(await store.queues()).toMatchObject([{ name: 'reports' }]);
  // A listed queue is not a misspelling of another.
  await actions.queue.pause({ queue: 'report' }, BY);
});

it('has the history of a busy queue, although hundreds of others were active before it', async () => {
  const { clock, store, add, queueList } = setUp();
  startHistory({ store, clock });
  await Promise.all(Array.from({ length: 210 }, (_, tenant) => add(`tenant-${tenant}`)));
  await clock.advance(5 * 60_000);
  await add('webhooks', 50);
  await clock.advance(60_000);
  expect((await queueList.page({ search: 'webhooks' })).queues[0].history).toMatchObject({ enqueued: 50 });
});

it('does not wait for a slow check, and shows the problems of the last one while that is recent', async () => {
  const { clock, store, add } = setUp();
  const { queueList, warnings, views } = new Operator({ store, clock, warn: expect.unreachable });
  await add('mail');
  await clock.advance(120_000);
  await warnings.list();
  vi.spyOn(store, 'metrics').mockReturnValue(new Promise(() => {}));
  expect((await queueList.page({})).queues[0]).toMatchObject({ name: 'mail', problem: { kind: 'nobodyWorks' } });
  await clock.advance(120_000);
  views.queues.invalidate();
  expect((await queueList.page({})).queues[0]).not.toHaveProperty('problem');
  expect(store.metrics).toHaveBeenCalledTimes(1);
});
