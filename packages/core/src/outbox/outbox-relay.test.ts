import type { JobStore } from '@holdfast/contract';
import {
  InvalidArgumentError,
  InvalidJobError,
  StoreFailedError,
  StoreFullError,
  StoreSealedError,
} from '@holdfast/contract';
import { storeView } from '@holdfast/contract/internal';
import { VirtualClock } from '@holdfast/testing';
import { beforeEach, describe, expect, it } from 'vitest';
import { expectWarnings } from '../../test/expect-warnings.js';
import { StoreHarness } from '../../test/store-harness.js';
import { jsonCodec } from '../codecs/json-codec.js';
import { Queue } from '../producer/queue.js';
import { newRow } from './new-row.js';
import type { LockedRow, Outbox, OutboxRow, StoreRows } from './outbox.js';
import { OutboxFailedError, type OutboxRowRejectedError } from './outbox-errors.js';
import { OutboxRelay, type OutboxRelayOptions } from './outbox-relay.js';

/** An in-memory outbox table. */
class MemoryOutbox implements Outbox {
  readonly codec = jsonCodec;
  rows: OutboxRow[] = [];
  readonly refused = new Map<OutboxRow, string>();
  readonly carries: number[] = [];
  retries = 0;
  pending = 0;
  pendingMax = 0;
  renewals = 0;
  lockedId: string | undefined;
  /** Called in each transaction before the read and before the delete. Throw from it to simulate a database error. */
  onStep: (step: 'read' | 'remove') => Promise<void> | void = () => {};

  async carry(rowsMax: number, store: StoreRows): Promise<number | LockedRow> {
    if (this.lockedId !== undefined) return { lockedId: this.lockedId };
    this.pendingMax = Math.max(this.pendingMax, ++this.pending);
    try {
      await this.onStep('read');
      const found = this.rows.filter((row) => !this.refused.has(row)).slice(0, rowsMax);
      const rejections = found.length === 0 ? new Map() : await store(found, async () => void this.renewals++);
      await this.onStep('remove');
      this.rows = this.rows.filter((row) => !found.includes(row) || rejections.has(row));
      for (const [row, { because }] of rejections) this.refused.set(row, because);
      this.carries.push(found.length);
      return found.length;
    } finally {
      this.pending--;
    }
  }

  async retryRefused(): Promise<void> {
    this.retries++;
    this.refused.clear();
  }

  put(...names: string[]): void {
    for (const name of names) this.add({ name });
  }

  add(row: Partial<OutboxRow>): void {
    const requestId = `request-${this.rows.length}`;
    this.rows.push({ requestId, name: 'send', payload: '{}', options: undefined, ...row });
  }
}

/** A promise that the test resolves. */
class Gate {
  open!: () => void;
  readonly opened = new Promise<void>((resolve) => {
    this.open = resolve;
  });
}

let clock: VirtualClock;
let harness: StoreHarness;
let store: JobStore;
let outbox: MemoryOutbox;
let reported: (OutboxFailedError | OutboxRowRejectedError)[];

beforeEach(() => {
  clock = new VirtualClock();
  harness = new StoreHarness(clock);
  store = harness.store;
  outbox = new MemoryOutbox();
  reported = [];
});

function start(options: Partial<OutboxRelayOptions> = {}): OutboxRelay {
  const queue = new Queue('receipts', { store });
  return OutboxRelay.start({ queue, outbox, onError: (error) => void reported.push(error), clock, ...options });
}

const namesStored = async () => (await harness.jobs()).map(({ name }) => name);

describe('OutboxRelay', () => {
  it('relays existing rows in order at startup, until the table is empty', async () => {
    outbox.put('a', 'b', 'c', 'd', 'e');
    const relay = start({ rowsMax: 2 });
    await clock.advance(0);
    expect(await namesStored()).toEqual(['a', 'b', 'c', 'd', 'e']);
    expect([outbox.carries, outbox.rows]).toEqual([[2, 2, 1], []]);
    await relay.close();
    expect(harness.timers).toBe(0);
  });

  it('enqueues a row with its options and request id', async () => {
    const calls: unknown[][] = [];
    const queue = { name: 'receipts', enqueue: async (...call: unknown[]) => void calls.push(call) };
    outbox.add({ requestId: 'r-1', payload: '{"orderId":"o-1"}', options: '{"priority":3,"requestId":"forged"}' });
    const relay = start({ queue });
    await clock.advance(0);
    expect(calls).toEqual([['send', { orderId: 'o-1' }, { priority: 3, requestId: 'r-1' }]]);
    await relay.close();
  });

  it("applies a row's retryForMs, or else the queue's default", async () => {
    const written = [9000, null].map((retryForMs) => newRow(jsonCodec, 'send', {}, { retryForMs })[2]);
    expect(written[0]).toBe('{"retryForMs":9000}');
    for (const options of [...written, '{"retryForMs":7000}', undefined, '{"retryForMs":7}']) outbox.add({ options });
    const queue = new Queue('receipts', { store, defaults: { retryForMs: 5000 } });
    const relay = start({ queue });
    await clock.advance(0);
    const jobs = await Promise.all((await harness.jobs()).map(({ id }) => queue.job(id)));
    expect(jobs.map((job) => job.retryForMs)).toEqual([9000, null, 7000, 5000]);
    expect([...outbox.refused.values()]).toEqual([expect.stringContaining('retryForMs must be')]);
    await relay.close();
  });

  it('reads the row of an earlier release, and takes no other facts from a row', async () => {
    const headers = { 'holdfast-retry-for': '9000', 'holdfast-schedule': '1000 nightly', tenant: 'a' };
    for (const options of [{ headers }, { meta: { codec: 'rich' } }, { levels: 0 }])
      outbox.add({ options: JSON.stringify(options) });
    const relay = start({ queue: new Queue('receipts', { store }) });
    await clock.advance(0);
    const jobs = await Promise.all((await harness.jobs()).map(({ id }) => store.job(id)));
    expect(jobs.map((job) => [job.headers, job.meta])).toEqual([[{ tenant: 'a' }, { retryForMs: 9000 }]]);
    expect([...outbox.refused.values()]).toEqual(['meta', 'levels'].map((name) => expect.stringContaining(name)));
    await relay.close();
  });

  it("enqueues large rows in chunks, to stay within the store's backlog limit", async () => {
    const payload = JSON.stringify('x'.repeat(1_000_000));
    for (let row = 0; row < 40; row++) outbox.add({ name: `${row}`, payload });
    const names: string[] = [];
    let waiting = 0;
    const enqueue = async (name: string) => {
      if (waiting === 20) throw new StoreFailedError('rejected', 'The backlog is too large.');
      waiting++;
      names.push(name);
      await Promise.resolve();
      waiting--;
    };
    const relay = start({ queue: { name: 'receipts', enqueue } });
    await clock.advance(0);
    expect([reported, outbox.carries]).toEqual([[], [40]]);
    expect(names).toEqual(Array.from({ length: 40 }, (_, row) => `${row}`));
    await relay.close();
  });

  it('polls every pollIntervalMs, and once for a burst of wake calls', async () => {
    const relay = start({ pollIntervalMs: 1000 });
    await clock.advance(999);
    expect(outbox.carries).toHaveLength(1);
    await clock.advance(1);
    expect(outbox.carries).toHaveLength(2);
    outbox.put('a');
    for (let call = 0; call < 10; call++) relay.wake();
    await clock.advance(0);
    expect([await namesStored(), outbox.carries]).toEqual([['a'], [0, 0, 1]]);
    await relay.close();
  });

  it('polls again when woken during a poll, and never concurrently', async () => {
    const gate = new Gate();
    outbox.onStep = (step) => (step === 'remove' && outbox.carries.length === 0 ? gate.opened : undefined);
    const relay = start();
    await clock.advance(0);
    for (let call = 0; call < 10; call++) relay.wake();
    outbox.put('late');
    await clock.advance(0);
    expect(await namesStored()).toEqual([]);
    gate.open();
    await clock.advance(0);
    expect([await namesStored(), outbox.carries, outbox.pendingMax]).toEqual([['late'], [0, 1], 1]);
    await relay.close();
  });

  it('reports each outage once, and backs off despite wake calls', async () => {
    expectWarnings(
      '"outbox relay for receipts" has failed 3 times in a row: connect ECONNREFUSED',
      '"outbox relay for receipts" has recovered',
    );
    let tries = 0;
    const broken = () => {
      tries++;
      throw new Error('connect ECONNREFUSED');
    };
    outbox.onStep = broken;
    outbox.put('a');
    const relay = start({ pollIntervalMs: 60_000 });
    await clock.advance(0);
    for (let call = 0; call < 10; call++) {
      relay.wake();
      await clock.advance(9);
    }
    expect(tries).toBe(1);
    await clock.advance(10);
    expect(tries).toBe(2);
    await clock.advance(20_000);
    expect([tries, reported.length]).toEqual([9, 1]);
    expect(reported[0]).toBeInstanceOf(OutboxFailedError);
    expect(reported[0]).toMatchObject({
      code: 'OUTBOX_FAILED',
      queue: 'receipts',
      cause: { message: 'connect ECONNREFUSED' },
    });
    expect(reported[0]?.message).toContain('ECONNREFUSED. The rows are kept');
    outbox.onStep = () => {};
    await clock.advance(5000);
    expect([await namesStored(), outbox.rows]).toEqual([['a'], []]);
    outbox.onStep = broken;
    await clock.advance(60_000);
    expect(reported).toHaveLength(2);
    await relay.close();
  });

  it.each([
    new StoreFailedError('unknown', 'The engine was lost.'),
    new StoreFailedError('rejected', 'It cannot be reached.'),
    new StoreFullError('/data', 0),
    new StoreSealedError('/data'),
  ])('keeps all rows unmarked when the store fails: %s', async (failure) => {
    outbox.put('a', 'b');
    harness.fail('enqueue', failure);
    const relay = start();
    await clock.advance(0);
    expect([outbox.rows.length, outbox.refused.size, reported.length]).toEqual([2, 0, 1]);
    expect(reported[0]?.cause).toBe(failure);
    harness.clear();
    await clock.advance(100);
    expect([outbox.rows.length, (await harness.jobs()).length, reported.length]).toEqual([0, 2, 1]);
    await relay.close();
  });

  it('waits for every enqueue before the transaction ends, also when one has failed', async () => {
    const gate = new Gate();
    const steps: string[] = [];
    const queue = {
      name: 'receipts',
      async enqueue(name: string) {
        if (name === 'bad') throw new StoreFailedError('unknown', 'The engine was lost.');
        await gate.opened;
        steps.push('stored');
      },
    };
    outbox.put('bad', 'slow');
    const relay = start({ queue, onError: () => void steps.push('failed') });
    await clock.advance(0);
    expect(steps).toEqual([]);
    gate.open();
    await clock.advance(0);
    expect(steps).toEqual(['stored', 'failed']);
    await relay.close();
  });

  it('skips rejected rows and reports each once', async () => {
    outbox.add({ requestId: 'big', payload: JSON.stringify('x'.repeat(store.capabilities.payloadBytesMax)) });
    outbox.add({ requestId: 'text', payload: 'no JSON' });
    outbox.add({ requestId: 'option', options: '{"delay":5}' });
    outbox.add({ requestId: 'list', options: '[]' });
    outbox.put('good', 'better');
    const relay = start({ rowsMax: 2 });
    await clock.advance(20_000);
    relay.wake();
    await clock.advance(0);
    expect(await namesStored()).toEqual(['good', 'better']);
    expect(outbox.rows.map(({ requestId }) => requestId)).toEqual(['big', 'text', 'option', 'list']);
    expect(reported.map((error) => 'requestId' in error && error.requestId)).toEqual(['big', 'text', 'option', 'list']);
    expect(reported[0]).toMatchObject({ code: 'OUTBOX_ROW_REFUSED', queue: 'receipts', jobName: 'send' });
    expect(reported[0]?.cause).toBeInstanceOf(InvalidJobError);
    expect([...outbox.refused.values()][0]).toMatch(new RegExp(`payload .*${store.capabilities.payloadBytesMax}`));
    await relay.close();
  });

  it('deletes a row that was already enqueued with other defaults', async () => {
    outbox.put('send');
    outbox.onStep = (step) => {
      if (step === 'remove') throw new Error('connection lost');
    };
    const before = start({ queue: new Queue('receipts', { store, defaults: { maxAttempts: 3 } }) });
    await clock.advance(0);
    await before.close();
    outbox.onStep = () => {};
    reported = [];
    const after = start({ queue: new Queue('receipts', { store, defaults: { maxAttempts: 5 } }) });
    await clock.advance(0);
    expect(reported).toEqual([]);
    expect(outbox.rows).toHaveLength(0);
    expect(await harness.jobs()).toHaveLength(1);
    await after.close();
  });

  it('advises deleting a row whose request id has another fingerprint', async () => {
    await store.enqueue([{ queue: 'receipts', name: 'send', payload: '1', maxAttempts: 3 }], {
      requestId: 'request-0',
    });
    outbox.put('send');
    const relay = start();
    await clock.advance(0);
    expect(reported).toMatchObject([{ code: 'OUTBOX_ROW_REFUSED', requestId: 'request-0' }]);
    expect(reported[0]?.message).toContain('the job is in the queue: delete the row');
    await relay.close();
  });

  it('retries rejected rows at startup and every hour', async () => {
    outbox.add({ payload: 'no JSON' });
    const relay = start();
    await clock.advance(3_500_000);
    expect([outbox.retries, reported.length]).toEqual([1, 1]);
    await clock.advance(200_000);
    expect([outbox.retries, reported.length]).toEqual([2, 2]);
    outbox.rows[0] = { ...outbox.rows[0]!, payload: '{}' };
    await clock.advance(3_600_000);
    expect([outbox.rows.length, (await harness.jobs()).length, reported.length]).toEqual([0, 1, 2]);
    await relay.close();
  });

  it('does not report a rejected row until its mark is committed', async () => {
    outbox.add({ payload: 'no JSON' });
    outbox.onStep = (step) => {
      if (step === 'remove') throw new Error('the connection was lost');
    };
    const relay = start();
    await clock.advance(0);
    outbox.onStep = () => {};
    await clock.advance(100);
    expect(reported.map(({ code }) => code)).toEqual(['OUTBOX_FAILED', 'OUTBOX_ROW_REFUSED']);
    await relay.close();
  });

  it('finishes the current batch on close, and starts no other', async () => {
    const enqueues = harness.hold('enqueue');
    outbox.put('a', 'b', 'c');
    const relay = start({ rowsMax: 2 });
    await clock.advance(0);
    let closed = false;
    const closing = relay.close().then(() => (closed = true));
    await clock.advance(0);
    expect(closed).toBe(false);
    enqueues.release();
    await closing;
    expect([await namesStored(), outbox.rows.map(({ name }) => name), harness.timers]).toEqual([['a', 'b'], ['c'], 0]);
    relay.wake();
    await relay.close();
    await clock.advance(60_000);
    expect(outbox.carries).toEqual([2]);
  });

  it('closes immediately during the backoff after a failure', async () => {
    outbox.onStep = () => {
      throw new Error('down');
    };
    const relay = start();
    await clock.advance(0);
    await relay.close();
    expect(harness.timers).toBe(0);
  });

  it('continues when onError throws', async () => {
    expectWarnings('The listener is broken.');
    outbox.add({ payload: 'no JSON' });
    const relay = start({
      rowsMax: 1,
      onError() {
        throw new Error('The listener is broken.');
      },
    });
    outbox.put('good');
    await clock.advance(0);
    expect(await namesStored()).toEqual(['good']);
    await relay.close();
  });

  it.each([
    ['pollIntervalMs', 0],
    ['pollIntervalMs', Number.NaN],
    ['rowsMax', 0],
    ['rowsMax', 1001],
    ['retryRejectedEveryMs', -1],
    ['lookEveryMs', 1000],
    ['retryRefusedEveryMs', 1000],
    ['onError', undefined],
  ])('rejects %s: %s', (option, value) => {
    expect(() => start({ [option]: value })).toThrow(InvalidArgumentError);
    expect(() => start({ [option]: value })).toThrow(option);
  });
});

describe('the order of a group', () => {
  const NAMES = ['a', 'b', 'c', 'd'];
  const putGroup = (options: object = { group: 'account' }) => {
    for (const name of NAMES) outbox.add({ name, options: JSON.stringify(options) });
  };
  const sleep = (ms: number) => new Promise<void>((resolve) => clock.setTimer(ms, resolve));

  /** A queue whose store awaits `before` for each job. */
  function queueWith(before: (name: string) => unknown, kind = 'memory'): Queue {
    const enqueue: JobStore['enqueue'] = async (jobs, options) => {
      await before(jobs[0]!.name);
      return store.enqueue(jobs, options);
    };
    const view = Object.create(storeView(store, { enqueue }), {
      capabilities: { value: { ...store.capabilities, kind } },
    });
    return new Queue('receipts', { store: view });
  }

  it('is kept although its rows share a sync', async () => {
    const gate = new Gate();
    const sent: string[] = [];
    putGroup();
    const relay = start({ queue: queueWith((name) => sent.push(name) && gate.opened) });
    await clock.advance(0);
    expect(sent).toEqual(NAMES);
    gate.open();
    await relay.close();
    expect(await namesStored()).toEqual(NAMES);
  });

  it('is kept if the schema of an earlier row takes longer', async () => {
    const validate = (value: unknown) => sleep(50).then(() => ({ value }));
    const schemas = { a: { '~standard': { version: 1, vendor: 'test', validate } } } as const;
    putGroup();
    const relay = start({ queue: new Queue('receipts', { store, schemas }) });
    await clock.advance(50);
    expect(await namesStored()).toEqual(NAMES);
    await relay.close();
  });

  it.each([
    ['at once', 'memory', 0],
    ['later, as a database can', 'postgres', 20],
  ])('is kept if the store fails one row %s', async (_, kind, delayMs) => {
    const failures = [new StoreFailedError('rejected', 'The store is overloaded.')];
    const before = async (name: string) => {
      if (name !== 'b' || failures.length === 0) return;
      if (delayMs > 0) await sleep(delayMs);
      throw failures.pop();
    };
    putGroup();
    const relay = start({ queue: queueWith(before, kind) });
    await clock.advance(1000);
    expect([await namesStored(), outbox.rows, reported.length]).toEqual([NAMES, [], 1]);
    await relay.close();
  });

  it('is kept among the other rows if the queue rejects one', async () => {
    putGroup();
    outbox.rows[1] = { ...outbox.rows[1]!, options: '{"group":"account","priority":-1}' };
    const relay = start();
    await clock.advance(0);
    expect([await namesStored(), reported]).toMatchObject([['a', 'c', 'd'], [{ jobName: 'b' }]]);
    await relay.close();
  });

  it.each([{ group: 'account' }, { dedupe: { key: 'price', onConflict: 'replace' } }])(
    'is kept by a custom queue, without delaying other rows: %o',
    async (options) => {
      const stored: string[] = [];
      const enqueue = (name: string) => sleep(name === 'a' ? 50 : 10).then(() => stored.push(name));
      putGroup(options);
      outbox.put('other');
      const relay = start({ queue: { name: 'receipts', enqueue } });
      await clock.advance(100);
      expect(stored).toEqual(['other', ...NAMES]);
      await relay.close();
    },
  );

  it('renews the lock while a slow batch advances, but not while the store hangs', async () => {
    putGroup();
    const relay = start({ queue: queueWith((name) => sleep(name === 'a' ? 60_000 : 10_000), 'postgres') });
    await clock.advance(59_000);
    expect(outbox.renewals).toBe(0);
    await clock.advance(31_000);
    expect([outbox.renewals, outbox.rows]).toEqual([4, []]);
    await relay.close();
  });

  it('makes a relay wait for another, without losing its wake call', async () => {
    const relay = start({ pollIntervalMs: 3_600_000 });
    await clock.advance(0);
    outbox.lockedId = '1';
    outbox.put('a');
    relay.wake();
    await clock.advance(10_000);
    outbox.lockedId = undefined;
    await clock.advance(200);
    expect([await namesStored(), reported]).toEqual([['a'], []]);
    await relay.close();
  });

  it('reports a row that stays locked, but not a busy table', async () => {
    const relay = start();
    for (const lockedId of ['1', '101', '201']) {
      outbox.lockedId = lockedId;
      await clock.advance(120_000 - 400);
    }
    expect(reported).toEqual([]);
    await clock.advance(600);
    expect(reported).toMatchObject([{ message: expect.stringContaining('locked row 201 for more than 120 s') }]);
    await relay.close();
  });
});
