import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { beforeEach, expect, it } from 'vitest';
import { Queue } from './queue.js';

const BY = { actor: 'ada', reason: 'a bad night' };
const NONE = { matched: 0, done: 0, skipped: {} };
const ONE = { matched: 1, done: 1, skipped: {} };

let store: ReturnType<typeof memoryStore>;
let queue: Queue;
let ready: string;
let scheduled: string;
/** Jobs of another queue, which must not be affected. */
let others: string[];

beforeEach(async () => {
  store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(7) });
  queue = new Queue('mail', { store });
  const other = new Queue('print', { store });
  ready = (await queue.enqueue('send', 1)).id;
  scheduled = (await queue.enqueue('send', 2, { delayMs: 60_000 })).id;
  const waiting = await other.enqueueMany([
    { name: 'send', payload: 3 },
    { name: 'send', payload: 4, delayMs: 60_000 },
  ]);
  others = waiting.map(({ id }) => id);
});

async function stateOf(id: string) {
  return (await store.job(id))?.state;
}

it('cancels jobs by id, or all of its own waiting jobs', async () => {
  expect(await queue.cancel([ready], BY)).toEqual(ONE);
  expect(await queue.cancel('allReady', BY)).toEqual(NONE);
  expect(await queue.cancel('allScheduled', BY)).toEqual(ONE);
  expect([await stateOf(ready), await stateOf(scheduled)]).toEqual(['cancelled', 'cancelled']);
  expect([await stateOf(others[0]!), await stateOf(others[1]!)]).toEqual(['ready', 'scheduled']);
  expect((await queue.job(ready))?.acts).toMatchObject([{ act: 'cancel', ...BY }]);
});

it('reprioritises jobs, transfers them and runs them now', async () => {
  expect(await queue.reprioritise('allScheduled', 7, BY)).toEqual(ONE);
  expect(await queue.reprioritise([ready], 9, BY)).toEqual(ONE);
  expect(await queue.transfer([ready], 'elsewhere', BY)).toEqual(ONE);
  expect((await store.job(ready))?.acts.at(-1)).toMatchObject({ fromQueue: queue.name, toQueue: 'elsewhere' });
  expect(await new Queue('elsewhere', { store }).transfer([ready], queue.name, BY)).toEqual(ONE);
  expect(await queue.runNow('allScheduled', BY)).toEqual(ONE);
  expect(await queue.job(scheduled)).toMatchObject({ state: 'ready', priority: 7 });
  expect(await queue.job(ready)).toMatchObject({ priority: 9 });
  expect(await stateOf(others[1]!)).toBe('scheduled');
});

it('removes jobs by id, or all of its own dead jobs', async () => {
  const [job] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 1000, worker: 'w' });
  const error = { class: 'E', message: 'm' };
  // biome-ignore lint/suspicious/noThenProperty: a field of the contract, never awaited
  await store.fail([{ id: job!.id, token: job!.token, error, then: 'dead' }]);
  expect(await queue.remove('allDead', BY)).toEqual(ONE);
  expect(await queue.remove([scheduled], BY)).toEqual(ONE);
  expect([await queue.job(ready), await queue.job(scheduled)]).toEqual([undefined, undefined]);
});

it.each([
  ['cancel'],
  ['remove'],
  ['redrive'],
  ['runNow'],
  ['reschedule', { delayMs: 5 }],
  ['reprioritise', 9],
  ['transfer', 'archive'],
])('changes nothing if %s is given a job of another queue', async (action, ...more) => {
  const ids = [scheduled, others[1]];
  const read = () => Promise.all(ids.map((id) => store.job(id)));
  const before = await read();
  await expect(queue[action](ids, ...more)).rejects.toThrow('The queue "mail" was given a job of the queue "print"');
  expect(await read()).toEqual(before);
});

it('skips a job that was deleted, or is already in the target of a transfer', async () => {
  await queue.remove([ready]);
  expect(await queue.remove([ready])).toEqual({ matched: 1, done: 0, skipped: { missing: 1 } });
  await queue.transfer([scheduled], 'print');
  const moved = await store.job(scheduled);
  expect(await queue.transfer([scheduled], 'print')).toEqual({ matched: 1, done: 0, skipped: { scheduled: 1 } });
  expect(await store.job(scheduled)).toEqual(moved);
});

it('pauses and resumes without affecting other queues', async () => {
  const claim = () => store.claim({ queues: ['mail', 'print'], limit: 9, leaseMs: 1000, worker: 'w' });
  expect(await queue.pause(BY, { forMs: 1000 })).toMatchObject({ ...BY, untilMs: expect.any(Number) });
  expect((await claim()).map(({ id }) => id)).toEqual([others[0]]);
  expect(await queue.resume(BY)).toBe(true);
  expect(await queue.resume(BY)).toBe(false);
  expect((await claim()).map(({ id }) => id)).toEqual([ready]);
});

it('rejects a bare id instead of treating it as all scheduled jobs', async () => {
  // As a JavaScript caller might pass it.
  const id = ready as 'allScheduled';
  const actions = [
    () => queue.cancel(id, BY),
    () => queue.runNow(id, BY),
    () => queue.reprioritise(id, 7, BY),
    () => queue.transfer(id, 'print', BY),
  ];
  for (const action of actions) await expect(action()).rejects.toThrow('must be an array');
  expect(await queue.job(scheduled)).toMatchObject({ state: 'scheduled', priority: 0 });
});

it.each<object>([{ delayMs: 60_000 }, { requestID: 'once' }])(
  'rejects %j as the options of enqueueMany',
  async (options) => {
    await expect(queue.enqueueMany([{ name: 'send', payload: 5 }], options)).rejects.toThrow(
      'The valid options are: requestId, transaction',
    );
  },
);

it('records the application as the actor when none is given', async () => {
  await queue.runNow([scheduled]);
  await queue.cancel([scheduled], { reason: 'order withdrawn' });
  expect((await queue.job(scheduled))?.acts).toMatchObject([
    { act: 'runNow', actor: 'application' },
    { act: 'cancel', actor: 'application', reason: 'order withdrawn' },
  ]);
  expect(await queue.pause()).toMatchObject({ actor: 'application' });
  expect(await queue.resume()).toBe(true);
});

it('accepts the pause duration in either argument', async () => {
  for (const pause of [await queue.pause({ forMs: 500 }), await queue.pause(BY, { forMs: 500 })]) {
    expect(pause.untilMs).toBe(pause.sinceMs + 500);
  }
});

it.each([
  [5000, 'clean(): options must be an object'],
  [{}, 'clean(): state must be'],
  [{ state: 'leased' }, "received 'leased'."],
  [{ state: 'failed' }, "Use 'dead'."],
  [{ state: 'ready', olderThan: 5 }, 'did you mean olderThanMs?'],
  [{ state: 'ready', olderThanMs: undefined }, 'olderThanMs must be'],
  [{ state: 'ready', olderThanMs: Number.NaN }, 'olderThanMs must be'],
])('cleans nothing with the options %o', async (options, message) => {
  await expect(queue.clean(options as never)).rejects.toThrow(message);
  expect(await stateOf(ready)).toBe('ready');
});

it('rejects a transaction or a misspelt option of an action, and changes nothing', async () => {
  await expect(queue.cancel([ready], { transaction: {} })).rejects.toThrow('option transaction is unknown');
  await expect(queue.pause({ forMS: 1000 })).rejects.toThrow('did you mean forMs?');
  expect([await stateOf(ready), await queue.isPaused()]).toEqual(['ready', false]);
  expect(await queue.cancel([ready], { transaction: undefined })).toEqual(ONE);
});
