import { type ChildProcess, spawn } from 'node:child_process';
import { chown, rm, writeFile } from 'node:fs/promises';
import net from 'node:net';
import { join } from 'node:path';
import process from 'node:process';
import type { LeasedJob } from '@holdfast/contract';
import { Limits, pgOutbox, pgOutboxTable, startWorker } from '@holdfast/core';
import { freePort } from '@holdfast/store-tests';
import { COMPUTING_TIMEOUT_MS, checkComputingKeepsLeases } from '@holdfast/store-tests/leases';
import pg from 'pg';
import { expect, it, vi } from 'vitest';
import { pgTransaction } from '../../src/index.js';
import { serverDirectory, serverIdentity } from '../harness/private-cluster.js';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from '../harness/test-database.js';
import { workerOpening } from '../harness/worker-opening.js';

const NO_BOUNCER = 'no pgbouncer in PATH, or no user to run it as';
const WITHIN = { timeout: 15_000, interval: 20 };
const JOB = { queue: 'mail', name: 'send', payload: '{}' };
const JOBS = 300;
/** Fewer than the clients use, so that server connections are shared. */
const SERVER_CONNECTIONS = 2;

const database = await findTestDatabase();

/** Starts PgBouncer in front of the server. Returns `undefined` if it cannot be started. */
async function startBouncer(
  url: URL,
  mode: 'transaction' | 'session' = 'transaction',
  settings = '',
): Promise<{ readonly url: string; end(): Promise<void> } | undefined> {
  const identity = serverIdentity();
  if (identity === undefined) return undefined;
  const [directory, port] = [await serverDirectory(identity), await freePort()];
  const file = join(directory, 'pgbouncer.ini');
  const password = url.password === '' ? '' : ` password=${url.password}`;
  await writeFile(
    file,
    `[databases]
* = host=${url.hostname} port=${url.port || 5432} user=${url.username}${password}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = any
pool_mode = ${mode}
default_pool_size = ${mode === 'session' ? 20 : SERVER_CONNECTIONS}
${settings}
`,
  );
  if (identity.uid !== undefined) await chown(file, identity.uid, identity.gid ?? identity.uid);
  const child = spawn('pgbouncer', ['-q', file], { ...identity, stdio: 'ignore' });
  const ended = new Promise<void>((resolve) => child.once('close', () => resolve()).once('error', () => resolve()));
  const kill = () => child.kill('SIGKILL');
  process.once('exit', kill);
  const end = async () => {
    child.kill('SIGKILL');
    await ended;
    process.off('exit', kill);
    await rm(directory, { recursive: true, force: true });
  };
  if (await results(child, port)) {
    const through = new URL(url);
    through.host = `127.0.0.1:${port}`;
    return { url: through.href, end };
  }
  await end();
  return undefined;
}

/** Resolves to true when the process listens, or to false if it exits first. */
async function results(child: ChildProcess, port: number): Promise<boolean> {
  let isOver = false;
  child.once('close', () => {
    isOver = true;
  });
  child.once('error', () => {
    isOver = true;
  });
  while (!isOver) {
    const socket = net.connect(port, '127.0.0.1');
    const isThere = await new Promise<boolean>((resolve) => {
      socket.once('connect', () => resolve(true)).once('error', () => resolve(false));
    });
    socket.destroy();
    if (isThere) return true;
  }
  return false;
}

it('works through PgBouncer in transaction mode', { timeout: 60_000 }, async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const bouncer = await startBouncer(new URL(database.url));
  if (bouncer === undefined) return context.skip(NO_BOUNCER);
  const harness = new PostgresHarness(database.url, {
    connectionString: bouncer.url,
    session: false,
    pollMs: 50,
    sweepMs: 50,
  });
  const client = new pg.Client({ connectionString: bouncer.url });
  try {
    const [producer, consumer] = [await harness.open(), await harness.open()];
    const starts: string[] = [];
    const worker = startWorker<{ send: unknown }>({
      store: consumer,
      queue: JOB.queue,
      concurrency: 20,
      handlers: { send: ({ id }) => void starts.push(id) },
    });
    const ids: string[] = [];
    for (let left = JOBS; left > 0; left -= 100) {
      ids.push(
        ...(
          await producer.enqueue(
            Array.from({ length: 100 }, () => JOB),
            { requestId: `r${left}` },
          )
        ).map(({ id }) => id),
      );
    }
    await client.connect();
    await client.query('begin');
    ids.push(...(await producer.enqueue([JOB], { transaction: pgTransaction(client) })).map(({ id }) => id));
    await client.query('commit');
    ids.push(...(await producer.enqueue([{ ...JOB, delayMs: 100 }])).map(({ id }) => id));
    const completed = async () => (await producer.queues())[0]?.counts.completed;
    await vi.waitFor(async () => expect(await completed()).toBe(ids.length), WITHIN);
    expect(starts.toSorted()).toEqual(ids.toSorted());
    await worker.close();

    // A lease expires exactly once, although every process sweeps.
    await producer.enqueue([{ ...JOB, queue: 'left', maxAttempts: 1 }]);
    await consumer.claim({ queues: ['left'], limit: 1, leaseMs: 100, worker: 'gone' });
    await vi.waitFor(
      async () => expect((await producer.plan({ all: { state: 'dead' } })).matched.value).toBe(1),
      WITHIN,
    );
    expect(await producer.leaseExpiries()).toHaveLength(1);
  } finally {
    await client.end().catch(() => {});
    await harness.close();
    await bouncer.end();
  }
});

it('keeps payloads and results intact through PgBouncer in transaction mode', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const bouncer = await startBouncer(new URL(database.url));
  if (bouncer === undefined) return context.skip(NO_BOUNCER);
  const harness = new PostgresHarness(database.url, { connectionString: bouncer.url, session: false });
  const client = new pg.Client({ connectionString: bouncer.url });
  try {
    const store = await harness.open();
    const payloads = ['{"é😀\\"}'.repeat(20_000), Uint8Array.of(0, 255), 'NULL', '\0\u0001', ''];
    const jobs = payloads.map((payload) => ({ ...JOB, payload }));
    const keyed = jobs.map((job, index) => ({ ...job, dedupe: { key: `${index}`, onConflict: 'replace' as const } }));
    const expectIntact = async () => {
      const claimed = await store.claim({ queues: [JOB.queue], limit: 10, leaseMs: 60_000, worker: 'one' });
      await store.ack(claimed.map(({ id, token, payload }) => ({ id, token, result: payload })));
      const stored = await Promise.all(claimed.map(({ id }) => store.job(id)));
      expect(stored).toMatchObject(payloads.map((payload) => ({ payload, result: payload })));
    };
    await store.enqueue(jobs).then(expectIntact);
    await store.enqueue(jobs, { requestId: 'outside' }).then(expectIntact);
    await store.enqueue([{ ...keyed[0]!, payload: 'replaced' }]);
    await store.enqueue(keyed).then(expectIntact);
    await client.connect();
    await client.query('begin');
    await store.enqueue(keyed, { requestId: 'inside', transaction: pgTransaction(client) });
    await client.query('commit').then(expectIntact);
    for (const [index, job] of keyed.entries()) {
      await client.query('begin');
      await store.enqueue([{ ...job, runAtMs: 1 }], { requestId: `${index}`, transaction: pgTransaction(client) });
      await client.query('commit');
    }
    await expectIntact();
  } finally {
    await client.end().catch(() => {});
    await harness.close();
    await bouncer.end();
  }
});

it('enforces limits through PgBouncer in transaction mode', { timeout: 60_000 }, async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const bouncer = await startBouncer(new URL(database.url));
  if (bouncer === undefined) return context.skip(NO_BOUNCER);
  const harness = new PostgresHarness(database.url, { connectionString: bouncer.url, session: false });
  try {
    const stores = [await harness.open(), await harness.open(), await harness.open()] as const;
    const [store] = stores;
    const limits = { limiters: ['crm'] };
    await new Limits(store).declare({
      limiters: { crm: { concurrency: 3 } },
      queues: { mail: { limits, groups: { ordered: true } }, sync: { limits, groups: { concurrency: 1 } } },
    });
    const groups = ['a', 'b'].flatMap((group) => ['mail', 'sync'].map((queue) => ({ ...JOB, queue, group })));
    const enqueued = await store.enqueue(Array.from({ length: 10 }, () => groups).flat());

    const request = { queues: ['mail', 'sync'], limit: 10, leaseMs: 60_000, worker: 'one' };
    const started: LeasedJob[] = [];
    await vi.waitFor(async () => {
      const leases = (await Promise.all(stores.map((each) => each.claim(request)))).flat();
      started.push(...leases);
      expect.soft(leases.length).toBeLessThanOrEqual(3);
      expect.soft(new Set(leases.map(({ queue, group }) => `${queue} ${group}`)).size).toBe(leases.length);
      await store.ack(leases.map(({ id, token }) => ({ id, token })));
      expect(started).toHaveLength(enqueued.length);
    }, WITHIN);
    const ordered = started.filter(({ queue, group }) => queue === 'mail' && group === 'a');
    expect(ordered.map(({ id }) => id)).toEqual(
      enqueued.filter((_, at) => at % groups.length === 0).map(({ id }) => id),
    );
  } finally {
    await harness.close();
    await bouncer.end();
  }
});

it('rejects a transaction-mode pooler with session: true, before changing anything', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const bouncer = await startBouncer(new URL(database.url));
  if (bouncer === undefined) return context.skip(NO_BOUNCER);
  const harness = new PostgresHarness(database.url);
  const pool = new pg.Pool({ connectionString: bouncer.url });
  try {
    // Detection must work despite other traffic on the pooler.
    const busy = setInterval(() => void pool.query('select pg_sleep(0.002)').catch(() => {}), 1);
    for (const where of [{ connectionString: bouncer.url }, { connectionString: undefined, pool }]) {
      await expect(harness.open(where)).rejects.toThrow(/shared .* transaction.*session: false/);
    }
    clearInterval(busy);
    await expect(harness.open({ connectionString: bouncer.url })).rejects.toMatchObject({
      reason: 'transactionPooler',
      message: expect.stringContaining('session: false'),
    });
    expect(await harness.query('select 1 from pg_namespace where nspname = $1', [harness.schema])).toEqual([]);
    const { rows } = await pool.query("select current_setting('enable_seqscan') as seqscan");
    expect(rows).toEqual([{ seqscan: 'on' }]);
  } finally {
    await pool.end();
    await harness.close();
    await bouncer.end();
  }
});

it('rejects a transaction-mode pooler that uses two server connections in turn', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const bouncer = await startBouncer(new URL(database.url), 'transaction', 'server_round_robin = 1');
  if (bouncer === undefined) return context.skip(NO_BOUNCER);
  const harness = new PostgresHarness(database.url);
  const pool = new pg.Pool({ connectionString: bouncer.url });
  try {
    // Two overlapping transactions make the pooler open both of its connections.
    const clients = [await pool.connect(), await pool.connect()];
    for (const client of clients) await client.query('begin');
    for (const client of clients) await client.query('commit').finally(() => client.release());

    await expect(harness.open({ connectionString: bouncer.url })).rejects.toMatchObject({
      reason: 'transactionPooler',
    });
  } finally {
    await pool.end();
    await harness.close();
    await bouncer.end();
  }
});

it('renews leases from a thread through PgBouncer', { timeout: COMPUTING_TIMEOUT_MS }, async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const bouncer = await startBouncer(new URL(database.url));
  if (bouncer === undefined) return context.skip(NO_BOUNCER);
  const options = { connectionString: bouncer.url, session: false, sweepMs: 100 };
  const harness = new PostgresHarness(database.url, options);
  try {
    await checkComputingKeepsLeases(await harness.open(), workerOpening({ ...options, schema: harness.schema }));
  } finally {
    await harness.close();
    await bouncer.end();
  }
});

it('keeps a session through a session-mode pooler', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const bouncer = await startBouncer(new URL(database.url), 'session');
  if (bouncer === undefined) return context.skip(NO_BOUNCER);
  const harness = new PostgresHarness(database.url, { connectionString: bouncer.url, pollMs: 60_000 });
  try {
    const [one, other] = [await harness.open(), await harness.open()];
    await one.enqueue([{ ...JOB, queue: 'known' }]);
    const waiting = one.claim({ queues: [JOB.queue], limit: 1, leaseMs: 60_000, worker: 'one', waitMs: 30_000 });
    await other.enqueue([JOB]);
    expect(await waiting).toHaveLength(1);
  } finally {
    await harness.close();
    await bouncer.end();
  }
});

it('rejects a provided pool of one connection unless session is false', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new PostgresHarness(database.url, { connectionString: undefined });
  const pool = new pg.Pool({ connectionString: database.url, max: 1 });
  try {
    await expect(harness.open({ pool })).rejects.toThrow(
      /pool\.max must be at least 2, but received 1.*session: false/,
    );
    const store = await harness.open({ pool, session: false });
    expect(await store.enqueue([JOB])).toHaveLength(1);
  } finally {
    await harness.close();
    await pool.end();
  }
});

it('lets the relays of an outbox take turns through PgBouncer, and leaves no setting behind', async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const bouncer = await startBouncer(new URL(database.url));
  if (bouncer === undefined) return context.skip(NO_BOUNCER);
  const pool = new pg.Pool({ connectionString: bouncer.url });
  const table = `hf_outbox_${process.pid}`;
  try {
    await pool.query(`${pgOutboxTable(table)} insert into ${table} (name, payload) values ('a', '1'), ('b', '2')`);
    const outbox = pgOutbox(pool, { table });
    const seen: unknown[] = [];
    await outbox.carry(1, async () => {
      seen.push(await outbox.carry(1, async () => new Map()));
      return new Map();
    });
    seen.push(await outbox.carry(2, async () => new Map()));
    const changed = "select name from pg_settings where source = 'session' and name like '%timeout'";
    expect([seen, (await pool.query(changed)).rows]).toEqual([[{ lockedId: '1' }, 1], []]);
  } finally {
    await pool.query(`drop table if exists ${table}`).finally(() => pool.end());
    await bouncer.end();
  }
});
