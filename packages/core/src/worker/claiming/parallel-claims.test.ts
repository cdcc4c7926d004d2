import { type ClaimRequest, type LeasedJob, StoreFailedError } from '@holdfast/contract';
import { memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { expect, it } from 'vitest';
import { Worker } from '../worker.js';

const CONCURRENCY = 100;

interface OpenClaim {
  readonly request: ClaimRequest;
  readonly resolve: (jobs: LeasedJob[]) => void;
  readonly fail: (error: Error) => void;
}

/**
 * Starts a worker on a stub store. The test resolves each claim, ends each handler and, with `acksWait`, resolves each
 * ack.
 */
function start({ hasOwnThread = true, concurrency = CONCURRENCY, acksWait = false } = {}) {
  const clock = new VirtualClock();
  const claims: OpenClaim[] = [];
  const acks: { readonly count: number; readonly resolve: () => void }[] = [];
  const endings: (() => void)[] = [];
  const released: string[] = [];
  let lastId = 0;
  const store = Object.assign(memoryStore({ clock, random: new SeededRandom(1) }), {
    capabilities: { kind: 'stub', hasOwnThread, payloadBytesMax: 1000, enqueueJobsMax: 1000, claimJobsMax: 1000 },
    claim: (request) =>
      new Promise((resolve, fail) => {
        claims.push({ request, resolve, fail });
      }),
    ack: (items) =>
      new Promise((resolve) => {
        acks.push({ count: items.length, resolve: () => resolve(items.map(() => 'ok')) });
        if (!acksWait) acks.at(-1)?.resolve();
      }),
    fail: async () => [],
    release: async (items) => {
      released.push(...items.map(({ id }) => id));
      return items.map(() => 'ok');
    },
    extend: async (items) => items.map(() => 'ok'),
    note: async () => [],
  });
  const handler = () => new Promise<void>((resolve) => endings.push(resolve));
  const worker = new Worker({ store, queue: 'mail', handler, name: 'tester', clock, concurrency });
  const errors: unknown[] = [];
  worker.on('error', ({ error }) => errors.push(error));
  worker.start();
  return {
    ...{ clock, worker, claims, acks, endings, errors, released },
    limits: () => claims.map(({ request }) => request.limit),
    waits: () => claims.map(({ request }) => request.waitMs !== 0),
    /** Resolves the oldest pending claim with `count` jobs. */
    give: async (count: number) => {
      claims.shift()?.resolve(Array.from({ length: count }, () => job(++lastId)));
      await settled();
    },
    end: async (count: number) => {
      for (const end of endings.splice(0, count)) end();
      await settled();
    },
  };
}

function job(id: number): LeasedJob {
  return {
    ...{ id: `j${id}`, token: `t${id}`, queue: 'mail', name: 'send', payload: 'null', priority: 0 },
    ...{ attempt: 1, maxAttempts: 3, enqueuedAtMs: 0, leaseMs: 30_000 },
  };
}

it('claims half of the slots at a time during a backlog, and never more than are free', async () => {
  const { limits, waits, give, end, worker } = start();
  await settled();
  expect(limits()).toEqual([100]);
  await give(100);
  expect(limits()).toEqual([]);
  await end(60);
  expect(limits()).toEqual([50, 10]);
  expect(waits().toSorted()).toEqual([false, true]);
  await give(50);
  await end(70);
  expect(limits().reduce((sum, limit) => sum + limit, worker.running)).toBeLessThanOrEqual(CONCURRENCY);
  await give(limits()[0]!);
  await end(50);
  expect(limits()).toHaveLength(2);
  expect(limits().reduce((sum, limit) => sum + limit, worker.running)).toBeLessThanOrEqual(CONCURRENCY);
});

it('returns to one long-polling claim when the second claim is not filled', async () => {
  const { claims, limits, waits, give, end } = start();
  await settled();
  await give(100);
  await end(100);
  expect(limits()).toEqual([50, 50]);
  const extras = claims.findIndex(({ request }) => request.waitMs === 0);
  claims.unshift(...claims.splice(extras, 1));
  await give(3);
  await end(3);
  expect([limits(), waits()]).toEqual([[50], [true]]);
  await give(1);
  expect([limits(), waits()]).toEqual([[99], [true]]);
});

it('long-polls again when the second claim reserved all free slots and got no jobs', async () => {
  const { limits, waits, give, end } = start();
  await settled();
  await give(100);
  await end(40);
  expect([limits(), waits()]).toEqual([[40], [false]]);
  await give(0);
  expect([limits(), waits()]).toEqual([[40], [true]]);
});

it('has up to two acks pending at a time', async () => {
  const { acks, give, end } = start({ acksWait: true });
  await settled();
  await give(100);
  await end(10);
  await end(20);
  await end(30);
  expect(acks.map(({ count }) => count)).toEqual([10, 20]);
  acks[0]?.resolve();
  await settled();
  expect(acks.map(({ count }) => count)).toEqual([10, 20, 30]);
});

it.each([
  ['a database store', false, CONCURRENCY],
  ['few slots', true, 10],
])('has only one call of each kind pending with %s', async (_why, hasOwnThread, concurrency) => {
  const { acks, limits, give, end } = start({ hasOwnThread, concurrency, acksWait: true });
  await settled();
  await give(concurrency);
  await end(concurrency / 2);
  await end(concurrency / 2);
  expect(acks).toHaveLength(1);
  expect(limits()).toHaveLength(1);
});

it('reports a failure of either claim, and continues with one', async () => {
  const { clock, claims, errors, give, end, limits } = start();
  await settled();
  await give(100);
  await end(100);
  const failure = new StoreFailedError('unknown', 'lost');
  for (const { fail } of claims.splice(0)) fail(failure);
  await settled();
  expect(errors).toEqual([failure, failure]);
  await clock.advance(1000);
  expect(limits()).toEqual([100]);
});

it('releases the jobs that either claim returns after close', async () => {
  const { claims, give, end, worker, released } = start();
  await settled();
  await give(100);
  await end(100);
  const [first, second] = claims.splice(0);
  const closed = worker.close();
  first?.resolve([job(201)]);
  second?.resolve([job(202)]);
  await closed;
  expect([released.toSorted(), claims]).toEqual([['j201', 'j202'], []]);
});
