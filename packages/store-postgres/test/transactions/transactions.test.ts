import { fileURLToPath } from 'node:url';
import type { Enqueued } from '@holdfast/contract';
import {
  checkForeignTransactions,
  exerciseLibraryCommits,
  exerciseTransactions,
  type InTransaction,
  type Library,
  NO_PRISMA,
  prismaLibrary,
} from '@holdfast/store-tests/suites';
import { EntitySchema, MikroORM } from '@mikro-orm/postgresql';
import { drizzle } from 'drizzle-orm/node-postgres';
import { drizzle as drizzleOnPostgresJs } from 'drizzle-orm/postgres-js';
import { sql as drizzleSql } from 'drizzle-orm/sql';
import knex from 'knex';
import {
  CamelCasePlugin,
  CompiledQuery,
  Kysely,
  ParseJSONResultsPlugin,
  PostgresDialect,
  type Transaction,
} from 'kysely';
import pg from 'pg';
import postgres from 'postgres';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import {
  drizzleTransaction,
  knexTransaction,
  kyselyTransaction,
  openPostgresStore,
  type PostgresStore,
  type PostgresTransaction,
  pgTransaction,
  typeormTransaction,
} from '../../src/index.js';
import {
  databaseTests,
  findTestDatabase,
  NO_DATABASE,
  PostgresHarness,
  reusedSchemaTests,
} from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };

const database = await findTestDatabase();

/** Most libraries have settings that change the names, types or shape of their results. */
const libraries: Record<string, Library<PostgresTransaction>> = {
  async pg(connectionString) {
    const client = new pg.Client({ connectionString, types: { getTypeParser: () => String } });
    await client.connect();
    const run: InTransaction<PostgresTransaction> = async (work) => {
      await client.query('begin');
      await work(pgTransaction(client)).catch(async (error: unknown) => {
        await client.query('rollback');
        throw error;
      });
      await client.query('commit');
    };
    return { run, end: () => client.end() };
  },
  async knex(connection) {
    const db = knex({
      client: 'pg',
      connection,
      pool: { min: 0, max: 1 },
      postProcessResponse: (result) => ({ result }),
    });
    return {
      run: (work) => db.transaction((transaction) => work(knexTransaction(transaction))),
      end: () => db.destroy(),
    };
  },
  async kysely(connectionString) {
    const pool = new pg.Pool({ connectionString, max: 1 });
    const db = new Kysely({
      dialect: new PostgresDialect({ pool }),
      plugins: [new CamelCasePlugin(), new ParseJSONResultsPlugin()],
    });
    const run: InTransaction<PostgresTransaction> = (work) =>
      db.transaction().execute((transaction) => work(kyselyTransaction(transaction, CompiledQuery)));
    return { run, end: () => db.destroy() };
  },
  async drizzle(connectionString) {
    const pool = new pg.Pool({ connectionString, max: 1 });
    const db = drizzle(pool);
    return {
      run: (work) => db.transaction((transaction) => work(drizzleTransaction(transaction, drizzleSql))),
      end: () => pool.end(),
    };
  },
  async 'drizzle with postgres.js'(url) {
    const client = postgres(url, { max: 1, transform: postgres.camel, types: { bigint: postgres.BigInt } });
    const db = drizzleOnPostgresJs(client);
    return {
      run: (work) => db.transaction((transaction) => work(drizzleTransaction(transaction, drizzleSql))),
      end: () => client.end(),
    };
  },
  async typeorm(url) {
    const source = await new DataSource({
      type: 'postgres',
      url,
      extra: {
        types: {
          getTypeParser: (oid: number) => (oid === pg.types.builtins.INT4 ? BigInt : pg.types.getTypeParser(oid)),
        },
      },
    }).initialize();
    return {
      run: (work) => source.transaction((manager) => work(typeormTransaction(manager))),
      end: () => source.destroy(),
    };
  },
  async mikroorm(clientUrl) {
    const nothing = new EntitySchema({ name: 'Nothing', properties: { id: { type: 'number', primary: true } } });
    const orm = await MikroORM.init({ clientUrl, entities: [nothing] });
    return {
      // MikroORM's transaction context is a Kysely transaction.
      run: (work) =>
        orm.em.fork().transactional(async (manager) => {
          const transaction = manager.getTransactionContext<Transaction<unknown>>();
          if (transaction === undefined) throw new Error('Expected an open transaction.');
          await work(kyselyTransaction(transaction, CompiledQuery));
        }),
      end: () => orm.close(),
    };
  },
};

const PRISMA_APPLICATION = `
import { type PostgresTransaction, prismaTransaction } from '@holdfast/store-postgres';
import { PrismaPg } from '@prisma/adapter-pg';
import { PrismaClient } from './generated/client.js';

export async function open(connectionString: string) {
  const prisma = new PrismaClient({ adapter: new PrismaPg({ connectionString }) });
  const run = (work: (transaction: PostgresTransaction) => Promise<void>) =>
    prisma.$transaction((tx) => work(prismaTransaction(tx)), { timeout: 60_000 });
  return { run, end: () => prisma.$disconnect() };
}
`;

if (NO_PRISMA === undefined) {
  libraries.prisma = prismaLibrary({
    provider: 'postgresql',
    store: { name: '@holdfast/store-postgres', folder: fileURLToPath(new URL('../..', import.meta.url)) },
    source: PRISMA_APPLICATION,
  });
} else it('prisma: a rollback discards the jobs, and a commit wakes waiting claims', ({ skip }) => skip(NO_PRISMA));

const suite = { libraries, adapter: 'pgTransaction', notified: 'everybody' } as const;

const libraryTest = reusedSchemaTests({ pollMs: 60_000 });

exerciseTransactions(libraryTest, suite);
exerciseLibraryCommits(libraryTest, suite);

for (const [name, library] of Object.entries(libraries)) {
  libraryTest(`${name}: stores the same jobs and requests as a call outside a transaction`, async (harness) => {
    const store = await harness.open();
    const { run, end } = await library(harness.url);
    onTestFinished(async () => void (await end()));
    const text = '"é\\ \0 ?$1 hf.job';
    const job = { ...JOB, payload: text, headers: { text }, priority: 3, group: 'A', cost: 2, maxAttempts: null };
    const variants = [
      {},
      { delayMs: 60_000, expiresInMs: 120_000, timeoutMs: 5 },
      { runAtMs: 1 },
      { runAtMs: Date.now() + 60_000, payload: Uint8Array.of(0, 92, 255) },
      { delayMs: 60_000, dedupe: { key: new Date(0).toISOString(), onConflict: 'debounce' } },
      { dedupe: { key: text, forMs: 60_000 } },
      { dedupe: { key: '{"a": 1}', until: 'deleted' } },
    ] as const;
    const stored = async (id: string) =>
      Object.entries((await store.job(id))!).filter(([field]) => !/^id$|^queue$|AtMs$/.test(field));
    for (const [index, variant] of variants.entries()) {
      // A library must not convert text that looks like a date.
      const [jobs, requestId] = [[{ ...job, ...variant }], new Date(index).toISOString()];
      const [outside] = await store.enqueue([{ ...jobs[0]!, queue: 'outside' }]);
      let results: Enqueued[] = [];
      await run(async (transaction) => {
        results = await store.enqueue(jobs, { transaction, requestId });
      });
      expect(results).toEqual([{ ...outside, id: expect.any(String) }]);
      expect(await store.enqueue(jobs, { requestId })).toEqual(results);
      expect(await stored(results[0]!.id)).toEqual(await stored(outside!.id));
    }
  });
}

it.for([true, false])(
  'does not deadlock when transactions exhaust the pool (session: %s)',
  async (session, context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harness = new PostgresHarness(database.url);
    const connections = session ? 3 : 2;
    const pool = new pg.Pool({ connectionString: harness.url, max: connections });
    try {
      await (await harness.open()).close();
      const store = await openPostgresStore({ pool, schema: harness.schema, session });
      const clients = await Promise.all([pool.connect(), pool.connect()]);
      expect([pool.totalCount, pool.idleCount]).toEqual([connections, 0]);
      for (const [index, client] of clients.entries()) {
        await client.query('begin');
        const jobs = [
          { ...JOB, queue: 'new' },
          { ...JOB, queue: `new ${index}` },
        ];
        if (session || index === 0) await store.enqueue(jobs, { transaction: pgTransaction(client) });
      }
      await clients[0].query('rollback');
      await clients[1].query('commit');
      for (const client of clients) client.release();
      const known = await store.enqueue([{ ...JOB, queue: 'new' }]);
      const counts = (await store.queues()).map(({ name, counts }) => [name, counts.ready]);
      expect(counts).toEqual(
        session
          ? [
              ['new', 2],
              ['new 0', 0],
              ['new 1', 1],
            ]
          : [['new', 1]],
      );
      expect((await store.claim({ ...CLAIM, queues: ['new'] })).map(({ id }) => id)).toContain(known[0]?.id);
      await store.close();
    } finally {
      await pool.end();
      await harness.close();
    }
  },
);

it('rejects a pool, and a client without an open transaction', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new PostgresHarness(database.url);
  const pool = new pg.Pool({ connectionString: harness.url, max: 1 });
  const store = await harness.open();
  try {
    expect(() => pgTransaction(pool)).toThrow(/^pgTransaction\(\) received a pool\. Pass a client from pool\.connect/);
    const client = await pool.connect();
    const transaction = pgTransaction(client);
    const enqueued = store.enqueue([JOB], { transaction });
    await expect(enqueued).rejects.toThrow(/^The client of pgTransaction\(\) has no open transaction\. Pass a client/);
    await client.query('begin');
    await store.enqueue([JOB], { transaction });
    await client.query('commit');
    client.release();
    expect((await store.queues()).map(({ counts }) => counts.ready)).toEqual([1]);
  } finally {
    await store.close();
    await pool.end();
    await harness.close();
  }
});

databaseTests()('rejects a dedupe key above READ COMMITTED', async (harness) => {
  const store = await harness.open();
  const keyed = { ...JOB, dedupe: { key: 'report' } };
  for (const level of ['repeatable read', 'serializable']) {
    const { transaction, commit } = await harness.begin();
    await transaction.run(`set transaction isolation level ${level}`, []);
    await store.enqueue([JOB], { transaction });
    await store.enqueue([keyed]);
    const rejected = store.enqueue([keyed], { transaction });
    await expect(rejected).rejects.toMatchObject({ code: 'STORE_FAILED', outcome: 'rejected' });
    await expect(rejected).rejects.toThrow(`isolation level is ${level}`);
    await commit();
  }
  expect((await store.browse({ queue: JOB.queue }, { limit: 10 })).total.value).toBe(3);
});

function keyedJobs(name: string, length: number) {
  return Array.from({ length }, (_, index) => ({ ...JOB, dedupe: { key: `${name} ${index}` } }));
}

databaseTests()('transactions whose keys fit into the lock table together do not deadlock', async (harness) => {
  const store = await harness.open();
  const [one, other] = [await harness.begin(), await harness.begin()];
  await store.enqueue(keyedJobs('one', 1001), { transaction: one.transaction });
  await store.enqueue(keyedJobs('shared', 1), { transaction: other.transaction });
  const [shared] = await Promise.all([
    store.enqueue(keyedJobs('shared', 1), { transaction: one.transaction }),
    store.enqueue(keyedJobs('other', 1001), { transaction: other.transaction }).then(other.commit),
  ]);
  expect(shared).toMatchObject([{ outcome: 'duplicate' }]);
});

databaseTests()('calls with very many keys run one at a time, without blocking small calls', async (harness) => {
  const store = await harness.open();
  const half = "current_setting('max_locks_per_transaction')::int4 * current_setting('max_connections')::int4 / 2";
  const many = (await harness.query<{ many: number }>(`select least(${half}, 9999) + 1 as many`))[0]?.many ?? 0;
  const [one, other] = [await harness.begin(), await harness.begin()];
  const [backend] = (await other.transaction.run('select pg_backend_pid() as pid', [])) as { pid: number }[];
  await store.enqueue(keyedJobs('one', many), { transaction: one.transaction });
  const waiting = store.enqueue(keyedJobs('other', many), { transaction: other.transaction });
  const locks = "select granted from pg_locks where locktype = 'advisory' and pid = $1";
  await expect.poll(() => harness.query(locks, [backend?.pid]), { timeout: 10_000 }).toEqual([{ granted: false }]);
  await store.enqueue(keyedJobs('few', 2));
  await one.commit();
  expect(await waiting).toHaveLength(many);
});

it('rejects a transaction in a database that was made from the same template', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const admin = new PostgresHarness(database.url);
  const [own, copy] = [admin.schema, `${admin.schema}_copy`];
  const urlOf = (pathname: string) => Object.assign(new URL(database.url), { pathname }).href;
  const stores: PostgresStore[] = [];
  onTestFinished(async () => {
    for (const store of stores) await store.close();
    for (const name of [own, copy]) await admin.query(`drop database if exists ${name} with (force)`);
    await admin.close();
  });
  await admin.query(`create database ${own}`);
  const original = await openPostgresStore({ connectionString: urlOf(own) });
  await original.enqueue([JOB]).finally(() => original.close());
  await admin.query(`create database ${copy} template ${own}`);
  for (const name of [own, copy]) stores.push(await openPostgresStore({ connectionString: urlOf(name) }));
  await checkForeignTransactions(stores[0]!, stores[1]!, urlOf(copy), libraries);
});
