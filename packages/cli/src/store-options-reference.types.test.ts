import { readFileSync } from 'node:fs';
import type { MysqlStoreOptions } from '@holdfast/store-mysql';
import type { PostgresStoreOptions } from '@holdfast/store-postgres';
import { expect, it } from 'vitest';

// This test is here because this package depends on both SQL stores.

const OPTIONS = {
  connectionString: true,
  connection: true,
  pool: true,
  ssl: true,
  schema: true,
  connectionsMax: true,
  connectTimeoutMs: true,
  callTimeoutMs: true,
  waitForDatabaseMs: true,
  logger: true,
  session: true,
  prepare: true,
  pollMs: true,
  pollMsMin: true,
  sweepMs: true,
  migrate: true,
  acceptDataLoss: true,
  retention: true,
  saveRetention: true,
} satisfies Record<keyof PostgresStoreOptions | keyof MysqlStoreOptions, true>;

it('lists exactly the options of the SQL stores in docs/reference/options.md', () => {
  const page = readFileSync(new URL('../../../docs/reference/options.md', import.meta.url), 'utf8');
  const section = page.slice(page.indexOf('### SQL stores'), page.indexOf('### TLS parameters'));
  expect(new Set(section.match(/(?<=^\| `)\w+/gm))).toEqual(new Set(Object.keys(OPTIONS)));
});
