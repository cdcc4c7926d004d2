import type { JobStore } from '@holdfast/contract';
import { InvalidDefaultsError, PayloadNotJsonError } from '@holdfast/contract';
import { levelsOf } from '@holdfast/contract/internal';
import { VirtualClock } from '@holdfast/testing';
import { beforeEach, expect, expectTypeOf, it } from 'vitest';
import { StoreHarness } from '../../test/store-harness.js';
import { Queue } from './queue.js';

interface ReceiptJobs {
  send: { orderId: string };
  void: { orderId: string; reason?: string };
}

let harness: StoreHarness;
let store: JobStore;
let queue: Queue<ReceiptJobs>;

beforeEach(() => {
  harness = new StoreHarness(new VirtualClock());
  store = harness.store;
  queue = new Queue('receipts', { store, defaults: { maxAttempts: 8, priority: 3 } });
});

it("stores the payload as JSON, and lets job options override the queue's defaults", async () => {
  const result = await queue.enqueue('send', { orderId: 'o-1' }, { maxAttempts: null, delayMs: 5 });
  expect(result).toEqual({ id: await harness.id(0), state: 'scheduled', outcome: 'created' });
  const stored = { queue: 'receipts', name: 'send', payload: '{"orderId":"o-1"}' };
  expect(harness.submitted[0]).toEqual({
    ...stored,
    maxAttempts: null,
    priority: 3,
    delayMs: 5,
    levels: expect.any(Number),
  });
  expect(levelsOf(harness.submitted[0]!)).toMatchObject({ maxAttempts: 'call', priority: 'queue' });
});

it('treats an undefined option as absent', async () => {
  const options = JSON.parse('{}');
  options.maxAttempts = undefined;
  await queue.enqueue('send', { orderId: 'o-1' }, options);
  expect(harness.submitted[0]?.maxAttempts).toBe(8);
});

it('passes every job option to the store', async () => {
  const backoff = { kind: 'fixed', baseMs: 10 } as const;
  const extras = {
    timeoutMs: 70,
    headers: { trace: 'a' },
    dedupe: { key: 'o-1', onConflict: 'replace', forMs: 5 },
  } as const;
  const options = { priority: 3, delayMs: 50, expiresInMs: 60_000, maxAttempts: 7, backoff, ...extras };
  await queue.enqueue('send', { orderId: 'o-1' }, options);
  await queue.enqueue('send', { orderId: 'o-2' }, { runAtMs: 5 });
  expect(harness.submitted).toMatchObject([options, { runAtMs: 5 }]);
});

it('passes requestId as an option of the call, not of the job', async () => {
  const watched = new Queue('receipts', { store });
  await watched.enqueue('send', { orderId: 'o-1' }, { requestId: 'one', priority: 2 });
  await watched.enqueue('send', { orderId: 'o-2' }, JSON.parse('{ "priority": 1 }'));
  await watched.enqueueMany([{ name: 'send', payload: { orderId: 'o-3' } }], { requestId: 'two' });
  expect(harness.callsTo('enqueue').map(([, options]) => options)).toEqual([
    { requestId: 'one' },
    undefined,
    { requestId: 'two' },
  ]);
  expect(harness.submitted.map((job) => [job.priority, 'requestId' in job])).toEqual([
    [2, false],
    [1, false],
    [undefined, false],
  ]);
});

it('reads inherited options and getters', async () => {
  class Urgent {
    get priority() {
      return 1;
    }
  }
  await queue.enqueue('send', { orderId: 'o-1' }, Object.assign(new Urgent(), { requestId: 'one', delayMs: 5 }));
  const entry = Object.assign(Object.create({ delayMs: 5 }), { name: 'send', payload: { orderId: 'o-2' } });
  await queue.enqueueMany([entry]);
  expect(harness.submitted.map((job) => [job.priority, job.delayMs])).toEqual([
    [1, 5],
    [3, 5],
  ]);
});

it.each([null, 'soon', 5])('rejects options that are not an object: %o', async (options) => {
  const untyped = options as unknown as object;
  await expect(queue.enqueue('send', { orderId: 'o-1' }, untyped)).rejects.toMatchObject({ code: 'INVALID_JOB' });
});

it('rejects an unknown option and stores nothing', async () => {
  const misspelled: object = { delay: 1000 };
  await expect(queue.enqueue('send', { orderId: 'o-1' }, misspelled)).rejects.toThrow(
    /Job 0 .* option delay is unknown .* The valid options are: priority, delayMs/,
  );
  const many = [
    { name: 'send' as const, payload: { orderId: 'o-1' } },
    { name: 'send' as const, payload: { orderId: 'o-2' }, attempts: 3 },
  ];
  await expect(queue.enqueueMany(many)).rejects.toThrow(/Job 1 .* option attempts is unknown/);
  expect(await harness.jobs()).toEqual([]);
});

it('rejects invalid defaults in the constructor', () => {
  const made = (defaults: object) => () => new Queue('receipts', { store, defaults });
  expect(made({ maxAttempts: 0 })).toThrow(
    /^The defaults of the queue "receipts" are invalid: maxAttempts must be .* received 0/,
  );
  expect(made({ backoff: { kind: 'linear', baseMs: 1 } })).toThrow(InvalidDefaultsError);
  expect(made({ attempts: 3 })).toThrow(/attempts is unknown .* The valid options are: priority, maxAttempts, backoff/);
  expect(made({ backoff: { kind: 'fixed', baseMs: 200 }, maxAttempts: null, priority: 7 })).not.toThrow();
});

it('stores several jobs in one call, in order', async () => {
  const results = await queue.enqueueMany([
    { name: 'send', payload: { orderId: 'o-1' } },
    { name: 'void', payload: { orderId: 'o-2' }, priority: 0 },
  ]);
  expect(results.map(({ id }) => id)).toEqual([await harness.id(0), await harness.id(1)]);
  expect(harness.batchSizes('enqueue')).toEqual([2]);
  expect(harness.submitted.map((job) => [job.name, job.priority])).toEqual([
    ['send', 3],
    ['void', 0],
  ]);
  expect(await queue.enqueueMany([])).toEqual([]);
});

it('names the job and the path of a value that is not JSON, and stores nothing', async () => {
  const loose = new Queue('receipts', { store });
  const call = loose.enqueueMany([
    { name: 'send', payload: {} },
    { name: 'send', payload: { at: new Map() } },
  ]);
  await expect(call).rejects.toThrow(expect.objectContaining({ path: 'jobs[1].payload.at' }));
  await expect(loose.enqueue('send', Number.NaN)).rejects.toThrow(PayloadNotJsonError);
  expect(await harness.jobs()).toEqual([]);
});

it('counts only its own jobs, and returns zeros for an empty queue', async () => {
  expect(await queue.counts()).toMatchObject({ ready: 0, leased: 0, dead: 0 });
  await queue.enqueue('send', { orderId: 'o-1' });
  await new Queue('other', { store }).enqueue('send', null);
  expect(await queue.counts()).toMatchObject({ ready: 1, leased: 0 });
});

it('finds its own jobs by id and decodes their payloads', async () => {
  const { id } = await queue.enqueue('send', { orderId: 'o-1' });
  expect(await queue.job(id)).toMatchObject({ id, state: 'ready', payload: { orderId: 'o-1' } });
  expect(await new Queue('other', { store }).job(id)).toBeUndefined();
  expect(await queue.job('unknown-99')).toBeUndefined();
});

it('redrives dead jobs by id or all at once', async () => {
  await queue.enqueueMany(['o-1', 'o-2'].map((orderId) => ({ name: 'send', payload: { orderId } })));
  await store.claim({ queues: ['receipts'], limit: 2, leaseMs: 1000, worker: 'w' });
  await harness.endLeases('dead');
  expect(await queue.redrive([await harness.id(0)], { actor: 'test' })).toMatchObject({ done: 1 });
  expect(await queue.redrive('allDead', { actor: 'test' })).toMatchObject({ done: 1 });
  expect(await queue.counts()).toMatchObject({ ready: 2, dead: 0 });
});

it('types the payload by job name', async () => {
  expectTypeOf(queue.enqueue<'send'>)
    .parameter(1)
    .toEqualTypeOf<{ orderId: string }>();
  // @ts-expect-error an unknown name
  const unknownName = () => queue.enqueue('sned', { orderId: 'o-1' });
  // @ts-expect-error a wrong payload
  const wrongPayload = () => queue.enqueue('send', { order: 'o-1' });
  const anyName = new Queue<Record<string, { orderId: string }>>('any', { store });
  await anyName.enqueue('whatever', { orderId: 'o-1' });
  expect([unknownName, wrongPayload]).toHaveLength(2);
});

it.each([
  [{ codec: 'json' }, /^codec must be .*encode and decode.* received 'json'/],
  [{ codec: null }, /^codec must be .* received null/],
  [{ codec: { encode: () => '' } }, /^codec must be .* received an object with the key encode/],
  [{ schemas: 5 }, /^schemas must be an object.* received 5/],
  [{ schemas: [] }, /^schemas must be an object, but received \[\]/],
  [{ defaults: 5 }, /defaults of the queue "mail" are invalid: they must be an object/],
  [{ defaults: [] }, /they must be an object with any of priority/],
])('rejects %o in the constructor', (options, message) => {
  expect(() => new Queue('mail', { store, ...(options as object) })).toThrow(message);
});

it('rejects an invalid queue name', () => {
  for (const name of ['', 'x'.repeat(101), '\ud800', undefined, 5]) {
    expect(() => new Queue(name as string, { store })).toThrow(
      /^queue name must be (a non-empty string|at most 100 bytes|valid Unicode)/,
    );
  }
});
