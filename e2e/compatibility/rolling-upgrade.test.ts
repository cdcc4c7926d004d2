import { randomUUID } from 'node:crypto';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import { skipMysqlIds } from '@holdfast/store-mysql/moving';
import { skipPostgresIds } from '@holdfast/store-postgres/moving';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { buildRelease, whyNotBuildable } from './build-release.js';
import { Release } from './release.js';
import { type Database, MARIADB, POSTGRES, skipReason } from './restore-database.js';

/** Every migration since this release is additive. */
const release = new Release('185cc95f');
const STORES = [
  { database: POSTGRES, folder: 'store-postgres', opener: 'openPostgresStore', skipIds: skipPostgresIds },
  { database: MARIADB, folder: 'store-mysql', opener: 'openMysqlStore', skipIds: skipMysqlIds },
];

async function passJob(producer: JobStore, worker: JobStore, queue = 'mail'): Promise<void> {
  const [job] = await producer.enqueue([{ queue, name: 'send', payload: '{}' }]);
  const leases = await worker.claim({ queues: [queue], limit: 1, leaseMs: 60_000, worker: 'one' });
  expect(await worker.ack(leases.map(({ id, token }) => ({ id, token })))).toEqual(['ok']);
  expect(await producer.job(job!.id)).toMatchObject({ state: 'completed' });
}

it.for(STORES)(
  `$folder of ${release.name} keeps working through an upgrade, and starts again after it`,
  { timeout: 120_000 },
  async ({ database, folder, opener, skipIds }, { skip }) => {
    const reason = whyNotBuildable(release) ?? (await skipReason(database));
    if (reason !== undefined) skip(reason);
    const { path, remove } = await temporaryDirectory();
    onTestFinished(remove);
    buildRelease(release, path, ['contract', 'sql-store', folder]);
    const released = createRequire(import.meta.url)(join(path, 'packages', folder, 'dist/index.js'));
    const connectionString = process.env[database.urlVariable] ?? database.localUrl;
    const schema = `holdfast_rolling_${randomUUID().slice(0, 8)}`;
    onTestFinished(() => database.run(connectionString, database.drop(schema)));
    const start = async (open: Database['open']) => {
      const store = await open({ connectionString, schema, retention: {} });
      onTestFinished(() => store.close());
      return store;
    };

    const running = await start(released[opener]);
    await passJob(running, running);
    const upgraded = await start(database.open);
    await passJob(running, upgraded);
    await passJob(upgraded, running);
    // A restart of the database has the same effect: job, token, queue and process numbers become large.
    await skipIds({ connectionString, schema });
    await passJob(running, running, 'new');
    const rolledBack = await start(released[opener]);
    await passJob(upgraded, rolledBack);
    await passJob(rolledBack, rolledBack);
  },
);
