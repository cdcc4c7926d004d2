import 'reflect-metadata';
import { setTimeout as pause } from 'node:timers/promises';
import type { Queue } from '@holdfast/core';
import { getQueueToken, HoldfastModule, Process, Processor } from '@holdfast/nestjs';
import { Test } from '@nestjs/testing';
import { expect, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';

interface SumJobs {
  add: { a: number; b: number };
}

@Processor('sums')
class Sums {
  @Process('add')
  add({ payload: { a, b } }: { readonly payload: SumJobs['add'] }) {
    return a + b;
  }
}

/** Long enough for the worker's first retries to fail. */
const OUTAGE_MS = 1500;

/** Starts a Nest application on the store. */
async function startApp<Transaction>(harness: SqlStoreHarness<Transaction>, url: string) {
  const app = await Test.createTestingModule({
    imports: [HoldfastModule.forRoot({ store: harness.source(url) }), HoldfastModule.registerQueue({ name: 'sums' })],
    providers: [Sums],
  }).compile();
  await app.init();
  return { app, queue: app.get<Queue<SumJobs, Transaction>>(getQueueToken('sums')) };
}

/** @param port The default port, for URLs without one. */
export function exerciseNestModule<Transaction>(databaseTest: DatabaseTest<Transaction>, port: number): void {
  databaseTest('the Nest module enqueues, processes, joins a transaction and survives an outage', async (harness) => {
    const { proxy, url } = await TcpProxy.before(harness.url, port);
    const { app, queue } = await startApp(harness, url);
    try {
      const first = await queue.enqueue('add', { a: 1, b: 2 });
      expect(await queue.waitFor(first.id)).toBe(3);

      const { transaction, commit } = await harness.begin();
      const second = await queue.enqueue('add', { a: 3, b: 4 }, { transaction });
      expect(await queue.job(second.id)).toBeUndefined();
      await commit();
      expect(await queue.waitFor(second.id)).toBe(7);

      // The worker must resume claiming without a restart.
      proxy.down();
      await pause(OUTAGE_MS);
      proxy.up();
      const other = await harness.open();
      const [third] = await other.enqueue([{ queue: 'sums', name: 'add', payload: '{"a":5,"b":6}' }]);
      const stateOf = async () => (await other.job(third?.id ?? ''))?.state;
      await vi.waitFor(async () => expect(await stateOf()).toBe('completed'), { timeout: 20_000, interval: 50 });
    } finally {
      await app.close();
      await proxy.close();
    }
  });
}
