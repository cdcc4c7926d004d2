import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RequestMismatchError, type RetentionOptions } from '@holdfast/contract';
import { type LogStore, openLogStore } from '@holdfast/core';
import { expect, it, onTestFinished, vi } from 'vitest';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };

function scratchDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'holdfast-request-ids-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

async function open(retention: RetentionOptions = {}, directory = scratchDirectory()): Promise<LogStore> {
  const store = await openLogStore({ directory, retention });
  onTestFinished(() => store.close());
  return store;
}

it('recognizes a request after 120,000 others and a restart', { timeout: 60_000 }, async () => {
  const directory = scratchDirectory();
  const store = await open({}, directory);
  const first = await store.enqueue([JOB], { requestId: 'first' });
  await Promise.all(Array.from({ length: 120_000 }, (_, index) => store.enqueue([JOB], { requestId: `r${index}` })));
  expect(await store.enqueue([JOB], { requestId: 'first' })).toEqual(first);
  await store.close();
  expect(await (await open({}, directory)).enqueue([JOB], { requestId: 'first' })).toEqual(first);
});

it('does not create the queue of a rejected request', async () => {
  const store = await open();
  await store.enqueue([JOB], { requestId: 'one' });
  await expect(store.enqueue([{ ...JOB, queue: 'sms' }], { requestId: 'one' })).rejects.toThrow(RequestMismatchError);
  expect((await store.queues()).map(({ name }) => name)).toEqual(['mail']);
});

it('warns once about ids that are dropped early, and counts all of them', async () => {
  const store = await open({ requestIds: { count: 2 } });
  const warnings: string[] = [];
  store.onWarning((message) => warnings.push(message));
  for (const requestId of ['a', 'b']) await store.enqueue([JOB], { requestId });
  expect([warnings, (await store.metrics()).droppedRequestIds]).toEqual([[], undefined]);
  for (const requestId of ['c', 'd', 'e']) await store.enqueue([JOB], { requestId });
  expect(warnings).toEqual([expect.stringMatching(/maximum of 2\..*Raise retention\.requestIds\.count/)]);
  expect((await store.metrics()).droppedRequestIds).toMatchObject({ total: 3, bounds: { count: 2 } });
});

it('emits a process warning if nobody listens', async () => {
  const warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warned.mockRestore());
  const store = await open({ requestIds: { count: 1 } });
  for (const requestId of ['a', 'b']) await store.enqueue([JOB], { requestId });
  expect(warned.mock.calls).toMatchObject([[expect.any(String), { code: 'REQUEST_IDS_DROPPED' }]]);
});
