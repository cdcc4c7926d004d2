import { randomUUID } from 'node:crypto';
import type { JobStore } from '@holdfast/contract';
import { skipMysqlIds } from '@holdfast/store-mysql/internal/moving';
import { skipPostgresIds } from '@holdfast/store-postgres/internal/moving';
import { describe, expect, it, onTestFinished, type TestContext, vi } from 'vitest';
import { type Database, MARIADB, POSTGRES, skipReason } from '../compatibility/restore-database.js';
import { loadRelease, PREVIOUS_RELEASE as release, whyNotBuildable } from './build-release.js';
import { Traffic } from './traffic.js';

const STORES = [
  { database: POSTGRES, folder: 'store-postgres', opener: 'openPostgresStore', skipIds: skipPostgresIds },
  { database: MARIADB, folder: 'store-mysql', opener: 'openMysqlStore', skipIds: skipMysqlIds },
] as const;

async function passJob(producer: JobStore, worker: JobStore, queue = 'mail'): Promise<void> {
  const [job] = await producer.enqueue([{ queue, name: 'send', payload: '{}' }]);
  const leases = await worker.claim({ queues: [queue], limit: 1, leaseMs: 60_000, worker: 'one' });
  expect(await worker.ack(leases.map(({ id, token }) => ({ id, token })))).toEqual(['ok']);
  expect(await producer.job(job!.id)).toMatchObject({ state: 'completed' });
}

describe.each(STORES)('$folder', ({ database, folder, opener, skipIds }) => {
  /** Returns functions that open one new schema with the release and with the current code. */
  async function deployment(skip: TestContext['skip']) {
    const reason = whyNotBuildable(release) ?? (await skipReason(database));
    if (reason !== undefined) skip(reason);
    const released = loadRelease<Record<typeof opener, Database['open']>>(release, folder);
    const options = {
      connectionString: process.env[database.urlVariable] ?? database.localUrl,
      schema: `holdfast_rolling_${randomUUID().slice(0, 8)}`,
      logger: { log: vi.fn(), warn: vi.fn() },
    };
    onTestFinished(() => database.run(options.connectionString, database.drop(options.schema)));
    const start = async (open: Database['open']) => {
      const { connectionString, schema } = options;
      const store = await open(open === database.open ? options : { connectionString, schema });
      onTestFinished(() => store.close());
      return store;
    };
    return { options, startReleased: () => start(released[opener]), startCurrent: () => start(database.open) };
  }

  it('runs every migration while the previous release is busy, and none of its calls fails', async ({ skip }) => {
    const { options, startReleased, startCurrent } = await deployment(skip);
    const running = await startReleased();
    const traffic = new Traffic(running);
    onTestFinished(() => traffic.stop());
    await traffic.completes(50);
    const upgraded = await startCurrent();
    await traffic.completes(50);
    await traffic.stop();

    expect(options.logger.warn).not.toHaveBeenCalledWith(expect.stringContaining('lacks migrations'));
    expect(traffic.errors).toEqual([]);
    expect(traffic.completed.toSorted()).toEqual(traffic.enqueued.toSorted());
    await passJob(running, upgraded);
    await passJob(upgraded, running);
  });

  it('the previous release works with skipped ids, and starts again after an upgrade', async ({ skip }) => {
    const { options, startReleased, startCurrent } = await deployment(skip);
    const running = await startReleased();
    await passJob(running, running);
    const upgraded = await startCurrent();
    // A restart of the database has the same effect: job, token, queue and process numbers become large.
    await skipIds(options);
    await passJob(running, running, 'new');
    const rolledBack = await startReleased();
    await passJob(upgraded, rolledBack);
    await passJob(rolledBack, rolledBack);
  });
});
