import { StoreFailedError } from '@holdfast/contract';
import { backgroundTasksOf, parseToken, storeView } from '@holdfast/contract/internal';
import { type MemoryStore, memoryStore, SeededRandom, VirtualClock } from '@holdfast/testing';
import { settled } from '@holdfast/testing/internal';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { expectWarnings } from '../../../test/expect-warnings.js';
import { Queue } from '../../producer/queue.js';
import { renewalThreadOf } from '../../runtime/system-renewal-thread.js';
import type { JobContext } from '../handlers/handler.js';
import { Worker } from '../worker.js';

const LEASE_MS = 24_000;
const MODULE = { path: '../renew.js', data: {} };
const PROBLEM = 'Pass a URL.';

let clock: VirtualClock;
let store: MemoryStore;
let thread: Record<string, unknown>;
let warnings: string[];
let running: Set<{ context: JobContext; finish: () => void }>;

beforeEach(() => {
  clock = new VirtualClock();
  store = memoryStore({ clock, random: new SeededRandom(1) });
  warnings = [];
  running = new Set();
  thread = {
    latest: undefined,
    status: {},
    report: (_, report) => Object.assign(thread, { latest: report }),
    statusOf: () => thread.status,
    forget: () => Object.assign(thread, { latest: undefined }),
  };
  Object.assign(backgroundTasksOf(store).logger, { warn: (line) => warnings.push(line) });
});

async function start(renewal, overrides = {}) {
  store.threadRenewal = () => renewal;
  const handler = (_, context) => new Promise((finish) => running.add({ context, finish }));
  const options = { queue: 'pdf', name: 'w', clock, handler, leaseMs: LEASE_MS, graceMs: 0, concurrency: 8 };
  const worker = new Worker({ ...options, store: storeView(store, overrides) }, undefined, clock, () => thread).start();
  onTestFinished(() => Promise.all([worker.close(), clock.advance(3000)]));
  await settled();
  return worker;
}

async function add(count) {
  await new Queue('pdf', { store }).enqueueMany(Array(count).fill({ name: 'render', payload: null }));
  await settled();
}

async function block(ms) {
  clock.stall(ms);
  await clock.advance(0);
}

/** Finishes the running handlers, and returns how many start next. */
async function nextRound() {
  for (const run of running) {
    running.delete(run);
    run.finish();
  }
  await settled();
  return running.size;
}

describe('the thread', () => {
  it('is never due while the event loop turns, whether the worker is idle or not', async () => {
    await start(MODULE);
    for (let second = 0; second < 200; second++) {
      if (second % 37 === 20) await add(1);
      if (second % 37 === 36) await nextRound();
      await clock.advance(1000);
      expect(clock.monotonicMs() - thread.latest.renewedAtMs).toBeLessThan(LEASE_MS / 2);
    }
  });

  it('learns of each lease from its token or from the time of its claim', async () => {
    await start(MODULE);
    const claimedAtMs = clock.monotonicMs();
    await clock.advance(1000);
    await add(8);
    expect(thread.latest.claimingSinceMs).toBe(claimedAtMs);
    await clock.advance(LEASE_MS);
    expect(thread.latest.tokens).toEqual([...running].map(({ context }) => parseToken(context.token)));
    expect(thread.latest.claimingSinceMs).toBe(thread.latest.atMs);
  });

  it('keeps the lease of a finished job until its outcome is stored', async () => {
    await start(MODULE, { ack: () => new Promise(() => {}) });
    await add(1);
    const [{ context }] = running;
    await nextRound();
    await clock.advance(LEASE_MS);
    expect(thread.latest.tokens).toEqual([parseToken(context.token)]);
  });

  it('becomes due if renewals fail', async () => {
    const extend = () => Promise.reject(new StoreFailedError('rejected', 'The connection was closed.'));
    (await start(MODULE, { extend })).on('error', () => {});
    await add(1);
    await clock.advance(LEASE_MS / 2);
    expect(clock.monotonicMs() - thread.latest.renewedAtMs).toBe(LEASE_MS / 2);
  });

  it('becomes due if renewals hang', async () => {
    await start(MODULE, { extend: () => new Promise(() => {}) });
    await add(1);
    await clock.advance(LEASE_MS / 2);
    expect(clock.monotonicMs() - thread.latest.renewedAtMs).toBe(LEASE_MS / 2);
  });

  it('keeps a job running although the store rejects a renewal after the block', async () => {
    expectWarnings('"lease renewal" has failed 3 times in a row: The connection was closed.');
    const extend = () => Promise.reject(new StoreFailedError('rejected', 'The connection was closed.'));
    const worker = await start(MODULE, { extend, health: () => ({ status: 'reopening' }) });
    worker.on('error', () => {});
    await add(1);
    thread.status = { keptUntilMs: clock.monotonicMs() + 3 * LEASE_MS };
    const [{ context }] = running;
    await block(2 * LEASE_MS);
    expect(context.signal.aborted).toBe(false);
    await clock.advance(LEASE_MS);
    expect(context.signal.reason).toMatchObject({ reason: 'leaseLost' });
  });

  it('forgets a closed worker', async () => {
    await (await start(MODULE)).close();
    await clock.advance(LEASE_MS);
    expect(thread.latest).toBeUndefined();
  });

  it('reports options that it cannot receive without quoting them', () => {
    const real = renewalThreadOf({});
    real.report(thread, { module: { ...MODULE, data: { password: () => 'secret' } } });
    expect(real.statusOf(thread).problem).toMatch(/^(?!.*secret).*no function/);
  });
});

describe('after a block that outlasts the lease', () => {
  it('a worker without a thread runs one job, and doubles that while blocks are short', async () => {
    await start({ problem: PROBLEM });
    await add(100);
    await block(LEASE_MS);
    expect(warnings).toEqual([expect.stringMatching(/on pdf ran out.*Pass a URL\..*isolate/)]);
    const counts = [await nextRound()];
    for (const blockMs of [LEASE_MS / 4, 0, 0, 0]) {
      await block(blockMs);
      await clock.advance(LEASE_MS / 3 - (blockMs === 0 ? 0 : 1));
      counts.push(await nextRound());
    }
    expect(counts).toEqual([1, 1, 2, 4, 8]);
  });

  it('a quiet time does not lift the limit', async () => {
    await start({ problem: PROBLEM });
    await add(1);
    await block(LEASE_MS);
    await nextRound();
    await clock.advance(10 * LEASE_MS);
    await add(8);
    expect(running.size).toBe(2);
  });

  it.each([
    ['the thread failed', MODULE, { problem: 'No route.' }, 1],
    ['the thread kept the leases', MODULE, { keptUntilMs: Number.POSITIVE_INFINITY, problem: 'No route.' }, 8],
    ['the thread was frozen too', MODULE, {}, 8],
    ['the store needs no thread', undefined, {}, 8],
  ])('the number of jobs follows from the fact that %s', async (_, renewal, status, count) => {
    await start(renewal);
    await add(20);
    thread.status = status;
    await block(2 * LEASE_MS);
    expect([await nextRound(), warnings.length]).toEqual([count, count === 1 ? 1 : 0]);
  });

  it('nothing changes if the handlers had extended their leases', async () => {
    await start({ problem: PROBLEM });
    await add(20);
    await Promise.all([...running].map(({ context }) => context.extend(3 * LEASE_MS)));
    await block(2 * LEASE_MS);
    expect([await nextRound(), warnings]).toEqual([8, []]);
  });
});
