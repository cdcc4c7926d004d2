import { HeldWorkers, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it, onTestFinished } from 'vitest';
import { createWorker, Queue } from '../../src/index.js';
import type { Handlers } from '../../src/worker/handlers/handler.js';

function start(handlers: Handlers<Record<string, string>>) {
  const clock = new VirtualClock();
  const workers = new HeldWorkers(clock);
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const mail = new Queue<Record<string, string>>('mail', { store });
  const worker = createWorker({ store: workers.hold(store), clock, queue: 'mail', handlers }).start();
  const close = () => workers.during(worker.close());
  onTestFinished(close);
  return { clock, workers, store, mail, close };
}

it('a held worker runs only during drain and advance', async () => {
  const done: string[] = [];
  const { workers, mail } = start({ send: ({ payload }) => void done.push(payload) });
  await mail.enqueue('send', 'a');
  await mail.enqueue('send', 'b', { delayMs: 10 });
  expect(done).toEqual([]);
  await workers.drain();
  expect(done).toEqual(['a']);
  await mail.enqueue('send', 'c');
  await workers.advance(9);
  expect(done).toEqual(['a', 'c']);
  await workers.advance(1);
  expect(done).toEqual(['a', 'c', 'b']);
  await mail.enqueue('send', 'd');
  expect(done).toEqual(['a', 'c', 'b']);
});

it('concurrent drains wait for all jobs', async () => {
  const done: string[] = [];
  const { workers, mail } = start({ send: ({ payload }) => void done.push(payload) });
  await mail.enqueue('send', 'a');
  await Promise.all([workers.drain(), workers.drain(), mail.enqueue('send', 'b')]);
  expect(done).toEqual(['a', 'b']);
});

it('a claim without waitMs is never held', async () => {
  const { workers, store, mail, clock } = start({ other: () => undefined });
  const held = workers.hold(store);
  await mail.enqueue('send', 'a');
  const claim = { queues: ['mail'], limit: 1, leaseMs: 1000, worker: 'test' };
  const [job] = await held.claim(claim);
  expect(job).toMatchObject({ payload: '"a"' });
  expect(await store.leases(1)).toHaveLength(1);
  await clock.advance(1000);
  expect(await store.leases(1)).toEqual([]);
});

it('during advances the clock until a worker with a stuck handler has closed', async () => {
  const { clock, workers, mail, close } = start({ stuck: () => new Promise(() => {}) });
  const { id } = await mail.enqueue('stuck', 'a');
  await expect(workers.drain({ timeoutMs: 5 })).rejects.toThrow(`${id} (mail/stuck)`);
  await close();
  expect(clock.monotonicMs()).toBeGreaterThanOrEqual(10_000);
  expect(await mail.job(id)).toMatchObject({ state: 'ready', attempts: 0 });
});

it.each(['drain', 'advance'] as const)(
  '%s gives up on a job that keeps enqueueing itself, and can continue later',
  async (call) => {
    let left = 100;
    const { workers, mail } = start({
      async again() {
        if (--left > 0) await mail.enqueue('again', 'a');
      },
    });
    await mail.enqueue('again', 'a', { delayMs: call === 'drain' ? 0 : 5 });
    const options = { attemptsMax: 20 };
    const working = call === 'drain' ? workers.drain(options) : workers.advance(10, options);
    await expect(working).rejects.toThrow(/More than 20 attempts .* \(mail\/again\)/);
    expect(left).toBe(79);
    await workers.drain();
    expect(left).toBe(0);
  },
);

it('advance keeps running a job that enqueues itself with a delay', async () => {
  const { workers, mail } = start({ again: async () => void (await mail.enqueue('again', 'a', { delayMs: 1 })) });
  await mail.enqueue('again', 'a');
  await workers.advance(10, { attemptsMax: 1 });
  expect(await mail.counts()).toMatchObject({ completed: 11 });
});

it('the clock waits for a handler even if one with the same token in another store was abandoned', async () => {
  const { clock, workers, mail } = start({ stuck: () => new Promise(() => {}) });
  await mail.enqueue('stuck', 'a');
  await workers.advance(0, { patienceMs: 0 });
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const endedAtMs: number[] = [];
  const handler = async () => {
    for (let turn = 0; turn < 20; turn++) await settled();
    endedAtMs.push(clock.monotonicMs());
  };
  const other = createWorker({ store: workers.hold(store), clock, queue: 'mail', handler }).start();
  onTestFinished(() => workers.during(other.close()));
  await new Queue('mail', { store }).enqueue('send', 'b');
  await workers.advance(10, { patienceMs: 60_000 });
  expect(endedAtMs).toEqual([0]);
});

it.each(['advanceNow', 'stall', 'advance'] as const)('drain runs handlers that call clock.%s', async (move) => {
  const { workers, mail, clock } = start({ send: () => clock[move](1000) });
  await mail.enqueueMany(Array(25).fill({ name: 'send', payload: 'a' }));
  await workers.drain();
  expect(await mail.counts()).toMatchObject({ completed: 25 });
});
