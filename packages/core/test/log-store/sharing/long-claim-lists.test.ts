import { Worker as Thread } from 'node:worker_threads';
import type { ClaimRequest } from '@holdfast/contract';
import { startWorker } from '@holdfast/core';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { digestOf } from '../../../src/log-store/protocol/claim-message.js';
import { scratchDirectory } from '../thread/scratch-directory.js';
import { CLAIM, EVENTUALLY, JOB, join, Member } from './members.js';
import { RawClient } from './raw-client.js';

const listOf = (first: string) => [first, ...Array.from({ length: 1000 }, (_, index) => `other-${index}`)];
const LONG: ClaimRequest = { ...CLAIM, queues: listOf('mail'), names: listOf('send') };

afterEach(() => {
  vi.restoreAllMocks();
});

describe('a claim with long lists', () => {
  it('sends them to the engine thread once, even if the caller rebuilds them', async () => {
    const store = await join(scratchDirectory(), { shared: false });
    await store.enqueue(Array(5).fill(JOB));
    const post = vi.spyOn(MessagePort.prototype, 'postMessage');
    for (let round = 0; round < 5; round++) {
      expect(await store.claim({ ...CLAIM, queues: listOf('mail'), names: listOf('send') })).toHaveLength(1);
    }
    const hasLists = post.mock.calls.map(([message]) => JSON.stringify(message).includes('other-999'));
    expect(hasLists.filter(Boolean)).toHaveLength(1);
  });

  it('follows changes to an array between claims, but not during one', async () => {
    const store = await join(scratchDirectory());
    const queues = listOf('none');
    const [mail, web] = await store.enqueue([JOB, { ...JOB, queue: 'web' }]);
    expect(await store.claim({ ...CLAIM, queues })).toEqual([]);
    queues[500] = 'web';
    const claim = store.claim({ ...CLAIM, queues, limit: 2 });
    queues.push('mail');
    expect(await claim).toMatchObject([{ id: web?.id }]);
    expect(await store.claim({ ...CLAIM, queues })).toMatchObject([{ id: mail?.id }]);
    queues[3] = '';
    await expect(store.claim({ ...CLAIM, queues })).rejects.toThrow('claim.queues[3]');
  });

  it('works after the engine has restarted', async () => {
    const unref = vi.spyOn(Thread.prototype, 'unref');
    const store = await join(scratchDirectory(), { shared: false });
    await store.claim(LONG);
    await store.enqueue([JOB]);
    await (unref.mock.contexts.at(-1) as Thread).terminate();
    await vi.waitFor(() => expect(store.health()).toMatchObject({ status: 'open', reopened: 1 }), EVENTUALLY);
    expect(await store.claim(LONG)).toHaveLength(1);
    expect((await store.workers())[0]?.queues).toHaveLength(LONG.queues.length);
  });

  it('keeps waiting through a takeover, in the new owner and in a process that reconnects', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const stores = [await join(directory), await join(directory)];
    for (const store of stores) await store.claim(LONG);
    const claims = stores.map((store) => store.claim({ ...LONG, waitMs: 30_000 }));
    for (const store of stores) await store.metrics();
    await owner.kill();
    await stores[0]!.enqueue([JOB, JOB]);
    expect(await Promise.all(claims)).toMatchObject([[{ queue: 'mail' }], [{ queue: 'mail' }]]);
  });

  it.each(['aborted', 'closed'])('returns no jobs if it is %s before it can be repeated', async (how) => {
    const store = await join(scratchDirectory());
    const abort = new AbortController();
    // Withdrawn before it is sent, so the engine never sees the lists.
    const withdrawn = store.claim({ ...LONG, signal: abort.signal });
    abort.abort();
    await withdrawn;
    const second = new AbortController();
    const claim = store.claim({ ...LONG, waitMs: 30_000, signal: second.signal });
    await new Promise((resolve) => process.nextTick(resolve));
    if (how === 'aborted') second.abort();
    else await store.close();
    expect(await claim).toEqual([]);
  });

  it('is rejected by the owner unless the digest is one that this connection sent', async () => {
    const directory = scratchDirectory();
    const owner = await join(directory);
    await owner.claim(LONG);
    const client = await RawClient.greeted(directory);
    const byDigest = { ...CLAIM, queues: digestOf(LONG.queues) };
    expect(await client.call('claim', byDigest)).toMatchObject({ error: { code: 'INVALID_ARGUMENT' } });
    await client.call('claim', LONG);
    await owner.enqueue([JOB]);
    expect(await client.call('claim', byDigest)).toMatchObject({ result: { numbers: expect.any(Float64Array) } });
  });
});

it('a worker passes the same frozen lists to every claim', async () => {
  const store = await join(scratchDirectory());
  const claim = vi.spyOn(store, 'claim');
  await store.enqueue([JOB, JOB]);
  const worker = startWorker({ store, queue: LONG.queues, handlers: { send: () => {} }, concurrency: 1 });
  onTestFinished(() => worker.close());
  await vi.waitFor(() => expect(claim).toHaveBeenCalledTimes(3), EVENTUALLY);
  const lists = new Set(claim.mock.calls.flatMap(([{ queues, names }]) => [queues, names]));
  expect([...lists].map(Object.isFrozen)).toEqual([true, true]);
});
