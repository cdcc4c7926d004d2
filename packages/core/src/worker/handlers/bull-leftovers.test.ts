import { deepStrictEqual } from 'node:assert';
import { inspect } from 'node:util';
import { backgroundTasksOf } from '@holdfast/contract/internal';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it, onTestFinished, vi } from 'vitest';
import { defaultCodec } from '../../codecs/default-codec.js';
import { jsonCodec } from '../../codecs/json-codec.js';
import { richCodec } from '../../codecs/rich-codec.js';
import { Queue } from '../../producer/queue.js';
import { Worker } from '../worker.js';

/** Completes one job, and returns it in each form that an application can get. */
async function runOne(options = {}, retention = {}) {
  const clock = new VirtualClock();
  const store = memoryStore({ clock, random: new SeededRandom(1), retention });
  const [warn, handler, listener] = [vi.fn(), vi.fn(() => 'secret'), vi.fn()];
  Object.assign(backgroundTasksOf(store).logger, { warn });
  const worker = new Worker({ store, queue: 'mail', name: 'tester', clock, handler, ...options }).start();
  onTestFinished(() => worker.close());
  worker.on('completed', listener);
  const queue = new Queue('mail', { store });
  const { id } = await queue.enqueue('send', { to: 'ada' });
  await settled();
  const [event] = listener.mock.calls[0];
  return {
    queue,
    warn,
    event,
    jobs: { handler: handler.mock.calls[0]?.[0], event: event.job, stored: await queue.job(id) },
  };
}

it('the job of an event warns of a BullMQ property, once for its queue', async () => {
  const { jobs, warn } = await runOne();
  expect(warn).not.toHaveBeenCalled();
  expect(jobs.event.attemptsMade).toBeUndefined();
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/"mail".*job\.payload/)]]);
  for (const job of Object.values(jobs)) expect(job.data ?? job.opts ?? job.payload).toEqual({ to: 'ada' });
  expect(warn).toHaveBeenCalledOnce();
});

it.each([
  ['data', { handler: (job) => job.data }],
  ['opts', { handler: ({ opts }) => opts }],
  [
    'attemptsMade in a chunk',
    { chunks: { send: { size: 1, handler: (jobs) => jobs.map((job) => job.attemptsMade) } } },
  ],
])('a handler that reads %s gets undefined and a warning', async (_, options) => {
  const { warn, event } = await runOne(options);
  expect(event.result).toBeUndefined();
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/"mail".*job\.payload/)]]);
});

it('a handler that supports both kinds of job gets no warning', async () => {
  const { warn, event } = await runOne({ handler: (job) => ('data' in job ? job.data : job.payload) });
  expect([event.result, warn.mock.calls]).toEqual([{ to: 'ada' }, []]);
});

it('a job can be tested, logged, encoded and extended like a plain object, without a warning', async () => {
  const { jobs, warn } = await runOne();
  for (const job of [jobs.handler, jobs.stored]) {
    expect(job).toStrictEqual(structuredClone(job));
    expect(inspect(job)).toBe(inspect({ ...job }));
    for (const codec of [defaultCodec, jsonCodec, richCodec]) expect(codec.decode(codec.encode(job))).toEqual(job);
  }
  const enumerated: string[] = [];
  for (const key in jobs.handler) enumerated.push(key);
  expect(enumerated).toEqual(Object.keys(jobs.handler));
  expect([String(jobs.handler), 'toString' in jobs.handler]).toEqual(['[object Object]', true]);
  defaultCodec.encode(jobs.event);
  expect(jobs.event).toBeInstanceOf(Object);
  for (const job of Object.values(jobs)) {
    expect('data' in job).toBe(false);
    expect(Object.assign(job, { data: 1 }).data).toBe(1);
  }
  expect(warn).not.toHaveBeenCalled();
});

it("a handler's job, stored jobs and the completed event are plain objects", async () => {
  const { queue, jobs, event } = await runOne();
  const { value: listed } = await queue.jobs({ states: ['completed'] }).next();
  for (const value of [jobs.handler, jobs.stored, listed, event]) deepStrictEqual(value, { ...value });
});

it('the completed event has the result of a job that is not retained, and keeps it out of logs', async () => {
  const { event, jobs } = await runOne({}, { completed: { count: 0 } });
  expect([event.result, jobs.stored]).toEqual(['secret', undefined]);
  expect(inspect([event, { ...event }]) + JSON.stringify(event)).not.toContain('secret');
});

it.each([
  ['remove', (queue: Queue) => queue.remove(['order-17'])],
  ['reschedule', (queue: Queue) => queue.reschedule(['order-17'], { delayMs: 0 })],
])('%s rejects a key that a job holds, instead of letting the job run', async (_, call) => {
  const { queue } = await runOne();
  expect(await call(queue)).toMatchObject({ skipped: { missing: 1 } });
  await queue.enqueue('send', null, { delayMs: 1000, dedupe: { key: 'order-17' } });
  await expect(call(queue)).rejects.toThrow('jobByKey');
});

it('job() warns once if it is given a key that a job holds', async () => {
  const { queue, warn } = await runOne();
  await queue.job('order-17');
  expect(warn).not.toHaveBeenCalled();
  await queue.enqueue('send', null, { delayMs: 1000, dedupe: { key: 'order-17' } });
  expect([await queue.job('order-17'), await queue.job('order-17')]).toEqual([undefined, undefined]);
  expect(warn.mock.calls).toEqual([[expect.stringContaining('jobByKey')]]);
});

it('job() accepts an id that is also a key, and text that cannot be a key', async () => {
  const { queue, warn, event } = await runOne({}, { completed: { count: 0 } });
  await queue.enqueue('send', null, { delayMs: 1000, dedupe: { key: event.job.id } });
  for (const id of [event.job.id, '', 'x'.repeat(300)]) expect(await queue.job(id)).toBeUndefined();
  expect(warn).not.toHaveBeenCalled();
});
