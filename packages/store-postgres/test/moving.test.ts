import { exerciseMoving } from '@holdfast/store-tests/suites';
import { expect, it } from 'vitest';
import { movablePostgresStore } from '../src/moving.js';
import { findTestDatabase, NO_DATABASE, PostgresHarness } from './harness/test-database.js';

const database = await findTestDatabase();

function moveTest(name: string, test: (source: PostgresHarness, target: PostgresHarness) => Promise<void>): void {
  it(name, async (context) => {
    if (database === undefined) return context.skip(NO_DATABASE);
    const harnesses = [new PostgresHarness(database.url), new PostgresHarness(database.url)] as const;
    try {
      await test(...harnesses);
    } finally {
      for (const harness of harnesses) await harness.close();
    }
  });
}

moveTest('asks for the role that owns the tables if the source cannot be sealed or unsealed', async (harness) => {
  const { url, schema } = harness;
  await (await harness.open()).close();
  await harness.query(`create role ${schema} login password 'secret'; grant usage on schema ${schema} to ${schema};
    grant select, insert, update, delete on all tables in schema ${schema} to ${schema};
    grant usage, select on all sequences in schema ${schema} to ${schema}`);
  const connectionString = Object.assign(new URL(url), { username: schema, password: 'secret' }).href;
  const application = movablePostgresStore({ connectionString, schema });
  const owner = movablePostgresStore({ connectionString: url, schema });
  const rejection = { code: 'MOVE_REFUSED', nextStep: expect.stringContaining('role that owns') };
  const given = { target: 'there', atMs: 1_800_000_000_123 };
  try {
    await expect(application.readWhole((_, seal) => seal(given))).rejects.toMatchObject(rejection);
    expect(await application.readSeal()).toBeUndefined();
    await owner.readWhole((_, seal) => seal(given));
    await expect(application.unseal()).rejects.toMatchObject(rejection);
    expect(await application.readSeal()).toEqual(given);
  } finally {
    await Promise.all([application.close(), owner.close()]);
    await harness.query(`drop owned by ${schema}; drop role ${schema}`);
  }
});

exerciseMoving(moveTest, {
  port: 5432,
  movable: ({ url, schema }: PostgresHarness, other = url) => movablePostgresStore({ connectionString: other, schema }),
  change: (harness) =>
    harness.query(`set lock_timeout = '100ms'; update ${harness.schema}.ready set priority = priority`),
  // Table locks do not protect sequences.
  disturb: (harness) => harness.query(`select nextval('${harness.schema}.end_number')`),
  disturbed: 'MOVE_REFUSED',
});
