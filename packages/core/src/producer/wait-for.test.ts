import { JobNotCompletedError, StoreClosedError, StoreFailedError } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { Worker } from '../worker/worker.js';
import { Queue } from './queue.js';

const BY = { actor: 'ada' };

let clock: VirtualClock;
let store: ReturnType<typeof memoryStore>;
let queue: Queue;
let open: (value: unknown) => void;

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(7) });
  queue = new Queue('mail', { store });
});

/** Starts a worker whose `send` handler runs until the test calls `open`. */
function work() {
  const worker = new Worker({
    ...{ store, queue: 'mail', name: 'tester', clock },
    handlers: {
      send: () => new Promise((resolve) => (open = resolve)),
      fail: () => Promise.reject(new TypeError('no route')),
    },
  });
  return worker.start();
}

/** Records how a promise settles. */
function watch(promise: Promise<unknown>): { value?: unknown; error?: unknown } {
  const end: { value?: unknown; error?: unknown } = {};
  promise.then(
    (value) => Object.assign(end, { value }),
    (error) => Object.assign(end, { error }),
  );
  return end;
}

describe('waitFor', () => {
  it('rejects an unknown option instead of waiting without the intended limit', async () => {
    const { id } = await queue.enqueue('send', {});
    // @ts-expect-error: as JavaScript may call it
    const end = watch(queue.waitFor(id, { timeoutMs: 100 }));
    await settled();
    expect(String(end.error)).toContain('timeoutMs is unknown. The valid options are: signal');
  });

  it.each([
    { losses: 3, end: { value: 'sent' } },
    { losses: 4, end: { error: expect.any(StoreFailedError) } },
  ])('retries a limited number of store failures: $losses', async ({ losses, end }) => {
    work();
    const { id } = await queue.enqueue('send', 1);
    const call = vi.spyOn(store, 'waitForEnd');
    for (let loss = 0; loss < losses; loss++) call.mockRejectedValueOnce(new StoreFailedError('rejected', 'Lost.'));
    const waiting = watch(queue.waitFor(id));
    await settled();
    open('sent');
    await settled();
    expect(waiting).toEqual(end);
  });

  it('does not suggest redriving a cancelled job, which would be skipped', async () => {
    const { id } = await queue.enqueue('send', 1);
    await queue.cancel([id], BY);
    expect(await queue.redrive([id], BY)).toMatchObject({ done: 0 });
    await expect(queue.waitFor(id)).rejects.toThrow(
      `Job "${id}" is cancelled and will not complete. Clone it to run it again.`,
    );
  });

  it('mentions a transfer as a reason for an unknown job', async () => {
    const { id } = await queue.enqueue('send', 1);
    await queue.transfer([id], 'post', BY);
    await expect(queue.waitFor(id)).rejects.toThrow('was transferred or removed');
  });

  it('returns the result on completion, or immediately if the job has completed', async () => {
    work();
    const { id } = await queue.enqueue('send', 1);
    const first = watch(queue.waitFor(id));
    const second = watch(queue.waitFor(id));
    await clock.advance(5000);
    expect([first, second]).toEqual([{}, {}]);
    open({ sent: true });
    await clock.advance(50);
    expect([first, second]).toEqual([{ value: { sent: true } }, { value: { sent: true } }]);
    expect(await queue.waitFor(id)).toEqual({ sent: true });
  });

  it('waits through retries, and rejects with the last error of a dead job', async () => {
    work();
    const backoff = { kind: 'fixed', baseMs: 1000, maxMs: 1000, jitter: 'none' } as const;
    const { id } = await queue.enqueue('fail', 1, { maxAttempts: 3, backoff });
    const wait = watch(queue.waitFor(id));
    await clock.advance(1500);
    expect(wait).toEqual({});
    await clock.advance(1500);
    expect(wait.error).toBeInstanceOf(JobNotCompletedError);
    expect(wait.error).toMatchObject({ state: 'dead', lastError: { class: 'TypeError', message: 'no route' } });
  });

  it.each(['cancel', 'remove'] as const)('rejects after a call to %s the job', async (action) => {
    const { id } = await queue.enqueue('send', 1);
    const wait = watch(queue.waitFor(id));
    await settled();
    await queue[action]([id], BY);
    await clock.advance(50);
    expect(wait.error).toMatchObject({
      code: 'JOB_NOT_COMPLETED',
      state: action === 'cancel' ? 'cancelled' : 'missing',
    });
  });

  it('does not find a job of another queue', async () => {
    const { id } = await new Queue('print', { store }).enqueue('send', 1);
    await expect(queue.waitFor(id)).rejects.toMatchObject({ state: 'missing' });
    await expect(queue.waitFor('nonsense')).rejects.toThrow(JobNotCompletedError);
  });

  it('rejects when the signal is aborted, and leaves no timer', async () => {
    const { id } = await queue.enqueue('send', 1);
    const given = new AbortController();
    const wait = watch(queue.waitFor(id, { signal: given.signal }));
    await settled();
    given.abort(new Error('enough'));
    await settled();
    expect(wait.error).toMatchObject({ message: 'enough' });
    await expect(queue.waitFor(id, { signal: given.signal })).rejects.toThrow('enough');
    await settled();
    expect(clock.timers).toBe(0);
  });

  it('does not decode the payload, which may be why the job is dead', async () => {
    work();
    const [job] = await store.enqueue([{ queue: 'mail', name: 'send', payload: 'no JSON' }]);
    const wait = watch(queue.waitFor(job!.id));
    await clock.advance(50);
    expect(wait.error).toMatchObject({ code: 'JOB_NOT_COMPLETED', state: 'dead', lastError: { class: 'SyntaxError' } });
  });

  it('rejects when the store closes', async () => {
    const { id } = await queue.enqueue('send', 1);
    const wait = watch(queue.waitFor(id));
    await settled();
    await store.close();
    await settled();
    expect(wait.error).toBeInstanceOf(StoreClosedError);
  });
});

it('names the queue and the job whose result was lost', async () => {
  const { id } = await queue.enqueue('send', 1);
  const [job] = await store.claim({ queues: ['mail'], limit: 1, leaseMs: 1000, worker: 'tester' });
  await store.ack([{ ...job!, resultLost: true }]);
  await expect(queue.waitFor(id)).rejects.toThrow(`Job ${id} ("send" in the queue "mail") is completed`);
});
