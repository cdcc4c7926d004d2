import 'reflect-metadata';
import { setImmediate } from 'node:timers/promises';
import { StoreOpenError } from '@holdfast/contract';
import { HoldfastModule } from '@holdfast/nestjs';
import { Test } from '@nestjs/testing';
import { expect, onTestFinished, vi } from 'vitest';
import { TcpProxy } from '../network/tcp-proxy.js';
import type { DatabaseTest } from './harness.js';

/**
 * @param databaseTest must set a `waitForDatabaseMs` that outlasts the test
 * @param port The default port, for URLs without one.
 */
export function exerciseLateDatabase<Transaction>(databaseTest: DatabaseTest<Transaction>, port: number): void {
  databaseTest('a Nest application waits for its database, and says so in its log', async (harness) => {
    const { proxy, url } = await TcpProxy.before(harness.url, port);
    onTestFinished(() => proxy.close());
    proxy.down();
    const logger = { log: vi.fn(), error: vi.fn(), warn: vi.fn((_message: string) => proxy.up()) };
    const imports = [HoldfastModule.forRoot({ store: harness.source(url) })];
    const app = await Test.createTestingModule({ imports }).setLogger(logger).compile();
    await app.close();
    expect(logger.warn.mock.calls[0]?.[0]).toMatch(/^Waiting up to \d+ s for the database/);
    expect(logger.log).toHaveBeenCalledWith(expect.stringMatching(/^Created schema/), expect.anything());
  });

  databaseTest('fails with the last error after waitForDatabaseMs', async (harness) => {
    const { proxy, url } = await TcpProxy.before(harness.url, port);
    await proxy.close();
    const startedAtMs = performance.now();
    await expect(harness.open({ connectionString: url, waitForDatabaseMs: 200 })).rejects.toThrow('ECONNREFUSED');
    expect(performance.now() - startedAtMs).toBeGreaterThanOrEqual(200);
  });

  databaseTest('opens although the event loop is blocked for longer than connectTimeoutMs', async (harness) => {
    const opening = harness.open({ connectTimeoutMs: 500, waitForDatabaseMs: 0 });
    await setImmediate();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600);
    await expect(opening).resolves.toBeDefined();
  });

  databaseTest('does not wait when the database rejects the user', async (harness) => {
    const url = Object.assign(new URL(harness.url), { username: 'hf_unknown', password: 'wrong' });
    await expect(harness.open({ connectionString: url.href })).rejects.toThrow(StoreOpenError);
  });
}
