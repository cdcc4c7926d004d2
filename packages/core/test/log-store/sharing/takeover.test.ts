import { existsSync } from 'node:fs';
import { join as joinPath } from 'node:path';
import type { StoreEvent } from '@holdfast/contract';
import { describe, expect, it, vi } from 'vitest';
import { scratchDirectory } from '../thread/scratch-directory.js';
import { joinThroughRelay } from './lossy-link.js';
import { BY, CLAIM, countsOf, EVENTUALLY, JOB, join, Member, ownerPid } from './members.js';

const ERROR = { class: 'Error', message: 'no luck' };

describe.each([
  ['is killed', 'crashed', (owner: Member) => owner.kill()],
  ['closes its store', 'closed', (owner: Member) => owner.store.close()],
] as const)('when the owner %s', (_how, cause, endOwner) => {
  it('the leases of the others continue, and only its own jobs come back', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const survivors = [await join(directory), await join(directory)];
    const [own] = await owner.store.enqueue([JOB, { ...JOB, maxAttempts: 1 }, { ...JOB, maxAttempts: 1 }]);
    await owner.store.claim(CLAIM);
    const leased = [await survivors[0]!.claim(CLAIM), await survivors[1]!.claim(CLAIM)];
    await endOwner(owner);
    const again = await survivors[0]!.claim({ ...CLAIM, limit: 10, waitMs: 20_000 });
    expect(again).toMatchObject([{ id: own?.id, attempt: cause === 'crashed' ? 2 : 1 }]);
    for (const [index, store] of survivors.entries()) {
      expect(await store.ack(leased[index]!)).toEqual(['ok']);
      expect(store.health()).toEqual({ status: 'open', reopened: 0 });
    }
    const { sharing } = await survivors[1]!.storage();
    expect(sharing?.takeovers).toMatchObject([{ from: { pid: owner.pid }, to: { pid: process.pid }, cause }]);
  });

  it('waiting claims, waits for a job and event streams continue', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const store = await join(directory);
    const [delayed] = await store.enqueue([{ ...JOB, delayMs: 3_600_000 }]);
    const events: StoreEvent[] = [];
    const reading = (async () => {
      for await (const event of store.events({ kinds: ['completed'] })) {
        if (events.push(event) > 0 && event.kind === 'completed') return;
      }
    })();
    const claim = store.claim({ ...CLAIM, waitMs: 30_000 });
    const end = store.waitForEnd!('mail', delayed!.id);
    await store.metrics();
    await endOwner(owner);
    await vi.waitFor(() => expect(events).toMatchObject([{ kind: 'gap' }]), EVENTUALLY);
    await store.runNow({ ids: [delayed!.id] }, BY);
    const [job] = await claim;
    await store.ack([{ ...job!, result: 'done' }]);
    expect(await end).toEqual({ state: 'completed', result: 'done' });
    await reading;
    expect(events).toMatchObject([{ kind: 'gap' }, { kind: 'completed', id: delayed?.id }]);
  });

  it('writes whose responses were lost return their original results and are not applied twice', async () => {
    const directory = scratchDirectory();
    const options = { retention: { completed: { count: 0 } } };
    const owner = await Member.start(directory, options);
    const { store, loseResponses } = await joinThroughRelay(directory, options);
    const [, , , , spare] = await store.enqueue(Array(5).fill(JOB));
    const [acked, failed, released, noted] = await store.claim({ ...CLAIM, limit: 4 });
    await store.pause('other', BY);
    loseResponses();
    const keyed = { ...JOB, queue: 'new', dedupe: { key: 'k' } };
    const calls = Promise.all([
      store.enqueue([{ ...JOB, queue: 'new', delayMs: 3_600_000 }, keyed, keyed]),
      store.enqueue([{ ...JOB, queue: 'new' }], { requestId: 'r' }),
      store.ack([acked!]),
      // biome-ignore lint/suspicious/noThenProperty: a field of FailItem, never awaited
      store.fail([{ ...failed!, error: ERROR, then: 'dead' }]),
      store.release([released!]),
      store.note([{ ...noted!, lines: [{ atMs: 1, text: 'once' }] }]),
      store.clone(spare!.id, BY),
      store.cancel({ ids: [spare!.id] }, BY),
      store.resume('other', BY),
    ]);
    await vi.waitFor(async () => expect((await owner.store.queues(['other']))[0]?.paused).toBeUndefined(), EVENTUALLY);
    await vi.waitFor(async () => expect(await countsOf(owner.store)).toMatchObject({ ready: 2 }), EVENTUALLY);
    await endOwner(owner);
    const [batch, single, ...others] = await calls;
    expect(batch).toMatchObject([
      { state: 'scheduled' },
      { outcome: 'created' },
      { outcome: 'duplicate', id: batch[1]?.id },
    ]);
    expect(await store.job(single[0]!.id)).toMatchObject({ queue: 'new' });
    expect(others).toMatchObject([['ok'], ['ok'], ['ok'], ['ok'], { outcome: 'created' }, { done: 1 }, true]);
    expect(await countsOf(store, 'new')).toMatchObject({ scheduled: 1, ready: 2 });
    expect(await countsOf(store)).toMatchObject({ ready: 2, leased: 1, dead: 1, cancelled: 1 });
    expect(JSON.stringify(await store.job(noted!.id)).match(/once/g)).toHaveLength(1);
  });

  it('a commit whose response was lost returns its original result and is not applied twice', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const { store, loseResponses } = await joinThroughRelay(directory);
    loseResponses();
    const committed = store.commit({
      writes: [{ namespace: 'app', key: 'a', value: '1', ifVersion: null, jobs: [JOB] }],
    });
    await vi.waitFor(async () => expect(await countsOf(owner.store)).toMatchObject({ ready: 1 }), EVENTUALLY);
    await endOwner(owner);
    const { version, jobIds } = (await store.entries({ namespace: 'app', keys: ['a'] })).entries[0]!;
    expect(await committed).toEqual({ outcome: 'committed', written: [{ version, jobIds }] });
    expect(await countsOf(store)).toMatchObject({ ready: 1 });
  });

  it('listeners for entries are called for commits whose notices were lost, and for later ones', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const { store, loseResponses } = await joinThroughRelay(directory);
    const other = await join(directory);
    const listener = vi.fn();
    const change = { writes: [{ namespace: 'app', key: 'a', value: '1' }] };
    store.onEntriesChanged('app', listener);
    await other.commit(change);
    await vi.waitFor(() => expect(listener).toHaveBeenCalledTimes(1), EVENTUALLY);
    loseResponses();
    await other.commit(change);
    await endOwner(owner);
    await vi.waitFor(() => expect(listener).toHaveBeenCalledTimes(2), EVENTUALLY);
    await other.commit(change);
    await vi.waitFor(() => expect(listener).toHaveBeenCalledTimes(3), EVENTUALLY);
  });

  it('a claim whose response was lost costs no attempt', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const { store, loseResponses } = await joinThroughRelay(directory);
    await store.enqueue([{ ...JOB, maxAttempts: 1 }]);
    loseResponses();
    const claim = store.claim(CLAIM);
    await vi.waitFor(async () => expect(await countsOf(owner.store)).toMatchObject({ leased: 1 }), EVENTUALLY);
    await endOwner(owner);
    const jobs = await claim;
    expect(jobs).toMatchObject([{ attempt: 1 }]);
    expect(await store.ack(jobs)).toEqual(['ok']);
  });
});

describe('a takeover', () => {
  it('finds receipts and leases after compaction has deleted their segment', async () => {
    const directory = scratchDirectory();
    const options = { segmentBytes: 64 * 1024, retention: { completed: { count: 0 } } };
    const owner = await Member.start(directory, options);
    const { store, loseResponses } = await joinThroughRelay(directory, options);
    await store.enqueue([{ ...JOB, maxAttempts: 1 }]);
    const leased = await store.claim(CLAIM);
    await store.metrics();
    loseResponses();
    const enqueued = store.enqueue([JOB]);
    await vi.waitFor(async () => expect(await countsOf(owner.store)).toMatchObject({ ready: 1 }), EVENTUALLY);
    const [{ number: last }] = (await owner.store.storage()).segments.slice(-1) as unknown as [{ number: number }];
    while (existsSync(joinPath(directory, `${String(last).padStart(10, '0')}.segment`))) {
      await owner.store.enqueue([{ ...JOB, queue: 'filler', payload: 'x'.repeat(70_000) }]);
      await owner.store.ack(await owner.store.claim({ ...CLAIM, queues: ['filler'] }));
    }
    await owner.kill();
    expect(await store.job((await enqueued)[0]!.id)).toMatchObject({ state: 'ready' });
    expect(await countsOf(store)).toMatchObject({ ready: 1, leased: 1 });
    expect(await store.ack(leased)).toEqual(['ok']);
  });

  it('keeps the lease of a process that sleeps through two changes of owner', async () => {
    const directory = scratchDirectory();
    const first = await Member.start(directory);
    const sleeper = await Member.start(directory);
    await first.store.enqueue([{ ...JOB, maxAttempts: 1 }]);
    const leased = await sleeper.store.claim(CLAIM);
    sleeper.signal('SIGSTOP');
    await first.kill();
    await (await Member.start(directory)).kill();
    const third = await join(directory);
    sleeper.signal('SIGCONT');
    expect(await sleeper.store.ack(leased)).toEqual(['ok']);
    expect(await ownerPid(third)).toBe(process.pid);
  });

  it('fails the jobs of a process that dies before it reconnects, and expires those of one that stays frozen', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const [dying, frozen] = await Promise.all([Member.start(directory), Member.start(directory)]);
    const [ofDying, ofFrozen] = await owner.store.enqueue(Array(2).fill({ ...JOB, maxAttempts: 1 }));
    await dying.store.claim(CLAIM);
    await frozen.store.extend([{ ...(await frozen.store.claim({ ...CLAIM, leaseMs: 1000 }))[0]!, leaseMs: 60_000 }]);
    for (const member of [dying, frozen]) member.signal('SIGSTOP');
    await owner.kill();
    const store = await join(directory);
    await dying.kill();
    expect(await store.waitForEnd!('mail', ofDying!.id)).toMatchObject({ lastError: { class: 'ProcessEnded' } });
    expect(await store.waitForEnd!('mail', ofFrozen!.id)).toMatchObject({ lastError: { class: 'LeaseExpired' } });
  });

  it('lists earlier takeovers, newest first', async () => {
    const directory = scratchDirectory();
    const first = await Member.start(directory);
    const second = await Member.start(directory);
    await first.store.close();
    await second.store.metrics();
    const store = await join(directory);
    await second.kill();
    expect((await store.storage()).sharing?.takeovers).toMatchObject([
      { from: { pid: second.pid }, to: { pid: process.pid }, cause: 'crashed' },
      { from: { pid: first.pid }, to: { pid: second.pid }, cause: 'closed' },
    ]);
  });

  it('completes a backlog that is larger than the window of calls in flight, in order', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const store = await join(directory);
    const calls = Array.from({ length: 5000 }, (_, index) => store.enqueue([JOB], { requestId: `r${index}` }));
    await calls[100];
    await owner.kill();
    const numbers = (await Promise.all(calls)).map(([job]) => Number.parseInt(job!.id.split('-')[1]!, 36));
    expect(numbers).toEqual(numbers.toSorted((one, other) => one - other));
    expect(await countsOf(store)).toMatchObject({ ready: 5000 });
  });

  it('does not repeat a snapshot that was in flight', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const { store, loseResponses } = await joinThroughRelay(directory);
    loseResponses();
    const snapshot = store.snapshot(joinPath(scratchDirectory(), 'backup'));
    const rejected = expect(snapshot).rejects.toMatchObject({
      outcome: 'unknown',
      message: expect.stringMatching(/during the snapshot/),
    });
    await owner.store.metrics();
    await owner.kill();
    await rejected;
  });
});

describe('a frozen owner', () => {
  it('is reported and never replaced, and costs the others no lease', async () => {
    const directory = scratchDirectory();
    const owner = await Member.start(directory);
    const [store, leaving] = [await join(directory), await join(directory)];
    await store.enqueue([{ ...JOB, maxAttempts: 1 }]);
    const [job] = await store.claim({ ...CLAIM, leaseMs: 2000 });
    owner.signal('SIGSTOP');
    const extended = store.extend([{ ...job!, leaseMs: 60_000 }]);
    await expect(leaving.close()).rejects.toThrow(`its owner, process ${owner.pid}, did not respond`);
    const detail = expect.stringContaining(`Process ${owner.pid} `);
    await vi.waitFor(() => expect(store.health()).toEqual({ status: 'failed', detail, reopened: 0 }), EVENTUALLY);
    const enqueued = store.enqueue([JOB]);
    owner.signal('SIGCONT');
    expect(await extended).toEqual(['ok']);
    expect(await enqueued).toHaveLength(1);
    expect(store.health()).toEqual({ status: 'open', reopened: 0 });
    expect(await ownerPid(store)).toBe(owner.pid);
  });
});
