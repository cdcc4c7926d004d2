import { InvalidArgumentError, InvalidPayloadError } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { expect, it } from 'vitest';
import { z } from 'zod';
import { Queue } from '../producer/queue.js';

function setUp(options = {}) {
  const store = memoryStore({ clock: new VirtualClock(), random: new SeededRandom(1) });
  return { store, queue: new Queue('reports', { store, ...options }) };
}

const cron = '@hourly';

it.each([
  ['cron', {}],
  ['cron', { cron, everyMs: 1000 }],
  ['cron', { cron: 5 }],
  ['cron', { cron: '0 0 0 1 1 * 2030' }],
  ['zone', { cron, zone: 'Berlin' }],
  ['zone', { everyMs: 1000, zone: 'UTC' }],
  ['everyMs', { everyMs: 999 }],
  ['everyMs', { everyMs: '1000' }],
  ['offsetMs', { cron, offsetMs: 5 }],
  ['startAtMs', { cron, startAtMs: Number.NaN }],
  ['endAtMs', { cron, startAtMs: 5, endAtMs: 5 }],
  ['missed', { cron, missed: 'never' }],
  ['overlap', { cron, overlap: true }],
  ['overlap', { cron, missed: 'all', overlap: 'skip' }],
  ['overlap', { cron, missed: 'all', overlap: 'cancel' }],
  ['lateMsMax', { cron, lateMsMax: 5000 }],
  ['missedMax', { cron, missedMax: 5 }],
  ['missedMax', { cron, missed: 'all', missedMax: 1001 }],
  ['jitterMs', { cron, jitterMs: -1 }],
  ['runsMax', { cron, runsMax: 0 }],
  ['expiresInMs', { cron, jitterMs: 5000, expiresInMs: 5000 }],
  ['dedupe', { cron, dedupe: { key: 'k' } }],
  ['delayMs', { cron, delayMs: 5 }],
  ['runAtMs', { cron, runAtMs: 5 }],
  ['priority', { cron, priority: -1 }],
  ['name', { cron, name: '' }],
  ['payload', { cron, payload: 'x'.repeat(65_536) }],
  ['headers', { cron, headers: { big: 'x'.repeat(8180) } }],
])('rejects an invalid %s and stores nothing (case %#)', async (argument, options) => {
  const { queue } = setUp();
  const error = await queue.schedule('sum', options).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(InvalidArgumentError);
  expect(error).toMatchObject({ argument, message: expect.stringContaining(argument) });
  expect((await queue.schedules()).total).toBe(0);
});

it('rejects a misspelt option', async () => {
  await expect(setUp().queue.schedule('sum', { cron, timeZone: 'UTC' })).rejects.toThrow(
    /timeZone is unknown \(did you mean zone\?\)/,
  );
});

it('asks for a name if the key is too long to be one', async () => {
  const { queue } = setUp();
  const key = 'k'.repeat(101);
  await expect(queue.schedule(key, { cron })).rejects.toThrow('The job name defaults to the key');
  expect((await queue.schedule(key, { cron, name: 'sum' })).outcome).toBe('created');
});

it("applies the queue's schema and defaults", async () => {
  const { queue } = setUp({ schemas: { sum: z.object({ days: z.number() }) }, defaults: { priority: 3 } });
  await expect(queue.schedule('sum', { cron })).rejects.toThrow(InvalidPayloadError);
  await queue.schedule('sum', { cron, payload: { days: 1 }, maxAttempts: null });
  const { job } = await queue.getSchedule('sum');
  expect(job).toEqual({ name: 'sum', payload: { days: 1 }, priority: 3, maxAttempts: null });
});

it('treats differently written but equal options as unchanged', async () => {
  const { queue } = setUp();
  await queue.schedule('sum', { cron, headers: { a: '1', b: '2' } });
  const defaults = { zone: 'UTC', missed: 'latest', overlap: 'skip', jitterMs: 0, runsMax: undefined };
  const again = await queue.schedule('sum', { headers: { b: '2', a: '1' }, ...defaults, cron });
  expect(again.outcome).toBe('unchanged');
});
