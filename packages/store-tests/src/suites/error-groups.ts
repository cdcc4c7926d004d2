import type { JobStore } from '@holdfast/contract';
import { Operator } from '@holdfast/core/internal/operator';
import { expect, onTestFinished } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { SqlStoreHarness } from './harness.js';

const GROUPS = 60;
const letters = (number: number): string => `${number}`.replace(/\d/g, (digit) => 'ghijklmnop'[Number(digit)]!);

/** Adds a dead job for each number, with an error of its own. */
async function addGroups(store: JobStore, from: number, length: number): Promise<void> {
  await store.enqueue(Array.from({ length }, () => ({ queue: 'mail', name: 'send', payload: '{}' })));
  const jobs = await store.claim({ queues: ['mail'], limit: length, leaseMs: 600_000, worker: 'one' });
  const errorOf = (index: number) => ({ class: 'Error', message: `No ${letters(from + index)}.` });
  // biome-ignore lint/suspicious/noThenProperty: `then` is a field of FailItem.
  await store.fail(jobs.map(({ id, token }, index) => ({ id, token, error: errorOf(index), then: 'dead' })));
}

export async function expectBoundedGroupReads(harness: SqlStoreHarness<unknown>, port: number): Promise<void> {
  const { proxy, url } = await TcpProxy.before(harness.url, port);
  onTestFinished(() => proxy.close());
  const writer = await harness.open();
  const store = await harness.open({ connectionString: url });
  const largestResponse = async (total: number): Promise<number> => {
    const { errors } = new Operator({ store, warn: expect.unreachable }).views;
    proxy.largestResponse = 0;
    expect(await errors.recent(0, 50)).toMatchObject({ groups: { length: 50 }, total });
    expect((await errors.list({}, { limit: 50 }))?.total.value).toBe(total);
    const { groups } = await store.deadGroups({ text: 'no HI.' }, { limit: 50 });
    expect(await errors.label(groups[0]!.fingerprint)).toBe('Error: No hi.');
    return proxy.largestResponse;
  };
  await addGroups(writer, 0, GROUPS);
  const bytes = await largestResponse(GROUPS);
  await addGroups(writer, GROUPS, 9 * GROUPS);
  expect(await largestResponse(10 * GROUPS)).toBeLessThan(2 * bytes);
}
