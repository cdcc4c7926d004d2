import pg from 'pg';
import { expect, it } from 'vitest';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from '../harness/test-database.js';

const database = await findTestDatabase();

/** A naive job table: it selects a waiting row, and then marks it as running. */
class NaiveStore {
  readonly #client: pg.Client;
  readonly #schema: string;
  #found: string | undefined;

  constructor(client: pg.Client, schema: string) {
    this.#client = client;
    this.#schema = schema;
  }

  async find(): Promise<void> {
    const { rows } = await this.#client.query<{ id: string }>(
      `select id from ${this.#schema}.naive_job where state = 'waiting' order by id limit 1`,
    );
    this.#found = rows[0]?.id;
  }

  async take(): Promise<string | undefined> {
    await this.#client.query(`update ${this.#schema}.naive_job set state = 'running' where id = $1`, [this.#found]);
    return this.#found;
  }
}

it('concurrent workers start a job twice with a naive table, but never with the store', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new PostgresHarness(database.url);
  const clients = [0, 1].map(() => new pg.Client({ connectionString: harness.url }));
  try {
    const store = await harness.open();
    await Promise.all(clients.map((client) => client.connect()));
    await harness.query(`create table ${harness.schema}.naive_job (id int8 primary key, state text not null)`);
    await harness.query(`insert into ${harness.schema}.naive_job values (1, 'waiting'), (2, 'waiting')`);
    const naive = clients.map((client) => new NaiveStore(client, harness.schema));
    for (const worker of naive) await worker.find();
    const started = await Promise.all(naive.map((worker) => worker.take()));
    expect(started).toEqual(['1', '1']);

    await store.enqueue(Array.from({ length: 2 }, () => ({ queue: 'mail', name: 'send', payload: '{}' })));
    const claim = { queues: ['mail'], limit: 1, leaseMs: 60_000, worker: 'one' };
    const jobs = (await Promise.all([store.claim(claim), store.claim(claim)])).flat();
    expect(new Set(jobs.map(({ id }) => id)).size).toBe(jobs.length);
    expect(jobs.length + (await store.claim({ ...claim, limit: 2 })).length).toBe(2);
  } finally {
    await Promise.all(clients.map((client) => client.end()));
    await harness.close();
  }
});
