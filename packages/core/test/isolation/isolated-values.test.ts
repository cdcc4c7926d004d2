import { gunzipSync, gzipSync } from 'node:zlib';
import { defaultCodec, Flows, Queue, richCodec, startWorker } from '@holdfast/core';
import { systemClock } from '@holdfast/core/internal';
import { memoryStore, SeededRandom } from '@holdfast/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import handlers, { described, sampleOf } from './handlers/values.mjs';

const file = new URL('handlers/values.mjs', import.meta.url);
const CODECS = {
  default: defaultCodec,
  rich: richCodec,
  custom: {
    id: 'gzip',
    encode: (value, path) => gzipSync(richCodec.encode(value, path)),
    decode: (payload) => richCodec.decode(gunzipSync(payload)),
  },
};

/** Starts a worker for each of these codecs, on a queue of the same name. */
function start(place, names, options = {}) {
  const store = memoryStore({ clock: systemClock, random: new SeededRandom(1) });
  const where = place === 'main thread' ? { handlers } : { isolation: place, file };
  const workers = names.map((queue) =>
    startWorker({ store, queue, codec: CODECS[queue], concurrency: 1, ...where, ...options }),
  );
  onTestFinished(() => Promise.all(workers.map((worker) => worker.close())).then(() => store.close()));
  const queues = names.map((name) => new Queue(name, { store, codec: CODECS[name], defaults: { maxAttempts: 1 } }));
  return { store, queues };
}

async function resultOf(queue, name, payload, codec = queue.name) {
  return queue.waitFor((await queue.enqueue(name, payload, { headers: { codec } })).id);
}

const restoredBy = (codec) => described(CODECS[codec].decode(CODECS[codec].encode(sampleOf(codec), 'payload')));

describe.each(['main thread', 'thread', 'process'])('a handler in a %s', { timeout: 60_000 }, (place) => {
  it.each(Object.keys(CODECS))('gets and passes on what the %s codec restores, by every route', async (codec) => {
    const { store, queues } = start(place, [codec]);
    const [queue] = queues;
    const [sample, restored, options] = [sampleOf(codec), restoredBy(codec), { headers: { codec } }];
    expect(await resultOf(queue, 'payload', sample)).toBe(restored);
    expect(described(await resultOf(queue, 'result', null))).toBe(restored);
    expect(await resultOf(queue, 'step', null)).toBe(restored);
    expect(await resultOf(queue, 'spawn', null)).toEqual([restored, restored]);

    const receiver = await queue.enqueue('message', null);
    await queue.send(receiver.id, 'go', sample);
    expect(await queue.waitFor(receiver.id)).toBe(restored);

    const updates = await Array.fromAsync(queue.stream((await queue.enqueue('stream', null, options)).id));
    expect(updates.flatMap(({ values = [] }) => values.map(described))).toEqual([restored]);

    const first = queue.draft('result', null, options);
    const second = queue.draft('dependency', null, { after: ['first'] });
    expect(await queue.waitFor((await new Flows({ store }).enqueue({ first, second })).jobs.second)).toBe(restored);
  });

  it('exchanges values with spawned jobs by the codec of their queue', async () => {
    const [plain, rich] = start(place, ['default', 'rich']).queues;
    expect(await resultOf(plain, 'spawn', null, 'rich')).toEqual([restoredBy('rich'), restoredBy('rich')]);
    expect(await resultOf(rich, 'spawn', null, 'default')).toEqual([restoredBy('default'), restoredBy('default')]);
  });

  it('gets the values that a schema has created', async () => {
    const value = { day: Temporal.PlainDate.from('2027-01-31'), bytes: Buffer.from('hi'), plain: new Uint8Array(1) };
    const schemas = { payload: { '~standard': { version: 1, vendor: 'test', validate: () => ({ value }) } } };
    const [queue] = start(place, ['default'], { schemas }).queues;
    expect(await resultOf(queue, 'payload', {})).toBe(described(value));
  });

  it('does not complete if the result of a step is too deep for the worker', async () => {
    const [queue] = start(place, ['rich']).queues;
    await expect(resultOf(queue, 'deepStep', 6000)).rejects.toThrow('call stack');
  });
});
