import { storeView } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { Operator } from '../start-operator.js';

async function setUp() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const add = (name: string, length: number, delayMs = 0) =>
    store.enqueue(Array.from({ length }, () => ({ queue: 'mail', name, payload: '{}', delayMs })));
  await add('newsletter', 500, 60_000);
  await add('newsletter', 3);
  await add('reminder', 200, 60_000);
  await add('reminder', 200);
  const count = (view = {}) =>
    new Operator({ store: storeView(store, view), clock, warn: expect.fail }).views.statistics.waiting('mail');
  return { clock, store, count };
}

const exactly = (value: number) => ({ value, relation: 'exact' });
const ALL = [
  { name: 'newsletter', jobs: exactly(503), ready: exactly(3), scheduled: exactly(500) },
  { name: 'reminder', jobs: exactly(400), ready: exactly(200), scheduled: exactly(200) },
];

it('counts a name that newer jobs hide', async () => {
  expect(await (await setUp()).count()).toEqual({ names: ALL });
});

it('counts exactly where a list stops counting', async () => {
  const { store, count } = await setUp();
  const total = { value: 1, relation: 'atLeast' };
  const browse = async (filter, page) => ({ ...(await store.browse(filter, page)), total });
  expect(await count({ browse })).toEqual({ names: ALL });
});

it('says how many jobs it leaves out if the store does not list their name', async () => {
  const { count } = await setUp();
  expect(await count({ jobNames: async () => [] })).toEqual({ names: [ALL[1]], uncounted: 503 });
});

it('stops counting on a slow store', async () => {
  const { clock, store, count } = await setUp();
  const browse = (filter, page) => clock.advance(400).then(() => store.browse(filter, page));
  expect(await count({ browse })).toEqual({ names: [ALL[1]], uncounted: 503 });
});
