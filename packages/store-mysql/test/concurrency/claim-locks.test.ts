import mysql from 'mysql2/promise';
import { expect, it } from 'vitest';
import { SERVER_NOW } from '../../src/connection/database.js';
import { Schema } from '../../src/sql/schema.js';
import type { SqlText } from '../../src/sql/sql-text.js';
import { boundValues } from '../../src/sql/values.js';
import { claim } from '../../src/statements/claim.js';
import { findTestDatabase, MysqlHarness, NO_DATABASE } from '../harness/test-database.js';

const JOBS = 2000;
const LIMIT = 10;
const MANY = { timeout: 60_000 };

const database = await findTestDatabase();

/** Runs a claim and leaves its transaction open. */
async function openClaim(
  connection: mysql.Connection,
  schema: string,
  queueId: number,
  names: readonly string[] | null,
) {
  const rows = async <Row>({ text, values }: SqlText) => {
    const [result] = await connection.query(
      Schema.dedicated(schema).qualify(text),
      boundValues({ text, values } as SqlText),
    );
    return (Array.isArray(result) ? result : []) as Row[];
  };
  const random = { fraction: () => 0, bytes: (count: number) => new Uint8Array(count) };
  await connection.query('set transaction isolation level read committed');
  await connection.beginTransaction();
  return claim.run({ now: SERVER_NOW, random, rows }, [[queueId], names, LIMIT, 60_000, 'worker']);
}

it.concurrent('concurrent claims take consecutive jobs without blocking each other', MANY, async (context) => {
  if (database === undefined) return context.skip(NO_DATABASE);
  const harness = new MysqlHarness(database.url, { sweepMs: 60_000 });
  const connections = await Promise.all([0, 1, 2].map(() => mysql.createConnection({ uri: harness.url })));
  try {
    const store = await harness.open();
    // Collect statistics while the tables are almost empty.
    await store.enqueue([{ queue: 'mail', name: 'send', payload: '{}' }]);
    await harness.query(`analyze table ${harness.schema}.ready, ${harness.schema}.job, ${harness.schema}.lease`);
    await store.enqueue(
      Array.from({ length: JOBS }, (_, index) => ({ queue: 'mail', name: 'send', payload: '{}', priority: index % 3 })),
    );
    const [queue] = await harness.query<{ id: number }>(`select id from ${harness.schema}.queue where name = 'mail'`);
    const claimed: number[] = [];
    for (const connection of connections) {
      await connection.query('set session innodb_lock_wait_timeout = 1');
      const jobs = await openClaim(connection, harness.schema, queue?.id ?? 0, ['send']);
      expect(jobs).toHaveLength(LIMIT);
      claimed.push(...jobs.map(({ number }) => number));
    }
    // Every unclaimed job is unlocked.
    const free = await harness.query<{ number: number }>(
      `select number from ${harness.schema}.ready for update skip locked`,
    );
    expect(free).toHaveLength(JOBS + 1 - 3 * LIMIT);
    expect(new Set(claimed).size).toBe(3 * LIMIT);
    const first = await harness.query<{ number: number }>(
      `select number from ${harness.schema}.ready order by priority, rank_ms, number limit ${3 * LIMIT}`,
    );
    expect(claimed.toSorted((one, other) => one - other)).toEqual(
      first.map(({ number }) => number).sort((one, other) => one - other),
    );
  } finally {
    for (const connection of connections) connection.destroy();
    await harness.close();
  }
});
