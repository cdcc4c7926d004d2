import { expect, it, vi } from 'vitest';
import { mysqlStore } from './open-mysql-store.js';
import { checkedOptions, readMigrateOptions } from './options.js';

const connectionString = 'mysql://localhost/app';

it('reads strings from the environment as what they say', () => {
  const given = { connectionString, migrate: 'false', acceptDataLoss: 'false', session: '0', pollMs: '250' };
  expect(checkedOptions(given)).toMatchObject({ migrate: false, acceptDataLoss: false, session: false, pollMs: 250 });
  expect(readMigrateOptions({ connectionString, dryRun: 'true' }).dryRun).toBe(true);
});

it('warns about an unknown option when the store opens, not when it is described', () => {
  const given = { connectionString, maxConnections: 5, logger: { log: vi.fn(), warn: vi.fn() } };
  mysqlStore(given);
  checkedOptions(given);
  expect(given.logger.warn.mock.calls).toEqual([[expect.stringMatching(/MySQL.*Did you mean "connectionsMax"/)]]);
});
