import { pbkdf2 } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import type { JobStore, LeasedJob } from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { openLogStore, startWorker } from '@holdfast/core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { scratchDirectory } from './scratch-directory.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 1, leaseMs: 1000, worker: 'w' };

async function openStore(): Promise<JobStore> {
  const store = await openLogStore({ directory: scratchDirectory() });
  onTestFinished(() => store.close());
  return store;
}

/** Simulates a CPU-bound handler: no timers or messages are processed on this thread. */
function blockThisThread(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}

async function untilPonged(store: JobStore): Promise<void> {
  while (((await store.metrics()).applicationStallMsMax ?? 0) < 1000) await delay(5);
}

function ref({ id, token }: LeasedJob) {
  return { id, token };
}

describe('an application whose event loop is blocked', () => {
  it('keeps its leases, so an ack three lease durations late succeeds', async () => {
    const store = await openStore();
    await store.enqueue([JOB]);
    const [job] = await store.claim(CLAIM);
    blockThisThread(3000);
    expect(await store.ack([ref(job!)])).toEqual(['ok']);
    expect(await store.leaseExpiries()).toEqual([]);
    expect((await store.metrics()).applicationStallMsMax).toBeGreaterThan(1500);
  });

  it('keeps a job beyond the ten leases after which other processes lose theirs', async () => {
    const store = await openStore();
    const worker = startWorker({ store, queue: 'mail', leaseMs: 200, handler: () => blockThisThread(15 * 200) });
    onTestFinished(() => worker.close());
    await store.enqueue([JOB]);
    await vi.waitFor(async () => expect(await store.queues()).toMatchObject([{ counts: { completed: 1 } }]));
    expect(await store.leaseExpiries()).toEqual([]);
  });

  it('runs its overdue extension timers before its leases are checked', async () => {
    const store = await openStore();
    await store.enqueue([JOB]);
    const [job] = await store.claim(CLAIM);
    const timer = setInterval(() => void store.extend([{ ...ref(job!), leaseMs: 1000 }]), 333);
    onTestFinished(() => clearInterval(timer));
    blockThisThread(3000);
    // A store result may arrive in the blocked turn, before the timers run.
    await vi.waitFor(async () => expect((await store.leases(1))[0]?.extensions).toBeGreaterThanOrEqual(1));
    await untilPonged(store);
    expect(await store.leaseExpiries()).toEqual([]);
    expect((await store.leases(1))[0]?.id).toBe(job!.id);
  });

  it('gets the full lease of a job that arrived while it was blocked', async () => {
    const store = await openStore();
    const claim = store.claim({ ...CLAIM, waitMs: 60_000 });
    void store.enqueue([JOB]);
    await new Promise((resolve) => process.nextTick(resolve));
    blockThisThread(3000);
    const [job] = await claim;
    await untilPonged(store);
    expect(await store.leaseExpiries()).toEqual([]);
    expect(await store.ack([ref(job!)])).toEqual(['ok']);
  });

  it('keeps a lease whose extension was in flight when it blocked', async () => {
    const store = await openStore();
    let extensions = 0;
    let finish = () => {};
    const finished = new Promise<void>((resolve) => {
      finish = resolve;
    });
    const worker = startWorker({
      // Block after the extension is sent but before its result arrives, so that the next extension is overdue too.
      store: storeView(store, {
        extend(items) {
          if (++extensions === 1) setImmediate(() => blockThisThread(3000));
          return store.extend(items);
        },
      }),
      queue: 'mail',
      leaseMs: 1000,
      handler: () => finished,
    });
    await store.enqueue([JOB]);
    while (extensions < 2) await delay(5);
    expect(await store.leaseExpiries()).toEqual([]);
    finish();
    await worker.close();
  });

  it('loses leases that it fails to extend while responsive', async () => {
    const store = await openStore();
    await store.enqueue([JOB]);
    const [job] = await store.claim(CLAIM);
    while ((await store.leaseExpiries()).length === 0) await delay(20);
    // biome-ignore lint/suspicious/noThenProperty: the contract's word; never awaited
    expect(await store.leaseExpiries()).toMatchObject([{ id: job!.id, worker: 'w', then: 'scheduled' }]);
    expect(await store.ack([ref(job!)])).toEqual(['stale']);
  });
});

describe('an application whose thread pool is full', () => {
  it('still commits', async () => {
    const store = await openStore();
    let hashing = 4;
    const hashes = Array.from(
      { length: hashing },
      () =>
        new Promise<void>((resolve, reject) => {
          pbkdf2('secret', 'salt', 2_000_000, 64, 'sha512', (error) => {
            hashing--;
            if (error === null) resolve();
            else reject(error);
          });
        }),
    );
    const startedMs = performance.now();
    for (let index = 0; index < 20; index++) expect(await store.enqueue([JOB])).toHaveLength(1);
    const eachMs = (performance.now() - startedMs) / 20;
    expect(hashing).toBe(4);
    console.log(`enqueue while four hashes fill the pool: ${eachMs.toFixed(2)} ms each`);
    await Promise.all(hashes);
  });
});
