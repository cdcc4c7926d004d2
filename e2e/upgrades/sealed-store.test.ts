/** The previous release does not know the seal that a move leaves, but must not use the store either. */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { JobStore } from '@holdfast/contract';
import type { MovableStore } from '@holdfast/contract/moving';
import type * as core from '@holdfast/core';
import { LogDirectory } from '@holdfast/core/internal/log-tools';
import { migrateMysqlStore } from '@holdfast/store-mysql';
import { movableMysqlStore } from '@holdfast/store-mysql/internal/moving';
import { migratePostgresStore } from '@holdfast/store-postgres';
import { movablePostgresStore } from '@holdfast/store-postgres/internal/moving';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { MARIADB, POSTGRES, skipReason, urlOf } from '../compatibility/restore-database.js';
import { temporaryDirectory } from '../demo/temporary-directory.js';
import { loadRelease, PREVIOUS_RELEASE as release, whyNotBuildable } from './build-release.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };

beforeEach(({ skip }) => {
  const unbuildable = whyNotBuildable(release);
  if (unbuildable !== undefined) skip(unbuildable);
});

const seal = (store: MovableStore) => store.readWhole((_, sealStore) => sealStore({ target: 'there', atMs: 1 }));

it('the previous release cannot open a log while it is sealed', async () => {
  const { path, remove } = await temporaryDirectory();
  onTestFinished(remove);
  const directory = join(path, 'log');
  const open = () => loadRelease<typeof core>(release, 'core').openLogStore({ directory });
  const before = await open();
  await before.enqueue([JOB]);
  await before.close();
  const log = new LogDirectory({ directory, progress: { report() {} }, now: Date.now });
  await seal(log);
  await expect(open()).rejects.toMatchObject({ code: 'LOG_VERSION' });
  await log.unseal();
  const after = await open();
  onTestFinished(() => after.close());
  expect(await after.claim(CLAIM)).toHaveLength(1);
});

it.for([
  {
    name: 'PostgreSQL',
    database: POSTGRES,
    folder: 'postgres',
    opener: 'openPostgresStore',
    movable: movablePostgresStore,
    migrate: migratePostgresStore,
  },
  {
    name: 'MariaDB',
    database: MARIADB,
    folder: 'mysql',
    opener: 'openMysqlStore',
    movable: movableMysqlStore,
    migrate: migrateMysqlStore,
  },
])('the previous release can neither open nor change $name while it is sealed', async (sql, { skip }) => {
  const { database, folder, opener, movable } = sql;
  const reason = await skipReason(database);
  if (reason !== undefined) skip(reason);
  const options = { connectionString: urlOf(database), schema: `holdfast_sealed_${randomUUID().slice(0, 8)}` };
  onTestFinished(() => database.run(options.connectionString, database.drop(options.schema)));
  const source = movable(options);
  onTestFinished(() => source.close());
  const released = loadRelease<Record<string, (options: object) => Promise<JobStore>>>(release, `store-${folder}`);
  const open = () => released[opener]!({ ...options, session: false });
  const connected = await open();
  onTestFinished(() => connected.close());
  await connected.enqueue([JOB]);
  await sql.migrate(options);

  await seal(source);
  await expect(open()).rejects.toMatchObject({ code: 'STORE_OPEN_FAILED' });
  await expect(connected.enqueue([JOB])).rejects.toThrow('holdfast unseal');
  await expect(connected.claim(CLAIM)).rejects.toThrow('holdfast unseal');
  await source.unseal();
  await (await open()).close();
  expect(await connected.claim(CLAIM)).toHaveLength(1);
});
