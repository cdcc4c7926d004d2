import { InvalidPayloadError, type JobStore } from '@holdfast/contract';
import { VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import * as v from 'valibot';
import { beforeEach, describe, expect, expectTypeOf, it } from 'vitest';
import { z } from 'zod';
import { StoreHarness } from '../../test/store-harness.js';
import { Queue } from '../producer/queue.js';
import { Worker } from '../worker/worker.js';
import type { InputsOf, OutputsOf } from './schemas.js';

let clock: VirtualClock;
let harness: StoreHarness;
let store: JobStore;

beforeEach(() => {
  clock = new VirtualClock();
  harness = new StoreHarness(clock);
  store = harness.store;
});

const ZOD = { send: z.object({ orderId: z.string(), copies: z.number().int().min(1).default(1) }) };
const VALIBOT = {
  send: v.object({ orderId: v.string(), copies: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1)), 1) }),
};

describe.each([
  ['zod', ZOD],
  ['valibot', VALIBOT],
])('a %s schema', (_, schemas) => {
  it('rejects an invalid payload before storing anything, with the path of each issue', async () => {
    const queue = new Queue('mail', { store, schemas });
    const wrong: object = { orderId: 7, copies: 0 };
    const rejected = queue.enqueue('send', wrong as { orderId: string });
    await expect(rejected).rejects.toThrow(InvalidPayloadError);
    await expect(rejected).rejects.toMatchObject({
      code: 'INVALID_PAYLOAD',
      outcome: 'rejected',
      jobName: 'send',
      issues: [{ path: '.orderId' }, { path: '.copies' }],
    });
    const many = queue.enqueueMany([
      { name: 'send', payload: { orderId: 'o-1' } },
      { name: 'send', payload: wrong as { orderId: string } },
    ]);
    await expect(many).rejects.toThrow('jobs[1].payload.orderId');
    expect(await harness.jobs()).toEqual([]);
  });

  it('stores the payload as it was at the call, even if the caller changes it afterwards', async () => {
    const queue = new Queue('mail', { store, schemas });
    const payload = { orderId: 'o-1' };
    const calls: Promise<unknown>[] = [queue.enqueue('send', payload)];
    payload.orderId = 'o-2';
    calls.push(queue.enqueueMany([{ name: 'send', payload }]));
    payload.orderId = 'o-3';
    await Promise.all(calls);
    expect(harness.submitted.map((job) => job.payload)).toEqual(['{"orderId":"o-1"}', '{"orderId":"o-2"}']);
  });

  it("stores the original payload and passes the schema's output to the handler", async () => {
    const queue = new Queue('mail', { store, schemas });
    const seen: unknown[] = [];
    const worker = new Worker({
      ...{ store, queue: 'mail', name: 'tester', clock, schemas },
      handlers: {
        send: ({ payload }) => {
          expectTypeOf(payload).toEqualTypeOf<{ orderId: string; copies: number }>();
          seen.push(payload);
        },
      },
    });
    await queue.enqueue('send', { orderId: 'o-1' });
    worker.start();
    await settled();
    expect(harness.submitted[0]?.payload).toBe('{"orderId":"o-1"}');
    expect(seen).toEqual([{ orderId: 'o-1', copies: 1 }]);
  });

  it('makes a job with an invalid payload dead without retries', async () => {
    await store.enqueue([{ queue: 'mail', name: 'send', payload: '{"order":"o-1"}' }]);
    const handler = () => expect.unreachable();
    new Worker({ store, queue: 'mail', name: 'tester', clock, schemas, handler }).start();
    await settled();
    expect(await harness.job(0)).toMatchObject({ state: 'dead', attempts: 1 });
    expect((await harness.job(0)).attemptLog[0]?.error).toMatchObject({ class: 'InvalidPayloadError' });
    expect((await harness.job(0)).attemptLog[0]?.error?.message).toContain('payload.orderId');
  });
});

it('supports async schemas, and fails the call or the attempt when one throws', async () => {
  let broken = false;
  const validate = async (value: unknown) => {
    await settled();
    if (broken) throw new Error('the list of customers cannot be read');
    return { value: value as string };
  };
  const schemas = { send: { '~standard': { version: 1 as const, vendor: 'us', validate } } };
  const queue = new Queue('mail', { store, schemas });
  const done: unknown[] = [];
  new Worker({ store, queue: 'mail', name: 'tester', clock, schemas, handler: () => done.push(1) }).start();
  await queue.enqueue('send', 'ada');
  await settled();
  await settled();
  expect(done).toEqual([1]);
  broken = true;
  await expect(queue.enqueue('send', 'ada')).rejects.toThrow('the list of customers cannot be read');
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '"ada"' }]);
  await settled();
  await settled();
  expect(await harness.job(1)).toMatchObject({ state: 'scheduled', attempts: 1 });
});

it('does not validate names without a schema, including names on Object.prototype', async () => {
  const queue = new Queue<Record<string, unknown>>('mail', { store, schemas: { send: z.string() } });
  await queue.enqueue('constructor', { any: 'thing' });
  expect(await harness.jobs()).toHaveLength(1);
});

it.each([{ type: 'string' }, null, 'string', { '~standard': { version: 1 } }])(
  'rejects %j as a schema in both constructors',
  (none) => {
    const schemas = { send: none } as never;
    const problem = /^schemas\.send must be a schema .*Standard Schema/;
    expect(() => new Queue('mail', { store, schemas })).toThrow(problem);
    const worker = { store, queue: 'mail', name: 'tester', clock, schemas, handler: () => undefined };
    expect(() => new Worker(worker)).toThrow(problem);
  },
);

it('accepts a schema that is a function, as in ArkType', async () => {
  const schema = Object.assign(() => undefined, { '~standard': z.string()['~standard'] });
  await new Queue('mail', { store, schemas: { send: schema } }).enqueue('send', 'a');
  expect(await harness.jobs()).toHaveLength(1);
});

it('infers input and output types from schemas', () => {
  const schemas = { send: z.object({ at: z.coerce.date<string>() }), wake: z.number() };
  expectTypeOf<InputsOf<typeof schemas>>().toEqualTypeOf<{ send: { at: string }; wake: number }>();
  expectTypeOf<OutputsOf<typeof schemas>>().toEqualTypeOf<{ send: { at: Date }; wake: number }>();
  const queue: Queue<InputsOf<typeof schemas>> = new Queue('mail', { store, schemas });
  // @ts-expect-error: a name that is misspelled.
  void (() => queue.enqueue('sned', { at: '' }));
});

it("types enqueue by the schema's input", () => {
  const queue = new Queue('mail', { store, schemas: { send: z.object({ at: z.coerce.date<string>() }) } });
  expectTypeOf(queue.enqueue<'send'>)
    .parameter(1)
    .toEqualTypeOf<{ at: string }>();
});

it('does not start the handler if the attempt timed out during validation', async () => {
  const checks: ((value: { value: unknown }) => void)[] = [];
  const validate = () => new Promise<{ value: unknown }>((resolve) => checks.push(resolve));
  const schemas = { send: { '~standard': { version: 1, vendor: 'test', validate } } } as const;
  const attempts: number[] = [];
  const worker = new Worker({
    ...{ store, queue: 'mail', name: 'tester', clock, schemas, timeoutMs: 1000 },
    handler: (_, { attempt }) => void attempts.push(attempt),
  });
  await store.enqueue([{ queue: 'mail', name: 'send', payload: '1', maxAttempts: 2 }]);
  worker.start();
  await clock.advance(5000);
  expect([checks.length, worker.runaways().length]).toEqual([2, 2]);
  for (const checked of checks) checked({ value: 1 });
  await settled();
  expect(attempts).toEqual([]);
  expect(worker.runaways()).toEqual([]);
});
