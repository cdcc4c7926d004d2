import 'reflect-metadata';
import { hostname } from 'node:os';
import type { AttentionResponse } from '@holdfast/contract';
import { publishedFailures } from '@holdfast/contract/internal';
import { expect, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import { startServer } from './dashboard.js';
import type { SqlStoreHarness } from './harness.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' };
const WITHIN = { timeout: 15_000, interval: 50 };

interface BackgroundSuite<Harness> {
  /** The default port, for URLs without one. */
  readonly port: number;
  /** Makes every deletion from the table fail with the message "no deletes", until the result is called. */
  blockDeletes(harness: Harness, table: string): Promise<() => Promise<unknown>>;
}

/** Starts a server each time, because a server reuses the result of a slow check. */
async function overviewItems(harness: SqlStoreHarness<unknown>): Promise<AttentionResponse['items']> {
  const server = await startServer(harness);
  return (await server.get<AttentionResponse>('attention').finally(server.close)).items;
}

export function exerciseBackgroundFailures<Harness extends SqlStoreHarness<unknown>>(
  databaseTest: (name: string, test: (harness: Harness) => Promise<void>) => void,
  { port, blockDeletes }: BackgroundSuite<Harness>,
): void {
  databaseTest('a failing stage of maintenance is reported everywhere and stops no other stage', async (harness) => {
    const store = await harness.open({ sweepMs: 20, retention: { completed: { count: 0 } } });
    const logger = { log: vi.fn(), error: vi.fn() };
    store.backgroundTasks.logger = logger;
    await expect.poll(() => harness.leaders(), WITHIN).toBe(1);
    const unblock = await blockDeletes(harness, 'scheduled');
    try {
      await store.enqueue([{ ...JOB, delayMs: 100 }, JOB]);
      const failure = { task: 'release of delayed jobs', message: expect.stringContaining('no deletes') };
      const processes = [`${hostname()}:${process.pid}`];
      await expect.poll(() => publishedFailures(store), WITHIN).toHaveLength(1);
      expect(await overviewItems(harness)).toMatchObject([{ kind: 'failingTask', failure, processes }]);
      expect(store.health()).toMatchObject({ status: 'open', failingTasks: [failure] });

      const { id, token } = (await store.claim(CLAIM))[0]!;
      await store.ack([{ id, token }]);
      await expect.poll(() => store.job(id), WITHIN).toBeUndefined();

      await unblock();
      await expect.poll(() => publishedFailures(store), WITHIN).toEqual([]);
      expect(await overviewItems(harness)).toEqual([]);
      expect(store.health()).toEqual({ status: 'open', reopened: 0 });
      expect(logger.error.mock.calls).toEqual([[expect.stringContaining('no deletes')]]);
      expect(logger.log.mock.calls).toEqual([[expect.stringContaining('has recovered')]]);
    } finally {
      await unblock();
    }
  });

  databaseTest('an idle store without a session logs an outage once and notices its end', async (harness) => {
    const { proxy, url } = await TcpProxy.before(harness.url, port);
    try {
      const store = await harness.open({ connectionString: url, session: false, sweepMs: 60_000 });
      const logger = { log: vi.fn(), error: vi.fn() };
      store.backgroundTasks.logger = logger;
      proxy.down();
      await expect(store.queues()).rejects.toThrow();
      await expect
        .poll(() => logger.error.mock.calls, WITHIN)
        .toEqual([[expect.stringContaining('database connection')]]);
      proxy.up();
      await expect.poll(() => store.health().status, WITHIN).toBe('open');
      expect(logger.log).toHaveBeenCalledOnce();
      await store.close();
    } finally {
      await proxy.close();
    }
  });
}
