import { type LeasedJob, StoreClosedError } from '@holdfast/contract';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it } from 'vitest';
import type { ClaimedJob } from '../../../src/log-store/engine/engine-calls.js';
import { formatToken, makeToken } from '../../../src/log-store/identity.js';
import { ClientHarness } from './client-harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 1000, waitMs: 5000, worker: 'w' };

function leaseRef(number: number) {
  return { id: `abcde-${number}`, token: formatToken(makeToken(1, number)) };
}

function claimedJob(number: number): ClaimedJob {
  const backoff = { kind: 'fixed', baseMs: 1, maxMs: 1, jitter: 'none' } as const;
  const shape = { queue: 'mail', name: 'send', priority: 0, maxAttempts: 5, backoff };
  return {
    id: number,
    token: makeToken(1, number),
    shape,
    payload: 'x',
    attempt: 1,
    enqueuedAtMs: 1,
    extras: undefined,
  };
}

describe('calls of one turn', () => {
  it('may outnumber the arguments that a function accepts', async () => {
    const store = await new ClientHarness().open();
    const results = await Promise.all(Array.from({ length: 150_000 }, () => store.job('abcde-1')));
    expect(results).toHaveLength(150_000);
  });

  it('are merged per kind, with lease calls first, and each get their own result', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const results = await Promise.all([
      store.queues(),
      store.enqueue([JOB, { ...JOB, delayMs: 5 }]),
      store.ack([leaseRef(1)]),
      store.enqueue([JOB]),
      store.extend([{ ...leaseRef(2), leaseMs: 500 }]),
      store.ack([{ id: 'other-1', token: 'x' }, leaseRef(3)]),
    ]);
    expect(harness.engine.calls).toEqual(['extend 1', 'ack 3', 'enqueue 3', 'queues']);
    expect(results).toEqual([
      [],
      [
        { id: 'abcde-1', state: 'ready', outcome: 'created' },
        { id: 'abcde-2', state: 'scheduled', outcome: 'created' },
      ],
      ['ok'],
      [{ id: 'abcde-3', state: 'ready', outcome: 'created' }],
      ['ok'],
      ['missing', 'ok'],
    ]);
  });

  it('keep an enqueue with a request id separate and in order', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const results = await Promise.all([
      store.enqueue([JOB]),
      store.enqueue([JOB, JOB], { requestId: 'one' }),
      store.enqueue([JOB], {}),
      store.enqueue([JOB]),
    ]);
    expect(harness.engine.calls).toEqual(['enqueue 5 as one']);
    expect(results.flat().map(({ id }) => id)).toEqual(['abcde-1', 'abcde-2', 'abcde-3', 'abcde-4', 'abcde-5']);
  });

  it('return results for the original jobs even if the caller modifies its array', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const lists = [
      [JOB, JOB],
      [JOB, JOB],
    ];
    const calls = [store.enqueue(lists[0]!, { requestId: 'one' }), store.enqueue(lists[1]!)];
    lists[0]!.length = 0;
    lists[1]!.push(JOB);
    expect((await Promise.all(calls)).map(({ length }) => length)).toEqual([2, 2]);
  });

  it('are merged across chained promise callbacks', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const layered = async (layers: number): Promise<unknown> => {
      if (layers > 0) return layered(layers - 1);
      return store.enqueue([JOB]);
    };
    await Promise.all(Array.from({ length: 100 }, (_, index) => Promise.resolve().then(() => layered(index % 5))));
    expect(harness.engine.calls).toEqual(['enqueue 100']);
  });

  it.for([
    { when: 'they take longer to encode than a sync', syncMs: 0.5, bytes: 20_000, batches: [4, 4, 2] },
    { when: 'they take longer to encode than a slower sync', syncMs: 2.5, bytes: 20_000, batches: [7, 3] },
    { when: 'the burst is long', syncMs: 0.5, bytes: 20_000, batches: [4, 4, 8, 16, 8] },
    { when: 'the disk is slow', syncMs: 5, bytes: 20_000, batches: [10] },
    { when: 'they are small', syncMs: 0.5, bytes: 200, batches: [10] },
    { when: 'the engine does not report its syncs', syncMs: undefined, bytes: 20_000, batches: [10] },
  ])('are sent in batches of $batches jobs if $when', async ({ syncMs, bytes, batches }) => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.engine.latestSyncMs = syncMs;
    await store.enqueue([JOB]);
    harness.clock.leap(1000);
    const calls = Array.from({ length: batches.reduce((sum, jobs) => sum + jobs) }, () => {
      harness.clock.leap(1);
      return store.enqueue([{ ...JOB, payload: 'p'.repeat(bytes) }]);
    });
    const ids = calls.map((_, index) => `abcde-${(index + 2).toString(36)}`);
    expect((await Promise.all(calls)).map(([job]) => job.id)).toEqual(ids);
    expect(harness.engine.calls.slice(1)).toEqual(batches.map((jobs) => `enqueue ${jobs}`));
  });

  it('do not reach the engine if they are empty', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    expect(await Promise.all([store.enqueue([]), store.ack([]), store.release([])])).toEqual([[], [], []]);
    expect(harness.engine.calls).toEqual([]);
  });

  it('are unaffected when one of them is rejected', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const [good, bad, also] = await Promise.allSettled([
      store.enqueue([{ ...JOB, payload: 'a' }]),
      store.enqueue([
        { ...JOB, payload: 'b' },
        { ...JOB, name: '' },
      ]),
      store.enqueue([{ ...JOB, payload: 'c' }]),
    ]);
    expect([good?.status, bad?.status, also?.status]).toEqual(['fulfilled', 'rejected', 'fulfilled']);
    expect(harness.engine.enqueued.map(({ payload }) => payload)).toEqual(['a', 'c']);
  });
});

describe('claim', () => {
  it('returns the leased jobs', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const claim = store.claim(CLAIM);
    await settled();
    harness.engine.claims[0]!(undefined, [claimedJob(7)]);
    const expected: LeasedJob = {
      ...leaseRef(7),
      queue: 'mail',
      name: 'send',
      payload: 'x',
      priority: 0,
      attempt: 1,
      maxAttempts: 5,
      enqueuedAtMs: 1,
      leaseMs: 1000,
    };
    expect(await claim).toEqual([expected]);
  });

  it('ends when its signal aborts', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const abort = new AbortController();
    const claim = store.claim({ ...CLAIM, signal: abort.signal });
    await settled();
    abort.abort();
    expect(await claim).toEqual([]);
    expect(harness.engine.calls).toEqual(['claim 10', 'cancel']);
  });

  it('is not sent if its signal is already aborted', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    expect(await store.claim({ ...CLAIM, signal: AbortSignal.abort() })).toEqual([]);
    expect(harness.engine.calls).toEqual([]);
  });

  it('releases jobs that were leased before the abort arrived', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const abort = new AbortController();
    const claim = store.claim({ ...CLAIM, signal: abort.signal });
    await settled();
    harness.engine.claims[0]!(undefined, [claimedJob(7), claimedJob(8)]);
    abort.abort();
    expect(await claim).toEqual([]);
    expect(harness.engine.calls).toContain('release 2');
  });
});

describe('the pong', () => {
  it('follows earlier calls, and only then do leases expire', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.hooks.onLeasesDue();
    harness.hooks.onLeasesDue();
    await settled();
    expect(harness.whenCaughtUp).toHaveLength(1);
    expect(harness.engine.calls).toEqual([]);
    void store.extend([{ ...leaseRef(1), leaseMs: 500 }]);
    harness.whenCaughtUp.pop()!();
    await settled();
    expect(harness.engine.calls).toEqual(['extend 1', 'expire']);
  });

  it('has its delay reported as applicationStallMsMax', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.hooks.onLeasesDue();
    await harness.clock.advance(3000);
    expect((await store.metrics()).applicationStallMsMax).toBe(3000);
    harness.whenCaughtUp.pop()!();
    await harness.clock.advance(9000);
    expect((await store.metrics()).applicationStallMsMax).toBe(3000);
  });

  it('follows the extension of leases that this thread received late', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const claim = store.claim(CLAIM);
    await settled();
    harness.engine.claims[0]!(undefined, [claimedJob(7)]);
    harness.hooks.onLeasesDue();
    harness.clock.leap(1500);
    expect(await claim).toHaveLength(1);
    harness.whenCaughtUp.pop()!();
    await settled();
    expect(harness.engine.calls.slice(-2)).toEqual(['extend 1', 'expire']);
  });
});

describe('close', () => {
  it('lets earlier calls finish, releases leases, and runs only once', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const claim = store.claim(CLAIM);
    await settled();

    const enqueued = store.enqueue([JOB]);
    await Promise.all([store.close(), store.close()]);
    expect(await enqueued).toHaveLength(1);
    expect(await claim).toEqual([]);
    expect(harness.engine.calls).toEqual(['claim 10', 'enqueue 1', 'release leases', 'close']);
    expect(store.health()).toMatchObject({ status: 'closed' });
  });

  it('rejects later calls', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const closing = store.close();
    await expect(store.enqueue([JOB])).rejects.toBeInstanceOf(StoreClosedError);
    await expect(store.claim(CLAIM)).rejects.toBeInstanceOf(StoreClosedError);
    await expect(store.queues()).rejects.toBeInstanceOf(StoreClosedError);
    await closing;
    await expect(store.ack([leaseRef(1)])).rejects.toBeInstanceOf(StoreClosedError);
    await store.close();
  });

  it('times out if the engine does not close', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.engine.close = () => {};
    const closing = expect(store.close()).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
    await harness.clock.advance(30_000);
    await closing;
    expect(store.health().status).toBe('closed');
    expect(harness.clock.timers).toBe(0);
  });
});

describe('operator actions', () => {
  it('are validated, sent to the engine, and return string ids', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const by = { actor: 'olga' };
    const ids = { ids: ['abcde-1'] };
    await Promise.all([store.cancel(ids, by), store.remove(ids, by), store.runNow(ids, by)]);
    await store.reprioritise(ids, 7, by);
    await store.transfer?.(ids, 'bulk', by);
    expect(await store.clone('abcde-1', by, { payload: '{}' })).toEqual({
      id: 'abcde-z',
      state: 'ready',
      outcome: 'created',
    });
    expect(await store.clone('abcde-1', by, { payload: 'unknown' })).toBeUndefined();
    expect(await store.pause('mail', by, { forMs: 4.5 })).toEqual({ sinceMs: 1, actor: 'olga' });
    expect(await store.resume('mail', by)).toBe(false);
    expect(harness.engine.calls).toEqual([
      'cancel',
      'remove',
      'runNow',
      'reprioritise 7',
      'transfer bulk',
      'clone abcde-1 {}',
      'clone abcde-1 unknown',
      'pause mail 5',
      'resume mail',
    ]);
    await expect(store.reprioritise(ids, -1, by)).rejects.toThrow(/^priority must be .* received -1/);
    await expect(store.transfer?.(ids, '', by)).rejects.toThrow(/^queue must be/);
    await expect(store.pause('mail', by, { forMs: 0 })).rejects.toThrow(/^pause\.forMs must be .* received 0/);
    await expect(store.clone('abcde-1', by, { payload: '\ud800' })).rejects.toThrow(/^clone\.payload/);
    await expect(store.cancel(ids, { actor: '' })).rejects.toThrow(/^by\.actor/);
  });
});
