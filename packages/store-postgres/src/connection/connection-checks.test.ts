import { InvalidArgumentError } from '@holdfast/contract';
import { expect, it } from 'vitest';
import { openPostgresStore } from '../open-postgres-store.js';
import type { PostgresPoolClient } from './pool.js';

it.each([true, false])('rejects a pg.native pool without querying it (session: %s)', async (session) => {
  const sent: string[] = [];
  const client: PostgresPoolClient = {
    query: async ({ text }) => {
      sent.push(text);
      return { rows: [] };
    },
    release: () => {},
    on: () => {},
    off: () => {},
  };
  const pool = { connect: async () => ({ ...client, native: {} }), on: () => {} };
  const opened = openPostgresStore({ pool, session });
  await expect(opened).rejects.toBeInstanceOf(InvalidArgumentError);
  await expect(opened).rejects.toThrow(/a pg\.native pool/);
  expect(sent).toEqual([]);
});
