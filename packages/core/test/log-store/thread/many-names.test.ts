import type { NewJob } from '@holdfast/contract';
import { type LogStore, type LogStoreOptions, openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { expectWarnings } from '../../expect-warnings.js';
import { Child } from './child-process.js';
import { scratchDirectory } from './scratch-directory.js';

async function open(options: Partial<LogStoreOptions> = {}): Promise<LogStore> {
  const store = await openLogStore({ directory: scratchDirectory(), diskReserveBytes: 0, ...options });
  onTestFinished(() => store.close());
  return store;
}

function warningsOf(store: LogStore): string[] {
  const warnings: string[] = [];
  store.onWarning((message) => warnings.push(message));
  return warnings;
}

function orders(from: number, count: number, queue = 'receipts'): NewJob[] {
  return Array.from({ length: count }, (_, index) => ({ queue, name: `order-${from + index}`, payload: '{}' }));
}

it('fills and reopens a log with 40,000 names in a heap of 48 MB', { timeout: 60_000 }, async () => {
  vi.stubEnv('NODE_OPTIONS', '--max-old-space-size=48');
  onTestFinished(() => void vi.unstubAllEnvs());
  const child = new Child('fill-with-names.mjs', scratchDirectory(), '40000');
  expect([await child.ended, child.lines]).toEqual([0, ['warned', '40000']]);
});

it('warns once about a queue with thousands of names', async () => {
  const store = await open();
  const warnings = warningsOf(store);
  await store.enqueue([...orders(0, 4900), ...orders(0, 200, 'other')]);
  expect(warnings).toEqual([]);
  await store.enqueue(orders(4900, 200));
  await store.enqueue(orders(200, 5000, 'other'));
  expect(warnings).toEqual([
    expect.stringMatching(/"receipts" have at least 5000 different names, such as "order-\d+", .* into the payload/),
  ]);
});

it('does not warn about names whose jobs are gone', async () => {
  const store = await open({ retention: { completed: { count: 0 } } });
  const warnings = warningsOf(store);
  for (let from = 0; from < 6000; from += 1000) {
    await store.enqueue(orders(from, 1000));
    const jobs = await store.claim({ queues: ['receipts'], worker: 'worker', limit: 1000, leaseMs: 60_000 });
    await store.ack(jobs.map(({ id, token }) => ({ id, token })));
  }
  expect((await store.metrics()).totals.enqueued).toBe(6000);
  expect(warnings).toEqual([]);
});

it('counts the names from before a restart, and warns every process that shares the log once', async () => {
  expectWarnings('different names');
  const options = { directory: scratchDirectory(), shared: true };
  const first = await open(options);
  await first.enqueue(orders(0, 5100));
  await first.close();
  const [owner, peer] = [await open(options), await open(options)];
  const warnings = [warningsOf(owner), warningsOf(peer)];
  await peer.commit({ writes: [{ namespace: 'shop', key: 'last', value: '', jobs: orders(5100, 1) }] });
  await expect.poll(() => warnings.map(({ length }) => length)).toEqual([1, 1]);
  await owner.close();
  await peer.enqueue(orders(5101, 1));
  expect(warnings[1]).toHaveLength(1);
});
