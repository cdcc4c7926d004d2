import { StoreClosedError } from '@holdfast/contract';
import type { LogStore } from '@holdfast/core';
import { describe, expect, it, vi } from 'vitest';
import { scratchDirectory } from '../thread/scratch-directory.js';
import { joinThroughRelay } from './lossy-link.js';
import { CLAIM, countsOf, EVENTUALLY, JOB, join, Member } from './members.js';
import { RawClient } from './raw-client.js';

async function expectUnharmed(...stores: LogStore[]): Promise<void> {
  for (const store of stores) {
    await store.enqueue([{ ...JOB, queue: 'check' }]);
    expect(await store.ack(await store.claim({ ...CLAIM, queues: ['check'] }))).toEqual(['ok']);
    expect(store.health()).toEqual({ status: 'open', reopened: 0 });
    expect((await store.storage()).recovery.epoch).toBe(1);
  }
}

async function sharedPair() {
  const directory = scratchDirectory();
  return { directory, owner: await join(directory), other: await join(directory) };
}

describe('a connected process', () => {
  it('that is killed gives its jobs back at once, with an attempt counted, and its waiting claim takes none', async () => {
    const { directory, owner, other } = await sharedPair();
    const killed = await Member.start(directory);
    await owner.enqueue([JOB, JOB]);
    const [lost] = await killed.store.claim(CLAIM);
    const kept = await other.claim(CLAIM);
    void killed.store.claim({ ...CLAIM, waitMs: 60_000 });
    await killed.store.metrics();
    await killed.kill();
    expect(await owner.claim({ ...CLAIM, waitMs: 20_000 })).toMatchObject([{ id: lost?.id, attempt: 2 }]);
    expect((await owner.job(lost!.id))?.attemptLog[0]?.error?.class).toBe('ProcessEnded');
    expect(await other.ack(kept)).toEqual(['ok']);
  });

  it('that closes its store ends only its own calls and leases, without an attempt counted', async () => {
    const { owner, other } = await sharedPair();
    await owner.enqueue([JOB, JOB]);
    const kept = await owner.claim(CLAIM);
    const [released] = await other.claim(CLAIM);
    const waiting = other.claim({ ...CLAIM, queues: ['empty'], waitMs: 60_000 });
    const end = expect(other.waitForEnd!('mail', kept[0]!.id)).rejects.toThrow(StoreClosedError);
    const enqueued = other.enqueue([{ ...JOB, queue: 'last' }]);
    await other.close();
    await end;
    expect([await waiting, await enqueued]).toMatchObject([[], [{ outcome: 'created' }]]);
    expect(await owner.claim(CLAIM)).toMatchObject([{ id: released?.id, attempt: 1 }]);
    expect(await owner.ack(kept)).toEqual(['ok']);
  });

  it('that is frozen loses its leases on time, and is shown as unresponsive', async () => {
    const { directory, owner } = await sharedPair();
    const frozen = await Member.start(directory);
    await owner.enqueue([JOB]);
    const jobs = await frozen.store.claim({ ...CLAIM, leaseMs: 500 });
    frozen.signal('SIGSTOP');
    expect(await owner.claim({ ...CLAIM, waitMs: 20_000 })).toMatchObject([{ id: jobs[0]?.id, attempt: 2 }]);
    const shown = async () => (await owner.storage()).sharing?.processes.find(({ pid }) => pid === frozen.pid);
    await vi.waitFor(async () => expect((await shown())?.unresponsiveMs).toBeGreaterThanOrEqual(1000), EVENTUALLY);
    frozen.signal('SIGCONT');
    expect(await frozen.store.ack(jobs)).toEqual(['stale']);
  });

  it('loses an overdue lease while the owner is blocked, but the owner does not', async () => {
    const directory = scratchDirectory();
    const owner = await join(directory);
    const other = await Member.start(directory);
    await owner.enqueue([JOB, JOB]);
    const [theirs] = await other.store.claim({ ...CLAIM, leaseMs: 300 });
    const ours = await owner.claim({ ...CLAIM, leaseMs: 300 });
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2000);
    const [results, expiries] = await Promise.all([owner.ack(ours), owner.leaseExpiries()]);
    expect(results).toEqual(['ok']);
    expect(expiries).toMatchObject([{ id: theirs?.id }]);
  });

  it('that was disconnected gets an unknown outcome instead of a second enqueue, and then reconnects', async () => {
    const { directory, owner } = await sharedPair();
    const { store, loseResponses, cut } = await joinThroughRelay(directory);
    loseResponses();
    const enqueued = expect(store.enqueue([JOB])).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
    await vi.waitFor(async () => expect(await countsOf(owner)).toMatchObject({ ready: 1 }), EVENTUALLY);
    cut();
    await enqueued;
    expect(await countsOf(store)).toMatchObject({ ready: 1 });
    expect(store.health()).toEqual({ status: 'open', reopened: 1 });
  });

  it('can send the largest valid enqueue, and gets an error for a call that exceeds a frame', async () => {
    const { owner, other } = await sharedPair();
    const payload = '€'.repeat(349_000);
    await other.enqueue(Array(16).fill({ ...JOB, payload }));
    const jobs = await other.claim({ ...CLAIM, limit: 16 });
    expect(jobs.map((job) => job.payload === payload)).toEqual(Array(16).fill(true));
    const error = { class: 'Error', message: 'm'.repeat(8000), stack: 's'.repeat(8000) };
    // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
    const tooLarge = other.fail(Array(5000).fill({ id: jobs[0]!.id, token: jobs[0]!.token, error, then: 'dead' }));
    await expect(tooLarge).rejects.toMatchObject({
      outcome: 'rejected',
      message: expect.stringMatching(/Split it into smaller calls/),
    });
    await expectUnharmed(owner, other);
  });
});

describe('a client that breaks the protocol', () => {
  it.each([
    ['text', Buffer.from('GET / HTTP/1.1\r\n\r\n')],
    ['an empty frame', Buffer.alloc(4)],
    ['an unknown value type', Buffer.from([1, 0, 0, 0, 200])],
    ['a frame of 4 GiB', Buffer.from([255, 255, 255, 255])],
    ['a number instead of a message', Buffer.from([9, 0, 0, 0, 4, 0, 0, 0, 0, 0, 0, 0, 0])],
  ])('is disconnected after it sends %s', async (_what, bytes) => {
    const { directory, owner, other } = await sharedPair();
    for (const client of [new RawClient(directory), await RawClient.greeted(directory)]) {
      client.socket.write(bytes);
      await client.closed;
    }
    await expectUnharmed(owner, other);
  });

  it.each(['launchRockets', 'constructor', '__proto__', 'endTurn'])('gets an error for the call %s', async (method) => {
    const { directory, owner, other } = await sharedPair();
    const client = await RawClient.greeted(directory);
    expect((await client.call(method, [])).error).toMatchObject({
      code: 'INVALID_ARGUMENT',
      message: expect.stringMatching(/Upgrade/),
    });
    expect((await client.call('workers', [])).error).toBeUndefined();
    await expectUnharmed(owner, other);
  });

  it('is served in the highest common version, and rejected if there is none', async () => {
    const { directory } = await sharedPair();
    const [newer, newest] = [new RawClient(directory), new RawClient(directory)];
    newer.hello({ versions: [1, 2], ...{ fieldOfALaterRelease: true } });
    newest.hello({ versions: [2, 3] });
    await newest.closed;
    expect(newest.messages).toMatchObject([
      { kind: 'rejected', error: { message: expect.stringMatching(/version 1 .* version 2 or 3/) } },
    ]);
    await vi.waitFor(
      () => expect(newer.messages[0]).toMatchObject({ greeting: { sharing: { version: 1 } } }),
      EVENTUALLY,
    );
  });

  it("cannot take another process's session", async () => {
    const { directory, owner, other } = await sharedPair();
    for (const { id } of (await owner.storage()).sharing!.processes) {
      const client = new RawClient(directory);
      client.hello({ session: id });
      await client.closed;
      expect(client.messages).toEqual([]);
    }
    await expectUnharmed(owner, other);
  });

  it('gets errors when it floods the owner with waiting calls', { timeout: 120_000 }, async () => {
    const { directory, owner, other } = await sharedPair();
    const client = await RawClient.greeted(directory);
    const queues = Array.from({ length: 100 }, (_, index) => `${index}`.padEnd(100, 'q'));
    client.flood('claim', { ...CLAIM, queues, waitMs: 3_600_000 }, 13_000);
    await expectUnharmed(owner, other);
    // The owner validates over a million queue names before it reaches the limit.
    expect(await client.firstError(90_000)).toMatchObject({
      outcome: 'rejected',
      message: expect.stringMatching(/too many calls in flight/),
    });
    await expectUnharmed(owner, other);
  });

  it('is not served while it does not read, and gets all its results later', async () => {
    const { directory, owner, other } = await sharedPair();
    const [large] = await owner.enqueue([{ ...JOB, payload: 'x'.repeat(1_000_000) }]);
    const client = await RawClient.greeted(directory);
    client.socket.pause();
    client.flood('job', [large!.id], 200);
    const paused = client.call('pause', [{ queue: 'mail', by: { actor: 'raw' } }]);
    await expectUnharmed(owner, other);
    expect((await owner.queues(['mail']))[0]?.paused).toBeUndefined();
    client.socket.resume();
    expect((await paused).error).toBeUndefined();
    expect(client.results.size).toBe(200);
  });

  it('is disconnected when the results of its waiting calls pile up unread', async () => {
    const { directory, owner, other } = await sharedPair();
    await owner.enqueue([JOB]);
    const [job] = await owner.claim(CLAIM);
    const client = await RawClient.greeted(directory);
    client.flood('waitForEnd', [{ queue: 'mail', id: job!.id }], 5000);
    await client.call('workers', []);
    client.socket.pause();
    await owner.ack([{ ...job!, result: 'x'.repeat(250_000) }]);
    await vi.waitFor(async () => expect((await owner.storage()).sharing?.processes).toHaveLength(2), EVENTUALLY);
    await expectUnharmed(owner, other);
  });
});
