import { storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, vi } from 'vitest';
import { Operator } from './start-operator.js';

function setUp(overrides = {}) {
  const clock = new VirtualClock();
  const store = storeView(memoryStore({ clock, random: new SeededRandom(1) }), overrides);
  const application = { queues: () => new Map([['billing', { settings: {} }]]), handledNames: () => ['charge'] };
  const { facets } = new Operator({ store, clock, application, warn: expect.unreachable });
  const add = (queue, name, length = 1) => store.enqueue(Array.from({ length }, () => ({ queue, name, payload: '1' })));
  async function fail(queue, name, length, then) {
    await add(queue, name, length);
    const jobs = await store.claim({ queues: [queue], limit: length, leaseMs: 60_000, worker: 'web' });
    await store.fail(jobs.map(({ id, token }) => ({ id, token, then, error: { class: 'Error', message: name } })));
  }
  return {
    ...{ clock, store, add, fail },
    counts: async (query) => (await facets.read(query)).queues.map(({ name, count }) => `${name} ${count}`),
    names: async (query = {}) => (await facets.read(query)).names.map(({ name }) => name),
  };
}

it('counts the jobs of a state in every queue, except the internal ones', async () => {
  const { add, fail, counts } = setUp();
  await fail('mail', 'send', 2, 'dead');
  await fail('mail', 'send', 1, { retryInMs: 60_000 });
  await Promise.all([add('mail', 'send', 4), add('holdfast.activity', 'note')]);
  expect(await counts({})).toEqual(['billing 0', 'mail 7']);
  expect(await counts({ state: 'dead', queue: 'billing' })).toEqual(['billing 0', 'mail 2']);
  expect(await counts({ state: 'scheduled', retrying: true })).toEqual(['billing 0', 'mail 1']);
  expect(await counts({ state: 'dead', retrying: true })).toEqual(['billing 0', 'mail 0']);
});

it('lists a name that nobody declares, behind many newer jobs', async () => {
  const { add, names } = setUp();
  await add('mail', 'rare');
  await add('mail', 'send', 300);
  expect(await names({ queue: 'mail' })).toEqual(['rare', 'send']);
});

it('lists the names that are declared, recent or dead if the store omits them', async () => {
  const { store, add, fail, names } = setUp({ jobNames: async () => [] });
  await fail('mail', 'rare', 1, 'dead');
  await fail('mail', 'send', 200, 'dead');
  await Promise.all([add('images', 'resize'), add('holdfast.activity', 'note')]);
  await store.claim({ queues: ['images'], names: ['crop'], limit: 1, leaseMs: 60_000, worker: 'media' });
  await store.claim({ queues: ['holdfast.operation-runs'], names: ['run'], limit: 1, leaseMs: 60_000, worker: 'own' });
  expect(await names()).toEqual(['charge', 'crop', 'rare', 'resize', 'send']);
  expect(await names({ queue: 'mail', state: 'ready' })).toEqual(['rare', 'send']);
  expect(await names({ queue: 'billing' })).toEqual(['charge']);
  expect(await names({ queue: 'unknown' })).toEqual([]);
});

it('reads the names once for all polls of ten seconds', async () => {
  const jobNames = vi.fn(async () => []);
  const { clock, add, names } = setUp({ jobNames });
  await add('mail', 'send');
  await Promise.all([names(), names({ state: 'dead' })]);
  await add('mail', 'remind');
  await clock.advance(9000);
  expect(await names()).toEqual(['charge', 'send']);
  expect(jobNames).toHaveBeenCalledOnce();
  await clock.advance(1000);
  expect(await names()).toEqual(['charge', 'remind', 'send']);
});
