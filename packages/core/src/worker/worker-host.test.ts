import { CancelJob, UnrecoverableError } from '@holdfast/contract';
import { DEATHS_NAMESPACE } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Queue } from '../producer/queue.js';
import { type StartWorkerOptions, startWorker } from '../start-worker.js';

const MINUTE_MS = 60_000;
const fail = (message: string) => Promise.reject(new Error(message));

function setUp() {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1) });
  const lines: string[] = [];
  const error = vi.spyOn(console, 'error').mockImplementation((line) => lines.push(line));
  onTestFinished(() => error.mockRestore());
  const start = (options: Partial<StartWorkerOptions>) => startWorker({ store, clock, queue: 'mail', ...options });
  return { clock, store, lines, start, queue: new Queue('mail', { store }) };
}

it('prints the failures and deaths that have no listener, without payloads', async () => {
  const { clock, lines, start, queue } = setUp();
  start({ handler: ({ attempt }) => fail(`Attempt ${attempt} broke`) });
  const { id } = await queue.enqueue('send', { password: 'hunter2' }, { maxAttempts: 2 });
  await clock.advance(MINUTE_MS);
  expect(lines.map((line) => line.split(/, at |\n {4}at /)[0])).toEqual([
    `[Holdfast] Job ${id} (mail/send), attempt 1 of 2, failed after 0 ms and will be retried: Error: Attempt 1 broke`,
    `[Holdfast] Job ${id} (mail/send), attempt 2 of 2, failed after 0 ms and is dead, because no attempts were left: ` +
      'Error: Attempt 2 broke\nError: Attempt 2 broke',
  ]);
  expect(lines.join()).not.toContain('hunter2');
});

it('prints an event only while it has no listener', async () => {
  const { clock, lines, start, queue } = setUp();
  const worker = start({ handler: () => Promise.reject(new UnrecoverableError('No such user')) });
  const unsubscribe = worker.on('dead', () => {});
  await queue.enqueue('heard', null);
  await clock.advance(1000);
  unsubscribe();
  await queue.enqueue('unheard', null);
  await clock.advance(1000);
  expect(lines).toEqual([expect.stringMatching(/mail\/unheard.* because its error is unrecoverable/)]);
});

it('counts repeated failures, and prints the count when the worker closes', async () => {
  const { clock, lines, start, queue } = setUp();
  const worker = start({ handler: () => fail('Down') });
  for (let job = 0; job < 30; job++)
    await queue.enqueue('send', null, { backoff: { kind: 'fixed', baseMs: MINUTE_MS } });
  await clock.advance(1);
  expect(lines).toHaveLength(5);
  await worker.close();
  expect(lines.slice(5)).toEqual([expect.stringContaining('25 more failed attempts')]);
});

it('prints the deaths outside a handler, and summarizes a flood', async () => {
  const { clock, store, lines, start } = setUp();
  await store.enqueue(Array(35).fill({ queue: 'mail', name: 'send', payload: '{}', maxAttempts: 1 }));
  await store.claim({ queues: ['mail'], limit: 35, leaseMs: 100, worker: 'lost' });
  await clock.advance(200);
  start({ handler() {} });
  await clock.advance(MINUTE_MS + 10_000);
  expect(lines).toEqual([
    ...Array(10).fill(expect.stringContaining('is dead after attempt 1, because no attempts were left: LeaseExpired')),
    expect.stringMatching(/^\[Holdfast] 25 more dead jobs of this kind in the last minute.*LeaseExpired/),
  ]);
});

it('escapes the characters that control a terminal', async () => {
  const { clock, lines, start, queue } = setUp();
  start({ handler: () => fail('\u001b[2J%s\n[Holdfast] Forged') });
  await queue.enqueue('send', null, { maxAttempts: 1 });
  await clock.advance(1);
  expect(lines[0]).toContain('\\u001b[2J%s');
  expect(lines[0]).not.toMatch(/^\[Holdfast] Forged/m);
  expect(lines[0]).not.toContain('\u001b');
});

it('counts the expiries that have no listener in one entry, and prints them once a minute', async () => {
  const { clock, store, lines, start, queue } = setUp();
  const entries = async () => (await store.entries({ namespace: DEATHS_NAMESPACE, prefix: '', limit: 100 })).entries;
  const expire = async (count: number) => {
    for (let job = 0; job < count; job++) {
      await queue.enqueue('code', null, { expiresInMs: 1000 });
      await clock.advance(1000);
    }
  };
  await queue.pause();
  await expire(5);
  expect(await entries()).toHaveLength(1);
  start({ handler() {} });
  await expire(20);
  expect(lines).toEqual([
    expect.stringMatching(/mail\/code\) expired before it started. So did 4 more with this name/),
  ]);
  await clock.advance(3 * MINUTE_MS);
  expect([lines.slice(1), await entries()]).toEqual([[expect.stringContaining('So did 19 more')], []]);
});

it('prints why a running job was cancelled', async () => {
  const { clock, lines, start, queue } = setUp();
  start({ handlers: { skip: () => Promise.reject(new CancelJob('Unsubscribed')), hang: () => new Promise(() => {}) } });
  await queue.enqueue('skip', null);
  const { id } = await queue.enqueue('hang', null);
  await clock.advance(1);
  await queue.cancel([id], { actor: 'olga', reason: 'Sent twice' });
  await clock.advance(1);
  expect(lines).toEqual([
    expect.stringContaining('was cancelled by its handler: Unsubscribed'),
    expect.stringContaining('was cancelled by olga: Sent twice'),
  ]);
});
