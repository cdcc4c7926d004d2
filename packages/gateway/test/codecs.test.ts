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
import { exportJobs, Operator } from '@holdfast/core/internal/operator';
import { describe, expect, test, vi } from 'vitest';
import { openStore, STORE_KINDS, storeOpener } from './harness.js';

const VALUE = { account: 'DE-4711' };
const TEXT = JSON.stringify(VALUE);
const ADMIN = { actor: 'ada', role: 'admin' };
const zipped = {
  allowPlainJson: true,
  encode: (value) => gzipSync(JSON.stringify(value)),
  decode: (stored) => JSON.parse(typeof stored === 'string' ? stored : gunzipSync(stored)),
};
const enveloped = { encode: (data) => JSON.stringify({ data }), decode: (text) => JSON.parse(text).data };
const wrapped = { ...defaultCodec, encode: (value, path) => defaultCodec.encode(value, path) };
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
  test('is accepted with one warning if the codec allows plain JSON', async (context) => {
    const warn = vi.fn();
    const store = otherProcess(await storeWith(context, { codec: zipped }), warn);
    expect([await storedForm(store, TEXT), await storedForm(store, TEXT)]).toEqual([TEXT, TEXT]);
    expect(warn.mock.calls).toEqual([[expect.stringContaining('stored without it')]]);
  });

  test('is rejected otherwise, and the codec is not called to find out', async (context) => {
    const codec = { id: 'aes', encode: vi.fn(JSON.stringify), decode: vi.fn(JSON.parse) };
    const store = await storeWith(context, { codec });
    await expect(storedForm(store, TEXT)).rejects.toThrow(/the custom codec "aes".*allowPlainJson: true/);
    expect([codec.encode.mock.calls, codec.decode.mock.calls]).toEqual([[], []]);
  });

  test('is accepted if it is not JSON, and so is encoded already', async (context) => {
    const payload = sealed().encode(VALUE);
    expect(await storedForm(await storeWith(context, { codec: sealed() }), payload)).toBe(payload);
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

describe('beside release 0.5.0', () => {
  const key = { namespace: QUEUE_RULES_NAMESPACE, key: 'q' };
  const entryOf = async (store) => (await store.entries({ namespace: key.namespace, keys: ['q'] })).entries[0];
  const seenByRelease = async (store) => {
    const { format, id, readsJson } = JSON.parse((await entryOf(store))?.value ?? '{}');
    return JSON.stringify({ format, id, readsJson });
  };
  /** An application of that release does this at intervals. It drops the fields that it does not know. */
  async function publishAsRelease(store, sampled) {
    const value = JSON.stringify(sampled);
    if (value !== (await seenByRelease(store))) await store.commit({ writes: [{ ...key, value }] });
  }

  test.for([
    [{ format: 'custom:opaque', readsJson: true }, zipped],
    [
      { format: 'custom:opaque', id: 'zip', readsJson: true },
      { ...zipped, id: 'zip', allowPlainJson: undefined },
    ],
    [{ format: 'custom:object,.data', readsJson: false }, enveloped],
    [{ format: 'unknown' }, zipped],
    [{ format: 'json' }, wrapped],
    [
      { format: 'json', id: 'own' },
      { ...wrapped, id: 'own', allowPlainJson: true },
    ],
  ])('the entry %j settles, and has what the codec declares', async ([sampled, codec], context) => {
    const store = await openStore(context);
    const [worker, versions] = [otherProcess(store), []];
    for (let round = 0; round < 4; round++) {
      await publishRules(worker, 'q', { codec });
      await publishAsRelease(store, sampled);
      versions.push((await entryOf(store)).version);
    }
    expect(versions[3]).toBe(versions[2]);
    const { id, allowPlainJson = false } = codec;
    expect((await readRules(store, 'q')).profile).toEqual({ format: 'custom', id, allowPlainJson });
  });

  test('a codec that the release has found to read JSON does not allow plain writes', async (context) => {
    const store = await openStore(context);
    await publishAsRelease(store, { format: 'custom:opaque', id: 'aes', readsJson: true });
    await expect(storedForm(store, TEXT)).rejects.toThrow('the custom codec "aes"');
  });

  test('a codec that replaces JSON is published in a form that the release obeys', async (context) => {
    const store = await openStore(context);
    await publishAsRelease(store, { format: 'json' });
    await publishRules(otherProcess(store), 'q', { codec: enveloped });
    expect(await seenByRelease(store)).toBe('{"format":"custom:opaque","readsJson":false}');
  });
});

test('a codec that only decodes differently accepts the jobs of a process without it', async (context) => {
  const dates = { ...defaultCodec, decode: (text) => new Date(JSON.parse(text)) };
  const store = await storeWith(context, { codec: dates });
  const { id } = await new Queue('q', { store: otherProcess(store, expect.fail) }).enqueue('x', '2027-03-01');
  expect(dates.decode((await store.job(id)).payload)).toEqual(new Date('2027-03-01'));
});

describe('JSON that may be encoded already', () => {
  const actionsOn = (store) => new Operator({ store, warn() {} }).actions;
  const readBy = async (codec, store, id) => codec.decode((await store.job(id)).payload);

  test.for([
    ['plain JSON', enveloped, '{"account":2}', { account: 2 }],
    ['an envelope', enveloped, '{"data":2}', undefined],
    ['the same envelope', enveloped, enveloped.encode(VALUE), VALUE],
    ['a plain object for richCodec', richCodec, '{"account":2}', { account: 2 }],
    ['an array for richCodec', richCodec, '[42]', undefined],
    ['JSON for a codec that reads it', zipped, '[42]', [42]],
  ])('an edited clone arrives as meant or is rejected: %s', async ([, codec, payload, meant], context) => {
    const store = await openStore(context);
    const { id } = await new Queue('q', { store, codec }).enqueue('x', VALUE);
    const cloning = actionsOn(store).job.clone({ id, payload }, ADMIN);
    if (meant === undefined) await expect(cloning).rejects.toThrow('one value as plain JSON and another');
    else expect(await readBy(codec, store, await cloning)).toEqual(meant);
  });

  test("a gateway's message is plain, but is rejected if a custom codec finds another value in it", async (context) => {
    const store = await openStore(context);
    declareRules(store, 'q', { codec: enveloped });
    expect(await storedForm(store, TEXT)).toBe(enveloped.encode(VALUE));
    await expect(storedForm(store, enveloped.encode(VALUE))).rejects.toThrow('one value as plain JSON and another');
    declareRules(store, 'q', { codec: richCodec });
    expect(await storedForm(store, '[{"id":1},7]')).toBe(richCodec.encode([{ id: 1 }, 7]));
  });

  async function imported(store, codec, line) {
    const file = () => [Buffer.from(JSON.stringify({ queue: 'q', name: 'x', ...line }))];
    const { errors } = await actionsOn(store).enqueue.import(file, {}, ADMIN);
    return errors[0]?.message ?? readBy(codec, store, (await store.browse({ queue: 'q' }, { limit: 1 })).rows[0].id);
  }

  test.for([
    [{ payload: { data: 1 } }, { data: 1 }, enveloped],
    [{ payload: { data: 1 }, id: 'a' }, 1, enveloped],
    [{ payloadText: '{"data":1}' }, 1, enveloped],
    [{ payload: VALUE, id: 'a' }, VALUE, enveloped],
    [{ payload: [{ id: 1 }, 7] }, [{ id: 1 }, 7], richCodec],
    [{ payload: [{ id: 1 }, 7], id: 'a' }, { id: 7 }, richCodec],
    [{ payload: [{ id: 1 }, 7], meta: { codec: 'rich' } }, { id: 7 }, richCodec],
    [{ payload: [1, 2], id: 'a' }, [1, 2], richCodec],
  ])('the imported line %j stands for %j', async ([line, meant, codec], context) => {
    const store = await openStore(context);
    declareRules(store, 'q', { codec });
    expect(await imported(store, codec, line)).toEqual(meant);
  });

  test.for([
    ['that codec', enveloped, VALUE],
    ['JSON', defaultCodec, expect.stringContaining('which this process does not have')],
  ])('a process without the codec imports only what it wrote: an export of %s', async ([, codec, outcome], context) => {
    const source = await openStore(context);
    await new Queue('q', { store: source, codec }).enqueue('x', VALUE);
    const [line] = await Array.fromAsync(await exportJobs(otherProcess(source), { queue: 'q' }, { format: 'jsonl' }));
    const store = await storeWith(context, { codec: enveloped });
    expect(await imported(store, enveloped, JSON.parse(line))).toEqual(outcome);
  });

  const wrapped = { encode: (json) => JSON.stringify({ json }), decode: (text) => JSON.parse(text).json };

  test('a worker applies its codec without an id to another queue, unless it could misread JSON', async (context) => {
    const rules = await readRules(await storeWith(context, { codec: enveloped }), 'q');
    expect(rules.codec({ ...enveloped }).decode(enveloped.encode(VALUE))).toEqual(VALUE);
    for (const codec of [wrapped, zipped]) {
      expect(() => rules.codec(codec).decode(enveloped.encode(VALUE))).toThrow('give the codec an id');
    }
    expect(() => rules.codec(wrapped).encode(VALUE, 'payload')).toThrow('give the codec an id');
    expect(sealed().decode(rules.codec(sealed()).encode(VALUE, 'payload'))).toEqual(VALUE);
  });

  test.for([
    ['different envelopes', enveloped, wrapped, false],
    ['an envelope and JSON', enveloped, defaultCodec, false],
    ['JSON and an envelope', defaultCodec, enveloped, false],
    ['JSON and a codec that reads it', defaultCodec, zipped, true],
    ['envelopes with one id', { ...enveloped, id: 'a' }, { ...enveloped, id: 'a' }, true],
    ['codecs that write no JSON', sealed(), sealed(), true],
  ])('a process without the codecs moves a job between %s', async ([, source, codec, isMoved], context) => {
    const store = await storeWith(context, { codec });
    await new Queue('from', { store: otherProcess(store), codec: source }).enqueue('x', VALUE);
    const moving = new Queue('from', { store: otherProcess(store) }).transfer('allReady', 'q');
    if (isMoved)
      await expect(moving.then(() => store.queues(['q']))).resolves.toMatchObject([{ counts: { ready: 1 } }]);
    else await expect(moving).rejects.toThrow('different codecs');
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

test.for([
  ['no codec', {}, sealed(), 'custom'],
  ['no codec', {}, zipped, 'json'],
  ['defaultCodec', { codec: defaultCodec }, sealed(), 'json'],
])(
  'a worker with %s removes a custom codec only if that is safe or meant: %#',
  async ([, options, codec, format], context) => {
    const [store, warn] = [await storeWith(context, { codec }), vi.fn()];
    const worker = startWorker({ store: otherProcess(store, warn), queue: 'q', handler() {}, ...options });
    context.onTestFinished(() => worker.close());
    if (format === 'custom')
      await expect.poll(() => warn.mock.calls).toEqual([[expect.stringContaining('given none')]]);
    await expect.poll(async () => (await readRules(store, 'q')).profile.format).toBe(format);
  },
);

test("a codec that compresses only large values is used for a dependency's result", async (context) => {
  const from = (bytesMin) => ({
    ...zipped,
    encode: (value) => (JSON.stringify(value).length < bytesMin ? JSON.stringify(value) : zipped.encode(value)),
  });
  const [store, page] = [await openStore(context), 'x'.repeat(2000)];
  const [pages, archive] = [
    new Queue('pages', { store, codec: from(1000) }),
    new Queue('q', { store, codec: from(0) }),
  ];
  const read = async (_, { dependencies }) => (await dependencies()).page.result;
  for (const [{ name, codec }, handler] of [
    [pages, () => page],
    [archive, read],
  ]) {
    const worker = startWorker({ store: otherProcess(store), queue: name, codec, handler });
    context.onTestFinished(() => worker.close());
  }
  const flow = { page: pages.draft('x', 1), keep: archive.draft('x', 1, { after: ['page'], maxAttempts: 1 }) };
  expect(await archive.waitFor((await new Flows({ store }).enqueue(flow)).jobs.keep)).toBe(page);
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

  test('a first write that cannot wait for the rules still needs the custom codec', async (context) => {
    const open = await storeOpener(context, kind);
    const application = await open();
    await publishRules(application, 'q', { codec: sealed() });
    await application.close();

    const script = await open();
    const unreadable = storeView(script, { entries: () => Promise.reject(new Error('The read failed.')) });
    await expect(new Queue('q', { store: unreadable }).enqueue('x', VALUE)).rejects.toThrow('custom codec');
    const beforeClose = expect(new Queue('q', { store: script }).enqueue('x', VALUE)).rejects.toThrow('custom codec');
    await script.close();
    await beforeClose;
    expect(await (await open()).queues(['q'])).toEqual([]);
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
