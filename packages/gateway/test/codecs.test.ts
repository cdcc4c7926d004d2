import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { gunzipSync, gzipSync } from 'node:zlib';
import { backgroundTasksOf, QUEUE_RULES_NAMESPACE, storeView } from '@holdfast/contract/internal';
import { defaultCodec, Flows, Queue, rawCodec, richCodec, startWorker } from '@holdfast/core';
import {
  cachedRules,
  declareRules,
  followerTimeOf,
  publishRules,
  readRules,
  systemClock,
} from '@holdfast/core/internal';
import { describe, expect, test, vi } from 'vitest';
import { openStore, STORE_KINDS } from './harness.js';

const VALUE = { account: 'DE-4711' };
const TEXT = JSON.stringify(VALUE);
const zipped = {
  encode: (value) => gzipSync(JSON.stringify(value)),
  decode: (stored) => JSON.parse(typeof stored === 'string' ? stored : gunzipSync(stored)),
};
const enveloped = { encode: (data) => JSON.stringify({ data }), decode: (text) => JSON.parse(text).data };
const sealed = (key = 'key') => ({
  encode: (value) => `${randomUUID()}:${key}:${richCodec.encode(value, 'value')}`,
  decode: (text) => richCodec.decode(text.split(`:${key}:`)[1]),
});

/** The same storage, without the state that this process keeps for it. */
function otherProcess(store, warn = () => {}) {
  const other = new Proxy(store, {
    get: (_, name) => (typeof store[name] === 'function' ? store[name].bind(store) : store[name]),
  });
  Object.assign(backgroundTasksOf(other).logger, { warn });
  return other;
}

async function storeWith(context, rules) {
  const store = await openStore(context);
  await publishRules(otherProcess(store), 'q', rules);
  return store;
}

const storedForm = async (store, payload) => (await readRules(store, 'q')).storedPayload('x', payload);

describe('input from a process without the codec', () => {
  const unusable = { encode: () => JSON.parse(''), decode: () => JSON.parse('') };

  test.for([
    ['reads JSON', zipped],
    ['has no id and rejects the sample', unusable],
  ])('is accepted with one warning if the codec %s', async ([, codec], context) => {
    const warn = vi.fn();
    const store = otherProcess(await storeWith(context, { codec }), warn);
    expect([await storedForm(store, TEXT), await storedForm(store, TEXT)]).toEqual([TEXT, TEXT]);
    expect(warn.mock.calls).toEqual([[expect.stringContaining('stored without it')]]);
  });

  test('is rejected for a named codec that has no key yet', async (context) => {
    const store = await storeWith(context, { codec: { ...unusable, id: 'aes' } });
    await expect(storedForm(store, TEXT)).rejects.toThrow('the custom codec "aes"');
  });

  test('is accepted if it is encoded already', async (context) => {
    const store = await storeWith(context, { codec: enveloped });
    expect(await storedForm(store, enveloped.encode(VALUE))).toBe(enveloped.encode(VALUE));
    await expect(storedForm(store, TEXT)).rejects.toThrow('custom codec');
  });

  test('follows rules that an earlier release has stored', async (context) => {
    const store = await openStore(context);
    const value = '{"format":"custom:opaque","defaults":{"maxAttempts":2}}';
    await store.commit({ writes: [{ namespace: QUEUE_RULES_NAMESPACE, key: 'q', value }] });
    await expect(storedForm(store, TEXT)).rejects.toThrow('custom codec');
    const queue = new Queue('q', { store, codec: { ...sealed(), id: 'aes' } });
    expect(await queue.job((await queue.enqueue('x', VALUE)).id)).toMatchObject({ payload: VALUE, maxAttempts: 2 });
  });

  test("follows new rules before a server's cache expires", async (context) => {
    const store = await openStore(context);
    const read = cachedRules(store, { monotonicMs: () => 0 }, context.signal);
    expect((await read('q')).codec()).toBe(defaultCodec);
    await publishRules(otherProcess(store), 'q', { codec: richCodec });
    await expect.poll(async () => (await read('q')).codec()).toBe(richCodec);
  });

  test('follows at once what its own process declares', async (context) => {
    const store = await openStore(context);
    const read = cachedRules(store, { monotonicMs: () => 0 }, context.signal);
    expect((await read('q')).defaults).toBeUndefined();
    declareRules(store, 'q', { defaults: { maxAttempts: 7 } });
    expect((await read('q')).defaults).toEqual({ maxAttempts: 7 });
  });
});

test.for([
  ['JSON to a codec that reads it', defaultCodec, zipped, true],
  ['between equal codecs', sealed(), sealed(), true],
  ['between different keys', sealed('one'), sealed('two'), false],
  ['from compression to encryption', zipped, sealed(), false],
  ['JSON to a codec that misreads it', defaultCodec, enveloped, false],
  ['an envelope to the default codec', enveloped, defaultCodec, false],
])('a move is decided by decoding: %s', async ([, source, codec, isReadable], context) => {
  const store = await openStore(context);
  const [from, to] = [new Queue('from', { store, codec: source }), new Queue('q', { store, codec })];
  const { id } = await from.enqueue('x', VALUE);
  const moved = from.transfer('allReady', 'q').then(() => to.job(id));
  if (isReadable) expect(await moved).toMatchObject({ payload: VALUE });
  else await expect(moved).rejects.toThrow('different codecs');
});

test.for([
  ['one', 0],
  ['two', 1],
])('a Queue warns if its codec is not the published one: %s', async ([id, warnings], context) => {
  const warn = vi.fn();
  const store = otherProcess(await storeWith(context, { codec: { ...sealed(), id: 'one' } }), warn);
  await new Queue('q', { store, codec: { ...sealed(), id } }).enqueue('x', VALUE);
  expect(warn).toHaveBeenCalledTimes(warnings);
});

test("a second Queue does not replace the worker's codec", async (context) => {
  const store = await openStore(context);
  const handler = async ({ name }, { dependencies }) => (name === 'a' ? VALUE : (await dependencies()).a.result);
  const worker = startWorker({ store, queue: 'q', handler });
  context.onTestFinished(() => worker.close());
  const [queue, raw] = [new Queue('q', { store }), new Queue('q', { store, codec: rawCodec })];
  const { jobs } = await new Flows({ store }).enqueue({
    a: raw.draft('a', '1'),
    b: queue.draft('b', 1, { after: ['a'] }),
  });
  expect(await queue.waitFor(jobs.b)).toEqual(VALUE);
});

describe.for(
  Object.entries({
    enqueue: (queue) => queue.enqueue('x', VALUE),
    enqueueMany: (queue) => queue.enqueueMany([{ name: 'x', payload: VALUE }]),
    'a flow': (queue) => new Flows({ store: queue.store }).enqueue({ a: queue.draft('x', VALUE) }),
    'a schedule': (queue) =>
      queue.schedule('x', { everyMs: 60_000, payload: VALUE }).then(() => queue.runScheduleNow('x')),
  }),
)('%s', ([, write]) => {
  test('follows the published codec and defaults', async (context) => {
    const store = await storeWith(context, { codec: richCodec, defaults: { maxAttempts: 2 } });
    await write(new Queue('q', { store }));
    const [{ id }] = (await store.browse({ queue: 'q' }, { limit: 1 })).rows;
    expect(await store.job(id)).toMatchObject({ payload: richCodec.encode(VALUE), maxAttempts: 2 });
    expect(await new Queue('q', { store: otherProcess(store) }).job(id)).toMatchObject({ payload: VALUE });
  });

  test('writes nothing without the custom codec', async (context) => {
    const store = await storeWith(context, { codec: sealed() });
    await expect(write(new Queue('q', { store }))).rejects.toThrow('custom codec');
    expect(await store.queues(['q'])).toEqual([]);
  });

  test('publishes its codec once, before it writes', async (context) => {
    const own = await openStore(context);
    const events = [];
    const record = (method) => async (argument) => {
      const isRules = argument.writes?.[0].namespace === QUEUE_RULES_NAMESPACE;
      if (!isRules) events.push('writing');
      const result = await own[method](argument);
      if (isRules) events.push('published');
      return result;
    };
    const store = storeView(own, { commit: record('commit'), enqueue: record('enqueue') });
    await Promise.all([1, 2].map(() => write(new Queue('q', { store, codec: sealed() }))));
    expect(events.lastIndexOf('published')).toBe(0);
  });
});

test('a process reads the rules once, and then refreshes them in the background', async (context) => {
  const own = await openStore(context);
  const entries = vi.fn((query) => own.entries(query));
  const store = storeView(own, { entries });
  let nowMs = 0;
  followerTimeOf(store).clock = { ...systemClock, monotonicMs: () => nowMs };
  const add = async () => store.job((await new Queue('q', { store }).enqueue('x', 1)).id);
  for (let count = 0; count < 3; count++) await add();
  expect(entries).toHaveBeenCalledOnce();
  await publishRules(otherProcess(own), 'q', { defaults: { priority: 4 } });
  nowMs += 10_000;
  await expect.poll(add).toMatchObject({ priority: 4 });
});

describe.for(process.env.HOLDFAST_TEST_FULL ? STORE_KINDS : ['log'])('on the %s store', (kind) => {
  test('calls that wait for the rules keep their order, arguments and context, and outlast close', async (context) => {
    const [own, caller, seen] = [await openStore(context, kind), new AsyncLocalStorage(), []];
    const enqueue = (jobs) => {
      seen.push([caller.getStore(), jobs[0].payload, jobs[0].headers.n]);
      return own.enqueue(jobs);
    };
    const [queue, headers] = [new Queue('q', { store: storeView(own, { enqueue }) }), {}];
    const calls = ['1', '2'].map((n) =>
      caller.run(n, () => queue.enqueue('x', Object.assign(headers, { n }), { headers })),
    );
    await own.close();
    expect(await Promise.all(calls)).toMatchObject([{ outcome: 'created' }, { outcome: 'created' }]);
    expect(seen).toEqual(['1', '2'].map((n) => [n, `{"n":"${n}"}`, n]));
  });

  const requests = {
    enqueue: (queue, value) => queue.enqueue('x', value, { requestId: 'one' }),
    flow: (queue, value) =>
      new Flows({ store: queue.store }).enqueue({ a: queue.draft('x', value) }, { requestId: 'flow' }),
    async batch(queue, value) {
      const batch = await new Flows({ store: queue.store }).openBatch({
        callback: queue.draft('end', 1),
        requestId: 'batch',
      });
      return batch.add([queue.draft('x', value), queue.draft('x', 2)]);
    },
  };

  test('a request id compares what the caller passed', async (context) => {
    const store = await openStore(context, kind);
    const queue = (n) => new Queue('q', { store, codec: sealed(), defaults: { maxAttempts: n, timeoutMs: 1000 * n } });
    for (const request of Object.values(requests)) {
      expect(await request(queue(1), new Set([1]))).toEqual(await request(queue(2), new Set([1])));
      await expect(request(queue(1), new Set([2]))).rejects.toMatchObject({ code: 'REQUEST_MISMATCH' });
    }
  });

  test('a fingerprint of the stored job still matches', async (context) => {
    const store = await openStore(context, kind);
    const job = (name, value) => ({ queue: 'q', name, payload: zipped.encode(value), maxAttempts: 2 });
    const earlierRelease = {
      store,
      enqueue: async (name, value, options) => (await store.enqueue([job(name, value)], options))[0],
      draft: (name, value) => ({ store, queue: 'q', name, options: {}, toJob: () => job(name, value) }),
    };
    const queue = new Queue('q', { store, codec: zipped, defaults: { maxAttempts: 2 } });
    for (const request of Object.values(requests)) {
      expect(await request(earlierRelease, VALUE)).toEqual(await request(queue, VALUE));
    }
  });
});
