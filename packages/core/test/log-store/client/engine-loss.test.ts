import {
  LogCorruptError,
  StoreFailedError,
  type StoreHealth,
  StoreLockedError,
  StoreOpenError,
} from '@holdfast/contract';
import { settled } from '@holdfast/testing/internal';
import { describe, expect, it } from 'vitest';
import { ClientHarness } from './client-harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

/** Opens a store whose engine has reported a failure, but whose thread lingers until `vanish` is called. */
async function failAndLinger() {
  const harness = new ClientHarness();
  let exit = () => {};
  harness.lingerUntil = new Promise((resolve) => {
    exit = resolve;
  });
  const store = await harness.open();
  harness.hooks.onFatal(new StoreFailedError('unknown', 'write failed with EIO.'));
  await settled();
  return { harness, store, vanish: exit };
}

describe('an engine that cannot be opened', () => {
  it.each([
    new StoreLockedError('/data/queue', 4711),
    new LogCorruptError('0000000001.segment', 512, 'its CRC is wrong'),
    new StoreOpenError('/data/queue', 'it is a file'),
  ])('rejects the open with the same $name', async (error) => {
    const harness = new ClientHarness();
    harness.openErrors.push(error);
    await expect(harness.open()).rejects.toMatchObject({ ...error, message: error.message });
    expect(harness.clock.timers).toBe(0);
  });

  it('times out with an error that names openTimeoutMs', async () => {
    const harness = new ClientHarness();
    harness.mute = true;
    const opening = expect(harness.open()).rejects.toThrow(/openTimeoutMs/);
    await harness.clock.advance(60_000);
    await opening;
    expect(harness.clock.timers).toBe(0);
  });
});

/** Records how a promise settles. Neither field is set while it is pending. */
function endOf<Value>(promise: Promise<Value>): { value?: Value; error?: unknown } {
  const end: { value?: Value; error?: unknown } = {};
  promise.then(
    (value) => Object.assign(end, { value }),
    (error: unknown) => Object.assign(end, { error }),
  );
  return end;
}
describe('an engine whose disk is full', () => {
  it('changes the health to full and back without a reopen', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const healths: StoreHealth[] = [];
    store.onHealthChange((health) => healths.push(health));
    for (const full of ['7 bytes are left.', undefined]) {
      harness.engine.full = full;
      harness.hooks.onFullChange?.();
      await settled();
    }
    expect(healths).toEqual([
      { status: 'full', detail: '7 bytes are left.', reopened: 0 },
      { status: 'open', reopened: 0 },
    ]);
    await store.close();
  });

  it('still receives calls and closes gracefully', async () => {
    const harness = new ClientHarness();
    harness.fullWhenOpened = '7 bytes are left.';
    const store = await harness.open();
    await settled();
    expect(store.health()).toEqual({ status: 'full', detail: '7 bytes are left.', reopened: 0 });
    expect(await store.enqueue([JOB])).toHaveLength(1);
    await store.close();
    expect(harness.engine.calls).toContain('close');
  });

  it('is no longer full after a reopen with free space', async () => {
    const harness = new ClientHarness();
    harness.fullWhenOpened = '7 bytes are left.';
    const store = await harness.open();
    harness.fullWhenOpened = undefined;
    harness.killEngine();
    await settled();
    expect(store.health().status).toBe('failed');
    await harness.clock.advance(100);
    expect(store.health()).toEqual({ status: 'open', reopened: 1 });
    await store.close();
  });
});

describe('an engine that is lost', () => {
  it('settles every call, including those waiting when the store is closed', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.engine.holding = true;
    const sent = endOf(store.enqueue([JOB]));
    await settled();
    harness.killEngine();
    await settled();
    expect(sent.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
    const waiting = [endOf(store.enqueue([JOB])), endOf(store.queues())];
    await settled();
    await store.close();
    await settled();
    for (const { error } of waiting) expect(error).toMatchObject({ code: 'STORE_CLOSED' });
  });

  it('is reopened with the previous store tag', async () => {
    const harness = new ClientHarness();
    await harness.open();
    expect(harness.previousStoreTags).toEqual([undefined]);
    harness.killEngine();
    await settled();
    await harness.clock.advance(100);
    expect(harness.previousStoreTags).toEqual([undefined, harness.engine.storeTag]);
  });

  it('fails writes in flight as unknown, and is reopened', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    const healths: StoreHealth[] = [];
    store.onHealthChange((health) => healths.push(health));
    harness.engine.holding = true;
    const enqueued = expect(store.enqueue([JOB])).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
    await settled();
    harness.killEngine();
    await enqueued;
    expect(store.health()).toMatchObject({
      status: 'failed',
      reopened: 0,
      detail: expect.stringContaining('reopening'),
    });
    const later = store.enqueue([JOB]);
    await harness.clock.advance(100);
    expect(await later).toHaveLength(1);
    expect(store.health()).toEqual({ status: 'open', reopened: 1 });
    expect(healths.map(({ status }) => status)).toEqual(['failed', 'open']);
    await store.close();
    expect(harness.clock.timers).toBe(0);
  });

  it('fails its pending calls as soon as it reports a failure', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.engine.onEnqueue = () =>
      harness.hooks.onFatal(new StoreFailedError('unknown', 'fdatasync failed with EIO.'));
    await expect(store.enqueue([JOB])).rejects.toThrow('fdatasync failed with EIO.');
    expect(store.health().detail).toMatch(/^fdatasync failed with EIO\. The store is reopening/);
    await harness.clock.advance(100);
    expect(await store.enqueue([JOB])).toHaveLength(1);
  });

  it('counts as failed while its thread hangs, and is reopened only after the thread exits', async () => {
    const { harness, store, vanish: exit } = await failAndLinger();
    expect(store.health()).toMatchObject({ status: 'failed', detail: expect.stringContaining('EIO') });
    const waiting = endOf(store.enqueue([JOB]));
    await harness.clock.advance(10_000);
    expect(waiting.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
    expect(harness.engines).toHaveLength(1);
    exit();
    await settled();
    await harness.clock.advance(100);
    expect(store.health()).toEqual({ status: 'open', reopened: 1 });
  });

  it('delays close until its thread has exited and the lock is free', async () => {
    const { harness, store, vanish: exit } = await failAndLinger();
    const closing = store.close();
    await settled();
    expect(store.health().status).toBe('failed');
    exit();
    await closing;
    await harness.clock.advance(60_000);
    expect(harness.engines).toHaveLength(1);
  });

  it('is restarted when a write throws an internal error', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.engine.onEnqueue = () => {
      throw new TypeError('x is not a function');
    };
    await expect(store.enqueue([JOB])).rejects.toThrow('x is not a function');
    await harness.clock.advance(100);
    expect(harness.engines).toHaveLength(2);
    expect(store.health().status).toBe('open');
  });

  it('is not caused by a failing query, which fails only its caller', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    await expect(store.storage()).rejects.toThrow('this fake keeps nothing');
    expect(await store.queues()).toEqual([]);
    expect(harness.engines).toHaveLength(1);
  });

  it('is reopened with backoff, while calls wait ten seconds and are then rejected', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.openErrors.push(...Array.from({ length: 9 }, () => new StoreOpenError('/data/queue', 'no such device')));
    harness.killEngine();
    await settled();
    let outcome: unknown;
    store.enqueue([JOB]).catch((error: unknown) => {
      outcome = error;
    });
    await harness.clock.advance(9999);
    expect(outcome).toBeUndefined();
    await harness.clock.advance(1);
    expect(outcome).toMatchObject({
      code: 'STORE_FAILED',
      outcome: 'rejected',
      message: expect.stringContaining('no such device'),
    });
    await expect(store.enqueue([JOB])).rejects.toMatchObject({ outcome: 'rejected' });
    await harness.clock.advance(60_000);
    expect(store.health()).toEqual({ status: 'open', reopened: 1 });
    expect(await store.enqueue([JOB])).toHaveLength(1);
  });

  it('stays failed when its log is corrupt', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.openErrors.push(new LogCorruptError('0000000001.segment', 512, 'its CRC is wrong'));
    harness.killEngine();
    await settled();
    const ending = endOf(store.enqueue([JOB]));
    await harness.clock.advance(100);
    expect(ending.error).toMatchObject({ outcome: 'rejected' });
    await harness.clock.advance(100_000);
    expect(harness.engines).toHaveLength(1);
    expect(store.health()).toMatchObject({ status: 'failed', detail: expect.stringContaining('byte 512') });
    await store.close();
    expect(store.health().status).toBe('closed');
    expect(harness.clock.timers).toBe(0);
  });

  it('does not resend a claim that was aborted meanwhile', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.killEngine();
    await settled();
    const abort = new AbortController();
    const claim = store.claim({
      queues: ['mail'],
      limit: 1,
      leaseMs: 1000,
      waitMs: 5000,
      worker: 'w',
      signal: abort.signal,
    });
    await settled();
    abort.abort();
    expect(await claim).toEqual([]);
    await harness.clock.advance(100);
    expect(harness.engine.calls).toEqual([]);
  });

  it('during close rejects the close and leaves no timer', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.engine.close = () => harness.killEngine();
    await expect(store.close()).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
    expect(store.health().status).toBe('closed');
    expect(harness.clock.timers).toBe(0);
  });

  it('just before close rejects the close', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.hooks.onFatal(new StoreFailedError('unknown', 'fdatasync failed with EIO.'));
    const closing = endOf(store.close());
    await settled();
    expect(closing.error).toMatchObject({ code: 'STORE_FAILED', detail: 'fdatasync failed with EIO.' });
    expect(store.health().status).toBe('closed');
    expect(harness.clock.timers).toBe(0);
  });

  it('is not reopened if a health listener closes the store', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    store.onHealthChange(() => void store.close());
    harness.killEngine();
    await settled();
    await harness.clock.advance(60_000);
    expect(harness.engines).toHaveLength(1);
  });

  it('can be closed while it is reopening', async () => {
    const harness = new ClientHarness();
    const store = await harness.open();
    harness.killEngine();
    await settled();
    const waiting = expect(store.enqueue([JOB])).rejects.toMatchObject({ code: 'STORE_CLOSED' });
    await store.close();
    await waiting;
    await harness.clock.advance(60_000);
    expect(harness.engines).toHaveLength(1);
    expect(harness.clock.timers).toBe(0);
  });
});
