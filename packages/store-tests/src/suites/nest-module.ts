import 'reflect-metadata';
import { setTimeout as pause } from 'node:timers/promises';
import type { FlowContext, Flows, Queue } from '@holdfast/core';
import { getFlowsToken, getQueueToken, HoldfastModule, Process, Processor } from '@holdfast/nestjs';
import { Test } from '@nestjs/testing';
import { expect, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { DatabaseTest, SqlStoreHarness } from './harness.js';

interface SumJobs {
  add: { a: number; b: number };
  double: null;
}

@Processor('sums')
class Sums {
  @Process('add')
  add({ payload: { a, b } }: { readonly payload: SumJobs['add'] }) {
    return a + b;
  }

  @Process('double')
  async double(_job: unknown, context: FlowContext) {
    const { sum } = await context.dependencies<{ sum: number }>();
    return sum.state === 'completed' ? 2 * (sum.result ?? 0) : undefined;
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

  databaseTest('the Nest module runs a flow of a transaction only if that commits', flowInTransaction);
}

async function flowInTransaction<Transaction>(harness: SqlStoreHarness<Transaction>): Promise<void> {
  const { app, queue } = await startApp(harness, harness.url);
  try {
    const flows = app.get<Flows<Transaction>>(getFlowsToken());
    const drafts = { sum: queue.draft('add', { a: 1, b: 2 }), double: queue.draft('double', null, { after: ['sum'] }) };

    const undone = await harness.begin();
    await flows.enqueue(drafts, { requestId: 'order', transaction: undone.transaction });
    await undone.rollback();

    const kept = await harness.begin();
    const { id, jobs } = await flows.enqueue(drafts, { requestId: 'order', transaction: kept.transaction });
    expect([(await flows.list()).flows, await queue.job(jobs.sum)]).toEqual([[], undefined]);
    await kept.commit();

    expect(await queue.waitFor(jobs.double)).toBe(6);
    expect((await flows.list()).flows).toMatchObject([{ id }]);
    expect(await queue.counts()).toMatchObject({ scheduled: 0, ready: 0, completed: 2 });
  } finally {
    await app.close();
  }
}
