// Tests the outbox of @holdfast/core on real databases. It is here because this package has the drivers.
import {
  type LogStoreOptions,
  mysqlOutbox,
  type OutboxFailedError,
  type OutboxQueue,
  type OutboxRowRejectedError,
  openLogStore,
  Queue,
  type StartOutboxRelayOptions,
  startOutboxRelay,
} from '@holdfast/core';
import { VirtualClock } from '@holdfast/testing';
import { describe, expect, it, onTestFinished, type TestContext, vi } from 'vitest';
import { mysqlOutboxDatabase, type OutboxDatabase, postgresOutbox } from './outbox-databases.js';
import { temporaryDirectory } from './temporary-directory.js';

/** Blocks whatever awaits `opened` until the test opens it. */
class Gate {
  open!: () => void;
  readonly opened = new Promise<void>((resolve) => {
    this.open = resolve;
  });
}

/** A queue on a log store that records the calls of relays. */
class WatchedQueue implements OutboxQueue {
  readonly name = 'receipts';
  /** The request ids of the calls whose jobs are stored. */
  readonly requests: string[] = [];
  /** Called after each job is stored, before the enqueue resolves. */
  hold: () => Promise<void> = () => Promise.resolve();
  readonly #queue: Queue;

  constructor(queue: Queue) {
    this.#queue = queue;
  }

  async enqueue(...[name, payload, options]: Parameters<OutboxQueue['enqueue']>): Promise<void> {
    await this.#queue.enqueue(name, payload, options);
    this.requests.push(options.requestId);
    await this.hold();
  }
}

async function openQueue(options: LogStoreOptions = { directory: temporaryDirectory() }) {
  const store = await openLogStore(options);
  onTestFinished(() => store.close());
  const queue = new Queue('receipts', { store });
  const jobs = async () => {
    const { rows } = await store.browse({ queue: 'receipts' }, { limit: 200 });
    return Promise.all(rows.map(async ({ id }) => (await queue.job(id))!));
  };
  /** The numbers in the payloads, in the order in which their jobs were stored. */
  const numbers = async () => (await jobs()).map(({ payload }) => (payload as { number: number }).number).reverse();
  return { store, queue, jobs, numbers, watched: () => new WatchedQueue(queue) };
}

function relayOf(database: OutboxDatabase, queue: OutboxQueue, more: Partial<StartOutboxRelayOptions> = {}) {
  const reported: (OutboxFailedError | OutboxRowRejectedError)[] = [];
  const onError = (error: (typeof reported)[number]) => void reported.push(error);
  const relay = startOutboxRelay({ queue, outbox: database.outbox, onError, ...more });
  onTestFinished(() => relay.close());
  return { relay, reported };
}

const PATIENCE_MS = 20_000;
const rowsOf = async (database: OutboxDatabase) => (await database.query('SELECT 1 AS one FROM outbox')).length;
const emptied = (database: OutboxDatabase) => vi.waitUntil(async () => (await rowsOf(database)) === 0, PATIENCE_MS);
const send = (count: number) => Array.from({ length: count }, (_, number) => ({ name: 'send', payload: { number } }));
const book = (from: number, to: number) =>
  send(to)
    .slice(from)
    .map((job) => ({ ...job, options: { group: 'account' } }));

describe.each([
  ['PostgreSQL', () => postgresOutbox()],
  ['PostgreSQL with another isolation level', () => postgresOutbox('serializable')],
  ['MySQL or MariaDB', () => mysqlOutboxDatabase()],
])('an outbox in %s', (kind, open) => {
  async function opened(context: TestContext): Promise<OutboxDatabase> {
    const database = await open();
    return typeof database === 'string' ? context.skip(database) : database;
  }

  it('enqueues committed rows unchanged, and no rolled-back rows', async (context) => {
    const database = await opened(context);
    const { queue, jobs } = await openQueue();
    const payload = { z: 'ä 😀 \0 \ud800 \' " \\', a: [1e21, 0.1, -1.5, 2 ** 53 - 1], nothing: null };
    await database.place([{ name: 'rolled back', payload }], 'ROLLBACK');
    await database.place([{ name: 'send', payload, options: { priority: 7, headers: { trace: 'ä' } } }], 'COMMIT');
    const { reported } = relayOf(database, queue);
    await emptied(database);
    const stored = await jobs();
    expect(stored).toMatchObject([{ name: 'send', priority: 7, headers: { trace: 'ä' } }]);
    expect(JSON.stringify(stored[0]?.payload)).toBe(JSON.stringify(payload));
    expect(reported).toEqual([]);
  });

  it('lets two relays take turns, keeps the order of a group and does not block writers', async (context) => {
    const database = await opened(context);
    const { queue, numbers, watched } = await openQueue();
    await database.place(book(0, 30), 'COMMIT');
    const distant = watched();
    const gate = new Gate();
    distant.hold = () => gate.opened;
    const first = relayOf(database, distant);
    onTestFinished(() => gate.open());
    await vi.waitUntil(() => distant.requests.length === 1, PATIENCE_MS);
    // The first relay has locked the end of the table, where a gap lock would block all inserts.
    await database.place(book(30, 60), 'COMMIT');
    const carry = vi.spyOn(database.outbox, 'carry');
    const second = relayOf(database, queue, { rowsMax: 20, pollIntervalMs: 3_600_000 });
    await vi.waitUntil(() => carry.mock.settledResults[0]?.type === 'fulfilled', PATIENCE_MS);
    expect(await numbers()).toEqual([0]);
    gate.open();
    await emptied(database);
    expect([await numbers(), distant.requests.length]).toEqual([[...Array(60).keys()], 30]);
    expect([first.reported, second.reported]).toEqual([[], []]);
  });

  it('is not held up by a row that has not been committed', async (context) => {
    const database = await opened(context);
    const { queue, numbers } = await openQueue();
    await database.place(book(0, 1), 'COMMIT', async () => {
      await database.place(book(1, 3), 'COMMIT');
      relayOf(database, queue, { pollIntervalMs: 20 });
      await emptied(database);
    });
    await expect.poll(numbers).toEqual([1, 2, 0]);
  });

  it('takes over from a frozen relay, which stores nothing twice when it continues', async (context) => {
    const database = await opened(context);
    const { queue, numbers, watched } = await openQueue();
    await database.place(book(0, 5), 'COMMIT');
    const frozen = watched();
    const gate = new Gate();
    frozen.hold = () => gate.opened;
    // If its clock moved, the relay could try to renew its lock, and stop before the remaining rows.
    const { reported } = relayOf(database, frozen, { outbox: database.impatient, clock: new VirtualClock() });
    onTestFinished(() => gate.open());
    await vi.waitUntil(() => frozen.requests.length === 1, PATIENCE_MS);
    relayOf(database, queue);
    await emptied(database);
    gate.open();
    await vi.waitUntil(() => reported.length === 1, PATIENCE_MS);
    expect([await numbers(), frozen.requests.length]).toEqual([[0, 1, 2, 3, 4], 5]);
  });

  it('reports a connection lost between enqueue and delete once, and stores no duplicates', async (context) => {
    const database = await opened(context);
    const { jobs, watched } = await openQueue();
    await database.place(send(3), 'COMMIT');
    const queue = watched();
    const gate = new Gate();
    queue.hold = () => gate.opened;
    const { reported } = relayOf(database, queue);
    await vi.waitUntil(() => queue.requests.length === 3, PATIENCE_MS);
    await database.terminateTransactions();
    gate.open();
    await emptied(database);
    expect(reported).toMatchObject([{ code: 'OUTBOX_FAILED' }]);
    expect([queue.requests.length, new Set(queue.requests).size, (await jobs()).length]).toEqual([6, 3, 3]);
  });

  it('stores each row once if the owner of a shared directory ends between enqueue and delete', async (context) => {
    const database = await opened(context);
    const shared = { directory: temporaryDirectory(), shared: true };
    const [owner, second, third] = [await openQueue(shared), await openQueue(shared), await openQueue(shared)];
    await database.place(send(60), 'COMMIT');
    const interrupted = owner.watched();
    const gate = new Gate();
    let stored = 0;
    interrupted.hold = async () => {
      stored++;
      await gate.opened;
    };
    const { relay } = relayOf(database, interrupted, { rowsMax: 20 });
    onTestFinished(() => gate.open());
    await vi.waitUntil(() => stored === 20, PATIENCE_MS);
    void relay.close();
    await database.terminateTransactions();
    const others = [second, third].map(({ queue }) => relayOf(database, queue, { rowsMax: 5, pollIntervalMs: 50 }));
    await owner.store.close();
    await emptied(database);
    const numbers = (await third.jobs()).map(({ payload }) => (payload as { number: number }).number);
    expect(numbers.sort((a, b) => a - b)).toEqual([...Array(60).keys()]);
    expect(others.flatMap(({ reported }) => reported)).toEqual([]);
  });

  it('keeps a rejected row with the reason, and forwards it once it is fixed', async (context) => {
    const database = await opened(context);
    const { queue, jobs } = await openQueue();
    await database.query(`INSERT INTO outbox (name, payload) VALUES ('send', 'no JSON')`);
    await database.query(`INSERT INTO outbox (name, payload) VALUES ('send', '{"number":1}')`);
    const { relay, reported } = relayOf(database, queue, { rowsMax: 1 });
    await vi.waitUntil(async () => (await jobs()).length === 1, PATIENCE_MS);
    await vi.waitUntil(async () => (await rowsOf(database)) === 1, PATIENCE_MS);
    const [kept] = await database.query('SELECT payload, refused FROM outbox');
    expect(kept).toEqual({ payload: 'no JSON', refused: expect.stringMatching(/not valid JSON|Unexpected token/) });
    expect(reported).toMatchObject([{ code: 'OUTBOX_ROW_REFUSED', jobName: 'send', because: kept?.refused }]);
    await database.query(`UPDATE outbox SET payload = '{"number":2}', refused = NULL`);
    relay.wake();
    await emptied(database);
    expect((await jobs()).map(({ payload }) => payload)).toEqual(
      expect.arrayContaining([{ number: 1 }, { number: 2 }]),
    );
    expect(reported).toHaveLength(1);
  });

  it('distinguishes row ids that exceed the safe integer range', async (context) => {
    const database = await opened(context);
    const { queue, jobs } = await openQueue();
    const own = kind.startsWith('PostgreSQL') ? 'OVERRIDING SYSTEM VALUE' : '';
    // As numbers, all these ids round to 2^60. The first row is already rejected, and the second will be.
    const rows = ["'0', 'before'", "'no JSON', NULL", "'2', NULL", "'3', NULL"].map(
      (rest, index) => `(${2n ** 60n + 3n - BigInt(index)}, 'send', ${rest})`,
    );
    await database.query(`INSERT INTO outbox (id, name, payload, refused) ${own} VALUES ${rows.join(', ')}`);
    const { reported } = relayOf(database, queue, { rowsMax: 2 });
    // A rejection is reported only after its transaction has committed.
    await vi.waitUntil(async () => reported.length > 0 && (await rowsOf(database)) === 1, PATIENCE_MS);
    expect((await jobs()).map(({ payload }) => payload).sort()).toEqual([0, 2, 3]);
    const kept = await database.query('SELECT payload FROM outbox WHERE refused IS NOT NULL');
    expect([kept, reported.length]).toEqual([[{ payload: 'no JSON' }], 1]);
  });

  it('names a missing table, and resumes once it exists', async (context) => {
    const database = await opened(context);
    const { queue, jobs } = await openQueue();
    await database.place(send(1), 'COMMIT');
    await database.query('ALTER TABLE outbox RENAME TO elsewhere');
    const { reported } = relayOf(database, queue);
    await vi.waitUntil(() => reported.length === 1, PATIENCE_MS);
    expect(reported[0]).toMatchObject({ code: 'OUTBOX_FAILED', message: expect.stringContaining('outbox') });
    await database.query('ALTER TABLE elsewhere RENAME TO outbox');
    await emptied(database);
    expect([reported.length, (await jobs()).length]).toEqual([1, 1]);
  });
});

it('a MySQL or MariaDB outbox works on connections without a default database', async (context) => {
  const database = await mysqlOutboxDatabase();
  if (typeof database === 'string') return context.skip(database);
  const { queue, jobs } = await openQueue();
  await database.place(send(2), 'COMMIT');
  const { reported } = relayOf({ ...database, outbox: database.unchosen }, queue);
  await vi.waitUntil(async () => reported.length > 0 || (await rowsOf(database)) === 0, PATIENCE_MS);
  expect([reported, (await jobs()).length]).toEqual([[], 2]);
});

it("a MySQL or MariaDB outbox restores the timeouts of the application's connection", async (context) => {
  const database = await mysqlOutboxDatabase();
  if (typeof database === 'string') return context.skip(database);
  const timeouts = () => database.query('SELECT connection_id(), @@wait_timeout, @@net_write_timeout');
  const before = await timeouts();
  await database.place(send(1), 'COMMIT');
  await expect(database.outbox.carry(1, () => Promise.reject(new Error('Down')))).rejects.toThrow('Down');
  await database.outbox.carry(1, async () => new Map());
  expect(await timeouts()).toEqual(before);
});

it("a MySQL outbox works with the pool and connections of mysql2's callback API", async (context) => {
  const database = await mysqlOutboxDatabase();
  if (typeof database === 'string') return context.skip(database);
  const { queue, jobs } = await openQueue();
  const pool = database.callbackPool;
  const outbox = mysqlOutbox(pool, { table: 'outbox' });
  for (const client of [pool, pool.promise()])
    await expect(outbox.add(client, 'send', {})).rejects.toThrow('is a pool');
  const borrowed = await pool.promise().getConnection();
  for (const end of ['ROLLBACK', 'COMMIT']) {
    await borrowed.beginTransaction();
    await outbox.add(borrowed.connection, 'send', { end });
    await borrowed.query(end);
  }
  borrowed.release();
  relayOf(database, queue, { outbox });
  await emptied(database);
  expect(await jobs()).toMatchObject([{ payload: { end: 'COMMIT' } }]);
});

it.for([{ rowsAsArray: true }, { nestTables: true, typeCast: false }])(
  'relays from a MySQL pool with %o',
  async (settings, context) => {
    const database = await mysqlOutboxDatabase(settings);
    if (typeof database === 'string') return context.skip(database);
    const { queue, jobs } = await openQueue();
    await database.place(send(1), 'COMMIT');
    relayOf(database, queue, { outbox: database.unchosen });
    await emptied(database);
    expect(await jobs()).toMatchObject(send(1));
  },
);
