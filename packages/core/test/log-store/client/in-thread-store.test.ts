import type { JobStore } from '@holdfast/contract';
import { SeededRandom, VirtualClock } from '@holdfast/testing';
import { describe, expect, it } from 'vitest';
import { openInThreadStore } from '../../../src/log-store/open-in-thread-store.js';
import { SimDisk } from '../../sim/sim-disk.js';
import { SimFileSystem } from '../../sim/sim-file-system.js';

/** More queues than one call lists. */
const VERY_MANY = 2500;
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 1000, worker: 'w' };

/** A store over a simulated disk and virtual time, in this thread. */
class InThreadHarness {
  readonly disk = new SimDisk();
  readonly clock = new VirtualClock();
  fileSystem = new SimFileSystem(this.disk, new SeededRandom(1));

  async open(): Promise<JobStore> {
    return this.until(
      openInThreadStore({
        directory: '/data',
        fileSystem: this.fileSystem,
        clock: this.clock,
        random: new SeededRandom(7),
        afterOverdueWork: (call) => queueMicrotask(call),
      }),
    );
  }

  /** Simulates killing the process and starting a new one. */
  async reopen(): Promise<JobStore> {
    this.clock.dropTimers();
    this.disk.kill();
    this.fileSystem = new SimFileSystem(this.disk, new SeededRandom(2));
    return this.open();
  }

  /** Delivers messages and finishes syncs until the promise settles. */
  async until<Value>(promise: Promise<Value>): Promise<Value> {
    let settled = false;
    const mark = () => {
      settled = true;
    };
    promise.then(mark, mark);
    for (let step = 0; step < 1000 && !settled; step++) {
      await new Promise((resolve) => setImmediate(resolve));
      this.fileSystem.finishSyncs();
    }
    if (!settled) throw new Error('The promise did not settle from messages and syncs alone.');
    return promise;
  }
}

describe('the in-thread store', () => {
  it('serves other calls between the chunks of a very long queue list', async () => {
    const harness = new InThreadHarness();
    const store = await harness.open();
    const names = Array.from({ length: VERY_MANY }, (_, number) => `queue-${number}`);
    await harness.until(store.enqueue(names.map((queue) => ({ queue, name: 'send', payload: 'x' }))));
    const results: string[] = [];
    const listed = store.queues().then((queues) => {
      results.push('queues');
      return queues;
    });
    for (const call of ['first', 'second']) {
      await store.claim({ ...CLAIM, queues: ['queue-0'] });
      results.push(call);
    }
    expect((await listed).map(({ name }) => name)).toEqual(names.sort());
    expect(results).toEqual(['first', 'second', 'queues']);
    expect((await listed).every(({ counts, name }) => counts.ready === 1 || name === 'queue-0')).toBe(true);
    const named = await store.queues([...names, 'unknown', ...names]);
    expect(named.map(({ name }) => name)).toEqual(names.sort());
  });

  it('runs a job from enqueue to ack, waiting for the disk only on enqueue', async () => {
    const harness = new InThreadHarness();
    const store = await harness.open();
    const [job] = await harness.until(store.enqueue([{ queue: 'mail', name: 'send', payload: 'x' }]));
    const claimed = await store.claim(CLAIM);
    expect(claimed).toMatchObject([{ id: job!.id, payload: 'x', attempt: 1 }]);
    expect(await store.ack(claimed.map(({ id, token }) => ({ id, token, result: 'done' })))).toEqual(['ok']);
    expect(await store.job(job!.id)).toMatchObject({ state: 'completed', result: 'done' });
    await harness.until(store.close());
  });

  it('does not resolve an enqueue before its sync has finished', async () => {
    const harness = new InThreadHarness();
    const store = await harness.open();
    let resolved = false;
    const enqueued = store.enqueue([{ queue: 'mail', name: 'send', payload: 'x' }]).then(() => {
      resolved = true;
    });
    for (let step = 0; step < 20; step++) await store.queues();
    expect(resolved).toBe(false);
    await harness.until(enqueued);
  });

  it('runs overdue work even when calls keep its timers from firing', async () => {
    const harness = new InThreadHarness();
    const store = await harness.open();
    await harness.until(store.enqueue([{ queue: 'mail', name: 'send', payload: 'x' }]));
    await store.claim(CLAIM);
    harness.clock.stall(2 * CLAIM.leaseMs);
    for (let call = 0; call < 5; call++) await store.queues();
    expect(await store.leaseExpiries()).toHaveLength(1);
  });

  it('expires a lease once the application has responded to a ping', async () => {
    const harness = new InThreadHarness();
    const store = await harness.open();
    const [job] = await harness.until(store.enqueue([{ queue: 'mail', name: 'send', payload: 'x' }]));
    const [leased] = await store.claim(CLAIM);
    harness.clock.advanceNow(999);
    await store.queues();
    expect(await store.leaseExpiries()).toEqual([]);
    harness.clock.advanceNow(1);
    await store.queues();
    await store.queues();
    expect(await store.leaseExpiries()).toMatchObject([{ id: job!.id, lateMs: 0 }]);
    expect(await store.ack([{ id: leased!.id, token: leased!.token }])).toEqual(['stale']);
  });

  it('keeps all confirmed jobs after a kill, and counts the interrupted attempts', async () => {
    const harness = new InThreadHarness();
    const first = await harness.open();
    const jobs = await harness.until(
      first.enqueue(['a', 'b'].map((payload) => ({ queue: 'mail', name: 'send', payload, maxAttempts: 1 }))),
    );
    await first.claim({ ...CLAIM, limit: 1 });
    const store = await harness.reopen();
    expect((await store.storage()).recovery).toMatchObject({ kind: 'unclean', leasesEnded: { retried: 0, dead: 1 } });
    expect(await store.job(jobs[0]!.id)).toMatchObject({ state: 'dead', attempts: 1, payload: 'a' });
    expect(await store.job(jobs[1]!.id)).toMatchObject({ state: 'ready', attempts: 0, payload: 'b' });
  });
});
