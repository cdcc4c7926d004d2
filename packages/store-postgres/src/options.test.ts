import { expect, it, vi } from 'vitest';
import { postgresStore } from './open-postgres-store.js';
import { checkedOptions, readMigrateOptions } from './options.js';

const connectionString = 'postgres://localhost/app';

it('reads strings from the environment as what they say', () => {
  const given = { connectionString, migrate: 'false', acceptDataLoss: 'false', session: '0', pollMs: '250' };
  expect(checkedOptions(given)).toMatchObject({ migrate: false, acceptDataLoss: false, session: false, pollMs: 250 });
  expect(readMigrateOptions({ connectionString, dryRun: 'true' }).dryRun).toBe(true);
});

it('warns about an unknown option when the store opens, not when it is described', () => {
  const given = { connectionString, maxConnections: 5, logger: { log: vi.fn(), warn: vi.fn() } };
  postgresStore(given);
  checkedOptions(given);
  expect(given.logger.warn.mock.calls).toEqual([[expect.stringMatching(/PostgreSQL.*Did you mean "connectionsMax"/)]]);
});

it('warns that a provided pool ignores connectTimeoutMs', () => {
  const logger = { warn: vi.fn() };
  checkedOptions({ pool: { connect: vi.fn(), on: vi.fn() }, connectTimeoutMs: 100 }, logger);
  expect(logger.warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('does not apply to your pool'));
});
