import { fileURLToPath } from 'node:url';
import { NOTICES_NAMESPACE, noticeKey } from '@holdfast/contract/internal';
import {
  checkForeignTransactions,
  exerciseLibraryCommits,
  exerciseTransactions,
  type InTransaction,
  type Library,
  NO_PRISMA,
  prismaLibrary,
} from '@holdfast/store-tests/suites';
import { EntitySchema, MikroORM } from '@mikro-orm/mysql';
import { drizzle } from 'drizzle-orm/mysql2';
import { sql as drizzleSql } from 'drizzle-orm/sql';
import knex from 'knex';
import { CamelCasePlugin, CompiledQuery, Kysely, MysqlDialect, ParseJSONResultsPlugin, type Transaction } from 'kysely';
import { createPool } from 'mysql2';
import mysql from 'mysql2/promise';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import {
  drizzleTransaction,
  knexTransaction,
  kyselyTransaction,
  type MysqlTransaction,
  mysqlTransaction,
  typeormTransaction,
} from '../../src/index.js';
import { NO_SERVER, PrivateServer } from '../harness/private-server.js';
import { databaseTests, findTestDatabase, MysqlHarness, NO_DATABASE } from '../harness/test-database.js';

const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const KEYED = { ...JOB, dedupe: { key: 'once' } };
const BY = { actor: 'olga' };
const ERROR = { class: 'E', message: 'no' };
const CLAIM = { queues: ['mail'], limit: 10, leaseMs: 60_000, worker: 'one' };

const database = await findTestDatabase();

// Polling is so slow that only a commit can wake a claim.
const databaseTest = databaseTests({ pollMs: 60_000, pollMsMin: 60_000 });

function plain(level: string, options: mysql.ConnectionOptions, sqlMode = '@@sql_mode'): Library<MysqlTransaction> {
  return async (uri) => {
    const connection = await mysql.createConnection({ uri, ...options });
    await connection.query(`set sql_mode = ${sqlMode}`);
    await connection.query(`set session transaction isolation level ${level}`);
    const run: InTransaction<MysqlTransaction> = async (work) => {
      await connection.beginTransaction();
      await work(mysqlTransaction(connection)).catch(async (error: unknown) => {
        await connection.rollback();
        throw error;
      });
      await connection.commit();
    };
    return { run, end: () => connection.end() };
  };
}

/** Most libraries have settings that change the names, types or shape of their results. */
const libraries: Record<string, Library<MysqlTransaction>> = {
  'mysql2 (repeatable read)': plain('repeatable read', { rowsAsArray: true, typeCast: false }),
  'mysql2 (read committed)': plain(
    'read committed',
    { nestTables: true, namedPlaceholders: true },
    "'ANSI,NO_BACKSLASH_ESCAPES'",
  ),
  async knex(connection) {
    const db = knex({
      client: 'mysql2',
      connection,
      pool: { min: 0, max: 1 },
      postProcessResponse: (result) => ({ result }),
    });
    return {
      run: (work) => db.transaction((transaction) => work(knexTransaction(transaction))),
      end: () => db.destroy(),
    };
  },
  async kysely(uri) {
    const db = new Kysely({
      dialect: new MysqlDialect({ pool: createPool({ uri, connectionLimit: 1 }) }),
      plugins: [new CamelCasePlugin(), new ParseJSONResultsPlugin()],
    });
    const run: InTransaction<MysqlTransaction> = (work) =>
      db.transaction().execute((transaction) => work(kyselyTransaction(transaction, CompiledQuery)));
    return { run, end: () => db.destroy() };
  },
  async drizzle(uri) {
    const pool = mysql.createPool({ uri, connectionLimit: 1 });
    const db = drizzle(pool);
    return {
      run: (work) => db.transaction((transaction) => work(drizzleTransaction(transaction, drizzleSql))),
      end: () => pool.end(),
    };
  },
  async typeorm(url) {
    const source = await new DataSource({
      type: 'mysql',
      url,
      supportBigNumbers: true,
      bigNumberStrings: true,
      extra: {
        typeCast: (field, next) => (field.type === 'TINY' ? field.string() === '1' : next()),
      } satisfies mysql.PoolOptions,
    }).initialize();
    return {
      run: (work) => source.transaction((manager) => work(typeormTransaction(manager))),
      end: () => source.destroy(),
    };
  },
  async mikroorm(clientUrl) {
    const nothing = new EntitySchema({ name: 'Nothing', properties: { id: { type: 'number', primary: true } } });
    // MikroORM requires a database name, and this one always exists.
    const orm = await MikroORM.init({ clientUrl, dbName: 'mysql', entities: [nothing] });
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
import { type MysqlTransaction, prismaTransaction } from '@holdfast/store-mysql';
import { PrismaMariaDb } from '@prisma/adapter-mariadb';
import { PrismaClient } from './generated/client.js';

export async function open(url: string) {
  // A URL would have to name a database.
  const { hostname: host, port, username: user, password } = new URL(url);
  const prisma = new PrismaClient({ adapter: new PrismaMariaDb({ host, port: Number(port || 3306), user, password }) });
  const run = (work: (transaction: MysqlTransaction) => Promise<void>) =>
    prisma.$transaction((tx) => work(prismaTransaction(tx)), { timeout: 60_000 });
  return { run, end: () => prisma.$disconnect() };
}
`;

if (NO_PRISMA === undefined) {
  libraries.prisma = prismaLibrary({
    provider: 'mysql',
    store: { name: '@holdfast/store-mysql', folder: fileURLToPath(new URL('../..', import.meta.url)) },
    source: PRISMA_APPLICATION,
  });
} else it('prisma: a rollback discards the jobs, and a commit wakes waiting claims', ({ skip }) => skip(NO_PRISMA));

exerciseTransactions(databaseTest, { libraries, adapter: 'mysqlTransaction', notified: 'producer' });
exerciseLibraryCommits(databaseTest, { libraries, adapter: 'mysqlTransaction', notified: 'producer' });

for (const [name, library] of Object.entries(libraries)) {
  databaseTest(
    `${name}: a job never gets the id of a row that the application inserts concurrently`,
    async (harness) => {
      const store = await harness.open();
      const { run, end } = await library(harness.url);
      const orders = `${harness.schema}.orders`;
      await harness.query(
        `create table if not exists ${orders} (id int auto_increment primary key) auto_increment = 1000000`,
      );
      await run(async (shared) => {
        const transaction: MysqlTransaction = {
          run: (text, values) =>
            shared.run(text, values).finally(() => shared.run(`insert into ${orders} () values ()`, [])),
        };
        await store.enqueue([JOB], { transaction });
      }).finally(end);
      expect(await store.reprioritise({ all: { state: 'ready', queue: 'mail' } }, 1, BY)).toMatchObject({ done: 1 });
      expect(await store.claim(CLAIM)).toMatchObject([JOB]);
    },
  );
}

/**
 * Prisma reports no insert ids, and an insert by the application replaces the connection's last one. Each expression is
 * an id that such an insert might generate.
 */
const FOREIGN_IDS = {
  'an unused id': 'last_insert_id() + 500000',
  'the id of the previous row': 'last_insert_id() - 1',
  'the id of the next row': 'last_insert_id() + 1',
};

for (const table of NO_PRISMA === undefined ? ['job_change', 'job', 'ended'] : []) {
  for (const [what, foreignId] of Object.entries(FOREIGN_IDS)) {
    databaseTest(`prisma: an insert into ${table} is not confused by ${what}`, async (harness) => {
      const store = await harness.open();
      const { run, end } = await libraries.prisma!(harness.url);
      onTestFinished(end);
      const tagged = ['one', 'other'].map((noticeTag) => ({ ...JOB, noticeTag }));
      await store.commit({ writes: [{ namespace: 'flows', key: 'flow', value: '', jobs: tagged }] });
      const leases = await store.claim(CLAIM);
      const jobs = ['first', 'second'].map((name) => ({ ...JOB, name, delayMs: 60_000 }));
      const all = { state: 'scheduled' } as const;
      let ids: string[] = [];
      let asOf = '';
      await run(async (shared) => {
        const transaction: MysqlTransaction = {
          async run(text, values) {
            const result = await shared.run(text, values);
            if (!text.startsWith(`insert into \`${harness.schema}\`.${table} `)) return result;
            // The newest job and the newest change then belong to another transaction.
            await store.enqueue([JOB]);
            await shared.run(`select last_insert_id(${foreignId})`, []);
            return result;
          },
        };
        const [enqueued] = await Promise.all([
          store.enqueue(jobs, { transaction }),
          store.ack(leases, { transaction }),
        ]);
        ids = enqueued.map(({ id }) => id);
        ({ asOf } = await store.plan({ all }));
      });

      expect(await Promise.all(ids.map((id) => store.job(id)))).toMatchObject([{ name: 'first' }, { name: 'second' }]);
      const ends = await harness.control<{ end_number: number }>('select end_number from hf.ended order by 1');
      const keys = ends.map(({ end_number }) => noticeKey(end_number));
      expect((await store.entries({ namespace: NOTICES_NAMESPACE, keys })).entries).toHaveLength(2);
      // The plan was made before the commit.
      expect(await store.cancel({ all, asOf, limit: 10 }, BY)).toMatchObject({ done: 0 });
      expect(await store.cancel({ all }, BY)).toMatchObject({ done: 2 });
      expect(await store.remove({ all: { state: 'completed', name: 'send' } }, BY)).toMatchObject({ done: 2 });
    });
  }
}

for (const [name, library] of Object.entries(libraries)) {
  databaseTest(`${name}: a rollback during pending enqueues leaves no job`, async (harness) => {
    const store = await harness.open();
    const { run, end } = await library(harness.url);
    const calls: Promise<unknown>[] = [];
    for (const queriesBefore of [0, 1, 2, 4]) {
      const undone = run(async (transaction) => {
        const order = async () => {
          for (let count = 0; count < queriesBefore; count++) await transaction.run('select 1', []);
          throw new Error('Sold out');
        };
        const ordered = order();
        calls.push(...[JOB, KEYED].map((job) => store.enqueue([job], { transaction })));
        await Promise.all([ordered, ...calls]);
      });
      await expect(undone).rejects.toThrow('Sold out');
      await Promise.allSettled(calls.splice(0));
    }
    await end();
    const left = ['job', 'ready', 'ledger'].map((table) => `select '${table}' from ${harness.schema}.${table}`);
    expect(await harness.query(left.join(' union '))).toEqual([]);
  });
}

for (const [name, library] of Object.entries(libraries)) {
  databaseTest(`${name}: guarded writes store request ids and entries unchanged`, async (harness) => {
    const store = await harness.open();
    const { run, end } = await library(harness.url);
    onTestFinished(end);
    const text = "Zoë's 📦 \\ ?";
    const job = { ...JOB, name: text };
    const entry = { namespace: 'flows', key: text, value: text };
    await run(async (transaction) => {
      await store.enqueue([job], { transaction, requestId: text });
      await store.commit({ writes: [{ ...entry, ifVersion: null, jobs: [job] }] }, { transaction });
    });
    await store.enqueue([job], { requestId: text });
    expect((await store.entries({ namespace: 'flows', keys: [text] })).entries).toMatchObject([{ key: text }]);
    const jobs = await store.claim(CLAIM);
    expect(jobs).toMatchObject([{ name: text }, { name: text }]);
    await run(async (transaction) => expect(await store.ack(jobs, { transaction })).toEqual(['ok', 'ok']));
    expect(await store.queues()).toMatchObject([{ counts: { ready: 0, leased: 0, completed: 2 } }]);
  });
}

// Prisma's driver prepares a statement before it executes it, and a rollback can pass between the two.
for (const table of NO_PRISMA === undefined ? ['job', 'ready', 'ledger'] : []) {
  databaseTest(`prisma: an insert into ${table} stores nothing if a rollback overtakes it`, async (harness) => {
    const store = await harness.open();
    const { run, end } = await libraries.prisma!(harness.url);
    onTestFinished(end);
    const enqueued = run(async (shared) => {
      const transaction: MysqlTransaction = {
        async run(text, values) {
          if (new RegExp(`^\\s*insert into \\S+\\.${table} `).test(text)) await shared.run('rollback', []);
          return shared.run(text, values);
        },
      };
      await store.enqueue([JOB], { transaction });
    });
    await expect(enqueued).rejects.toThrow('The transaction was rolled back while this call was running');
    expect(await harness.query(`select 1 from ${harness.schema}.${table}`)).toEqual([]);
  });
}

databaseTest('a REPEATABLE READ transaction sees the latest dedupe keys and requests', async (harness) => {
  const connection = await mysql.createConnection({ uri: harness.url });
  const transaction = mysqlTransaction(connection);
  const keyed = (key: string, more = {}) => ({ ...JOB, dedupe: { key, ...more } });
  try {
    const store = await harness.open();
    await store.enqueue([keyed('done'), keyed('windowed', { forMs: 60_000 }), keyed('waiting'), keyed('acked')]);
    await connection.query('set session transaction isolation level repeatable read');
    await connection.query('start transaction with consistent snapshot');
    // After the snapshot, two jobs complete, two stay leased, and a key and a request are added.
    const jobs = await store.claim({ ...CLAIM, limit: 4 });
    const refs = jobs.map(({ id, token }) => ({ id, token }));
    await store.ack(refs.slice(0, 2));
    await store.enqueue([keyed('new')]);
    const request = await store.enqueue([JOB], { requestId: 'request' });

    const of = async (job: ReturnType<typeof keyed>, options = {}) =>
      (await store.enqueue([job], { transaction, ...options })).map(({ outcome, state }) => `${outcome} ${state}`);
    expect(await of(keyed('done'))).toEqual(['created ready']);
    expect(await of(keyed('done'))).toEqual(['duplicate ready']);
    expect(await of(keyed('windowed'))).toEqual(['duplicate completed']);
    expect(await of(keyed('waiting', { onConflict: 'replace' }))).toEqual(['duplicate leased']);
    expect(await of(keyed('waiting', { onConflict: 'runOnceMore' }))).toEqual(['created ready']);
    expect(await of(keyed('new'))).toEqual(['duplicate ready']);
    expect(await store.enqueue([JOB], { transaction, requestId: 'request' })).toEqual(request);
    // The transaction's own uncommitted changes count too.
    expect(await of({ ...keyed('own'), delayMs: 60_000 } as ReturnType<typeof keyed>)).toEqual(['created scheduled']);
    expect(await of(keyed('own', { onConflict: 'replace' }))).toEqual(['replaced ready']);
    expect(await of(keyed('own'))).toEqual(['duplicate ready']);
    expect(await store.ack(refs.slice(0, 1), { transaction })).toEqual(['ok']);
    expect(await store.ack(refs.slice(3), { transaction })).toEqual(['ok']);
    expect(await of(keyed('acked'))).toEqual(['created ready']);
    await connection.commit();

    expect(await store.queues()).toMatchObject([{ counts: { completed: 3, leased: 1, ready: 6 } }]);
    expect((await store.claim({ ...CLAIM, limit: 20 })).map(({ attempt }) => attempt)).toEqual([1, 1, 1, 1, 1, 1]);
  } finally {
    connection.destroy();
  }
});

/** The tables are small enough that the server would prefer a full scan. */
databaseTest('an open transaction does not block calls on other jobs', async (harness) => {
  const store = await harness.open();
  const keyed = (key: string) => ({ ...JOB, dedupe: { key, forMs: 60_000 } });
  await store.enqueue([keyed('own'), keyed('other'), JOB, JOB]);
  const refs = (await store.claim(CLAIM)).map(({ id, token }) => ({ id, token }));
  const { transaction, commit } = await harness.begin();
  await store.enqueue([JOB, keyed('new')], { transaction });
  expect(await store.ack(refs.slice(0, 1), { transaction })).toEqual(['ok']);

  expect(await store.ack(refs.slice(1, 2))).toEqual(['ok']);
  // biome-ignore lint/suspicious/noThenProperty: a field of the store contract, never awaited
  expect(await store.fail(refs.slice(2, 3).map((ref) => ({ ...ref, error: ERROR, then: 'dead' })))).toEqual(['ok']);
  expect(await store.remove({ ids: refs.slice(1, 3).map(({ id }) => id) }, BY)).toMatchObject({ done: 2 });
  expect(await store.enqueue([keyed('other')])).toMatchObject([{ outcome: 'created' }]);
  expect(await store.cancel({ ids: refs.slice(3).map(({ id }) => id) }, BY)).toMatchObject({ done: 1 });
  await store.sweepNow();
  await commit();
  expect(await store.queues()).toMatchObject([
    { counts: { ready: 3, leased: 0, completed: 1, cancelled: 1, dead: 0 } },
  ]);
});

databaseTest('transactions block each other only on the same dedupe key', async (harness) => {
  const [one, other] = await Promise.all([0, 1].map(() => mysql.createConnection({ uri: harness.url })));
  if (one === undefined || other === undefined) throw new Error('Expected two connections.');
  try {
    const store = await harness.open();
    await store.enqueue([JOB]);
    await Promise.all([one.beginTransaction(), other.beginTransaction()]);
    const [first] = await store.enqueue([KEYED], { transaction: mysqlTransaction(one) });
    expect(await store.enqueue([{ ...JOB, dedupe: { key: 'else' } }])).toMatchObject([{ outcome: 'created' }]);
    const waiting = store.enqueue([KEYED], { transaction: mysqlTransaction(other) });
    await one.commit();
    expect(await waiting).toEqual([{ id: first?.id, state: 'ready', outcome: 'duplicate' }]);
    await other.commit();
  } finally {
    one.destroy();
    other.destroy();
  }
});

it('does not deadlock when transactions exhaust the pool', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new MysqlHarness(database.url);
  const pool = mysql.createPool({ uri: harness.url, connectionLimit: 2 });
  try {
    const store = await harness.open({ pool });
    // The store's session holds the pool's other connection.
    const connection = await pool.getConnection();
    await connection.beginTransaction();
    const transaction = mysqlTransaction(connection);
    const jobs = [KEYED, { ...KEYED, queue: 'new' }];
    const results = await store.enqueue(jobs, { transaction, requestId: 'used up' });
    expect(results.map(({ outcome }) => outcome)).toEqual(['created', 'created']);
    await connection.commit();
    connection.release();
    expect((await store.queues()).map(({ name }) => name)).toEqual(['mail', 'new']);
  } finally {
    await harness.close();
    await pool.end();
  }
});

it('rejects a pool in place of a connection', async () => {
  const pool = mysql.createPool({ uri: 'mysql://nobody@127.0.0.1:1/none' });
  expect(() => mysqlTransaction(pool)).toThrow(/^mysqlTransaction\(\) received a pool\. Pass a connection/);
  await pool.end();
});

it('without a session, creates a new queue inside the transaction', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new MysqlHarness(database.url, { session: false });
  const connection = await mysql.createConnection({ uri: harness.url });
  try {
    const store = await harness.open();
    const transaction = mysqlTransaction(connection);
    await connection.beginTransaction();
    // The second call finds the queue that the first one created.
    for (let call = 0; call < 2; call++) await store.enqueue([JOB], { transaction });
    await connection.rollback();
    expect(await store.queues()).toEqual([]);
    await connection.beginTransaction();
    await store.enqueue([KEYED], { transaction });
    await connection.commit();
    expect((await store.queues()).map(({ name, counts }) => [name, counts.ready])).toEqual([['mail', 1]]);
    const another = await harness.open();
    expect(await another.claim(CLAIM)).toHaveLength(1);
  } finally {
    connection.destroy();
    await harness.close();
  }
});

it("without a session, rejects a queue that is newer than the transaction's snapshot", async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new MysqlHarness(database.url, { session: false });
  const connection = await mysql.createConnection({ uri: harness.url });
  try {
    const [store, another] = [await harness.open(), await harness.open()];
    await connection.query('set session transaction isolation level repeatable read');
    await connection.query('start transaction with consistent snapshot');
    await another.enqueue([JOB]);
    const transaction = mysqlTransaction(connection);
    await expect(store.enqueue([JOB], { transaction })).rejects.toThrow();
    await connection.rollback();
    await connection.beginTransaction();
    await store.enqueue([JOB], { transaction });
    await connection.commit();
    expect((await store.queues()).map(({ name, counts }) => [name, counts.ready])).toEqual([['mail', 2]]);
  } finally {
    connection.destroy();
    await harness.close();
  }
});

databaseTest('rejects a connection without an open transaction', async (harness) => {
  const store = await harness.open();
  await store.enqueue([{ ...JOB, queue: 'other' }]);
  const [other] = await store.claim({ ...CLAIM, queues: ['other'] });
  const lease = { id: other?.id ?? '', token: other?.token ?? '' };
  const connection = await mysql.createConnection({ uri: harness.url });
  const transaction = mysqlTransaction(connection);
  const rejection = /^The transaction is not open\. Pass one/;
  const ready = async () => (await store.queues(['mail'])).map(({ counts }) => counts.ready);
  try {
    for (const jobs of [[JOB], [KEYED], [JOB, KEYED]]) {
      await expect(store.enqueue(jobs, { transaction })).rejects.toThrow(rejection);
    }
    await expect(store.enqueue([JOB], { transaction, requestId: 'one' })).rejects.toThrow(rejection);
    await expect(store.ack([lease], { transaction })).rejects.toThrow(rejection);
    await connection.beginTransaction();
    await store.enqueue([JOB], { transaction });
    await connection.commit();
    await expect(store.enqueue([JOB], { transaction })).rejects.toThrow(rejection);
    expect(await ready()).toEqual([1]);
    await connection.query('set autocommit = 0');
    await store.enqueue([JOB], { transaction });
    await connection.rollback();
    expect(await ready()).toEqual([1]);
    expect(await store.ack([lease])).toEqual(['ok']);
  } finally {
    await connection.end();
  }
});

databaseTest('a ready row without a job leaves no permanent lease', async (harness) => {
  const store = await harness.open();
  await store.sweepNow();
  // Up to 0.4.0, a rollback in the middle of an enqueue could leave such a row.
  await store.enqueue([JOB]);
  await harness.query(`delete from ${harness.schema}.job`);
  expect(await store.claim(CLAIM)).toEqual([]);
  await harness.query(`update ${harness.schema}.lease set deadline_ms = 0`);
  await store.sweepNow();
  expect(await harness.query(`select number from ${harness.schema}.lease`)).toEqual([]);
  expect(await store.queues()).toMatchObject([{ counts: { ready: 0, leased: 0 } }]);
});

it('rejects a transaction on a server with a copy of the store, but not on a restarted one', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const server = await PrivateServer.create();
  if (server === undefined) return context.skip(NO_SERVER);
  onTestFinished(() => server.close());
  await server.start();
  const own = new MysqlHarness(database.url);
  const other = new MysqlHarness(`mysql://root@127.0.0.1:${server.port}/`, { schema: own.schema });
  for (const harness of [own, other]) onTestFinished(() => harness.close());
  const store = await own.open();
  await (await other.open()).close();
  const [meta] = await own.control<{ store_id: string }>('select store_id from hf.meta');
  await server.query(`update ${own.schema}.meta set store_id = '${meta?.store_id}'`);
  const copy = await other.open();
  for (const side of [store, copy]) await side.enqueue([JOB]);
  await checkForeignTransactions(store, copy, other.url, libraries);

  await server.start();
  const { transaction, commit } = await other.begin();
  await copy.enqueue([JOB], { transaction });
  await commit();
  expect(await copy.queues()).toMatchObject([{ counts: { ready: 1 } }]);
}, 120_000);
