import {
  LogCorruptError,
  StoreFailedError,
  type StoreHealth,
  StoreLockedError,
  StoreOpenError,
} from '@holdfast/contract';
import { settled } from '@holdfast/testing';
import { describe, expect, it } from 'vitest';
import { ClientHarness } from './client-harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

/** Opens a store whose engine has reported a failure, but whose thread lingers until `vanish` is called. */
async function failAndLinger() {
  const rig = new ClientHarness();
  let vanish = () => {};
  rig.lingerUntil = new Promise((resolve) => {
    vanish = resolve;
  });
  const store = await rig.open();
  rig.hooks.onFatal(new StoreFailedError('unknown', 'write failed with EIO.'));
  await settled();
  return { rig, store, vanish };
}

describe('an engine that cannot be opened', () => {
  it.each([
    new StoreLockedError('/data/queue', 4711),
    new LogCorruptError('0000000001.segment', 512, 'its CRC is wrong'),
    new StoreOpenError('/data/queue', 'it is a file'),
  ])('rejects the open with the same $name', async (error) => {
    const rig = new ClientHarness();
    rig.openErrors.push(error);
    await expect(rig.open()).rejects.toMatchObject({ ...error, message: error.message });
    expect(rig.clock.timers).toBe(0);
  });

  it('times out with an error that names openTimeoutMs', async () => {
    const rig = new ClientHarness();
    rig.mute = true;
    const opening = expect(rig.open()).rejects.toThrow(/openTimeoutMs/);
    await rig.clock.advance(60_000);
    await opening;
    expect(rig.clock.timers).toBe(0);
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
    const rig = new ClientHarness();
    const store = await rig.open();
    const healths: StoreHealth[] = [];
    store.onHealthChange((health) => healths.push(health));
    for (const full of ['7 bytes are left.', undefined]) {
      rig.engine.full = full;
      rig.hooks.onFullChange?.();
      await settled();
    }
    expect(healths).toEqual([
      { status: 'full', detail: '7 bytes are left.', reopened: 0 },
      { status: 'open', reopened: 0 },
    ]);
    await store.close();
  });

  it('still receives calls and closes gracefully', async () => {
    const rig = new ClientHarness();
    rig.fullWhenOpened = '7 bytes are left.';
    const store = await rig.open();
    await settled();
    expect(store.health()).toEqual({ status: 'full', detail: '7 bytes are left.', reopened: 0 });
    expect(await store.enqueue([JOB])).toHaveLength(1);
    await store.close();
    expect(rig.engine.told).toContain('close');
  });

  it('is no longer full after a reopen with free space', async () => {
    const rig = new ClientHarness();
    rig.fullWhenOpened = '7 bytes are left.';
    const store = await rig.open();
    rig.fullWhenOpened = undefined;
    rig.killEngine();
    await settled();
    expect(store.health().status).toBe('failed');
    await rig.clock.advance(100);
    expect(store.health()).toEqual({ status: 'open', reopened: 1 });
    await store.close();
  });
});

describe('an engine that is lost', () => {
  it('settles every call, including those waiting when the store is closed', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    rig.engine.holding = true;
    const sent = endOf(store.enqueue([JOB]));
    await settled();
    rig.killEngine();
    await settled();
    expect(sent.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
    const waiting = [endOf(store.enqueue([JOB])), endOf(store.queues())];
    await settled();
    await store.close();
    await settled();
    for (const { error } of waiting) expect(error).toMatchObject({ code: 'STORE_CLOSED' });
  });

  it('is reopened with the previous store tag', async () => {
    const rig = new ClientHarness();
    await rig.open();
    expect(rig.previousStoreTags).toEqual([undefined]);
    rig.killEngine();
    await settled();
    await rig.clock.advance(100);
    expect(rig.previousStoreTags).toEqual([undefined, rig.engine.storeTag]);
  });

  it('fails writes in flight as unknown, and is reopened', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    const healths: StoreHealth[] = [];
    store.onHealthChange((health) => healths.push(health));
    rig.engine.holding = true;
    const enqueued = expect(store.enqueue([JOB])).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
    await settled();
    rig.killEngine();
    await enqueued;
    expect(store.health()).toMatchObject({
      status: 'failed',
      reopened: 0,
      detail: expect.stringContaining('reopening'),
    });
    const later = store.enqueue([JOB]);
    await rig.clock.advance(100);
    expect(await later).toHaveLength(1);
    expect(store.health()).toEqual({ status: 'open', reopened: 1 });
    expect(healths.map(({ status }) => status)).toEqual(['failed', 'open']);
    await store.close();
    expect(rig.clock.timers).toBe(0);
  });

  it('fails its pending calls as soon as it reports a failure', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    rig.engine.onEnqueue = () => rig.hooks.onFatal(new StoreFailedError('unknown', 'fdatasync failed with EIO.'));
    await expect(store.enqueue([JOB])).rejects.toThrow('fdatasync failed with EIO.');
    expect(store.health().detail).toMatch(/^fdatasync failed with EIO\. The store is reopening/);
    await rig.clock.advance(100);
    expect(await store.enqueue([JOB])).toHaveLength(1);
  });

  it('counts as failed while its thread hangs, and is reopened only after the thread exits', async () => {
    const { rig, store, vanish } = await failAndLinger();
    expect(store.health()).toMatchObject({ status: 'failed', detail: expect.stringContaining('EIO') });
    const waiting = endOf(store.enqueue([JOB]));
    await rig.clock.advance(10_000);
    expect(waiting.error).toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
    expect(rig.engines).toHaveLength(1);
    vanish();
    await settled();
    await rig.clock.advance(100);
    expect(store.health()).toEqual({ status: 'open', reopened: 1 });
  });

  it('delays close until its thread has exited and the lock is free', async () => {
    const { rig, store, vanish } = await failAndLinger();
    const closing = store.close();
    await settled();
    expect(store.health().status).toBe('failed');
    vanish();
    await closing;
    await rig.clock.advance(60_000);
    expect(rig.engines).toHaveLength(1);
  });

  it('is restarted when a write throws an internal error', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    rig.engine.onEnqueue = () => {
      throw new TypeError('x is not a function');
    };
    await expect(store.enqueue([JOB])).rejects.toThrow('x is not a function');
    await rig.clock.advance(100);
    expect(rig.engines).toHaveLength(2);
    expect(store.health().status).toBe('open');
  });

  it('is not caused by a failing query, which fails only its caller', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    await expect(store.storage()).rejects.toThrow('this fake keeps nothing');
    expect(await store.queues()).toEqual([]);
    expect(rig.engines).toHaveLength(1);
  });

  it('is reopened with backoff, while calls wait ten seconds and are then rejected', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    rig.openErrors.push(...Array.from({ length: 9 }, () => new StoreOpenError('/data/queue', 'no such device')));
    rig.killEngine();
    await settled();
    let outcome: unknown;
    store.enqueue([JOB]).catch((error: unknown) => {
      outcome = error;
    });
    await rig.clock.advance(9999);
    expect(outcome).toBeUndefined();
    await rig.clock.advance(1);
    expect(outcome).toMatchObject({
      code: 'STORE_FAILED',
      outcome: 'rejected',
      message: expect.stringContaining('no such device'),
    });
    await expect(store.enqueue([JOB])).rejects.toMatchObject({ outcome: 'rejected' });
    await rig.clock.advance(60_000);
    expect(store.health()).toEqual({ status: 'open', reopened: 1 });
    expect(await store.enqueue([JOB])).toHaveLength(1);
  });

  it('stays failed when its log is corrupt', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    rig.openErrors.push(new LogCorruptError('0000000001.segment', 512, 'its CRC is wrong'));
    rig.killEngine();
    await settled();
    const ending = endOf(store.enqueue([JOB]));
    await rig.clock.advance(100);
    expect(ending.error).toMatchObject({ outcome: 'rejected' });
    await rig.clock.advance(100_000);
    expect(rig.engines).toHaveLength(1);
    expect(store.health()).toMatchObject({ status: 'failed', detail: expect.stringContaining('byte 512') });
    await store.close();
    expect(store.health().status).toBe('closed');
    expect(rig.clock.timers).toBe(0);
  });

  it('does not resend a claim that was aborted meanwhile', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    rig.killEngine();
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
    await rig.clock.advance(100);
    expect(rig.engine.told).toEqual([]);
  });

  it('during close rejects the close and leaves no timer', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    rig.engine.close = () => rig.killEngine();
    await expect(store.close()).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'unknown' });
    expect(store.health().status).toBe('closed');
    expect(rig.clock.timers).toBe(0);
  });

  it('just before close rejects the close', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    rig.hooks.onFatal(new StoreFailedError('unknown', 'fdatasync failed with EIO.'));
    const closing = endOf(store.close());
    await settled();
    expect(closing.error).toMatchObject({ code: 'STORE_FAILED', detail: 'fdatasync failed with EIO.' });
    expect(store.health().status).toBe('closed');
    expect(rig.clock.timers).toBe(0);
  });

  it('is not reopened if a health listener closes the store', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    store.onHealthChange(() => void store.close());
    rig.killEngine();
    await settled();
    await rig.clock.advance(60_000);
    expect(rig.engines).toHaveLength(1);
  });

  it('can be closed while it is reopening', async () => {
    const rig = new ClientHarness();
    const store = await rig.open();
    rig.killEngine();
    await settled();
    const waiting = expect(store.enqueue([JOB])).rejects.toMatchObject({ code: 'STORE_CLOSED' });
    await store.close();
    await waiting;
    await rig.clock.advance(60_000);
    expect(rig.engines).toHaveLength(1);
    expect(rig.clock.timers).toBe(0);
  });
});
