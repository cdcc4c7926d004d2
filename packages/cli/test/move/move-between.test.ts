import type { JobStore } from '@holdfast/contract';
import { expect, it, type TestContext } from 'vitest';
import { createSampleJobs, REQUEST_ID, REQUESTED, type SampleJobs } from '../harness/all-record-kinds.js';
import { until } from '../harness/cli.js';
import { MYSQL, move, POSTGRES, type Schema, type StoreView, viewOf } from './move-harness.js';
import { NO_SERVER, startPrivateMariadb } from './private-mariadb.js';

async function populate(source: Schema): Promise<{ readonly sample: SampleJobs; readonly view: StoreView }> {
  const store = await source.open();
  const sample = await createSampleJobs(store);
  const view = await viewOf(store);
  await store.close();
  await source.forgetWorkers();
  await source.expireLeases();
  return { sample, view };
}

async function expectSame(store: JobStore, { sample, view }: { sample: SampleJobs; view: StoreView }): Promise<void> {
  await until(async () => (await store.leases(10)).length === 0);
  const found = await viewOf(store);
  expect([...found.jobs.keys()]).toEqual([...view.jobs.keys()]);
  for (const [id, job] of view.jobs) {
    if (!sample.leased.includes(id)) expect(found.jobs.get(id)).toEqual(job);
  }
  const answers = sample.requested.map((id) => ({ id, outcome: 'created' }));
  expect(await store.enqueue(REQUESTED, { requestId: REQUEST_ID })).toMatchObject(answers);
  const [fresh] = await store.enqueue([{ queue: 'new', name: 'n', payload: '' }]);
  expect(view.jobs.has(fresh!.id)).toBe(false);
}

async function expectMoves(source: Schema, target: Schema): Promise<void> {
  const sample = await populate(source);
  const words = [source.url, target.url, '--schema', source.name, '--json'];
  const first = await move(words);
  expect(first.err).toBe('');
  expect(JSON.parse(first.out)).toMatchObject({ wasThere: false, jobs: sample.view.jobs.size, cutHistories: 0 });
  expect(JSON.parse((await move(words)).out)).toMatchObject({ wasThere: true });
  const store = await target.open();
  await expectSame(store, sample);
  await store.close();
  await target.forgetWorkers();
  expect(await move(words)).toMatchObject({ code: 5, out: '' });
}

function bothFor(context: TestContext): readonly [Schema, Schema] {
  const postgres = POSTGRES.schemaFor(context);
  return [postgres, MYSQL.schemaAt(MYSQL.schemaFor(context).url, postgres)];
}

it('moves all data from PostgreSQL to MySQL or MariaDB', async (context) => {
  const [postgres, mysql] = bothFor(context);
  await expectMoves(postgres, mysql);
});

it('moves all data from MySQL or MariaDB to PostgreSQL', async (context) => {
  const [postgres, mysql] = bothFor(context);
  await expectMoves(mysql, postgres);
});

it('moves a store between two MySQL or MariaDB servers', { timeout: 120_000 }, async (context) => {
  const source = MYSQL.schemaFor(context);
  const url = await startPrivateMariadb();
  if (url === undefined) return context.skip(NO_SERVER);
  await expectMoves(source, MYSQL.schemaAt(url, source));
});
