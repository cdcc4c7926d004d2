import { inspect } from 'node:util';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { beforeEach, expect, it, vi } from 'vitest';
import type { ListJobsOptions } from './list-jobs.js';
import { Queue } from './queue.js';

let store: ReturnType<typeof memoryStore>;
let queue: Queue;

beforeEach(() => {
  store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(7) });
  queue = new Queue('mail', { store });
});

async function payloads(options?: ListJobsOptions): Promise<unknown[]> {
  const found: unknown[] = [];
  for await (const { payload } of queue.jobs(options)) found.push(payload);
  return found;
}

it('continues after a job that cannot be decoded, and throws after the last job', async () => {
  await queue.enqueue('send', new Date(1));
  const [{ id }] = await store.enqueue([{ queue: 'mail', name: 'send', payload: 'secret' }]);
  await queue.enqueue('send', 2n);
  const jobs = queue.jobs()[Symbol.asyncIterator]();
  expect([(await jobs.next()).value.payload, (await jobs.next()).value.payload]).toEqual([2n, new Date(1)]);
  const error = await jobs.next().catch((thrown) => thrown);
  expect(error).toMatchObject({ code: 'UNDECODABLE_JOBS', jobIds: [id] });
  expect(error.message).toContain(`job ${id} of the queue "mail"`);
  expect(inspect(error)).not.toContain('secret');

  await expect(payloads({ onUndecodable: (_job, error) => Promise.reject(error) })).rejects.toThrow(SyntaxError);
  expect(await payloads({ onUndecodable: (job) => queue.remove([job.id]) })).toHaveLength(2);
  expect(await queue.clean({ state: 'ready' })).toMatchObject({ done: 2 });
});

it('reads only a few jobs ahead', async () => {
  await queue.enqueueMany(Array(300).fill({ name: 'send', payload: null }));
  const [browse, job] = [vi.spyOn(store, 'browse'), vi.spyOn(store, 'job')];
  expect(await payloads({ states: [] })).toEqual([]);
  for await (const _ of queue.jobs()) break;
  expect(browse).toHaveBeenCalledOnce();
  expect(job.mock.calls.length).toBeLessThan(10);
});

it('reads whole pages for a quick loop, and reads the rest again after the loop has waited', async () => {
  const jobs = await queue.enqueueMany(Array.from({ length: 400 }, (_, payload) => ({ name: 'send', payload })));
  const details = vi.spyOn(store, 'jobDetails');
  const seen = [];
  for await (const { payload } of queue.jobs()) {
    seen.push(payload);
    if (payload !== 100) continue;
    await queue.remove([jobs[99].id]);
    await new Promise(setImmediate);
  }
  expect(seen.reverse()).toEqual([...jobs.keys()].toSpliced(99, 1));
  expect(details.mock.calls.map(([ids]) => ids.length)).toEqual([8, 192, 200, 100]);
});

it.each([
  [['dead'], 'jobs(): options must be an object'],
  [{ state: 'dead' }, 'did you mean states?'],
  [{ states: 'dead' }, 'states must be an array'],
  [{ states: ['ready', 'active'] }, "received 'active'. Use 'leased'."],
])('rejects %j', async (options, message) => {
  await expect(payloads(options as never)).rejects.toThrow(message);
});
