import type { JobStore } from '@holdfast/contract';
import { beforeEach, expect, it } from 'vitest';
import { memoryStore } from '../memory/memory-store.js';
import { SeededRandom } from '../seeded-random.js';
import { settled, VirtualClock } from '../virtual-clock.js';
import { FaultInjector } from './fault-injector.js';

const ERROR = new Error('connection lost');

let clock: VirtualClock;
let faults: FaultInjector;

beforeEach(() => {
  clock = new VirtualClock();
  faults = new FaultInjector<JobStore>(memoryStore({ clock, random: new SeededRandom(1) }));
});

const job = (name: string) => ({ queue: 'mail', name, payload: '{}' });
const enqueue = (name: string) => faults.store.enqueue([job(name)]);

async function storedNames(): Promise<string[]> {
  const { rows } = await faults.inner.browse({}, { limit: 10 });
  return rows.map(({ name }) => name).reverse();
}

it('passes calls through and records them, except those made on the inner store', async () => {
  await enqueue('a');

  expect(faults.store.health().status).toBe('open');
  expect(faults.store.capabilities.kind).toBe('memory');
  expect(await storedNames()).toEqual(['a']);
  expect(faults.calls.map(({ method }) => method)).toEqual(['enqueue', 'health']);
  expect(faults.callsTo('enqueue')).toEqual([[[job('a')]]]);
});

it('wraps a frozen store and does not add optional methods', () => {
  const health = () => faults.inner.health();
  const { store } = new FaultInjector(Object.freeze({ health }) as JobStore);

  expect(store.health().status).toBe('open');
  expect(store.transfer).toBeUndefined();
  expect(['health' in store, 'transfer' in store]).toEqual([true, false]);
});

it('fails a limited number of calls, before or after they take effect', async () => {
  faults.fail('enqueue', ERROR, { times: 1 });
  faults.fail('enqueue', ERROR, { times: 1, when: 'after' });

  await expect(enqueue('rejected')).rejects.toBe(ERROR);
  await expect(enqueue('unconfirmed')).rejects.toBe(ERROR);
  await enqueue('confirmed');

  expect(await storedNames()).toEqual(['unconfirmed', 'confirmed']);
  expect(faults.callsTo('enqueue')).toHaveLength(3);
});

it('fails several methods until the fault is removed or cleared', async () => {
  const fault = faults.fail(['enqueue', 'queues'], ERROR);
  faults.fail('leases', ERROR);
  await expect(enqueue('a')).rejects.toBe(ERROR);
  await expect(faults.store.queues()).rejects.toBe(ERROR);

  fault.remove();
  expect(await faults.store.queues()).toEqual([]);
  await expect(faults.store.leases(1)).rejects.toBe(ERROR);

  faults.clear();
  expect(await faults.store.leases(1)).toEqual([]);
});

it.each([
  ['before', []],
  ['after', ['a']],
] as const)('delays a call %s it takes effect', async (when, storedMeanwhile) => {
  faults.delay('enqueue', 100, clock, { when });
  let resolved = false;
  void enqueue('a').then(() => (resolved = true));

  await clock.advance(99);
  expect([resolved, await storedNames()]).toEqual([false, storedMeanwhile]);
  await clock.advance(1);
  expect([resolved, await storedNames()]).toEqual([true, ['a']]);
});

it('holds calls and releases them one by one or all at once', async () => {
  const hold = faults.hold('enqueue');
  const calls = ['a', 'b', 'c'].map(enqueue);
  await settled();
  expect(await storedNames()).toEqual([]);

  hold.held.at(-1)?.release();
  expect(hold.held.map(({ args }) => args)).toEqual([[[job('a')]], [[job('b')]]]);
  hold.release();
  await Promise.all(calls);
  await enqueue('d');

  expect(await storedNames()).toEqual(['c', 'a', 'b', 'd']);
});

it('overrides arguments and results, also of synchronous methods', async () => {
  faults.override('enqueue', (proceed, jobs) => proceed([...jobs, job('extra')]));
  faults.override('health', (proceed) => ({ ...proceed(), status: 'failed' }), { times: 1 });

  await enqueue('a');

  expect(await storedNames()).toEqual(['a', 'extra']);
  expect([faults.store.health().status, faults.store.health().status]).toEqual(['failed', 'open']);
});
